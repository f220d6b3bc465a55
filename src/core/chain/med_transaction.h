// Defines MED's transactions (docs/protocol.md §3, §5): records in bundles, patients' calls of contracts, evidence of a
// w that was used twice. They stand here as on chain: without signatures, which a block adds up to one aggregate.
// signed_messages() says what each signature covers.
#pragma once

#include "core/base/codec.h"
#include "core/chain/sup_transaction.h"

namespace caduceus {

// RecordTerms are the terms of tx_mr. Their hash is htxM = H(λ0, ID_DN, ID_HN, hEMR, ts1).
struct RecordTerms {
  static constexpr Byte lambda = 0;

  Identity doctor;  // a pseudonym; the hospital knows the name
  Identity hospital;
  Bytes32 record{};  // hEMR = H(salt ‖ EMR)
  Time written;  // ts1

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.hospital, self.record, self.written); }
  // Reject::transaction_parties.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const RecordTerms&, const RecordTerms&) = default;
};

// RecordLine is what stands on chain of a record. The rest of its terms follows from where the line stands.
struct RecordLine {
  Bytes32 record{};
  Time written;

  static auto fields(auto& self, auto visit) { return visit(self.record, self.written); }
  friend bool operator==(const RecordLine&, const RecordLine&) = default;
};

// RecordGroup has records under one signature of their doctor, who signs the Merkle root over their htxM's, under the
// slot. A single record is a group of one.
struct RecordGroup {
  static constexpr std::size_t most_records = 1U << 16U;

  Identity doctor;
  Slot slot;
  List<RecordLine, most_records, 1> records;

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.slot, self.records); }
  // Reject::transaction_parties.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const RecordGroup&, const RecordGroup&) = default;
};

// Returns the htxM's in the order of the lines.
[[nodiscard]] std::vector<TransactionHash> record_hashes(const Identity& hospital, const RecordGroup& group);
// Returns what the doctor signs.
[[nodiscard]] Bytes32 group_message(const Identity& hospital, const RecordGroup& group);

// Bundle, (T/σ), has the new records of a hospital, of all its patients, in an order that the hospital shuffled. The
// fields of TX_mr itself stand before the groups.
struct Bundle {
  static constexpr std::size_t most_groups = 1U << 16U;

  Identity hospital;
  Time closed;  // ts2
  Slot slot;
  List<RecordGroup, most_groups, 1> groups;

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.closed, self.slot, self.groups); }
  // Reject::transaction_parties.
  [[nodiscard]] Checked<void> check() const;
  [[nodiscard]] std::size_t records() const;
  friend bool operator==(const Bundle&, const Bundle&) = default;
};

// Returns the htxM's of all records, group by group.
[[nodiscard]] std::vector<TransactionHash> record_hashes(const Bundle& bundle);

// BundleHead is what a block commits to of a bundle.
struct BundleHead {
  Identity hospital;
  Bytes32 records{};  // rootM: the Merkle root over the htxM's
  Time closed;
  Slot slot;
  Bytes32 groups{};  // H of the encoded groups

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.records, self.closed, self.slot, self.groups); }
  friend bool operator==(const BundleHead&, const BundleHead&) = default;
};
[[nodiscard]] BundleHead head_of(const Bundle& bundle);
// Returns hTXM = H(λ0, ID_HN, rootM, ts2). The hospital signs this hash, and it names the bundle.
[[nodiscard]] TransactionHash bundle_hash(const BundleHead& head);

// Call is a patient's call of a contract.
struct Call {
  static constexpr std::string_view purpose = "call";
  static constexpr std::size_t most_input = 20'000;

  Identity account;  // on MED
  std::uint64_t number = 0;  // the account's calls count from 0, and none can be left out
  Text<1, 32> contract;
  Blob<0, most_input> input;
  SignatureNonce nonce{};  // makes w unique; call_hash() does not cover it

  static auto fields(auto& self, auto visit) { return visit(self.account, self.number, self.contract, self.input, self.nonce); }
  // Reject::transaction_parties.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const Call&, const Call&) = default;
};
[[nodiscard]] TransactionHash call_hash(const Call& call);
// Returns w = (net, "MED", "call", the account, nonce).
[[nodiscard]] NonceTerms nonce_terms(const NetworkId& net, const Call& call);

// ReuseEvidence shows that an identity signed two messages under one w (R5). That identity is retired.
struct ReuseEvidence {
  Identity signer;
  Blob<1, 1024> w;
  Bytes32 first{};  // the messages, ascending
  Bytes32 second{};
  EncodedSum first_signature;
  EncodedSum second_signature;

  static auto fields(auto& self, auto visit) {
    return visit(self.signer, self.w, self.first, self.second, self.first_signature, self.second_signature);
  }
  // Reject::evidence_order.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const ReuseEvidence&, const ReuseEvidence&) = default;
};

// Return who signed what under which w. In a bundle these are the doctors of the groups in their order, then the
// hospital; in a call it is the account.
[[nodiscard]] std::vector<SignedMessage> signed_messages(const NetworkId& net, const Bundle& bundle);
[[nodiscard]] SignedMessage signed_message(const NetworkId& net, const Call& call);

}  // namespace caduceus
