// Decides when a holder takes part in a comparison (docs/protocol.md, "The comparison").
//
// The committed tx_ur fixes the guess, so it buys one guess from all holders together, whatever their disks forget.
// A holder makes the count of attempts and the entry of its access log durable before its Blinding leaves. A
// ComparisonSession never reaches a disk.
#pragma once

#include "core/threshold/comparison.h"

namespace caduceus::threshold {

struct OpeningRequest {
  Guess guess;
  ScanProof proof;

  static auto fields(auto& self) { return std::tie(self.guess, self.proof); }
};

// CommittedOpening is what a holder knows of a committed tx_ur of kind "open".
struct CommittedOpening {
  Identity doctor;
  Bytes32 requested{};         // hUR
  std::uint16_t attempts = 0;  // that this holder has begun under the tx_ur
};

// Returns hUR = H(ID_C, nonce32), where the nonce is the guess's id.
Bytes32 opening_hash(const Identity& patient, const Guess& guess);

// ComparisonSession is a holder's memory between the rounds. The blinding goes to the doctor.
struct ComparisonSession {
  Comparison comparison;
  Blinding blinding;
  Row row;
  OneTimeScalars factors;
};

// Answers the first round, and counts the attempt in `committed`. A tx_ur has as many attempts as there are holders,
// since each other holder can spoil one.
// REQUIRES: caller, licence, age and daily limits are checked as in §7; MED names the slot; `rng` never repeats.
// Errors: Reject::emergency_other_request, emergency_parties, emergency_used; as verify_scan() and Comparison::of().
[[nodiscard]] Checked<ComparisonSession> begin_comparison(const SharedSecret& secret, const KeyShare& share, const LoadedSlot& slot,
                                                          CommittedOpening& committed, const OpeningRequest& request, Rng& rng);

// Answers the second round. The session is used up, whatever the outcome.
// Errors: Reject::nonce_unknown, holder_unknown, holders_too_few, blinding_proof; as G1::decode().
[[nodiscard]] Checked<OpeningPart> finish_comparison(const KeyShare& share, ComparisonSession& session, const Blindings& quorum, Rng& rng);

}  // namespace caduceus::threshold
