// What a wallet takes over from the one whose keys it replaces (docs/protocol.md §4, "Shutting out a device"). Records are
// not among it: their hospitals send them again, under new numbers.
#pragma once

#include "core/roles/patient/audit/earlier_accesses.h"
#include "core/roles/patient/session/patient_tables.h"

namespace caduceus::roles::patient {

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

// Stores the old wallet's access history, and copies its disputes, bars and exclusions, and the records of hospitals that closed
// without a successor. It can be repeated as the old wallet learns more, and never undoes a later choice of the patient.
void carry_over(WriteSet& step, const WriteSet& old, const Identity& before, std::span<const EarlierAccess> accesses);

}  // namespace caduceus::roles::patient
