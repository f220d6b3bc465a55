#include "core/roles/hospital/restore/handed_patients.h"

#include <set>

#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/patients/paper_entries.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/records/damaged_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

// They are reserved until the patient links.
bool take_handed_numbers(WriteSet& step, const Identity& patient, const HandedPatient& handed, Time now, Rng& rng) {
  const HeldNumbers wanted{handed.numbers, handed.former_numbers, 0, Time(UINT64_MAX / 2)};
  const MedicalRecordNumbers all = wanted.all();
  if (all.items.empty()) return true;
  prepare_number_table(step, rng);
  const NumberTable table(step);
  const HeldNumbers own = table.held_by(patient);
  if (!own.all().items.empty())
    return std::ranges::all_of(all.items, [&](const MedicalRecordNumber& one) { return own.has(table.respelt(one)); });
  const bool is_declared = declared_numbers(all, table.systems()).items.size() == all.items.size();
  if (!is_declared || all.items.size() > most_record_numbers || !wanted.fits() || !table.holders_of(all).empty()) return false;
  store_numbers(step, patient, wanted);
  if (active_visit_of(step, patient)) bind_reserved_numbers(step, patient, now);
  return true;
}

Exclusion latest_about(std::span<const Exclusion> choices, const Identity& hospital) {
  Exclusion latest{subject_of(hospital), false, {}};
  for (const Exclusion& one : choices) {
    if (one.subject == latest.subject && one.time >= latest.time) latest = one;
  }
  return latest;
}

// A keeper's exclusion covers the records that it inherited. Its successor knows those only by where they were written.
void extend_exclusion(std::vector<Exclusion>& choices, const Identity& keeper, const Identity& origin) {
  const Exclusion whole = latest_about(choices, keeper), part = latest_about(choices, origin);
  if (whole.is_excluded && !part.is_excluded && choices.size() < Exclusion::most)
    choices.push_back({part.subject, true, std::max(whole.time, part.time + 1)});
}

}  // namespace

HandedRecord handed_record(const HeldRecord& record) {
  return {record.patient, record.terms, record.title, record.media_type, record.proof, record.note.value};
}

HandedPatient handed_patient(const WriteSet& step, const Identity& hospital, const Identity& holder, bool with_numbers, Time now) {
  const Identity patient = present_name(step, holder);
  HandedPatient handed{patient, step.get(names_of_patients, holder), step.get(representations, patient), {exclusions_of(step, patient)}};
  if (patient != holder) {
    if (!handed.representation && !has_representation_ended(step, holder, now)) handed.representation = step.get(representations, holder);
    for (const Exclusion& one : exclusions_of(step, holder)) {
      if (handed.exclusions.items.size() < Exclusion::most) handed.exclusions.items.push_back(one);
    }
  }
  handed.is_on_paper = paper_state_of(step, holder).has_value();
  handed.key_holder = key_holder_of(step, holder, now);
  handed.birth_date_awaited = birth_date_awaited(step, holder);
  handed.standing = patient_standing(step, step.get(patient_standings, patient) ? patient : holder);
  // No system will send these records again, so the period stays in the successor's note for good.
  if (const auto care = missing_care_so_far(step, holder, now)) handed.standing.note.widen_absence(care->from, care->until);
  std::set<Identity> origins;
  for (const HeldRecord& record : records_to_transfer(step, holder)) {
    origins.insert(record.terms.hospital);
    constexpr std::size_t most_unheld = 2048;  // so that a long file of restricted records fits the message
    const TransactionHash htxm = hash_of(record.terms);
    const RecordHold hold = hold_of(step, htxm);
    if (hold.mark.is_held() || (hold.is_restricted && handed.holds.items.size() < most_unheld)) handed.holds.items.emplace_back(htxm, hold);
  }
  for (const Identity& origin : origins) extend_exclusion(handed.exclusions.items, hospital, origin);
  if (with_numbers) {
    HeldNumbers held = NumberTable(step).held_by(holder);
    handed.numbers = std::move(held.numbers);
    handed.former_numbers = std::move(held.former);
  }
  return handed;
}

PatientToHandOver answer_handed_patient(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now) {
  PatientToHandOver answer{handed_patient(step, hospital, patient, false, now), {}};
  for (HeldRecord& record : records_to_transfer(step, patient)) {
    record.proof = {};
    if (record.is_erased && answer.second.items.size() < most_handed_erasures) answer.second.items.push_back(handed_record(record));
  }
  return answer;
}

std::optional<Identity> next_record_holder(const WriteSet& step, const std::optional<Identity>& after) {
  Bytes first;
  if (after) {
    first = encode(*after);
    first.resize(first.size() + sizeof(TransactionHash) + 1, 0xff);
  }
  std::optional<Identity> next;
  const auto take_first = [&](const auto& key, const auto& /*value*/) {
    if (!next || std::ranges::lexicographical_compare(encode(key.first), encode(*next))) next = key.first;
    return false;
  };
  step.for_each_from(records_by_place, {}, first, take_first);
  step.for_each_from(inherited_by_patient, {}, first, take_first);
  return next;
}

