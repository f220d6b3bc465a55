// Moves a patient's records from keys that somebody else may have to a new wallet (docs/protocol.md §4, "Shutting out a
// device"). Wherever either step stops, the same call resumes it.
#pragma once

#include "client/patient/session/wallet.h"

namespace caduceus {

// Says whether enrol_successor() has anything left to do in this directory.
[[nodiscard]] bool needs_enrolment(const std::filesystem::path& folder);
// Creates a wallet with a new identity and the old wallet's passphrase. The old one is not affected yet. Errors: none of
// its hospitals gives a token; as start_patient().
[[nodiscard]] Result<void> enrol_successor(Wallet& old, const std::filesystem::path& folder);

// Returns one sentence for each thing that ends if this wallet's keys are replaced. The app's confirmation and the command show these.
[[nodiscard]] std::vector<std::string> endings_in_words(const Wallet& old);

// Has every hospital end the old name and move its records. All that endings_in_words() does not list carries over. While a
// hospital has not confirmed, the report's `missing` says so, and the old wallet is still needed.
// Errors: both wallets are one patient's, or of two networks.
[[nodiscard]] Result<Report> replace_keys(Wallet& old, Wallet& wallet);

}  // namespace caduceus
