// Takes connections, and finds out where each belongs: with a configured peer, among the clients, or nowhere.
#include <algorithm>

#include "host/net/tls_switchboard.h"

namespace caduceus {

void TlsSwitchboard::arrive(tcp::socket socket) {
  Error gone;
  const auto remote = socket.remote_endpoint(gone);
  const std::string address = gone ? "" : remote.address().to_string();
  if (gone || !bans_.may_try(address, Clock::now())) return;
  if (arriving_.size() >= options_.limits.handshakes) {
    const auto place = place_for(address, arriving_, [](const auto& one) { return Place{one->remote(), one->heard()}; });
    (*place)->close();
    arriving_.erase(place);
  }
  const auto connection = std::make_shared<TlsConnection>(*this, std::move(socket), scratch_);
  arriving_.push_back(connection);
  connection->start(context_, TlsSession::Side::accepts);
}

Result<PeerId> TlsSwitchboard::place_client(TlsConnection& connection, const Caller& who) {
  TRY(Party client, admit_client(options_, connection, who));
  const std::string name = ban_name(client);
  if (bans_.has(name, Clock::now())) return failure(name + " is banned");
  const auto same = std::ranges::count_if(clients_, [&](const auto& entry) { return ban_name(entry.second) == name; });
  if (std::cmp_greater_equal(same, options_.limits.client_connections)) return failure(name + " has too many connections");
  make_room(name);
  const PeerId id(++next_client_);
  Party& placed = clients_.emplace(id.value(), std::move(client)).first->second;
  connection.open(id, placed.is_door ? options_.door_frame : options_.limits.client_frame, placed.queue);
  return id;
}

void TlsSwitchboard::make_room(const std::string& newcomer) {
  if (clients_.size() < options_.limits.clients) return;
  const auto& [id, client] = *place_for(newcomer, clients_, [](const auto& entry) { return place_of(entry.second); });
  if (Clock::now() >= next_told_full_) {
    next_told_full_ = Clock::now() + std::chrono::minutes(1);
    events_.on_trouble("all places for clients are taken: who is idle has to go, now " + ban_name(client));
  }
  client.connection->close();
  down(PeerId(id));
}

Result<PeerId> TlsSwitchboard::place_peer(const TlsConnection& connection, const Caller& who) {
  const auto found = std::ranges::find_if(peers_, [&](const auto& peer) { return peer->who == who; });
  const std::string name = ban_name(who, connection.remote());
  if (found == peers_.end()) return failure(name + " is not among the configured peers");
  if (bans_.has(name, Clock::now())) return failure(name + " is banned");
  ConfiguredPeer& peer = **found;
  if (peer.dialler && peer.dialler->connection().get() != &connection) return failure(name + " dials, though its identity is the higher");
  return PeerId(static_cast<std::uint64_t>(found - peers_.begin()) + 1);
}

Result<PeerId> TlsSwitchboard::place(TlsConnection& connection, const Caller& who) {
  const ConfiguredPeer* const dialled = dialled_over(connection);
  if (dialled != nullptr && who != dialled->who) {
    return failure("its certificate is of " + ban_name(who, "nobody") + ": is the address right?");
  }
  const auto purpose = connection.session().purpose();
  if (!purpose) return failure("it does not say what it connects for");
  if (dialled == nullptr && *purpose >= Purpose::client) return place_client(connection, who);
  TRY(const PeerId id, place_peer(connection, who));
  // Only the other side dials, one connection at a time: the connection that we have is dead, unnoticed.
  ConfiguredPeer& peer = *configured(id);
  if (peer.connection) {
    peer.connection->close();
    down(id);
  }
  if (peer.dialler) peer.dialler->drop();
  peer.trouble.clear();
  const unsigned protocol = *purpose == Purpose::peer ? 2 : 1;
  if (protocol < peer.protocol) peer.queue = FrameQueue(options_.limits.peer_queue);
  peer.protocol = protocol;
  connection.open(id, options_.limits.peer_frame, peer.queue);
  return id;
}

void TlsSwitchboard::on_established(TlsConnection& connection) {
  const ConnectionPtr self = connection.shared_from_this();
  Caller who;
  Result<PeerId> placed = failure("its certificate names nobody");
  const Bytes certificate = connection.session().certificate();
  const auto subject = subject_of(certificate);
  if (subject) who = *subject;
  if (subject || certificate.empty()) placed = place(connection, who);
  if (!alive_) return;  // a callback about another client may have stopped the transport
  if (!placed) {
    connection.close();
    return on_ended(connection, placed.error().message, false);
  }
  std::erase(arriving_, self);
  bans_.forgive(connection.remote());
  find(*placed)->connection = self;
  events_.on_up(*placed, who);
}

}  // namespace caduceus
