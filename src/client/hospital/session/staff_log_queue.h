// Holds the staff log's events while the node cannot be asked: it is stopped, or the command has no passphrase. Each is a file in
// DIR/staff-log-queue, encrypted to the hospital's public key. Any number of threads and processes may use the queue at once.
#pragma once

#include "client/consortium/member.h"
#include "client/network/node_client.h"
#include "core/roles/hospital/audit/staff_log.h"

namespace caduceus {

// Returns a new event of this moment. Long details are cut.
[[nodiscard]] roles::StaffEvent staff_event(const roles::StaffActor& actor, roles::StaffKind kind, const std::string& action,
                                            roles::StaffOutcome outcome, const std::string& details = {});

// Both return once the event is on disk. An event with an awaited transaction reaches the node as an AwaitOutcome.
[[nodiscard]] Result<void> queue_staff_event(const std::filesystem::path& hospital, const roles::StaffEvent& event,
                                             const std::optional<TransactionHash>& awaited = {});
[[nodiscard]] Result<void> send_staff_event(RecordsClient& node, const Identity& hospital, const roles::StaffEvent& event);

// Moves the queue into the node's log. A damaged file is logged as such and set aside.
// Failure: the node does not answer, or a file cannot be read.
[[nodiscard]] Result<void> forward_staff_events(const std::filesystem::path& hospital, const SealingKey& key, RecordsClient& node);

}  // namespace caduceus
