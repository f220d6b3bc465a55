# The hospital's inbound FHIR R4 interface (docs/connect/hospital-fhir.md).
caduceus_library(hospital_fhir
  HEADERS feed_call.h feed_server.h system_tokens.h
  SOURCES feed_members.cpp feed_server.cpp feed_writes.cpp system_tokens.cpp
  USES fhir_service formats hospital_client http intake nlohmann_json::nlohmann_json)

caduceus_test(hospital_fhir SOURCES feed_writes_test.cpp USES hospital_fhir attacks)
