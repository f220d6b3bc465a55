caduceus_library(roles
  HEADERS access_log.h card.h comparison_request.h emergency_reasons.h handover_request.h index_entry_id.h issuing_request.h letter.h mailbox.h
          newcomer.h newcomer_request.h record_request.h recovery_code.h sealed_backup.h tables.h token_name.h vault_request.h
  SOURCES access_log.cpp card.cpp comparison_request.cpp index_entry_id.cpp letter.cpp mailbox.cpp newcomer.cpp record_request.cpp
          recovery_code.cpp sealed_backup.cpp tables.cpp
  USES med sup)

add_subdirectory(hospital)
add_subdirectory(doctor)
add_subdirectory(patient)

caduceus_test(roles
  SOURCES doctor/doctor_test.cpp doctor/doctor_written_test.cpp hospital/hospital_shares_test.cpp
  TOGETHER access_log_test.cpp letter_test.cpp mailbox_test.cpp tables_test.cpp hospital/hospital_test.cpp
           hospital/hospital_disputes_test.cpp hospital/hospital_readmission_test.cpp
           hospital/verified_licences_test.cpp doctor/doctor_cases_test.cpp patient/patient_index_test.cpp
           recovery_code_test.cpp sealed_backup_test.cpp doctor/doctor_pin_test.cpp
           hospital/hospital_deliveries_test.cpp hospital/hospital_emergency_test.cpp
           hospital/hospital_patient_names_test.cpp hospital/hospital_pins_test.cpp
           hospital/hospital_restoring_test.cpp hospital/hospital_sealed_backups_test.cpp
           patient/patient_access_list_test.cpp patient/patient_index_keywords_test.cpp
           patient/patient_letters_test.cpp patient/patient_matching_test.cpp
           patient/patient_recovery_test.cpp patient/patient_test.cpp
  USES hospital_roles doctor_roles patient_roles attacks
  DEFINES CADUCEUS_SOURCES="${CMAKE_SOURCE_DIR}/src")
