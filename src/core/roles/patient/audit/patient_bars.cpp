#include "core/roles/patient/audit/patient_bars.h"

#include <algorithm>
#include <map>

#include "core/base/sort_by.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/audit/patient_accesses.h"
#include "core/roles/patient/records/earlier_logs.h"

namespace caduceus::roles::patient {
namespace {

struct ToldBars {
  Bytes32 digest{};  // of the last attempt
  bool is_confirmed = false;  // the last attempt was
  Time time{};  // of the last attempt
  Bars kept{};  // the member's last answer

  static auto fields(auto& self, auto visit) { return visit(self.digest, self.is_confirmed, self.time, self.kept); }
};
constexpr Table<Identity, ToldBars> told_bars{patient_table::told_bars};  // by member

// Lists the patient's earlier names whose files, with their bars, this member has moved to the present name.
std::vector<Identity> names_moved_at(const WriteSet& step, const Identity& member) {
  std::vector<Identity> names;
  const HeldEarlierLog log = step.get(earlier_logs, member).value_or(HeldEarlierLog{});
  for (const EarlierName& one : log.standing.names.items) {
    if (one.is_moved) names.push_back(one.name);
  }
  return names;
}

// A further move changes the digest, so that the member is asked again.
Bytes32 digest_of_bars(const Bars& bars, std::span<const Identity> moved) {
  Bytes32 digest = sha256(encode(bars));
  for (const Identity& name : moved) digest = hash({digest, encode(name)});
  return digest;
}

bool has_recent_dispute(const WriteSet& step, Time now) {
  return std::ranges::any_of(patient::disputes_of(step),
                             [&](const HeldDispute& one) { return one.committed && one.committed->time + Bar::length > now; });
}

}  // namespace

void keep_later_bar(WriteSet& step, const Bar& bar) {
  const auto own = step.get(doctor_bars, bar.doctor);
  if (!own || bar.replaces(*own)) step.put(doctor_bars, bar.doctor, bar);
}

void bar_reported_doctor(WriteSet& step, const TransactionHash& htxu) {
  const auto request = step.get(found_emergencies, htxu);
  const auto dispute = step.get(disputes, htxu);
  if (request && dispute && dispute->committed) keep_later_bar(step, {request->record.terms.doctor.name, dispute->committed->time, false});
}

void lift_bar(WriteSet& step, const Text<1, 64>& doctor, Time newest_block) {
  const auto before = step.get(doctor_bars, doctor);
  CHECK(before.has_value());
  step.put(doctor_bars, doctor, Bar{doctor, std::max(newest_block, before->time + 1), true});
}

Bars bars_to_tell(const WriteSet& step, Time now) {
  Bars bars;
  step.for_each_under(doctor_bars, {}, [&](const Text<1, 64>& /*doctor*/, Bar bar) {
    if (bar.kept_until() > now) bars.items.push_back(std::move(bar));
  });
  sort_by(bars.items, [](const Bar& one) { return std::pair(~one.time.value(), one.doctor.value); });
  bars.items.resize(std::min(bars.items.size(), Bar::most));
  return bars;
}

bool are_bars_due(const WriteSet& step, const Identity& member, Time now, bool is_eager) {
  constexpr std::uint64_t retry_pause = 60'000, repeat_pause = 7ULL * 86'400'000;  // ms
  const Bars bars = bars_to_tell(step, now);
  const std::vector<Identity> moved = names_moved_at(step, member);
  if (bars.items.empty() && moved.empty() && !has_recent_dispute(step, now)) return false;
  const auto told = step.get(told_bars, member);
  if (!told || told->digest != digest_of_bars(bars, moved)) return true;
  if (!told->is_confirmed) return is_eager || distance(told->time, now) >= retry_pause;
  return !bars.items.empty() && distance(told->time, now) >= repeat_pause;
}

void bars_were_sent(WriteSet& step, const Identity& member, const Bars& sent, const Bars* answer, Time now) {
  const Bars kept = answer != nullptr ? *answer : step.get(told_bars, member).value_or(ToldBars{}).kept;
  const bool is_confirmed =
      answer != nullptr && std::ranges::all_of(sent.items, [&](const Bar& one) { return std::ranges::count(kept.items, one) > 0; });
  step.put(told_bars, member, ToldBars{digest_of_bars(sent, names_moved_at(step, member)), is_confirmed, now, kept});
}

void adopt_bars(WriteSet& step, Time now) {
  std::map<std::string, Bar> unknown;  // the latest choice about each doctor
  step.for_each_under(told_bars, {}, [&](const Identity& /*member*/, const ToldBars& told) {
    for (const Bar& bar : told.kept.items) {
      const auto own = step.get(doctor_bars, bar.doctor);
      if ((own && own->kept_until() > now) || bar.kept_until() <= now || bar.time > now + Bar::most_ahead) continue;
      Bar& latest = unknown.try_emplace(bar.doctor.value, bar).first->second;
      if (bar.replaces(latest)) latest = bar;
    }
  });
  std::erase_if(unknown, [](const auto& one) { return one.second.is_lifted; });
  if (unknown.empty()) return;
  std::vector<Bar> adopted;
  step.for_each_under(found_emergencies, {}, [&](const TransactionHash& /*htxu*/, const FoundEmergency& found) {
    if (auto known = unknown.extract(found.record.terms.doctor.name.value)) adopted.push_back(std::move(known.mapped()));
  });
  for (const Bar& bar : adopted) keep_later_bar(step, bar);
}

std::vector<Identity> members_without(const WriteSet& step, const Bar& bar, std::span<const Identity> members) {
  std::vector<Identity> waiting;
  for (const Identity& member : members) {
    const auto told = step.get(told_bars, member);
    if (!told || std::ranges::count(told->kept.items, bar) == 0) waiting.push_back(member);
  }
  return waiting;
}

bool is_barred_everywhere(const WriteSet& step, const Identity& doctor, Time unlocked, std::span<const Identity> members) {
  const auto ends_it = [&](const Bar& bar) { return bar.doctor == doctor.name && unlocked < bar.end(); };
  return std::ranges::all_of(members, [&](const Identity& member) {
    const auto told = step.get(told_bars, member);
    return told && std::ranges::any_of(told->kept.items, ends_it);
  });
}

}  // namespace caduceus::roles::patient
