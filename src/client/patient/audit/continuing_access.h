// Tells the patient that an emergency access continues, and what else ends it while a hospital lacks the bar (docs/protocol.md §7, "Ending an access").
#pragma once

#include "client/operation/operation.h"
#include "client/patient/session/wallet.h"
#include "client/scan/lock_words.h"
#include "core/roles/patient/audit/patient_news.h"

namespace caduceus {

struct ContinuingAccess {
  Time until;  // at the latest
  bool is_ending = false;  // It ends when the patient's pending change of card or fingers is active.
  std::vector<PatientLock> remove{};  // for `emergency card --remove`: a doctor with a copy of these could unlock again
  CADUCEUS_KEYS(ContinuingAccess, until, is_ending, remove);
};

// Returns nothing if the access has ended, as it has when all members have confirmed its doctor's bar. `all` are the wallet's emergencies.
[[nodiscard]] std::optional<ContinuingAccess> continuing_access(Wallet& wallet, const roles::patient::EmergencyGroup& group,
                                                                std::span<const roles::patient::EmergencyGroup> all);
// Adds the sentences, with the command that ends the access.
void say_continuing_access(const Session& session, const roles::WriteSet& step, const ContinuingAccess& access, Report& report);

}  // namespace caduceus
