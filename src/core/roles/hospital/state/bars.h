// Keeps the bars that patients have set against doctors, and checks emergencies against them (docs/protocol.md §7, "Ending an access").
// Every member has a patient's bars, whether or not it treats the patient.
#pragma once

#include "core/roles/emergency/bar.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

inline constexpr Table<Identity, Bars> patients_bars{hospital_table::patients_bars};

// Checks an emergency that `doctor` unlocked, in an Sblock of the time `committed`, and that may have been handed over since.
// Errors: emergency_barred if that was before the end of a bar of this doctor, or of a colleague in the chain.
[[nodiscard]] Checked<void> check_bars(const WriteSet& step, const Identity& patient, const Identity& doctor, Time committed,
                                       const std::optional<HandoverChain>& handover = std::nullopt);

// Returns the patient's choices that are still kept, including lifted bars.
[[nodiscard]] Bars bars_of(const WriteSet& step, const Identity& patient, Time now);

// Keeps a choice unless a later one is known, and returns whether anything changed. Errors: too_long.
[[nodiscard]] Checked<bool> keep_bar(WriteSet& step, const Identity& patient, const Bar& bar, Time now);
// Keeps a patient's choices, and queues each change for the journal of endings. Returns the number of changes.
// REQUIRES: the patient's signature was verified. Errors: request_time, too_long.
[[nodiscard]] Checked<std::size_t> set_bars(WriteSet& step, const Identity& patient, const Bars& told, Time now);
// Gives the bars of a patient's earlier name to the new one.
void pass_bars_on(WriteSet& step, const Identity& before, const Identity& patient, Time now);

// Forgets the expired choices of some patients, beginning at `first`. Returns where to go on, which is empty after the last patient.
[[nodiscard]] Bytes sweep_bars(WriteSet& step, const Bytes& first, Time now);

}  // namespace caduceus::roles
