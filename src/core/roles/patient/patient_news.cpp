#include "core/roles/patient/patient_news.h"

#include <algorithm>

#include "core/roles/desk_notice.h"
#include "core/roles/patient/late_records.h"
#include "core/roles/patient/lost_records.h"
#include "core/roles/patient/patient_history.h"

namespace caduceus::roles::patient {

bool is_new_record(const WriteSet& step, const HeldRecord& record, Time now) {
  // A notice may be the only sign of what staff have done, however long the app was closed.
  const bool is_news = is_desk_notice(record.notice.terms.doctor) || record.notice.terms.written + record_news_period > now;
  if (record.erased || step.get(seen_records, record.htxm()).has_value()) return false;
  // A record that was held arrives late, and may be bad news that nobody has told the patient.
  return is_news || was_held_at(step, record.name(), Time(0));
}

std::vector<HeldRecord> unseen_releases(const WriteSet& step, Time now) {
  std::set<RecordName> released;
  step.for_each_under(hold_news, {}, [&](const Identity& hospital, const HoldNews& news) {
    for (const auto& one : news.released.items) released.insert({hospital, one.first});
    return true;
  });
  std::vector<HeldRecord> all;
  for (const RecordName& name : released) {
    if (auto record = step.get(held_records, name); record && is_new_record(step, *record, now)) all.push_back(*std::move(record));
  }
  if (all.empty()) return all;
  const Revisions revisions = revisions_of(step);
  std::erase_if(all, [&](const HeldRecord& one) { return has_ended(state_of(step, revisions, one)); });
  return all;
}

std::optional<TransactionHash> EmergencyGroup::main_request() const {
  auto found = std::ranges::find_if(
      accesses, [](const Access& one) { return one.is_on_sup && one.emergency == EmergencyKind::open && !one.is_lookup; });
  if (found == accesses.end()) found = std::ranges::find_if(accesses, &Access::is_on_sup);
  return found == accesses.end() ? std::nullopt : found->htxu;
}

std::set<RecordName> EmergencyGroup::records() const {
  std::set<RecordName> all;
  for (const Access& one : accesses) all.insert(one.records.begin(), one.records.end());
  return all;
}

bool EmergencyGroup::is_seen(const WriteSet& step) const {
  Time disputed;
  for (const Access& one : accesses) {
    if (const auto dispute = step.get(disputes, *one.htxu)) disputed = std::max(disputed, dispute->transaction.terms.ts);
  }
  return std::ranges::all_of(accesses,
                             [&](const Access& one) { return one.time < disputed || step.get(seen_emergencies, *one.htxu).has_value(); });
}

std::vector<EmergencyGroup> emergency_groups(std::span<const Access> accesses) {
  constexpr std::uint64_t longest_emergency = 86'400'000;  // ms
  std::vector<EmergencyGroup> all;
  std::map<Identity, std::size_t> latest;  // by doctor
  for (const Access& one : accesses) {
    if (!one.htxu) continue;
    const auto [group, is_first] = latest.try_emplace(one.doctor);
    if (is_first || one.time > all[group->second].accesses.front().time + longest_emergency) {
      group->second = all.size();
      all.emplace_back();
    }
    all[group->second].accesses.push_back(one);
  }
  return all;
}

}  // namespace caduceus::roles::patient
