#include "core/roles/patient/records/listed_erasures.h"

#include <map>

#include "core/roles/patient/records/patient_history.h"

namespace caduceus::roles::patient {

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
