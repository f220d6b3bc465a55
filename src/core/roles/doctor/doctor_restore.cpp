#include "core/roles/doctor/doctor_restore.h"

#include <set>

#include "core/roles/doctor/doctor_cases.h"
#include "core/roles/doctor/doctor_deliveries.h"
#include "core/roles/doctor/doctor_statuses.h"

namespace caduceus::roles {
namespace {

constexpr Table<Byte, Byte> restored_without_pin{doctor_table::restored_without_pin};  // one, under 0

}  // namespace

void note_restored_pin(WriteSet& step) {
  if (!has_pin(step)) step.put(restored_without_pin, Byte{0}, Byte{1});
}

bool is_restored_without_pin(const WriteSet& view) { return view.get(restored_without_pin, Byte{0}) && !has_pin(view); }

void note_restored_records(WriteSet& step, const Identity& hospital) {
  std::vector<TransactionHash> written;
  std::set<TransactionHash> replaced;
  step.for_each_under(written_records, {}, [&](const auto& key, const WrittenRecord& record) {
    if (!record.withdraws) written.push_back(key.second);
    if (record.replaces) replaced.insert(*record.replaces);
    return true;
  });
  for (const TransactionHash& htxm : written) {
    if (!replaced.contains(htxm) && !has_ended(step, hospital, htxm)) step.put(restored_records, {hospital, htxm}, Byte{1});
  }
}

std::map<Identity, std::vector<TransactionHash>> unchecked_restored_records(const WriteSet& view, const Identity& hospital) {
  std::map<Identity, std::vector<TransactionHash>> by_patient;
  std::set<TransactionHash> unchecked;
  view.for_each_under(restored_records, encode(hospital), [&](const auto& key, Byte /*nothing*/) {
    unchecked.insert(key.second);
    return true;
  });
  if (unchecked.empty()) return by_patient;
  view.for_each_under(written_records, {}, [&](const auto& key, const WrittenRecord& record) {
    if (record.place && unchecked.contains(key.second)) by_patient[key.first].push_back(key.second);
    return true;
  });
  return by_patient;
}

}  // namespace caduceus::roles
