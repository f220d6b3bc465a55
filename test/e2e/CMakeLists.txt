# What is shown with real processes. The head of each test's file says what it shows.
caduceus_unit(e2e_units e2e bad_network.cpp sup_check.cpp sup_kill.cpp)
add_library(e2e STATIC ${e2e_units})
target_link_libraries(e2e PUBLIC caduceus_flags store PRIVATE bench hospital consortium)
target_include_directories(e2e PUBLIC ${CMAKE_SOURCE_DIR})

# The quick tier's stories: the demo, the commands, the web apps, the phone wallet and FHIR. They mostly wait, so they
# start first and the unit tests run beside them.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
caduceus_check(e2e.demo
  COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/demo/demo.mjs --json --build ${CMAKE_BINARY_DIR} --dir ${CMAKE_BINARY_DIR}/demo --port 17400)
set_tests_properties(e2e.demo PROPERTIES ENVIRONMENT ${cheap_argon2})
caduceus_check(e2e.wallet.story COMMAND ${NODE} ${here}/wallet_test.mjs ${CMAKE_BINARY_DIR} --story)
foreach(story user pages fhir)
  caduceus_check(e2e.${story} COMMAND ${NODE} ${here}/${story}_test.mjs ${CMAKE_BINARY_DIR})
endforeach()
set_tests_properties(e2e.demo e2e.wallet.story e2e.user e2e.pages e2e.fhir PROPERTIES COST 1000)
caduceus_check(devnet.cache COMMAND ${NODE} ${here}/network_cache_test.mjs)
caduceus_check(demo.texts COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/demo/texts_test.mjs)

# Adds the test e2e.NAME of each NAME_test.mjs to a slice.
function(stories_of slice)
  foreach(story IN LISTS ARGN)
    caduceus_check(e2e.${story} SLICE ${slice} ALONE COMMAND ${NODE} ${here}/${story}_test.mjs ${CMAKE_BINARY_DIR})
  endforeach()
endfunction()
stories_of(commands desk_code representative)
stories_of(web front_desk)
stories_of(commands bad_input chart confirmation devnet identity index large_record readers reading recovery start try writing)
stories_of(web access_end bedside doctor_day door house names officer wallet)
stories_of(web ask)
stories_of(web lost_phone majority phone_files)
stories_of(web submissions)
stories_of(web notifications notification_settings)
stories_of(web browsers family first_run firefox)
caduceus_check(e2e.tour SLICE web ALONE COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/screenshots.mjs ${CMAKE_BINARY_DIR} --check)
stories_of(custody devices enrolment hand_over locks members vault)
if(TARGET caduceus-reader)
  stories_of(commands fingerprint_reader)
endif()

# Processes that are killed, disks that are full, clocks that are wrong, machines that are lost.
stories_of(faults faults outage restore years)
stories_of(faults clock_jump endings renewals resume)
caduceus_check(e2e.kills SLICE faults ALONE COMMAND ${NODE} ${here}/kills_test.mjs ${CMAKE_BINARY_DIR} 40)
caduceus_check(e2e.sup.kill SLICE faults ALONE COMMAND caduceus-lab kill sup --kills 25)
caduceus_check(e2e.sup.kill_with_one_down SLICE faults ALONE COMMAND caduceus-lab kill sup --kills 10 --one-down --seed 2)
caduceus_check(e2e.sup.joins_through_a_snapshot SLICE faults ALONE COMMAND caduceus-lab kill sup --kills 0 --late-joiner)

# The nodes of both chains. The selfish miner is the laboratory's. Tests on a bad network are skipped where network
# namespaces or TAP devices are not allowed.
caduceus_unit(of_chains chains_test bad_network_test.cpp both_test.cpp med_test.cpp verify_test.cpp)
add_executable(chains_test ${of_chains})
target_link_libraries(chains_test PRIVATE commands e2e GTest::gtest_main)
target_include_directories(chains_test PRIVATE ${CMAKE_SOURCE_DIR})
target_compile_definitions(chains_test PRIVATE CADUCEUS_BINARY="$<TARGET_FILE:caduceus>" CADUCEUS_DEMO="$<TARGET_FILE:caduceus-demo>"
  CADUCEUS_LAB="$<TARGET_FILE:caduceus-lab>")
target_compile_options(chains_test PRIVATE ${test_optimisation})
add_dependencies(chains_test caduceus caduceus-demo caduceus-lab)
caduceus_check(e2e.med SLICE chains ALONE COMMAND chains_test --gtest_filter=Med.*)
caduceus_check(e2e.both SLICE chains ALONE COMMAND chains_test --gtest_filter=Both.*)
caduceus_check(e2e.verify SLICE chains ALONE COMMAND chains_test --gtest_filter=Verify.*)
caduceus_check(e2e.bad_network SLICE chains ALONE COMMAND chains_test --gtest_filter=bad_network.*)
caduceus_check(e2e.med.bad_network SLICE chains ALONE COMMAND chains_test --gtest_filter=MedOnBadNetwork.*)
caduceus_check(e2e.both.bad_network SLICE chains ALONE COMMAND chains_test --gtest_filter=BothOnBadNetwork.*)
caduceus_check(e2e.sup.bad_network SLICE chains ALONE COMMAND caduceus-lab kill sup --bad-network --seconds 15)
set_tests_properties(e2e.bad_network e2e.med.bad_network e2e.both.bad_network PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED")

# The package, installed; and docs/operations.md, done on machines that are namespaces. Skipped where nobody may make them.
find_program(DPKG_SHLIBDEPS dpkg-shlibdeps)
if(DPKG_SHLIBDEPS)
  caduceus_check(package.is_made SLICE package COMMAND ${CMAKE_CPACK_COMMAND} --config ${CMAKE_BINARY_DIR}/CPackConfig.cmake)
  set_tests_properties(package.is_made PROPERTIES FIXTURES_SETUP package WORKING_DIRECTORY ${CMAKE_BINARY_DIR})
endif()
caduceus_check(package.docs SLICE package COMMAND ${NODE} ${here}/package_docs_test.mjs ${CMAKE_BINARY_DIR}/installed_docs)
caduceus_check(package.licences SLICE package COMMAND ${NODE} ${here}/package_licences_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(package.installs SLICE package ALONE COMMAND ${NODE} ${here}/package_test.mjs ${CMAKE_BINARY_DIR})
stories_of(package operations)
set_tests_properties(package.installs e2e.operations PROPERTIES FIXTURES_REQUIRED package)
