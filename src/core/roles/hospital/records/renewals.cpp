#include "core/roles/hospital/records/renewals.h"

#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/hospital_publishing.h"

namespace caduceus::roles {

Renewals renewals_for(const WriteSet& step, const Identity& doctor, const AskRenewals& ask) {
  Renewals renewals{step.get(offered_licences, {doctor, ask.device}), {}};
  step.for_each_under(lost_groups, {}, [&](std::uint64_t number, med::SignedGroup group) {
    if (group.group.doctor == doctor) renewals.late.items.push_back({number, std::move(group)});
    return renewals.late.items.size() < Renewals::most_late;
  });
  return renewals;
}

Checked<void> take_new_signature(WriteSet& step, const LateGroup& late, std::uint64_t epoch_length, Time now) {
  const auto lost = step.get(lost_groups, late.number);
  if (!lost) return {};
  const RecordGroup& group = late.group.group;
  if (group.doctor != lost->group.doctor || group.records != lost->group.records) return reject(Reject::delivery_records);
  if (!is_timely(group.slot.epoch, now, epoch_length)) return reject(Reject::slot_epoch);
  if (step.get(taken_deliveries, {group.doctor, group.slot})) return reject(Reject::slot_used);
  step.put(taken_deliveries, {group.doctor, group.slot}, TakenDelivery{});
  step.erase(lost_groups, late.number);
  queue_group(step, late.group);
  return {};
}

}  // namespace caduceus::roles
