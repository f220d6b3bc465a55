# The tiers of tests (docs/testing.md). A test is in the quick tier unless it has a label slice.NAME; tools/dev/slices.sh
# lists the slices.

# Builds the programs that the quick tier runs, and no others.
add_custom_target(quick_tier)

find_program(NODE node REQUIRED)

# With this ENVIRONMENT_MODIFICATION, a test and the programs that it starts spend no time on Argon2id (test/cheap_argon2.c).
set(cheap_argon2 LD_PRELOAD=path_list_append:${CMAKE_BINARY_DIR}/test/libcheap_argon2.so)

# caduceus_check(NAME [SLICE SLICE] [ALONE] [SEEDED] [TIMEOUT SECONDS] COMMAND PROGRAM ARGUMENT…) adds a test that is one command.
# Exit status 77 means skipped. ALONE: it runs real processes, which no other test may slow down or take ports from.
# SEEDED: the text @SEED@ in its arguments becomes the environment's CADUCEUS_SEED, or 1.
function(caduceus_check name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "ALONE;SEEDED" "SLICE;TIMEOUT" "COMMAND")
  if(ARG_SEEDED)
    list(PREPEND ARG_COMMAND bash -c [=[exec "${@//@SEED@/${CADUCEUS_SEED:-1}}"]=] bash)
  endif()
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 1800)
    # These run at the lowest priority, and get little processor time for as long as the stories last.
    if(ARG_SLICE MATCHES "^(webassembly|mutants|injected-bugs|simulators|secrets)$")
      set(ARG_TIMEOUT 21600)
    endif()
  endif()
  add_test(NAME ${name} COMMAND ${ARG_COMMAND})
  set_tests_properties(${name} PROPERTIES TIMEOUT ${ARG_TIMEOUT} SKIP_RETURN_CODE 77 RUN_SERIAL ${ARG_ALONE})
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
