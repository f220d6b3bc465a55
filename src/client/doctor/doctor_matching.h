// Opens a keyslot of version 3 by having k hospitals compare a scan with it (docs/protocol.md §13).
#pragma once

#include "client/doctor/doctor_reading.h"
#include "core/med/emr_index.h"

namespace caduceus {

// WantedVault is whose vault a doctor wants to open, by what, and why.
struct WantedVault {
  const Identity& patient;
  const Identity& account;  // hers on MED
  const med::SetSlot& slot;
  const std::vector<Template>& scans;
  std::uint16_t reason = 0;
  const PinOptions& pin;
};

struct OpenedVault {
  roles::EmergencyCase opened;  // committed, and without entries
  VaultKey key;
};

// Fetches the slot, has one guess committed, and has it compared. Returns nothing, and asks nothing of SUP, if the slot is
// of an older version. Failure: no hospital gives the slot, the scans are too few or do not fit, the hospital or SUP
// refuses, too few holders take part.
[[nodiscard]] Result<std::optional<OpenedVault>> open_by_matching(DoctorSession& session, const WantedVault& wanted,
                                                                  MatchingReport& report);

// Has a case that was begun backed and committed. It is on disk before.
[[nodiscard]] Result<roles::EmergencyCase> commit_opening(DoctorSession& session, const WantedVault& wanted, const Bytes32& nonce);
// Returns the hash of the patient's key, as her account on SUP has it.
[[nodiscard]] Result<Bytes32> key_hash_of(DoctorSession& session, const WantedVault& wanted);

}  // namespace caduceus
