// Steps the server's end of sessions, with certificates that OpenSSL issued.
#include "host/runtime/door_sessions.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

// Wire keeps what is sent. Its client 1 is a door.
struct Wire final : TlsTransport {
  void send(PeerId /*peer*/, Frame frame) override { last = std::move(frame); }
  void pause(PeerId /*peer*/) override {}
  void resume(PeerId /*peer*/) override {}
  [[nodiscard]] bool is_connected(PeerId /*peer*/) override { return true; }
  void disconnect(PeerId /*peer*/) override { ADD_FAILURE() << "the door pays for a browser"; }
  void ban(PeerId peer, std::chrono::milliseconds /*duration*/) override { disconnect(peer); }
  void stop() override {}
  [[nodiscard]] std::uint16_t port() const override { return 0; }
  bool is_door(PeerId client) override { return client == PeerId(1); }
  void redirect(const Identity& /*peer*/, const Follow& /*follow*/) override {}

  Frame last;
};

// The server answers a frame with the name of who sent it.
class door_sessions : public testing::Test, public TransportEvents {
 protected:
  door_sessions() {
    sessions.start(std::unique_ptr<Wire>(wire));
    sessions.on_up(PeerId(1), Subject(h1));
  }
  void on_up(PeerId peer, const Caller& who) override { clients[peer] = who ? certificate_name(*who) : "nobody"; }
  void on_down(PeerId peer) override { EXPECT_EQ(clients.erase(peer), 1U); }
  void on_trouble(const std::string& /*what*/) override {}
  void on_frame(PeerId from, Bytes frame) override {
    if (as_text(frame) == "junk") return sessions.ban(from, std::chrono::minutes(1));
    sessions.send(from, std::make_shared<const Bytes>(clients.at(from).begin(), clients.at(from).end()));
  }

  TlsCredentials enrolled(const Identity& who) {
    SecretBytes key = make_tls_key();
    EXPECT_EQ(door::request_certificate(key), certificate_request(key).value());
    Bytes certificate = issue_certificate(authority, door::request_certificate(key), who, validity).value();
    return {std::move(key), std::move(certificate), {authority.certificate, {}}};
  }
  void turn() {
    for (const auto& task : std::exchange(later, {})) task();
  }
  door::Answer post(const door::Request& request) {
    sessions.on_frame(PeerId(1), encode(door::Relayed{7, network, {encode(request)}}));
    turn();
    return decode<door::Answer>(decode<door::Relayed>(*wire->last).value().frame.value).value();
  }
  // Returns the answer, or the reason of the refusal.
  std::string exchange(door::Session& session, const door::Sealed& frame) {
    const door::Answer answer = post(frame);
    if (const auto* const refusal = std::get_if<Refusal>(&answer)) return refusal->reason.value;
    return std::string(as_text(session.open(std::get<door::Sealed>(answer)).value().expose()));
  }
  std::string ask(door::Session& session, std::string_view frame = "who") { return exchange(session, session.seal(as_bytes(frame))); }
  door::Session connect(const Identity& who, std::string_view refused = "") {
    const TlsCredentials self = enrolled(who);
    const door::ClientHandshake handshake({certificate_name(h1), self.trust, {}}, rng);
    auto made = handshake.finish(std::get<door::Welcome>(post(handshake.hello())), {{self.key, self.certificate}}, now).value();
    EXPECT_EQ(exchange(made.first, made.second), refused);
    return std::move(made.first);
  }
  door::Session connect_nameless() {
    const door::ClientHandshake handshake({}, rng);
    auto made = handshake.finish(std::get<door::Welcome>(post(handshake.hello())), std::nullopt, now).value();
    EXPECT_EQ(exchange(made.first, made.second), "");
    return std::move(made.first);
  }

  const Identity h1{Role::hospital, {"h1"}, 1}, ann{Role::patient, {"ann"}, 1}, bo{Role::patient, {"bo"}, 1};
  Time now{1'800'000'000'000};
  const Validity validity{now, Time(4'000'000'000'000)};
  const TlsAuthority authority = make_tls_authority(validity);
  ByteArray<8> network{};
  SeededRng rng{1};
  std::map<PeerId, std::string> clients;
  std::vector<std::function<void()>> later;
  Wire* wire = new Wire();
  DoorSessions sessions{{enrolled(h1), {}, {}, [](const Caller&) { return true; }, {.client_frame = 100}, {}},
                        *this,
                        {rng, [this] { return now; }, [this](std::function<void()> task) { later.push_back(std::move(task)); }}};
};

TEST_F(door_sessions, the_server_sees_the_patient_and_not_the_door) {
  auto first = connect(ann), second = connect(bo);
  const door::Sealed frame = first.seal(as_bytes("who"));
  EXPECT_EQ(exchange(first, frame), "caduceus:patient:ann:1");
  EXPECT_EQ(exchange(first, frame), "session_replayed");
  EXPECT_EQ(ask(second), "caduceus:patient:bo:1");
  EXPECT_EQ(ask(first, ""), "");
  EXPECT_EQ(clients.size(), 1U);
  sessions.on_down(PeerId(1));
  turn();
  EXPECT_TRUE(clients.empty());
}

TEST_F(door_sessions, only_patients_come_through_a_door) {
  connect(h1, "sender_other");
  connect({Role::doctor, {"dr-lee"}, 1}, "sender_other");
  EXPECT_TRUE(clients.empty());
}

TEST_F(door_sessions, limits_and_bans_meet_only_who_caused_them) {
  auto other = connect(bo), oldest = connect(ann), wordy = connect(ann), rude = connect(ann);
  EXPECT_EQ(ask(oldest), "session_mixed");
  EXPECT_EQ(ask(wordy, std::string(101, 'x')), "too_long");
  EXPECT_EQ(ask(rude, "junk"), "hospital_busy");
  connect(ann, "hospital_busy");
  EXPECT_EQ(ask(other), "caduceus:patient:bo:1");
  now = now + DoorSessions::longest_silence + 1;
  connect(ann);
  EXPECT_EQ(ask(other), "session_mixed");
}

TEST_F(door_sessions, a_flood_of_hellos_ends_no_patients_session) {
  auto hers = connect(ann), newcomer = connect_nameless();
  network = {1};
  const door::Hello hello{1, {}, {9}};
  for (std::size_t sent = 0; sent <= DoorSessions::most_sessions; sent += DoorSessions::most_hellos / 2) {
    now = now + DoorSessions::hello_period;
    for (unsigned i = 0; i < DoorSessions::most_hellos / 2; ++i) ASSERT_TRUE(std::holds_alternative<door::Welcome>(post(hello)));
    EXPECT_EQ(std::get<Refusal>(post(hello)).reason.value, "hospital_busy");
  }
  EXPECT_EQ(ask(hers), "caduceus:patient:ann:1");
  EXPECT_EQ(ask(newcomer), "nobody");
  network = {2};
  connect(bo);
}

TEST_F(door_sessions, a_waiting_room_keeps_its_nameless_sessions_while_another_network_opens_too_many) {
  std::vector<door::Session> room;
  while (room.size() < 200) room.push_back(connect_nameless());
  network = {1};
  for (std::size_t i = 0; i < DoorSessions::most_nameless; ++i) connect_nameless();
  EXPECT_EQ(clients.size(), DoorSessions::most_nameless);
  for (door::Session& phone : room) EXPECT_EQ(ask(phone), "nobody");
}

}  // namespace
}  // namespace caduceus
