#include "core/roles/doctor/records/stopped_medicines.h"

#include <algorithm>
#include <map>

namespace caduceus::roles::agent {
namespace {

// Both lists are ascending. They can outgrow those of StopTags.
struct KnownStopTags {
  Many<TaggedMedicine> medicines{};
  Many<StopTag> stopped{};

  static auto fields(auto& self, auto visit) { return visit(self.medicines, self.stopped); }
  friend bool operator==(const KnownStopTags&, const KnownStopTags&) = default;
};
constexpr Table<RightKey, KnownStopTags> known_stop_tags{doctor_table::stop_tags};

using TagsByHospital = std::map<Identity, std::vector<KnownStopTags>>;  // one for each right

template <class T>
void add_ascending(std::vector<T>& known, const std::vector<T>& more) {
  std::set<T> all(known.begin(), known.end());
  all.insert(more.begin(), more.end());
  known.assign(all.begin(), all.end());
}

// A hospital judges each right by itself, so one right still tells of a stop after another has brought the next order of that medicine.
// Returns the stops of one right, without those that another right at its hospital overrules in this way.
std::set<StopTag> stops_in_force(const KnownStopTags& right, std::span<const KnownStopTags> at_hospital) {
  std::set<StopTag> stops(right.stopped.items.begin(), right.stopped.items.end());
  for (const KnownStopTags& other : at_hospital) {
    for (const TaggedMedicine& order : other.medicines.items) {
      if (!stops.contains(order.tag) || std::ranges::binary_search(right.medicines.items, order)) continue;
      if (!std::ranges::binary_search(other.stopped.items, order.tag)) stops.erase(order.tag);
    }
  }
  return stops;
}

std::set<StoppedEntry> entries_stopped_by(const TagsByHospital& all) {
  std::set<StopTag> stops;
  for (const auto& [hospital, rights] : all) {
    for (const KnownStopTags& right : rights) stops.merge(stops_in_force(right, rights));
  }
  std::set<StoppedEntry> entries;
  for (const auto& [hospital, rights] : all) {
    for (const KnownStopTags& right : rights) {
      for (const TaggedMedicine& one : right.medicines.items) {
        if (stops.contains(one.tag)) entries.insert({hospital, one.record, one.position});
      }
    }
  }
  return entries;
}

std::set<StoppedEntry> stopped_under_any_right(const WriteSet& view, const Identity& patient) {
  TagsByHospital all;
  view.for_each_under(known_stop_tags, encode(patient),
                      [&](const RightKey& key, KnownStopTags tags) { all[key.hospital].push_back(std::move(tags)); });
  return entries_stopped_by(all);
}

}  // namespace

void take_stop_tags(WriteSet& step, const RightKey& right, const StopTags& stated, EarlierTags earlier) {
  const KnownStopTags before = step.get(known_stop_tags, right).value_or(KnownStopTags{});
  KnownStopTags after = earlier == EarlierTags::kept ? before : KnownStopTags{};
  add_ascending(after.medicines.items, stated.medicines.items);
  add_ascending(after.stopped.items, stated.stopped.items);
  if (after == before) return;
  const std::set<StoppedEntry> marked = stopped_under_any_right(step, right.patient);
  step.put(known_stop_tags, right, after);
  if (stopped_under_any_right(step, right.patient) != marked) count_change(step, right.patient);
}

std::set<StoppedEntry> stopped_entries(const WriteSet& view, std::span<const RightKey> rights) {
  TagsByHospital all;
  for (const RightKey& key : rights) {
    if (auto tags = view.get(known_stop_tags, key)) all[key.hospital].push_back(*std::move(tags));
  }
  return entries_stopped_by(all);
}

}  // namespace caduceus::roles::agent
