#include "client/patient/session/leaving.h"

#include "client/operation/chart_report.h"
#include "core/base/signed_part.h"
#include "core/roles/patient/records/record_queue.h"
#include "core/roles/patient/session/own_standings.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// Returns false if the hospital knows of a representative. A choice that gets no answer stays.
bool send_leave_choice(Wallet& wallet, roles::WriteSet& step, const Identity& hospital, const roles::LeaveChoice& choice) {
  const pat::PatientSelf& self = wallet.self();
  roles::Leave request{self.identity(), hospital, choice};
  request.signature = sign(self.ppub, self.keys.signing, roles::Leave::purpose, signed_part(request), wallet.rng());
  const auto standing = wallet.hospitals().ask(hospital, request);
  const bool is_refused = !standing && standing.error().has_cause(Reject::leave_represented);
  const bool is_settled = is_refused || standing.has_value();
  if (standing) pat::take_standing(step, hospital, *standing);
  if (standing && step.has_under(pat::visits, encode(hospital))) pat::compare_soon(step, hospital);
  pat::HeldStanding held = pat::standing_at(step, hospital);
  held.tried = wall_clock();
  std::erase_if(held.unconfirmed.items, [&](const roles::LeaveChoice& one) { return is_settled && one.scope == choice.scope; });
  step.put(pat::held_standings, hospital, held);
  return !is_refused;
}

// No comparison of records tells of a member that only holds the keyslot, whose closure another device may have undone.
bool has_stale_standing(const roles::WriteSet& step, const Identity& hospital, const pat::HeldStanding& held) {
  if (held.standing.account.state == roles::LeaveState::none || step.has_under(pat::visits, encode(hospital))) return false;
  return std::ranges::any_of(pat::visited(step), [&](const Identity& one) {
    return pat::standing_at(step, one).standing.account.state != held.standing.account.state;
  });
}

// The browser's wallet shows no lines, and its size is limited.
void say_held_standing([[maybe_unused]] const Wallet& wallet, [[maybe_unused]] const Identity& hospital,
                       [[maybe_unused]] const pat::HeldStanding& held, [[maybe_unused]] Report& report) {
#ifndef __wasm__
  const std::string shown = wallet.display_name(hospital);
  if (const std::string text = standing_in_words(held.standing, shown, wallet.language()); !text.empty()) report.say(text);
  if (held.unconfirmed.items.empty()) return;
  report.say(
      clinical::Formatter(wallet.language()).say("{0} has not confirmed your choice yet. This device will send it again."_t, {shown}));
#endif
}

}  // namespace

std::vector<OwnStanding> say_standings(const Wallet& wallet, Report& report) {
  std::vector<OwnStanding> all;
  for (const auto& [hospital, held] : pat::all_standings(wallet.step())) {
    if (held.unconfirmed.items.empty() && !held.standing.has_died_or_leaves()) continue;
    OwnStanding& row = all.emplace_back(OwnStanding{short_name(hospital), standing_output(held.standing)});
    for (const roles::LeaveChoice& one : held.unconfirmed.items)
      (one.scope == roles::LeaveScope::account ? row.wants_closure : row.wants_leave) = one.leaves;
    say_held_standing(wallet, hospital, held, report);
  }
  return all;
}

std::vector<std::string> say_recent_returns(const Wallet& wallet, Report& report) {
  constexpr std::uint64_t two_weeks = 14ULL * 86'400'000;  // ms
  std::vector<std::string> all;
  for (const Identity& hospital : pat::visited(wallet.step())) {
    const roles::PatientStanding standing = pat::standing_at(wallet.step(), hospital).standing;
    if (standing.grants_from == Time(0)) continue;  // It has at most inherited another hospital's absence.
    const roles::RegisterNote& note = standing.note;
    // Missing care widens the absence, too, but does not change the standing.
    const Time until = note.absent_until == Time(0) ? standing.changed : note.absent_until;
    if (standing.has_left() || note.absent_from == Time(0) || distance(std::min(until, standing.changed), wall_clock()) > two_weeks)
      continue;
    all.push_back(wallet.say(
        "{0} was removed from your account for a time. Your earlier sharing there has ended, so your doctors need new consent. Records from {1} to {2} may be missing, including allergies and medicines: ask its front desk."_t,
        {wallet.display_name(hospital), clinical::day_at(seconds_at(note.absent_from)), clinical::day_at(seconds_at(until))}));
    report.say(all.back());
  }
  return all;
}

std::vector<std::string> say_missing_numbers(const Wallet& wallet, Report& report) {
  std::vector<std::string> all;
  for (const Identity& hospital : pat::visited(wallet.step())) {
    const roles::PatientStanding standing = pat::standing_at(wallet.step(), hospital).standing;
    const bool is_absent = standing.note.absent_from != Time(0) && standing.note.absent_until == Time(0);
    if (!is_absent || standing.has_left() || standing.has_desk_death()) continue;
    all.push_back(short_name(hospital));
    report.say(wallet.say(
        "Test results and letters from {0} cannot reach you yet. Ask its front desk for an invitation with your medical record number."_t,
        {wallet.display_name(hospital)}));
  }
  return all;
}

Result<void> send_leave_choices(Wallet& wallet) {
  constexpr std::uint64_t pause = 60'000;  // ms
  bool is_refused = false;
  for (auto& [hospital, held] : pat::all_standings(wallet.step())) {
    if (distance(held.tried, wall_clock()) < (wallet.hospitals().is_reached(hospital) ? pause / 12 : pause)) continue;
    roles::WriteSet step = wallet.step();
    if (has_stale_standing(step, hospital, held)) {
      held.tried = wall_clock();
      step.put(pat::held_standings, hospital, held);
      ask_own_standing(wallet, step, hospital);
    }
    for (const roles::LeaveChoice& one : held.unconfirmed.items) is_refused = !send_leave_choice(wallet, step, hospital, one) || is_refused;
    if (!step.writes().empty()) TRY_VOID(wallet.commit(step));
  }
  if (is_refused) return failure("nothing was changed"_t, Reject::leave_represented);
  return {};
}

void ask_own_standing(Wallet& wallet, roles::WriteSet& step, const Identity& hospital) {
  roles::AskStandings ask;
  ask.patients.items.push_back(wallet.self().identity());
  const auto found = wallet.hospitals().ask(hospital, ask);
  if (found && !found->items.empty()) pat::take_standing(step, hospital, found->items.front());
}

}  // namespace caduceus
