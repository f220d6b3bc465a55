// Lists a hospital's records straight from its tables, as a model for its searches.
#pragma once

#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_records.h"

namespace caduceus::roles {

// Returns them by patient and number.
inline std::vector<RecordList::Record> all_records_in(const WriteSet& step) {
  std::vector<RecordList::Record> all;
  step.for_each_under(records_by_place, {}, [&](const auto& place, const TransactionHash& htxm) {
    const HeldRecord held = step.get(held_records, htxm).value();
    all.push_back({place.first, place.second, htxm, held.terms.doctor, held.terms.written, title_for_staff(step, htxm, held), held.size,
                   held.is_erased});
    return true;
  });
  return all;
}

}  // namespace caduceus::roles
