caduceus_library(patient_roles
  HEADERS logged_access.h patient.h patient_access_list.h patient_accesses.h patient_departures.h patient_disputes.h patient_grants.h patient_index.h
          patient_index_keywords.h patient_letters.h patient_notes.h patient_records.h patient_recovery.h
          patient_matching.h patient_slot_upkeep.h patient_visits.h
  SOURCES logged_access.cpp patient.cpp patient_access_list.cpp patient_accesses.cpp patient_disputes.cpp patient_grants.cpp
          patient_index.cpp patient_index_keywords.cpp patient_letters.cpp patient_notes.cpp patient_records.cpp
          patient_recovery.cpp patient_visits.cpp patient_matching.cpp patient_slot_upkeep.cpp
  USES roles)
