caduceus_library(hospital_roles
  HEADERS hospital_counts.h hospital_deliveries.h hospital_disputes.h hospital_emergency.h hospital_erasure.h hospital_inheritance.h
          hospital_notices.h hospital_patient_names.h hospital_pins.h hospital_publishing.h hospital_readmission.h
          hospital_record_list.h hospital_records.h hospital_restoring.h hospital_sealed_backups.h hospital_shares.h hospital_sharing.h
          hospital_comparisons.h hospital_enrolment.h hospital_slots.h hospital_visits.h verified_licences.h
  SOURCES hospital_deliveries.cpp hospital_disputes.cpp hospital_emergency.cpp hospital_erasure.cpp hospital_inheritance.cpp hospital_notices.cpp
          hospital_patient_names.cpp hospital_pins.cpp hospital_publishing.cpp hospital_readmission.cpp
          hospital_record_list.cpp hospital_records.cpp hospital_restoring.cpp hospital_sealed_backups.cpp
          hospital_shares.cpp hospital_sharing.cpp hospital_visits.cpp verified_licences.cpp
          hospital_comparisons.cpp hospital_enrolment.cpp hospital_slots.cpp
  USES roles)
