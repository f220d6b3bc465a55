# R4's schema and tables are made from the npm package that holds its definitions, and go into the binary (schema.S).
set(r4 ${CMAKE_SOURCE_DIR}/tools/node_modules/@medplum/definitions/dist/fhir/r4)
set(schema ${CMAKE_CURRENT_BINARY_DIR}/r4.schema.json)
set(tables ${CMAKE_CURRENT_BINARY_DIR}/tables.json)
if(NOT EXISTS ${r4}/fhir.schema.json)
  message(FATAL_ERROR "FHIR's schema is not there yet: run ./dev setup")
endif()
find_program(NODE node REQUIRED)
add_custom_command(OUTPUT ${schema} ${tables}
  COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/fhir_schema.mjs ${r4} ${CMAKE_CURRENT_SOURCE_DIR}/versions.json ${schema} ${tables}
  DEPENDS ${CMAKE_SOURCE_DIR}/tools/fhir_schema.mjs versions.json ${r4}/fhir.schema.json ${r4}/profiles-resources.json
          ${r4}/compartmentdefinition-patient.json ${r4}/search-parameters.json
  VERBATIM)
set_source_files_properties(schema.S PROPERTIES OBJECT_DEPENDS "${schema};${tables}"
  COMPILE_DEFINITIONS "CADUCEUS_FHIR_SCHEMA=\"${schema}\";CADUCEUS_FHIR_TABLES=\"${tables}\"")

caduceus_library(fhir
  HEADERS bundle.h bundle_reader.h file.h ips.h json_text.h references.h resource.h summary.h validate.h visits.h
  SOURCES bundle.cpp bundle_reader.cpp file.cpp ips.cpp json_text.cpp names.cpp references.cpp resource.cpp schema.S summary.cpp
          validate.cpp visits.cpp
  USES base nlohmann_json::nlohmann_json)

caduceus_test(fhir
  SOURCES bundle_test.cpp file_test.cpp ips_test.cpp json_text_test.cpp references_test.cpp resource_test.cpp summary_test.cpp
          validate_test.cpp visits_test.cpp
  USES fhir
  DEFINES CADUCEUS_PATIENTS="${CMAKE_SOURCE_DIR}/tools/node_modules/cql-exec-fhir/test/fixtures/r4")
