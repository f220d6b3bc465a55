// Tests a guess against every distance that is near enough, by k holders in two rounds (docs/protocol.md,
// "The comparison"). The doctor gets x·C at the true distance, and random points at all others.
//
// This file has the arithmetic and the doctor's side. A holder answers through vault_holder.h only.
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

  static auto fields(auto& self) { return std::tie(self.holder, self.points, self.proof); }
};
using Blindings = List<Blinding, most_holders, 1>;

struct OpeningPart {
  HolderNumber holder = 1;
  EncodedRow points;  // λ·x_j·(A_d + C + T) − r_d·(W − v_d·P1)
  LinearProof<3> proof;

  static auto fields(auto& self) { return std::tie(self.holder, self.points, self.proof); }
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
  [[nodiscard]] std::pair<Blinding, Row> blind(const KeyShare& share, const SecretScalars& factors, Rng& rng) const;
  // Errors: Reject::holder_unknown, blinding_proof; as G1::decode().
  [[nodiscard]] Checked<Row> verify(const Blinding& blinding) const;

  // Returns a holder's second message. REQUIRES: the holder's row is that of the factors, which answer nothing else.
  // Errors: Reject::holder_unknown, holders_too_few.
  [[nodiscard]] Checked<OpeningPart> answer(const KeyShare& share, const SecretScalars& factors, std::span<const Row> blindings,
                                            Rng& rng) const;
  // Errors: Reject::holder_unknown, holders_too_few, opening_share; as G1::decode().
  [[nodiscard]] Checked<Row> verify(const OpeningPart& part, std::span<const Row> blindings) const;

  // Returns VK from the verified parts of all who blinded. Every distance is tried, so the time does not tell the true
  // one. Errors: Reject::holder_unknown, holders_too_few, biometrics_differ.
  [[nodiscard]] Checked<VaultKey> open_vault(const LoadedSlot& slot, const Secret<Scalar>& reply_secret, std::span<const Row> parts) const;
};

}  // namespace caduceus::threshold
