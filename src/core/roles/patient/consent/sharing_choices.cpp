#include "core/roles/patient/consent/sharing_choices.h"

#include <algorithm>

#include "core/base/sort_by.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/grant_messages.h"
#include "core/roles/patient/records/record_queue.h"

namespace caduceus::roles::patient {
namespace {

bool has_room_for_choice(const WriteSet& step, const Identity& hospital) {
  constexpr std::size_t kept_for_emergencies = 1024;
  std::size_t used = 0;
  step.for_each_under(held_exclusions, {}, [&](const Bytes32& /*subject*/, const HeldExclusion& one) {
    if (one.hospital == hospital) ++used;
  });
  return used + kept_for_emergencies < Exclusion::most;
}

bool is_own_choice(const WriteSet& step, const Bytes32& subject) {
  const auto own = step.get(own_choices, subject);
  return own && own->is_set;
}

void note_choice(WriteSet& step, const HeldRecord& record, const Bytes32& subject, bool is_set, Time now) {
  make_own_choice(step, record.name().hospital, subject, is_set, now);
}

// Spends no subject on a choice that was never made.
void lift_choice(WriteSet& step, const HeldRecord& record, const Bytes32& subject, Time now) {
  if (is_excluded(step, record.name().hospital, subject)) note_choice(step, record, subject, false, now);
}

// The hospital only stores this choice, so that every device and a recovered wallet have it.
Bytes32 agreed_to_hide_subject(const HeldRecord& record) { return hash({as_bytes("agreed to hide"), record.htxm()}); }

Bytes32 take_back_subject_of(const WriteSet& step, const Identity& reader, const HeldRecord& record) {
  return taken_back_subject(reader, versions_up_to(step, record.htxm()).back());
}

// The first version stands for all. A restore loses the newest ones, so a few of those are named, too. Lifting covers every one.
std::set<TransactionHash> versions_to_name(const WriteSet& step, const HeldRecord& record, bool is_set) {
  constexpr std::size_t most_newest = 6;
  const Revisions revisions = revisions_of(step);
  const TransactionHash first = versions_up_to(step, record.htxm()).back();
  std::vector<TransactionHash> later;
  step.for_each_under(record_notes, {}, [&](const TransactionHash& htxm, const RecordNote& note) {
    if (note.replaces && !note.withdraws && revisions.first_version(htxm) == first) later.push_back(htxm);
  });
  if (is_set && later.size() > most_newest) {
    sort_by(
        later, [&](const TransactionHash& htxm) { return step.get(records_by_hash, htxm).value_or(RecordName{}).place; }, std::greater());
    later.resize(most_newest);
  }
  later.push_back(first);
  return {later.begin(), later.end()};
}

void note_take_back(WriteSet& step, const Identity& reader, const HeldRecord& record, bool is_set, Time now) {
  for (const TransactionHash& version : versions_to_name(step, record, is_set)) {
    note_choice(step, record, taken_back_subject(reader, version), is_set, now);
    if (const auto digest = held_digest(step, version)) note_choice(step, record, taken_back_subject(reader, *digest), is_set, now);
  }
}

}  // namespace

// Writes only a real change, since a hospital takes a limited number a day.
void make_own_choice(WriteSet& step, const Identity& hospital, const Bytes32& subject, bool is_set, Time now) {
  if (is_excluded(step, hospital, subject) == is_set && is_own_choice(step, subject) == is_set) return;
  choose_exclusion(step, hospital, subject, is_set, now);
  step.put(own_choices, subject, OwnChoice{is_set, step.get(held_exclusions, subject)->exclusion.time});
}

Checked<void> take_back(WriteSet& step, const Identity& reader, const HeldRecord& record, Time now) {
  if (!has_room_for_choice(step, record.name().hospital)) return reject(Reject::too_long);
  TRY_VOID(check_versions_loaded(step, record));
  note_take_back(step, reader, record, true, now);
  return {};
}

void lift_take_back(WriteSet& step, const Identity& reader, const HeldRecord& record, Time now) {
  if (step.get(held_exclusions, take_back_subject_of(step, reader, record))) note_take_back(step, reader, record, false, now);
}

bool is_taken_back(const WriteSet& step, const Identity& reader, const HeldRecord& record) {
  return is_excluded(step, record.name().hospital, take_back_subject_of(step, reader, record));
}

std::optional<Time> take_back_confirmed(const WriteSet& step, const Identity& reader, const HeldRecord& record) {
  const auto own = step.get(own_choices, take_back_subject_of(step, reader, record));
  return own && own->is_set ? own->confirmed : std::nullopt;
}

Checked<void> release(WriteSet& step, const Policy& policy, const HeldRecord& record, Time now) {
  if (!has_room_for_choice(step, policy.hospital)) return reject(Reject::too_long);
  note_choice(step, record, released_subject(policy_hash(policy), record.htxm()), true, now);
  return {};
}

bool is_released(const WriteSet& step, const Bytes32& policy, const HeldRecord& record) {
  return is_own_choice(step, released_subject(policy, record.htxm()));
}

Checked<void> answer_history(WriteSet& step, const Identity& reader, const HeldRecord& last, Time now) {
  if (!has_room_for_choice(step, last.name().hospital)) return reject(Reject::too_long);
  note_choice(step, last, history_answered_subject(reader, last.htxm()), true, now);
  return {};
}

bool is_history_answered(const WriteSet& step, const Identity& reader, const HeldRecord& last) {
  return is_excluded(step, last.name().hospital, history_answered_subject(reader, last.htxm()));
}

void exclude_record(WriteSet& step, const HeldRecord& record, bool is_set, Time now) {
  const TransactionHash first = versions_up_to(step, record.htxm()).back();
  choose_exclusion(step, record.name().hospital, first, is_set, now);
  lift_choice(step, record, hidden_as_repeat_subject(first), now);
  lift_choice(step, record, is_set ? shown_in_emergencies_subject(first) : agreed_to_hide_subject(record), now);
  if (is_set && !has_room_for_choice(step, record.name().hospital)) return;
  for (const TransactionHash& version : versions_to_name(step, record, is_set)) {
    if (version != first) note_choice(step, record, version, is_set, now);
    if (const auto digest = held_digest(step, version)) note_choice(step, record, excluded_content_subject(*digest), is_set, now);
  }
}

void hide_as_repeat(WriteSet& step, const HeldRecord& record, bool is_set, Time now) {
  const Identity hospital = record.name().hospital;
  const TransactionHash first = versions_up_to(step, record.htxm()).back();
  if (is_excluded(step, hospital, first) != is_set) choose_exclusion(step, hospital, first, is_set, now);
  if (is_hidden_as_repeat(step, first) != is_set) note_choice(step, record, hidden_as_repeat_subject(first), is_set, now);
  if (!is_set) lift_choice(step, record, agreed_to_hide_subject(record), now);
}

void await_answer_about(WriteSet& step, const HeldRecord& record, Time now) {
  const Identity hospital = record.name().hospital;
  const TransactionHash first = versions_up_to(step, record.htxm()).back();
  if (is_excluded(step, hospital, first)) choose_exclusion(step, hospital, first, false, now);
  if (!is_hidden_as_repeat(step, first)) note_choice(step, record, hidden_as_repeat_subject(first), true, now);
}

Checked<void> agree_to_hide(WriteSet& step, const HeldRecord& record, Time now) {
  if (!has_room_for_choice(step, record.name().hospital)) return reject(Reject::too_long);
  note_choice(step, record, agreed_to_hide_subject(record), true, now);
  hide_as_repeat(step, record, true, now);
  return {};
}

bool has_agreed_to_hide(const WriteSet& step, const HeldRecord& record) {
  return is_excluded(step, record.name().hospital, agreed_to_hide_subject(record));
}

Checked<void> show_in_emergencies(WriteSet& step, const HeldRecord& record, Time now) {
  if (!has_room_for_choice(step, record.name().hospital)) return reject(Reject::too_long);
  hide_as_repeat(step, record, false, now);
  note_choice(step, record, shown_in_emergencies_subject(versions_up_to(step, record.htxm()).back()), true, now);
  return {};
}

bool is_shown_in_emergencies(const WriteSet& step, const HeldRecord& record) {
  return is_excluded(step, record.name().hospital, shown_in_emergencies_subject(versions_up_to(step, record.htxm()).back()));
}

// The choice about the whole record stays, since it marks nothing alone.
void mark_entry(WriteSet& step, const HeldRecord& record, std::uint32_t position, bool is_set, Time now) {
  if (!is_set) return lift_choice(step, record, outdated_subject(record.htxm(), position), now);
  note_choice(step, record, outdated_subject(record.htxm()), true, now);
  note_choice(step, record, outdated_subject(record.htxm(), position), true, now);
}

bool has_marked_entries(const WriteSet& step, const HeldRecord& record) {
  return is_excluded(step, record.name().hospital, outdated_subject(record.htxm()));
}

std::size_t room_for_upkeep(const WriteSet& step, const Identity& hospital, Time now) {
  constexpr std::uint64_t day = 86'400'000;  // ms
  std::size_t subjects = Exclusion::most / 2, changes = Exclusion::most_daily / 2;
  step.for_each_under(held_exclusions, {}, [&](const Bytes32& /*subject*/, const HeldExclusion& one) {
    if (one.hospital != hospital) return;
    if (subjects > 0) --subjects;
    if (changes > 0 && now < one.exclusion.time + day) --changes;
  });
  return std::min(subjects, changes);
}

std::vector<TransactionHash> versions_up_to(const WriteSet& step, const TransactionHash& htxm) {
  std::vector<TransactionHash> all{htxm};
  for (auto note = note_of(step, htxm); note && note->replaces; note = note_of(step, all.back())) {
    if (std::ranges::count(all, *note->replaces) > 0) break;
    all.push_back(*note->replaces);
  }
  return all;
}

std::optional<RecordDigest> held_digest(const WriteSet& step, const TransactionHash& htxm) {
  const auto bytes = step.get(record_bytes, htxm);
  return bytes ? std::optional(record_digest(bytes->value)) : std::nullopt;
}

Checked<void> check_versions_loaded(const WriteSet& step, const HeldRecord& record) {
  const std::pair first(record.name().hospital, versions_up_to(step, record.htxm()).back());
  if (step.get(early_notes, first) && is_partly_loaded(step, first.first)) return reject(Reject::records_loading);
  return {};
}

}  // namespace caduceus::roles::patient
