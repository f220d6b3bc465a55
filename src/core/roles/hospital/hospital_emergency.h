// Emergency requests at the hospital that is asked (docs/protocol.md §7): as hospital_sharing.h, with SUP's word in place of the patient's.
// An opening gives out her keyslot, and is counted (R21); a reading proves by tokens that her index was opened (R20).
#pragma once

#include "core/roles/access_log.h"
#include "core/roles/hospital/hospital_records.h"

namespace caduceus::roles {

// §10, R21: openings a day at the hospital that is asked.
constexpr std::uint32_t most_openings_of_backer = 3;  // of one patient's index, by one backing hospital
constexpr std::uint32_t most_openings_of_doctor = 10;  // of all patients'
constexpr std::uint64_t day_length = 86'400'000;  // ms

// Names a count of openings: those of a doctor, or those that a hospital backed of one patient's index.
struct OpeningsKey {
  std::uint64_t day = 0;  // since 1970
  Identity by;
  std::optional<Identity> patient;  // none: of all

  static auto fields(auto& self) { return std::tie(self.day, self.by, self.patient); }
};

// Tables 26, 28, 33 and 34. In table 27 stand counts of before R21, which nobody reads.
inline constexpr Table<TransactionHash, EmergencyMemory> emergency_memories{26};  // by htxU
inline constexpr Table<Identity, Keyslot> keyslots{28};
inline constexpr Table<OpeningsKey, std::uint32_t> openings{33};
inline constexpr Table<Identity, RetireTokens> retired_tokens{34};  // by patient, her newest word

struct EmergencyRead {
  EmergencyMemory memory;
  std::optional<Keyslot> keyslot;  // of an opening
  RecordsAsked records;  // of a reading, in the request's order
  TokenForms forms;  // whoever asks MED adds the keyslots
};
// Reads what the request needs, after check_committed(): who has no committed tx_ur learns nothing of the patient (R22).
// Errors: those of check_committed(), keyslot_unknown, keyslot_version (her slot is opened by §13), emergency_limit, and those of
// check_any_is_here().
[[nodiscard]] Checked<EmergencyRead> prepare_emergency(const WriteSet& step, const Identity& self, const EmergencyRequest& request,
                                                       const EmergencyView& view);
// Returns τ_j of the records of a reading, in their order, none for a record that is not here any more. Errors: emergency_marks.
[[nodiscard]] Checked<std::vector<std::optional<SecretKey>>> find_tokens(const EmergencyRead& read, const CommittedEmergency& committed);
// Does what record_sharing() does. Errors: emergency_limit when others opened indexes since prepare_emergency().
[[nodiscard]] Checked<std::optional<LogEntry>> record_emergency(WriteSet& step, const EmergencyRequest& request,
                                                                const EmergencyMemory& before, const EmergencyMemory& to_persist, Time now);

// Checks that doctor and backing hospital have an opening left today (R21). Errors: emergency_limit.
[[nodiscard]] Checked<void> check_openings_left(const WriteSet& step, const EmergencyRequest& request, Time now);
// Takes one of them. Errors: emergency_limit.
[[nodiscard]] Checked<void> count_opening(WriteSet& step, const EmergencyRequest& request, Time now);

// Takes no tokens of this patient any more that are bound to no keyslot (R20). REQUIRES: her signature was verified.
void retire_tokens(WriteSet& step, const RetireTokens& retirement);

}  // namespace caduceus::roles
