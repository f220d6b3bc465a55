// Turns a doctor's scans into an encryption of their agreement with the templates, and proves that every position
// counts once (docs/protocol.md, "The guess").
#pragma once

#include "core/threshold/matching_slot.h"

namespace caduceus::threshold {

// A guess compares at least this many positions of each template.
constexpr std::size_t least_compared = 1024;

// Returns the greatest number of wrong bits that opens: a quarter if all enrolled positions are compared, and a smaller
// part if fewer are, so that leaving positions out is no help to a guesser. REQUIRES: enrolled/2 ≤ compared ≤ enrolled.
std::size_t tolerance(std::size_t compared, std::size_t enrolled);

struct Guess {
  Bytes32 slot{};  // H(slot)
  Identity doctor;
  Masks compared;
  G1 u;          // Σ s_i·U_i + ρ·P1
  G1 w;          // Σ s_i·W_i + ρ·X
  G1 reply_key;  // T = b·P1

  static auto fields(auto& self, auto visit) { return visit(self.slot, self.doctor, self.compared, self.u, self.w, self.reply_key); }
  // Returns gid, of which opening_nonce() makes the nonce32 of the tx_ur that commits this guess.
  [[nodiscard]] Bytes32 id() const;
};

// PendingGuess is what the doctor keeps until the holders have answered.
struct PendingGuess {
  Guess guess;
  SecretScalars signs;          // s_i: 1 for a bit 0, −1 for a bit 1
  Secret<Scalar> randomness;    // ρ
  Secret<Scalar> reply_secret;  // b
};

struct ScanProof {
  G1 cross_term;  // Q1
  Scalar challenge;
  List<Scalar, most_positions> signs;  // f_i
  Scalar randomness;
  Scalar reply_secret;
  Scalar opening;

  static auto fields(auto& self, auto visit) {
    return visit(self.cross_term, self.challenge, self.signs, self.randomness, self.reply_secret, self.opening);
  }
};

// Takes one scan for each template, in their order. The costly proof is made apart, while SUP commits the guess.
// Errors: Reject::scan_positions.
[[nodiscard]] Checked<PendingGuess> make_guess(const LoadedSlot& slot, const Identity& doctor, std::span<const Template> scans, Rng& rng);
// REQUIRES: the guess was made for this slot.
ScanProof prove_scan(const LoadedSlot& slot, const PendingGuess& pending, Rng& rng, const Spread& spread = in_turn);
// Errors: Reject::keyslot_other, scan_positions, scan_proof.
[[nodiscard]] Checked<void> verify_scan(const LoadedSlot& slot, const Guess& guess, const ScanProof& proof, const Spread& spread = in_turn);

}  // namespace caduceus::threshold
