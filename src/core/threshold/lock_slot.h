// Puts several locks around one vault key: the keyslot of version 4 (docs/protocol.md §13, "Kinds and locks"). A lock does
// not depend on the vault key, so a wallet carries it into a new slot without having the scan.
#pragma once

#include "core/threshold/matching_slot.h"

namespace caduceus::threshold {

// Lock is the encrypted template of one finger or card.
struct Lock {
  LockName name;
  EncryptedBits bits;
  LinearProof<1> proof;  // of the logarithms of bits.u

  static auto fields(auto& self, auto visit) { return visit(self.name, self.bits, self.proof); }
  // Errors: Reject::scan_kind, scan_positions.
  [[nodiscard]] Checked<void> check() const;
};

// REQUIRES: the scan is of a finger or a card.
Lock make_lock(const Identity& patient, const G1& holders_key, const Scan& scan, Rng& rng);

struct Locks {
  static constexpr std::size_t most_fingers = 3;

  std::optional<MatchingSlot> of_files;  // only its templates count
  List<Lock, most_fingers + 1> others;  // strictly ascending by name; one card at most

  static auto fields(auto& self, auto visit) { return visit(self.of_files, self.others); }
  // Errors: Reject::scan_kind.
  [[nodiscard]] Checked<void> check() const;
  [[nodiscard]] std::vector<LockName> names() const;
  // Adds a lock, in the place of that of the same finger, or of any card. Errors: Reject::too_long for a finger too many.
  [[nodiscard]] Checked<void> put(Lock lock);
  void remove(const LockName& name);
};

struct LockSlot {
  std::uint8_t version = 4;
  G1 holders_key;  // X
  Locks locks;
  G1 capsule;  // C
  ByteArray<60> sealed{};  // VK, under a key from x·C
  LinearProof<1> proof;  // of the logarithm of C
  Signature signature;  // the patient's

  static auto fields(auto& self, auto visit) {
    return visit(self.version, self.holders_key, self.locks, self.capsule, self.sealed, self.proof, self.signature);
  }
  // Errors: Reject::keyslot_version, keyslot_key.
  [[nodiscard]] Checked<void> check() const;
};

// REQUIRES: the locks are this patient's, under this key. Without any, nothing opens the slot.
LockSlot make_slot(const G1& ppub, const SigningKey& patient, const G1& holders_key, const VaultKey& vault, Locks locks, Rng& rng);

// Verifies all of a slot but its locks. Errors: as a signature's verify(); Reject::possession_invalid.
[[nodiscard]] Checked<void> verify_capsule(const G1& ppub, const VerificationKey& patient, const LockSlot& slot);
// Verifies and decodes one lock. REQUIRES: verify_capsule() has passed. Errors: as check_has() and load_slot().
[[nodiscard]] Checked<LoadedSlot> load_lock(const G1& ppub, const VerificationKey& patient, const LockSlot& slot, const LockName& name,
                                            const Spread& spread = in_turn);
// Decodes a lock. REQUIRES: load_lock() has accepted every lock of the slot. Errors: as check_has().
[[nodiscard]] Checked<LoadedSlot> reload_lock(const Identity& patient, const LockSlot& slot, const LockName& name,
                                              const Spread& spread = in_turn);

}  // namespace caduceus::threshold
