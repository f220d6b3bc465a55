// Measures rows, an operation and its floor in turns in one run, and prints them.
#pragma once

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <functional>
#include <iosfwd>
#include <iostream>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/check.h"
#include "core/base/result.h"

namespace caduceus::bench {

// Work is one call of what is measured. It returns whether it came out as it must; a wrong result is a bug of the
// benchmark (CHECK).
using Work = std::function<bool()>;

struct Case {
  Work operation;
  Work floor;             // none if the operation has nothing of ours, and is its own floor
  std::size_t bytes = 0;  // on the wire
};

struct Row {
  std::string name;
  std::function<Case()> prepare;  // called when the row's turn comes; what it makes lives as long as the Case
  std::string compared_with;      // the name of another row, or none
};

// Figures are microseconds of processor time for one call.
struct Figures {
  double operation = 0;
  double floor = 0;
};

// Warms all cases up, then calls operations and floors in turns for `seconds` a case, and at least eight rounds. A
// batch takes about a millisecond, or is a single call if that takes longer. The fastest quarter of the rounds counts:
// a shared machine only ever adds, and these are the same rounds for all. So cases whose figures are compared with each
// other belong in one call.
std::vector<Figures> measure(std::span<const Case> cases, double seconds);

// Rounds a figure to thousandths, as it is printed.
inline double rounded(double value) { return std::round(value * 1000) / 1000; }

struct Options {
  bool json = false;
  std::string_view filter;  // rows whose name contains it; empty: all
  double seconds = 1;       // for each row
  bool progress = false;    // says on standard error which row is measured: the slowest take 15 s
};

// Runs rows, and prints one line for each as it comes: a JSON object, or a table's aligned line.
// Prints the fields name, us, floor_us, ratio and bytes; also vs_ecdsa or vs_pairing if the row is compared with such a
// row. Both rows are measured in turns then, whether or not the other one is asked for. Returns how many rows were
// measured.
std::size_t run(std::span<const Row> rows, const Options& options, std::ostream& out);

// Ends the benchmark if the environment failed.
template <class T>
T must(Result<T> result) {
  if (!result) std::cerr << "caduceus-lab: " << result.error().message << '\n';
  CHECK(result);
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

// Measures by the wall, in microseconds, what waits for a disk or a service.
double us_of(const auto& work) {
  const auto begin = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double, std::micro>(std::chrono::steady_clock::now() - begin).count();
}

// Returns the value below which this part of the values lies, 0 to 1. REQUIRES: there is a value.
inline double quantile(std::vector<double> values, double part) {
  const auto place = values.begin() + static_cast<std::ptrdiff_t>(part * static_cast<double>(values.size() - 1));
  std::ranges::nth_element(values, place);
  return *place;
}
inline double median(std::vector<double> values) { return quantile(std::move(values), 0.5); }

}  // namespace caduceus::bench
