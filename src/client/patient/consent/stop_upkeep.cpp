#include "client/patient/consent/stop_upkeep.h"

#include <algorithm>
#include <map>
#include <set>

#include "client/operation/chart_report.h"
#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/records/record_readings.h"
#include "core/clinical/merge/stops.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/emergency/stop_tags.h"
#include "core/roles/patient/consent/shared_records.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct StopKeyDelivery {
  Bytes32 link{};  // as link_state() was
  bool is_acknowledged = false;
  bool is_everywhere = false;  // The hospital has acknowledged that, too.
  std::optional<Time> failed{};  // HospitalCursor::complete at the last attempt, if that failed

  static auto fields(auto& self, auto visit) { return visit(self.link, self.is_acknowledged, self.is_everywhere, self.failed); }
};
constexpr roles::Table<Identity, StopKeyDelivery> stop_key_deliveries{roles::patient_table::stop_key_deliveries};

// Changes when the hospital may have lost the key, by a new link or by a restore.
Bytes32 link_state(const roles::WriteSet& step, const Identity& hospital) {
  const auto link = step.get_bytes(pat::visits.id, encode(hospital));
  return hash({link ? link->expose() : ByteView(), encode(step.get(pat::hospital_losses, hospital).value_or(roles::LostPeriods{}))});
}

StopKeyDelivery stop_key_delivery(const roles::WriteSet& step, const Identity& hospital) {
  const Bytes32 link = link_state(step, hospital);
  const auto known = step.get(stop_key_deliveries, hospital);
  return known && known->link == link ? *known : StopKeyDelivery{link};
}

bool is_stop_entry(const clinical::Entry& entry) { return !entry.lineage.ends.empty() || (is_lasting(entry) && is_ending(entry)); }

// Returns the records that each reader of an open consent has, and those that an emergency has if it lacks any.
std::vector<pat::RecordNames> records_of_readers(const roles::WriteSet& step, Time now) {
  std::vector<pat::RecordNames> all;
  for (const auto& [reader, given] : pat::open_grants_by_reader(step, now)) {
    pat::RecordNames& names = all.emplace_back();
    for (const auto& [name, one] : pat::shared_records(step, given)) {
      if (one.is_covered()) names.insert(name);
    }
  }
  const std::set<TransactionHash> excluded = pat::excluded_records(step);
  if (excluded.empty()) return all;
  all.emplace_back();
  step.for_each_under(pat::records_by_hash, {}, [&](const TransactionHash& htxm, const pat::RecordName& name) {
    if (!excluded.contains(htxm)) all.back().insert(name);
  });
  return all;
}

bool may_have_stop(const roles::WriteSet& step, const pat::HeldRecord& record, Time now) {
  if (is_long_fhir(record)) return true;
  if (!reads_as_fhir(step, record)) return false;
  const clinical::RecordEntries read = clinical::record_entries(held_text(step, {}, record.htxm()), Language::english, seconds_at(now));
  return std::ranges::any_of(read.entries, is_stop_entry);
}

// Returns the entries that another hospital has ended, each with the record that did so, or without one if that is erased.
std::vector<std::pair<std::size_t, std::optional<pat::RecordName>>> entries_ended_elsewhere(const PatientSummary& summary) {
  const auto name_of_entry = [&](std::size_t entry) { return summary.records[summary.chart.entries[entry].source].name(); };
  std::vector<std::pair<std::size_t, std::optional<pat::RecordName>>> all;
  for (const clinical::EntryUpdate& stop : stops_across_hospitals(summary)) all.emplace_back(stop.entry, name_of_entry(stop.by));
  for (const auto& [entry, hospital] : summary.erased_stops) {
    if (name_of_entry(entry).hospital != hospital) all.emplace_back(entry, std::nullopt);
  }
  return all;
}

}  // namespace

std::map<Identity, bool> stop_keys_due(const roles::WriteSet& step) {
  std::map<Identity, StopKeyDelivery> all;
  for (const Identity& hospital : pat::visited(step)) all.emplace(hospital, stop_key_delivery(step, hospital));
  const auto lacking = std::ranges::count_if(all, [](const auto& one) { return !one.second.is_acknowledged; });
  std::map<Identity, bool> due;
  for (const auto& [hospital, delivery] : all) {
    const bool is_everywhere = lacking == (delivery.is_acknowledged ? 0 : 1);
    if (delivery.is_acknowledged && (delivery.is_everywhere || !is_everywhere)) continue;
    const pat::HospitalCursor cursor = pat::cursor_at(step, hospital);
    if (cursor.complete == cursor.asked && delivery.failed != cursor.complete) due.emplace(hospital, is_everywhere);
  }
  return due;
}

void note_stop_key_answer(roles::WriteSet& step, const Identity& hospital, bool is_everywhere, bool is_acknowledged) {
  StopKeyDelivery delivery = stop_key_delivery(step, hospital);
  delivery.failed = pat::cursor_at(step, hospital).complete;
  step.put(stop_key_deliveries, hospital, is_acknowledged ? StopKeyDelivery{delivery.link, true, is_everywhere} : delivery);
}

