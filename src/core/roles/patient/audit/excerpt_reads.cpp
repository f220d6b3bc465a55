#include "core/roles/patient/audit/excerpt_reads.h"

#include "core/roles/patient/audit/patient_accesses.h"

namespace caduceus::roles::patient {

void take_excerpt_read(WriteSet& step, const Identity& holder, const ExcerptRead& read) {
  const auto unlock = step.get(found_emergencies, read.htxu);
  if (!unlock || unlock->record.terms.kind != EmergencyKind::open || unlock->record.terms.doctor != read.doctor) return;
  const std::pair key(read.htxu, read.hospital);
  const auto known = step.get(held_excerpt_reads, key);
  if (!known || read.time < known->read.time) step.put(held_excerpt_reads, key, HeldExcerptRead{holder, read});
}

std::vector<HeldExcerptRead> excerpt_reads_of(const WriteSet& step) {
  std::vector<HeldExcerptRead> all;
  step.for_each_under(held_excerpt_reads, {}, [&](const auto& /*key*/, HeldExcerptRead one) { all.push_back(std::move(one)); });
  return all;
}

bool has_unlock_request(const WriteSet& step) {
  bool is_found = false;
  step.for_each_under(found_emergencies, {}, [&](const TransactionHash& /*htxu*/, const FoundEmergency& found) {
    is_found = found.record.terms.kind == EmergencyKind::open;
    return !is_found;
  });
  return is_found;
}

}  // namespace caduceus::roles::patient
