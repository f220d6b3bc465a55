
#include "core/roles/hospital/emergency/hospital_emergency.h"

#include "core/roles/hospital/consent/emergency_cover.h"
#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/emergency/kept_calls.h"
#include "core/roles/hospital/emergency/lookup.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/opaque_log.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "core/roles/hospital/state/patient_rows.h"

namespace caduceus::roles {
namespace {

constexpr Table<OpeningsKey, std::uint32_t> card_openings{hospital_table::card_openings};

enum class OpeningQuota : std::uint8_t { fingers, cards };

struct OpeningsLimit {
  Table<OpeningsKey, std::uint32_t> counts;
  OpeningsKey key;
  std::uint32_t most = 0;
};

// Only a comparison is bound to the lock that the nonce names. A keyslot of version 1 or 2 is given out whatever the nonce says.
OpeningQuota quota_of_comparison(const EmergencyRequest& request) {
  return threshold::lock_in(request.scope.nonce).kind == threshold::ScanKind::card ? OpeningQuota::cards : OpeningQuota::fingers;
}

std::vector<OpeningsLimit> limits_of(const EmergencyRequest& request, OpeningQuota quota, Time now) {
  const Licence& licence = request.licence.licence;
  const std::uint64_t day = now.value() / day_length;
  const OpeningsKey of_doctor{day, licence.doctor, std::nullopt};
  if (quota == OpeningQuota::cards) return {OpeningsLimit{card_openings, of_doctor, most_card_openings_of_doctor}};
  return {OpeningsLimit{openings, {day, licence.hospital, request.scope.patient}, most_openings_of_backer},
          OpeningsLimit{openings, of_doctor, most_openings_of_doctor}};
}

Checked<void> check_openings_left(const WriteSet& step, const EmergencyRequest& request, OpeningQuota quota, Time now) {
  for (const OpeningsLimit& limit : limits_of(request, quota, now)) {
    if (step.get(limit.counts, limit.key).value_or(0) >= limit.most) return reject(Reject::emergency_limit);
  }
  return {};
}

Checked<void> count_opening(WriteSet& step, const EmergencyRequest& request, OpeningQuota quota, Time now) {
  TRY_VOID(check_openings_left(step, request, quota, now));
  for (const OpeningsLimit& limit : limits_of(request, quota, now))
    step.put(limit.counts, limit.key, step.get(limit.counts, limit.key).value_or(0) + 1);
  return {};
}

// A hospital that has never seen the patient's card cannot write to them. Their wallet asks every member for its log.
LogEntry add_unlock_to_log(WriteSet& step, const EmergencyRequest& request, Time now) {
  const Identity& patient = request.scope.patient;
  LogEntry entry = AccessLog(step).add(patient, request, now);
  if (step.get(slot_cards, patient) || active_visit_of(step, patient))
    announce(step, {patient, NewAccess{entry.number}}, NotificationKind::emergency);
  return entry;
}

bool was_answered(const EmergencyMemory& memory, const EmergencyRequest& request) {
  const auto& answered = memory.answered.items;
  return std::ranges::find(answered, request_hash(request), &EmergencyMemory::Answered::request) != answered.end();
}

void erase_slots_but(WriteSet& step, const Identity& patient, std::span<const Bytes32> kept) {
  for (const Bytes32& one : matching_slots_of(step, patient)) {
    if (std::ranges::count(kept, one) == 0) erase_long(step, matching_slots, {patient, one});
  }
}

}  // namespace

void log_unlock(WriteSet& step, const EmergencyRequest& request, Time now) {
  const TransactionHash& htxu = request.htxu;
  if (request.scope.patient.role != Role::patient) return;  // It is a lookup.
  if (step.get(listed_emergencies, htxu) || step.get(comparison_attempts, htxu) || step.get(emergency_memories, htxu)) return;
  step.put(listed_emergencies, htxu, Byte{1});
  add_unlock_to_log(step, request, now);
}

Checked<EmergencyRead> prepare_emergency(const WriteSet& step, const Identity& self, const EmergencyRequest& request,
                                         const EmergencyView& view) {
  TRY_VOID(check_committed(self, request, view));
  const Identity& patient = request.scope.patient;
  if (patient_standing(step, patient).is_closed()) return reject(Reject::patient_left);
  TRY_VOID(check_bars(step, patient, view.committed->doctor, view.committed->committed));
  EmergencyRead read;
  if (auto memory = step.get(emergency_memories, request.htxu)) read.memory = *std::move(memory);
  if (request.kind == EmergencyKind::open) {
    read.keyslot = step.get(keyslots, patient);
    if (!read.keyslot) return reject(matching_slots_of(step, patient).empty() ? Reject::keyslot_unknown : Reject::keyslot_version);
    // AcceptedEmergency::check() refuses a tx_ur that is used up, whatever is left today.
    const bool is_used_up = read.memory.answered.items.size() >= EmergencyMemory::most_openings;
    if (!is_used_up && !was_answered(read.memory, request)) TRY_VOID(check_openings_left(step, request, OpeningQuota::fingers, view.now));
    return read;
  }
  read.records = records_at(step, patient, request.scope.records.items, request.time);
  const PatientFile file(step, self, patient, PatientFile::Facts::skipped);
  const std::set<RecordPlace> left_out = left_out_of_emergency(step, file, request.licence.licence.doctor);
  for (auto& [htxm, record] : read.records) {
    if (record.is_erased && !is_hidden(step, htxm)) continue;
    const FileRecord& filed = file.at(record.place);
    // Releases that know no status would show a withdrawn record as current.
    record.is_erased = filed.is_hidden || left_out.contains(record.place) || filed.state == RecordState::withdrawn;
    if (left_out.contains(record.place)) htxm = {};
  }
  TRY_VOID(check_any_is_here(read.records));
  read.forms.takes_unbound = !step.get(retired_tokens, patient);
  return read;
}

Checked<std::vector<std::optional<SecretKey>>> find_tokens(const EmergencyRead& read, const CommittedEmergency& committed) {
  const std::vector<Bytes32>& marks = committed.marks;
  if (count_record_marks(marks) != read.records.size()) return reject(Reject::emergency_marks);
  // A false list mark would hide the request from the wallet's scan.
  const auto gives_list_mark = [&](const Bytes32& slot) {
    return read.list_factor &&
           declassify(equal_in_constant_time(marks.back(), list_mark(emergency_token(*read.list_factor, slot), marks.front()))) != 0;
  };
  if (marks.size() > read.records.size() && std::ranges::none_of(read.forms.keyslots, gives_list_mark))
    return reject(Reject::emergency_marks);
  std::vector<std::optional<SecretKey>> tokens(read.records.size());
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const HeldRecord& record = read.records[i].second;
    if (record.is_erased) continue;
    TRY(tokens[i], find_token(record.factor, read.forms, committed, committed.marks[i]));
  }
  return tokens;
}