// A second pass tells the hospitals of the first one that all have the key.
void send_stop_key(Wallet& wallet) {
  for (auto due = stop_keys_due(wallet.step()); !due.empty(); due = stop_keys_due(wallet.step())) {
    const Wiped<Bytes32> key(wallet.self().key_for(roles::stop_key_use).expose());
    std::vector<RecordsClient::Call> calls;
    calls.reserve(due.size());
    for (const auto& [hospital, is_everywhere] : due) calls.push_back({hospital, roles::SetStopKey{key, is_everywhere}});
    wallet.hospitals().exchange_each(calls);
    roles::WriteSet step = wallet.step();
    for (const RecordsClient::Call& call : calls)
      note_stop_key_answer(step, call.hospital, due.at(call.hospital), call.result<roles::SetStopKey>().has_value());
    if (!wallet.commit(step)) return;
  }
}

bool has_acknowledged_stop_key(const roles::WriteSet& step, const Identity& hospital) {
  return step.get(stop_key_deliveries, hospital).value_or(StopKeyDelivery{}).is_acknowledged;
}

std::vector<clinical::EntryUpdate> stops_across_hospitals(const PatientSummary& summary) {
  const clinical::Chart& chart = summary.chart;
  std::vector<clinical::EntryUpdate> all = entry_updates(chart);
  std::erase_if(all, [&](const clinical::EntryUpdate& update) {
    const auto hospital_of = [&](std::size_t entry) { return summary.records[chart.entries[entry].source].name().hospital; };
    return !is_ending_update(chart, update) || hospital_of(update.entry) == hospital_of(update.by);
  });
  return all;
}

bool may_change_marks(const roles::WriteSet& step, std::span<const pat::HeldRecord> news, Time now) {
  const auto is_marked = [&](const pat::HeldRecord& one) { return pat::has_marked_entries(step, one); };
  if (step.has_under(pat::held_exclusions, {}) && std::ranges::any_of(pat::records_of(step), is_marked)) return true;
  const std::vector<pat::RecordNames> readers = records_of_readers(step, now);
  if (!readers.empty() && !pat::erased_stops_of(step).empty()) return true;
  return std::ranges::any_of(news, [&](const pat::HeldRecord& record) {
    const pat::RecordName name = record.name();
    const auto could_be_misled = [&](const pat::RecordNames& has) {
      return !has.empty() && !has.contains(name) && (has.begin()->hospital != name.hospital || has.rbegin()->hospital != name.hospital);
    };
    return !record.erased && std::ranges::any_of(readers, could_be_misled) && may_have_stop(step, record, now);
  });
}

bool note_outdated_entries(roles::WriteSet& step, const PatientSummary& summary, bool has_all_records, Time now) {
  const std::vector<clinical::Entry>& entries = summary.chart.entries;
  const std::vector<pat::RecordNames> readers = records_of_readers(step, now);
  std::set<std::pair<std::size_t, std::size_t>> ended;  // by source and position
  std::map<Identity, std::size_t> room;
  bool has_room = true;
  for (const auto& stop : entries_ended_elsewhere(summary)) {
    const clinical::Entry& entry = entries[stop.first];
    const pat::HeldRecord& record = summary.records[entry.source];
    const Identity hospital = record.name().hospital;
    const auto position = static_cast<std::uint32_t>(entry.position);
    ended.emplace(entry.source, position);
    const auto is_misled = [&](const pat::RecordNames& has) {
      return has.contains(record.name()) && !(stop.second && has.contains(*stop.second));
    };
    if (position >= roles::most_outdated_positions || std::ranges::none_of(readers, is_misled)) continue;
    if (pat::is_excluded(step, hospital, roles::outdated_subject(record.htxm(), position))) continue;
    if (!room.contains(hospital)) room[hospital] = pat::room_for_upkeep(step, hospital, now) / 2;
    has_room = has_room && room[hospital] > 0;
    if (room[hospital] == 0) continue;
    --room[hospital];
    pat::mark_entry(step, record, position, true, now);
  }
  if (!has_all_records) return has_room;
  std::vector<bool> has_marks;
  has_marks.reserve(summary.records.size());
  for (const pat::HeldRecord& record : summary.records) has_marks.push_back(pat::has_marked_entries(step, record));
  for (const clinical::Entry& entry : entries) {
    if (has_marks[entry.source] && !ended.contains({entry.source, entry.position}))
      pat::mark_entry(step, summary.records[entry.source], static_cast<std::uint32_t>(entry.position), false, now);
  }
  return has_room;
}

void mark_outdated_entries(Wallet& wallet, std::vector<Message>& troubles) {
  const std::vector<Identity> hospitals = pat::hospitals_with_records(wallet.step());
  if (hospitals.size() < 2) return;
  std::vector<Message> unfetched;  // The proposal has reported those.
  const auto summary = shown_summary(wallet, fetch_long_records(wallet, unfetched));
  roles::WriteSet step = wallet.step();
  if (!note_outdated_entries(step, *summary, false, wall_clock())) troubles.push_back(Failure::of(Reject::choice_limit));
  if (step.writes().empty()) return;
  if (const auto kept = wallet.commit(step); !kept) return troubles.push_back(kept.error());
  tell_sharing_choices(wallet, {hospitals.begin(), hospitals.end()}, troubles);
}

}  // namespace caduceus
