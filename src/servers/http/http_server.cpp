#include "servers/http/http_server.h"

#include <algorithm>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/dispatch.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <list>
#include <thread>
#include <tuple>
#include <unordered_map>

#include "core/base/secret.h"
#include "host/net/callers.h"
#include "host/net/tls_counts.h"
#include "servers/http/byte_range.h"
#include "servers/http/http_stream.h"
#include "servers/http/http_tls.h"

namespace caduceus {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::asio::ip::tcp;
using Clock = std::chrono::steady_clock;
using Error = boost::system::error_code;
using Parser = http::request_parser<http::buffer_body>;

constexpr auto quietly = asio::as_tuple(asio::use_awaitable);
constexpr std::size_t piece_bytes = 64U << 10U;

struct Connection {
  enum class State : std::uint8_t {
    waits,  // for a request
    works,
    hears  // events
  };

  Connection(tcp::socket socket, asio::ssl::context* tls) : stream(std::move(socket), tls), wake(stream.get_executor()) {
    Error error;
    from = this->socket().remote_endpoint(error).address();
    // Who listens on "::" hears IPv4, too, in this form.
    if (from.is_v6() && from.to_v6().is_v4_mapped()) from = asio::ip::make_address_v4(asio::ip::v4_mapped, from.to_v6());
    holder = caller_network(from.to_string());
    std::ignore = this->socket().set_option(tcp::no_delay(true), error);
  }
  [[nodiscard]] tcp::socket& socket() { return stream.tcp().socket(); }
  void close() {
    is_closed = true;
    stream.tcp().close();
    wake.cancel();
  }

  HttpStream stream;
  boost::beast::basic_flat_buffer<WipingAllocator<char>> buffer;  // a passphrase may come
  asio::ip::address from;
  std::string holder;  // the network for which the connection counts
  std::size_t body_bytes = 0;  // in memory, of a body that is on its way
  State state = State::waits;
  Clock::time_point since = Clock::now();
  bool is_closed = false;
  std::optional<Parser> parser;  // of the request that comes
  HttpRequest request;
  asio::steady_timer wake;  // ends when there is an answer, or an event
  std::optional<HttpResponse> response;
  std::uint64_t channel = 0;
  std::string events;
};

HttpRequest request_of(const Parser::value_type& message) {
  HttpRequest request;
  request.method = std::string(message.method_string());
  const std::string_view target(message.target().data(), message.target().size());
  const std::size_t question = std::min(target.size(), target.find('?'));
  request.path = percent_decoded(target.substr(0, question)).value_or("");
  request.query = target.substr(std::min(target.size(), question + 1));
  for (const auto& field : message) {
    std::string name(field.name_string());
    std::ranges::transform(name, name.begin(), [](char one) { return one >= 'A' && one <= 'Z' ? static_cast<char>(one + 32) : one; });
    std::string& value = request.headers[std::move(name)];
    if (!value.empty()) value += ", ";
    value += std::string(field.value());
  }
  return request;
}

// Writes the header. No value makes a line of its own.
std::string head_of(const HttpResponse& response, bool goes_on) {
  std::string head = "HTTP/1.1 " + std::to_string(response.status) + " " + std::string(reason_of(response.status)) + "\r\n";
  for (const auto& [name, value] : response.headers) {
    head += name + ": ";
    std::ranges::copy_if(value, std::back_inserter(head), [](char one) { return static_cast<unsigned char>(one) >= 0x20 && one != 0x7f; });
    head += "\r\n";
  }
  if (!response.is_event_stream && response.status != 204 && response.status != 304)
    head += "Content-Length: " + std::to_string(response.body.size()) + "\r\n";
  return head + (goes_on ? "Connection: keep-alive\r\n\r\n" : "Connection: close\r\n\r\n");
}

}  // namespace

class HttpServer::Sockets {
 public:
  Sockets(HttpService& service, const HttpLimits& limits, std::unique_ptr<HttpTls> tls)
      : service_(service), limits_(limits), tls_(std::move(tls)), acceptor_(loop_) {}

  Error listen(const HttpPlace& place) {
    is_https_only_ = place.is_https_only;
    proxies_ = place.proxies;
    Error error;
    const tcp::endpoint endpoint(asio::ip::make_address(place.address, error), place.port);
    if (error) return error;
    if (acceptor_.open(endpoint.protocol(), error) || acceptor_.set_option(tcp::acceptor::reuse_address(true), error)) return error;
    if (acceptor_.bind(endpoint, error)) return error;
    return acceptor_.listen(tcp::acceptor::max_listen_connections, error);
  }
  [[nodiscard]] std::uint16_t port() const { return acceptor_.local_endpoint().port(); }

