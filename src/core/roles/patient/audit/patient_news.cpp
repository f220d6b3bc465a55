#include "core/roles/patient/audit/patient_news.h"

#include <algorithm>
#include <map>

#include "core/roles/emergency/emergency_right.h"
#include "core/roles/patient/audit/patient_bars.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/session/own_standings.h"
#include "core/roles/patient/session/patient.h"
#include "core/roles/records/desk_notice.h"

namespace caduceus::roles::patient {
namespace {

bool is_unlock(const Access& access) { return access.emergency == EmergencyKind::open && !access.is_lookup; }

// A hospital that was down logs an unlock late, so SUP's time counts.
Time request_time_of(const WriteSet& step, const Access& access) {
  const auto found = step.get(found_emergencies, access.htxu.value());
  return found ? found->record.committed.time : access.time;
}

// Returns the time of the last unlock. While no log has shown one, it was at the latest when the first record was read.
std::optional<Time> last_unlock_of(const WriteSet& step, const EmergencyGroup& group) {
  std::optional<Time> last;
  for (const Access& one : group.accesses) {
    if (one.is_lookup || (last && !is_unlock(one))) continue;
    last = std::max(last.value_or(Time(0)), request_time_of(step, one));
  }
  return last;
}

// Decides whether an access belongs to the latest emergency of its doctor.
class EmergencyBounds {
 public:
  EmergencyBounds(const WriteSet& step, std::span<const Access> accesses) : step_(step), keyslot_made_(setup_of(step).changed) {
    for (const Access& one : accesses) {
      const auto dispute = one.is_disputed ? step.get(disputes, one.htxu.value()) : std::nullopt;
      if (dispute) reports_.emplace(one.doctor.name.value, dispute->committed ? dispute->committed->time : dispute->transaction.terms.ts);
    }
  }

  [[nodiscard]] bool continues(const EmergencyGroup& group, const Access& next) const {
    constexpr std::uint64_t longest_emergency = 86'400'000;  // ms
    if (next.time > group.accesses.front().time + longest_emergency) return false;
    // A lookup is judged like an unlock, so that it stays with the unlock that follows it. The read of an excerpt stands for its
    // unlock, which another hospital may have logged later.
    if (next.emergency != EmergencyKind::open && !next.excerpt_of) return true;
    const Time began = request_time_of(step_, group.accesses.front()), time = request_time_of(step_, next);
    if (began < keyslot_made_ && keyslot_made_ <= time) return false;
    // The wallet knows the time of only its newest keyslot.
    const auto has_other_card = [&](const Access& one) { return is_by_card(one) && one.lock != next.lock; };
    if (is_by_card(next) && std::ranges::any_of(group.accesses, has_other_card)) return false;
    const bool has_unlock = std::ranges::any_of(group.accesses, is_unlock);
    const auto [first, last] = reports_.equal_range(next.doctor.name.value);
    return std::none_of(first, last, [&](const auto& report) {
      const Time reported = report.second;
      return reported < time && time < reported + Bar::length && (has_unlock || began <= reported);
    });
  }

 private:
  static bool is_by_card(const Access& access) { return is_unlock(access) && access.lock.kind == threshold::ScanKind::card; }

  const WriteSet& step_;
  Time keyslot_made_;
  std::multimap<std::string, Time> reports_;  // by the doctor's name
};

}  // namespace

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
  auto found = std::ranges::find_if(accesses, [](const Access& one) { return one.is_on_sup && is_unlock(one); });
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

std::vector<EmergencyGroup> emergency_groups(const WriteSet& step, std::span<const Access> accesses) {
  const EmergencyBounds bounds(step, accesses);
  std::vector<EmergencyGroup> all;
  std::map<Identity, std::size_t> latest;  // by doctor
  // The reads of excerpts, and further log entries about one request, stay with that request.
  std::map<std::pair<TransactionHash, Identity>, std::size_t> by_request;
  for (const Access& one : accesses) {
    if (!one.htxu) continue;
    const auto [own, is_new_request] = by_request.try_emplace({*one.htxu, one.doctor});
    if (is_new_request) {
      const auto [group, is_first] = latest.try_emplace(one.doctor);
      if (is_first || !bounds.continues(all[group->second], one)) {
        group->second = all.size();
        all.emplace_back();
      }
      own->second = group->second;
    }
    all[own->second].accesses.push_back(one);
  }
  return all;
}

std::optional<ContinuingEmergency> continuing_emergency(const WriteSet& step, const EmergencyGroup& group, Time now) {
  const auto unlocked = last_unlock_of(step, group);
  if (!unlocked || now >= *unlocked + emergency_right_life) return std::nullopt;
  // A wallet without a keyslot knows only emergencies under earlier keys.
  const auto vault = vault_of(step);
  const bool is_replaced = setup_of(step).changed > *unlocked;
  if (!vault || (is_replaced && vault->is_on_med)) return std::nullopt;
  return ContinuingEmergency{*unlocked + emergency_right_life, is_replaced};
}

bool is_ended_by_bar(const WriteSet& step, const EmergencyGroup& group, std::span<const Identity> members) {
  const auto unlocked = last_unlock_of(step, group);
  return unlocked && is_barred_everywhere(step, group.accesses.front().doctor, *unlocked, members);
}

bool has_current_emergency(const WriteSet& step, Time now) {
  bool is_found = false;
  step.for_each_under(found_emergencies, {}, [&](const TransactionHash& htxu, const FoundEmergency& found) {
    if (found.record.terms.kind != EmergencyKind::open) return true;
    is_found = now < found.record.committed.time + emergency_right_life || (!step.get(seen_emergencies, htxu) && !step.get(disputes, htxu));
    return !is_found;
  });
  return is_found;
}

std::vector<threshold::LockName> exposed_locks(const WriteSet& step, std::span<const EmergencyGroup> groups, Time now) {
  std::vector<threshold::LockName> tried;
  for (const EmergencyGroup& group : groups) {
    if (!continuing_emergency(step, group, now)) continue;
    for (const Access& one : group.accesses) {
      if (is_unlock(one) && one.is_in_log) tried.push_back(one.lock);
    }
  }
  std::vector<threshold::LockName> locks = own_locks(step);
  std::erase_if(
      locks, [&](const threshold::LockName& one) { return one.kind == threshold::ScanKind::card || std::ranges::count(tried, one) == 0; });
  return locks;
}

std::optional<Identity> hospital_to_add(const WriteSet& step, const EmergencyGroup& group) {
  const auto request = group.main_request();
  const auto found = request ? step.get(found_emergencies, *request) : std::nullopt;
  if (!found || !last_unlock_of(step, group) || std::ranges::any_of(group.accesses, &Access::is_disputed)) return std::nullopt;
  const Identity& hospital = found->record.terms.hospital;
  const bool is_ruled_out = step.get(departures, hospital) || standing_at(step, hospital).standing.state() != LeaveState::none;
  if (is_linked(step, hospital) || is_ruled_out || is_account_closed(step)) return std::nullopt;
  return hospital;
}

}  // namespace caduceus::roles::patient
