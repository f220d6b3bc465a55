// Issues a newcomer's keys by k holders in two rounds (docs/protocol.md, "Enrolment by k holders"). The keys are those
// of §2, and no holder sees them.
//
// A holder writes nothing to its disk. The admission is committed before the first round, and nonces live in memory.
#pragma once

#include "core/threshold/proof.h"
#include "core/threshold/shared_secret.h"

namespace caduceus::threshold {

// Issuers is what everybody knows of those who issue. REQUIRES: the four secrets have the same holders and threshold.
struct Issuers {
  Bytes32 net{};
  SystemParameters parameters;
  G2 accounts_key;
  IssuingSecrets secrets;
};

// IssuingShares are one holder's shares, in the order of SecretName.
using IssuingShares = std::array<KeyShare, 4>;

// Admission gives an identity to whoever knows the logarithm of the commitment.
struct Admission {
  Identity identity;
  G1 commitment;     // L_U1
  Identity account;  // a patient's account on MED; for anybody else the hospital that the account on SUP names

  static auto fields(auto& self, auto visit) { return visit(self.identity, self.commitment, self.account); }
  // Errors: Reject::transaction_parties.
  [[nodiscard]] Checked<void> check() const;
  // Return what SUP shows of it: whom it is for, which for a patient is her account, and its hash.
  [[nodiscard]] const Identity& subject() const { return identity.role == Role::patient ? account : identity; }
  [[nodiscard]] Bytes32 seal() const { return digest("admission", *this); }
};

struct NonceCommitment {
  HolderNumber holder = 1;
  G1 hiding;   // D
  G1 binding;  // E

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.hiding, self.binding); }
  friend bool operator==(const NonceCommitment&, const NonceCommitment&) = default;
};
using NonceCommitments = List<NonceCommitment, most_holders, 1>;

struct KeyPart {
  HolderNumber holder = 1;
  SealedTo sealed;  // to L_U1

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.sealed); }
};

// IssuingSession is a holder's memory between the rounds. The commitment goes to the newcomer.
struct IssuingSession {
  Admission admission;
  NonceCommitment commitment;
  OneTimeScalars nonces;
};

// Answers the first round. REQUIRES: SUP has committed the admission as the only one of its identity; the caller has
// derived a patient's account itself; `rng` never repeats.
// Errors: Reject::transaction_parties, token_identity, token_used, registration_proof.
[[nodiscard]] Checked<IssuingSession> begin_issuing(const Issuers& issuers, const IssuingShares& shares, const Admission& committed,
                                                    const RegistrationRequest& request, Rng& rng);

// Answers the second round. The session is used up, whatever the outcome.
// Errors: Reject::nonce_unknown, holder_unknown, holders_too_few, point_is_identity.
[[nodiscard]] Checked<KeyPart> issue_part(const Issuers& issuers, const IssuingShares& shares, IssuingSession& session,
                                          const NonceCommitments& quorum, Rng& rng);

struct MemberKeys {
  IdentityKeys keys;
  G1 account_signature;                     // the pkg_signature of the member's tx_reg
  std::optional<AggregateKey> account_key;  // of a patient's account on MED
};

// Adds up the parts, in the order of the quorum, and checks the sum by accept_keys(). After Reject::key_part_invalid,
// check_key_part() finds whom to leave out. Errors: also Reject::holder_unknown, holders_too_few, point_is_identity.
[[nodiscard]] Checked<MemberKeys> combine_key_parts(const Issuers& issuers, const Admission& admission, const PendingRegistration& pending,
                                                    const NonceCommitments& quorum, std::span<const KeyPart> parts);

// Errors: Reject::key_part_invalid, holder_unknown, holders_too_few, point_is_identity.
[[nodiscard]] Checked<void> check_key_part(const Issuers& issuers, const Admission& admission, const PendingRegistration& pending,
                                           const NonceCommitments& quorum, const KeyPart& part);

}  // namespace caduceus::threshold
