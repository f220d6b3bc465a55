// Ends browsers' sessions (core/door/session.h) at one port of a server. It stands between the port's transport and its
// server: frames of hospitals' doors go no further, and each session in them is one more client of the server, with the
// identity that it proved. So who may ask what is the server's matter, as with any other client.
#pragma once

#include <map>

#include "core/door/session.h"
#include "host/net/tls_transport.h"
#include "host/runtime/fair_share.h"

namespace caduceus {

class DoorSessions final : public TlsTransport, public TransportEvents {
 public:
  // These limits are of one door. One more session ends another: see keep_at_most().
  static constexpr std::size_t most_sessions = 2048, most_nameless = 512;
  static constexpr std::size_t most_hellos = 3000;  // in a period, shared fairly among networks
  static constexpr std::uint64_t hello_period = 10'000;  // ms
  static constexpr std::uint64_t longest_silence = 120'000;  // ms

  struct Surroundings {
    Rng& rng;
    std::function<Time()> now;
    std::function<void(std::function<void()>)> later;  // runs a task in the next turn of the loop
  };
  // Takes credentials, limits and `admits` from the options. REQUIRES: `server` outlives this.
  DoorSessions(const TlsTransportOptions& options, TransportEvents& server, Surroundings surroundings);
  // REQUIRES: the transport has this as its events, and has made no callback yet.
  void start(std::unique_ptr<TlsTransport> below) { below_ = std::move(below); }
  // Says whether a server's client is a browser, and so within the limits above.
  [[nodiscard]] static bool is_session(PeerId peer) { return peer >= first_session; }

  void send(PeerId peer, Frame frame) override;
  void pause(PeerId peer) override;
  void resume(PeerId peer) override;
  [[nodiscard]] bool is_connected(PeerId peer) override { return is_session(peer) ? browsers_.contains(peer) : below_->is_connected(peer); }
  [[nodiscard]] bool is_outdated(PeerId peer) override { return !is_session(peer) && below_->is_outdated(peer); }
  [[nodiscard]] std::string network_of(PeerId peer) override;
  [[nodiscard]] std::optional<CallerKey> key_of(PeerId peer) override;
  void disconnect(PeerId peer) override;
  void ban(PeerId peer, std::chrono::milliseconds duration) override;
  void shut_out(const Identity& who) override;
  [[nodiscard]] bool add_peer(const Identity& who, const std::string& address) override { return below_->add_peer(who, address); }
  void redirect(const Identity& peer, const Follow& follow) override { below_->redirect(peer, follow); }
  void stop() override;
  [[nodiscard]] std::uint16_t port() const override { return below_->port(); }

  void on_up(PeerId peer, const Caller& who) override;
  void on_frame(PeerId from, Bytes frame) override;
  void on_down(PeerId peer) override;
  void on_trouble(const std::string& what) override { server_.on_trouble(what); }

 private:
  static constexpr PeerId first_session{std::uint64_t{1} << 62U};  // no transport counts as far

  struct Browser {
    door::Session session;
    PeerId door;
    std::string network;
    Time heard;
    bool is_up = false, is_paused = false;
    Caller who{};
    std::optional<std::uint64_t> asked{};  // the door's number of the request that waits for its answer

    [[nodiscard]] std::string name() const { return who ? certificate_name(*who) : network; }
  };
  struct Door {
    std::map<door::SessionId, PeerId> sessions;
    Time period;  // when it began
    FairShare hellos{most_hellos};
  };

  [[nodiscard]] Checked<void> take(PeerId door, const door::Relayed& relayed);
  [[nodiscard]] Checked<void> greet(PeerId door, const door::Relayed& relayed, const door::Hello& hello);
  [[nodiscard]] Checked<void> admit(PeerId peer, const door::Sealed& proof);
  [[nodiscard]] Checked<void> hand_on(PeerId peer, std::uint64_t number, const door::Sealed& sealed);
  void answer(PeerId door, std::uint64_t number, const door::Answer& what);
  // Ends the idlest of the chosen sessions until so many are left. Nameless ones go first, of the network that has most.
  void keep_at_most(std::size_t count, const std::function<bool(const Browser&)>& is_chosen);
  [[nodiscard]] Browser* find(PeerId peer);

  TlsCredentials self_;
  Admits admits_;
  TransportLimits limits_;
  TransportEvents& server_;
  Surroundings surroundings_;
  std::map<PeerId, Door> doors_;
  std::map<PeerId, Browser> browsers_;
  std::map<std::string, Time> banned_until_;
  PeerId last_ = first_session;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
  std::unique_ptr<TlsTransport> below_;  // ends first
};

// Does what start_tls_transport() does, and lets browsers in through hospitals' doors, too.
[[nodiscard]] Result<std::unique_ptr<TlsTransport>> start_port(boost::asio::io_context& loop, TlsTransportOptions options,
                                                               TransportEvents& server, Rng& random);

}  // namespace caduceus
