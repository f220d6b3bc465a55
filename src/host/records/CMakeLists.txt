caduceus_library(records
  HEADERS backup_keeper.h daily_budget.h enrolment_front.h key_issuer.h record_access.h record_admin.h record_answers.h record_backings.h
          record_context.h record_deliveries.h record_letters.h record_publisher.h record_server.h record_store.h record_streams.h
          record_vault.h record_vault_parts.h record_visits.h share_keeper.h
  SOURCES backup_keeper.cpp enrolment_front.cpp key_issuer.cpp record_access.cpp record_admin.cpp record_answers.cpp record_backings.cpp
          record_context.cpp record_deliveries.cpp record_letters.cpp record_publisher.cpp record_server.cpp record_store.cpp
          record_streams.cpp record_vault.cpp record_visits.cpp share_keeper.cpp
  USES hospital_roles runtime)

caduceus_test(records
  SOURCES backup_keeper_test.cpp enrolment_front_test.cpp record_access_test.cpp record_admin_test.cpp record_answers_test.cpp
          record_backings_test.cpp record_deliveries_test.cpp record_publisher_test.cpp record_server_test.cpp record_store_test.cpp
          record_streams_test.cpp record_vault_test.cpp record_visits_test.cpp ${CMAKE_SOURCE_DIR}/test/node/record_store_cases.cpp
  USES records hospital consortium faulty_disk doctor_roles threshold_world)
