#include "client/patient/departed_hospitals.h"

#include "client/patient/patient_sync.h"
#include "core/roles/patient/patient_departures.h"
#include "core/roles/patient/patient_index.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// Returns the member that has what this hospital had. For one that went without a successor, any member does.
Identity heir_of(const CommitteeChain& committees, Identity hospital) {
  while (const SeatChange* const gone = committees.departure_of(hospital)) {
    hospital = gone->successor.value_or(committees.newest().seats.front().hospital);
  }
  return hospital;
}

Result<void> follow(Wallet& wallet, const Identity& gone, pat::Departure departure, const Identity& heir) {
  const auto vault = pat::vault_of(wallet.step());
  const bool had_slot = vault && vault->slot.keyslot && std::ranges::count(vault->holders.items, gone) > 0;
  if (departure.had_mail) {
    TRY_VOID(wallet.make_card(heir));
    // Her hospitals write again what was lost with the mailbox.
    for (const Identity& hospital : pat::visited(wallet.step())) {
      TRY_VOID(visit_hospital(wallet, hospital));
      static_cast<void>(wallet.hospitals().exchange(hospital, roles::TellAgain{}));
    }
  }
  if (had_slot || (departure.successor && pat::visit_at(wallet.step(), gone))) {
    TRY_VOID(visit_hospital(wallet, heir));
    // What the heir wrote about the other's records before the wallet knew of the departure was refused.
    TRY_VOID(wallet.hospitals().ask<roles::Done>(heir, roles::TellAgain{}));
  }
  roles::WriteSet step = wallet.step();
  pat::replace_holder(step, gone, heir);
  departure.is_followed = true;
  step.put(pat::departures, gone, departure);
  return wallet.commit(step);
}

}  // namespace

Result<void> follow_departures(Wallet& wallet, std::vector<std::string>& troubles) {
  wallet.chains().look_for_epochs();
  const CommitteeChain committees = wallet.chains().committees();
  std::vector<Identity> gone;
  roles::WriteSet noted = wallet.step();
  for (EpochNumber epoch = 1; epoch <= committees.epoch(); ++epoch) {
    const SeatChange& change = committees.at(epoch).began->closing.change;
    if (!change.unseats()) continue;
    gone.push_back(change.hospital);
    if (noted.get(pat::departures, change.hospital)) continue;
    TRY(const roles::Card card, wallet.card());
    noted.put(pat::departures, change.hospital, pat::Departure{change.successor, card.relay == change.hospital, false});
  }
  if (!noted.writes().empty()) TRY_VOID(wallet.commit(noted));
  for (const Identity& hospital : gone) {
    const pat::Departure departure = *wallet.step().get(pat::departures, hospital);
    const auto done = departure.is_followed ? Result<void>() : follow(wallet, hospital, departure, heir_of(committees, hospital));
    if (!done) troubles.push_back(wallet.say(done.error()));
  }
  return {};
}

}  // namespace caduceus
