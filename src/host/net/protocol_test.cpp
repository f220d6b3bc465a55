// Tests peers whose programs are of different releases: which messages they agree on, and how they find out.
#include <gtest/gtest.h>

#include "host/net/callers.h"
#include "host/net/tls_connection.h"
#include "host/net/tls_switchboard.h"
#include "test/net_world.h"

namespace caduceus {
namespace {

using boost::asio::ip::tcp;
using test::doctor;
using test::enrol;
using test::hospital;
using test::Recorder;
using test::TcpProbe;
using test::TlsProbe;

// OldProgram accepts as a program of release 0.1.0 does: it refuses whoever offers anything but exactly one name that
// it knows, and looks less often at an address that it has refused several times.
class OldProgram final : public TlsConnection::Owner {
 public:
  OldProgram(test::TlsWorld& world, const Identity& self) : context_(context(enrol(world.authority, self))) {
    SSL_CTX_set_alpn_select_cb(context_.get(), select, nullptr);
    const auto arrive = [this](tcp::socket socket) {
      if (!bans_.may_try(address, Bans::Clock::now())) return;
      connections_.push_back(std::make_shared<TlsConnection>(*this, std::move(socket), scratch_));
      connections_.back()->start(context_, TlsSession::Side::accepts);
    };
    listener_ = *Listener::open(world.loop, "127.0.0.1:" + std::to_string(world.ports[self]), arrive, [](const std::string&) {});
    listener_->accept();
    world.ports[self] = listener_->port();
  }
  OldProgram(const OldProgram&) = delete;
  OldProgram& operator=(const OldProgram&) = delete;
  ~OldProgram() {
    listener_->close();
    disconnect();
  }

  void disconnect() {
    for (const auto& connection : connections_) connection->close();
    connections_.clear();
  }
  void strike() { bans_.strike(address); }

  int served = 0, refused = 0;
  std::vector<Bytes> frames;

 private:
  static constexpr const char* address = "127.0.0.1";

  static TlsContext context(const TlsCredentials& credentials) { return *TlsContext::make(&credentials); }
  static int select(SSL* /*session*/, const unsigned char** out, unsigned char* out_size, const unsigned char* in, unsigned int in_size,
                    void* /*unused*/) {
    const std::string_view asked = as_text({in, in_size});
    if (asked != "\x0f" "caduceus-peer/1" && asked != "\x11" "caduceus-client/1") return SSL_TLSEXT_ERR_ALERT_FATAL;
    *out = in + 1;
    *out_size = *in;
    return SSL_TLSEXT_ERR_OK;
  }

  void on_established(TlsConnection& connection) override {
    ++served;
    bans_.forgive(address);
    connection.open(PeerId(1), 1 << 20, queue_);
  }
  void on_frame(TlsConnection& /*connection*/, Bytes frame) override { frames.push_back(std::move(frame)); }
  void on_ended(TlsConnection& /*connection*/, const std::string& /*why*/, bool their_fault) override {
    if (!their_fault) return;
    ++refused;
    strike();
  }

  TlsContext context_;
  Bytes scratch_;
  FrameQueue queue_{1 << 20};
  Bans bans_;
  std::shared_ptr<Listener> listener_;
  std::vector<std::shared_ptr<TlsConnection>> connections_;
};

class protocol : public testing::Test {
 protected:
  std::unique_ptr<TlsTransport> join_first() { return world.join(hospital(1), {hospital(2)}, events); }
  std::unique_ptr<TlsTransport> join_second() { return world.join(hospital(2), {hospital(1)}, second_events); }
  bool until_up(std::size_t ups) {
    return world.run_until([&] { return events.ups.size() >= ups; });
  }

