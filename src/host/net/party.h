// Keeps whom a transport knows: its configured peers, and the connections of clients. Only sources of this folder
// include this header.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "host/net/dialler.h"
#include "host/net/places.h"
#include "host/net/tls_transport.h"

namespace caduceus {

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
  unsigned protocol = 1;               // of the newest connection, as Transport::protocol() says
};

// The name by which bans know somebody, and logs.
std::string ban_name(const Caller& who, const std::string& address);
std::string ban_name(const Party& party);

// Makes the party of a client that has just connected. Failure: such a client is not served.
Result<Party> admit_client(const TlsTransportOptions& options, TlsConnection& connection, const Caller& who);

// Returns the network that somebody calls from (caller_network.h). Empty: nobody is there.
std::string network_of(const Party* party);

// Returns what a connected client has of the places for clients.
Place place_of(const Party& client);

// Checks the configured peers. Failure: an address cannot be used; a peer is oneself, or stands there twice.
Result<void> check_peers(const std::vector<PeerAddress>& peers, const Subject& self);

}  // namespace caduceus
