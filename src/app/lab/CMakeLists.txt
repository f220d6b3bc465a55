# caduceus-lab: the benchmarks and the simulator. Never installed; nothing in `caduceus` links it.
add_compile_options($<$<CONFIG:Release>:-O1>)  # these are only its options and its output
caduceus_unit(commands lab kill.cpp report_seeds.cpp selfish_miner.cpp sim.cpp sim_med.cpp sim_roles.cpp sim_selfish.cpp)
add_executable(caduceus-lab ${commands} main.cpp)
target_link_libraries(caduceus-lab PRIVATE crypto chain sup med roles  # first, as for `caduceus`
  commands scanner_and_cheats bench e2e sim nlohmann_json::nlohmann_json CLI11::CLI11 caduceus_flags)
target_compile_definitions(caduceus-lab PRIVATE CADUCEUS_VERSION="${PROJECT_VERSION}")
add_dependencies(caduceus-lab caduceus)  # it runs it: bench share
set_target_properties(caduceus-lab PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

# caduceus-demo: what ./dev demo and the tests of commands need of the laboratory, without its benchmarks and simulators.
caduceus_unit(cheats scanner_and_cheats attack.cpp scan.cpp weaken.cpp)
add_library(scanner_and_cheats OBJECT ${cheats})
target_include_directories(scanner_and_cheats PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(scanner_and_cheats PUBLIC commands CLI11::CLI11 nlohmann_json::nlohmann_json)
add_executable(caduceus-demo demo.cpp)
target_link_libraries(caduceus-demo PRIVATE scanner_and_cheats)
set_target_properties(caduceus-demo PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

add_test(NAME lab.bench_prints_json_lines
  COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -P ${CMAKE_CURRENT_SOURCE_DIR}/bench_test.cmake)
add_test(NAME lab.refuses_what_it_does_not_know
  COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -P ${CMAKE_CURRENT_SOURCE_DIR}/arguments_test.cmake)
add_test(NAME lab.bench_share
  COMMAND ${CMAKE_COMMAND} -D LAB=$<TARGET_FILE:caduceus-lab> -P ${CMAKE_CURRENT_SOURCE_DIR}/bench_share_test.cmake)
set_tests_properties(lab.bench_share PROPERTIES TIMEOUT 300 RUN_SERIAL TRUE LABELS long)
set_tests_properties(lab.bench_prints_json_lines lab.refuses_what_it_does_not_know PROPERTIES TIMEOUT 60)

add_test(NAME lab.bench_selfish COMMAND caduceus-lab bench selfish --quick --blocks 4000 --trial 1000 --json)
set_tests_properties(lab.bench_selfish PROPERTIES TIMEOUT 120 PASS_REGULAR_EXPRESSION "\"rules\":\"fresh k=0\",\"sblocks_an_mblock\":30,\"means\":\"lying leader\"")
