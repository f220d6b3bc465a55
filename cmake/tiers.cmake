# The tiers of tests (docs/reference/testing.md). A test is in the quick tier unless it has a label slice.NAME; tools/dev/slices.sh
# lists the slices.

# The program builds without the tests' libraries, which ./dev installs only for the commands that need them.
find_package(GTest QUIET)
find_package(rapidcheck QUIET)
set(has_tests OFF)
if(TARGET GTest::gmock AND rapidcheck_FOUND)
  set(has_tests ON)
else()
  message(STATUS "The tests are not built: GoogleTest or RapidCheck was not found")
endif()

# Builds the programs that the quick tier runs, and no others.
add_custom_target(quick_tier)

find_program(NODE node REQUIRED)

# With this ENVIRONMENT_MODIFICATION, a test and the programs that it starts spend no time on Argon2id (test/cheap_argon2.c).
set(cheap_argon2 LD_PRELOAD=path_list_append:${CMAKE_BINARY_DIR}/test/libcheap_argon2.so)

# Tests with these properties run one at a time, beside the light ones. They keep both cores busy, count round trips and so must not be
# starved, or take ports from 20000 without reserving them. With PROCESSORS instead, ctest would start them only after all light tests.
set(heavy PROPERTIES RESOURCE_LOCK heavy)

# Every test's command begins with this program, which prints the test's processor time (test/measured.c).
set(measured ${CMAKE_BINARY_DIR}/test/measured)

# caduceus_check(NAME [SLICE SLICE] [SEEDED] [OPTIMISED] COMMAND PROGRAM ARGUMENT…) adds a test that is one command. Exit status 77 means skipped.
# SEEDED: the text @SEED@ in its arguments becomes the environment's CADUCEUS_SEED, or 1.
# OPTIMISED: it tests what only an optimised build has, such as the benchmarks or the package, so preset quick skips it.
function(caduceus_check name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "SEEDED;OPTIMISED" SLICE COMMAND)
  if(ARG_SEEDED)
    list(PREPEND ARG_COMMAND bash -c [=[exec "${@//@SEED@/${CADUCEUS_SEED:-1}}"]=] bash)
  endif()
  if(ARG_OPTIMISED AND CMAKE_BUILD_TYPE STREQUAL Quick)
    set(ARG_COMMAND sh -c "echo 'This test needs an optimised build: ./dev test --release -R ${name}' && exit 77")
  endif()
  add_test(NAME ${name} COMMAND ${measured} ${ARG_COMMAND})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
  if(ARG_SLICE)
    set_tests_properties(${name} PROPERTIES LABELS slice.${ARG_SLICE})
  endif()
endfunction()

# Divides all programs NAME_test between the sanitizer slices, and writes their names to test_programs.core and
# test_programs.servers. A program that can use a disk or a network is a server's. REQUIRES: all targets are defined.
function(list_test_programs)
  own_targets(programs)
  list(FILTER programs INCLUDE REGEX "_test$")
  foreach(program IN LISTS programs)
    linked_targets(linked ${program})
    string(REGEX REPLACE "_test$" "\n" line ${program})
    if(store IN_LIST linked OR net IN_LIST linked)
      string(APPEND servers ${line})
    else()
      string(APPEND core ${line})
    endif()
  endforeach()
  file(WRITE ${CMAKE_BINARY_DIR}/test_programs.core ${core})
  file(WRITE ${CMAKE_BINARY_DIR}/test_programs.servers ${servers})
endfunction()
