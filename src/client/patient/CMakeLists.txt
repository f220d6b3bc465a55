caduceus_library(patient_client
  HEADERS access_words.h asked_for.h backup_client.h chosen_records.h departed_hospitals.h emergency_index.h grant_words.h numbered.h
          patient_disputed_records.h patient_operations.h patient_start.h patient_summary.h patient_summary_document.h
          patient_sync.h
          record_content.h record_download.h record_file_name.h record_words.h recovered_wallet.h recovery.h replaced_keys.h slot_keepers.h wallet.h
          wallet_backup.h wallet_on_med.h
  SOURCES access_words.cpp asked_for.cpp backup_client.cpp chosen_records.cpp departed_hospitals.cpp emergency_index.cpp grant_words.cpp
          patient_access_report.cpp patient_biometrics.cpp patient_dispute.cpp patient_disputed_records.cpp
          patient_grants.cpp patient_operations.cpp patient_read.cpp patient_receipt.cpp patient_record_list.cpp patient_requests.cpp
          patient_start.cpp patient_status.cpp patient_summary.cpp patient_summary_document.cpp patient_sync.cpp patient_visit.cpp
          record_content.cpp record_download.cpp record_file_name.cpp record_words.cpp recovered_wallet.cpp
          recovery.cpp replaced_keys.cpp slot_keepers.cpp wallet.cpp wallet_backup.cpp wallet_on_med.cpp
  SEPARATE patient_grant.cpp
  USES operation network_client patient_roles fhir nlohmann_json::nlohmann_json)
