// Fetches who read the patient's records: the hospitals' audit logs, and SUP's emergency requests (docs/protocol.md §7).
#pragma once

#include "client/patient/session/wallet.h"

namespace caduceus {

// Reads one hospital's audit log to its end, if it may have given something out.
[[nodiscard]] Result<void> read_access_log(Wallet& wallet, const Identity& hospital);
// Asks all such hospitals at once, and then SUP. Returns what could not be asked, but for the hospitals that are `reported` already.
[[nodiscard]] std::vector<Message> read_access_logs(Wallet& wallet, std::span<const Identity> reported = {});

// Asks all members which excerpts doctors have read, as read_access_logs() does, too. It reports no member that does not answer.
void refresh_excerpt_reads(Wallet& wallet);

// Goes on with the scan up to SUP's newest block, and saves it after each range. Errors: SUP does not answer.
[[nodiscard]] Result<void> scan_emergencies(Wallet& wallet);
// Verifies the logged requests under the doctors' keys on SUP, after a scan if one of them has yet to be found there.
// Errors: SUP does not answer.
[[nodiscard]] Result<void> verify_logged_requests(Wallet& wallet);

}  // namespace caduceus
