#include "core/roles/hospital/consent/circumstances.h"

#include <functional>

#include "core/roles/grant_messages.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/patient_file.h"

namespace caduceus::roles {
namespace {

// Returns the patient's record that this one corrects or withdraws.
std::optional<RecordPlace> replaced_place(const WriteSet& step, const HeldRecord& record) {
  const auto& note = record.note.value;
  const auto replaced = note && note->replaces ? step.get(held_records, *note->replaces) : std::nullopt;
  if (!replaced || step.get(records_by_place, {record.patient, replaced->place}) != note->replaces) return std::nullopt;
  return replaced->place;
}

// Returns the patient's records of which this one, by its facts, holds only new versions.
std::vector<RecordPlace> versioned_places(const WriteSet& step, const HeldRecord& record) {
  std::vector<RecordPlace> all;
  const clinical::RecordFacts facts = step.get(record_facts, {record.patient, record.place}).value_or(clinical::RecordFacts{});
  for (const std::uint64_t number : facts.version_of.items) {
    const RecordPlace place = place_of_fact(number);
    if (step.get(records_by_place, {record.patient, place})) all.push_back(place);
  }
  return all;
}

struct TracedRecord {
  RecordCircumstances circumstances{};
  std::optional<RecordPlace> replaced{};
  std::vector<RecordPlace> predecessors{};
};
using TracedRecords = std::map<RecordPlace, TracedRecord>;

// Reads these records and, as far as it matters, their earlier versions. It leaves unset what depends on those versions.
TracedRecords trace_versions(const WriteSet& step, const Policy& policy, const OpenTerms& open, std::vector<RecordPlace> unread) {
  const Bytes32 id = policy_hash(policy);
  TracedRecords traced;
  while (!unread.empty()) {
    const RecordPlace place = unread.back();
    unread.pop_back();
    if (traced.contains(place)) continue;
    TracedRecord& one = traced[place];
    const auto htxm = open.terms.is_chosen(place) ? std::nullopt : step.get(records_by_place, {policy.patient, place});
    if (!htxm) continue;
    const HeldRecord record = step.get(held_records, *htxm).value();
    one.circumstances = {.is_released = has_choice(step, policy.patient, released_subject(id, *htxm)),
                         .was_held = hold_of(step, *htxm).was_held_at(policy.not_before + request_window),
                         .is_moved = was_moved(step, policy.hospital, record)};
    if (one.circumstances.is_released) continue;
    one.replaced = replaced_place(step, record);
    if (one.replaced) one.predecessors = {*one.replaced};
    if (!one.replaced && !open.terms.follows()) one.predecessors = versioned_places(step, record);
    unread.insert(unread.end(), one.predecessors.begin(), one.predecessors.end());
  }
  return traced;
}

// Sets a circumstance wherever `holds` says so. A version may come before its predecessor, so it repeats until nothing is added.
void spread_circumstance(TracedRecords& traced, bool RecordCircumstances::* circumstance,
                         const std::function<bool(const TracedRecord&)>& holds) {
  for (bool has_added = true; std::exchange(has_added, false);) {
    for (auto& [place, one] : traced) {
      if (!(one.circumstances.*circumstance) && holds(one)) one.circumstances.*circumstance = has_added = true;
    }
  }
}

}  // namespace

bool can_decrypt(const OpenTerms& open, const RecordPlace& place, const RecordCircumstances& circumstances) {
  return open.terms.is_chosen(place) || !needs_record_key(open.terms, open.withheld, place, circumstances);
}

bool is_closed_to_reader(const OpenTerms& open, const RecordPlace& place, RecordCircumstances circumstances) {
  circumstances.is_version_of_shared = true;
  return !can_decrypt(open, place, circumstances);
}

std::vector<RecordCircumstances> circumstances_of(const WriteSet& step, const Policy& policy, const OpenTerms& open,
                                                  std::span<const RecordPlace> records) {
  TracedRecords traced = trace_versions(step, policy, open, {records.begin(), records.end()});
  spread_circumstance(traced, &RecordCircumstances::corrects_closed, [&](const TracedRecord& one) {
    return one.replaced && is_closed_to_reader(open, *one.replaced, traced.at(*one.replaced).circumstances);
  });
  const auto is_shared = [&](const RecordPlace& place) { return can_decrypt(open, place, traced.at(place).circumstances); };
  spread_circumstance(traced, &RecordCircumstances::is_version_of_shared, [&](const TracedRecord& one) {
    return !one.predecessors.empty() && std::ranges::all_of(one.predecessors, is_shared);
  });
  std::vector<RecordCircumstances> found;
  found.reserve(records.size());
  for (const RecordPlace& place : records) found.push_back(traced.at(place).circumstances);
  return found;
}

}  // namespace caduceus::roles
