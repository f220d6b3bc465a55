# Damaged FHIR, HL7 v2 and CDA through every way in (docs/reference/testing.md). The scripts are TypeScript, which tsx runs.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(tsx ${CMAKE_SOURCE_DIR}/web/node_modules/.bin/tsx)
set(story ${tsx} ${here}/main.ts ${CMAKE_BINARY_DIR})

caduceus_check(damaged_inputs.model COMMAND ${tsx} --test ${here}/verdict.test.ts)
caduceus_check(damaged_inputs.seeds SLICE lives COMMAND ${story})
caduceus_check(damaged_inputs.seeds.full SLICE full COMMAND ${story} --cases 150)
set_tests_properties(damaged_inputs.seeds damaged_inputs.seeds.full PROPERTIES FIXTURES_REQUIRED network)
