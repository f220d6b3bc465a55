// Answers from all that a hospital keeps of one patient: which records still hold, what a wallet has missed, and what an
// emergency may read (docs/protocol.md §5, §7). The work follows that patient's records and accesses, and nobody else's.
#pragma once

#include "core/roles/hospital/mail/notices.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/people/record_numbers.h"

namespace caduceus::roles {

// Tables 114 to 117.
// By patient and subject.
inline constexpr Table<std::pair<Identity, Bytes32>, Exclusion> excluded_subjects{hospital_table::excluded_subjects};
inline constexpr Table<std::pair<Identity, TransactionHash>, Byte> erased_records{hospital_table::erased_records};
inline constexpr Table<TransactionHash, Byte> listed_emergencies{hospital_table::listed_emergencies};  // by htxU
inline constexpr Table<Byte, IdentifierSystems> identifier_systems{hospital_table::identifier_systems};  // one, under 0
// Counts the changes to each patient's file. `changed_files` waits for prompt_readers() and extend_outline().
inline constexpr Table<Identity, std::uint64_t> file_versions{hospital_table::file_versions};
inline constexpr Table<Identity, Byte> changed_files{hospital_table::changed_files};

// Counts a change to a patient's records or choices, and queues the patient's excerpts. With `from`, the change takes nothing away from
// an emergency, and concerns no record before that one.
void note_file_change(WriteSet& step, const Identity& patient, const std::optional<RecordPlace>& from = {});

// Returns the words by which an emergency finds a record.
[[nodiscard]] std::vector<Text<1, 64>> emergency_keywords(const HeldRecord& record);
// Logs that the list was given, unless this opening is in the log already. A list is no guess at a scan, so R21 does not count it.
void record_listing(WriteSet& step, const EmergencyRequest& request, Time now);

// Keeps a choice unless there is a later one. REQUIRES: the patient's signature was verified. Errors: Reject::too_long.
[[nodiscard]] Checked<void> keep_exclusion(WriteSet& step, const Identity& patient, const Exclusion& exclusion);
// Does the same, and queues an ending if the choice changes anything.
[[nodiscard]] Checked<void> set_exclusion(WriteSet& step, const Identity& patient, const Exclusion& exclusion);
[[nodiscard]] bool has_choice(const WriteSet& step, const Identity& patient, const Bytes32& subject);
[[nodiscard]] std::vector<Exclusion> exclusions_of(const WriteSet& step, const Identity& patient);

[[nodiscard]] History history_of(const WriteSet& step, const Identity& patient, const AskHistory& ask);
// Returns what there is to tell a patient about a record or a dispute; nothing if it is not that patient's.
[[nodiscard]] std::vector<Notice> notices_about(const WriteSet& step, const Identity& patient, const TransactionHash& subject);

}  // namespace caduceus::roles
