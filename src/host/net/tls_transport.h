// Sends frames over TLS 1.3 between holders of the PKG's certificates. docs/reference/formats.md, "Frames", has the bytes.
//
// Of two configured peers the one with the lower identity always dials, so there is one connection and no contest.
// Clients may have any identity, that of a configured peer too. A command line is a client by host/net/client.h; who
// follows several nodes is one by `is_client`.
#pragma once

#include <string>
#include <vector>

#include "core/base/rng.h"
#include "host/net/transport.h"

namespace boost::asio {
class io_context;
}

namespace caduceus {

struct PeerAddress {
  Identity identity;
  std::string address;  // "host:port", "[2001:db8::1]:port"
};

// TlsTimes say how long things may take. Tests have shorter times.
struct TlsTimes {
  // From the first to the last byte of connecting. Looking up a name comes before that.
  std::chrono::milliseconds handshake{10'000};
  // For a frame once it has begun, or 64 KiB of it; and for a peer that takes nothing of what it is sent.
  std::chrono::milliseconds frame{30'000};
  std::chrono::milliseconds redial_first{50};  // doubles with each failure, and half of it is random
  std::chrono::milliseconds redial_last{5'000};
  std::chrono::milliseconds ban{60'000};  // for what the transport itself notices: bytes that are no frames
};

struct TlsTransportOptions {
  TlsCredentials credentials;
  // "host:port". Port 0 takes any port, and a name all addresses of this machine. If it is empty, nobody can connect.
  std::string listen;
  std::vector<PeerAddress> peers;
  Admits admits;
  TransportLimits limits;
  TlsTimes times;
  bool is_client = false;  // a client of its peers, which do not know it: it dials them all
  std::size_t door_frame = 0;  // bytes of the longest frame from a hospital's door; 0: no door is let in
  // Says whether a name may connect under these keys. If it is empty, every valid certificate may.
  std::function<bool(const Identity&, const CallerKey&)> accepts_key{};
};

class TlsTransport : public Transport {
 public:
  // Returns the port on which the transport listens, or 0 if it does not.
  [[nodiscard]] virtual std::uint16_t port() const = 0;
  // Says whether a client is a hospital's door. Its connections and bans are counted apart from the hospital's own.
  [[nodiscard]] virtual bool is_door(PeerId /*client*/) { return false; }
  // Dials a configured peer at the address that `follow` makes of its present one, if that is valid. An open connection stays.
  using Follow = std::function<std::string(const std::string&)>;
  virtual void redirect(const Identity& peer, const Follow& follow) = 0;
};

// Listens, and begins to dial. `random` is for redialling. REQUIRES: `loop`, `events` and `random` outlive the
// transport. Failure: an address cannot be used; the credentials do not fit each other, or are no certificate of an
// identity; a peer is oneself, or stands there twice.
[[nodiscard]] Result<std::unique_ptr<TlsTransport>> start_tls_transport(boost::asio::io_context& loop, TlsTransportOptions options,
                                                                        TransportEvents& events, Rng& random);

}  // namespace caduceus
