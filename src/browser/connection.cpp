// Gives the client what host/net gives it on a computer. A connection is a session (core/door/session.h) whose frames are
// posted to the door that served the page.
#include "browser/worker.h"
#include "core/crypto/hash.h"
#include "core/door/session.h"
#include "core/door/x509.h"
#include "host/net/client.h"
#include "host/runtime/system.h"

namespace caduceus {

struct Client::State {
  using Patience = std::chrono::milliseconds;

  std::string address;
  std::string to;  // as the door calls the server
  door::Meant meant;
  std::optional<TlsCredentials> self;
  std::optional<door::Session> session;
  Bytes server;  // the certificate that it showed
  std::vector<Bytes> answers;  // of send(), until they are received

  ~State() {
    if (session) static_cast<void>(exchange(session->seal({}), Patience(1000)));  // frees the place at the server
  }

  template <class T>
  static Result<T> checked(Checked<T> value) {
    if (!value) return tl::unexpected(Failure::of(value.error()));
    return *std::move(value);
  }

  template <class Wanted>
  Result<Wanted> post(const door::Request& request, Patience patience) const {
    const Bytes frame = encode(request);
    const int size = worker::post(to.data(), to.size(), frame.data(), frame.size(), static_cast<int>(patience.count()));
    if (size == 0) return failure("there is no connection to the hospital: is this phone online?");
    if (size == -404) return failure("the hospital that serves this page does not know this address");
    if (size < 0) return failure("the hospital that serves this page cannot reach it now");
    TRY(door::Answer answer, checked(decode<door::Answer>(worker::take(static_cast<std::size_t>(size)).expose())));
    if (auto* const wanted = std::get_if<Wanted>(&answer)) return std::move(*wanted);
    const auto* const refusal = std::get_if<Refusal>(&answer);
    return tl::unexpected(refusal != nullptr ? Failure::of(*refusal) : Failure::of(Reject::session_reordered));
  }

  Result<SecretBytes> exchange(const door::Sealed& frame, Patience patience) {
    auto opened = post<door::Sealed>(frame, patience).and_then([&](const door::Sealed& answer) { return checked(session->open(answer)); });
    if (!opened) session.reset();
    return opened;
  }

  Result<void> shake_hands(Patience patience) {
    SystemRandom random;
    const door::ClientHandshake handshake(meant, random);
    TRY(const auto welcome, post<door::Welcome>(handshake.hello(), patience));
    const auto shown = self ? std::optional(door::Credentials{self->key, self->certificate}) : std::nullopt;
    TRY(auto finished, checked(handshake.finish(welcome, shown, wall_clock())));
    session = std::move(finished.first);
    server = welcome.server.certificate.value;
    TRY_VOID(exchange(finished.second, patience));
    return {};
  }

  // A server forgets a session that is silent, and a phone sleeps often.
  Result<SecretBytes> ask(ByteView request, Patience patience) {
    if (session) {
      auto answer = exchange(session->seal(request), patience);
      if (answer || answer.error().reason != name(Reject::session_mixed)) return answer;
    }
    TRY_VOID(shake_hands(patience));
    return exchange(session->seal(request), patience);
  }
};

Client::Client(std::unique_ptr<State> state) : state_(std::move(state)) {}
Client::Client(Client&&) noexcept = default;
Client& Client::operator=(Client&&) noexcept = default;
Client::~Client() = default;

Result<Client> Client::connect(const ClientOptions& options, std::chrono::milliseconds timeout) {
  auto state = std::make_unique<State>();
  state->address = state->to = options.address;
  if (options.self) state->self = options.self->copy();
  if (const auto* const subject = std::get_if<Subject>(&options.server)) {
    state->meant = {certificate_name(*subject), options.self ? options.self->trust : options.trust, {}};
    if (std::holds_alternative<Pkg>(*subject)) state->to = "pkg";
  } else if (const auto* const pinned = std::get_if<Bytes32>(&options.server)) {
    state->meant.fingerprint = *pinned;
    state->to = "pkg@" + options.address;
  }
  if (const auto done = state->shake_hands(timeout); !done) return failure("{0}: {1}", {options.address, done.error()});
  return Client(std::move(state));
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a computer's client keeps the options
Client::Pending Client::connect_ahead(ClientOptions /*options*/, std::chrono::milliseconds /*timeout*/) { return {}; }

Result<Bytes> Client::call(ByteView request, std::chrono::milliseconds timeout) {
  const auto answer = state_->ask(request, timeout);
  if (!answer || answer->size() == 0)
    return failure("{0}: {1}", {state_->address, answer ? Failure::of(Reject::too_short) : answer.error()});
  return Bytes(answer->expose().begin(), answer->expose().end());
}

Result<void> Client::send(ByteView frame, std::chrono::milliseconds timeout) {
  TRY(state_->answers.emplace_back(), call(frame, timeout));
  return {};
}

Result<std::optional<Bytes>> Client::receive(std::chrono::milliseconds /*timeout*/) {
  if (state_->answers.empty()) return std::nullopt;
  Bytes first = std::move(state_->answers.front());
  state_->answers.erase(state_->answers.begin());
  return first;
}

ByteView Client::server_certificate() const { return state_->server; }

// Release 0.1.0 knows no sessions.
unsigned Client::protocol() const { return 2; }

SecretBytes make_tls_key() {
  SecretKey seed;
  SystemRandom().fill(seed.expose());
  return door::private_key(seed);
}

Result<Bytes> certificate_request(const SecretBytes& key) { return door::request_certificate(key); }

Checked<Subject> subject_of(ByteView certificate) {
  TRY(const door::Certificate read, door::read_certificate(certificate));
  return parse_certificate_name(read.name);
}

Result<void> check(const TlsCredentials& credentials) {
  const auto own = door::read_certificate(credentials.certificate);
  if (own && own->key == door::public_key(credentials.key) && door::check_trusted(*own, credentials.trust, wall_clock())) return {};
  return tl::unexpected(Failure::of(Reject::session_certificate));
}

}  // namespace caduceus
