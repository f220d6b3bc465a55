# What tests, fuzzers and the simulator say on SUP.
add_library(sup_world STATIC sup_world.cpp)
target_link_libraries(sup_world PUBLIC chain caduceus_flags)
target_include_directories(sup_world PUBLIC ${CMAKE_SOURCE_DIR})

# Honest runs of the protocols with shared secrets.
add_library(threshold_world STATIC threshold_world.cpp)
target_link_libraries(threshold_world PUBLIC threshold caduceus_flags)
target_include_directories(threshold_world PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_options(threshold_world PRIVATE ${test_optimisation})

# The one file that knows where they are: what else is compiled is the same in every checkout, and ccache sees that.
add_library(vectors STATIC vectors.cpp)
target_link_libraries(vectors PUBLIC base GTest::gtest nlohmann_json::nlohmann_json)
target_include_directories(vectors PUBLIC ${CMAKE_SOURCE_DIR})
target_compile_definitions(vectors PRIVATE CADUCEUS_VECTORS="${CMAKE_SOURCE_DIR}/test/vectors")

add_subdirectory(published)
add_subdirectory(attacks)
add_subdirectory(properties)
add_subdirectory(fuzz)
add_subdirectory(secrets)
add_subdirectory(store)
add_subdirectory(threads)
add_subdirectory(node)
add_subdirectory(e2e)
add_subdirectory(sim)
add_subdirectory(ceph)
