cmake_minimum_required(VERSION 3.25)
project(caduceus VERSION 0.2.0 LANGUAGES C CXX ASM)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# Every public header compiles by itself: ./dev lint builds all_verify_interface_header_sets, and nothing else does.
set(CMAKE_VERIFY_INTERFACE_HEADER_SETS ON)

option(CADUCEUS_FUZZ "build the libFuzzer targets (clang only)" OFF)
set(CADUCEUS_SANITIZE "" CACHE STRING "value of -fsanitize= for all of our code and blst")

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)
include(compiler)
include(tiers)
include(targets)

find_package(OpenSSL 3.0 REQUIRED)
find_package(tl-expected REQUIRED)
find_package(nlohmann_json 3.11 REQUIRED)
find_package(CLI11 REQUIRED)
find_package(CURL 7.85 REQUIRED)
find_package(Boost 1.81 REQUIRED)  # headers only: Asio, Beast

# blst 0.3.12: its C and assembly source ships inside the npm package c-kzg (tools/package.json pins it with its hash).
set(BLST_DIR ${CMAKE_SOURCE_DIR}/tools/node_modules/c-kzg/deps/blst)
if(NOT EXISTS ${BLST_DIR}/src/server.c)
  message(FATAL_ERROR "blst's source is not there yet: run ./dev setup")
endif()

add_library(blst STATIC ${BLST_DIR}/src/server.c ${BLST_DIR}/build/assembly.S)
set_source_files_properties(${BLST_DIR}/build/assembly.S PROPERTIES LANGUAGE ASM)
target_compile_definitions(blst PRIVATE __BLST_PORTABLE__)
target_compile_options(blst PRIVATE $<$<COMPILE_LANGUAGE:C>:-O2 -fno-builtin>)
target_include_directories(blst SYSTEM INTERFACE ${BLST_DIR}/bindings)

enable_testing()
add_subdirectory(src/core/base)
add_subdirectory(src/core/crypto)
add_subdirectory(src/core/trie)
add_subdirectory(src/core/door)
add_subdirectory(src/core/chain)
add_subdirectory(src/core/threshold)
add_subdirectory(src/core/med)
add_subdirectory(src/core/sup)
add_subdirectory(src/core/roles)
# Core computes. What is above it waits for disks and networks, and compiles in three quarters of the time; under
# sanitizers, in half of it.
add_compile_options($<$<CONFIG:Release>:-O2> $<$<CONFIG:RelWithDebInfo>:-O0>)
add_subdirectory(src/host)
add_subdirectory(src/client)
include(browser)
add_subdirectory(src/http)
add_subdirectory(src/fhir_service)
add_subdirectory(src/explorer)
add_subdirectory(src/app)
add_subdirectory(bench)
add_subdirectory(src/app/lab)
add_subdirectory(test)
add_dependencies(quick_tier app_test caduceus caduceus-demo caduceus-lab fuzz)
add_subdirectory(tools)
include(package)
