#include "servers/mllp/listener.h"

#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/write.hpp>
#include <iostream>
#include <list>
#include <thread>
#include <tuple>

#include "core/base/shown_text.h"
#include "host/formats/hl7v2/hl7v2_message.h"
#include "host/net/tls_counts.h"
#include "servers/http/http_tls.h"
#include "servers/http/listen_address.h"

namespace caduceus::mllp {
namespace {

namespace asio = boost::asio;
using Tcp = asio::ip::tcp;
using SocketError = boost::system::error_code;

constexpr std::size_t most_connections = 64, most_buffered = std::size_t{128} << 20U;
constexpr std::chrono::seconds handshake_time{15}, transfer_time{300}, accept_pause{1}, idle_time{3};

struct Sender {
  explicit Sender(Tcp::socket accepted) : socket(std::move(accepted)), deadline(socket.get_executor()) {}

  Tcp::socket socket;
  asio::steady_timer deadline;
  std::optional<asio::ssl::stream<Tcp::socket&>> tls;
  std::string address, common_name;
  std::array<char, 16'384> buffer{};
  std::string_view unread;  // in `buffer`
  Framer framer{formats::v2::most_message_size};
  std::optional<Block> block;  // while it is being answered
  std::string answer;
  std::chrono::steady_clock::time_point active_at;  // when it connected, sent bytes or was answered
};
using SenderPtr = std::shared_ptr<Sender>;

using TrustStore = std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)>;

// Returns null if the file has no certificate.
TrustStore trust_store(const std::filesystem::path& file) {
  TrustStore store(X509_STORE_new(), X509_STORE_free);
  // A partial chain lets a hospital list its senders' own certificates, where its CA also certifies other computers.
  if (store && (X509_STORE_load_file(store.get(), file.c_str()) != 1 || X509_STORE_set_flags(store.get(), X509_V_FLAG_PARTIAL_CHAIN) != 1))
    store.reset();
  return store;
}

std::string client_common_name(const SSL* ssl) {
  const X509* const certificate = SSL_get0_peer_certificate(ssl);
  if (certificate == nullptr) return {};
  std::array<char, 256> text{};
  const int size =
      X509_NAME_get_text_by_NID(X509_get_subject_name(certificate), NID_commonName, text.data(), static_cast<int>(text.size()));
  return {text.data(), static_cast<std::size_t>(std::max(size, 0))};
}

class SocketListener final : public Listener {
 public:
  SocketListener(std::filesystem::path client_ca, std::vector<Responder> responders)
      : client_ca_(std::move(client_ca)), idle_(std::move(responders)), workers_(idle_.size()) {}
  SocketListener(const SocketListener&) = delete;
  SocketListener& operator=(const SocketListener&) = delete;
  ~SocketListener() override { loop_.stop(); }

  Result<void> listen(const HttpPlace& place) {
    if (place.certificate) {
      TRY(tls_, HttpTls::open(*place.certificate));
    }
    SocketError error;
    const Tcp::endpoint at(asio::ip::make_address(place.address, error), place.port);
    if (error || acceptor_.open(at.protocol(), error) || acceptor_.set_option(Tcp::acceptor::reuse_address(true), error) ||
        acceptor_.bind(at, error) || acceptor_.listen(Tcp::acceptor::max_listen_connections, error))
      return failure("cannot listen for MLLP at {0}, port {1}: {2}"_t, {place.address, std::to_string(place.port), error.message()});
    port_ = acceptor_.local_endpoint(error).port();
    return {};
  }

  [[nodiscard]] std::uint16_t port() const override { return port_; }
  void start() override {
    accept();
    thread_ = std::jthread([this] { loop_.run(); });
  }

 private:
  using Transferred = std::function<void(const SocketError&, std::size_t)>;

