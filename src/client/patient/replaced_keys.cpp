#include "client/patient/emergency_choices.h"
#include "client/patient/patient_sync.h"
#include "client/patient/recovery.h"
#include "core/roles/patient/patient_locks.h"

namespace caduceus {
namespace {

// Both names give the order, the new one first. Returns false if the old one has nothing at this hospital.
Result<bool> give_order(Wallet& old, Wallet& wallet, const Identity& hospital) {
  roles::Readmit order{wallet.self().identity(), old.self().identity(), {std::string(roles::own_order)}};
  TRY_VOID(wallet.hospitals().ask<roles::Done>(hospital, order));
  TRY(const bool knows_signature, old.hospitals().has_protocol_3(hospital));
  if (knows_signature)
    order.signature = {roles::sign_replacement(old.self().ppub, old.self().keys.signing, hospital, order.patient, old.rng())};
  TRY(const auto answer, old.hospitals().try_ask<roles::Done>(hospital, order));
  const auto* const refusal = std::get_if<Refusal>(&answer);
  if (refusal == nullptr) return true;
  if (refusal->reason.value == name(Reject::visit_unknown)) return false;
  return RecordsClient::unexpected(hospital, *refusal);
}

// The old name's index leads to no record any more, so no doctor is to be led to it.
Result<void> end_card_and_lookup(Wallet& old) {
  roles::WriteSet step = old.step();
  if (!step.get(roles::patient::emergency_setups, roles::patient::only)) return {};
  threshold::Locks none;
  roles::patient::cancel_cards(step, none);
  roles::patient::choose_handles(step, {}, {}, wall_clock());
  TRY_VOID(old.commit(step));
  return tell_choices(old);
}

}  // namespace

Result<Report> replace_keys(Wallet& old, Wallet& wallet) {
  const Identity &before = old.self().identity(), &patient = wallet.self().identity();
  if (before == patient || old.net() != wallet.net()) return wallet.fail(Phrase::replace_needs_new);
  Report report{{"identity", "", to_string(patient)}, {"before", "", to_string(before)}};
  TRY_VOID(follow_departures(old, report.troubles));
  TRY_VOID(follow_departures(wallet, report.troubles));
  TRY_VOID(end_card_and_lookup(old));
  std::vector<std::string> moved, waiting;
  // The thief may have visited hospitals of which this copy of the wallet knows nothing.
  for (const Identity& hospital : old.chains().hospitals()) {
    const auto is_there = give_order(old, wallet, hospital);
    if (is_there && !*is_there) continue;
    wallet.tell(wallet.say(Phrase::start_visits, {short_name(hospital)}));
    const auto visited = is_there ? visit_hospital(wallet, hospital) : tl::unexpected(is_there.error());
    (visited ? moved : waiting).push_back(short_name(hospital));
    if (!visited) report.troubles.push_back(wallet.say(visited.error()));
  }
  if (const auto synced = sync(wallet); !synced) report.troubles.push_back(wallet.say(synced.error()));
  report.add({"hospitals", "", moved}).add({"waiting", "", waiting});
  if (!moved.empty()) report.say(wallet.say(Phrase::replace_done, {ShownValue(moved).text(), old.folder().string()}));
  if (moved.empty() && waiting.empty()) report.say(wallet.say(Phrase::replace_nothing));
  if (!waiting.empty()) report.missing = wallet.say(Phrase::replace_waits, {ShownValue(waiting).text()});
  return report;
}

}  // namespace caduceus
