// Makes and reads the PKG's X.509 certificates, whose name is an identity. docs/reference/formats.md, "Certificates", has their
// bytes. core/door/x509.h makes those that need no PKG.
//
//   newcomer                        PKG
//   key = make_tls_key()
//   request = certificate_request(key)   →   issue(authority, request, its identity, …)
//
// Every key is Ed25519. Certificates, requests and authorities are DER. Private keys are PKCS#8 DER, kept in a
// keystore, and never logged.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "core/base/identity.h"
#include "core/base/secret.h"
#include "core/door/trust.h"

namespace caduceus {

// Pkg is the PKG itself, which is no member and has no identity.
struct Pkg {
  friend auto operator<=>(const Pkg&, const Pkg&) = default;
};

// Subject is whom a certificate names.
using Subject = std::variant<Pkg, Identity>;

// Returns the one name in a certificate, as a URI: "caduceus:pkg" or "caduceus:hospital:st-mary:1".
std::string certificate_name(const Subject& subject);
// Reads such a name. Errors: Reject::certificate_name for every text that certificate_name() does not make.
Checked<Subject> parse_certificate_name(std::string_view text);

// TlsAuthority has the PKG's key and its own certificate, which everybody trusts. The same key signs the certificate of
// the PKG's server.
struct TlsAuthority {
  SecretBytes key;
  Bytes certificate;
};

TlsAuthority make_tls_authority(const Validity& validity);
SecretBytes make_tls_key();

// Asks for a certificate for the owner of this key, and proves that the sender is the owner. Failure: make_tls_key()
// did not make the key.
[[nodiscard]] Result<Bytes> certificate_request(const SecretBytes& key);

// Issues a certificate for the key in the request. Nothing else of the request is read: the PKG knows whom it speaks
// to. validity.from is best a few minutes back, for members whose clocks are slow. Errors: Reject::certificate_request
// if the request is none, larger than 4 KiB, for another kind of key, or not signed by its own key.
[[nodiscard]] Checked<Bytes> issue_certificate(const TlsAuthority& authority, ByteView request, const Subject& subject,
                                               const Validity& validity);

// Returns whom a certificate names, whoever signed it. The signature is checked when a connection is made. Errors:
// Reject::certificate_encoding for what is no certificate, or larger than 4 KiB; certificate_name if there is not
// exactly one name, or one that does not parse.
[[nodiscard]] Checked<Subject> subject_of(ByteView certificate);

// CallerKey has the keys under which somebody holds the name in a certificate.
struct CallerKey {
  Bytes32 tls{};  // the certificate's Ed25519 key
  Bytes member;  // the encoded L that signed a member's own certificate; empty if the authority issued it
  bool is_local = false;  // `tls` is the key of the node that was called
};
// Reads them from a certificate that was verified. `local` is the called node's own.
[[nodiscard]] CallerKey caller_key(ByteView certificate, ByteView local);

// Returns the certificate's SHA-256. A newcomer is told it, on paper, of the PKG's server.
Bytes32 fingerprint(ByteView certificate);

// TlsCredentials are what one end of a connection shows, and whom it trusts.
struct TlsCredentials {
  SecretBytes key;
  Bytes certificate;  // for `key`
  Trust trust;

  [[nodiscard]] TlsCredentials copy() const { return {SecretBytes(key.expose()), certificate, trust}; }
};

// Checks that the certificate is for this key, and that the authority issued it or its member made it. Failure: which of
// them does not fit.
[[nodiscard]] Result<void> check(const TlsCredentials& credentials);

}  // namespace caduceus
