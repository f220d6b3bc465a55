#include "client/patient/emergency/doctor_bars.h"

#include "core/roles/patient/audit/patient_bars.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

Result<void> send_due_bars(Wallet& wallet, std::span<const Identity> members, bool is_eager) {
  const Time now = wall_clock();
  std::vector<Identity> due(members.begin(), members.end());
  std::erase_if(due, [&](const Identity& member) { return !pat::are_bars_due(wallet.step(), member, now, is_eager); });
  if (due.empty()) return {};
  TRY(roles::Card card, wallet.card());
  roles::SetBars request{std::move(card), pat::bars_to_tell(wallet.step(), now), {}};
  request.signature = sign(wallet.self().ppub, wallet.self().keys.signing, roles::SetBars::purpose, request.signed_bytes(), wallet.rng());
  std::vector<RecordsClient::Call> calls;
  calls.reserve(due.size());
  for (const Identity& member : due) calls.push_back({member, request});
  wallet.hospitals().exchange_each(calls);
  roles::WriteSet step = wallet.step();
  for (const RecordsClient::Call& call : calls) {
    const auto answer = call.result<roles::SetBars>();
    pat::bars_were_sent(step, call.hospital, request.bars, answer ? &*answer : nullptr, wall_clock());
  }
  return wallet.commit(step);
}

}  // namespace

Result<void> tell_bars(Wallet& wallet, bool is_eager) {
  const std::vector<Identity> members = wallet.chains().hospitals();
  TRY_VOID(send_due_bars(wallet, members, is_eager));
  roles::WriteSet step = wallet.step();
  pat::adopt_bars(step, wall_clock());
  if (step.writes().empty()) return {};
  TRY_VOID(wallet.commit(step));
  return send_due_bars(wallet, members, false);
}

PatientBarRow bar_row(Wallet& wallet, const roles::Bar& bar) {
  PatientBarRow row{bar.doctor.value, bar.end(), bar.is_lifted};
  for (const Identity& member : pat::members_without(wallet.step(), bar, wallet.chains().hospitals()))
    row.unconfirmed.push_back(short_name(member));
  return row;
}

std::vector<PatientBarRow> current_bar_rows(Wallet& wallet) {
  const Time now = wall_clock();
  const roles::Bars bars = pat::bars_to_tell(wallet.step(), now);
  std::vector<PatientBarRow> rows;
  for (const roles::Bar& bar : bars.items) {
    if (bar.time + roles::Bar::length <= now) continue;
    PatientBarRow row = bar_row(wallet, bar);
    if (!row.lifted || !row.unconfirmed.empty()) rows.push_back(std::move(row));
  }
  return rows;
}

void say_bar(const Wallet& wallet, const PatientBarRow& bar, Report& report) {
  if (bar.lifted) {
    report.say(wallet.say("You have lifted the bar, so {0} can open your records in a new emergency."_t, {bar.doctor}));
  } else {
    report.say(wallet.say(
        "Your report ends the emergency access of {0}, and of any colleague to whom it was handed over. {0} is barred from emergency access until {1}. Other doctors are not. To lift the bar, run: caduceus patient lift-bar {0}"_t,
        {bar.doctor, to_text(bar.until)}));
  }
  if (bar.unconfirmed.empty()) return;
  report.say(wallet.say(bar.lifted ? "Not confirmed yet by {0}: there {1} may still be refused. Sync again later."_t
                                   : "Not confirmed yet by {0}: there {1} may still read your records. Sync again later."_t,
                        {ShownValue(bar.unconfirmed).text(), bar.doctor}));
}

}  // namespace caduceus