  test::TlsWorld world;
  Recorder events, second_events;
};

TEST_F(protocol, a_program_that_knows_only_the_older_messages_is_asked_for_them) {
  OldProgram old(world, hospital(2));
  const auto first = join_first();
  ASSERT_TRUE(until_up(1));
  EXPECT_EQ(first->protocol(PeerId(1)), 1);
  EXPECT_EQ(old.refused, 1);
  EXPECT_TRUE(events.troubles.empty()) << testing::PrintToString(events.troubles);
}

TEST_F(protocol, an_old_program_never_locks_out_who_asks_it_for_the_newest_each_time) {
  OldProgram old(world, hospital(2));
  const auto first = join_first();
  for (int times = 1; times <= 30; ++times) {
    ASSERT_TRUE(until_up(static_cast<std::size_t>(times)));
    ASSERT_TRUE(world.run_until([&] { return old.served == times; }));
    EXPECT_EQ(old.refused, times);
    old.disconnect();
  }
}

TEST_F(protocol, who_is_cut_off_by_an_old_program_goes_on_asking_for_the_older_messages) {
  OldProgram old(world, hospital(2));
  for (int i = 0; i < 10; ++i) old.strike();
  const auto first = join_first();
  ASSERT_TRUE(until_up(1));
  EXPECT_EQ(old.refused, 1);
}

TEST_F(protocol, a_peer_that_was_upgraded_is_found_out) {
  auto old = std::make_unique<OldProgram>(world, hospital(2));
  const auto first = join_first();
  ASSERT_TRUE(until_up(1));
  old.reset();
  EXPECT_TRUE(world.run_until([&] { return !events.is_up(PeerId(1)); }));
  EXPECT_EQ(first->protocol(PeerId(1)), 1);
  const auto second = join_second();
  ASSERT_TRUE(until_up(2));
  EXPECT_EQ(first->protocol(PeerId(1)), 2);
}

TEST_F(protocol, what_waits_for_a_program_does_not_go_to_an_older_one) {
  auto second = join_second();
  const auto first = join_first();
  ASSERT_TRUE(until_up(1));
  second.reset();
  ASSERT_TRUE(world.run_until([&] { return !events.is_up(PeerId(1)); }));
  first->send(PeerId(1), std::make_shared<const Bytes>(1, Byte{1}));
  const OldProgram old(world, hospital(2));
  ASSERT_TRUE(until_up(2));
  first->send(PeerId(1), std::make_shared<const Bytes>(1, Byte{2}));
  ASSERT_TRUE(world.run_until([&] { return !old.frames.empty(); }));
  EXPECT_EQ(old.frames, std::vector<Bytes>{Bytes{2}});
}

TEST_F(protocol, what_fails_for_other_reasons_is_no_sign_of_an_old_program) {
  // Somebody else is there; then somebody who closes what he accepts; then nobody.
  auto other = world.join(hospital(3), {}, second_events);
  world.ports[hospital(2)] = other->port();
  const auto first = join_first();
  ASSERT_TRUE(world.run_until([&] { return events.heard_of("is the address right?"); }));
  other.reset();
  int closed = 0;
  const auto listener = *Listener::open(
      world.loop, "127.0.0.1:" + std::to_string(world.ports[hospital(2)]), [&](const tcp::socket&) { ++closed; },
      [](const std::string&) {});
  listener->accept();
  ASSERT_TRUE(world.run_until([&] { return closed == 3; }));
  listener->close();
  ASSERT_TRUE(world.run_until([&] { return events.heard_of("Connection refused"); }));
  const auto second = join_second();
  ASSERT_TRUE(until_up(1));
  EXPECT_EQ(first->protocol(PeerId(1)), 2);
}

TEST_F(protocol, who_accepts_takes_both_and_knows_which) {
  const auto second = join_second();
  const TlsCredentials peer = enrol(world.authority, hospital(1)), client = enrol(world.authority, doctor(1));
  std::size_t ups = 0;
  const auto served = [&](const TlsCredentials& credentials, Purpose purpose) {
    auto probe = std::make_unique<TlsProbe>(second->port(), &credentials, purpose);
    ++ups;
    EXPECT_TRUE(world.run_until([&] {
      probe->pump();
      return second_events.ups.size() == ups;
    }));
    return probe;
  };
  EXPECT_EQ(second->protocol(PeerId(1)), 1) << "nobody is there";
  const auto older = served(peer, Purpose::peer_1);
  EXPECT_EQ(second->protocol(PeerId(1)), 1);
  auto newer = served(peer, Purpose::peer);
  EXPECT_EQ(second->protocol(PeerId(1)), 2);
  const auto line = served(client, Purpose::client), older_line = served(client, Purpose::client_1);
  const std::size_t last = second_events.ups.size() - 1;
  EXPECT_EQ(second->protocol(second_events.ups[last - 1].first), 2);
  EXPECT_EQ(second->protocol(second_events.ups[last].first), 1);
  newer.reset();
  ASSERT_TRUE(world.run_until([&] { return !second_events.is_up(PeerId(1)); }));
  EXPECT_EQ(second->protocol(PeerId(1)), 1);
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
