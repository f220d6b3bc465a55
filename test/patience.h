// The time limits of tests that wait by the real clock. tools/devnet/patience.mjs is the same for the stories.
#pragma once

#include <chrono>
#include <cstdio>
#include <cstdlib>

namespace caduceus::test {

// Multiplies a time limit by CADUCEUS_TIMEOUT_FACTOR, which is 1 if it is unset or empty. A bad value ends the program.
[[nodiscard]] inline std::chrono::milliseconds scaled(std::chrono::milliseconds limit) {
  const char* const text = std::getenv("CADUCEUS_TIMEOUT_FACTOR");  // NOLINT(concurrency-mt-unsafe): tests never set it
  if (text == nullptr || *text == '\0') return limit;
  char* end = nullptr;
  const double factor = std::strtod(text, &end);
  constexpr double largest = 1e6;  // keeps a deadline within the clock's range
  if (*end == '\0' && factor > 0 && factor <= largest) return std::chrono::ceil<std::chrono::milliseconds>(limit * factor);
  static_cast<void>(std::fputs("CADUCEUS_TIMEOUT_FACTOR must be a positive number, such as 2 or 1.5\n", stderr));
  std::_Exit(EXIT_FAILURE);
}

}  // namespace caduceus::test
