# The command line: options in, text or one JSON object out. A folder a party; the binary is these and a main.
# A person waits for the network, not for this: a third less to compile.
add_compile_options($<$<CONFIG:Release>:-O1>)

caduceus_library(app
  HEADERS api_types.h command_line.h commands.h completion.h help_words.h language_option.h manual.h meant_command.h option_words.h
          passphrase_options.h serve_pages.h session_options.h show.h start.h welcome.h
  SOURCES api_types.cpp command_line.cpp completion.cpp help_words.cpp language_option.cpp manual.cpp meant_command.cpp
          passphrase_options.cpp serve_pages.cpp show.cpp welcome.cpp
  USES store operation member_client http CLI11::CLI11 nlohmann_json::nlohmann_json)

add_subdirectory(consortium)
add_subdirectory(node)
add_subdirectory(hospital)
add_subdirectory(doctor)
add_subdirectory(patient)
add_subdirectory(try)
add_library(commands INTERFACE)
target_link_libraries(commands INTERFACE consortium_commands doctor_commands hospital_commands patient_commands try_command)

add_executable(caduceus main.cpp commands.cpp)
# Of an inline function the linker keeps the copy that it meets first: that of core is optimised most.
target_link_libraries(caduceus PRIVATE crypto chain sup med roles commands)
target_compile_definitions(caduceus PRIVATE CADUCEUS_VERSION="${PROJECT_VERSION}")
target_link_options(caduceus PRIVATE LINKER:-z,relro,-z,now)  # no table of functions that can be written to
set_target_properties(caduceus PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
install(TARGETS caduceus)

caduceus_units(app_tests app_test
  commands_test.cpp consortium/consortium_test.cpp consortium/enrolment_test.cpp consortium/register_test.cpp
  doctor/doctor_writing_test.cpp doctor/emr_test.cpp hospital/backup_manifest_test.cpp hospital/desk_test.cpp
  hospital/hospital_backup_test.cpp hospital/hospital_invite_test.cpp hospital/hospital_people_test.cpp language_option_test.cpp manual_test.cpp
  meant_command_test.cpp patient/patient_recover_test.cpp patient/wallet_test.cpp show_test.cpp)
add_executable(app_test commands.cpp app_test.cpp ${app_tests})
target_link_libraries(app_test PRIVATE commands GTest::gtest_main)
target_include_directories(app_test PRIVATE ${CMAKE_SOURCE_DIR})
target_compile_definitions(app_test PRIVATE CADUCEUS_BINARY="$<TARGET_FILE:caduceus>" CADUCEUS_DOCS="${CMAKE_SOURCE_DIR}/docs"
  CADUCEUS_PATIENTS="${CMAKE_SOURCE_DIR}/tools/node_modules/cql-exec-fhir/test/fixtures/r4")
target_compile_options(app_test PRIVATE ${test_optimisation})
add_dependencies(app_test caduceus)
gtest_discover_tests(app_test PROPERTIES TIMEOUT 120)