std::vector<HeldRecord> records_to_transfer(const WriteSet& step, const Identity& holder) {
  std::vector<TransactionHash> hashes;
  step.for_each_under(inherited_by_patient, encode(holder), [&](const auto& key, Byte /*unused*/) { hashes.push_back(key.second); });
  step.for_each_under(records_by_place, encode(holder), [&](const auto& /*key*/, const TransactionHash& htxm) { hashes.push_back(htxm); });
  std::ranges::reverse(hashes);
  std::vector<HeldRecord> records;
  for (const TransactionHash& htxm : hashes) {
    auto record = step.get(held_records, htxm);
    if (!record) record = step.get(inherited_records, htxm);
    if (!record || is_notice(*record)) continue;
    if (!record->is_erased || (record->note.value && record->note.value->replaces)) records.push_back(*std::move(record));
  }
  return records;
}

Checked<bool> take_handed_patient(WriteSet& step, const Identity& self, const HandedPatient& handed, Time now, Rng& rng) {
  if (handed.patient.role != Role::patient) return reject(Reject::delivery_records);
  if (handed.is_on_paper && !active_visit_of(step, handed.patient) && !step.get(replaced_patients, handed.patient))
    set_paper_state(step, handed.patient, PaperState::needs_card);
  const Identity patient = present_name(step, handed.patient);
  if (handed.name && !step.get(names_of_patients, patient)) set_registered_name(step, patient, handed.name);
  inherit_standing(step, patient, handed.standing, now);
  // No later choice could replace one that is dated in the future.
  if (auto representation = handed.representation) {
    representation->decided = std::min(representation->decided, now);
    adopt_representation(step, self, {self, patient, *representation});
  }
  // Beyond the limit, the wallet keeps this hospital out of the emergency index.
  for (const Exclusion& one : handed.exclusions.items)
    static_cast<void>(keep_exclusion(step, patient, {one.subject, one.is_excluded, std::min(one.time, now)}));
  for (const auto& [htxm, hold] : handed.holds.items) adopt_hold(step, htxm, hold, now);
  inherit_key_holder(step, patient, handed.key_holder, now);
  if (handed.birth_date_awaited) await_birth_date(step, patient, std::min(*handed.birth_date_awaited, now));
  return take_handed_numbers(step, patient, handed, now, rng);
}

Checked<void> take_absent_record(WriteSet& step, const G1& ppub, const SigningKey& self, AbsentRecord absent, Time now, Rng& rng) {
  constexpr std::string_view reason = "Erased by the hospital that stored it before. / 已由原保管医院删除。";
  HandedRecord& record = absent.record;
  const TransactionHash htxm = hash_of(record.terms);
  record.patient = present_name(step, record.patient);
  if (!has_inherited(step, record)) {
    TRY_VOID(inherit(step, self.identity, record, {Bytes32{}, record.terms.record, 0, {}}));
    if (!absent.is_erased) mark_damaged(step, htxm);
  }
  readdress(step, record);
  if (absent.is_erased && awaits_body(step, htxm)) record_erasure(step, sign_erasure(ppub, self, htxm, now, reason, rng));
  return {};
}

bool awaits_body(const WriteSet& step, const TransactionHash& htxm) {
  const auto record = unerased_record(step, htxm);
  return record && record->body == Bytes32{};
}

Checked<void> supply_body(WriteSet& step, const HandedRecord& record, const UploadedRecord& body) {
  if (body.hash != record.terms.record) return reject(Reject::record_hash);
  if (!record.proof.value.empty() && !decode<InBundle>(record.proof.value)) return reject(Reject::delivery_records);
  const TransactionHash htxm = hash_of(record.terms);
  const bool is_linked = !step.get(inherited_records, htxm);
  HeldRecord held = unerased_record(step, htxm).value();
  if (is_linked) release_record(step, held);
  held.body = body.body;
  held.size = body.size;
  held.title = record.title;
  held.proof = record.proof;
  held.note.value = record.note;
  if (is_linked) {
    hold_record(step, htxm, held);
  } else {
    step.put(inherited_records, htxm, held);
  }
  if (body.digest) step.put(record_digests, htxm, *body.digest);
  step.erase(bodies_in_doubt, body.body);
  count(step, [&](HospitalCounts& counts) { counts.bytes += body.size; });
  mark_repaired(step, htxm);
  return {};
}

Checked<Done> handle(const RequestContext& context, const TakeOver& request) {
  if (request.hospital.role != Role::hospital || request.hospital == context.self) return reject(Reject::caller_other);
  context.step.put(taken_over, request.hospital, Byte{1});
  return Done{};
}

Checked<PatientToHandOver> handle(const RequestContext& context, const AskPatientToHandOver& request) {
  return answer_handed_patient(context.step, context.self, request.what, context.now);
}

}  // namespace caduceus::roles
