#include "core/roles/doctor/doctor_statuses.h"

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

bool has_ended(const WriteSet& step, const Identity& hospital, const TransactionHash& htxm) {
  const auto known = step.get(known_statuses, {hospital, htxm});
  return known && has_ended(known->status.state);
}

}  // namespace caduceus::roles
