// The patient's index of records on MED (docs/protocol.md §5): entries sealed under her vault key VK, and the keyslot in which VK lies
// under her biometrics. Opening either is a local computation: no biometrics, template or key is ever in a transaction.
#pragma once

#include <span>

#include "core/crypto/certificateless_signature.h"
#include "core/crypto/key_agreement.h"
#include "core/crypto/one_time_string.h"
#include "core/crypto/primitives/fuzzy_extractor.h"
#include "core/crypto/primitives/keystore.h"

namespace caduceus {

// Part of the protocol, unlike a keystore's: everybody has to find the same key.
constexpr Argon2Cost index_key_cost{.memory = 65'536, .passes = 3, .lanes = 1};

// Returns a patient's index key (docs/protocol.md §2 R3): her pseudonym on both chains, which whoever has her identity
// computes, and nobody inverts.
// Argon2id(ID_C), the salt is the network. About 0.1 s and 64 MiB.
[[nodiscard]] Bytes32 index_key(const NetworkId& net, const Identity& patient);

// Her account on MED: (pn-med, the index key in hexadecimal, version). CHECK: a patient's identity.
[[nodiscard]] Identity med_account(const NetworkId& net, const Identity& patient);
// Returns Argon2id of the input at the cost of the index key, salted by the network.
[[nodiscard]] Bytes32 slow_hash(const NetworkId& net, ByteView input);

using VaultKey = SecretKey;

struct Keyslot {
  std::uint8_t version = 2;    // of its helpers' code: MessageSymbols
  std::uint8_t kdf = 1;        // HKDF-SHA-256
  std::uint32_t oprf_key = 0;  // always 0, and Y is empty: whoever holds the helpers would find R without it (R26)
  ByteArray<16> helper_id{};
  List<Helper, 10, 1> helpers;  // one a finger or eye; all that were enrolled together are needed
  ByteArray<12> nonce{};
  ByteArray<48> sealed{};  // VK and the tag
  Signature signature;     // the patient's, "keyslot", over what stands before it

  static auto fields(auto& self, auto visit) {
    return visit(self.version, self.kdf, self.oprf_key, self.helper_id, self.helpers, self.nonce, self.sealed, self.signature);
  }
  // Errors: Reject::keyslot_version.
  [[nodiscard]] Checked<void> check() const;
};

// H(slot), which stands on MED.
Bytes32 keyslot_hash(const Keyslot& slot);

// Seals VK under H6(R_1, …, R_m, Y, slot id). REQUIRES: at least one scan was extracted, and all with one code.
[[nodiscard]] Keyslot make_keyslot(const G1& ppub, const SigningKey& patient, const VaultKey& vault, const ByteArray<16>& helper_id,
                                   std::span<const Extracted> extracted, Rng& rng);
// Verifies the patient's signature. Errors: Reject::signature_other_key, signature_invalid, point_is_identity, keyslot_version.
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& patient, const Keyslot& slot);
// Takes one R for each helper, in their order. Errors: Reject::keyslot_key, keyslot_version.
[[nodiscard]] Checked<VaultKey> open_keyslot(const Keyslot& slot, std::span<const SecretKey> extracted);

// EE: what the index says of one record. The first keyword is its date and title.
struct IndexEntry {
  List<Text<1, 64>, 64> keywords;
  Bytes32 htxm{};
  Identity hospital;
  RecordPlace place;
  SecretKey token;  // τ_j

  static auto fields(auto& self, auto visit) { return visit(self.keywords, self.htxm, self.hospital, self.place, self.token); }
};

struct SealedEntry {
  ByteArray<16> id{};
  std::uint32_t version = 1;
  Blob<28, 16'384> sealed;

  static auto fields(auto& self, auto visit) { return visit(self.id, self.version, self.sealed); }
};

// Pads the entry to a multiple of 512 bytes and seals it under a key of its own, bound to its place: moved to another entry, account or version
// it does not open.
[[nodiscard]] SealedEntry seal_entry(const VaultKey& vault, const Bytes32& index_key, const ByteArray<16>& id, std::uint32_t version,
                                     const IndexEntry& entry, Rng& rng);
// Errors: Reject::sealed_invalid, index_entry_padding, and decode()'s.
[[nodiscard]] Checked<IndexEntry> open_entry(const VaultKey& vault, const Bytes32& index_key, const SealedEntry& sealed);
// Returns the key of the entry with this id, which opens no other.
[[nodiscard]] SecretKey entry_key(const VaultKey& vault, const ByteArray<16>& id);
// Does what open_entry() does, with that key.
[[nodiscard]] Checked<IndexEntry> open_entry_with(const SecretKey& key, const Bytes32& index_key, const SealedEntry& sealed);

}  // namespace caduceus
