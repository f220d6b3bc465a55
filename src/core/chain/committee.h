// Defines the replicas of SUP as signers (docs/protocol.md §3, §8). Each signs statements of its own, and the parts of
// several add up to one signature. list_committee.h has the committee of a small consortium, bls_committee.h that of a
// large or an old one; the simulator has a cheap stand-in, which most of its seeds use.
#pragma once

#include <span>
#include <vector>

#include "core/base/number.h"
#include "core/base/result.h"
#include "core/crypto/ed25519.h"
#include "core/crypto/multi_signature.h"

namespace caduceus {

// EpochNumber counts the committees from 0, that of genesis (docs/protocol.md §14). Each epoch has views of its own, so
// that every header, vote and certificate names its epoch.
using EpochNumber = std::uint32_t;
constexpr std::uint64_t views_of_an_epoch = 1'000'000'000'000;
constexpr EpochNumber last_epoch = 8191;  // its views still fit a number of JavaScript
constexpr EpochNumber epoch_of(View view) { return static_cast<EpochNumber>(view.value() / views_of_an_epoch); }
// Returns the view of an epoch's QC0. Nobody proposes in it.
constexpr View first_view_of(EpochNumber epoch) { return View(epoch * views_of_an_epoch); }
constexpr bool is_first_of_epoch(View view) { return view.value() % views_of_an_epoch == 0; }

// f = ⌊(n−1)/3⌋ of n members may lie, and q = n − f are a quorum.
constexpr std::size_t quorum_of(std::size_t n) { return n - (n - 1) / 3; }

// SignaturePart is one member's signature, or the sum of several: a point or a list, as the committee has it.
struct SignaturePart {
  static constexpr std::size_t most_listed = 16;

  ByteArray<48> point{};                 // of G1, compressed; it is decoded only where it is verified or added
  std::vector<Ed25519Signature> list{};  // in the order of the signers' places

  friend bool operator==(const SignaturePart&, const SignaturePart&) = default;
};

// A list stands after a byte with its count, with which no compressed point begins.
template <>
struct Codec<SignaturePart> {
  static void write(auto& writer, const SignaturePart& part) {
    if (part.list.empty()) return caduceus::write(writer, part.point);
    caduceus::write(writer, static_cast<Byte>(part.list.size()));
    for (const Ed25519Signature& one : part.list) caduceus::write(writer, one);
  }
  static Checked<void> read(Reader& reader, SignaturePart& part);
};

// SignedStatement is one statement, and all who signed it.
struct SignedStatement {
  Bytes statement;
  SignerSet signers;

  friend bool operator==(const SignedStatement&, const SignedStatement&) = default;
};

// Claims that `sum` is the sum of the signatures of all listed signers on their statements. With one statement and one
// signer, `sum` is that signer's part.
struct Claim {
  std::vector<SignedStatement> statements;  // distinct; each set is of size n
  SignaturePart sum{};

  friend bool operator==(const Claim&, const Claim&) = default;
};

// Committee has every member's public key.
class Committee {
 public:
  explicit Committee(EpochNumber epoch = 0) : epoch_(epoch) {}
  virtual ~Committee() = default;
  [[nodiscard]] EpochNumber epoch() const { return epoch_; }
  [[nodiscard]] virtual std::uint16_t size() const = 0;  // n, at least 1

  // Checks that all claims are true; with BLS for hardly more than one claim costs. Claims whose errors cancel are found
  // out as surely as if each were checked alone (R6, docs/protocol.md §3). Errors: Reject::multi_signature_invalid,
  // point_…; the error does not say which claim is false.
  [[nodiscard]] virtual Checked<void> verify(std::span<const Claim> claims) const = 0;
  // Adds parts up. REQUIRES: `parts` is not empty, and in the order of the signers' places. Errors:
  // Reject::point_is_identity if they cancel, point_…, and multi_signature_invalid for what is no part of a list.
  [[nodiscard]] virtual Checked<SignaturePart> sum(std::span<const SignaturePart> parts) const = 0;

  // Claims that this member signed this statement, and that `part` is its signature.
  [[nodiscard]] Claim part_of(std::size_t place, Bytes statement, const SignaturePart& part) const {
    SignerSet signer(size());
    signer.insert(place);
    return {{{std::move(statement), std::move(signer)}}, part};
  }

  [[nodiscard]] std::size_t faults() const { return size() - quorum(); }
  [[nodiscard]] std::size_t quorum() const { return quorum_of(size()); }

 private:
  EpochNumber epoch_;
};

// CommitteeKey is one member's secret key.
class CommitteeKey {
 public:
  virtual ~CommitteeKey() = default;
  [[nodiscard]] virtual SignaturePart sign(ByteView statement) const = 0;
};

}  // namespace caduceus
