# Core's vectors and unit tests, linked to the objects that the module is made of. src/browser/CMakeLists.txt adds this
# folder. Left out are RapidCheck's tests, which catch exceptions, and those of what the module does not have.
set(googletest /usr/src/googletest)
file(CONFIGURE OUTPUT googletest_unit.cpp CONTENT "#include \"${googletest}/googletest/src/gtest-all.cc\"
#include \"${googletest}/googlemock/src/gmock-all.cc\"
#include \"${googletest}/googletest/src/gtest_main.cc\"
")
include(${root}/cmake/catalogue.cmake)
add_executable(tests system.cpp ${CMAKE_CURRENT_BINARY_DIR}/googletest_unit.cpp)
target_include_directories(tests SYSTEM PRIVATE ${googletest}/googletest ${googletest}/googletest/include ${googletest}/googlemock
  ${googletest}/googlemock/include)
target_compile_options(tests PRIVATE -O0 -fno-lto -fno-whole-program-vtables -fno-virtual-function-elimination -fexceptions
  -fignore-exceptions -w -UJSON_NO_IO)
target_compile_definitions(tests PRIVATE _WASI_EMULATED_SIGNAL GTEST_HAS_EXCEPTIONS=0 GTEST_HAS_STREAM_REDIRECTION=0 GTEST_HAS_POSIX_RE=0
  EXPECT_DEATH=EXPECT_DEATH_IF_SUPPORTED CADUCEUS_VECTORS="/vectors")
target_link_libraries(tests PRIVATE core wasi-emulated-signal)
target_link_options(tests PRIVATE LINKER:${few_inlined},--unresolved-symbols=ignore-all)  # one test wants libfec, and is not run
# Tests derive classes that the optimiser of the whole program does not see.
target_link_options(tests PRIVATE LINKER:-mllvm=-wholeprogramdevirt-skip=*,-mllvm=-enable-vfe=false)

wallet_unit(tests tests
  ../test/ vectors
  ../test/attacks/ bad_points
  ../test/browser/ heap_test
  core/crypto/ answer_test catalogue_grant_test primitives/group_test primitives/keystore_test secret_test sharing_test
    vectors_aggregate_test vectors_emergency_test
    vectors_first_visit_test vectors_grant_test vectors_hash_test vectors_registration_test
  core/base/ check identity_test reject rng_test translations
  core/door/ session_test x509_test
  core/chain/ committee_test
  core/trie/ merkle_tree_test rlp_test trie_node_test trie_proof_test vectors_trie_test
  core/roles/ access_log_test letter_test sealed_backup_test
  core/roles/patient/ audit/patient_access_list_test patient_letters_test session/patient_test
  core/roles/ emergency/index_entries_test)

# The curve's operations alone, for curve_test.mjs and `./dev bench phone`.
function(curve_module name arithmetic)
  add_executable(${name} curve.c)
  target_link_libraries(${name} PRIVATE ${arithmetic})
  target_link_options(${name} PRIVATE -mexec-model=reactor LINKER:--export=run_job)
endfunction()
curve_module(curve port)
curve_module(portable_curve portable_blst)
