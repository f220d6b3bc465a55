#include "core/roles/hospital/patients/retired_names.h"

#include <set>

#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

constexpr Table<Byte, std::uint64_t> last_name_move{hospital_table::last_name_move};  // one, under 0

// Lists the names that lead straight to this one.
std::vector<EarlierName> predecessors_of(const WriteSet& step, const Identity& patient) {
  std::vector<Identity> names;
  step.for_each_under(predecessors, encode(patient), [&](const auto& key, Byte /*unused*/) {
    names.push_back(key.second);
    return names.size() < most_earlier_names;
  });
  std::vector<EarlierName> found;
  for (const Identity& one : names) {
    const auto retired = retirement_of(step, one);
    const bool is_moved = step.get(replaced_patients, one) == patient;
    if (is_moved || (retired && retired->successor == patient))
      found.push_back({one, is_moved, retired.has_value(), retired && retired->is_own});
  }
  return found;
}

}  // namespace

std::optional<Retirement> retirement_of(const WriteSet& step, const Identity& patient) {
  auto found = step.get(retirements, patient);
  if (found && found->is_overruled) found.reset();
  return found;
}

// A dishonest hospital's notices may form a circle.
std::vector<Identity> successors_of(const WriteSet& step, const Identity& patient) {
  std::vector<Identity> all;
  for (auto next = retirement_of(step, patient); next && all.size() < most_earlier_names; next = retirement_of(step, all.back()))
    all.push_back(next->successor);
  return all;
}

Bytes list_older_moves(WriteSet& step, const Bytes& from, Time now) {
  constexpr std::size_t moves_at_once = 1024;
  ConsoleCursor next;
  for (const auto& [before, successor] : read_page(step, replaced_patients, {}, {from}, next, moves_at_once)) {
    if (step.get(predecessors, {successor, before})) continue;
    step.put(predecessors, {successor, before}, Byte{0});
    count_as_patient(step, before, false);
    append_move(step, {before, present_name(step, successor)}, now);
  }
  return next.value;
}

std::uint64_t newest_move(const WriteSet& step) { return step.get(last_name_move, Byte{0}).value_or(0); }

std::vector<EarlierName> earlier_names_of(const WriteSet& step, const Identity& patient) {
  std::vector<EarlierName> all{{patient}};
  std::set<Identity> seen{patient};
  for (const bool wants_moved : {true, false}) {
    for (std::size_t i = 0; i < all.size(); ++i) {  // NOLINT(modernize-loop-convert): it grows
      for (EarlierName& one : predecessors_of(step, all[i].name)) {
        if ((wants_moved && !one.is_moved) || all.size() > most_earlier_names || !seen.insert(one.name).second) continue;
        one.is_moved = wants_moved;
        all.push_back(std::move(one));
      }
    }
  }
  all.erase(all.begin());
  return all;
}

void append_move(WriteSet& step, const NameMove& move, Time now) {
  const std::uint64_t number = std::max(newest_move(step) + 1, now.value());
  step.put(name_moves, number, move);
  step.put(last_name_move, Byte{0}, number);
}

void count_as_patient(WriteSet& step, const Identity& patient, bool is_counted) {
  if (!step.has_under(visits, encode(patient))) return;
  count(step, [&](HospitalCounts& counts) {
    if (is_counted) ++counts.patients;
    if (!is_counted && counts.patients > 0) --counts.patients;
  });
}

}  // namespace caduceus::roles
