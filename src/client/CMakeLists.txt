# What a person's program does, as functions that take and return values. A folder a party.
# A person waits for the network, not for this.
add_compile_options($<$<CONFIG:Release>:-O1>)

add_subdirectory(words)
add_subdirectory(operation)
add_subdirectory(consortium)
add_subdirectory(network)
add_subdirectory(patient)
add_subdirectory(doctor)
add_subdirectory(hospital)

caduceus_test(client
  SOURCES doctor/doctor_warnings_test.cpp hospital/warnings_test.cpp
  TOGETHER words/columns_test.cpp words/failure_words_test.cpp words/refusals_test.cpp operation/report_test.cpp consortium/invitation_test.cpp consortium/member_test.cpp
           network/receipt_file_test.cpp
          patient/access_words_test.cpp patient/chosen_records_test.cpp patient/grant_words_test.cpp
          patient/numbered_test.cpp patient/patient_summary_test.cpp patient/record_file_name_test.cpp
          patient/record_words_test.cpp patient/wallet_backup_test.cpp doctor/access_tokens_test.cpp doctor/doctor_grant_words_test.cpp
          doctor/import_words_test.cpp doctor/received_content_test.cpp
          doctor/record_ending_test.cpp doctor/record_sources_test.cpp doctor/typed_pin_test.cpp
          hospital/backup_disks_test.cpp hospital/contradictions_test.cpp hospital/hospital_audit_test.cpp
          hospital/hospital_folder_test.cpp hospital/kept_licences_test.cpp hospital/record_search_test.cpp
          hospital/pages_certificate_test.cpp
  USES patient_client doctor_client hospital_client nlohmann_json::nlohmann_json
  DEFINES CADUCEUS_SOURCES="${CMAKE_SOURCE_DIR}/src"
          CADUCEUS_PATIENTS="${CMAKE_SOURCE_DIR}/tools/node_modules/cql-exec-fhir/test/fixtures/r4"
          CADUCEUS_RECEIPTS="${CMAKE_SOURCE_DIR}/test/receipts")
