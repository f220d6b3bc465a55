// Asks the members about the patient's earlier keys, and says what is still under them (docs/protocol.md §4, "What carries over").
#pragma once

#include "client/patient/session/wallet.h"
#include "core/roles/patient/records/earlier_logs.h"

namespace caduceus {

[[nodiscard]] RecordsClient::Call earlier_log_call(const roles::WriteSet& step, const Identity& hospital);
// Reads every member's log, if the wallet knows of earlier keys or an earlier_log_call() among these has shown some. Errors:
// the first log that could not be read; the others are read all the same. Then fetches the disputes of those keys, and their answers.
[[nodiscard]] Result<void> read_earlier_logs(Wallet& wallet, std::span<const RecordsClient::Call> asked = {});
// Asks the linked hospitals first. One that fails remains a gap.
void look_for_earlier_keys(Wallet& wallet);
// Reads them after a re-admission's notice, each minute while there is a gap, and otherwise every ten minutes.
void refresh_earlier_logs(Wallet& wallet, bool is_forced);

struct EarlierKeysOutput {
  std::vector<std::string> waiting{}, unknown{};
  bool retired = false;
  std::vector<std::string> identities{};  // by which those front desks find the waiting records
  CADUCEUS_KEYS(EarlierKeysOutput, waiting, unknown, retired, identities);
};
[[nodiscard]] Omittable<EarlierKeysOutput> say_earlier_keys(const Wallet& wallet, Report& report);

}  // namespace caduceus
