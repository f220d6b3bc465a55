// Reads our certificates (docs/formats.md, "Certificates") and uses their Ed25519 keys without OpenSSL, which a
// browser does not have. It reads these profiles, and is no general reader of X.509.
#pragma once

#include "core/crypto/ed25519.h"

namespace caduceus::door {

struct Certificate {
  std::string name;  // "caduceus:hospital:h1:1"; empty in the authority's own certificate
  Bytes32 key{};
  Time from, until;  // in whole seconds, both included
  Bytes signed_part;
  Ed25519Signature signature{};
  bool is_own = false;  // its issuer is a member, and not the authority (own_certificate.h)
  Bytes word;  // the member's signature in an own certificate

  // Says whether the owner of this certificate signed the message.
  [[nodiscard]] bool verifies(ByteView message, const Ed25519Signature& given) const { return is_signed(key, message, given); }
};

// Reads a certificate, whoever signed it. Errors: Reject::certificate_encoding.
[[nodiscard]] Checked<Certificate> read_certificate(ByteView der);
// Checks that the authority issued the certificate to somebody, and that both are valid now. Errors:
// Reject::session_certificate; certificate_encoding, of the authority's.
[[nodiscard]] Checked<void> check_issued(const Certificate& certificate, ByteView authority, Time now);

// Returns the private key of this seed, in PKCS#8. The functions below REQUIRE such a key (CHECK).
[[nodiscard]] SecretBytes private_key(const SecretKey& seed);
[[nodiscard]] Bytes32 public_key(const SecretBytes& key);
[[nodiscard]] Ed25519Signature sign(const SecretBytes& key, ByteView message);
// Returns the request of PKCS#10 for a certificate of this key.
[[nodiscard]] Bytes request_certificate(const SecretBytes& key);

}  // namespace caduceus::door
