// Keeps the bars that the patient has set against reported doctors, and which members have confirmed them (docs/protocol.md §7, "Ending
// an access"). The bars are shared between devices. Each device gets the members' confirmations for itself.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/chain/sup_transaction.h"
#include "core/roles/emergency/bar.h"
#include "core/roles/patient/session/patient_tables.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles::patient {

inline constexpr Table<Text<1, 64>, Bar> doctor_bars{patient_table::doctor_bars};  // by the doctor's name

// Keeps a choice unless the wallet has a later one about that doctor.
void keep_later_bar(WriteSet& step, const Bar& bar);
// Bars the doctor of a disputed request from the time at which SUP committed the dispute, unless the patient has lifted the bar since.
// Does nothing unless the wallet has both the request and that time.
void bar_reported_doctor(WriteSet& step, const TransactionHash& htxu);
// Lifts a doctor's bar as of the newest Sblock. REQUIRES: the wallet has a choice about this doctor.
void lift_bar(WriteSet& step, const Text<1, 64>& doctor, Time newest_block);

// Returns the choices that the members have to keep, the newest first.
[[nodiscard]] Bars bars_to_tell(const WriteSet& step, Time now);

// Says whether a member is to be told the bars: when they are new, a minute after it did not confirm them, and once a week. A wallet without
// bars asks once if the member may have some that it lacks: after a dispute, or after a move from earlier keys. `is_eager` skips the minute.
[[nodiscard]] bool are_bars_due(const WriteSet& step, const Identity& member, Time now, bool is_eager);
// Notes that a member was sent these bars. `answer` has all that it keeps, or is null if it did not answer.
void bars_were_sent(WriteSet& step, const Identity& member, const Bars& sent, const Bars* answer, Time now);
// Takes over the bars that members have answered with, if the wallet has no choice about their doctor. A member cannot lift a bar this
// way, or bar a doctor who has never had emergency access to the patient.
void adopt_bars(WriteSet& step, Time now);

// Lists the members that have not confirmed exactly this choice.
[[nodiscard]] std::vector<Identity> members_without(const WriteSet& step, const Bar& bar, std::span<const Identity> members);
// Says whether every member has confirmed a choice by which it refuses an emergency that this doctor unlocked at this time.
[[nodiscard]] bool is_barred_everywhere(const WriteSet& step, const Identity& doctor, Time unlocked, std::span<const Identity> members);

}  // namespace caduceus::roles::patient
