// Tests what the TLS handshake agrees on. test/compat tries it with released programs that are too old.
#include <gtest/gtest.h>

#include "host/net/tls_connection.h"
#include "host/net/tls_switchboard.h"
#include "test/net_world.h"

namespace caduceus {
namespace {

using test::doctor;
using test::enrol;
using test::hospital;
using test::Recorder;
using test::TcpProbe;
using test::TlsProbe;

class protocol : public testing::Test {
 protected:
  std::unique_ptr<TlsTransport> join_second() { return world.join(hospital(2), {hospital(1)}, second_events); }

  test::TlsWorld world;
  Recorder second_events;
};

TEST_F(protocol, a_client_is_served_under_both_names_of_its_purpose) {
  const auto second = join_second();
  const TlsCredentials client = enrol(world.authority, doctor(1));
  for (const Purpose purpose : {Purpose::client, Purpose::client_1}) {
    const std::size_t before = second_events.ups.size();
    TlsProbe probe(second->port(), &client, purpose);
    ASSERT_TRUE(world.run_until([&] {
      probe.pump();
      return second_events.ups.size() > before;
    }));
    EXPECT_FALSE(second->is_outdated(second_events.ups.back().first));
  }
}

TEST_F(protocol, who_accepts_takes_the_newest_that_it_knows_of_several) {
  const auto second = join_second();
  const openssl::Context context(SSL_CTX_new(TLS_client_method()));
  const std::string_view offered = "\x0f" "caduceus-peer/1" "\x0f" "caduceus-peer/3" "\x0f" "caduceus-peer/2";
  SSL_CTX_set_alpn_protos(context.get(), as_bytes(offered).data(), static_cast<unsigned>(offered.size()));
  const TcpProbe tcp(second->port());
  const openssl::Session session(SSL_new(context.get()));
  SSL_set_fd(session.get(), tcp.get());
  ASSERT_TRUE(world.run_until([&] { return SSL_connect(session.get()) == 1; }));
  const unsigned char* name = nullptr;
  unsigned int size = 0;
  SSL_get0_alpn_selected(session.get(), &name, &size);
  EXPECT_EQ(as_text({name, size}), "caduceus-peer/2");
}

TEST_F(protocol, prefers_the_hybrid_group_where_openssl_has_it) {
  const auto second = join_second();
  const auto agreed_group = [&](std::string offered) -> std::string {
    const openssl::Context context(SSL_CTX_new(TLS_client_method()));
    EXPECT_EQ(SSL_CTX_set1_groups_list(context.get(), offered.data()), 1);
    const TcpProbe tcp(second->port());
    const openssl::Session session(SSL_new(context.get()));
    SSL_set_fd(session.get(), tcp.get());
    if (!world.run_until([&] { return SSL_connect(session.get()) == 1; })) return "no handshake";
    return SSL_group_to_name(session.get(), static_cast<int>(SSL_get_negotiated_group(session.get())));
  };
  EXPECT_STRCASEEQ(agreed_group("X25519").c_str(), "X25519");
  if (OpenSSL_version_num() >= 0x30500000) {
    EXPECT_EQ(agreed_group("X25519:X25519MLKEM768"), "X25519MLKEM768");
  }
}

}  // namespace
}  // namespace caduceus
