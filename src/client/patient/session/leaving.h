// Tells hospitals of a patient's choices to leave or stay, and says what they have confirmed (docs/protocol.md §4, "Leaving and death").
#pragma once

#include "client/directory/standing_text.h"
#include "client/patient/session/wallet.h"

namespace caduceus {

struct OwnStanding {
  std::string hospital;
  Flattened<StandingOutput> standing;
  // The choices that the hospital has not confirmed. False is an undo.
  std::optional<bool> wants_leave{}, wants_closure{};
  bool unsupported = false;  // always
  CADUCEUS_KEYS(OwnStanding, hospital, standing, wants_leave, wants_closure, unsupported);
};
// Lists the hospitals about which there is something to say. It asks nobody.
[[nodiscard]] std::vector<OwnStanding> say_standings(const Wallet& wallet, Report& report);
// Warns for two weeks after the patient has returned to a hospital that had completed their leave. Returns the warnings.
std::vector<std::string> say_recent_returns(const Wallet& wallet, Report& report);
// Warns of each linked hospital that has no medical record number for the patient. Returns those hospitals.
std::vector<std::string> say_missing_numbers(const Wallet& wallet, Report& report);

// Sends the unconfirmed choices, with pauses between attempts. Errors: the wallet cannot be written, or a hospital refuses for good.
[[nodiscard]] Result<void> send_leave_choices(Wallet& wallet);

// Takes the standing that the hospital reports. A hospital that does not answer changes nothing.
void ask_own_standing(Wallet& wallet, roles::WriteSet& step, const Identity& hospital);

}  // namespace caduceus
