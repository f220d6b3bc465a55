// Defines the replicas of SUP as signers (docs/protocol.md §3, §8). Each signs statements of its own, and the parts of
// several add up to one signature. list_committee.h has the committee of a small consortium, bls_committee.h that of a
// large or an old one; the simulator has a cheap stand-in, which most of its seeds use.
#pragma once

#include <span>
#include <vector>

#include "core/base/result.h"
#include "core/crypto/ed25519.h"
#include "core/crypto/multi_signature.h"

namespace caduceus {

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
  virtual ~Committee() = default;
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

  // f = ⌊(n−1)/3⌋ members may lie, and q = n − f are a quorum.
  [[nodiscard]] std::size_t faults() const { return (size() - 1U) / 3; }
  [[nodiscard]] std::size_t quorum() const { return size() - faults(); }
};

// CommitteeKey is one member's secret key.
class CommitteeKey {
 public:
  virtual ~CommitteeKey() = default;
  [[nodiscard]] virtual SignaturePart sign(ByteView statement) const = 0;
};

}  // namespace caduceus