Checked<std::optional<LogEntry>> record_emergency(WriteSet& step, const EmergencyRequest& request, const EmergencyMemory& before,
                                                  const EmergencyMemory& to_persist, Time now) {
  if (to_persist.answered.items.size() == before.answered.items.size()) return std::nullopt;
  const Identity& patient = request.scope.patient;
  TRY_VOID(request.kind == EmergencyKind::open ? count_opening(step, request, OpeningQuota::fingers, now)
                                               : count_read(step, request.licence.licence.doctor, patient, now));
  step.put(emergency_memories, request.htxu, to_persist);
  if (request.kind == EmergencyKind::read && log_if_held(step, patient, request, request.scope.records.items, now)) return std::nullopt;
  LogEntry entry = AccessLog(step).add(patient, request, now);
  announce(step, {patient, NewAccess{entry.number}}, NotificationKind::emergency);
  return entry;
}

void retire_tokens(WriteSet& step, const RetireTokens& retirement) { step.put(retired_tokens, retirement.patient, retirement); }

std::vector<Bytes32> matching_slots_of(const WriteSet& step, const Identity& patient) {
  std::vector<Bytes32> all;
  step.for_each_under(matching_slots, encode(patient),
                      [&](const std::pair<Identity, Bytes32>& key, const StoredSlot& /*slot*/) { all.push_back(key.second); });
  return all;
}

void erase_keyslots(WriteSet& step, const Identity& patient) {
  erase_slots_but(step, patient, {});
  step.erase(keyslots, patient);
  step.erase(awaited_slots, patient);
  step.erase(kept_calls, patient);
}

