#include "client/patient/consent/consent_upkeep.h"

#include "client/patient/consent/sharing_offers.h"
#include "client/patient/records/patient_summary.h"
#include "client/patient/records/record_history.h"
#include "client/patient/session/own_entry.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/consent/shared_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/session/own_standings.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct TeamDelivery {
  roles::PolicyHashes held{};
  Time compared{};  // HospitalCursor::complete, when the hospital said so

  [[nodiscard]] bool has(const pat::GrantView& grant) const { return std::ranges::count(held.items, policy_hash(grant.held.policy)) > 0; }
  static auto fields(auto& self, auto visit) { return visit(self.held, self.compared); }
};
constexpr roles::Table<Identity, TeamDelivery> delivered_team_grants{roles::patient_table::delivered_team_grants};

Result<TeamDelivery> send_to_team(Wallet& wallet, const Identity& team, const roles::KeepTeamGrant& request) {
  TRY(auto held, wallet.hospitals().ask(team, request));
  roles::WriteSet step = wallet.step();
  TeamDelivery delivery{std::move(held), pat::cursor_at(step, team).complete};
  step.put(delivered_team_grants, team, delivery);
  TRY_VOID(wallet.commit(step));
  return delivery;
}

// A team needs a name before it opens any record.
roles::StatedName name_for_team(const Wallet& wallet) {
  if (auto stated = stated_name(wallet.step()); !stated.name.value.empty()) return stated;
  const clinical::Person recorded = summary_of(wallet.step(), {}, wallet.language(), wall_clock()).chart.patient;
  return {{shown_text(recorded.name(), 256)}, {shown_text(recorded.birth_date, 10)}};
}

Result<roles::KeepTeamGrant> team_request(Wallet& wallet, const pat::GrantView& grant) {
  if (grant.held.revocation) return roles::KeepTeamGrant{{}, {{policy_hash(grant.held.policy)}}};
  TRY(const roles::Party team, wallet.party(grant.reader()));
  auto content = pat::grant_content(wallet.step(), grant);
  if (!content) return failure("the grant was not made"_t, content.error());
  content->patient = name_for_team(wallet);
  return roles::KeepTeamGrant{roles::seal_team_grant(team, *content, wallet.rng())};
}

Result<void> deliver_to_team(Wallet& wallet, const pat::GrantView& grant) {
  const Identity& team = grant.reader();
  auto delivery = wallet.step().get(delivered_team_grants, team);
  if (grant.held.revocation && delivery && !delivery->has(grant)) return {};
  if (!delivery || delivery->compared != pat::cursor_at(wallet.step(), team).complete) {
    TRY(delivery, send_to_team(wallet, team, {}));
  }
  const bool is_due = grant.held.revocation ? delivery->has(grant) : !delivery->has(grant) && pat::withheld_by(wallet.step(), grant);
  if (!is_due) return {};
  TRY(const roles::KeepTeamGrant request, team_request(wallet, grant));
  TRY(delivery, send_to_team(wallet, team, request));
  if (delivery->has(grant) != request.grant.has_value()) return failure("it sent an unexpected reply"_t);
  return {};
}

Result<void> take_held_back(roles::WriteSet& step, const pat::GrantView& grant, const RecordsClient::Call& call) {
  if (const auto* const refusal = call.answer<Refusal>(); refusal != nullptr && grant.terms) {
    // The hospital knows of an end before this device does, so its last answer is final. Release 0.3.0 also suspends
    // grants for a reported death; its withdrawal comes with a notice, after which the wallet asks again.
    constexpr std::array ends{Reject::grant_expired, Reject::grant_revoked, Reject::patient_deceased};
    const bool has_ended = std::ranges::any_of(ends, [&](Reject one) { return refusal->reason.value == name(one); });
    const auto last = step.get(pat::reported_coverage, grant.held.policy.id).value_or(pat::ReportedCoverage{});
    if (has_ended && pat::take_coverage(step, grant, last.answer)) return {};
  }
  TRY(auto answer, call.result<roles::AskHeldBack>());
  if (!pat::take_coverage(step, grant, std::move(answer)))
    return failure("This device does not know yet what the grant covers; it may include later records."_t);
  return {};
}

}  // namespace

