# The job that follows secrets through our code: docs/reference/testing.md, "Secrets". It links the very objects that are shipped.
find_program(VALGRIND valgrind)
if(NOT CMAKE_BUILD_TYPE STREQUAL Release OR NOT VALGRIND)
  return()
endif()

caduceus_unit(flows secret_flow primitives_flow.cpp sharing_flow.cpp vault_flow.cpp secret_flow.cpp)
add_executable(secret_flow ${flows})
target_link_libraries(secret_flow PRIVATE crypto hospital_roles threshold_world caduceus_flags)
target_include_directories(secret_flow PRIVATE ${CMAKE_SOURCE_DIR})

set(watch ${VALGRIND} -q --error-exitcode=9 --suppressions=${CMAKE_CURRENT_SOURCE_DIR}/libraries.supp $<TARGET_FILE:secret_flow>)
caduceus_check(secrets.no_branch_or_index SLICE secrets COMMAND ${watch})
# A checker that cannot fail is none: each has to end with valgrind's exit code.
foreach(plant branch index public_product)
  caduceus_check(secrets.finds_planted_${plant} SLICE secrets COMMAND sh -c "\"$@\"\ntest $? -eq 9" sh ${watch} --plant ${plant})
endforeach()
