// Limits how many new records a hospital sends to a patient's mailbox, if the wallet can also load them itself (docs/protocol.md §5,
// "Pages"). A laboratory feed thus leaves room for consent requests and news of emergencies.
#pragma once

#include "core/roles/hospital/records/hospital_records.h"

namespace caduceus::roles {

[[nodiscard]] bool loads_pages(const WriteSet& step, const Identity& patient);
// Also begins the count anew.
void set_loads_pages(WriteSet& step, const Identity& patient);

// Says whether a notice for which the mailbox has no room is dropped, so that it holds up no news of an emergency.
[[nodiscard]] bool is_left_to_pages(const WriteSet& step, std::uint64_t notice);
// Queues the messages about a new record, unless the wallet is to load it in a page.
void mail_record(WriteSet& step, const TransactionHash& htxm, const HeldRecord& record);
// Says whether a new record is one of those of which only the batch's last is mailed: it was imported, and the wallet loads pages.
[[nodiscard]] bool is_mailed_by_batch(const WriteSet& step, const TransactionHash& htxm, const Identity& patient);

}  // namespace caduceus::roles
