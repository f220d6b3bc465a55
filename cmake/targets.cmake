# One target a folder. Its CMakeLists.txt, or that of the folder above, says what it holds and what it may use:
#
#   caduceus_library(crypto HEADERS … SOURCES … [SEPARATE …] USES base PRIVATE_USES blst)
#   caduceus_test(crypto SOURCES … USES …)

include(GoogleTest)
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)

# Writes the source NAME_unit.cpp, which includes all of these, and appends it to the list that `units` names. CMake's
# UNITY_BUILD writes absolute paths, and ccache would compile them again in every other checkout.
function(caduceus_unit units name)
  if(NOT ARGN OR NOT CADUCEUS_TOGETHER)
    set(${units} ${${units}} ${ARGN} PARENT_SCOPE)
    return()
  endif()
  set(text "")
  foreach(source IN LISTS ARGN)
    cmake_path(ABSOLUTE_PATH source NORMALIZE)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
    string(APPEND text "#include \"${source}\"\n")
  endforeach()
  set(unit ${CMAKE_CURRENT_BINARY_DIR}/${name}_unit.cpp)
  file(CONFIGURE OUTPUT ${unit} CONTENT "${text}" @ONLY)
  # A name of one source may hide another one's; and what is in an unnamed namespace stays in its unit.
  set_source_files_properties(${unit} PROPERTIES COMPILE_OPTIONS "-Wno-shadow;$<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>")
  set(${units} ${${units}} ${unit} PARENT_SCOPE)
endfunction()

# Most of the time to compile a source goes into headers and templates that it shares with its neighbours, so the sources
# of a target are compiled as one. In a target one name means one thing, unnamed namespaces included; a source that has to
# be an object by itself is SEPARATE. In preset dev each is compiled alone, which is quicker after a change of one;
# clang-tidy wants it so, too.
option(CADUCEUS_TOGETHER "compile the sources of a target as one" ON)

function(caduceus_library name)
  cmake_parse_arguments(ARG "" "" "HEADERS;SOURCES;SEPARATE;USES;PRIVATE_USES" ${ARGN})
  set(kind PUBLIC)
  if(ARG_SOURCES OR ARG_SEPARATE)
    set(sources ${ARG_SOURCES})
    list(FILTER sources EXCLUDE REGEX "\\.cpp$")
    list(FILTER ARG_SOURCES INCLUDE REGEX "\\.cpp$")
    caduceus_unit(sources ${name} ${ARG_SOURCES})
    add_library(${name} STATIC ${sources} ${ARG_SEPARATE})
    target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR})
    target_link_libraries(${name} PRIVATE ${ARG_PRIVATE_USES})
  else()
    add_library(${name} INTERFACE)
    set(kind INTERFACE)
  endif()
  target_sources(${name} ${kind} FILE_SET HEADERS BASE_DIRS ${CMAKE_SOURCE_DIR}/src FILES ${ARG_HEADERS})
  target_link_libraries(${name} ${kind} ${ARG_USES} caduceus_flags)
endfunction()

set(unit_test_seconds 600)
# A sanitized command takes a second to start, and some tests start hundreds.
if(CADUCEUS_SANITIZE)
  set(unit_test_seconds 3600)
endif()

# A GoogleTest executable NAME_test; every test in it is a ctest of its own, with the label NAME, in the quick tier.
# CHEAP_ARGON2: ctest runs them with a stand-in for Argon2id (cmake/tiers.cmake).
function(caduceus_test name)
  cmake_parse_arguments(ARG "CHEAP_ARGON2" "" "SOURCES;USES" ${ARGN})
  set(sources)
  caduceus_unit(sources ${name}_test ${ARG_SOURCES})
  add_executable(${name}_test ${sources})
  target_link_libraries(${name}_test PRIVATE ${ARG_USES} test_paths vectors GTest::gmock GTest::gtest_main rapidcheck rapidcheck_gtest)
  target_include_directories(${name}_test PRIVATE ${CMAKE_SOURCE_DIR})
  set(properties TIMEOUT ${unit_test_seconds} LABELS ${name})
  if(ARG_CHEAP_ARGON2)
    list(APPEND properties ENVIRONMENT_MODIFICATION ${cheap_argon2})
    add_dependencies(${name}_test cheap_argon2)
  endif()
  gtest_discover_tests(${name}_test DISCOVERY_TIMEOUT 60 PROPERTIES ${properties})
  add_dependencies(quick_tier ${name}_test)
endfunction()

# Lists everything that a target links, directly or not.
function(linked_targets result target)
  set(found)
  set(pending ${target})
  while(pending)
    list(POP_FRONT pending next)
    if(TARGET ${next})
      get_property(direct TARGET ${next} PROPERTY LINK_LIBRARIES)
      list(REMOVE_ITEM direct ${found})
      list(APPEND found ${direct})
      list(APPEND pending ${direct})
    endif()
  endwhile()
  set(${result} ${found} PARENT_SCOPE)
endfunction()

# Lists the targets that compile our own C++.
function(own_targets result)
  set(found)
  set(pending ${CMAKE_SOURCE_DIR})
  while(pending)
    list(POP_FRONT pending directory)
    get_directory_property(below DIRECTORY ${directory} SUBDIRECTORIES)
    list(APPEND pending ${below})
    get_directory_property(targets DIRECTORY ${directory} BUILDSYSTEM_TARGETS)
    foreach(target IN LISTS targets)
      linked_targets(linked ${target})
      if(caduceus_flags IN_LIST linked)
        list(APPEND found ${target})
      endif()
    endforeach()
  endwhile()
  set(${result} ${found} PARENT_SCOPE)
endfunction()
