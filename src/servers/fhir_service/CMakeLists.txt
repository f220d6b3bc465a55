# FHIR R4 on a doctor's agent (docs/connect/fhir.md).
caduceus_library(fhir_service
  HEADERS agent_resources.h fhir_answer.h fhir_reader.h fhir_request.h fhir_search.h fhir_server.h fhir_writer.h record_resources.h
          fhir_listener.h conditional_writes.h doctor_service.h portal_fhir.h public_answers.h
          resource_cautions.h search_filter.h search_parameters.h search_scope.h time_range.h
  SOURCES consents.cpp fhir_answer.cpp fhir_chart.cpp fhir_reader.cpp fhir_request.cpp fhir_search.cpp fhir_server.cpp fhir_writer.cpp
          posted_records.cpp record_documents.cpp record_resources.cpp resource_cautions.cpp
          fhir_listener.cpp conditional_writes.cpp doctor_service.cpp portal_fhir.cpp public_answers.cpp
          search_filter.cpp search_parameters.cpp search_scope.cpp time_range.cpp
  USES http doctor_client nlohmann_json::nlohmann_json)

caduceus_test(fhir_service
  SOURCES agent_resources_test.cpp fhir_request_test.cpp fhir_search_test.cpp record_resources_test.cpp resource_cautions_test.cpp
  USES fhir_service)
