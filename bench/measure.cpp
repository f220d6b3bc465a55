#include "bench/measure.h"

#include <time.h>  // clock_gettime

#include <algorithm>
#include <chrono>
#include <cmath>
#include <functional>
#include <iomanip>
#include <iostream>
#include <nlohmann/json.hpp>
#include <numeric>
#include <ostream>

#include "core/base/check.h"

namespace caduceus::bench {
namespace {

constexpr double batch_us = 1000;
constexpr std::size_t least_rounds = 8;

// Returns the processor time of this thread, so that others who get the processor meanwhile do not count. Nothing
// measured here ever waits.
double now_us() {
  timespec now{};
  CHECK(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now) == 0);
  return static_cast<double>(now.tv_sec) * 1e6 + static_cast<double>(now.tv_nsec) / 1e3;
}

// Side is one thing that is called, and how often in a batch.
class Side {
 public:
  explicit Side(const Work& work) : work_(work) {
    calls_ = static_cast<int>(std::clamp(batch_us / std::max(batch(), 0.01), 1.0, 10'000.0));
    if (calls_ > 1) batch();
  }

  // Returns the microseconds of a call.
  double batch() {
    const double start = now_us();
    for (int i = 0; i < calls_; ++i) CHECK(work_());
    return (now_us() - start) / calls_;
  }

 private:
  const Work& work_;
  int calls_ = 1;
};

// Round has what each side took in one round of them all.
using Round = std::vector<double>;

// Returns the mean over the fastest quarter of the rounds.
Round fastest(std::vector<Round> rounds) {
  std::ranges::sort(rounds, {}, [](const Round& round) { return std::reduce(round.begin(), round.end()); });
  rounds.resize((rounds.size() + 3) / 4);
  Round mean(rounds.front().size());
  for (const Round& round : rounds) std::ranges::transform(mean, round, mean.begin(), std::plus<>());
  for (double& us : mean) us /= static_cast<double>(rounds.size());
  return mean;
}

struct Line {
  std::string_view name;
  Figures us;
  std::size_t bytes = 0;
  std::string_view rival;  // the row that it is compared with, or empty
  double vs = 0;

  [[nodiscard]] double ratio() const { return us.operation / us.floor; }
};

void print_json(std::ostream& out, const Line& line) {
  nlohmann::ordered_json object{{"name", line.name},
                                {"us", rounded(line.us.operation)},
                                {"floor_us", rounded(line.us.floor)},
                                {"ratio", rounded(line.ratio())},
                                {"bytes", line.bytes}};
  if (!line.rival.empty()) object["vs_" + std::string(line.rival)] = rounded(line.vs);
  out << object.dump() << '\n' << std::flush;
}

void print_heading(std::ostream& out) {
  out << std::left << std::setw(24) << "name" << std::right << std::setw(14) << "us" << std::setw(14) << "floor us" << std::setw(8)
      << "ratio" << std::setw(10) << "bytes" << std::setw(8) << "vs" << '\n'
      << std::flush;
}

void print_row(std::ostream& out, const Line& line) {
  out << std::left << std::setw(24) << line.name << std::right << std::fixed << std::setprecision(1) << std::setw(14) << line.us.operation
      << std::setw(14) << line.us.floor << std::setprecision(3) << std::setw(8) << line.ratio() << std::setw(10) << line.bytes;
  if (!line.rival.empty()) out << std::setw(8) << line.vs << ' ' << line.rival;
  out << '\n' << std::flush;
}

// Group has rows that are measured in turns.
struct Group {
  std::vector<const Row*> rows;
  bool shows_first = true;  // false if the others are only compared with the first row
};

// Returns the rows that are asked for, each with the one that it is compared with.
std::vector<Group> groups_of(std::span<const Row> rows, std::string_view filter) {
  std::vector<Group> groups;
  for (const Row& row : rows) {
    if (row.name.find(filter) == std::string::npos) continue;
    if (row.compared_with.empty()) {
      groups.push_back({{&row}});
    } else if (!groups.empty() && groups.back().rows.front()->name == row.compared_with) {
      groups.back().rows.push_back(&row);
    } else {
      const auto rival = std::ranges::find(rows, row.compared_with, &Row::name);
      CHECK(rival != rows.end());
      groups.push_back({{&*rival, &row}, false});
    }
  }
  return groups;
}

// Returns "ecdsa" for "ecdsa_p256.verify.1000".
std::string_view short_name(std::string_view row) { return row.substr(0, row.find_first_of("_.")); }

}  // namespace

std::vector<Figures> measure(std::span<const Case> cases, double seconds) {
  std::vector<Side> sides;
  for (const Case& one : cases) {
    sides.emplace_back(one.operation);
    if (one.floor) sides.emplace_back(one.floor);
  }
  const auto end = std::chrono::steady_clock::now() + std::chrono::duration<double>(seconds * static_cast<double>(cases.size()));
  std::vector<Round> rounds;
  while (rounds.size() < least_rounds || std::chrono::steady_clock::now() < end) {
    Round& round = rounds.emplace_back();
    for (Side& side : sides) round.push_back(side.batch());
  }

  const Round us = fastest(std::move(rounds));
  std::vector<Figures> figures;
  auto next = us.begin();
  for (const Case& one : cases) {
    const double operation = *next++;
    figures.push_back({operation, one.floor ? *next++ : operation});
  }
  return figures;
}

std::size_t run(std::span<const Row> rows, const Options& options, std::ostream& out) {
  const auto groups = groups_of(rows, options.filter);
  if (!options.json && !groups.empty()) print_heading(out);
  std::size_t count = 0;
  for (const auto& group : groups) {
    if (options.progress) std::cerr << group.rows.back()->name << " …" << std::flush;
    std::vector<Case> cases;
    cases.reserve(group.rows.size());
    for (const Row* row : group.rows) cases.push_back(row->prepare());
    const std::vector<Figures> figures = measure(cases, options.seconds);
    if (options.progress) std::cerr << "\r\033[K" << std::flush;
    for (std::size_t i = group.shows_first ? 0 : 1; i < group.rows.size(); ++i) {
      Line line{group.rows[i]->name, figures[i], cases[i].bytes, {}};
      if (i > 0) {
        line.rival = short_name(group.rows.front()->name);
        line.vs = figures[i].operation / figures[0].operation;
      }
      options.json ? print_json(out, line) : print_row(out, line);
      ++count;
    }
  }
  return count;
}

}  // namespace caduceus::bench
