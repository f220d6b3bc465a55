// Keeps the staff log (docs/protocol.md §7, "The staff log"): who changed or viewed what, for whom, and with what outcome.
// A change has two entries with the same time and id, one before it and one with its outcome. Searches show the later one.
#pragma once

#include <functional>

#include "core/roles/access_log.h"
#include "core/roles/messages/audit.h"
#include "core/roles/people/staff_actor.h"

namespace caduceus::roles {

[[nodiscard]] Bytes32 entry_hash(const StaffEntry& entry);

constexpr std::uint64_t repeated_view_window = 3'600'000;  // ms

// Appends the event, unless the log has it. A view or a refused operation leaves out the patients for whom the same one is
// logged within repeated_view_window, and is dropped if that leaves nothing new.
void log_staff_event(WriteSet& step, StaffEvent event);
// Logs a change that the node makes without an operation of its staff. `subject` is listed if it is a patient.
void log_node_action(WriteSet& step, std::string_view action, const Identity& subject, Time now, std::string_view details = {},
                     const StaffActor& actor = {.channel = StaffChannel::node});

// Logs the event, and keeps it for finish_awaited_events(). A later transaction of the same event takes the place of an earlier one.
void await_outcome(WriteSet& step, const AwaitOutcome& awaited);
[[nodiscard]] bool awaits_outcomes(const WriteSet& step);
// Logs each awaited event as done if SUP has its transaction. Logs the others as failed if SUP has been committing blocks for ten
// minutes, which is `sup_has_run` in ms. An outcome that the console has logged meanwhile stays.
void finish_awaited_events(WriteSet& step, const std::function<bool(const TransactionHash&)>& is_committed, std::uint64_t sup_has_run);

// Returns the next entries of the chain. A missing one is skipped, which the reader notices by the chain.
[[nodiscard]] StaffLogList read_staff_log(const WriteSet& step, const ReadStaffLog& read);

// Returns the newest first. A search for a patient covers their whole file, and a view then lists only that patient.
[[nodiscard]] ConsolePage<StaffEntry> search_staff_log(const WriteSet& step, const SearchStaffLog& search);

}  // namespace caduceus::roles
