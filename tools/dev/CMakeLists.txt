# Hands the recorded times to ctest, which then starts the longest tests first. ctest reads this folder last, when it knows every test.
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${CMAKE_SOURCE_DIR}/cmake/longest_first.cmake)
