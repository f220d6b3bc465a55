// Runs the protocols of docs/protocol.md §12 and §13 among honest parties, and keeps every message and secret. Unit
// tests, vectors, the fuzzer and the job that follows secrets start from these runs.
#pragma once

#include "core/crypto/multi_signature.h"
#include "core/threshold/comparison.h"
#include "core/threshold/dealing.h"
#include "core/threshold/issuing.h"
#include "core/threshold/lock_slot.h"

namespace caduceus::threshold {

using Numbers = std::vector<HolderNumber>;

inline Identity hospital_at(HolderNumber number) { return {Role::hospital, {"h" + std::to_string(number)}, 1}; }
inline const Identity the_doctor{Role::doctor, {"dr-lee"}, 1};
inline const Identity the_patient{Role::patient, {"ann"}, 1};
inline const Identity her_account{Role::patient_med, {"0a11"}, 1};

// RoundSetup has the terms of a round for k of n, and the recipients' keys.
struct RoundSetup {
  DealTerms terms;
  std::vector<RoundKey> keys;

  RoundSetup(const std::optional<SharedSecret>& previous, HolderNumber k, HolderNumber n, Rng& rng);
};

struct Held {
  SharedSecret secret;
  std::vector<KeyShare> shares;

  [[nodiscard]] const KeyShare& of(HolderNumber holder) const { return shares[holder - 1U]; }
  // Returns what these holders get by interpolating their shares.
  [[nodiscard]] Scalar pooled(const Numbers& holders) const;
};

// Dealt is a whole round. Without a previous sharing it draws the vault's key.
struct Dealt : RoundSetup, Held {
  std::vector<Deal> deals;

  Dealt(const Held* previous, const Numbers& dealers, HolderNumber k, HolderNumber n, Rng& rng);
};

// HandedOver is an authority that has dealt its four secrets to k of n hospitals.
struct HandedOver {
  MasterSecrets master;
  Issuers issuers;
  std::vector<Dealt> dealt;

  HandedOver(HolderNumber k, HolderNumber n, Rng& rng);
  [[nodiscard]] IssuingShares shares(HolderNumber holder) const;
};

// Newcomer has been through the first round of an enrolment.
struct Newcomer {
  PendingRegistration pending;
  Admission admission;
  std::vector<IssuingSession> sessions;
  NonceCommitments quorum;
  std::vector<KeyPart> parts;

  Newcomer(const HandedOver& world, const Identity& identity, const Identity& account, const Numbers& holders, Rng& rng);
  // Runs the second round.
  MemberKeys finish(const HandedOver& world, Rng& rng);
};

// Returns a random template whose first `usable` bits can be read. REQUIRES: 8 divides `usable`.
Template random_template(std::size_t usable, Rng& rng);
// Returns a scan of the template's first `usable` bits, of which the first `wrong` are inverted.
Template rescanned(const Template& enrolled, std::size_t usable, std::size_t wrong);

// Vaulted is a patient with a slot under the key of 2 of 4 hospitals.
struct Vaulted {
  HandedOver world;
  Newcomer newcomer;
  MemberKeys patient;
  Dealt holders;
  VaultKey vault;
  std::vector<Template> templates;
  MatchingSlot slot;
  LoadedSlot loaded;

  Vaulted(std::size_t fingers, std::size_t usable, Rng& rng);
  [[nodiscard]] Checked<LoadedSlot> load(const MatchingSlot& other) const;
  // Returns a guess by the fewest positions that are allowed, which is the quickest to compare.
  [[nodiscard]] PendingGuess guess(std::size_t wrong, Rng& rng) const;
  // Makes a slot of version 4 around the same vault key, with a lock for each scan beside those that are given.
  [[nodiscard]] LockSlot locked_by(std::initializer_list<const Scan*> scans, Rng& rng, Locks locks = {}) const;
  [[nodiscard]] Checked<LoadedSlot> load(const LockSlot& other, const LockName& lock) const;
};

inline CommittedOpening committed_for(const Guess& guess, const LockName& lock = {}) {
  return {guess.doctor, opening_hash(the_patient, guess, lock), 0};
}

// Compared is a whole opening, with every check.
struct Compared {
  OpeningRequest request;
  Comparison comparison;
  Blindings blindings;
  std::vector<Row> blinded;
  std::vector<OpeningPart> parts;
  std::vector<Row> answered;
  Checked<VaultKey> outcome;

  Compared(const Held& held, const Numbers& holders, const LoadedSlot& slot, const PendingGuess& pending, Rng& rng);
};

}  // namespace caduceus::threshold
