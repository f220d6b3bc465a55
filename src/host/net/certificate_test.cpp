// Tests certificates: those that the authority issues, and members' own.
#include "host/net/certificate.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

#include <future>

#include "host/net/client.h"
#include "host/net/openssl.h"
#include "test/net_world.h"
#include "test/own_certificates.h"

namespace caduceus {
namespace {

constexpr Validity valid{Time(1'700'000'000'000), Time(1'900'000'000'000)};
const Identity lee{Role::doctor, {"dr-lee.h1"}, 1};

Bytes request() { return *certificate_request(make_tls_key()); }

TEST(certificate, names_exactly_the_identity_it_was_issued_for) {
  const TlsAuthority authority = make_tls_authority(valid);
  for (const Subject& subject : {Subject(Pkg{}), Subject(lee), Subject(Identity{Role::patient_med, {std::string(64, 'a')}, UINT32_MAX}),
                                 Subject(Identity{Role::hospital, {"h1"}, 2})}) {
    const auto certificate = issue_certificate(authority, request(), subject, valid);
    ASSERT_TRUE(certificate);
    EXPECT_EQ(subject_of(*certificate), subject);
  }
}

TEST(certificate, names_have_one_text) {
  EXPECT_EQ(certificate_name(lee), "caduceus:doctor:dr-lee.h1:1");
  EXPECT_EQ(parse_certificate_name("caduceus:pkg"), Subject(Pkg{}));
  EXPECT_EQ(parse_certificate_name("caduceus:doctor:dr-lee.h1:1"), Subject(lee));
  for (const std::string text : {"",
                                 "caduceus",
                                 "caduceus:",
                                 "caduceus:pkg:",
                                 "pkg",
                                 "caduceus:pkg:x:1",
                                 "caduceus:doctor:dr-lee.h1",
                                 "caduceus:doctor:dr-lee.h1:",
                                 "caduceus:doctor:dr-lee.h1:0",
                                 "caduceus:doctor:dr-lee.h1:01",
                                 "caduceus:doctor:dr-lee.h1:+1",
                                 "caduceus:doctor:dr-lee.h1:1 ",
                                 "caduceus:doctor:dr-lee.h1:4294967296",
                                 "caduceus:doctor::1",
                                 "caduceus:doctor:Lee:1",
                                 "caduceus:Doctor:lee:1",
                                 "caduceus:nurse:lee:1",
                                 "caduceus:unknown:lee:1",
                                 "Caduceus:doctor:lee:1",
                                 "caduceus:doctor:a:b:1",
                                 "http://doctor:lee:1"}) {
    EXPECT_EQ(parse_certificate_name(text), tl::unexpected(Reject::certificate_name)) << text;
  }
  EXPECT_FALSE(parse_certificate_name("caduceus:doctor:" + std::string(65, 'a') + ":1"));
  EXPECT_FALSE(parse_certificate_name(std::string_view("caduceus:doctor:lee\0:1", 22)));
}

TEST(certificate, is_refused_when_it_is_none_or_names_nobody) {
  const TlsAuthority authority = make_tls_authority(valid);
  EXPECT_EQ(subject_of({}), tl::unexpected(Reject::certificate_encoding));
  EXPECT_EQ(subject_of(Bytes(5000)), tl::unexpected(Reject::certificate_encoding));
  EXPECT_EQ(subject_of(authority.certificate), tl::unexpected(Reject::certificate_name));
  Bytes longer = *issue_certificate(authority, request(), lee, valid);
  longer.push_back(0);
  EXPECT_EQ(subject_of(longer), tl::unexpected(Reject::certificate_encoding));
}

TEST(certificate, with_two_names_is_refused) {
  for (const char* names : {"URI:caduceus:doctor:a:1,URI:caduceus:doctor:b:1", "DNS:caduceus:doctor:a:1"}) {
    const openssl::Certificate certificate(X509_new());
    X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, names);
    ASSERT_NE(extension, nullptr);
    X509_set_version(certificate.get(), X509_VERSION_3);
    ASN1_TIME_set(X509_getm_notBefore(certificate.get()), 0);
    ASN1_TIME_set(X509_getm_notAfter(certificate.get()), 0);
    X509_add_ext(certificate.get(), extension, -1);
    X509_EXTENSION_free(extension);
    const openssl::Key key(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
    X509_set_pubkey(certificate.get(), key.get());
    X509_sign(certificate.get(), key.get(), nullptr);
    Bytes der(4096);
    unsigned char* end = der.data();
    der.resize(static_cast<std::size_t>(i2d_X509(certificate.get(), &end)));
    EXPECT_EQ(subject_of(der), tl::unexpected(Reject::certificate_name)) << names;
  }
}

TEST(certificate, is_not_issued_for_a_request_that_its_key_did_not_sign) {
  const TlsAuthority authority = make_tls_authority(valid);
  Bytes changed = request();
  changed.back() ^= 1;
  EXPECT_EQ(issue_certificate(authority, changed, lee, valid), tl::unexpected(Reject::certificate_request));
  EXPECT_EQ(issue_certificate(authority, {}, lee, valid), tl::unexpected(Reject::certificate_request));
  Bytes longer = request();
  longer.push_back(0);
  EXPECT_EQ(issue_certificate(authority, longer, lee, valid), tl::unexpected(Reject::certificate_request));

  const openssl::Key p256(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  const openssl::Request other(X509_REQ_new());
  X509_REQ_set_pubkey(other.get(), p256.get());
  ASSERT_GT(X509_REQ_sign(other.get(), p256.get(), EVP_sha256()), 0);
  Bytes der(4096);
  unsigned char* end = der.data();
  der.resize(static_cast<std::size_t>(i2d_X509_REQ(other.get(), &end)));
  EXPECT_EQ(issue_certificate(authority, der, lee, valid), tl::unexpected(Reject::certificate_request));
  EXPECT_FALSE(certificate_request(SecretBytes(as_bytes("no key"))));
}

TEST(certificate, has_another_fingerprint_each_time) {
  const TlsAuthority authority = make_tls_authority(valid);
  const Bytes asked = request();
  EXPECT_NE(fingerprint(*issue_certificate(authority, asked, lee, valid)), fingerprint(*issue_certificate(authority, asked, lee, valid)));
  EXPECT_EQ(to_hex(fingerprint(as_bytes("abc"))), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
}

// Tests members' own certificates over TLS, beside those that the authority issued.
class tls_with_own : public testing::Test, public test::OwnCertificates {
 protected:
  TlsCredentials own(const Identity& who, const Validity& validity = valid) {
    Made made = make(key_of(who), validity);
    return {std::move(made.key), std::move(made.certificate), trust};
  }
  TlsCredentials issued(const Identity& who) {
    TlsCredentials made = test::enrol(world.authority, who);
    made.trust = trust;
    return made;
  }
  std::unique_ptr<TlsTransport> serve(const TlsCredentials& self) {
    TlsTransportOptions options = world.options(h2, {h1});
    options.admits = test::anybody;
    options.credentials = self.copy();
    return world.start(std::move(options), events);
  }
  // Returns why the client does not get its connection, or nothing.
  std::string connect(const TlsTransport& node, ClientOptions options) {
    options.address = "127.0.0.1:" + std::to_string(node.port());
    auto done = std::async(std::launch::async, [&] { return Client::connect(options, std::chrono::seconds(30)); });
    EXPECT_TRUE(world.run_until([&] { return done.wait_for(std::chrono::seconds(0)) == std::future_status::ready; }));
    const auto made = done.get();
    return made ? "" : made.error().message;
  }
  // Shows a certificate that no program of ours would show, perhaps with its issuer's, and expects this refusal.
  void expect_refused(const SecretBytes& key, ByteView certificate, std::string_view why, ByteView issuer = {}) {
    events = {};
    const auto node = serve(issued(h2));
    TlsContext context = *TlsContext::make(nullptr);
    ASSERT_EQ(SSL_CTX_use_certificate(context.get(), openssl::parse_certificate(certificate).get()), 1);
    ASSERT_EQ(SSL_CTX_use_PrivateKey(context.get(), openssl::parse_key(key.expose()).get()), 1);
    if (!issuer.empty()) SSL_CTX_add1_chain_cert(context.get(), openssl::parse_certificate(issuer).get());
    test::TlsProbe probe(node->port(), std::move(context), Purpose::client);
    EXPECT_TRUE(world.run_until([&] { return probe.pump(), !events.troubles.empty() || !events.ups.empty(); }));
    EXPECT_TRUE(events.heard_of("its certificate: " + std::string(why))) << testing::PrintToString(events.troubles);
    EXPECT_TRUE(events.ups.empty());
  }

  test::TlsWorld world;
  test::Recorder events;
  const Trust trust{world.authority.certificate, ppub()};
  const Identity h1 = test::hospital(1), h2 = test::hospital(2);
};

TEST_F(tls_with_own, peers_meet_whichever_kind_each_has) {
  for (const auto& [dials, listens] : {std::array{own(h1), issued(h2)}, {issued(h1), own(h2)}, {own(h1), own(h2)}}) {
    events = {};
    const auto node = serve(listens);
    world.ports[h2] = node->port();
    TlsTransportOptions options = world.options(h1, {h2});
    options.credentials = dials.copy();
    test::Recorder its_events;
    const auto other = world.start(std::move(options), its_events);
    ASSERT_TRUE(world.run_until([&] { return !events.ups.empty() && !its_events.ups.empty(); }));
    EXPECT_EQ(events.ups[0].second, Caller(h1));
    EXPECT_EQ(its_events.ups[0].second, Caller(h2));
    world.ports.clear();
  }
}

TEST_F(tls_with_own, a_client_knows_the_server_by_name_or_by_fingerprint) {
  const TlsCredentials server = own(h2);
  const auto node = serve(server);
  EXPECT_EQ(connect(*node, {"", issued(test::doctor(1)), Subject(h2)}), "");
  EXPECT_EQ(connect(*node, {"", own(test::doctor(2)), Subject(h2)}), "");
  EXPECT_EQ(connect(*node, {"", std::nullopt, Subject(h2), 100, trust}), "");
  EXPECT_EQ(connect(*node, {"", std::nullopt, fingerprint(server.certificate)}), "");
  EXPECT_THAT(connect(*node, {"", std::nullopt, Subject(h1), 100, trust}), testing::HasSubstr("belongs to caduceus:hospital:h2:1"));
  EXPECT_THAT(connect(*node, {"", std::nullopt, Subject(h2), 100, {trust.authority, OwnCertificates(2).ppub()}}),
              testing::HasSubstr(std::string(explain(Reject::certificate_signature))));
}

TEST_F(tls_with_own, a_bad_one_is_refused_by_name_and_its_owner_does_not_start) {
  EXPECT_TRUE(check(own(h1)));
  for (Bad& bad : bad_ones()) {
    SCOPED_TRACE(bad.what);
    expect_refused(bad.made.key, bad.made.certificate, explain(bad.why));
    EXPECT_EQ(check({std::move(bad.made.key), bad.made.certificate, trust}).error().reason, name(bad.why));
  }
  EXPECT_THAT(check({tls_key(), own(h1).certificate, trust}).error().message, testing::HasSubstr("does not match the key"));
}

TEST_F(tls_with_own, one_that_is_out_of_its_time_is_refused) {
  const TlsCredentials old = own(h1, {valid.from, valid.from + 1000}), early = own(h1, {valid.until, valid.until + 1000});
  expect_refused(old.key, old.certificate, "certificate has expired");
  expect_refused(early.key, early.certificate, "certificate is not yet valid");
}

TEST_F(tls_with_own, a_member_issues_no_certificates) {
  const TlsCredentials member = own(h1);
  const TlsCredentials other = test::enrol({SecretBytes(member.key.expose()), member.certificate}, test::doctor(1));
  const openssl::Certificate made = openssl::parse_certificate(other.certificate), issuer = openssl::parse_certificate(member.certificate);
  expect_refused(other.key, other.certificate, "", member.certificate);
  X509_set_issuer_name(made.get(), X509_get_subject_name(issuer.get()));
  ASSERT_GT(X509_sign(made.get(), openssl::parse_key(member.key.expose()).get(), nullptr), 0);
  Bytes der(static_cast<std::size_t>(i2d_X509(made.get(), nullptr)));
  unsigned char* end = der.data();
  i2d_X509(made.get(), &end);
  expect_refused(other.key, der, explain(Reject::certificate_signature), member.certificate);
}

TEST_F(tls_with_own, openssl_reads_it_as_it_is_meant) {
  const TlsCredentials member = own(h1);
  const openssl::Certificate read = openssl::parse_certificate(member.certificate);
  EXPECT_EQ(subject_of(member.certificate), Subject(h1));
  EXPECT_EQ(X509_self_signed(read.get(), 1), 1);
  EXPECT_EQ(X509_check_ca(read.get()), 0);
  EXPECT_EQ(X509_get_key_usage(read.get()), KU_DIGITAL_SIGNATURE);
  EXPECT_EQ(X509_get_extended_key_usage(read.get()), XKU_SSL_SERVER | XKU_SSL_CLIENT);
  EXPECT_EQ(ASN1_TIME_cmp_time_t(X509_get0_notBefore(read.get()), 1'000'000'000), 0);
  EXPECT_EQ(ASN1_TIME_cmp_time_t(X509_get0_notAfter(read.get()), 4'000'000'000), 0);
}

}  // namespace

}  // namespace caduceus
