// Tests members' own certificates over TLS, beside those that the authority issued.
#include "test/own_certificates.h"

#include <gmock/gmock.h>

#include <future>

#include "host/net/client.h"
#include "test/net_world.h"
#include "test/tls_probe.h"

namespace caduceus {
namespace {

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
  EXPECT_THAT(connect(*node, {"", std::nullopt, Subject(h1), 100, trust}), testing::HasSubstr("is of caduceus:hospital:h2:1"));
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
  EXPECT_THAT(check({tls_key(), own(h1).certificate, trust}).error().message, testing::HasSubstr("for another key"));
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