  void start() {
    asio::co_spawn(loop_, accept(), asio::detached);
    thread_ = std::thread([this] { loop_.run(); });
  }
  // The loop ends by itself once nothing is left to wait for.
  void stop() {
    if (!thread_.joinable()) return;
    asio::post(loop_, [this] {
      is_stopped_ = true;
      Error error;
      std::ignore = acceptor_.close(error);
      for (const auto& one : connections_) one->close();
    });
    thread_.join();
  }
  void tell(std::string text, std::uint64_t channel) {
    asio::post(loop_, [this, text = std::move(text), channel] {
      for (const auto& one : connections_) {
        if (one->state != Connection::State::hears || one->channel != channel) continue;
        one->events += text;
        if (one->events.size() > piece_bytes) one->close();  // its reader does not read
        one->wake.cancel();
      }
    });
  }
  void end_streams(std::uint64_t channel) {
    asio::post(loop_, [this, channel] {
      for (const auto& one : connections_) {
        if (one->state == Connection::State::hears && one->channel == channel) one->close();
      }
    });
  }

 private:
  asio::awaitable<void> accept() {
    asio::steady_timer pause(loop_);
    while (!is_stopped_) {
      auto [error, socket] = co_await acceptor_.async_accept(quietly);
      if (error && !is_stopped_) {  // no descriptor is left, for one
        pause.expires_after(std::chrono::milliseconds(100));
        co_await pause.async_wait(quietly);
        continue;
      }
      if (is_stopped_) break;
      const auto made = std::make_shared<Connection>(std::move(socket), tls_ ? &tls_->context() : nullptr);
      if (!make_room(*made)) continue;
      connections_.push_back(made);
      asio::co_spawn(loop_, serve(made), [this, made](const std::exception_ptr& /*what broke this one*/) { connections_.remove(made); });
    }
  }

  // Closes a connection if there are too many. Nobody displaces an address that has fewer, and a connection that is at
  // work gives way only if that makes the shares more even. Returns false if there is no room.
  bool make_room(const Connection& made) {
    std::size_t all = 0, own = 0;
    for (const auto& one : connections_) {
      if (one->is_closed) continue;
      ++all;
      if (one->holder == made.holder) ++own;
    }
    const bool has_too_many = own >= limits_.of_an_address && !proxies_.contains(made.from.to_string());
    if (all < limits_.connections && !has_too_many) return true;
    return close_one([](const Connection& /*one*/) { return std::size_t{1}; },
                     [&](const Connection& one, std::size_t held) {
                       if (has_too_many && one.holder != made.holder) return false;
                       return one.state == Connection::State::waits ? held >= own : held > own + 1;
                     });
  }

  // Notes how much of a body a connection has in memory, and closes connections, perhaps this one, while all have too much.
  void hold_body(Connection& holding, std::size_t bytes) {
    holding.body_bytes = bytes < piece_bytes ? 0 : bytes;
    while (holding.body_bytes > 0) {
      std::size_t all = 0;
      for (const auto& one : connections_) all += one->is_closed ? 0 : one->body_bytes;
      if (all <= limits_.body_bytes) return;
      close_one([](const Connection& one) { return one.body_bytes; },
                [](const Connection& one, std::size_t /*held*/) { return one.body_bytes > 0; });
    }
  }

  // Closes a connection of the address whose connections weigh most: an idle one first, and of these the oldest. Returns
  // false if none may go.
  bool close_one(const std::function<std::size_t(const Connection&)>& weight,
                 const std::function<bool(const Connection&, std::size_t held)>& may_go) {
    std::unordered_map<std::string_view, std::size_t> held;
    for (const auto& one : connections_) held[one->holder] += one->is_closed ? 0 : weight(*one);
    Connection* chosen = nullptr;
    std::tuple<std::size_t, bool, Clock::duration> highest;
    for (const auto& one : connections_) {
      const std::size_t of_holder = held[one->holder];
      const std::tuple rank(of_holder, one->state == Connection::State::waits, -one->since.time_since_epoch());
      if (one->is_closed || (chosen != nullptr && rank <= highest) || !may_go(*one, of_holder)) continue;
      chosen = one.get();
      highest = rank;
    }
    if (chosen != nullptr) chosen->close();
    return chosen != nullptr;
  }

  // Agrees on keys, where there is TLS.
  asio::awaitable<bool> begin(std::shared_ptr<Connection> one) const {
    if (!one->stream.tls()) co_return true;
    one->stream.tcp().expires_after(limits_.header);
    const auto [error] = co_await one->stream.tls()->async_handshake(asio::ssl::stream_base::server, quietly);
    if (!error) count_tls_connection(one->stream.tls()->native_handle());
    co_return !error;
  }

