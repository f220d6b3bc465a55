// Declares the transport that start_tls_transport() makes, and whom it knows: its configured peers, and the connections
// of clients. tls_arrivals.cpp finds a place for whoever connects; tls_transport.cpp does all else. Only sources of
// this folder include this header.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <functional>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/base/result.h"
#include "host/net/callers.h"
#include "host/net/tls_connection.h"
#include "host/net/tls_transport.h"

namespace caduceus {

// Accepts connections on an address.
class Listener : public std::enable_shared_from_this<Listener> {
 public:
  using Accepted = std::function<void(boost::asio::ip::tcp::socket)>;
  using Trouble = std::function<void(const std::string&)>;

  // Listens on an address; if it is a name, on all addresses of this machine. Neither function is called after close().
  // Failure: which address cannot be used, and what to do.
  static Result<std::shared_ptr<Listener>> open(boost::asio::io_context& loop, const std::string& address, Accepted accepted,
                                                Trouble trouble);
  Listener(boost::asio::io_context& loop, Accepted accepted, Trouble trouble);

  // Accepts connections, until there is trouble. Then it has to be called again.
  void accept();
  void close();
  [[nodiscard]] std::uint16_t port() const;

 private:
  boost::asio::ip::tcp::acceptor acceptor_;
  Accepted accepted_;
  Trouble trouble_;
  bool accepts_ = false;
};

// Party is whoever frames go to.
struct Party {
  FrameQueue queue;
  Caller who;
  std::shared_ptr<TlsConnection> connection{};  // established, or null
  bool queued = false;                          // stands in the list of those to be flushed
  std::uint64_t answers = 0;                    // counts the frames that a client was sent
  bool is_door = false;
};

struct ConfiguredPeer : Party {
  std::string address;
  std::shared_ptr<Dialler> dialler{};  // null if the peer dials us
  std::string trouble{};               // the trouble that was told already
};

// The name by which bans know somebody, and logs.
std::string ban_name(const Caller& who, const std::string& address);
std::string ban_name(const Party& party);

// Makes the party of a client that has just connected. Failure: such a client is not served.
Result<Party> admit_client(const TlsTransportOptions& options, TlsConnection& connection, const Caller& who);

// Returns the network that somebody calls from (callers.h). Empty: nobody is there.
std::string network_of(const Party* party);

// Returns what a connected client has of the places for clients.
Place place_of(const Party& client);

// Checks the configured peers. Failure: an address cannot be used; a peer is oneself, or stands there twice.
Result<void> check_peers(const std::vector<PeerAddress>& peers, const Subject& self);

class TlsSwitchboard final : public TlsTransport, public TlsConnection::Owner {
 public:
  TlsSwitchboard(boost::asio::io_context& loop, TlsTransportOptions options, TlsContext context, const Subject& self,
                 TransportEvents& events, Rng& random)
      : loop_(loop), options_(std::move(options)), context_(std::move(context)), self_(self), events_(events), random_(random) {}
  TlsSwitchboard(const TlsSwitchboard&) = delete;
  TlsSwitchboard& operator=(const TlsSwitchboard&) = delete;
  TlsSwitchboard(TlsSwitchboard&&) = delete;
  TlsSwitchboard& operator=(TlsSwitchboard&&) = delete;
  ~TlsSwitchboard() override { stop(); }  // NOLINT(bugprone-exception-escape): only out of memory, which ends us anyhow

  Result<void> start();

  void send(PeerId peer, Frame frame) override;
  void pause(PeerId peer) override;
  void resume(PeerId peer) override;
  [[nodiscard]] bool is_connected(PeerId peer) override;
  [[nodiscard]] bool is_outdated(PeerId peer) override;
  [[nodiscard]] std::string network_of(PeerId peer) override { return caduceus::network_of(find(peer)); }
  [[nodiscard]] std::optional<CallerKey> key_of(PeerId peer) override;
  void disconnect(PeerId peer) override;
  void ban(PeerId peer, std::chrono::milliseconds duration) override;
  void shut_out(const Identity& who) override;
  [[nodiscard]] bool add_peer(const Identity& who, const std::string& address) override;
  void redirect(const Identity& who, const Follow& follow) override;
  void stop() override;
  [[nodiscard]] std::uint16_t port() const override { return listener_ ? listener_->port() : std::uint16_t{0}; }
  [[nodiscard]] bool is_door(PeerId client) override { return find(client) != nullptr && find(client)->is_door; }

 private:
  using tcp = boost::asio::ip::tcp;
  using Error = boost::system::error_code;
  using Clock = std::chrono::steady_clock;
  using ConnectionPtr = std::shared_ptr<TlsConnection>;

  void on_established(TlsConnection& connection) override;
  void on_frame(TlsConnection& connection, Bytes frame) override { events_.on_frame(connection.peer(), std::move(frame)); }
  void on_ended(TlsConnection& connection, const std::string& why, bool their_fault) override;

  ConfiguredPeer& configure(const PeerAddress& where);
  void arrive(tcp::socket socket);
  void tick();
  std::shared_ptr<Dialler> make_dialler(const std::string& address);
  void dial(ConfiguredPeer& peer) { peer.dialler->dial(std::make_shared<TlsConnection>(*this, tcp::socket(loop_), scratch_)); }
  void dial_failed(ConfiguredPeer& peer, const std::string& why);

  // Returns where somebody who has just connected belongs. Failure: why he has to go.
  Result<PeerId> place(TlsConnection& connection, const Caller& who);
  Result<PeerId> place_client(TlsConnection& connection, const Caller& who);
  Result<PeerId> place_peer(const TlsConnection& connection, const Caller& who);
  // Ends a client's connection if this newcomer would be one too many.
  void make_room(const std::string& newcomer);

  Party* find(PeerId peer);
  [[nodiscard]] ConfiguredPeer* configured(PeerId peer) const;
  ConnectionPtr connection_of(PeerId peer);
  ConfiguredPeer* dialled_over(const TlsConnection& connection);
  // Notes that this party's connection is over, and tells the node so.
  void down(PeerId id);
  // Does the same in the next turn, because a call of the node's is under way.
  void down_later(PeerId id, const ConnectionPtr& connection);
  void flush_queued();
  void ban_until(const Party& party, Clock::time_point until);

  // Makes a callback that runs the task, unless the transport is stopped by then.
  template <class Task>
  auto while_running(Task task) {
    return [alive = std::weak_ptr<bool>(alive_), task = std::move(task)](auto&&... arguments) mutable {
      if (alive.lock()) task(std::forward<decltype(arguments)>(arguments)...);
    };
  }

  boost::asio::io_context& loop_;
  TlsTransportOptions options_;
  TlsContext context_;
  Subject self_;
  TransportEvents& events_;
  Rng& random_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);

  Bytes scratch_;
  Bans bans_;
  std::shared_ptr<Listener> listener_;
  boost::asio::steady_timer ticker_{loop_};

  std::vector<std::unique_ptr<ConfiguredPeer>> peers_;  // by PeerId − 1
  std::unordered_map<std::uint64_t, Party> clients_;
  std::uint64_t next_client_ = 0;
  Clock::time_point next_told_full_;
  std::vector<ConnectionPtr> arriving_;  // in their handshake, the oldest first
  std::vector<PeerId> queued_;
};

}  // namespace caduceus
