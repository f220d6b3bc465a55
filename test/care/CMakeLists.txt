# Charts of generated years of care, against their truth (docs/reference/testing.md). The scripts are TypeScript, which tsx runs.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(tsx ${CMAKE_SOURCE_DIR}/web/node_modules/.bin/tsx)
set(care ${tsx} ${here}/main.ts ${CMAKE_BINARY_DIR})
set(secrets ${tsx} ${here}/secrets.ts $<TARGET_FILE:care_chart>)

add_executable(care_chart care_chart.cpp)
target_link_libraries(care_chart PRIVATE operation formats caduceus_flags)
add_dependencies(quick_tier care_chart)

caduceus_check(care.model COMMAND ${tsx} --test ${here}/score.test.ts ${here}/year.test.ts)
caduceus_check(care.first_seeds COMMAND ${care} --years 8)
caduceus_check(care.first_seeds.as_files COMMAND ${care} --years 8 --program $<TARGET_FILE:caduceus>)
caduceus_check(care.secrets COMMAND ${secrets} --years 8)
caduceus_check(care.secrets.years SLICE simulators COMMAND ${secrets} --years 200)
caduceus_check(care.seeds SLICE simulators SEEDED COMMAND ${care} --seed @SEED@ --years 400)
caduceus_check(care.seeds.full SLICE full SEEDED COMMAND ${care} --seed @SEED@ --years 2000)
