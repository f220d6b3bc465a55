# caduceus-demo: what ./dev demo and the tests of commands need of the laboratory, without its benchmarks and simulators.
caduceus_unit(cheats scanner_and_cheats attack.cpp finger.cpp scan.cpp weaken.cpp)
add_library(scanner_and_cheats OBJECT ${cheats})
target_include_directories(scanner_and_cheats PUBLIC ${CMAKE_SOURCE_DIR})
target_link_libraries(scanner_and_cheats PUBLIC commands picture CLI11::CLI11 nlohmann_json::nlohmann_json)
add_executable(caduceus-demo demo.cpp)
target_link_libraries(caduceus-demo PRIVATE scanner_and_cheats)
set_target_properties(caduceus-demo PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

if(NOT has_tests)
  return()
endif()

# caduceus-lab: the benchmarks and the simulator. Never installed; nothing in `caduceus` links it.
set(sources report_seeds.cpp selfish_miner.cpp sim.cpp sim_med.cpp sim_models.cpp sim_roles.cpp sim_selfish.cpp)
add_executable(caduceus-lab)
target_link_libraries(caduceus-lab PRIVATE crypto chain sup med roles  # first, as for `caduceus`
  commands scanner_and_cheats sim test_paths nlohmann_json::nlohmann_json CLI11::CLI11 caduceus_flags)
if(CMAKE_BUILD_TYPE STREQUAL Quick)
  caduceus_unit(commands lab ${sources} quick_main.cpp)
else()
  caduceus_unit(commands lab kill.cpp ${sources})
  target_sources(caduceus-lab PRIVATE main.cpp)
  target_link_libraries(caduceus-lab PRIVATE bench e2e)
endif()
target_sources(caduceus-lab PRIVATE ${commands})
add_dependencies(caduceus-lab caduceus caduceus-demo cheap_argon2)  # benchmarks run these
set_target_properties(caduceus-lab PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

set(lab ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -P)
caduceus_check(lab.refuses_what_it_does_not_know SLICE benchmarks OPTIMISED COMMAND ${lab} ${CMAKE_CURRENT_SOURCE_DIR}/arguments_test.cmake)
caduceus_check(lab.bench_prints_json_lines SLICE benchmarks OPTIMISED COMMAND ${lab} ${CMAKE_CURRENT_SOURCE_DIR}/bench_test.cmake)
caduceus_check(lab.bench_share SLICE benchmarks OPTIMISED COMMAND ${lab} ${CMAKE_CURRENT_SOURCE_DIR}/bench_share_test.cmake)
caduceus_check(lab.bench_feed SLICE benchmarks OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> bench feed --few-patients 1 --patients 10 --copies 2 --rounds 2)
caduceus_check(lab.bench_journal SLICE benchmarks OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> bench journal --patients 10 --rounds 10)
caduceus_check(lab.bench_region SLICE benchmarks OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> bench region --records 1000 --patients 100 --emergencies 10 --rounds 1)
caduceus_check(lab.bench_history SLICE benchmarks OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> bench history --records 30,300 --grants 20 --days 3)
caduceus_check(lab.bench_emergency SLICE benchmarks OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> bench emergency --records 6 --times 1)
caduceus_check(lab.bench_excerpts SLICE benchmarks OPTIMISED
  COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/bench/excerpts.mjs ${CMAKE_BINARY_DIR} --patients 2 --rounds 1)
set_tests_properties(lab.bench_prints_json_lines lab.bench_share lab.bench_feed lab.bench_journal lab.bench_region lab.bench_history
  lab.bench_emergency ${heavy})
