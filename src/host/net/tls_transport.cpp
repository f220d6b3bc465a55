#include "host/net/tls_transport.h"

#include <algorithm>
#include <boost/asio/post.hpp>

#include "core/base/check.h"
#include "host/net/tls_switchboard.h"

namespace caduceus {

Result<void> TlsSwitchboard::start() {
  for (const PeerAddress& peer : options_.peers) configure(peer);
  next_client_ = peers_.size() + options_.limits.later_peers;
  if (!options_.listen.empty()) {
    const auto trouble = [this](const std::string& what) { events_.on_trouble(what); };
    TRY(listener_, Listener::open(loop_, options_.listen, [this](tcp::socket socket) { arrive(std::move(socket)); }, trouble));
    listener_->accept();
  }
  for (const auto& peer : peers_) {
    if (peer->dialler) dial(*peer);
  }
  tick();
  return {};
}

ConfiguredPeer& TlsSwitchboard::configure(const PeerAddress& where) {
  auto peer = std::make_unique<ConfiguredPeer>(ConfiguredPeer{{FrameQueue(options_.limits.peer_queue), where.identity}, where.address});
  if (options_.is_client || std::get<Identity>(self_) < where.identity) peer->dialler = make_dialler(where.address);
  return *peers_.emplace_back(std::move(peer));
}

std::shared_ptr<Dialler> TlsSwitchboard::make_dialler(const std::string& address) {
  const Backoff backoff(options_.times.redial_first, options_.times.redial_last);
  const Purpose purpose = options_.is_client ? Purpose::client : Purpose::peer;
  return std::make_shared<Dialler>(loop_, *parse_address(address), context_, purpose, backoff, random_);
}

void TlsSwitchboard::redirect(const Identity& who, const Follow& follow) {
  const auto found = std::ranges::find_if(peers_, [&](const auto& peer) { return peer->who == Caller(who); });
  if (!alive_ || found == peers_.end() || !(*found)->dialler) return;
  ConfiguredPeer& peer = **found;
  const std::string address = follow(peer.address);
  if (address == peer.address || !parse_address(address)) return;
  peer.address = address;
  const auto earlier = std::exchange(peer.dialler, make_dialler(address));
  earlier->stop();
  peer.dialler->not_before(earlier->not_before());
  if (!peer.connection) peer.dialler->wait([this, &peer] { dial(peer); });
}

bool TlsSwitchboard::add_peer(const Identity& who, const std::string& address) {
  const bool is_known = std::ranges::any_of(peers_, [&](const auto& peer) { return peer->who == Caller(who); });
  if (is_known || peers_.size() == options_.peers.size() + options_.limits.later_peers || !check_peers({{who, address}}, self_))
    return false;
  if (ConfiguredPeer& peer = configure({who, address}); peer.dialler && alive_) dial(peer);
  return true;
}

void TlsSwitchboard::dial_failed(ConfiguredPeer& peer, const std::string& why) {
  peer.dialler->drop();
  peer.dialler->wait([this, &peer] { dial(peer); });
  // A peer that is down for days is one line in the log.
  if (why == peer.trouble) return;
  peer.trouble = why;
  events_.on_trouble("cannot connect to " + ban_name(peer) + " at " + peer.address + ": " + why);
}

ConfiguredPeer* TlsSwitchboard::dialled_over(const TlsConnection& connection) {
  const auto found =
      std::ranges::find_if(peers_, [&](const auto& peer) { return peer->dialler && peer->dialler->connection().get() == &connection; });
  return found == peers_.end() ? nullptr : found->get();
}

// Is the only timer besides those of redialling.
void TlsSwitchboard::tick() {
  const auto now = Clock::now();
  std::vector<ConnectionPtr> all = arriving_;
  for (const auto& peer : peers_) {
    if (peer->dialler) all.push_back(peer->dialler->connection());
    all.push_back(peer->connection);
  }
  for (const auto& [id, client] : clients_) all.push_back(client.connection);
  for (const auto& connection : all) {
    if (connection) connection->check_progress(now, options_.times.handshake, options_.times.frame);
  }
  if (listener_) listener_->accept();
  ticker_.expires_after(
      std::min<std::chrono::milliseconds>({options_.times.handshake / 4, options_.times.frame / 4, std::chrono::seconds(1)}));
  ticker_.async_wait(while_running([this](const Error&) { tick(); }));
}

void TlsSwitchboard::on_ended(TlsConnection& connection, const std::string& why, bool their_fault) {
  if (!alive_) return;
  const ConnectionPtr self = connection.shared_from_this();
  if (ConfiguredPeer* const dialled = dialled_over(connection)) return dial_failed(*dialled, why);
  if (std::erase(arriving_, self) > 0) {
    if (their_fault && !bans_.strike(connection.remote())) return;  // the log says enough of this address
    return events_.on_trouble("refused a connection from " + connection.remote() + ": " + why);
  }
  const Party* const party = find(connection.peer());
  if (party == nullptr || party->connection != self) return;
  if (their_fault) ban_until(*party, Clock::now() + options_.times.ban);
  if (!why.empty()) events_.on_trouble("lost " + ban_name(*party) + (their_fault ? ", which is banned now: " : ": ") + why);
  if (find(connection.peer()) != nullptr) down(connection.peer());
}

Party* TlsSwitchboard::find(PeerId peer) {
  if (ConfiguredPeer* const known = configured(peer)) return known;
  const auto client = clients_.find(peer.value());
  return client == clients_.end() ? nullptr : &client->second;
}

ConfiguredPeer* TlsSwitchboard::configured(PeerId peer) const {
  const std::uint64_t index = peer.value() - 1;  // for PeerId 0, which nobody has, this is the largest number
  return index < peers_.size() ? peers_[index].get() : nullptr;
}

void TlsSwitchboard::down(PeerId id) {
  ConfiguredPeer* const peer = configured(id);
  if (peer == nullptr) {
    clients_.erase(id.value());
  } else {
    if (peer->dialler && peer->connection->has_lived(options_.times.redial_last)) peer->dialler->reset();
    peer->connection = nullptr;
    peer->queue.rewind();
    if (peer->dialler) peer->dialler->wait([this, peer] { dial(*peer); });
  }
  events_.on_down(id);
}

void TlsSwitchboard::down_later(PeerId id, const ConnectionPtr& connection) {
  boost::asio::post(loop_, while_running([this, id, connection] {
                      const Party* const party = find(id);
                      if (party != nullptr && party->connection == connection) down(id);
                    }));
}

void TlsSwitchboard::send(PeerId peer, Frame frame) {
  CHECK(frame && !frame->empty() && frame->size() <= options_.limits.peer_frame);
  Party* const party = find(peer);
  if (party == nullptr) return;
  party->queue.push(std::move(frame));
  ++party->answers;
  if (party->queued || !party->connection) return;
  party->queued = true;
  if (queued_.empty()) boost::asio::post(loop_, while_running([this] { flush_queued(); }));
  queued_.push_back(peer);
}

void TlsSwitchboard::flush_queued() {
  std::vector<PeerId> now;
  now.swap(queued_);
  for (const PeerId peer : now) {
    if (Party* const party = find(peer)) party->queued = false;
    if (const ConnectionPtr connection = connection_of(peer)) connection->flush();
    if (!alive_) return;
  }
}

TlsSwitchboard::ConnectionPtr TlsSwitchboard::connection_of(PeerId peer) {
  const Party* const party = find(peer);
  return party == nullptr ? nullptr : party->connection;
}

void TlsSwitchboard::pause(PeerId peer) {
  if (const ConnectionPtr connection = connection_of(peer)) connection->pause();
}

void TlsSwitchboard::resume(PeerId peer) {
  if (const ConnectionPtr connection = connection_of(peer)) connection->resume();
}

bool TlsSwitchboard::is_connected(PeerId peer) { return connection_of(peer) != nullptr; }

bool TlsSwitchboard::is_outdated(PeerId peer) {
  const ConnectionPtr connection = connection_of(peer);
  return connection && connection->session().is_outdated();
}

std::optional<CallerKey> TlsSwitchboard::key_of(PeerId peer) {
  const ConnectionPtr connection = connection_of(peer);
  return connection ? caller_key(connection->session().certificate(), options_.credentials.certificate) : CallerKey{};
}

void TlsSwitchboard::disconnect(PeerId peer) {
  const ConnectionPtr connection = connection_of(peer);
  if (!connection || connection->is_closed()) return;
  connection->close();
  down_later(peer, connection);
}

void TlsSwitchboard::ban(PeerId peer, std::chrono::milliseconds duration) {
  const Party* const party = find(peer);
  if (party == nullptr) return;
  const std::string name = ban_name(*party);
  ban_until(*party, Clock::now() + duration);
  disconnect(peer);
  for (const auto& [id, client] : clients_) {
    if (ban_name(client) == name) disconnect(PeerId(id));
  }
}

void TlsSwitchboard::shut_out(const Identity& who) {
  if (self_ == Subject(who)) return;  // its operator may still ask what has happened, and make a backup
  constexpr std::chrono::years for_good{100};
  const Party named{FrameQueue(0), who};
  ban_until(named, Clock::now() + for_good);
  for (PeerId peer(1); configured(peer) != nullptr; ++peer) {
    if (configured(peer)->who == named.who) disconnect(peer);
  }
  for (const auto& [id, client] : clients_) {
    if (client.who == named.who) disconnect(PeerId(id));
  }
}

void TlsSwitchboard::ban_until(const Party& party, Clock::time_point until) {
  const std::string name = ban_name(party);
  bans_.add(name, until);
  for (const auto& peer : peers_) {
    if (peer->dialler && ban_name(*peer) == name) peer->dialler->not_before(until);
  }
}

void TlsSwitchboard::stop() {
  if (!alive_) return;
  alive_.reset();
  for (const auto& peer : peers_) {
    if (peer->dialler) peer->dialler->stop();
    if (peer->connection) arriving_.push_back(peer->connection);
  }
  for (const auto& [id, client] : clients_) arriving_.push_back(client.connection);
  for (const auto& connection : arriving_) {
    connection->flush();
    connection->close();
  }
  if (listener_) listener_->close();
  ticker_.cancel();
}

Result<std::unique_ptr<TlsTransport>> start_tls_transport(boost::asio::io_context& loop, TlsTransportOptions options,
                                                          TransportEvents& events, Rng& random) {
  CHECK(options.limits.peer_queue >= options.limits.peer_frame + 64);
  TRY(TlsContext context, TlsContext::make(&options.credentials));
  const auto self = subject_of(options.credentials.certificate);
  if (!self) return failure("the TLS certificate names nobody (" + std::string(explain(self.error())) + "): enrol again");
  TRY_VOID(check_peers(options.peers, *self));
  auto transport = std::make_unique<TlsSwitchboard>(loop, std::move(options), std::move(context), *self, events, random);
  TRY_VOID(transport->start());
  return transport;
}

}  // namespace caduceus