roles::StatedName stated_name(const roles::WriteSet& step) {
  if (const auto names = registered_names(step); !names.empty()) return {{names.front().known_as.value}, names.front().born};
  return {step.get(pat::own_names, Byte{0}).value_or(Text<0, 256>{})};
}

bool tell_sharing_choices(Wallet& wallet, const std::set<Identity>& hospitals, std::vector<Message>& troubles) {
  const std::size_t before = troubles.size();
  for (const Identity& hospital : hospitals) {
    const roles::WriteSet step = wallet.step();
    const auto untold = pat::exclusions_to_tell(step, hospital);
    if (untold.empty() || pat::is_about_emergencies(step, untold.back())) continue;
    if (const auto told = tell_exclusions(wallet, hospital); !told)
      troubles.push_back(Message("{0} has not confirmed your choice, so it is not in effect yet. It will be sent again: {1}"_t,
                                 {wallet.display_name(hospital), told.error()}));
  }
  return troubles.size() == before;
}

void deliver_team_grants(Wallet& wallet, std::vector<Message>& troubles) {
  std::set<Identity> silent;
  for (pat::HeldGrant& held : pat::grants_of(wallet.step(), wall_clock())) {
    if (held.policy.doctor != care_team() || held.policy.expires <= wall_clock()) continue;
    const pat::GrantView grant = pat::view_of(wallet.step(), std::move(held));
    const Identity& team = grant.reader();
    if (team.role != Role::hospital || silent.contains(team) || wallet.step().get(pat::departures, team)) continue;
    if (const auto done = deliver_to_team(wallet, grant); !done) {
      if (!wallet.hospitals().is_reached(team)) silent.insert(team);
      troubles.push_back(Message("{0} has not confirmed your choice, so it is not in effect yet. It will be sent again: {1}"_t,
                                 {wallet.display_name(team), done.error()}));
    }
  }
}

bool awaits_delivery(const roles::WriteSet& step, const pat::GrantView& grant) {
  return grant.reader().role == Role::hospital && !step.get(delivered_team_grants, grant.reader()).value_or(TeamDelivery{}).has(grant);
}

std::size_t check_coverage(Wallet& wallet, std::vector<Message>& troubles) {
  roles::WriteSet step = wallet.step();
  std::vector<pat::GrantView> unchecked = pat::unchecked_grants(step, pat::open_grants(step, wall_clock()));
  std::erase_if(unchecked, [&](const pat::GrantView& one) { return pat::standing_at(step, one.hospital()).standing.suspends_grants(); });
  std::vector<RecordsClient::Call> calls;
  calls.reserve(unchecked.size());
  for (const pat::GrantView& one : unchecked) calls.push_back({one.hospital(), roles::AskHeldBack{one.held.policy, one.terms}});
  if (!calls.empty()) wallet.hospitals().exchange_each(calls);
  std::size_t answered = 0;
  std::set<Identity> failed;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const auto taken = take_held_back(step, unchecked[i], calls[i]);
    if (taken) ++answered;
    if (!taken && failed.insert(calls[i].hospital).second)
      troubles.push_back(
          Message("{0} has not said yet which of your newest records it shares."_t, {wallet.display_name(calls[i].hospital)}) + " " +
          taken.error());
  }
  const std::set<Identity> with_answers = note_answered_history(step, wall_clock());
  if (const auto kept = step.writes().empty() ? Result<void>() : wallet.commit(step); !kept) troubles.push_back(kept.error());
  tell_sharing_choices(wallet, with_answers, troubles);
  return answered;
}

std::size_t look_after_consents(Wallet& wallet, std::vector<Message>& troubles) {
  constexpr std::uint64_t pause = 60'000;  // ms
  if (distance(wallet.consents_troubled, wall_clock()) < pause || own_representation(wallet.step()).has_ended(wall_clock())) return 0;
  if (!wallet.has_changed(wallet.last_round.consents_checked)) return 0;
  const std::size_t before = troubles.size();
  deliver_team_grants(wallet, troubles);
  const std::size_t answered = check_coverage(wallet, troubles);
  if (troubles.size() > before) {
    wallet.consents_troubled = wall_clock();
    wallet.last_round.consents_checked = 0;
  }
  return answered;
}

}  // namespace caduceus
