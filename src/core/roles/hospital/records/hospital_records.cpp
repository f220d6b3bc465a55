#include "core/roles/hospital/records/hospital_records.h"

#include <algorithm>

#include "core/roles/grant_messages.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/intake.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/inherited_excerpt_rows.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

bool is_older(const Blob<0, 65'536>& proof, Time asked) {
  if (proof.value.empty()) return true;
  const auto bundled = decode<InBundle>(proof.value);
  CHECK(bundled.has_value());
  return bundled->bundle.closed + request_window <= asked;
}

// Cuts the facts of the patient's erased records down to clinical::after_erasure().
void reduce_erased_facts(WriteSet& step, const Identity& hospital, const Identity& patient) {
  const PatientFile file(step, hospital, patient, PatientFile::Facts::skipped);
  std::set<clinical::RecordFacts::Name> still_named;
  std::vector<std::pair<const FileRecord*, clinical::RecordFacts>> erased;
  for (const FileRecord& record : file.records()) {
    auto facts = step.get(record_facts, {patient, record.place});
    if (!facts) continue;
    if (record.is_erased) {
      erased.emplace_back(&record, *std::move(facts));
    } else {
      add_names(still_named, *facts);
    }
  }
  for (const auto& [record, facts] : erased) {
    clinical::RecordFacts left = after_erasure(facts, still_named);
    if (!record->may_be_erased_stop()) left.ends = {};
    step.put(record_facts, {patient, record->place}, left);
  }
}

}  // namespace

Checked<std::pair<TransactionHash, HeldRecord>> record_at(const WriteSet& step, const Identity& patient, const RecordPlace& place) {
  const auto htxm = step.get(records_by_place, {patient, place});
  if (!htxm) return reject(Reject::record_unknown);
  auto record = step.get(held_records, *htxm);
  CHECK(record.has_value());
  if (record->is_erased) return reject(Reject::record_erased);
  return std::pair{*htxm, *std::move(record)};
}

RecordsAsked records_at(const WriteSet& step, const Identity& patient, std::span<const RecordPlace> places, Time asked) {
  RecordsAsked found;
  for (const RecordPlace& place : places) {
    const auto htxm = step.get(records_by_place, {patient, place});
    auto record = htxm ? step.get(held_records, *htxm) : HeldRecord{};
    CHECK(record.has_value());
    if (!htxm || is_hidden(step, *htxm)) record->is_erased = true;
    if (!is_older(record->proof, asked)) record->proof = {};
    found.emplace_back(htxm.value_or(TransactionHash{}), *std::move(record));
  }
  return found;
}

Checked<void> check_any_is_here(const RecordsAsked& records) {
  const auto is_here = [](const auto& one) { return !one.second.is_erased; };
  if (std::ranges::any_of(records, is_here)) return {};
  const bool was_here = std::ranges::any_of(records, [](const auto& one) { return one.first != TransactionHash{}; });
  return reject(was_here ? Reject::record_erased : Reject::record_unknown);
}

Checked<std::optional<Bytes32>> body_to_erase(const WriteSet& step, const TransactionHash& htxm) {
  auto record = step.get(held_records, htxm);
  if (!record) record = step.get(inherited_records, htxm);
  if (!record) return reject(Reject::record_unknown);
  if (record->is_erased) return std::nullopt;
  return record->body;
}

void record_erasure(WriteSet& step, const ErasureReceipt& receipt) {
  const bool waits = step.get(inherited_records, receipt.htxm).has_value();
  const auto& table = waits ? inherited_records : held_records;
  auto record = step.get(table, receipt.htxm);
  CHECK(record.has_value() && !record->is_erased);
  record->is_erased = true;
  step.erase(hidden_records, receipt.htxm);
  step.erase(damaged_records, {record->patient, receipt.htxm});
  record->title = {};
  record->factor = {};
  // Erasing a correction must not make the corrected record current again.
  if (record->note.value) record->note.value->keywords = {};
  if (record->note.value == RecordNote{}) record->note = {};
  step.put(erased_records, {record->patient, receipt.htxm}, Byte{1});
  if (waits) {
    step.put(table, receipt.htxm, *record);
    queue_inherited_excerpts(step, record->patient);
  } else {
    const auto facts = step.get(record_facts, {record->patient, record->place});
    release_record(step, step.get(held_records, receipt.htxm).value());
    hold_record(step, receipt.htxm, *record);
    if (facts) step.put(record_facts, {record->patient, record->place}, *facts);
    reduce_erased_facts(step, receipt.hospital, record->patient);
  }
  // A digest that an exclusion names says no more than that does, and keeps the record's corrections hidden.
  const auto digest = step.get(record_digests, receipt.htxm);
  if (digest && !has_choice(step, record->patient, excluded_content_subject(*digest))) step.erase(record_digests, receipt.htxm);
  erase_intake_note(step, receipt.htxm);
  step.put(erasure_receipts, receipt.htxm, receipt);
  step.erase(bodies_in_doubt, record->body);
  // Of a record that waits for her first visit she is told then.
  if (!waits && !is_held(step, receipt.htxm)) notify(step, {record->patient, receipt});
}

Identity desk() { return {Role::doctor, {"desk"}, 1}; }

std::vector<Secret<Scalar>> new_factors(const InitialFactors& initial, std::uint32_t first, std::size_t records) {
  std::vector<Secret<Scalar>> all;
  all.reserve(records);
  for (std::uint32_t batch = first; all.size() < records; ++batch) {
    const std::size_t n = std::min<std::size_t>(records - all.size(), most_records_in_batch);
    auto factors = encryption_factors(initial, batch, static_cast<std::uint32_t>(n));
    CHECK(factors.has_value());
    std::ranges::move(*factors, std::back_inserter(all));
  }
  return all;
}

}  // namespace caduceus::roles
