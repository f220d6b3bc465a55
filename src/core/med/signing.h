// Signs what stands on MED, puts it together and verifies it (docs/protocol.md §3 R4–R6, §5, §9). Doctors' groups and a
// hospital's signature become a bundle with one aggregate. A miner adds bundles and calls up to a body. Everybody
// verifies the body as one.
#pragma once

#include "core/chain/med_body.h"
#include "core/crypto/one_time_string.h"

namespace caduceus::med {

// SignedGroup is a doctor's group as it goes to the hospital.
struct SignedGroup {
  RecordGroup group;
  EncodedSum signature;
  static auto fields(auto& self, auto visit) { return visit(self.group, self.signature); }
};

// SignedBundle, (T/σ, σ_agg), is a bundle as it goes to the miners. The aggregate is encoded as in a body.
struct SignedBundle {
  static constexpr std::size_t most_bytes = 4U << 20U;

  Bundle bundle;
  Blob<4, most_bytes> aggregate;
  static auto fields(auto& self, auto visit) { return visit(self.bundle, self.aggregate); }
  friend bool operator==(const SignedBundle&, const SignedBundle&) = default;
};

struct SignedCall {
  Call call;
  EncodedSum signature;
  static auto fields(auto& self, auto visit) { return visit(self.call, self.signature); }
  friend bool operator==(const SignedCall&, const SignedCall&) = default;
};

// Signs a doctor's records for this hospital, under a slot of the doctor's ledger.
[[nodiscard]] SignedGroup sign_group(const Identity& hospital, Identity doctor, std::vector<RecordLine> records, ReservedSlot slot,
                                     const AggregateKey& key, Rng& rng);

// Makes a hospital's bundle of groups, shuffled, under a slot of its own. Groups that have no sum with the ones before
// them are left out, for a later bundle: those of doctors who cancel each other (ρ and −ρ), and a doctor's second one
// under a slot. The first group is never left out. REQUIRES: the groups' signatures hold
// (SignatureVerifier::invalid_groups(), R6). Errors: Reject::point_… for a signature that does not decode.
[[nodiscard]] Checked<SignedBundle> make_bundle(const NetworkId& net, const Identity& hospital, std::vector<SignedGroup> groups,
                                                Time closed, ReservedSlot slot, const AggregateKey& key, Rng& rng);

// Signs a call by a patient's account, and puts a fresh nonce of the account into the call.
[[nodiscard]] SignedCall sign_call(const NetworkId& net, Call call, const AggregateKey& account, Rng& rng);

// Makes a body of what was verified, and adds the aggregates up. What cancels what stands before it is left out, for a
// later block. Errors: as the decoding of signatures.
[[nodiscard]] Checked<MedBody> make_body(const NetworkId& net, std::span<const SignedBundle* const> bundles,
                                         std::span<const SignedCall* const> calls, std::vector<ReuseEvidence> evidence);

// Signed is something whose signatures hold. Only a SignatureVerifier makes one.
template <class T>
class Signed {
 public:
  [[nodiscard]] const T& value() const { return value_; }
  [[nodiscard]] T take() && { return std::move(value_); }

 private:
  friend class SignatureVerifier;
  friend class Mempool;  // for what it puts together of Signed values
  explicit Signed(T value) : value_(std::move(value)) {}
  T value_;
};

// SignatureVerifier has one owner: each thread that verifies has its own.
class SignatureVerifier {
 public:
  SignatureVerifier(const NetworkId& net, const SystemParameters& parameters, std::size_t cached_identities)
      : net_(net), parameters_(parameters), identities_(cached_identities) {}

  // Returns the places of groups for this hospital that are not signed by their doctors.
  [[nodiscard]] std::vector<std::size_t> invalid_groups(const Identity& hospital, std::span<const SignedGroup> groups, Rng& rng);

  // Verify all signatures of one item. Errors: Reject::aggregate_w_order, aggregate_w_set, aggregate_w_reused,
  // aggregate_invalid, point_….
  [[nodiscard]] Checked<Signed<SignedBundle>> verify(SignedBundle bundle, Rng& rng);
  [[nodiscard]] Checked<Signed<SignedCall>> verify(SignedCall call, Rng& rng);
  [[nodiscard]] Checked<Signed<ReuseEvidence>> verify(ReuseEvidence evidence, Rng& rng);
  // Verifies every signature of a body as one batch, its evidence, and that it is the body under this root. Errors: as
  // above; Reject::mblock_transactions if it is not that body, which is not the header's fault; mblock_size.
  [[nodiscard]] Checked<Signed<MedBody>> verify(const Bytes32& transactions, MedBody body, Rng& rng);

 private:
  [[nodiscard]] Checked<void> check(const ReuseEvidence& evidence, Rng& rng);

  NetworkId net_;
  SystemParameters parameters_;
  HashedIdentities identities_;
};

}  // namespace caduceus::med
