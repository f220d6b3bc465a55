// Sends a command line's requests and receives the answers, over the frames of docs/reference/formats.md. It blocks.
#pragma once

#include <chrono>
#include <functional>
#include <memory>

#include "host/net/certificate.h"

namespace caduceus {

// Anybody is whoever answers, for a client that sends no secret and can judge the answer by itself.
struct Anybody {};

// ExpectedServer is whom we mean to speak to: a subject whose certificate we trust; or, before we know whom to trust,
// the server whose certificate has this fingerprint.
using ExpectedServer = std::variant<Subject, Bytes32, Anybody>;

struct ClientOptions {
  std::string address;  // "host:port"
  std::optional<TlsCredentials> self;  // none for a newcomer, who expects a fingerprint
  ExpectedServer server;  // a Subject needs credentials, or trust (CHECK)
  std::size_t answer_limit = 5 << 20;  // bytes
  Trust trust{};  // for a client that does not say who it is
  bool is_door = false;  // a hospital that passes browsers' frames on, and asks nothing itself
  std::function<bool()> is_abandoned{};  // is asked while the client waits, which ends as if its time were up
};

// Client is one connection, used for one call after the other by one thread.
class Client {
 public:
  // Connects. The time counts from when the look-up of the address has ended. Failure: nobody is there; it is not who
  // was expected; a certificate was refused; the server is too old. The message says which address, and what to do.
  [[nodiscard]] static Result<Client> connect(const ClientOptions& options, std::chrono::milliseconds timeout);
  // Begins connect() on another thread, and returns what waits for it, once. Dropping that abandons the attempt. An attempt
  // that has failed or grown old before anybody waits is made again. A browser sends it with its next handshakes.
  using Pending = std::function<Result<Client>()>;
  [[nodiscard]] static Pending connect_ahead(ClientOptions options, std::chrono::milliseconds timeout);

  // Sends one request and returns its answer. REQUIRES: the request has 1 byte or more. Failure: no answer in time; an
  // answer longer than the limit; a connection that broke. The client is of no use after a failure.
  [[nodiscard]] Result<Bytes> call(ByteView request, std::chrono::milliseconds timeout);
  // Send and receive for who has several requests under way. receive() returns nothing if nothing came in time, which
  // is no failure.
  [[nodiscard]] Result<void> send(ByteView frame, std::chrono::milliseconds timeout);
  [[nodiscard]] Result<std::optional<Bytes>> receive(std::chrono::milliseconds timeout);

  // Does connect() with all servers at once.
  [[nodiscard]] static std::vector<Result<Client>> connect_each(std::span<const ClientOptions> servers, std::chrono::milliseconds timeout);
  struct Call {
    Client* client = nullptr;
    Bytes request{};
    Bytes answer{};  // stays empty after a failure
  };
  // Does call() on all connections at once. Calls on the same one get its answers in the order of their arrival.
  static void call_each(std::span<Call> calls, std::chrono::milliseconds timeout);

  // Returns the version that the server says it runs, as full_version() writes it.
  [[nodiscard]] std::string server_version() const;

  // Traffic is what went over the network so far, with TLS and its handshake.
  struct Traffic {
    std::uint64_t sent = 0;
    std::uint64_t received = 0;
  };
  [[nodiscard]] Traffic traffic() const;

  // Returns the certificate that the server showed, and proved to own.
  [[nodiscard]] ByteView server_certificate() const;

  Client(const Client&) = delete;
  Client& operator=(const Client&) = delete;
  Client(Client&&) noexcept;
  Client& operator=(Client&&) noexcept;
  ~Client();

 private:
  struct State;
  explicit Client(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace caduceus
