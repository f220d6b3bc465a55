#include "core/roles/patient/records/patient_records.h"

#include <algorithm>
#include <numeric>

#include "core/base/sort_by.h"
#include "core/clinical/read/security_labels.h"
#include "core/roles/patient/records/document_copies.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/record_queue.h"
#include "core/roles/patient/records/scan_cursor.h"
#include "core/roles/patient/session/patient.h"
#include "core/roles/records/desk_notice.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles::patient {
namespace {

using Batch = std::pair<Identity, std::uint32_t>;

// Computes the factors of a whole batch, if she has been told of it.
Checked<std::vector<Secret<Scalar>>> batch_factors(const WriteSet& step, const Initiator& visit, const Batch& batch) {
  const auto size = step.get(batch_sizes, batch);
  if (!size) return reject(Reject::record_unknown);
  return encryption_factors(visit.factors(), batch.second, *size);
}

Checked<void> check_bytes(const RecordNotice& notice) {
  if (!notice.emr) return {};
  const Bytes& emr = notice.emr->value;
  if (emr.size() != notice.size || record_hash(notice.salt, emr) != notice.terms.record) return reject(Reject::record_hash);
  return {};
}

}  // namespace

Checked<bool> take_notice(WriteSet& step, const Identity& from, RecordNotice notice) {
  if (!keeps_records_of(step, from, notice.terms.hospital)) return reject(Reject::letter_parties);
  if (!is_linked(step, from)) return reject(Reject::visit_unknown);
  if (notice.batch_size > most_records_in_batch || notice.place.index > notice.batch_size) return reject(Reject::record_place);
  const Batch batch{from, notice.place.batch};
  if (step.get(batch_sizes, batch).value_or(notice.batch_size) != notice.batch_size) return reject(Reject::record_place);
  TRY_VOID(check_bytes(notice));

  const TransactionHash htxm = hash_of(notice.terms);
  const RecordName name{from, notice.place};
  const auto there = step.get(held_records, name);
  const auto erased = step.get(early_receipts, std::pair(from, htxm));
  // The message is late, or a restore has rejected the erasure. The whole history says which.
  if (erased || (there && there->erased)) {
    HospitalCursor cursor = cursor_at(step, from);
    cursor.after.reset();
    cursor.asked = {};
    step.put(hospital_cursors, from, cursor);
  }
  if (there && there->htxm() == htxm) return false;
  // A hospital that let her in again gives her records new places, in later batches. So does a successor.
  std::optional<HeldRecord> moved;
  if (const auto before = step.get(records_by_hash, htxm)) {
    const bool is_later =
        before->hospital == from ? before->place.batch < notice.place.batch : keeps_records_of(step, from, before->hospital);
    if (there || !is_later) return reject(Reject::record_place);
    moved = step.get(held_records, *before);
    step.erase(held_records, *before);
    step.put(renumbered_records, *before, htxm);
  }
  if (there) return reject(Reject::record_place);
  if (is_desk_notice(notice.terms.doctor) && notice.title.value == readmission_title) note_readmission(step, from, notice.terms.written);
  if (is_desk_notice(notice.terms.doctor) && notice.title.value == standing_title && step.get(hospital_cursors, from))
    compare_soon(step, from);
  const bool is_labelled = !moved && notice.emr && clinical::security_labels(as_text(notice.emr->value)).awaits_release;
  // An import mails only the last record of a batch. Only its hospital can say whether a record without its bytes was held.
  const bool skips_records = notice.place.index > 1 && !step.get(batch_sizes, batch);
  if (!moved && (skips_records || !notice.emr) && step.get(hospital_cursors, from)) compare_soon(step, from);
  if (notice.emr) step.put(record_bytes, htxm, *std::exchange(notice.emr, std::nullopt));
  step.put(batch_sizes, batch, notice.batch_size);
  step.put(records_by_hash, htxm, name);
  if (erased) step.erase(early_receipts, std::pair(from, htxm));
  HeldRecord record{std::move(notice), {}, erased};
  if (record.notice.terms.hospital != from) record.keeper.value = from;
  if (moved) {
    record.on_med = moved->on_med;
    // A successor that has the record overrules the receipt, which a thief may have signed.
    if (!record.erased && moved->name().hospital == from) record.erased = moved->erased;
  }
  step.put(held_records, name, record);
  scan_for_record(step, from, htxm, moved || erased);
  note_if_late(step, name, is_labelled);
  return true;
}

Checked<void> take_erasure(WriteSet& step, const G1& ppub, const VerificationKey& hospital, const ErasureReceipt& receipt) {
  TRY_VOID(verify(ppub, hospital, receipt));
  const auto name = step.get(records_by_hash, receipt.htxm);
  if (!name) {
    if (!is_linked(step, hospital.identity)) return reject(Reject::visit_unknown);
    step.put(early_receipts, std::pair(hospital.identity, receipt.htxm), receipt);
    return {};
  }
  if (!keeps_records_of(step, hospital.identity, name->hospital)) return reject(Reject::letter_parties);
  TRY(HeldRecord record, record_at(step, *name));
  record.erased = receipt;
  // The wallet's copy of a doctor's record is the patient's to keep. A withdrawn upload is not wanted anywhere.
  if (origin_of(record.notice.terms.doctor) == RecordOrigin::patient) {
    step.erase(record_bytes, receipt.htxm);
    step.erase(document_copies, receipt.htxm);
    step.put(withdrawn_documents, receipt.htxm, WithdrawnDocument{*name, record.notice.title});
  } else if (step.get(hospital_cursors, hospital.identity)) {
    // The record leaves the chart now, and only the comparison brings what it ended.
    compare_soon(step, hospital.identity);
  }
  step.put(held_records, *name, record);
  return {};
}

