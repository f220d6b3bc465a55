// Decides what is new to the patient, which accesses make up one emergency, and what the patient can do about it (docs/protocol.md §7,
// "Review").
#pragma once

#include "core/roles/patient/audit/patient_access_list.h"
#include "core/roles/patient/session/patient_tables.h"

namespace caduceus::roles::patient {

using SeenTable = Table<TransactionHash, bool>;
inline constexpr SeenTable seen_records{patient_table::seen_records};      // by htxM
inline constexpr SeenTable seen_emergencies{patient_table::seen_emergencies};  // by htxU
inline constexpr SeenTable seen_answers{patient_table::seen_answers};      // by the htxU that was disputed
// By an offer's id: the record up to which the patient does not want to share more.
inline constexpr Table<Bytes32, RecordPlace> declined_offers{patient_table::declined_offers};
// One, under 0: for printing, if no hospital registered a name.
inline constexpr Table<Byte, Text<0, 256>> own_names{patient_table::own_names};

// A record stops being new after this long, so that a wallet without marks does not call its whole history new. An
// emergency never does.
inline constexpr std::uint64_t record_news_period = std::uint64_t{90} * 86'400'000;  // ms
[[nodiscard]] bool is_new_record(const WriteSet& step, const HeldRecord& record, Time now);
// Returns the new, current records that were held. Nobody may have explained them, so the app warns before it shows them.
[[nodiscard]] std::vector<HeldRecord> unseen_releases(const WriteSet& step, Time now);

// One doctor's lookups, unlocks and reads within 24 hours of the first.
struct EmergencyGroup {
  std::vector<Access> accesses;  // the oldest first; never empty

  // Returns the request by which the whole is disputed: the first unlock that SUP has, or else any that it has.
  [[nodiscard]] std::optional<TransactionHash> main_request() const;
  [[nodiscard]] std::set<RecordName> records() const;
  // Says whether the patient has seen every access, or has disputed the emergency since.
  [[nodiscard]] bool is_seen(const WriteSet& step) const;
};
// Returns the oldest first. An unlock begins a group of its own, which the patient can report, if its doctor was reported in the 30 days
// before it, or if the patient has made a new keyslot since the group began. REQUIRES: the accesses are in the order of their times.
[[nodiscard]] std::vector<EmergencyGroup> emergency_groups(const WriteSet& step, std::span<const Access> accesses);

// An emergency access that its doctor, or a colleague to whom it is handed over, can still use at a hospital that has no bar against it.
// A new keyslot ends it everywhere (R20).
struct ContinuingEmergency {
  Time until;  // at the latest
  bool is_ending = false;  // The patient has made a new keyslot, which is not final yet.
};
[[nodiscard]] std::optional<ContinuingEmergency> continuing_emergency(const WriteSet& step, const EmergencyGroup& group, Time now);
// Says whether all members have confirmed a bar that ends this emergency. Lifting that bar does not revive it.
[[nodiscard]] bool is_ended_by_bar(const WriteSet& step, const EmergencyGroup& group, std::span<const Identity> members);
// Says whether the patient has an emergency to look at, or one may still be going on. It does not read the audit logs.
[[nodiscard]] bool has_current_emergency(const WriteSet& step, Time now);
// Returns the fingers and scans at which a continuing emergency was unlocked. A new keyslot would carry them over, so a doctor with a copy
// could unlock it again. All emergencies count, because a hand-over does not say which one it came from.
[[nodiscard]] std::vector<threshold::LockName> exposed_locks(const WriteSet& step, std::span<const EmergencyGroup> groups, Time now);

// Returns the hospital that endorsed an undisputed emergency, if the patient can still add it. Until then it can store nothing.
[[nodiscard]] std::optional<Identity> hospital_to_add(const WriteSet& step, const EmergencyGroup& group);

}  // namespace caduceus::roles::patient
