// Makes and checks a member's own certificate (docs/protocol.md §12, "Members' own certificates"): one that nobody
// issued, and in which the member's identity key vouches for the Ed25519 key. Programs and browsers use the same code.
#pragma once

#include "core/crypto/certificateless_signature.h"
#include "core/door/trust.h"
#include "core/door/x509.h"

namespace caduceus {

// Returns the certificate, in DER. validity.from is best a few minutes back, for members whose clocks are slow.
// REQUIRES: make_tls_key() or door::private_key() made the key (CHECK).
[[nodiscard]] Bytes own_certificate(const SecretBytes& tls_key, const G1& ppub, const SigningKey& member, const Validity& validity,
                                    Rng& rng);

namespace door {

// Returns who made an own certificate, and its L. The time is the caller's matter. `ppub` is encoded. Errors:
// Reject::certificate_name if it names no member; certificate_signature if a signature is missing or wrong, or if the
// signed part has any byte that own_certificate() does not write.
[[nodiscard]] Checked<VerificationKey> maker_of(const Certificate& certificate, ByteView ppub);

// Checks a certificate of either kind, and that it is valid now. Errors: as check_issued() and maker_of().
[[nodiscard]] Checked<void> check_trusted(const Certificate& certificate, const Trust& trust, Time now);

}  // namespace door
}  // namespace caduceus
