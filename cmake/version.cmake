# Runs at every build: cmake -D SOURCE=… -D RELEASE=0.2.0 -D OUT=… -P version.cmake. It writes OUT/version.cpp
# (src/core/base/version.h) and OUT/package_version.cmake, and leaves them untouched while the commit stays the same.
cmake_minimum_required(VERSION 3.25)
set(commit unknown)
set(package ${RELEASE})
if(EXISTS ${SOURCE}/.git)
  set(git ${CMAKE_COMMAND} -E env TZ=UTC git -C ${SOURCE} --no-optional-locks)
  execute_process(COMMAND ${git} log -1 --no-show-signature --abbrev=8 --date=format-local:%Y%m%d%H%M%S "--format=%h;%cd"
    OUTPUT_VARIABLE head OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  execute_process(COMMAND ${git} status --porcelain --untracked-files=no OUTPUT_VARIABLE changes ERROR_QUIET)
endif()
if(head)
  list(GET head 0 commit)
  list(GET head 1 time)
  # The commit's time makes a later package sort higher. A count of commits would not do so in a shallow clone.
  set(package ${RELEASE}+${time}.g${commit})
  if(changes)
    string(APPEND commit -dirty)
  endif()
endif()

file(CONFIGURE OUTPUT ${OUT}/version.cpp CONTENT [[
#include "core/base/version.h"

const char* caduceus::release_version() { return "@RELEASE@"; }
const char* caduceus::source_commit() { return "@commit@"; }
const char* caduceus::full_version() { return "@RELEASE@+@commit@"; }
]] @ONLY)
file(CONFIGURE OUTPUT ${OUT}/package_version.cmake CONTENT "set(CPACK_DEBIAN_PACKAGE_VERSION @package@)\nset(CPACK_PACKAGE_VERSION @package@)\n" @ONLY)
