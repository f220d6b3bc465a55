# Flags of every target of ours, and the faster tools where they are present.

add_library(caduceus_flags INTERFACE)
target_compile_options(caduceus_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Woverloaded-virtual
  -Wold-style-cast -Wcast-qual -Wcast-align -Wimplicit-fallthrough -Wformat=2 -Wundef
  -fno-omit-frame-pointer -fstack-protector-strong
  -fPIE  # for libraries as for programs, so that they can share a precompiled header
  # GCC 12 sees what is not there: overruns in its own std::vector comparison and std::ranges::copy, overlaps in
  # "[" + std::to_string(index), optionals in use that were never filled once decode() is inlined. ASan and clang watch
  # instead.
  $<$<CXX_COMPILER_ID:GNU>:-Wduplicated-cond -Wlogical-op -Wno-stringop-overflow -Wno-stringop-overread -Wno-restrict -Wno-maybe-uninitialized>
  # Clang 19 blames us for what libstdc++ 12's std::stable_sort calls.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
# From version 13 on, GCC suspects every reference that a function returns after it was given a temporary, such as a key to look up.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
  target_compile_options(caduceus_flags INTERFACE -Wno-dangling-reference)
endif()
# Warnings are errors in CI, and with the compilers that CI uses. Another compiler's new warnings do not stop a user's build.
if("$ENV{CI}" OR "${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^(GNU 12|Clang 19)\\.")
  target_compile_options(caduceus_flags INTERFACE -Werror)
endif()
# GCC collects its garbage again and again as it grows to a gigabyte: without that it takes a quarter less.
cmake_host_system_information(RESULT memory QUERY TOTAL_PHYSICAL_MEMORY)  # MiB
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND memory GREATER 12000)
  target_compile_options(caduceus_flags INTERFACE $<$<COMPILE_LANGUAGE:CXX>:--param=ggc-min-heapsize=1000000>)
endif()
target_compile_definitions(caduceus_flags INTERFACE
  _GLIBCXX_ASSERTIONS $<$<CONFIG:Release>:_FORTIFY_SOURCE=2>)
target_include_directories(caduceus_flags INTERFACE ${CMAKE_SOURCE_DIR}/src)

# add_compile_options, not caduceus_flags: blst is instrumented too.
if(CADUCEUS_SANITIZE)
  add_compile_options(-fsanitize=${CADUCEUS_SANITIZE} -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${CADUCEUS_SANITIZE})
  # blst's own source calls its structures by other names than its header does, and group.cpp calls it through tables of functions.
  add_compile_options($<$<CXX_COMPILER_ID:Clang>:-fno-sanitize=function>)
endif()
if(CADUCEUS_COVERAGE)
  add_compile_options(-fprofile-instr-generate -fcoverage-mapping)
  add_link_options(-fprofile-instr-generate)
endif()
if(CADUCEUS_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()

find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_C_COMPILER_LAUNCHER ${CCACHE})
  # Precompiled headers need this sloppiness. Depend mode saves running the preprocessor twice.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
elseif(CMAKE_BUILD_TYPE STREQUAL Quick)
  add_link_options(-fuse-ld=lld)  # A layer and its libraries need each other, which GNU ld does not resolve.
endif()