  // Leaves new connections in the system's backlog while there are too many, and none of them is idle.
  void accept() {
    close_idle();
    if (senders_.size() > most_connections) return accept_after(accept_pause);
    acceptor_.async_accept([this](const SocketError& error, Tcp::socket socket) {
      if (!error) greet(std::make_shared<Sender>(std::move(socket)));
      // A process without descriptors would fail again at once.
      accept_after(error ? accept_pause : std::chrono::seconds(0));
    });
  }

  void accept_after(std::chrono::seconds time) {
    pause_.expires_after(time);
    pause_.async_wait([this](const SocketError& /*error*/) { accept(); });
  }

  // Firewalls drop idle connections without a word, so those make room. One that was active just now may have a message on its way.
  void close_idle() {
    while (senders_.size() > most_connections) {
      const SenderPtr idlest =
          std::ranges::min(senders_, {}, [](const SenderPtr& one) { return std::pair(one->block.has_value(), one->active_at); });
      if (idlest->block || std::chrono::steady_clock::now() - idlest->active_at < idle_time) return;
      close(idlest, "it is idle, and there are too many connections");
    }
  }

  void greet(const SenderPtr& sender) {
    SocketError ignored;
    sender->address = sender->socket.remote_endpoint(ignored).address().to_string();
    std::ignore = sender->socket.set_option(Tcp::socket::keep_alive(true), ignored);
    std::ignore = sender->socket.set_option(Tcp::no_delay(true), ignored);
    if (!tls_) return admit(sender);
    strangers_.push_back(sender);
    if (const SenderPtr oldest = strangers_.front(); strangers_.size() > most_connections) close(oldest, "there are too many handshakes");
    SSL* const ssl = sender->tls.emplace(sender->socket, tls_->context()).native_handle();
    const TrustStore trusted = trust_store(client_ca_);
    if (!trusted || SSL_ctrl(ssl, SSL_CTRL_SET_VERIFY_CERT_STORE, 1, trusted.get()) != 1)
      return close(sender, "--mllp-client-ca cannot be read");
    SSL_set_verify(ssl, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    // A resumed session would outlive the removal of its certificate.
    SSL_set_options(ssl, SSL_OP_NO_TICKET);
    SSL_set_num_tickets(ssl, 0);
    SSL_CTX_set_session_cache_mode(SSL_get_SSL_CTX(ssl), SSL_SESS_CACHE_OFF);
    limit(sender, handshake_time);
    sender->tls->async_handshake(asio::ssl::stream_base::server, [this, sender](const SocketError& error) {
      if (error || !sender->socket.is_open()) return close(sender, "TLS: " + error.message());
      count_tls_connection(sender->tls->native_handle());
      strangers_.remove(sender);
      sender->common_name = client_common_name(sender->tls->native_handle());
      sender->deadline.cancel();
      admit(sender);
    });
  }

  void admit(const SenderPtr& sender) {
    senders_.push_back(sender);
    advance(sender);
  }

  void limit(const SenderPtr& sender, std::chrono::seconds time) {
    sender->deadline.expires_after(time);
    sender->deadline.async_wait([this, sender](const SocketError& cancelled) {
      if (!cancelled) close(sender, "it has stalled");
    });
  }

  // Logs the reason, if there is one, and at most one a second.
  void close(const SenderPtr& sender, const std::string& reason = {}) {
    if (const auto now = std::chrono::steady_clock::now(); sender->socket.is_open() && !reason.empty() && now >= quiet_until_) {
      std::clog << "MLLP: closed a connection from " + sender->address + ": " + reason + "\n";
      quiet_until_ = now + std::chrono::seconds(1);
    }
    SocketError ignored;
    std::ignore = sender->socket.close(ignored);
    sender->deadline.cancel();
    for (auto* const all : {&strangers_, &senders_, &waiting_}) all->remove(sender);
  }

  [[nodiscard]] std::size_t buffered() const {
    std::size_t all = 0;
    for (const SenderPtr& one : senders_) all += one->framer.buffered() + (one->block ? one->block->message.size() : 0);
    return all;
  }

  // Queues the connection's next message, or reads more of it.
  void advance(const SenderPtr& sender) {
    if (!sender->socket.is_open()) return;
    sender->active_at = std::chrono::steady_clock::now();
    const bool was_in_block = sender->framer.is_in_block();
    sender->block = sender->framer.take(sender->unread);
    if (sender->framer.is_broken()) return close(sender, "it does not send MLLP blocks");
    if (sender->block) {
      sender->block->client = sender->common_name;
      sender->deadline.cancel();
      waiting_.push_back(sender);
      return dispatch();
    }
    if (sender->framer.buffered() > sender->buffer.size() && buffered() > most_buffered)
      return close(sender, "too many large messages arrive at once");
    if (!was_in_block && sender->framer.is_in_block()) limit(sender, transfer_time);
    const Transferred done = [this, sender](const SocketError& error, std::size_t size) {
      if (error) return close(sender);
      sender->unread = {sender->buffer.data(), size};
      advance(sender);
    };
    if (sender->tls) return sender->tls->async_read_some(asio::buffer(sender->buffer), done);
    sender->socket.async_read_some(asio::buffer(sender->buffer), done);
  }

  void dispatch() {
    if (idle_.empty() || waiting_.empty()) return;
    asio::post(workers_, [this, sender = waiting_.front(), respond = idle_.back()]() mutable {
      Result<std::string> answer = respond(*sender->block);
      asio::post(loop_, [this, to = std::move(sender), respond, made = std::move(answer)] {
        idle_.push_back(respond);
        dispatch();
        send(to, made);
      });
    });
    waiting_.pop_front();
    idle_.pop_back();
  }

  void send(const SenderPtr& sender, const Result<std::string>& answer) {
    if (answer && answer->empty()) return advance(sender);
    const std::string cause = answer ? "" : "not stored, send it again: " + one_line(answer.error().message);
    sender->answer = answer ? framed(*answer) : cause + "\r\n";
    limit(sender, transfer_time);
    const Transferred done = [this, sender, cause](const SocketError& error, std::size_t /*size*/) {
      if (error || !cause.empty()) return close(sender, cause);
      sender->deadline.cancel();
      advance(sender);
    };
    if (sender->tls) return asio::async_write(*sender->tls, asio::buffer(sender->answer), done);
    asio::async_write(sender->socket, asio::buffer(sender->answer), done);
  }

  asio::io_context loop_{1};
  Tcp::acceptor acceptor_{loop_};
  asio::steady_timer pause_{loop_};
  std::uint16_t port_ = 0;
  std::unique_ptr<HttpTls> tls_;
  std::filesystem::path client_ca_;
  std::list<SenderPtr> strangers_;  // in their handshakes; they cannot displace senders
  std::list<SenderPtr> senders_;
  std::list<SenderPtr> waiting_;  // for a responder
  std::chrono::steady_clock::time_point quiet_until_;
  std::vector<Responder> idle_;
  // The threads are last, so that they are joined first.
  asio::thread_pool workers_;
  std::jthread thread_;
};

}  // namespace

Result<void> check_senders(const HttpPlace& place, const std::filesystem::path& client_ca) {
  if (!place.certificate && !is_loopback_address(place.address))
    return failure("MLLP has no passwords: off loopback, give --mllp-certificate and --mllp-client-ca"_t);
  if (place.certificate && !trust_store(client_ca)) return failure("{0} has no certificate in PEM format"_t, {client_ca.string()});
  return {};
}

Result<std::unique_ptr<Listener>> Listener::open(const HttpPlace& place, const std::filesystem::path& client_ca,
                                                 std::vector<Responder> responders) {
  TRY_VOID(check_senders(place, client_ca));
  auto listener = std::make_unique<SocketListener>(client_ca, std::move(responders));
  TRY_VOID(listener->listen(place));
  return listener;
}

}  // namespace caduceus::mllp
