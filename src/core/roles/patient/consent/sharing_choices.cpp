#include "core/roles/patient/consent/sharing_choices.h"

#include <algorithm>

#include "core/base/sort_by.h"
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
  if (is_set && !has_room_for_choice(step, record.name().hospital)) return;
  for (const TransactionHash& version : versions_to_name(step, record, is_set)) {
    if (version != first) note_choice(step, record, version, is_set, now);
    if (const auto digest = held_digest(step, version)) note_choice(step, record, excluded_content_subject(*digest), is_set, now);
  }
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
