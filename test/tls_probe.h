// Plays a client that does what no honest one does: the test drives the other end of a TLS transport's socket.
#pragma once

#include <arpa/inet.h>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <memory>
#include <utility>

#include "host/net/frame.h"
#include "host/net/tls_session.h"

namespace caduceus::test {

// TcpProbe is a bare TCP connection to this machine, from one of its addresses 127.0.0.1 and above.
class TcpProbe {
 public:
  explicit TcpProbe(std::uint16_t port, in_addr_t from = INADDR_LOOPBACK) : descriptor_(::socket(AF_INET, SOCK_STREAM, 0)) {
    sockaddr_in own{}, to{};
    own.sin_family = AF_INET;
    own.sin_addr.s_addr = htonl(from);
    EXPECT_EQ(::bind(descriptor_, reinterpret_cast<const sockaddr*>(&own), sizeof own), 0);
    to.sin_family = AF_INET;
    to.sin_port = htons(port);
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::connect(descriptor_, reinterpret_cast<const sockaddr*>(&to), sizeof to), 0);
    ::fcntl(descriptor_, F_SETFL, O_NONBLOCK);
  }
  TcpProbe(const TcpProbe&) = delete;
  TcpProbe& operator=(const TcpProbe&) = delete;
  ~TcpProbe() { ::close(descriptor_); }

  // Returns how many bytes the system took.
  std::size_t send(ByteView bytes) const {
    const ssize_t count = ::send(descriptor_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    return count < 0 ? 0 : static_cast<std::size_t>(count);
  }
  // Returns true if the other side is gone. Throws away what the other side says.
  [[nodiscard]] bool is_over() const {
    Bytes thrown_away(4096);
    const ssize_t count = ::recv(descriptor_, thrown_away.data(), thrown_away.size(), 0);
    return count == 0 || (count < 0 && errno != EAGAIN);
  }
  [[nodiscard]] int get() const { return descriptor_; }

 private:
  int descriptor_;
};

// TlsProbe speaks TLS over a TcpProbe. pump() goes as far as it can.
class TlsProbe {
 public:
  using Outcome = TlsSession::Outcome;

  TlsProbe(std::uint16_t port, const TlsCredentials* credentials, Purpose purpose)
      : TlsProbe(port, *TlsContext::make(credentials), purpose) {}
  TlsProbe(std::uint16_t port, TlsContext context, Purpose purpose)
      : context_(unchecking(std::move(context))), tcp_(port), session_(context_, tcp_.get(), TlsSession::Side::connects, purpose) {
    SSL_CTX_set_app_data(context_.get(), this);
  }

  void pump() {
    while (!over_) {
      std::size_t count = 0;
      const Outcome outcome = ready_ ? session_.read(reader_.room(), count) : session_.handshake();
      if (session_.flush() == Outcome::broken || outcome == Outcome::ended || outcome == Outcome::broken) over_ = true;
      if (outcome != Outcome::done) return;
      if (!std::exchange(ready_, true)) continue;
      reader_.filled(count);
      while (auto frame = *reader_.next()) frames.push_back(std::move(*frame));
    }
  }
  [[nodiscard]] bool is_ready() const { return ready_ && !over_; }
  [[nodiscard]] bool is_over() const { return over_; }

  // Sends these bytes inside TLS, whatever they are.
  void send(ByteView bytes) {
    session_.write(bytes);
    session_.flush();
  }
  void send_frame(ByteView bytes) {
    const auto header = big_endian(static_cast<std::uint32_t>(bytes.size()));
    Bytes all(header.begin(), header.end());
    all.insert(all.end(), bytes.begin(), bytes.end());
    send(all);
  }
  // Changes the keys this many times, and wants the other side to do so, too.
  void change_keys(int times) {
    for (int i = 0; i < times; ++i) {
      ASSERT_EQ(SSL_key_update(tls_, SSL_KEY_UPDATE_REQUESTED), 1);
      session_.handshake();
    }
    session_.flush();
  }
  // Sends bytes below TLS, as somebody on the way could.
  void inject(ByteView bytes) const { tcp_.send(bytes); }
  // Returns how many bytes wait on our side because the other side does not read.
  [[nodiscard]] std::size_t unsent() const { return session_.unsent(); }

  std::vector<Bytes> frames;

 private:
  // Makes a context that trusts everybody, so that it is the other side that refuses.
  static TlsContext unchecking(TlsContext context) {
    SSL_CTX_set_verify(context.get(), SSL_VERIFY_NONE, nullptr);
    SSL_CTX_set_info_callback(context.get(), [](const SSL* tls, int /*where*/, int /*result*/) {
      static_cast<TlsProbe*>(SSL_CTX_get_app_data(SSL_get_SSL_CTX(tls)))->tls_ = const_cast<SSL*>(tls);
    });
    return context;
  }

  TlsContext context_;
  SSL* tls_ = nullptr;  // the session's
  TcpProbe tcp_;
  TlsSession session_;
  FrameReader reader_{5 << 20};
  bool ready_ = false;
  bool over_ = false;
};

}  // namespace caduceus::test
