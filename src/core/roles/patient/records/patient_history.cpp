#include "core/roles/patient/records/patient_history.h"

#include <algorithm>
#include <map>

#include "core/base/sort_by.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/grant_messages.h"
#include "core/roles/patient/records/found_repeats.h"
#include "core/roles/patient/records/scan_cursor.h"

namespace caduceus::roles::patient {
namespace {

bool knows_erasure(const WriteSet& step, const Identity& hospital, const TransactionHash& htxm) {
  const auto name = step.get(records_by_hash, htxm);
  const auto record = name ? step.get(held_records, *name) : std::nullopt;
  return record ? record->erased.has_value() || name->hospital != hospital
                : step.get(early_receipts, std::pair(hospital, htxm)).has_value();
}

bool lacks_message(const WriteSet& step, const Identity& hospital, const History::Record& record) {
  if (record.has_note && !step.get(record_notes, record.htxm) && !step.get(early_notes, std::pair(hospital, record.htxm))) return true;
  if (record.is_erased) return !knows_erasure(step, hospital, record.htxm);
  return step.get(records_by_hash, record.htxm) != RecordName{hospital, record.place};
}

// A hospital sends nothing about a hidden record, so waiting for it would hold up the wallet for a week.
bool is_missed(const WriteSet& step, const Identity& hospital, const History::Record& record) {
  if (!lacks_message(step, hospital, record)) return false;
  return record.is_erased || !step.get(listed_erasures, {hospital, record.htxm}).value_or(ErasedRecord{}).is_hidden;
}

// Says whether a subject is known to be another hospital, or a record that another one keeps.
bool is_of_another(const WriteSet& step, const Identity& keeper, const Bytes32& subject) {
  if (const auto name = step.get(records_by_hash, subject)) return !keeps_records_of(step, keeper, name->hospital);
  return std::ranges::any_of(visited(step), [&](const Identity& hospital) {
    return subject_of(hospital) == subject && !keeps_records_of(step, keeper, hospital);
  });
}

// An acknowledgement is kept among the own choices, under this subject, so that every device has it.
Bytes32 acknowledgement_of(const Identity& hospital, const Exclusion& exclusion) {
  return hash({as_bytes("acknowledged"), encode(hospital), exclusion.subject});
}

bool was_acknowledged(const WriteSet& step, const Identity& hospital, const Exclusion& exclusion) {
  const auto known = step.get(own_choices, acknowledgement_of(hospital, exclusion));
  return known && known->made >= exclusion.time;
}

void note_acknowledged(WriteSet& step, const Identity& hospital, const Exclusion& exclusion) {
  const auto held = step.get(held_exclusions, exclusion.subject);
  if (!held || held->exclusion != exclusion || !exclusion.is_excluded || !is_about_emergencies(step, exclusion)) return;
  if (!was_acknowledged(step, hospital, exclusion))
    step.put(own_choices, acknowledgement_of(hospital, exclusion), OwnChoice{true, exclusion.time});
}

std::set<TransactionHash> records_under_exclusions(const WriteSet& step, bool has_repeats) {
  std::map<Bytes32, Identity> chosen;
  step.for_each_under(held_exclusions, {}, [&](const Bytes32& subject, const HeldExclusion& one) {
    if (one.exclusion.is_excluded) chosen.emplace(subject, one.hospital);
  });
  if (!has_repeats) std::erase_if(chosen, [&](const auto& one) { return is_hidden_as_repeat(step, one.first); });
  if (chosen.empty()) return {};
  std::set<TransactionHash> left_out;
  step.for_each_under(found_repeats, {}, [&](const TransactionHash& first, const FoundRepeat& one) {
    if (has_repeats && one.is_left_out) left_out.insert(first);
  });
  const Revisions revisions = revisions_of(step);
  std::set<TransactionHash> all;
  for (const HeldRecord& record : records_of(step)) {
    const Identity keeper = record.name().hospital;
    for (const Bytes32& subject : subjects_of(record.notice.terms, keeper, revisions)) {
      const auto found = chosen.find(subject);
      if (left_out.contains(subject) || (found != chosen.end() && keeps_records_of(step, keeper, found->second))) all.insert(record.htxm());
    }
  }
  return all;
}

}  // namespace

HospitalCursor cursor_at(const WriteSet& step, const Identity& hospital) {
  return step.get(hospital_cursors, hospital).value_or(HospitalCursor{});
}

bool is_catch_up_due(const WriteSet& step, const Identity& hospital, Time now) {
  constexpr std::uint64_t minute = 60'000;
  const HospitalCursor cursor = cursor_at(step, hospital);
  const bool is_done = cursor.complete == cursor.asked && exclusions_to_tell(step, hospital).empty();
  return distance(cursor.asked, now) >= (is_done ? 10 * minute : minute);
}

std::vector<TransactionHash> missed_records(const WriteSet& step, const Identity& hospital, const History& page) {
  std::vector<TransactionHash> all;
  for (const History::Record& record : page.records.items) {
    if (is_missed(step, hospital, record)) all.push_back(record.htxm);
  }
  const std::set<TransactionHash> listed(all.begin(), all.end());
  for (const TransactionHash& htxm : page.erased.items) {
    if (!listed.contains(htxm) && !knows_erasure(step, hospital, htxm)) all.push_back(htxm);
  }
  return all;
}

void take_history(WriteSet& step, const Identity& hospital, const AskHistory& asked, const History& page, Time now) {
  HospitalCursor cursor = cursor_at(step, hospital);
  const bool follows_cursor = cursor.after >= asked.after;
  if (follows_cursor && page.is_all && missed_records(step, hospital, page).empty()) note_all_records_known(step, hospital);
  for (const History::Record& record : page.records.items) {
    if (!follows_cursor || is_missed(step, hospital, record)) break;
    cursor.after = record.place;
  }
  if (page.is_all) cursor.exclusions = page.exclusions;
  step.put(hospital_cursors, hospital, cursor);
  for (const Exclusion& one : page.exclusions.items) {
    const auto own = step.get(held_exclusions, one.subject);
    if (own && own->hospital == hospital) confirm_choice(step, one, now);
    // Another device of the patient may have chosen later. No hospital has a say in another one's records.
    const bool is_news = !own || (own->exclusion.time < one.time && keeps_records_of(step, hospital, own->hospital));
    if (is_news && one.is_in_reach(now) && !is_of_another(step, hospital, one.subject))
      step.put(held_exclusions, one.subject, HeldExclusion{one, hospital});
    note_acknowledged(step, hospital, one);
  }
}

Revisions revisions_of(const WriteSet& step) {
  Revisions revisions;
  step.for_each_under(record_notes, {}, [&](const TransactionHash& later, const RecordNote& note) {
    if (note.replaces) revisions.add(later, *note.replaces, note.withdraws);
  });
  return revisions;
}

void choose_exclusion(WriteSet& step, const Identity& hospital, const Bytes32& subject, bool is_excluded, Time now) {
  Time time = now;
  if (const auto before = step.get(held_exclusions, subject)) time = std::max(time, before->exclusion.time + 1);
  step.put(held_exclusions, subject, HeldExclusion{{subject, is_excluded, time}, hospital});
}

bool is_excluded(const WriteSet& step, const Identity& hospital, const Bytes32& subject) {
  const auto held = step.get(held_exclusions, subject);
  return held && held->exclusion.is_excluded && keeps_records_of(step, hospital, held->hospital);
}

bool is_hidden_as_repeat(const WriteSet& step, const TransactionHash& first_version) {
  const auto held = step.get(held_exclusions, hidden_as_repeat_subject(first_version));
  return held && held->exclusion.is_excluded;
}

std::set<TransactionHash> hidden_by_patient(const WriteSet& step) { return records_under_exclusions(step, false); }

std::set<TransactionHash> excluded_records(const WriteSet& step) { return records_under_exclusions(step, true); }

std::vector<Exclusion> exclusions_to_tell(const WriteSet& step, const Identity& hospital) {
  std::map<Bytes32, Time> there;
  const HospitalCursor cursor = cursor_at(step, hospital);
  for (const Exclusion& one : cursor.exclusions.items) there.emplace(one.subject, one.time);
  std::vector<HeldExclusion> all;
  step.for_each_under(held_exclusions, {}, [&](const Bytes32& subject, const HeldExclusion& one) {
    if (!there.contains(subject) || there[subject] < one.exclusion.time) all.push_back(one);
  });
  std::vector<Exclusion> untold;
  for (const HeldExclusion& one : all) {
    if (keeps_records_of(step, hospital, one.hospital)) untold.push_back(one.exclusion);
  }
  sort_by(untold,
          [&](const Exclusion& one) { return std::pair(!is_about_emergencies(step, one), is_hidden_as_repeat(step, one.subject)); });
  return untold;
}

bool may_list_excluded(const WriteSet& step, const Identity& hospital) {
  const HospitalCursor cursor = cursor_at(step, hospital);
  const bool has_compared = cursor.after || cursor.complete != Time(0);
  return std::ranges::any_of(exclusions_to_tell(step, hospital), [&](const Exclusion& one) {
    return one.is_excluded && is_about_emergencies(step, one) && (has_compared || !was_acknowledged(step, hospital, one));
  });
}

void exclusion_is_told(WriteSet& step, const Identity& hospital, const Exclusion& exclusion) {
  note_acknowledged(step, hospital, exclusion);
  HospitalCursor cursor = cursor_at(step, hospital);
  std::erase_if(cursor.exclusions.items, [&](const Exclusion& one) { return one.subject == exclusion.subject; });
  if (cursor.exclusions.items.size() < Exclusion::most) cursor.exclusions.items.push_back(exclusion);
  step.put(hospital_cursors, hospital, cursor);
}

bool is_about_emergencies(const WriteSet& step, const Exclusion& exclusion) {
  return !step.get(own_choices, exclusion.subject) && !is_hidden_as_repeat(step, exclusion.subject);
}

void confirm_choice(WriteSet& step, const Exclusion& exclusion, Time now) {
  const auto own = step.get(own_choices, exclusion.subject);
  if (own && !own->confirmed && own->made == exclusion.time)
    step.put(own_choices, exclusion.subject, OwnChoice{own->is_set, own->made, now});
}

bool may_have_erasures(const WriteSet& step, const Identity& hospital, const History& page) {
  return !page.erased.items.empty() || step.has_under(listed_erasures, encode(hospital)) ||
         step.has_under(early_receipts, encode(hospital)) || !missed_records(step, hospital, page).empty();
}

void take_erased_records(WriteSet& step, const Identity& hospital, const ErasedRecords& listed) {
  std::map<TransactionHash, ErasedRecord> before;
  step.for_each_under(listed_erasures, encode(hospital),
                      [&](const auto& key, ErasedRecord one) { before.emplace(key.second, std::move(one)); });
  for (const ErasedRecord& one : listed.items) {
    const auto known = before.extract(one.htxm);
    if (known.empty() || known.mapped() != one) step.put(listed_erasures, {hospital, one.htxm}, one);
  }
  for (const auto& [htxm, one] : before) {
    step.erase(listed_erasures, {hospital, htxm});
    if (step.get(records_by_hash, htxm) == RecordName{hospital, one.place}) continue;
    HospitalCursor cursor = cursor_at(step, hospital);
    cursor.after.reset();
    step.put(hospital_cursors, hospital, cursor);
  }
}

std::size_t count_hidden_records(const WriteSet& step, const Identity& hospital) {
  std::size_t count = 0;
  step.for_each_under(listed_erasures, encode(hospital), [&](const auto& /*key*/, const ErasedRecord& one) {
    if (one.is_hidden && !step.has_under(records_by_hash, one.htxm)) ++count;
  });
  return count;
}

std::vector<std::pair<Identity, ErasedRecord>> erased_stops_of(const WriteSet& step) {
  std::vector<std::pair<Identity, ErasedRecord>> all;
  step.for_each_under(listed_erasures, {}, [&](const auto& key, ErasedRecord one) {
    if (!one.ends.items.empty()) all.emplace_back(key.first, std::move(one));
  });
  return all;
}

}  // namespace caduceus::roles::patient
