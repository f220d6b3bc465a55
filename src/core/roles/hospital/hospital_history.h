// Answers from all that a hospital keeps of one patient: which records still hold, what a wallet has missed, and what an
// emergency may read (docs/protocol.md §5, §7). The work follows that patient's records and accesses, and nobody else's.
#pragma once

#include <map>

#include "core/roles/hospital/hospital_patients.h"
#include "core/roles/hospital/hospital_records.h"
#include "core/roles/hospital/hospital_tables.h"

namespace caduceus::roles {

// Tables 114 to 117.
// By patient and subject.
inline constexpr Table<std::pair<Identity, Bytes32>, Exclusion> excluded_subjects{hospital_table::excluded_subjects};
inline constexpr Table<std::pair<Identity, TransactionHash>, Byte> erased_records{hospital_table::erased_records};
inline constexpr Table<TransactionHash, Byte> listed_emergencies{hospital_table::listed_emergencies};  // by htxU
inline constexpr Table<Byte, IdentifierSystems> identifier_systems{hospital_table::identifier_systems};  // one, under 0

// A patient's records at this hospital, with what they say of each other and what the patient has excluded.
class PatientFile {
 public:
  PatientFile(const WriteSet& step, Identity hospital, const Identity& patient);

  [[nodiscard]] StatedStatus status_of(const HeldRecord& record) const { return revisions_.status_of(record.terms); }
  // Returns since when the patient has had a record left out of emergencies.
  [[nodiscard]] std::optional<Time> excluded_since(const HeldRecord& record) const;
  [[nodiscard]] bool is_excluded(const HeldRecord& record) const { return excluded_since(record).has_value(); }

  // Lists what an emergency may read, with tokens that are bound to this keyslot. Nothing in it tells of what is excluded.
  [[nodiscard]] EmergencyList emergency_list(const Bytes32& slot) const;

 private:
  Identity hospital_;
  std::vector<HeldRecord> records_;  // by place
  Revisions revisions_;
  std::map<Bytes32, Time> excluded_;
};

// Returns the statuses of those records that this doctor wrote, or has asked for by the access log. Anybody else gets
// none, as for a patient who was never here (R22).
[[nodiscard]] std::vector<StatedStatus> statuses_for(const WriteSet& step, const Identity& hospital, const Identity& doctor,
                                                     const AskStatuses& ask);
// Returns which of the grants are revoked, and which records are erased of those that this doctor has read or written.
[[nodiscard]] EndedRights ended_rights(const WriteSet& step, const Identity& hospital, const Identity& doctor, const AskEnded& ask);
// Has everybody who asked for this record told that it was corrected or withdrawn.
void notify_readers(WriteSet& step, const Identity& hospital, const TransactionHash& htxm);

// Returns the keyslot among `slots` under which the proof was made. Errors: Reject::emergency_marks.
[[nodiscard]] Checked<Bytes32> slot_of_proof(const Visit& visit, std::span<const Bytes32> slots, const EmergencyRequest& request,
                                             const Bytes32& proof);
// Logs that the list was given, unless this opening is in the log already. A list is no guess at a scan, so R21 does not count it.
std::optional<LogEntry> record_listing(WriteSet& step, const EmergencyRequest& request, Time now);

// Keeps a choice unless there is a later one. REQUIRES: the patient's signature was verified. Errors: Reject::too_long.
[[nodiscard]] Checked<void> set_exclusion(WriteSet& step, const Identity& patient, const Exclusion& exclusion);
[[nodiscard]] std::vector<Exclusion> exclusions_of(const WriteSet& step, const Identity& patient);

[[nodiscard]] History history_of(const WriteSet& step, const Identity& patient, const AskHistory& ask);
// Returns what there is to tell a patient about a record or a dispute; nothing if it is not that patient's.
[[nodiscard]] std::vector<Notice> notices_about(const WriteSet& step, const Identity& patient, const TransactionHash& subject);

}  // namespace caduceus::roles
