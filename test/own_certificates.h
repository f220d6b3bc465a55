// Makes members' own certificates for tests: good ones, and ones that are changed and signed again by their Ed25519 key.
#pragma once

#include "core/base/check.h"
#include "core/crypto/registration.h"
#include "core/door/x509.h"

namespace caduceus::test {

struct OwnCertificates {
  struct Made {
    SecretBytes key;
    Bytes certificate;
  };
  // Bad is a certificate that has to be refused for this reason.
  struct Bad {
    std::string what;
    Made made;
    Reject why;
  };
  static constexpr Validity valid{Time(1'000'000'000'000), Time(4'000'000'000'000)};  // 2001 to 2096

  explicit OwnCertificates(std::uint64_t seed = 1) : rng(seed) {}

  SigningKey key_of(const Identity& who) {
    const PendingRegistration pending = begin_registration(parameters.signing, who, rng);
    return accept_keys(parameters, pending, issue_keys(master, parameters, pending.request, rng).value()).value().signing;
  }
  SecretBytes tls_key() { return door::private_key(SecretKey(rng.bytes<32>())); }
  Made make(const SigningKey& member, const Validity& validity = valid) {
    SecretBytes key = tls_key();
    Bytes certificate = own_certificate(key, parameters.signing, member, validity, rng);
    return {std::move(key), std::move(certificate)};
  }
  [[nodiscard]] Bytes ppub() const { return encode(parameters.signing); }

  // Puts other bytes of the same length in the place of these, and signs the certificate by this key.
  static Made changed(Bytes certificate, ByteView from, ByteView to, SecretBytes key) {
    const auto found = std::ranges::search(certificate, from);
    CHECK(!found.empty() && from.size() == to.size());
    std::ranges::copy(to, found.begin());
    std::ranges::copy(door::sign(key, door::read_certificate(certificate).value().signed_part), certificate.end() - 64);
    return {std::move(key), std::move(certificate)};
  }

  // Returns certificates that are in their time, and whose Ed25519 signature is good.
  std::vector<Bad> bad_ones() {
    const Identity ann{Role::patient, {"ann"}, 1};
    const Made good = make(key_of(ann));
    const door::Certificate read = door::read_certificate(good.certificate).value();
    std::vector<Bad> all;
    const auto change = [&](std::string what, std::string_view from, std::string_view to, Reject why = Reject::certificate_signature) {
      all.push_back({std::move(what), changed(good.certificate, as_bytes(from), as_bytes(to), SecretBytes(good.key.expose())), why});
    };
    SigningKey bo = key_of({Role::patient, {"bo"}, 1});
    bo.identity = ann;
    all.push_back({"another identity's signature", make(bo), Reject::certificate_signature});
    OwnCertificates elsewhere(2);
    all.push_back({"another Ppub", elsewhere.make(elsewhere.key_of(ann)), Reject::certificate_signature});
    SecretBytes swapped = tls_key();
    const Bytes32 its_public = door::public_key(swapped);
    all.push_back({"a swapped key", changed(good.certificate, read.key, its_public, std::move(swapped)), Reject::certificate_signature});
    change("another name", "ann:1", "ann:2");
    change("a longer life", "2096", "2097");
    change("no member's signature", as_text(ByteView(read.signed_part).last(112 + 2 + 8).first(8)), "\x01\x01\x01\x01\x01\x01\x01\x01");
    change("a key that signs certificates", "\x03\x02\x07\x80", "\x03\x02\x02\x84");
    // The ten bytes that the shorter name leaves free become an extension of no meaning.
    change("the PKG's name",
           "\x24\x06\x03\x55\x1d\x11\x01\x01\xff\x04\x1a\x30\x18\x86\x16" "caduceus:patient:ann:1",
           "\x1a\x06\x03\x55\x1d\x11\x01\x01\xff\x04\x10\x30\x0e\x86\x0c" "caduceus:pkg\x30\x08\x06\x03\x2a\x03\x04\x04\x01\x01",
           Reject::certificate_name);
    return all;
  }

  SeededRng rng;
  MasterSecrets master = MasterSecrets::random(rng);
  SystemParameters parameters = SystemParameters::of(master);
};

}  // namespace caduceus::test
