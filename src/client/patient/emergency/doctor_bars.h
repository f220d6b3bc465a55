// Tells every member which doctors the patient has barred from emergency access, and shows who has confirmed that (docs/protocol.md §7,
// "Ending an access").
#pragma once

#include <span>
#include <string>
#include <vector>

#include "client/patient/session/wallet.h"
#include "core/roles/emergency/bar.h"

namespace caduceus {

struct PatientBarRow {
  std::string doctor;
  Time until;  // of a lifted bar: when it was lifted
  bool lifted = false;
  std::vector<std::string> unconfirmed{};  // hospitals
  CADUCEUS_KEYS(PatientBarRow, doctor, until, lifted, unconfirmed);
};

// Tells the members that are due, all at once. One that does not answer, or refuses, is no failure: it is told again after a minute, or
// at the next call with `is_eager`.
[[nodiscard]] Result<void> tell_bars(Wallet& wallet, bool is_eager);

// These three ask nobody.
[[nodiscard]] PatientBarRow bar_row(Wallet& wallet, const roles::Bar& bar);
// Returns the bars in force, and the lifted ones that a member may still apply, the newest first.
[[nodiscard]] std::vector<PatientBarRow> current_bar_rows(Wallet& wallet);
void say_bar(const Wallet& wallet, const PatientBarRow& bar, Report& report);

}  // namespace caduceus
