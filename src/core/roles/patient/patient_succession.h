// What a wallet takes over from the one whose keys it replaces (docs/protocol.md §4, "Shutting out a device"). Records are
// not among it: their hospitals send them again, under new numbers.
#pragma once

#include "core/roles/patient/patient_access_list.h"
#include "core/roles/patient/patient_tables.h"

namespace caduceus::roles::patient {

constexpr bool is_known(AccessConcern concern) { return concern <= AccessConcern::after_take_back; }

// An Access under an earlier identity, as that wallet had verified it, or as a hospital's log has it (earlier_logs.h).
struct EarlierAccess {
  Access access{};  // its records and purpose are stored in the next two members
  List<std::pair<Identity, TransactionHash>, 4096> records{};  // with their hospitals
  Text<0, 64> purpose{};
  Identity employer{};
  bool is_signed = false;

  static auto fields(auto& self, auto visit) {
    auto& one = self.access;
    return visit(one.emergency, one.doctor, one.hospital, one.time, one.reason, one.grant, one.htxu, one.is_in_log, one.is_on_sup,
                 one.concern, one.lock, one.is_lookup, self.records, self.purpose, self.employer, self.is_signed);
  }
};
// By that identity and H(value).
inline constexpr Table<std::pair<Identity, Bytes32>, EarlierAccess> earlier_accesses{patient_table::earlier_accesses};

// What the patient had decided about a doctor or care team under earlier keys.
struct EarlierConsent {
  static constexpr std::size_t most_left_out = 32'000;  // fits a row of the replica

  Time offered_until{};  // when it would have ended; zero once the patient has declined to renew it
  List<ByteArray<16>, most_left_out> left_out{};  // the first half of each htxM

  static auto fields(auto& self, auto visit) { return visit(self.offered_until, self.left_out); }
};
inline constexpr Table<Identity, EarlierConsent> earlier_consents{patient_table::earlier_consents};

// How far a replacement is, and what ends with it.
struct KeyReplacement {
  List<Identity, 1024> waiting{};  // hospitals at which the old keys still work
  List<Identity, 1024> moved{};    // that have moved records
  List<Identity, 1024> unread{};   // of those, where the audit log could not be read to its end first
  List<Identity, 1U << 16U> doctors{};  // whose grants were in force, and the hospitals of such care teams
  bool had_card = false, had_fingers = false;

  static auto fields(auto& self, auto visit) {
    return visit(self.waiting, self.moved, self.unread, self.doctors, self.had_card, self.had_fingers);
  }
};
// By the old identity; only on the device that does it.
inline constexpr Table<Identity, KeyReplacement> key_replacements{patient_table::key_replacements};

// Adds the grants and emergency locks that end if this wallet's keys are replaced.
void note_what_ends(KeyReplacement& replacement, const WriteSet& old, Time now);

[[nodiscard]] EarlierAccess as_earlier(const WriteSet& old, const Access& access, const Identity& employer, bool is_signed);
// Stores the old wallet's access history, and copies its disputes, its exclusions, and the records of hospitals that closed
// without a successor. It can be repeated as the old wallet learns more, and never undoes a later choice of the patient.
void carry_over(WriteSet& step, const WriteSet& old, const Identity& before, std::span<const EarlierAccess> accesses);
// Lists the stored accesses, with the numbers that their records have now: 0.0 for one that the wallet does not have.
[[nodiscard]] std::vector<EarlierAccess> earlier_accesses_of(const WriteSet& step);

}  // namespace caduceus::roles::patient
