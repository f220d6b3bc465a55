// Takes single records back from a reader, and releases those that were held back (docs/protocol.md §17, "What a grant
// covers"). Each choice reaches its hospital as an Exclusion: see exclusions_to_tell().
#pragma once

#include "core/crypto/catalogue_grant.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus::roles::patient {

// Sets or lifts a choice that hides nothing from emergencies.
void make_own_choice(WriteSet& step, const Identity& hospital, const Bytes32& subject, bool is_set, Time now);

// Keeps every version of the record from all grants of this doctor or care team.
// Errors: too_long, if the hospital would have too little room left for exclusions from emergencies.
[[nodiscard]] Checked<void> take_back(WriteSet& step, const Identity& reader, const HeldRecord& record, Time now);
// Does nothing for a record that is not taken back.
void lift_take_back(WriteSet& step, const Identity& reader, const HeldRecord& record, Time now);
[[nodiscard]] bool is_taken_back(const WriteSet& step, const Identity& reader, const HeldRecord& record);
// Returns when the hospital acknowledged a take-back that the patient has not lifted.
[[nodiscard]] std::optional<Time> take_back_confirmed(const WriteSet& step, const Identity& reader, const HeldRecord& record);

// Lets a catalogue grant cover one more record of its hospital. Errors: as take_back().
[[nodiscard]] Checked<void> release(WriteSet& step, const Policy& policy, const HeldRecord& record, Time now);
// Trusts only the patient's own devices. `policy` is H(policy).
[[nodiscard]] bool is_released(const WriteSet& step, const Bytes32& policy, const HeldRecord& record);

// Tells the hospital that the patient has decided, for this reader, about the history up to this record. Errors: as take_back().
[[nodiscard]] Checked<void> answer_history(WriteSet& step, const Identity& reader, const HeldRecord& last, Time now);
[[nodiscard]] bool is_history_answered(const WriteSet& step, const Identity& reader, const HeldRecord& last);

// Keeps a record from emergencies and from grants that follow, or ends that.
// Either way the record is no longer hidden as a repeat, and hiding it also ends its tick.
void exclude_record(WriteSet& step, const HeldRecord& record, bool is_set, Time now);

// Keeps a record from emergencies because it repeats a hidden one, or ends that. REQUIRES: the patient has not hidden it.
void hide_as_repeat(WriteSet& step, const HeldRecord& record, bool is_set, Time now);
// Has the hospital leave a repeat out as a gap, of which doctors are told, until hide_as_repeat() settles it.
void await_answer_about(WriteSet& step, const HeldRecord& record, Time now);
// Notes that the patient wants this version of a repeat hidden, whatever else it has. Errors: as take_back().
[[nodiscard]] Checked<void> agree_to_hide(WriteSet& step, const HeldRecord& record, Time now);
[[nodiscard]] bool has_agreed_to_hide(const WriteSet& step, const HeldRecord& record);
// Ticks a record for emergencies, which opens its names. Errors: as take_back().
[[nodiscard]] Checked<void> show_in_emergencies(WriteSet& step, const HeldRecord& record, Time now);
[[nodiscard]] bool is_shown_in_emergencies(const WriteSet& step, const HeldRecord& record);

// Marks an entry as possibly outdated for all readers, or ends that.
void mark_entry(WriteSet& step, const HeldRecord& record, std::uint32_t position, bool is_set, Time now);
[[nodiscard]] bool has_marked_entries(const WriteSet& step, const HeldRecord& record);

// Returns how many choices the wallet may still make by itself at a hospital today. Half of the hospital's subjects, and half of the
// changes that it takes in a day, are left to the patient.
[[nodiscard]] std::size_t room_for_upkeep(const WriteSet& step, const Identity& hospital, Time now);

// Returns a record's htxM and those of its earlier versions, the newest first.
[[nodiscard]] std::vector<TransactionHash> versions_up_to(const WriteSet& step, const TransactionHash& htxm);
// Returns nothing if the wallet lacks the bytes.
[[nodiscard]] std::optional<RecordDigest> held_digest(const WriteSet& step, const TransactionHash& htxm);

// A choice about a record names its first version. Errors: Reject::records_loading if that has yet to come.
[[nodiscard]] Checked<void> check_versions_loaded(const WriteSet& step, const HeldRecord& record);

}  // namespace caduceus::roles::patient
