caduceus_library(doctor_client
  HEADERS access_tokens.h card_input.h doctor_asking.h doctor_backing.h doctor_backup.h doctor_delivery.h doctor_grant_words.h
          doctor_operations.h doctor_reading.h doctor_session.h doctor_slots.h doctor_start.h doctor_sync.h
          doctor_warnings.h doctor_writing.h emergency_summary.h emr_folder.h emr_import.h fetched_records.h
          doctor_matching.h holder_talks.h import_words.h received_content.h record_ending.h record_files.h typed_pin.h
  SOURCES access_tokens.cpp card_input.cpp doctor_ask.cpp doctor_asking.cpp doctor_backing.cpp doctor_backup.cpp doctor_case_reading.cpp
          doctor_check.cpp doctor_correct.cpp doctor_delivery.cpp doctor_emergency.cpp doctor_fetch.cpp
          doctor_grant_list.cpp doctor_grant_words.cpp doctor_matching.cpp holder_talks.cpp
          doctor_opening.cpp doctor_operations.cpp doctor_pin.cpp
          doctor_reading.cpp doctor_session.cpp doctor_slots.cpp doctor_start.cpp doctor_status.cpp doctor_tokens.cpp
          doctor_warnings.cpp doctor_write.cpp doctor_writing.cpp emergency_summary.cpp emr_folder.cpp emr_import.cpp
          fetched_records.cpp import_words.cpp received_content.cpp record_ending.cpp record_files.cpp
          record_sources.cpp shown_records.cpp typed_pin.cpp
  USES operation network_client doctor_roles fhir nlohmann_json::nlohmann_json)
