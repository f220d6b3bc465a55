#include "host/net/party.h"

#include <set>

#include "host/net/caller_network.h"
#include "host/net/logged_name.h"

namespace caduceus {

std::string ban_name(const Caller& who, const std::string& address) {
  if (!who) return address;
  const auto* const member = std::get_if<Identity>(&*who);
  return member != nullptr && member->role == Role::patient ? logged_name(*member) : certificate_name(*who);
}

std::string ban_name(const Party& party) {
  return (party.is_door ? "the door of " : "") + ban_name(party.who, party.connection ? party.connection->remote() : "");
}

Result<Party> admit_client(const TlsTransportOptions& options, TlsConnection& connection, const Caller& who) {
  const TransportLimits& limits = options.limits;
  const bool is_door = connection.session().purpose() == Purpose::door;
  Party client{FrameQueue(is_door ? limits.peer_queue : limits.client_queue), who, connection.shared_from_this()};
  client.is_door = is_door;
  const auto* const member = who ? std::get_if<Identity>(&*who) : nullptr;
  const bool may_be_door = options.door_frame > 0 && member != nullptr && member->role == Role::hospital;
  if (limits.clients > 0 && (is_door ? may_be_door : options.admits && options.admits(who))) return client;
  return failure((who ? ban_name(client) : "a client without a certificate") + " is not served here");
}

std::string network_of(const Party* party) {
  return party != nullptr && party->connection ? caller_network(party->connection->remote()) : "";
}

Place place_of(const Party& client) {
  const TlsConnection& connection = *client.connection;
  // A client gets one frame in answer to each of its own.
  const bool is_served = connection.frames() > client.answers || !client.queue.empty() || connection.session().unsent() > 0;
  return {ban_name(client), connection.heard(), is_served};
}

Result<void> check_peers(const std::vector<PeerAddress>& peers, const Subject& self) {
  if (!peers.empty() && !std::holds_alternative<Identity>(self)) {
    return failure("the PKG has no peers, only clients: leave them out of its configuration");
  }
  std::set<Identity> known;
  for (const auto& [identity, address] : peers) {
    const std::string name = to_string(identity);
    if (!parse_address(address)) return failure("\"" + address + "\" is no address of " + name + ": write host:port");
    if (Subject(identity) == self) return failure(name + " is this node itself: leave it out of its peers");
    if (!known.insert(identity).second) return failure(name + " stands among the peers twice");
  }
  return {};
}

}  // namespace caduceus
