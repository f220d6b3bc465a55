# What is shown with real processes.
caduceus_unit(e2e_units e2e bad_network.cpp sup_check.cpp sup_kill.cpp)
add_library(e2e STATIC ${e2e_units})
target_link_libraries(e2e PUBLIC caduceus_flags store PRIVATE bench hospital consortium)
target_include_directories(e2e PUBLIC ${CMAKE_SOURCE_DIR})
caduceus_test(bad_network SOURCES bad_network_test.cpp USES e2e RUN_SERIAL)

# As a user has it: MED's nodes, both chains verified.
if(NOT CMAKE_CXX_CLANG_TIDY)
  caduceus_unit(of_chains chains_test both_test.cpp med_test.cpp verify_test.cpp)
  add_executable(chains_test ${of_chains})
  target_link_libraries(chains_test PRIVATE commands e2e GTest::gtest_main)
  target_include_directories(chains_test PRIVATE ${CMAKE_SOURCE_DIR})
  target_compile_definitions(chains_test PRIVATE CADUCEUS_BINARY="$<TARGET_FILE:caduceus>" CADUCEUS_DEMO="$<TARGET_FILE:caduceus-demo>"
    CADUCEUS_LAB="$<TARGET_FILE:caduceus-lab>")
  target_compile_options(chains_test PRIVATE ${test_optimisation})
  add_dependencies(chains_test caduceus caduceus-demo caduceus-lab)
  add_test(NAME e2e.med COMMAND chains_test --gtest_filter=Med.*)
  add_test(NAME e2e.med.bad_network COMMAND chains_test --gtest_filter=MedOnBadNetwork.*)
  add_test(NAME e2e.verify COMMAND chains_test --gtest_filter=Verify.*)
  set_tests_properties(e2e.med e2e.med.bad_network e2e.verify PROPERTIES TIMEOUT 900 LABELS long RUN_SERIAL TRUE)
  set_tests_properties(e2e.med.bad_network PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED")

  # SUP supervises MED. The selfish miner is the laboratory's.
  add_test(NAME e2e.both COMMAND chains_test --gtest_filter=Both.*)
  add_test(NAME e2e.both.bad_network COMMAND chains_test --gtest_filter=BothOnBadNetwork.*)
  set_tests_properties(e2e.both e2e.both.bad_network PROPERTIES TIMEOUT 900 LABELS long RUN_SERIAL TRUE)
  set_tests_properties(e2e.both.bad_network PROPERTIES SKIP_REGULAR_EXPRESSION "SKIPPED")
endif()

# As a user has it: a devnet that comes and goes; and the demo, which is the whole mission.
find_program(NODE node REQUIRED)
add_test(NAME e2e.devnet COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/devnet_test.mjs ${CMAKE_BINARY_DIR})
add_test(NAME e2e.bad_input COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/bad_input_test.mjs ${CMAKE_BINARY_DIR})
add_test(NAME e2e.large_record COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/large_record_test.mjs ${CMAKE_BINARY_DIR})
add_test(NAME e2e.faults COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/faults_test.mjs ${CMAKE_BINARY_DIR})
add_test(NAME e2e.kills COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/kills_test.mjs ${CMAKE_BINARY_DIR} 40)
add_test(NAME e2e.demo
  COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/demo/demo.mjs --json --build ${CMAKE_BINARY_DIR} --dir ${CMAKE_BINARY_DIR}/demo --port 17400)
# A hospital lost, and restored from its backup.
add_test(NAME e2e.restore COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/restore_test.mjs ${CMAKE_BINARY_DIR})
# What a release stored and offered: its data opens whole, its commands and options are there, its hospitals are upgraded while SUP runs.
foreach(release 799fa5b)
  set(compat ${CMAKE_SOURCE_DIR}/test/compat)
  add_test(NAME compat.${release}.opens COMMAND ${compat}/opens.sh ${release} ${CMAKE_SOURCE_DIR} ${CMAKE_BINARY_DIR})
  add_test(NAME compat.${release}.commands COMMAND ${compat}/commands.py $<TARGET_FILE:caduceus> --against ${compat}/${release}/commands.tsv)
  add_test(NAME compat.${release}.upgrade COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/upgrade_test.mjs ${CMAKE_BINARY_DIR} ${compat}/${release})
  set_tests_properties(compat.${release}.opens compat.${release}.upgrade PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE SKIP_RETURN_CODE 77 LABELS long)
endforeach()
# Biometrics enrolled again.
add_test(NAME e2e.index COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/index_test.mjs ${CMAKE_BINARY_DIR})
# What people rely on: what can be had is given, lists tell the truth, nothing is lost.
add_test(NAME e2e.user COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/user_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.user e2e.devnet e2e.bad_input e2e.large_record e2e.faults e2e.kills e2e.demo e2e.restore e2e.index PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# Two of four hospitals open a vault together.
add_test(NAME e2e.vault COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/vault_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.vault PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# A doctor reads while a hospital is down and a record is gone.
add_test(NAME e2e.reading COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/reading_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.reading PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# What a doctor writes stands once, in the right chart, and can be corrected.
add_test(NAME e2e.writing COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/writing_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.writing PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# A hospital's own software, by FHIR.
add_test(NAME e2e.fhir COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/fhir_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.fhir PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# What a patient, a doctor and a clerk do in a browser.
add_test(NAME e2e.pages COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/pages_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.pages PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# A hospital's people sign in to their pages from any computer in the house.
add_test(NAME e2e.house COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/house_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.house PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# Both chains and receipts, for anybody at a hospital's public door.
add_test(NAME e2e.door COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/door_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.door PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# The wallet in a patient's own browser.
add_test(NAME e2e.wallet COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/wallet_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.wallet PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# One invitation takes a patient or a doctor from nothing to the first record.
add_test(NAME e2e.start COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/start_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.start PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# A patient's computer lost, and her wallet recovered by its code.
add_test(NAME e2e.recovery COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/recovery_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.recovery PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# The hospitals enrol everybody, and the authority is gone.
add_test(NAME e2e.enrolment COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/enrolment_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.enrolment PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# Hospitals join, rotate their keys, close and are expelled; a patient replaces her keys.
add_test(NAME e2e.members COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/members_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.members PROPERTIES TIMEOUT 1500 RUN_SERIAL TRUE LABELS long)
# The authority deals its secrets to the hospitals.
add_test(NAME e2e.hand_over COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/hand_over_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.hand_over PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# A doctor's PIN, and his revocation.
add_test(NAME e2e.confirmation COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/confirmation_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(e2e.confirmation PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE LABELS long)
# Where it is not root, or has no faketime, a part is left out.
set_tests_properties(e2e.faults PROPERTIES SKIP_RETURN_CODE 77)
# The package, installed; and docs/operations.md, done on machines that are namespaces. Skipped where nobody may make them.
find_program(DPKG_SHLIBDEPS dpkg-shlibdeps)
if(DPKG_SHLIBDEPS)
  add_test(NAME package.is_made COMMAND ${CMAKE_CPACK_COMMAND} --config ${CMAKE_BINARY_DIR}/CPackConfig.cmake WORKING_DIRECTORY ${CMAKE_BINARY_DIR})
  set_tests_properties(package.is_made PROPERTIES FIXTURES_SETUP package TIMEOUT 300)
endif()
add_test(NAME package.installs COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/package_test.mjs ${CMAKE_BINARY_DIR})
add_test(NAME e2e.operations COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/test/e2e/operations_test.mjs ${CMAKE_BINARY_DIR})
set_tests_properties(package.installs e2e.operations PROPERTIES FIXTURES_REQUIRED package SKIP_RETURN_CODE 77 TIMEOUT 1800 RUN_SERIAL TRUE LABELS long)
add_test(NAME demo.texts COMMAND ${NODE} ${CMAKE_SOURCE_DIR}/tools/demo/texts_test.mjs)
add_test(NAME e2e.sup.kill COMMAND caduceus-lab kill sup --kills 25)
add_test(NAME e2e.sup.kill_with_one_down COMMAND caduceus-lab kill sup --kills 10 --one-down --seed 2)
add_test(NAME e2e.sup.joins_through_a_snapshot COMMAND caduceus-lab kill sup --kills 0 --late-joiner)
# Skipped where network namespaces or TAP devices are not allowed.
add_test(NAME e2e.sup.bad_network COMMAND caduceus-lab kill sup --bad-network --seconds 15)
set_tests_properties(e2e.sup.bad_network PROPERTIES TIMEOUT 600 LABELS long RUN_SERIAL TRUE SKIP_RETURN_CODE 77)
set_tests_properties(e2e.sup.kill e2e.sup.kill_with_one_down e2e.sup.joins_through_a_snapshot PROPERTIES TIMEOUT 600 LABELS long RUN_SERIAL TRUE)
