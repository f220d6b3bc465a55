caduceus_library(hospital_client
  HEADERS backup_disks.h contradictions.h desk.h desk_operations.h hospital_audit.h hospital_blobs.h hospital_folder.h
          hospital_invite.h kept_licences.h new_hospitals.h pages_certificate.h patient_names.h record_search.h seat_changes.h warnings.h
  SOURCES backup_disks.cpp contradictions.cpp desk.cpp desk_operations.cpp hospital_audit.cpp hospital_blobs.cpp hospital_closing.cpp
          hospital_disputes.cpp hospital_doctors.cpp hospital_folder.cpp hospital_invite.cpp hospital_log.cpp hospital_members.cpp
          hospital_shares.cpp
          hospital_readmit.cpp hospital_records.cpp hospital_status.cpp kept_licences.cpp pages_certificate.cpp patient_names.cpp
          new_hospitals.cpp record_search.cpp seat_changes.cpp warnings.cpp
  SEPARATE hospital_hire.cpp
  USES operation network_client records nlohmann_json::nlohmann_json
  PRIVATE_USES OpenSSL::SSL OpenSSL::Crypto)
