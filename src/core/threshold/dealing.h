// Deals a secret to holders over a broadcast channel (docs/protocol.md, "Dealing"). One protocol draws the vault's key,
// takes over the authority's secrets, and moves any secret to other holders.
//
// A recipient keeps this order on its disk:
//   1. The round key is durable before its public half leaves.
//   2. The new share is durable before the receipt leaves. The round key is erased then.
//   3. The old share is erased when the round is in force, and not before.
// A dealer keeps nothing. After a restart it deals again, and the first deal that is committed counts.
#pragma once

#include "core/threshold/proof.h"
#include "core/threshold/shared_secret.h"

namespace caduceus::threshold {

struct Recipient {
  Identity hospital;
  G1 round_key;  // serves this round only, since deals stay on the chain for ever

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.round_key); }
};

// RoundKey is a recipient's number and the logarithm of its Recipient::round_key.
using RoundKey = KeyShare;

struct DealTerms {
  Bytes32 net{};
  SecretName name = SecretName::vault;
  std::uint64_t round = 1;
  HolderNumber threshold = 1;  // k
  List<Recipient, most_holders, 1> recipients;
  std::optional<SharedSecret> previous;  // whose holders deal; without it the recipients draw the vault's key

  static auto fields(auto& self, auto visit) {
    return visit(self.net, self.name, self.round, self.threshold, self.recipients, self.previous);
  }
  // Errors: Reject::deal_terms, holder_unknown.
  [[nodiscard]] Checked<void> check() const;
  [[nodiscard]] Bytes32 id() const;
};

struct Deal {
  Bytes32 terms{};
  HolderNumber dealer = 1;
  List<G1, most_holders, 1> commitments;
  G1 ephemeral;
  List<Scalar, most_holders, 1> shares;  // each with its pad added
  LinearProof<1> proof;

  static auto fields(auto& self, auto visit) {
    return visit(self.terms, self.dealer, self.commitments, self.ephemeral, self.shares, self.proof);
  }
  // Returns the hash of all but the proof.
  [[nodiscard]] Bytes32 id() const;
  // Takes the pad off a holder's share; `agreed` is round key·ephemeral. Errors: Reject::holder_unknown, deal_share.
  [[nodiscard]] Checked<Secret<Scalar>> open_share(HolderNumber holder, const G1& agreed) const;
};

struct Complaint {
  HolderNumber dealer = 1;
  HolderNumber holder = 1;
  G1 agreed;
  LinearProof<1> proof;

  static auto fields(auto& self, auto visit) { return visit(self.dealer, self.holder, self.agreed, self.proof); }
};

struct ShareReceipt {
  HolderNumber holder = 1;
  LinearProof<1> proof;

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.proof); }
};

// Deals the dealer's share of the previous sharing. Where the terms have none, `own` is the dealer's round key, and a
// random secret is dealt. REQUIRES: terms.check().
Deal make_deal(const DealTerms& terms, const KeyShare& own, Rng& rng);
// Shows everybody the holder's share in a deal. REQUIRES: a DealRound has accepted the deal.
Complaint make_complaint(const Deal& deal, const RoundKey& key, Rng& rng);
ShareReceipt make_receipt(const DealTerms& terms, const KeyShare& share, Rng& rng);
// Verifies a receipt for the sharing that a round of these terms made. Errors: Reject::holder_unknown, deal_share.
[[nodiscard]] Checked<void> verify_receipt(const DealTerms& terms, const SharedSecret& made, const ShareReceipt& receipt);

// DealRound judges the messages of one round in the order of their commits. It has no secret, so everybody comes to the
// same result; a party that restarts feeds it the same messages again. A message that is refused changes nothing. A
// call outside its phase is refused with Reject::deal_terms.
class DealRound {
 public:
  // REQUIRES: terms.check().
  explicit DealRound(DealTerms terms);

  // Takes a deal, until end_deals(). Errors: Reject::deal_terms, holder_unknown, deal_secret, deal_proof.
  [[nodiscard]] Checked<void> add(const Deal& deal);
  // Takes a deal that add() has accepted under these terms before.
  void add_committed(const Deal& deal) { deals_.push_back(deal); }
  void end_deals() { takes_deals_ = false; }

  // Returns a complaint for each deal whose share for this recipient is wrong.
  [[nodiscard]] std::vector<Complaint> complaints(const RoundKey& key, Rng& rng) const;
  // Drops the deal that is rightly complained of, between end_deals() and end_complaints().
  // Errors: Reject::holder_unknown, complaint_proof, complaint_false.
  [[nodiscard]] Checked<void> add(const Complaint& complaint);
  // Makes the sharing of the deals that are left. Errors: Reject::holders_too_few, point_is_identity.
  [[nodiscard]] Checked<SharedSecret> end_complaints();

  // Returns a recipient's new share. Errors: Reject::holder_unknown; deal_share if the recipient failed to complain.
  [[nodiscard]] Checked<KeyShare> share(const RoundKey& key) const;
  // Errors: Reject::holder_unknown, deal_share.
  [[nodiscard]] Checked<void> add(const ShareReceipt& receipt);
  // Tells whether 2k − 1 holders, or all, have shown that they have their shares.
  [[nodiscard]] bool is_in_force() const;

 private:
  [[nodiscard]] Checked<G1> round_key(HolderNumber holder) const;
  [[nodiscard]] std::vector<Scalar> deal_factors() const;

  DealTerms terms_;
  bool takes_deals_ = true;
  std::vector<Deal> deals_;
  std::optional<SharedSecret> result_;
  std::vector<HolderNumber> confirmed_;
};

}  // namespace caduceus::threshold
