#include "core/roles/hospital/records/hospital_deliveries.h"

#include <algorithm>
#include <set>

#include "core/med/state.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_publishing.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/patient_rows.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles {
namespace {

std::pair<Identity, Slot> key_of(const Deliver& delivery) { return {delivery.group.group.doctor, delivery.group.group.slot}; }

}  // namespace

bool is_timely(Epoch epoch, Time now, std::uint64_t length) {
  const std::uint64_t current = now.value() / length;
  return epoch.value() + med::epochs_back / 2 >= current && epoch.value() <= current + med::epochs_ahead / 2;
}

Bytes32 delivery_hash(const Deliver& delivery) {
  Deliver without_notes = delivery;
  without_notes.notes.value.reset();
  return hash({as_bytes("delivery"), encode(without_notes)});
}

Checked<std::optional<Delivered>> delivered_before(const WriteSet& step, const Deliver& delivery) {
  const auto before = step.get(taken_deliveries, key_of(delivery));
  if (!before) return std::nullopt;
  if (before->delivery != delivery_hash(delivery)) return reject(Reject::slot_used);
  return before->answer;
}

Checked<void> check_delivery(const DeliveryTerms& terms, const Identity& caller, const Deliver& delivery,
                             std::span<const UploadedRecord> uploads, Time now) {
  const RecordGroup& group = delivery.group.group;
  const Licence& licence = delivery.licence.licence;
  if (group.doctor != caller || origin_of(caller) != RecordOrigin::doctor) return reject(Reject::caller_other);
  if (licence.doctor != caller || licence.hospital != terms.employer) return reject(Reject::request_licence);
  if (licence.device != group.slot.device()) return reject(Reject::slot_device);
  if (!is_timely(group.slot.epoch, now, terms.epoch_length)) return reject(Reject::slot_epoch);
  const auto& lines = group.records.items;
  if (lines.size() != delivery.records.items.size() || lines.size() != uploads.size()) return reject(Reject::delivery_records);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].record != uploads[i].hash) return reject(Reject::delivery_records);
  }
  return {};
}

Checked<void> check_new(const WriteSet& step, const Identity& hospital, const RecordGroup& group) {
  std::set<TransactionHash> seen;
  for (const TransactionHash& htxm : record_hashes(hospital, group)) {
    if (!seen.insert(htxm).second || step.get(held_records, htxm)) return reject(Reject::delivery_records);
  }
  return {};
}

Checked<void> check_notes(const WriteSet& step, const Deliver& delivery) {
  const auto corrects = [](const RecordNote& note) { return note.replaces.has_value(); };
  const bool has_new = !delivery.notes.value || !std::ranges::all_of(delivery.notes.value->items, corrects);
  if (has_new && patient_standing(step, delivery.patient).has_left()) return reject(Reject::patient_left);
  if (!delivery.notes.value) return {};
  const auto& notes = delivery.notes.value->items;
  if (notes.size() != delivery.group.group.records.items.size()) return reject(Reject::delivery_records);
  for (const RecordNote& note : notes) {
    if (!note.replaces) {
      if (note.withdraws) return reject(Reject::note_records);
      continue;
    }
    const auto replaced = step.get(held_records, *note.replaces);
    const bool is_own = replaced && replaced->patient == delivery.patient && replaced->terms.doctor == delivery.group.group.doctor;
    if (!is_own) return reject(Reject::note_records);
  }
  return {};
}

std::uint32_t next_batch(const WriteSet& step, const Identity& patient) {
  return std::max(step.get(batches_of_patients, patient).value_or(0), step.get(batches_before_restore, Byte{0}).value_or(0)) + 1;
}

void expect_bodies(WriteSet& step, std::span<const UploadedRecord> uploads) {
  for (const UploadedRecord& one : uploads) step.put(bodies_in_doubt, one.body, Doubt::delivery);
}

Delivered store_batch(WriteSet& step, const BatchParties& parties, std::span<const IncomingRecord> records,
                      std::vector<Secret<Scalar>> factors) {
  const Identity& patient = parties.patient;
  const std::uint32_t batch = next_batch(step, patient);
  const auto n = static_cast<std::uint32_t>(records.size());
  std::uint64_t bytes = 0;
  std::optional<TransactionHash> mailed_for_batch;
  for (std::uint32_t i = 0; i < n; ++i) {
    const IncomingRecord& one = records[i];
    const RecordPlace place{batch, i + 1};
    const RecordTerms terms{parties.signer, parties.hospital, one.upload.hash, one.written};
    const TransactionHash htxm = hash_of(terms);
    HeldRecord held{patient, place, terms, n, one.upload.body, one.title, one.media_type, one.upload.size, std::move(factors.at(i)), {}};
    if (one.note != RecordNote{}) held.note.value = one.note;
    hold_record(step, htxm, held);
    if (one.upload.digest) step.put(record_digests, htxm, *one.upload.digest);
    step.erase(bodies_in_doubt, one.upload.body);
    place_hold(step, htxm, held, one.upload.asked);
    if (!is_held(step, htxm)) {
      if (is_mailed_by_batch(step, htxm, patient)) {
        mailed_for_batch = htxm;
      } else {
        mail_record(step, htxm, held);
      }
    }
    bytes += one.upload.size;
  }
  if (mailed_for_batch) mail_record(step, *mailed_for_batch, step.get(held_records, *mailed_for_batch).value());
  step.put(batches_of_patients, patient, batch);
  count(step, [&](HospitalCounts& counts) {
    counts.records += n;
    counts.unpublished += n;
    counts.bytes += bytes;
  });
  return {batch, n};
}

