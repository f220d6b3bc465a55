caduceus_library(records
  HEADERS answer_body.h answer_masks.h backup_keeper.h chain_access.h consent_batches.h daily_budget.h
          enrolment_front.h key_issuer.h part_collector.h record_access.h record_admin.h
          record_answers.h record_backings.h record_context.h record_deliveries.h record_disputes.h record_handovers.h record_letters.h
          record_publisher.h record_server.h record_store.h record_streams.h record_visits.h share_keeper.h
          doctor_standing.h record_comparisons.h record_slots.h record_vault.h
  SOURCES answer_body.cpp answer_masks.cpp backup_keeper.cpp consent_batches.cpp record_access.cpp record_admin.cpp record_answers.cpp
          record_backings.cpp record_context.cpp record_deliveries.cpp record_disputes.cpp record_handovers.cpp record_letters.cpp
          record_publisher.cpp record_server.cpp record_store.cpp record_streams.cpp record_visits.cpp
          share_keeper.cpp
          enrolment_front.cpp key_issuer.cpp part_collector.cpp
          doctor_standing.cpp record_comparisons.cpp record_slots.cpp record_vault.cpp
  USES hospital_roles runtime)

caduceus_test(records
  TOGETHER record_store_disk_test.cpp record_store_test.cpp ${CMAKE_SOURCE_DIR}/test/node/record_store_cases.cpp
           answer_masks_test.cpp backup_keeper_test.cpp record_access_test.cpp record_admin_test.cpp
           record_answers_test.cpp record_backings_test.cpp record_deliveries_test.cpp record_publisher_test.cpp
           record_server_test.cpp record_streams_test.cpp record_visits_test.cpp enrolment_front_test.cpp
           record_vault_test.cpp vault_opening_test.cpp
  USES records hospital consortium faulty_disk doctor_roles threshold_world)