  asio::awaitable<void> serve(std::shared_ptr<Connection> one) {
    bool goes_on = co_await begin(one);
    while (goes_on && !one->is_closed) {
      goes_on = co_await serve_request(one);
      one->holder = caller_network(one->from.to_string());
    }
    // A socket that is closed with unread bytes takes its last answer back: they are read away.
    one->state = Connection::State::waits;
    Error error;
    one->stream.tcp().expires_after(std::chrono::seconds(2));
    if (one->stream.tls()) co_await one->stream.tls()->async_shutdown(quietly);
    std::ignore = one->socket().shutdown(tcp::socket::shutdown_send, error);
    std::vector<char> rest(piece_bytes);
    while (!error) {
      const auto [end, size] = co_await one->stream.tcp().async_read_some(asio::buffer(rest), quietly);
      error = end;
    }
  }

  // Returns whether another request may follow on this connection.
  asio::awaitable<bool> serve_request(std::shared_ptr<Connection> one) {
    one->parser.emplace();
    one->parser->header_limit(limits_.header_bytes);
    one->parser->body_limit(boost::none);  // read_body() counts
    one->state = Connection::State::waits;
    one->since = Clock::now();
    one->stream.tcp().expires_after(limits_.header);
    const auto [error, size] = co_await http::async_read_header(one->stream, one->buffer, *one->parser, quietly);
    one->state = Connection::State::works;
    one->request = request_of(one->parser->get());
    one->request.from = proxies_.client_of(one->from.to_string(), one->request.header("x-forwarded-for"));
    one->holder = caller_network(one->request.from);
    if (error) {
      const bool is_request = error.category() == http::make_error_code(http::error::bad_version).category() &&
                              error != http::error::end_of_stream && error != http::error::partial_message;
      const unsigned status = error == http::error::header_limit ? 431 : 400;
      if (is_request) co_await write(one, service_.refuse(one->request, status), false, false);
      co_return false;
    }
    const bool is_head = one->request.method == "HEAD", is_kept = one->parser->keep_alive();
    const auto most = service_.admit(one->request);
    if (!most) {
      const bool goes_on = is_kept && one->parser->is_done();
      co_return co_await write(one, most.error(), is_head, goes_on) && goes_on;
    }
    if (const unsigned trouble = co_await read_body(one, *most); trouble != 0) {
      co_await write(one, service_.refuse(one->request, trouble), is_head, false);
      co_return false;
    }
    if (one->buffer.size() == 0) one->buffer.shrink_to_fit();  // which wipes what was read
    one->response.reset();
    const ByteRange range(one->request);
    service_.serve(std::exchange(one->request, {}), [this, one](HttpResponse response) {
      asio::dispatch(loop_, [one, response = std::move(response)]() mutable {
        one->response = std::move(response);
        one->wake.cancel();
      });
    });
    while (!one->response && !one->is_closed) {
      one->wake.expires_at(Clock::time_point::max());
      co_await one->wake.async_wait(quietly);
    }
    if (one->is_closed) co_return false;
    const HttpResponse response = range.of(*std::move(one->response));
    if (!response.is_event_stream) co_return co_await write(one, response, is_head, is_kept) && is_kept;
    // No event is lost between the answer and this: nothing else has run on this thread.
    begin_to_hear(*one, response.channel);
    if (co_await write(one, response, is_head, false)) co_await write_events(one);
    co_return false;
  }

  // Reads at most so many bytes. Returns 0, or the status by which the request is refused.
  asio::awaitable<unsigned> read_body(std::shared_ptr<Connection> one, std::uint64_t left) {
    Parser& parser = *one->parser;
    HttpRequest& request = one->request;
    if (parser.content_length().value_or(0) > left) co_return 413;
    if (!parser.is_done() && request.header("expect") == "100-continue") {
      static constexpr std::string_view go_on = "HTTP/1.1 100 Continue\r\n\r\n";
      const auto [error, size] = co_await asio::async_write(one->stream, asio::buffer(go_on), quietly);
      if (error) co_return 400;
    }
    std::vector<char, WipingAllocator<char>> piece(
        parser.is_done() ? 0 : std::min<std::uint64_t>(piece_bytes, parser.content_length().value_or(piece_bytes)));
    one->buffer.reserve(piece.size() / 4);  // Beast reads only 512 bytes at a time into a buffer without room
    // A short text would lie in the string itself, which leaves a copy of it behind wherever it is moved from.
    if (!request.file) request.body.reserve(std::max<std::size_t>(64, parser.content_length().value_or(0)));
    while (!parser.is_done()) {
      parser.get().body().data = piece.data();
      parser.get().body().size = piece.size();
      one->stream.tcp().expires_after(limits_.piece);
      const auto [error, size] = co_await http::async_read(one->stream, one->buffer, parser, quietly);
      if (error && error != http::error::need_buffer) co_return 400;
      const std::string_view came(piece.data(), piece.size() - parser.get().body().size);
      if (came.size() > left) co_return 413;
      left -= came.size();
      if (!request.file) {
        request.body += came;
        hold_body(*one, request.body.size());
      } else if (!request.file->bytes.add(as_bytes(came))) {
        co_return 507;
      }
    }
    co_return 0;
  }

