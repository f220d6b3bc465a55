// Serves MLLP. One thread has all sockets, and workers answer. A connection's messages are answered one at a time, in order.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "servers/http/http_server.h"
#include "servers/mllp/framer.h"

namespace caduceus::mllp {

// Returns the message to send back, which may be empty. A failure is logged, is sent as a line outside any block, and
// closes the connection: every sender then sends its message again, while many drop one that is negatively acknowledged.
using Responder = std::function<Result<std::string>(const Block&)>;

class Listener {
 public:
  // Listens, with a worker for each responder. Connections wait until start(). With TLS, a client needs a certificate
  // that is in `client_ca` or is issued by one there; all files are read again when they change.
  // Failure: the address is off loopback without TLS, or cannot be bound; a certificate cannot be read.
  [[nodiscard]] static Result<std::unique_ptr<Listener>> open(const HttpPlace& place, const std::filesystem::path& client_ca,
                                                              std::vector<Responder> responders);
  // Waits for the responders that are running, and closes all connections.
  virtual ~Listener() = default;

  [[nodiscard]] virtual std::uint16_t port() const = 0;
  virtual void start() = 0;
};

// Errors: senders off loopback would not be authenticated; `client_ca` has no certificate.
[[nodiscard]] Result<void> check_senders(const HttpPlace& place, const std::filesystem::path& client_ca);

}  // namespace caduceus::mllp
