// Asks hospitals whether the records that a doctor has fetched are still current (docs/protocol.md §5). Their letters
// bring the same news sooner, and may be lost.
#pragma once

#include "client/doctor/readable_records.h"

namespace caduceus {

// Asks one hospital, and keeps what it signs. Errors: it does not answer, or its signature does not hold. A hospital of
// an earlier release is not asked, and its records' statuses stay unknown.
[[nodiscard]] Result<void> ask_statuses(DoctorSession& session, const Identity& hospital, const Identity& patient,
                                        std::span<const TransactionHash> records);

// Asks about the fetched or delivered records whose status can change, and was last stated before `since`. Returns troubles.
std::vector<std::string> refresh_statuses(DoctorSession& session, const std::vector<ReadableRecord>& records, Time since);

// These are the two halves of ask_statuses(). Any thread may do the first.
[[nodiscard]] Result<std::vector<roles::SignedStatuses>> fetch_statuses(RecordsClient& client, const Identity& hospital,
                                                                        const Identity& patient, std::span<const TransactionHash> records);
[[nodiscard]] Result<void> take_statuses(DoctorSession& session, const Identity& hospital, const Identity& patient,
                                         std::span<const TransactionHash> asked, std::span<const roles::SignedStatuses> fetched);

}  // namespace caduceus
