// Tests a guess against every distance that is near enough, by k holders in two rounds (docs/protocol.md,
// "The comparison"). The doctor gets x·C at the true distance, and random points at all others.
//
// Comparison has the arithmetic and the doctor's side. A holder answers through begin_comparison() and
// finish_comparison() only. No part of a Spread draws randomness, so the answers do not depend on how it runs them.
#pragma once

#include "core/threshold/guess.h"
#include "core/threshold/shared_secret.h"

namespace caduceus::threshold {

// EncodedRow has a point for each distance from 0 to the tolerance.
using EncodedRow = List<EncodedG1, most_positions / 4 + 1, 1>;

struct Blinding {
  HolderNumber holder = 1;
  EncodedRow points;  // r_d·U
  LinearProof<2> proof;

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.points, self.proof); }
};
using Blindings = List<Blinding, most_holders, 1>;

struct OpeningPart {
  HolderNumber holder = 1;
  EncodedRow points;  // λ·x_j·(A_d + C + T) − r_d·(W − v_d·P1)
  LinearProof<3> proof;

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.points, self.proof); }
};

// Row has the points of a Blinding or an OpeningPart whose proof holds.
struct Row {
  HolderNumber holder = 1;
  std::vector<G1> points;
};

// Comparison is what the doctor and the holders each derive from a guess.
struct Comparison {
  Bytes32 id{};
  SharedSecret secret;
  G1 u;
  G1 w;
  G1 target;                   // C + T
  std::vector<Scalar> scores;  // v_d = compared − 2d

  // REQUIRES: the guess is the caller's own, or has passed verify_scan().
  // Errors: Reject::keyslot_key if the slot is under another key; point_is_identity.
  [[nodiscard]] static Checked<Comparison> of(const SharedSecret& secret, const LoadedSlot& slot, const Guess& guess);

  // Returns a holder's first message, and its points. REQUIRES: there is a fresh factor for each score.
  [[nodiscard]] std::pair<Blinding, Row> blind(const KeyShare& share, const SecretScalars& factors, Rng& rng,
                                               const Spread& spread = in_turn) const;
  // Errors: Reject::holder_unknown, blinding_proof; as G1::decode().
  [[nodiscard]] Checked<Row> verify(const Blinding& blinding) const;

  // Returns a holder's second message. REQUIRES: the holder's row is that of the factors, which answer nothing else.
  // Errors: Reject::holder_unknown, holders_too_few.
  [[nodiscard]] Checked<OpeningPart> answer(const KeyShare& share, const SecretScalars& factors, std::span<const Row> blindings, Rng& rng,
                                            const Spread& spread = in_turn) const;
  // Errors: Reject::holder_unknown, holders_too_few, opening_share; as G1::decode().
  [[nodiscard]] Checked<Row> verify(const OpeningPart& part, std::span<const Row> blindings, const Spread& spread = in_turn) const;

  // Returns VK from the verified parts of all who blinded. Every distance is tried, so the time does not tell the true
  // one. Errors: Reject::holder_unknown, holders_too_few, biometrics_differ.
  [[nodiscard]] Checked<VaultKey> open_vault(const LoadedSlot& slot, const Secret<Scalar>& reply_secret, std::span<const Row> parts) const;
};

struct OpeningRequest {
  Guess guess;
  ScanProof proof;

  static auto fields(auto& self, auto visit) { return visit(self.guess, self.proof); }
};

// CommittedOpening is what a holder knows of a committed tx_ur of kind "open".
struct CommittedOpening {
  Identity doctor;
  Bytes32 requested{};         // hUR
  std::uint16_t attempts = 0;  // that this holder has begun under the tx_ur
};

// Returns hUR = H(ID_C, nonce32), where the nonce is opening_nonce().
Bytes32 opening_hash(const Identity& patient, const Guess& guess, const LockName& lock = {});

// ComparisonSession is a holder's memory between the rounds. The blinding goes to the doctor.
// It never reaches a disk.
struct ComparisonSession {
  Comparison comparison;
  Blinding blinding;
  Row row;
  OneTimeScalars factors;
};

// Decides whether a holder takes part. The committed tx_ur fixes the guess, so it buys one guess from all holders
// together, whatever their disks forget. A holder makes the count of attempts and the entry of its access log durable
// before its Blinding leaves.
//
// Answers the first round, and counts the attempt in `committed`. A tx_ur has as many attempts as there are holders,
// since each other holder can spoil one.
// REQUIRES: caller, licence, age and daily limits are checked as in §7; MED names the slot; `rng` never repeats.
// Errors: Reject::emergency_other_request, emergency_parties, emergency_used; as verify_scan() and Comparison::of().
[[nodiscard]] Checked<ComparisonSession> begin_comparison(const SharedSecret& secret, const KeyShare& share, const LoadedSlot& slot,
                                                          CommittedOpening& committed, const OpeningRequest& request, Rng& rng,
                                                          const Spread& spread = in_turn);

// Answers the second round. The session is used up, whatever the outcome.
// Errors: Reject::nonce_unknown, holder_unknown, holders_too_few, blinding_proof; as G1::decode().
[[nodiscard]] Checked<OpeningPart> finish_comparison(const KeyShare& share, ComparisonSession& session, const Blindings& quorum, Rng& rng,
                                                     const Spread& spread = in_turn);

}  // namespace caduceus::threshold
