#include "core/roles/doctor/doctor_statuses.h"

#include <set>

namespace caduceus::roles {

void note_statuses(WriteSet& step, const Identity& hospital, std::span<const StatedStatus> statuses, Time as_of) {
  for (const StatedStatus& status : statuses) {
    const std::pair key{hospital, hash_of(status.terms)};
    const auto before = step.get(known_statuses, key);
    const bool had_ended = before && has_ended(before->status.state);
    const bool is_news = has_ended(status.state) ? !had_ended || before->as_of <= as_of : !had_ended;
    if (is_news) step.put(known_statuses, key, KnownStatus{status, as_of});
  }
}

void note_unconfirmed(WriteSet& step, const Identity& hospital, std::span<const TransactionHash> asked,
                      std::span<const SignedStatuses> answers) {
  std::set<TransactionHash> stated;
  for (const SignedStatuses& answer : answers) {
    for (const StatedStatus& status : answer.records.items) stated.insert(hash_of(status.terms));
  }
  for (const TransactionHash& htxm : asked) {
    if (step.get(restored_records, {hospital, htxm})) step.erase(restored_records, {hospital, htxm});
    if (!stated.contains(htxm)) {
      step.put(unconfirmed_records, {hospital, htxm}, Byte{1});
    } else if (step.get(unconfirmed_records, {hospital, htxm})) {
      step.erase(unconfirmed_records, {hospital, htxm});
    }
  }
}

bool has_ended(const WriteSet& step, const Identity& hospital, const TransactionHash& htxm) {
  const auto known = step.get(known_statuses, {hospital, htxm});
  return known && has_ended(known->status.state);
}

}  // namespace caduceus::roles
