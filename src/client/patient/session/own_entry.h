// Keeps what the patient's hospitals have in their registers: the name, and who acts for the patient (docs/protocol.md §4,
// "Representatives"). Each device asks for itself, so none of it is replicated or backed up.
#pragma once

#include "client/directory/representative_text.h"
#include "client/patient/session/wallet.h"

namespace caduceus {

// Takes a hospital's entry, after showing it each statement about a representative that is later than its own. The hospital decides
// which of them it adopts.
[[nodiscard]] Result<void> fetch_own_entry(Wallet& wallet, const Identity& hospital);
// Does that at each linked hospital: every ten minutes, when the wallet has a newer statement, or now if `is_forced`.
// `mail` is the outcome of reading the mailbox, whose host may have said that the representation has ended.
void refresh_own_entries(Wallet& wallet, bool is_forced, const Result<void>& mail);

// Returns the names under which hospitals know the patient, those with a birth date first.
[[nodiscard]] std::vector<roles::PatientName> registered_names(const roles::WriteSet& step);
// Returns the decision of the mailbox host, or the newest one if the wallet is not linked there. It has no holders if nobody acts for the
// patient.
[[nodiscard]] roles::Representation own_representation(const roles::WriteSet& step);
// Returns the decision that applies to the records of one hospital: its own, unless the wallet's has ended.
[[nodiscard]] roles::Representation representation_at(const roles::WriteSet& step, const Identity& hospital);
[[nodiscard]] bool has_statements(const roles::WriteSet& step);
// Says whether the representation has ended. While somebody acts for the patient, it asks the hospitals first, because MED would accept a
// change of the emergency index from a wallet that has not heard of the end yet.
[[nodiscard]] bool ask_if_representation_ended(Wallet& wallet);
// Says whether a hospital may keep confidential records from this wallet.
[[nodiscard]] bool may_be_parents_wallet(const roles::WriteSet& step);

struct OwnEntryOutput {
  std::string name, born;  // empty if no hospital has registered them
  std::optional<RepresentativeOutput> representative;
  Omittable<std::vector<std::string>> unconfirmed_at{};  // the hospitals whose front desk has yet to see the patient with these keys
  CADUCEUS_KEYS(OwnEntryOutput, name, born, representative, unconfirmed_at);
};
OwnEntryOutput say_own_entry(const Wallet& wallet, Report& report);

}  // namespace caduceus
