// Counts the work of a test in bytes of input and output.
#pragma once

#include <cstdint>
#include <fstream>
#include <string>

#include "core/base/check.h"

namespace caduceus::test {

// Returns what this process has read and written so far.
inline std::uint64_t bytes_moved() {
  std::ifstream file("/proc/self/io");
  std::string name;
  std::uint64_t read = 0, written = 0;
  file >> name >> read >> name >> written;
  CHECK(file.good());
  return read + written;
}

}  // namespace caduceus::test