void seen_on_med(WriteSet& step, const RecordName& name, const std::optional<OnMed>& now) {
  auto record = step.get(held_records, name);
  CHECK(record.has_value());
  if (record->on_med == now || (record->on_med && record->on_med->is_final)) return;
  record->on_med = now;
  step.put(held_records, name, *record);
}

std::vector<HeldRecord> records_of(const WriteSet& step) {
  std::vector<HeldRecord> all;
  step.for_each_under(held_records, {}, [&](const RecordName& /*name*/, HeldRecord record) { all.push_back(std::move(record)); });
  return all;
}

std::vector<Identity> hospitals_with_records(const WriteSet& step) {
  std::vector<Identity> all;
  for (Bytes from;;) {
    const std::size_t before = all.size();
    step.for_each_bytes(held_records.id, {}, from, [&](ByteView name, ByteView /*record*/) {
      all.push_back(decode<RecordName>(name)->hospital);
      return false;
    });
    if (all.size() == before) return all;
    from = encode(all.back());
    from.resize(from.size() + sizeof(RecordPlace) + 1, 0xff);
  }
}

Checked<HeldRecord> record_at(const WriteSet& step, const RecordName& name) {
  auto record = step.get(held_records, name);
  if (!record) return reject(Reject::record_unknown);
  return *std::move(record);
}

Checked<std::vector<Secret<Scalar>>> factors_of(const WriteSet& step, const Identity& hospital, std::span<const RecordPlace> places) {
  TRY(const Initiator visit, visit_at(step, hospital));
  std::vector<Secret<Scalar>> found;
  std::vector<Secret<Scalar>> of_batch;
  std::optional<std::uint32_t> batch;
  for (const RecordPlace& place : places) {
    TRY_VOID(record_at(step, {hospital, place}));
    if (batch != place.batch) {
      TRY(of_batch, batch_factors(step, visit, {hospital, place.batch}));
      batch = place.batch;
    }
    found.push_back(of_batch.at(place.index - 1).copy());
  }
  return found;
}

Checked<std::vector<Secret<Scalar>>> factors_by_name(const WriteSet& step, std::span<const RecordName> records) {
  std::vector<std::size_t> order(records.size());
  std::iota(order.begin(), order.end(), 0);
  sort_by(order, [&](std::size_t i) { return records[i]; });
  std::vector<Secret<Scalar>> all(records.size());
  for (std::size_t done = 0; done < order.size();) {
    const Identity hospital = records[order[done]].hospital;
    std::vector<RecordPlace> places;
    for (std::size_t i = done; i < order.size() && records[order[i]].hospital == hospital; ++i) places.push_back(records[order[i]].place);
    TRY(auto factors, factors_of(step, hospital, places));
    for (Secret<Scalar>& factor : factors) all[order[done++]] = std::move(factor);
  }
  return all;
}

std::vector<Bytes32> all_token_slots(const WriteSet& step) {
  std::vector<Bytes32> all;
  step.for_each_under(token_slots, {}, [&](std::uint32_t /*number*/, const Bytes32& slot) { all.push_back(slot); });
  return all;
}

void remember_token_slot(WriteSet& step, const Bytes32& slot) {
  const std::vector<Bytes32> all = all_token_slots(step);
  if (std::ranges::find(all, slot) == all.end()) step.put(token_slots, static_cast<std::uint32_t>(all.size()), slot);
}

std::vector<RecordToken> tokens_of(const WriteSet& step, std::span<const Bytes32> slots) {
  std::map<Identity, std::vector<RecordPlace>> by_hospital;
  for (const HeldRecord& record : records_of(step)) by_hospital[record.name().hospital].push_back(record.notice.place);
  std::vector<RecordToken> all;
  for (const auto& [hospital, places] : by_hospital) {
    const auto factors = factors_of(step, hospital, places);
    if (!factors) continue;  // she is about to be let in again there
    for (std::size_t i = 0; i < places.size(); ++i) {
      const RecordName name{hospital, places[i]};
      all.push_back({name, emergency_token((*factors)[i])});
      for (const Bytes32& slot : slots) all.push_back({name, emergency_token((*factors)[i], slot)});
    }
  }
  return all;
}

std::optional<RecordNote> note_of(const WriteSet& step, const TransactionHash& htxm) { return step.get(record_notes, htxm); }

bool is_replaced(const WriteSet& step, const TransactionHash& htxm) {
  const auto name = step.get(records_by_hash, htxm);
  if (!name) return false;
  bool is_found = false;
  step.for_each_under(record_notes, {}, [&](const TransactionHash& later, const RecordNote& note) {
    if (note.replaces != htxm || later == htxm) return true;
    // No hospital has a say in another one's records.
    const auto of_later = step.get(records_by_hash, later);
    is_found = of_later && of_later->hospital == name->hospital;
    return !is_found;
  });
  return is_found;
}

}  // namespace caduceus::roles::patient
