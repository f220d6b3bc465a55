# These scripts set properties of tests by name. ctest reads this folder last, when it also knows the tests that GoogleTest has listed.
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${CMAKE_SOURCE_DIR}/cmake/longest_first.cmake ${CMAKE_SOURCE_DIR}/cmake/slow_unit_tests.cmake)
