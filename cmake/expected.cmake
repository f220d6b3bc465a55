# Makes tl::expected abort when its value is taken while it holds an error, or its error while it holds a value, as std::optional does with
# _GLIBCXX_ASSERTIONS. Version 1.1 (Debian 13) has these checks behind TL_ASSERT. Version 1.0 (Debian 12) has none, so they are inserted.
# The result is a copy of the header in the build folder, which is found before the system's.
find_file(TL_EXPECTED tl/expected.hpp PATHS /usr/include REQUIRED)
block()
  file(READ ${TL_EXPECTED} header)
  if(NOT header MATCHES TL_ASSERT)
    string(REGEX REPLACE "(operator(->|\\*)\\(\\)[ const&]* {)" "\\1 TL_ASSERT(has_value());" header "${header}")
    string(REGEX REPLACE "(error\\(\\)[ const&]* {)( return (std::move\\()?err\\(\\))" "\\1 TL_ASSERT(!has_value());\\2" header "${header}")
  endif()
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/checked/tl/expected.hpp @ONLY
    CONTENT "#pragma once\n#define TL_ASSERT(holds) ((holds) ? void() : __builtin_abort())\n@header@")
endblock()
include_directories(BEFORE SYSTEM ${CMAKE_BINARY_DIR}/checked)
