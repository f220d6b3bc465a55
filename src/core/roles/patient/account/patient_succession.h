// What a wallet takes over from the one whose keys it replaces (docs/protocol.md §4, "Shutting out a device"). Records are
// not among it: their hospitals send them again, under new numbers.
#pragma once

#include <set>

#include "core/roles/patient/audit/earlier_accesses.h"
#include "core/roles/patient/consent/own_links.h"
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

// How far a replacement is, and what the app reminds the patient to make again.
struct KeyReplacement {
  List<Identity, 1024> waiting{};  // hospitals at which the old keys still work
  List<Identity, 1024> moved{};    // that have moved records
  List<Identity, 1024> unread{};   // of those, where the audit log could not be read to its end first
  List<Identity, 1U << 16U> doctors{};  // stored rows have it, and nothing reads it
  bool had_card = false, had_fingers = false;
  Tail<bool> had_links{};

  static auto fields(auto& self, auto visit) {
    return visit(self.waiting, self.moved, self.unread, self.doctors, self.had_card, self.had_fingers, self.had_links);
  }
};
// By the old identity; only on the device that does it.
inline constexpr Table<Identity, KeyReplacement> key_replacements{patient_table::key_replacements};

// What a patient loses with new keys.
struct WhatEnds {
  std::set<AfterNewKeys> endings;  // those of patient_tables.h that concern this patient
  std::vector<Identity> readers;  // whose grants are in force, and the hospitals of such care teams
  std::vector<OwnLink> links;  // that can still be opened
};
[[nodiscard]] WhatEnds what_ends(const WriteSet& old, Time now);

// Copies or converts the old wallet's tables as patient_tables.h declares, stores its access history, and copies the records of hospitals
// that closed without a successor. It can be repeated as the old wallet learns more, and never undoes a later choice of the patient.
// An attempt counts as the first while the new wallet has no row for `before` in key_replacements.
void carry_over(WriteSet& step, const WriteSet& old, const Identity& before, std::span<const EarlierAccess> accesses);

}  // namespace caduceus::roles::patient