Checked<void> keep_slot(WriteSet& step, const Identity& patient, const Identity& account, const EncodedSlot& slot,
                        std::span<const Bytes32> named, SlotSource source) {
  if (patient_standing(step, patient).is_closed()) return reject(Reject::patient_left);
  const Bytes32 slot_hash = hash_of_slot(slot);
  if (source == SlotSource::doctor && std::ranges::count(named, slot_hash) == 0) return reject(Reject::keyslot_other);
  const auto before = step.get(awaited_slots, patient);
  const AwaitedSlot awaited = before && source == SlotSource::doctor ? *before : AwaitedSlot{account, slot_hash};
  std::vector<Bytes32> kept(named.begin(), named.end());
  // A node that is still fetching MED finds no name there. Only the slot that was waiting gives way then.
  if (named.empty()) {
    kept = matching_slots_of(step, patient);
    if (before) std::erase(kept, before->hash);
  }
  kept.push_back(awaited.hash);
  if (const auto pending = step.get(kept_calls, patient)) kept.insert(kept.end(), pending->slots.items.begin(), pending->slots.items.end());
  erase_slots_but(step, patient, kept);
  put_long(step, matching_slots, {patient, slot_hash}, slot);
  step.put(awaited_slots, patient, awaited);
  step.put(med_accounts, patient, account);
  return {};
}

void settle_slots(WriteSet& step, const Identity& patient, const AwaitedSlot& awaited, std::span<const Bytes32> named) {
  if (named.size() != 1 || named.front() != awaited.hash) return;
  erase_slots_but(step, patient, named);
  step.erase(keyslots, patient);
  step.erase(awaited_slots, patient);
}

Checked<void> check_opening(const WriteSet& step, const Identity& self, const EmergencyRequest& request, const EmergencyView& view) {
  if (request.kind != EmergencyKind::open) return reject(Reject::emergency_kind);
  TRY_VOID(check_committed(self, request, view));
  if (patient_standing(step, request.scope.patient).is_closed()) return reject(Reject::patient_left);
  TRY_VOID(check_bars(step, request.scope.patient, view.committed->doctor, view.committed->committed));
  if (step.get(comparison_attempts, request.htxu)) return {};
  return check_openings_left(step, request, quota_of_comparison(request), view.now);
}

Checked<void> verify_opening(const G1& ppub, const EmergencyRequest& request, const EmergencyView& view) {
  TRY_VOID(verify_licence(ppub, view.licence_issuer, request.licence, view.now));
  return verify(ppub, view.doctor, request);
}

Checked<void> check_guess(const WriteSet& step, const BeginComparison& begin, const threshold::SharedSecret& vault,
                          std::span<const Bytes32> named) {
  const EmergencyRequest& request = begin.request;
  const threshold::Guess& guess = begin.opening.guess;
  const threshold::LockName lock = threshold::lock_in(request.scope.nonce);
  if (threshold::opening_nonce(lock, guess.id()) != request.scope.nonce) return reject(Reject::emergency_other_request);
  if (lock.kind == threshold::ScanKind::card && lock.number < choices_of(step, request.scope.patient).least_card)
    return reject(Reject::card_cancelled);
  if (guess.doctor != request.licence.licence.doctor) return reject(Reject::emergency_parties);
  if (begin.round != vault.round) return reject(Reject::custody_round);
  if (!step.get(matching_slots, {request.scope.patient, guess.slot})) return reject(Reject::keyslot_unknown);
  if (std::ranges::count(named, guess.slot) == 0) return reject(Reject::keyslot_other);
  if (step.get(comparison_attempts, request.htxu).value_or(0) >= vault.holders) return reject(Reject::emergency_used);
  return {};
}

Checked<CountedAttempt> count_attempt(WriteSet& step, const EmergencyRequest& request, Time now) {
  CountedAttempt counted{step.get(comparison_attempts, request.htxu).value_or(0), std::nullopt};
  if (counted.before == 0) {
    TRY_VOID(count_opening(step, request, quota_of_comparison(request), now));
    counted.entry = add_unlock_to_log(step, request, now);
  }
  step.put(comparison_attempts, request.htxu, static_cast<std::uint16_t>(counted.before + 1));
  return counted;
}

}  // namespace caduceus::roles
