# What is shown with real processes. The head of each test's file says what it shows.
caduceus_unit(e2e_units e2e bad_network.cpp sup_check.cpp sup_kill.cpp)
add_library(e2e STATIC ${e2e_units})
target_link_libraries(e2e PUBLIC caduceus_flags store PRIVATE bench hospital consortium)
target_include_directories(e2e PUBLIC ${CMAKE_SOURCE_DIR})

set(here ${CMAKE_CURRENT_SOURCE_DIR})

# Most stories copy one enrolled network, which this test makes before them.
caduceus_check(devnet.prepare COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/devnet/prepare.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(devnet.prepare PROPERTIES FIXTURES_SETUP network)
caduceus_check(devnet.cache COMMAND ${NODE} ${here}/network_cache_test.mjs)
caduceus_check(demo.texts COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/demo/texts_test.mjs)

# story(NAME [SLICE SLICE] [SCRIPT SCRIPT] [ARGUMENTS …] [PROPERTIES …]) adds the test e2e.NAME, which runs NAME_test.mjs or SCRIPT_test.mjs.
# A script with two sizes (tools/devnet/size.mjs) also gets e2e.NAME.full.
function(story name)
  cmake_parse_arguments(ARG "" "SLICE;SCRIPT" "ARGUMENTS;PROPERTIES" ${ARGN})
  if(NOT ARG_SCRIPT)
    set(ARG_SCRIPT ${name})
  endif()
  set(command ${NODE} ${here}/${ARG_SCRIPT}_test.mjs ${CMAKE_BINARY_DIR} ${ARG_ARGUMENTS})
  set(tests e2e.${name})
  list(TRANSFORM ARG_SLICE PREPEND "SLICE;")
  caduceus_check(e2e.${name} ${ARG_SLICE} COMMAND ${command})
  file(STRINGS ${here}/${ARG_SCRIPT}_test.mjs sizes REGEX "(sized|asShippedAtFullSize)\\(")
  if(sizes)
    list(APPEND tests e2e.${name}.full)
    caduceus_check(e2e.${name}.full SLICE full COMMAND ${CMAKE_COMMAND} -E env CADUCEUS_SIZE=full ${command})
  endif()
  set_tests_properties(${tests} PROPERTIES FIXTURES_REQUIRED network ${ARG_PROPERTIES})
endfunction()

# stories_of(SLICE NAME… [PROPERTIES …])
function(stories_of slice)
  cmake_parse_arguments(ARG "" "" PROPERTIES ${ARGN})
  foreach(name IN LISTS ARG_UNPARSED_ARGUMENTS)
    story(${name} SLICE ${slice} PROPERTIES ${ARG_PROPERTIES})
  endforeach()
endfunction()

# The quick tier's story is the phone wallet. Its generated lives (test/lives) use the commands and the feeds.
story(wallet.story SCRIPT wallet ARGUMENTS --story)

caduceus_check(e2e.demo SLICE commands
  COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/demo/demo.mjs --json --build ${CMAKE_BINARY_DIR} --dir ${CMAKE_BINARY_DIR}/demo --port 17400)
set_tests_properties(e2e.demo PROPERTIES ENVIRONMENT_MODIFICATION ${cheap_argon2})
stories_of(commands user fhir interop sickest desk_code new_keys orders ordinary_care representative staff_log staff_roles withheld)
stories_of(commands chart confirmation devnet identity index large_record night_shift readers reading recovery start writing)
stories_of(commands bad_input try ${heavy})
if(TARGET caduceus-reader)
  stories_of(commands fingerprint_reader)
endif()

stories_of(web pages front_desk record_numbers staff_pages access_end bedside doctor_day house names officer wallet)
stories_of(web ask following_pages documents held held_feeds leaving lost_phone family_phone paper_patient majority phone_files phone_failover)
stories_of(web sources reports integration_guide everyday_input cautions submissions own_imports take_out)
stories_of(web after_emergency bars hidden_repeats)
stories_of(web notifications notification_settings senders browsers family first_run firefox webkit)
stories_of(web door gateway new_phone ${heavy})
stories_of(web ehr_launch)
story(wallet.two_devices SLICE web SCRIPT wallet ARGUMENTS --two-devices)
story(goals.en-GB SLICE web SCRIPT goals ARGUMENTS en-GB)
# One story in Chinese is enough for the small size.
story(take_out.zh-CN SLICE web SCRIPT take_out PROPERTIES ENVIRONMENT LOCALE=zh-CN)
caduceus_check(e2e.own_imports.zh-CN SLICE full
  COMMAND ${CMAKE_COMMAND} -E env LOCALE=zh-CN CADUCEUS_SIZE=full ${NODE} ${here}/own_imports_test.mjs ${CMAKE_BINARY_DIR})
story(goals.zh-CN SLICE full SCRIPT goals ARGUMENTS zh-CN)
caduceus_check(e2e.tour SLICE web COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/screenshots.mjs ${CMAKE_BINARY_DIR} --check)
caduceus_check(e2e.tour.zh-CN SLICE full COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/screenshots.mjs ${CMAKE_BINARY_DIR} --check --lang zh)
set_tests_properties(e2e.tour e2e.tour.zh-CN ${heavy})

stories_of(custody break_in devices enrolment hand_over locks vault join)
stories_of(custody members ${heavy})
stories_of(custody retirements ${heavy} ENVIRONMENT_MODIFICATION ${cheap_argon2})
story(many_hospitals SLICE custody ARGUMENTS 7 ${heavy})
story(found SLICE custody PROPERTIES ENVIRONMENT_MODIFICATION ${cheap_argon2})

# Processes that are killed, disks that are full, clocks that are wrong, machines that are lost.
stories_of(faults faults outage restore years clock_jump endings erasure renewals resume journal journal_faults)
stories_of(faults blob_outage damage following reader_agreement hospital_fhir mllp backup long_index lost_records pruning resend)
stories_of(faults each_host_down restored_mailbox import moved_ports stalled_med strangers)
stories_of(faults emergency_writing keyslot_change standby urgent_care waiting_files)
stories_of(faults backup_mishaps large_exports PROPERTIES ENVIRONMENT_MODIFICATION ${cheap_argon2})
stories_of(faults kills trips emergency_scan ${heavy})
stories_of(faults prepared_unlock ${heavy} ENVIRONMENT_MODIFICATION ${cheap_argon2})
set(journal_on_ceph ${CMAKE_SOURCE_DIR}/tools/ceph/cluster.sh run -- ${NODE} ${here}/journal_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(ceph.journal SLICE ceph COMMAND ${journal_on_ceph})
caduceus_check(ceph.journal.full SLICE full COMMAND ${CMAKE_COMMAND} -E env CADUCEUS_SIZE=full ${journal_on_ceph})
caduceus_check(e2e.sup.kill SLICE faults OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> kill sup --kills 25)
caduceus_check(e2e.sup.kill_with_one_down SLICE faults OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> kill sup --kills 10 --one-down --seed 2)
caduceus_check(e2e.sup.joins_through_a_snapshot SLICE faults OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> kill sup --kills 0 --late-joiner)

# The nodes of both chains. The selfish miner is the laboratory's. Tests on a bad network are skipped where network
# namespaces or TAP devices are not allowed. A block takes 2^19 hashes: at the default, a throttled miner without SHA instructions
# needs 25 s for one, and an unlucky run would miss its deadline.
caduceus_unit(of_chains chains_test bad_network_test.cpp both_test.cpp med_test.cpp verify_test.cpp)
add_executable(chains_test ${of_chains})
target_link_libraries(chains_test PRIVATE test_paths commands e2e GTest::gtest_main)
target_include_directories(chains_test PRIVATE ${CMAKE_SOURCE_DIR})
add_dependencies(chains_test caduceus caduceus-demo caduceus-lab cheap_argon2)
caduceus_check(e2e.med SLICE chains COMMAND $<TARGET_FILE:chains_test> --gtest_filter=Med.*)
caduceus_check(e2e.both SLICE chains COMMAND $<TARGET_FILE:chains_test> --gtest_filter=Both.*)
caduceus_check(e2e.verify SLICE chains COMMAND $<TARGET_FILE:chains_test> --gtest_filter=Verify.*)
caduceus_check(e2e.bad_network SLICE chains COMMAND $<TARGET_FILE:chains_test> --gtest_filter=bad_network.*)
caduceus_check(e2e.med.bad_network SLICE chains COMMAND $<TARGET_FILE:chains_test> --gtest_filter=MedOnBadNetwork.*)
caduceus_check(e2e.both.bad_network SLICE chains COMMAND $<TARGET_FILE:chains_test> --gtest_filter=BothOnBadNetwork.*)
caduceus_check(e2e.sup.bad_network SLICE chains OPTIMISED COMMAND $<TARGET_FILE:caduceus-lab> kill sup --bad-network --seconds 15)
set_tests_properties(e2e.med.bad_network e2e.both.bad_network ${heavy})
set_tests_properties(e2e.sup.kill e2e.sup.kill_with_one_down e2e.sup.joins_through_a_snapshot e2e.sup.bad_network ceph.journal ceph.journal.full
  ${heavy})
set_tests_properties(e2e.bad_network e2e.med.bad_network e2e.both.bad_network PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED")
set_tests_properties(e2e.med e2e.both e2e.verify e2e.med.bad_network e2e.both.bad_network PROPERTIES ENVIRONMENT_MODIFICATION ${cheap_argon2})

# The package, installed; and docs/operate/install.md, done on machines that are namespaces. Skipped where nobody may make them.
find_program(DPKG_SHLIBDEPS dpkg-shlibdeps)
if(DPKG_SHLIBDEPS)
  caduceus_check(package.is_made SLICE package OPTIMISED COMMAND ${CMAKE_CPACK_COMMAND} --config ${CMAKE_BINARY_DIR}/CPackConfig.cmake)
  set_tests_properties(package.is_made PROPERTIES FIXTURES_SETUP package WORKING_DIRECTORY ${CMAKE_BINARY_DIR})
endif()
caduceus_check(package.docs SLICE package OPTIMISED COMMAND ${NODE} ${here}/package_docs_test.mjs ${CMAKE_BINARY_DIR}/installed_docs)
caduceus_check(package.licences SLICE package OPTIMISED COMMAND ${NODE} ${here}/package_licences_test.mjs ${CMAKE_BINARY_DIR})
caduceus_check(package.installs SLICE package OPTIMISED COMMAND ${NODE} ${here}/package_test.mjs ${CMAKE_BINARY_DIR})
foreach(name operations pilot_guide guides)
  caduceus_check(e2e.${name} SLICE package OPTIMISED COMMAND ${NODE} ${here}/${name}_test.mjs ${CMAKE_BINARY_DIR})
endforeach()
set_tests_properties(package.installs e2e.operations e2e.pilot_guide e2e.guides ${heavy} FIXTURES_REQUIRED package)

stories_of(monitoring alert_rules monitoring tls_counts)