Checked<Delivered> take_delivery(WriteSet& step, const Identity& hospital, const Deliver& delivery, std::span<const UploadedRecord> uploads,
                                 std::uint32_t batch, std::vector<Secret<Scalar>> factors) {
  const RecordGroup& group = delivery.group.group;
  const auto& lines = group.records.items;
  TRY(const auto before, delivered_before(step, delivery));
  if (before) return *before;
  TRY_VOID(check_new(step, hospital, group));
  TRY_VOID(check_notes(step, delivery));
  CHECK(batch == next_batch(step, delivery.patient) && factors.size() == lines.size() && uploads.size() == lines.size());
  std::vector<IncomingRecord> records;
  records.reserve(lines.size());
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const DeliveredRecord& words = delivery.records.items[i];
    records.push_back({uploads[i], lines[i].written, words.title, words.media_type});
    if (delivery.notes.value) records.back().note = delivery.notes.value->items[i];
  }
  const Delivered answer = store_batch(step, {delivery.patient, group.doctor, hospital}, records, std::move(factors));
  step.put(taken_deliveries, key_of(delivery), {delivery_hash(delivery), answer});
  queue_group(step, delivery.group);
  return answer;
}

bool has_inherited(const WriteSet& step, const HandedRecord& record) {
  const TransactionHash htxm = hash_of(record.terms);
  return step.get(held_records, htxm) || step.get(inherited_records, htxm);
}

Checked<void> inherit(WriteSet& step, const Identity& self, const HandedRecord& record, const UploadedRecord& body) {
  if (body.hash != record.terms.record) return reject(Reject::record_hash);
  const bool has_proof_or_none = record.proof.value.empty() || decode<InBundle>(record.proof.value);
  if (record.patient.role != Role::patient || record.terms.hospital == self || !has_proof_or_none) return reject(Reject::delivery_records);
  HeldRecord held;
  held.patient = record.patient;
  held.place = {1, 1};
  held.terms = record.terms;
  held.body = body.body;
  held.title = record.title;
  held.media_type = record.media_type;
  held.size = body.size;
  held.factor = Secret<Scalar>(Scalar(1));
  held.proof = record.proof;
  held.note.value = record.note;
  step.put(inherited_records, hash_of(record.terms), held);
  if (body.digest) step.put(record_digests, hash_of(record.terms), *body.digest);
  step.put(inherited_by_patient, {record.patient, hash_of(record.terms)}, Byte{1});
  step.erase(bodies_in_doubt, body.body);
  count(step, [&](HospitalCounts& counts) {
    ++counts.records;
    counts.bytes += body.size;
  });
  return {};
}

void readdress(WriteSet& step, const HandedRecord& record) {
  const TransactionHash htxm = hash_of(record.terms);
  auto held = step.get(inherited_records, htxm);
  if (!held || held->patient == record.patient || record.patient.role != Role::patient) return;
  step.erase(inherited_by_patient, {held->patient, htxm});
  held->patient = record.patient;
  step.put(inherited_records, htxm, *held);
  step.put(inherited_by_patient, {record.patient, htxm}, Byte{1});
}

std::optional<HeldRecord> next_to_hand_over(const WriteSet& step, const std::optional<TransactionHash>& after) {
  std::optional<HeldRecord> next;
  for (const auto& table : {held_records, inherited_records}) {
    step.for_each_from(table, {}, after.value_or(TransactionHash{}), [&](const TransactionHash& htxm, HeldRecord record) {
      if (htxm == after || record.is_erased || is_notice(record)) return true;
      if (!next || htxm < hash_of(next->terms)) next = std::move(record);
      return false;
    });
  }
  return next;
}

std::string closing_notice(const Identity& hospital, const Identity& successor) {
  const std::string &closed = hospital.name.value, &keeper = successor.name.value;
  return closed + " has closed. " + keeper + " keeps your records of " + closed + " from now on. They are unchanged, and you decide as " +
         "before who reads them.\nWhat you had granted at " + closed + " has ended: a doctor who still needs a record asks you again.\n\n" +
         closed + " 已停止运营，您在该院的病历今后由 " + keeper + " 保管。病历内容不变，仍由您决定谁可以查看。\n您此前在 " + closed +
         " 的授权已失效：仍需查看病历的医生须重新向您申请。\n";
}

}  // namespace caduceus::roles
