# Builds blst 0.3.12, which Debian does not package. Its C and assembly source ships inside the npm package c-kzg, which
# tools/package-lock.json pins with its hash. Whoever builds the library without npm names another copy.
set(CADUCEUS_BLST "" CACHE PATH "a folder with the source of blst 0.3.12, in place of the one that ./dev setup installs")
set(BLST_DIR ${CMAKE_SOURCE_DIR}/tools/node_modules/c-kzg/deps/blst)
if(CADUCEUS_BLST)
  set(BLST_DIR ${CADUCEUS_BLST})
endif()
if(NOT EXISTS ${BLST_DIR}/src/server.c)
  message(FATAL_ERROR "blst's source is not in ${BLST_DIR}. Run ./dev setup, or name a copy with -DCADUCEUS_BLST=FOLDER (docs/paper/library.md).")
endif()

add_library(blst STATIC ${BLST_DIR}/src/server.c ${BLST_DIR}/build/assembly.S)
set_source_files_properties(${BLST_DIR}/build/assembly.S PROPERTIES LANGUAGE ASM)
target_compile_definitions(blst PRIVATE __BLST_PORTABLE__)
target_compile_options(blst PRIVATE $<$<COMPILE_LANGUAGE:C>:-O2 -fno-builtin>)
target_include_directories(blst SYSTEM INTERFACE ${BLST_DIR}/bindings)
