# Every test runs under this program, which is the same with and without sanitizers.
add_executable(measured measured.c)
target_compile_options(measured PRIVATE -Wall -Wextra -fno-sanitize=all)
target_link_options(measured PRIVATE -fno-sanitize=all)
add_dependencies(quick_tier measured)

# Honest runs of the protocols with shared secrets.
add_library(threshold_world STATIC threshold_world.cpp)
target_link_libraries(threshold_world PUBLIC threshold caduceus_flags)
target_include_directories(threshold_world PUBLIC ${CMAKE_SOURCE_DIR})

# A stand-in for Argon2id. It is also loaded into shells and Node, which have no sanitizer's runtime.
add_library(cheap_argon2 MODULE cheap_argon2.c)
target_link_libraries(cheap_argon2 PRIVATE ${SODIUM})
target_compile_options(cheap_argon2 PRIVATE -Wall -Wextra -fno-sanitize=all)
target_link_options(cheap_argon2 PRIVATE -fno-sanitize=all)
add_dependencies(quick_tier cheap_argon2)

add_library(hanging_volume MODULE hanging_volume.c)
target_compile_options(hanging_volume PRIVATE -Wall -Wextra -D_DEFAULT_SOURCE -fno-sanitize=all)
target_link_options(hanging_volume PRIVATE -fno-sanitize=all)
add_dependencies(cheap_argon2 hanging_volume)

# Tests with a moved clock load this library before libfaketime.
add_library(real_timers MODULE real_timers.c)
target_compile_options(real_timers PRIVATE -Wall -Wextra -fno-sanitize=all)
target_link_options(real_timers PRIVATE -fno-sanitize=all)
add_dependencies(quick_tier real_timers)
caduceus_check(at_date
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/at_date.sh ${CMAKE_BINARY_DIR} 2040-06-01 python3 ${CMAKE_CURRENT_SOURCE_DIR}/at_date_test.py)

# Only these two libraries know the checkout's path: all else is the same in every checkout, and ccache sees that.
add_library(test_paths STATIC paths.cpp)
target_link_libraries(test_paths PUBLIC caduceus_flags)
target_include_directories(test_paths PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(test_paths PRIVATE CADUCEUS_CHECKOUT="${CMAKE_SOURCE_DIR}" CADUCEUS_BUILD="${CMAKE_BINARY_DIR}")
add_library(vectors STATIC vectors.cpp)
target_link_libraries(vectors PUBLIC base GTest::gtest nlohmann_json::nlohmann_json)
target_include_directories(vectors PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(vectors PRIVATE CADUCEUS_VECTORS="${CMAKE_SOURCE_DIR}/test/vectors")

caduceus_test(published
  SOURCES published/taka_test.cpp
  USES published)

# These tests try the attacks that the rules of docs/protocol.md prevent.
caduceus_unit(attacks_units attacks attacks/bad_points.cpp attacks/chosen_nonce.cpp attacks/consortium.cpp)
add_library(attacks STATIC ${attacks_units})
target_sources(attacks PUBLIC FILE_SET HEADERS BASE_DIRS ${CMAKE_SOURCE_DIR}
  FILES attacks/bad_points.h attacks/chosen_nonce.h attacks/consortium.h attacks/fields.h attacks/forgeries.h attacks/refusal.h
        attacks/sharing_attacker.h)
target_link_libraries(attacks PUBLIC crypto caduceus_flags GTest::gmock)

caduceus_test(attacks
  SOURCES attacks/aggregate_test.cpp attacks/agreement_test.cpp attacks/changed_fields_test.cpp attacks/consent_test.cpp
          attacks/emergency_test.cpp attacks/grant_test.cpp attacks/invalid_points_test.cpp attacks/registration_test.cpp
          attacks/sealed_test.cpp attacks/secrecy_test.cpp attacks/signature_test.cpp attacks/vault_test.cpp
  USES attacks)

# What holds for all values, tried on many (RapidCheck).
caduceus_test(properties
  SOURCES properties/aggregation_test.cpp properties/case_handover_test.cpp properties/sharing_test.cpp properties/wire_forms_test.cpp
  USES attacks doctor_roles hospital_roles)

add_subdirectory(fuzz)
add_subdirectory(secrets)

# A store and a network in memory.
add_library(memory_store STATIC store/memory_store.cpp)
target_link_libraries(memory_store PUBLIC store caduceus_flags)
target_include_directories(memory_store PUBLIC ${CMAKE_SOURCE_DIR})
add_library(loopback STATIC net/loopback.cpp)
target_link_libraries(loopback PUBLIC net caduceus_flags)
target_include_directories(loopback PUBLIC ${CMAKE_SOURCE_DIR})

# A disk that fails when it is told to. Nothing of it is in `caduceus`.
add_library(faulty_disk STATIC store/faulty_disk.cpp)
target_link_libraries(faulty_disk PUBLIC memory_store caduceus_flags)
target_include_directories(faulty_disk PUBLIC ${CMAKE_SOURCE_DIR})

caduceus_test(faulty_disk SOURCES store/faulty_disk_test.cpp USES faulty_disk)

# What a node shares between its threads, apart from the rest of the node.
caduceus_test(threads SOURCES threads/disk_writer_test.cpp threads/worker_pool_test.cpp USES runtime memory_store)

# A consortium's keys and genesis, for tests of nodes and for benchmarks.
add_library(consortium STATIC node/consortium.cpp)
target_link_libraries(consortium PUBLIC sup net sup_world caduceus_flags)

# The C++ library, as its users build and install it.
caduceus_check(library.installed SLICE library
  COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/library/installed_test.mjs ${CMAKE_C_COMPILER} ${CMAKE_CXX_COMPILER} ${BLST_DIR})

# Spin checks a model of SUP's commit rules.
caduceus_check(model.commit SLICE model COMMAND ${NODE} ${CMAKE_CURRENT_SOURCE_DIR}/model/commit_test.mjs)

add_subdirectory(e2e)
add_subdirectory(compat)
add_subdirectory(sim)
add_subdirectory(lives)
add_subdirectory(walks)
add_subdirectory(care)
add_subdirectory(damaged_inputs)

# On a real Ceph cluster, which tools/ceph/cluster.sh starts for it. Skipped where Debian's packages of it are not installed: ./dev test --ceph does.
caduceus_unit(of_ceph ceph_test ceph/records_test.cpp ceph/s3_blob_store_test.cpp node/record_store_cases.cpp
  store/blob_store_cases.cpp)
add_executable(ceph_test ${of_ceph})
target_link_libraries(ceph_test PRIVATE test_paths hospital consortium faulty_disk loopback doctor_roles threshold_world
  caduceus_flags GTest::gtest_main)
target_include_directories(ceph_test PRIVATE ${CMAKE_SOURCE_DIR})
caduceus_check(ceph.cluster SLICE ceph COMMAND ${CMAKE_SOURCE_DIR}/tools/ceph/cluster.sh run -- $<TARGET_FILE:ceph_test>)
set_tests_properties(ceph.cluster ${heavy})
