caduceus_library(doctor_roles
  HEADERS doctor.h doctor_accesses.h doctor_cases.h doctor_deliveries.h doctor_grants.h doctor_pin.h doctor_written.h
          patient_names.h patient_numbers.h vault_opening.h
  SOURCES doctor.cpp doctor_accesses.cpp doctor_cases.cpp doctor_deliveries.cpp doctor_grants.cpp doctor_pin.cpp
          doctor_written.cpp patient_names.cpp patient_numbers.cpp vault_opening.cpp
  USES roles)
