#include "core/roles/hospital/hospital_erasure.h"

#include "core/roles/hospital/hospital_deliveries.h"
#include "core/roles/hospital/hospital_inheritance.h"
#include "core/roles/hospital/hospital_notices.h"

namespace caduceus::roles {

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
  record->title = {};
  record->factor = {};
  record->note = {};
  step.put(table, receipt.htxm, *record);
  step.put(erasure_receipts, receipt.htxm, receipt);
  step.erase(bodies_in_doubt, record->body);
  // Of a record that waits for her first visit she is told then.
  if (!waits) notify(step, {record->patient, receipt});
}

}  // namespace caduceus::roles
