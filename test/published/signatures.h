// Has the signatures as they are published, and the algebra that forges them. They are here for the attacks: the tests
// show that they are correct, as their authors say, and what they fall to.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/crypto/group.h"

namespace caduceus::published {

// ---- The identity-based aggregate signature as the paper publishes it (Gentry and Ramzan, PKC 2006), moved to our
// groups. What it leaves open, ours settles:
//
//   - identities are hashed as ID‖0 and ID‖1 under the tag, and with the master secret, of key agreement, which hashes ID (R2);
//   - S is summed over everything, whatever w it was made under; only T is kept for each w (R4);
//   - a signer may stand under one w more than once, and the w's need not be those of the messages (R4);
//   - signatures are added up as they come (R6).

struct MasterKey {
  Scalar secret;     // s
  G2 public_point;   // s·P2

  static MasterKey random(Rng& rng);
};

struct SignerKey {
  std::string identity;
  G1 k0;  // s·H1(ID‖0)
  G1 k1;  // s·H1(ID‖1)
};

SignerKey extract_signer_key(const MasterKey& master, const std::string& identity);

// s·H1(ID): the key with which ID agrees on keys with others.
G1 extract_agreement_key(const MasterKey& master, const std::string& identity);

struct SignedMessage {
  std::string signer;
  std::string message;
  std::string w;
};

// c = H(m, ID, w).
Scalar challenge(const SignedMessage& message);

// S = ρ·P_w + K0 + c·K1, T = ρ·P2.
struct Signature {
  G1 s;
  G2 t;
};

Signature sign(const SignerKey& key, const SignedMessage& message, Rng& rng);

struct AggregateSignature {
  G1 s;                         // ΣS_i
  std::map<std::string, G2> t;  // w ↦ T_w = ΣT_i
};

// signatures[i] is of messages[i].
AggregateSignature aggregate(std::span<const SignedMessage> messages, std::span<const Signature> signatures);

// e(S, P2) = Π_w e(P_w, T_w) · e(Σ(H1(ID_i‖0) + c_i·H1(ID_i‖1)), s·P2).
[[nodiscard]] bool verify(const G2& public_point, std::span<const SignedMessage> messages, const AggregateSignature& aggregate);
[[nodiscard]] bool verify(const G2& public_point, const SignedMessage& message, const Signature& signature);

// P_w
G1 string_point(const std::string& w);

// ---- BLS multi-signatures as a plain sum, without proofs of possession (Boneh, Lynn and Shacham's signature, added
// up). The tests show that a key made of the others' keys signs in their name; ours refuses the key.

// e(sum, P2) = e(H(message), Σ public keys), H that of our BLS signatures.
[[nodiscard]] bool verify_multi_signature(std::span<const G2> public_keys, ByteView message, const G1& sum);

// ---- What anyone can compute from what anyone can see: the attacks' algebra, turned by the tests on the published
// schemes and on ours alike. No secret but the adversary's own enters here.

// λ1 and λ2 with λ1 + λ2 = 1 and λ1·c1 + λ2·c2 = target; c1 ≠ c2.
struct Combination {
  Scalar first;
  Scalar second;
};
Combination combine_challenges(const Scalar& c1, const Scalar& c2, const Scalar& target);

// Of two signatures of one signer under one w, with challenges c1 and c2, one with the challenge `target` (R4):
//   λ1·S1 + λ2·S2 = (λ1·ρ1 + λ2·ρ2)·P_w + (λ1 + λ2)·K0 + (λ1·c1 + λ2·c2)·K1, and T alike.
// Signature is a pair (S, T).
template <class Signature>
Signature forge_under_one_w(const Signature& one, const Scalar& c1, const Signature& other, const Scalar& c2, const Scalar& target) {
  const auto [first, second] = combine_challenges(c1, c2, target);
  return {first * one.s + second * other.s, first * one.t + second * other.t};
}

// Of two signatures of one signer under different w's the same sum still hides K0 + target·K1, but behind λ1·ρ1·P_w1 + λ2·ρ2·P_w2:
// a signature for whoever lets one S answer for the T's of several w's (R4).
struct SplitForgery {
  G1 s;
  G2 t1;  // under the first signature's w
  G2 t2;  // under the other's
};
template <class Signature>
SplitForgery forge_across_ws(const Signature& one, const Scalar& c1, const Signature& other, const Scalar& c2, const Scalar& target) {
  const auto [first, second] = combine_challenges(c1, c2, target);
  return {first * one.s + second * other.s, first * one.t, second * other.t};
}

// β·P2 − Σ others' keys: the sum of all keys is then β·P2, and β·H(m) is everyone's multi-signature.
G2 rogue_key(const Scalar& beta, std::span<const G2> others);

}  // namespace caduceus::published