  // Returns false if the reader has left, or does not read.
  asio::awaitable<bool> write(std::shared_ptr<Connection> one, HttpResponse response, bool is_head, bool goes_on) {
    if (is_https_only_) response.headers.emplace_back("Strict-Transport-Security", "max-age=31536000");
    const std::string head = head_of(response, goes_on);
    const std::string_view body = is_head ? std::string_view() : response.body;
    hold_body(*one, one->request.body.size() + (response.holder ? body.size() : 0));
    std::array parts{asio::buffer(head), asio::buffer(body.substr(0, piece_bytes))};
    one->stream.tcp().expires_after(limits_.piece);
    auto [error, size] = co_await asio::async_write(one->stream, parts, quietly);
    for (std::size_t at = piece_bytes; !error && at < body.size(); at += piece_bytes) {
      one->stream.tcp().expires_after(limits_.piece);
      std::tie(error, size) = co_await asio::async_write(one->stream, asio::buffer(body.substr(at, piece_bytes)), quietly);
    }
    hold_body(*one, one->request.body.size());  // of a request that was refused half-way
    co_return !error;
  }

  void begin_to_hear(Connection& one, std::uint64_t channel) {
    one.state = Connection::State::hears;
    one.channel = channel;
    one.since = Clock::now();
    one.events.clear();
    std::size_t count = 0;
    Connection* oldest = nullptr;
    for (const auto& other : connections_) {
      if (other->state != Connection::State::hears || other->channel != channel || other->is_closed) continue;
      ++count;
      if (oldest == nullptr || other->since < oldest->since) oldest = other.get();
    }
    if (count > limits_.event_streams) oldest->close();
  }

  asio::awaitable<void> write_events(std::shared_ptr<Connection> one) const {
    // Who reads events asks nothing more on this connection: what comes is its end.
    one->socket().async_wait(tcp::socket::wait_read, [one](const Error& /*error*/) { one->close(); });
    while (!one->is_closed) {
      if (one->events.empty()) {
        one->wake.expires_after(limits_.pause);
        co_await one->wake.async_wait(quietly);
      }
      if (one->is_closed) break;
      const std::string text = one->events.empty() ? ": still here\n\n" : std::exchange(one->events, {});
      one->stream.tcp().expires_after(limits_.piece);
      const auto [error, size] = co_await asio::async_write(one->stream, asio::buffer(text), quietly);
      if (error) break;
      one->stream.tcp().expires_never();
    }
  }

  HttpService& service_;
  HttpLimits limits_;
  TrustedProxies proxies_;
  const std::unique_ptr<HttpTls> tls_;
  asio::io_context loop_{1};
  tcp::acceptor acceptor_;
  std::list<std::shared_ptr<Connection>> connections_;
  bool is_https_only_ = false;
  bool is_stopped_ = false;
  std::thread thread_;
};

HttpServer::HttpServer(std::unique_ptr<Sockets> sockets) : sockets_(std::move(sockets)) {}
// NOLINTNEXTLINE(bugprone-exception-escape): only out of memory, which ends the program anyhow
HttpServer::~HttpServer() { stop(); }

Result<std::unique_ptr<HttpServer>> HttpServer::listen(const HttpPlace& place, HttpService& service, const HttpLimits& limits) {
  std::unique_ptr<HttpTls> tls;
  if (place.certificate) {
    TRY(tls, HttpTls::open(*place.certificate));
  }
  auto sockets = std::make_unique<Sockets>(service, limits, std::move(tls));
  if (const Error error = sockets->listen(place); error) return failure(error.message());
  return std::unique_ptr<HttpServer>(new HttpServer(std::move(sockets)));
}

std::uint16_t HttpServer::port() const { return sockets_->port(); }
void HttpServer::start() { sockets_->start(); }
void HttpServer::tell(std::string text, std::uint64_t channel) { sockets_->tell(std::move(text), channel); }
void HttpServer::end_streams(std::uint64_t channel) { sockets_->end_streams(channel); }
void HttpServer::stop() { sockets_->stop(); }

}  // namespace caduceus
