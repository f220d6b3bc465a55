// Keeps a patient's templates and vault key under the holders' key X: the keyslot of version 3 (docs/protocol.md,
// "The slot"). Nothing in a slot confirms a guess of a template.
#pragma once

#include <functional>

#include "core/crypto/vault.h"
#include "core/threshold/proof.h"
#include "core/threshold/scan_kind.h"

namespace caduceus::threshold {

constexpr std::size_t most_templates = 4;
constexpr std::size_t most_positions = most_templates * Template::bits;

// Spread calls work(0) to work(parts − 1), and returns when all are done. The parts may run side by side.
using Spread = std::function<void(std::size_t parts, const std::function<void(std::size_t)>& work)>;
// Runs the parts of a Spread one after the other.
void in_turn(std::size_t parts, const std::function<void(std::size_t)>& work);

using TemplateBits = ByteArray<Template::bits / 8>;
// Masks choose positions, one mask for each finger or eye.
using Masks = List<TemplateBits, most_templates, 1>;

// Returns the chosen positions, ascending. Bit i of template t is position 2,048·t + i.
std::vector<std::size_t> positions_of(std::span<const TemplateBits> masks);
// Returns the secret bit at a position.
unsigned bit_at(std::span<const Template> scans, std::size_t position);

// EncryptedBits has U_i and W_i of a slot.
struct EncryptedBits {
  List<EncodedG1, most_positions> u;
  List<EncodedG1, most_positions> w;

  static auto fields(auto& self, auto visit) { return visit(self.u, self.w); }
};
// Encrypts the bits at these positions. REQUIRES: there is a fresh logarithm for each.
EncryptedBits encrypt_bits(const G1& holders_key, std::span<const Template> scans, std::span<const std::size_t> positions,
                           std::span<const Scalar> logarithms);
// Returns C = logarithm·P1, and VK sealed under x·C.
std::pair<G1, ByteArray<60>> encapsulate(const G1& holders_key, const Identity& patient, const VaultKey& vault, const Scalar& logarithm,
                                         Rng& rng);

struct MatchingSlot {
  std::uint8_t version = 3;
  G1 holders_key;  // X
  Masks usable;
  List<EncodedG1, most_positions> u;  // u_i·P1 for each usable position
  List<EncodedG1, most_positions> w;  // u_i·X + P1 for a bit 0, u_i·X − P1 for a bit 1
  G1 capsule;                         // C
  ByteArray<60> sealed{};             // VK, under a key from x·C
  LinearProof<1> proof;               // of the logarithms of u and C
  Signature signature;                // the patient's

  static auto fields(auto& self, auto visit) {
    return visit(self.version, self.holders_key, self.usable, self.u, self.w, self.capsule, self.sealed, self.proof, self.signature);
  }
  // Errors: Reject::keyslot_version, template_unusable, scan_positions.
  [[nodiscard]] Checked<void> check() const;
  // Returns the hash of the patient's identity and of all that stands before the proof.
  [[nodiscard]] Bytes32 id(const Identity& patient) const;
};

// REQUIRES: there are 1 to most_templates scans. Errors: Reject::template_unusable.
[[nodiscard]] Checked<MatchingSlot> make_slot(const G1& ppub, const SigningKey& patient, const G1& holders_key, const VaultKey& vault,
                                              std::span<const Template> scans, Rng& rng);

// LoadedSlot is a slot that has been verified and decoded. Loading is the costliest step of an opening, and needs no
// scan: a holder loads while the doctor does.
struct LoadedSlot {
  Bytes32 hash{};  // H(slot), which the caller compares with MED's
  Identity patient;
  G1 holders_key;
  Masks usable;
  std::vector<G1> u;
  std::vector<G1> w;
  G1 capsule;
  ByteArray<60> sealed{};
  LockName lock{};  // that `usable`, `u` and `w` are of

  // Returns VK if the point is x·C. Errors: Reject::sealed_invalid.
  [[nodiscard]] Checked<VaultKey> unseal(const G1& point) const;
};

// Errors: as MatchingSlot::check(), a signature's verify() and G1::decode(); Reject::possession_invalid.
[[nodiscard]] Checked<LoadedSlot> load_slot(const G1& ppub, const VerificationKey& patient, const MatchingSlot& slot,
                                            const Spread& spread = in_turn);
// Loads a slot without verifying it again. REQUIRES: load_slot() has accepted it as this patient's.
[[nodiscard]] LoadedSlot reload_slot(const Identity& patient, const MatchingSlot& slot);

}  // namespace caduceus::threshold
