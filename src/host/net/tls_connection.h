// Drives one connection by the event loop: its socket, TLS and frames, and when it is dialled again. Only sources of this
// folder include this header.
#pragma once

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <memory>
#include <string>

#include "core/base/rng.h"
#include "host/net/address.h"
#include "host/net/frame.h"
#include "host/net/tls_session.h"
#include "host/net/transport.h"

namespace caduceus {

class TlsConnection : public std::enable_shared_from_this<TlsConnection> {
 public:
  using Clock = std::chrono::steady_clock;

  // Owner has the connection. None of these calls comes after close().
  class Owner {
   public:
    virtual void on_established(TlsConnection& connection) = 0;
    virtual void on_frame(TlsConnection& connection, Bytes frame) = 0;
    // `why` is empty if the other side closed the connection in good order.
    virtual void on_ended(TlsConnection& connection, const std::string& why, bool their_fault) = 0;

   protected:
    ~Owner() = default;
  };

  // REQUIRES: `owner` and `scratch` live until close(). All connections of a thread share `scratch`.
  TlsConnection(Owner& owner, boost::asio::ip::tcp::socket socket, Bytes& scratch);

  [[nodiscard]] const std::string& remote() const { return remote_; }
  [[nodiscard]] const TlsSession& session() const { return *session_; }
  [[nodiscard]] bool has_session() const { return session_ != nullptr; }  // true once somebody took the connection

  // Tries these endpoints one after the other, and then starts as the side that connects. The time for the handshake
  // counts from now.
  void connect(const boost::asio::ip::tcp::resolver::results_type& endpoints, const TlsContext& context, Purpose purpose);
  // Makes the handshake, and then calls on_established(). `purpose` is what the side that connects asks for. REQUIRES:
  // the socket is connected.
  void start(const TlsContext& context, TlsSession::Side side, Purpose purpose = Purpose::peer);
  // Says who the other side is to the owner, how long its frames may be, and what there is to send it. It is called in
  // on_established().
  void open(PeerId peer, std::size_t frame_limit, FrameQueue& queue);
  [[nodiscard]] PeerId peer() const { return peer_; }

  void flush();  // sends what is queued
  void pause() { paused_ = true; }
  void resume();
  void close();
  // Closes the connection, and tells the owner why.
  void fail(const std::string& why) { end(why, false); }
  [[nodiscard]] bool is_closed() const { return closed_; }

  // Ends the connection if it makes no progress. The owner calls this now and then, so that nothing else has to set a
  // timer.
  void check_progress(Clock::time_point now, std::chrono::milliseconds handshake, std::chrono::milliseconds frame);
  [[nodiscard]] std::uint64_t frames() const { return frames_; }  // counts the frames that came
  // Returns when something last came over the connection; at first, when it was made.
  [[nodiscard]] Clock::time_point heard() const { return heard_; }
  // Returns true if the connection has worked: a frame came over it, or it is as old as `least`.
  [[nodiscard]] bool has_lived(std::chrono::milliseconds least) const { return frames_ > 0 || Clock::now() - since_ >= least; }

 private:
  void handshake();
  void read();
  void hand_on_frames();
  void wait_to_read();
  void wait_to_write();
  // Returns false if the connection ended.
  bool send_encrypted();
  void end(const std::string& why, bool their_fault);

  Owner* owner_;
  boost::asio::ip::tcp::socket socket_;
  Bytes* scratch_;
  std::string remote_;
  std::unique_ptr<TlsSession> session_;  // set once the connection is made
  std::unique_ptr<FrameReader> reader_;  // set from open() on
  FrameQueue* queue_ = nullptr;  // set from open() on
  PeerId peer_;
  bool closed_ = false, paused_ = false, waits_to_read_ = false, waits_to_write_ = false;

  Clock::time_point since_ = Clock::now();
  Clock::time_point heard_ = since_;
  Clock::time_point tried_;  // when the last endpoint so far had its turn
  int untried_ = 0;          // endpoints that did not have their turn yet
  std::uint64_t frames_ = 0, received_ = 0, sent_ = 0;  // frames that came, bytes that came and left
  static constexpr std::uint64_t least_progress = 65'536;  // bytes of a frame that count as much as a whole one
  struct Progress {
    std::uint64_t count = 0;
    Clock::time_point at;
  } read_progress_, write_progress_;
};

// Says how long to wait before the next try: twice as long each time. Half of the wait is random, so that those who
// lost the same peer do not all come back at once.
class Backoff {
 public:
  using Duration = std::chrono::milliseconds;

  // REQUIRES: 0 < first <= last.
  Backoff(Duration first, Duration last) : first_(first), last_(last), next_(first) {}

  Duration next(Rng& random) {
    const Duration whole = next_;
    next_ = std::min(2 * next_, last_);
    const auto byte = random.bytes<1>()[0];
    return whole / 2 + whole * byte / 510;
  }
  void reset() { next_ = first_; }

 private:
  Duration first_;
  Duration last_;
  Duration next_;
};

// Connects to one peer, again and again until it is there.
class Dialler : public std::enable_shared_from_this<Dialler> {
 public:
  using Clock = std::chrono::steady_clock;

  // REQUIRES: `context` and `random` live until stop().
  Dialler(boost::asio::io_context& loop, Address address, const TlsContext& context, Purpose purpose, Backoff backoff, Rng& random);

  // Connects `fresh` and starts its handshake. The owner of `fresh` hears what becomes of it. REQUIRES: its socket is
  // not open.
  void dial(std::shared_ptr<TlsConnection> fresh);
  // Returns what dial() was given. drop() forgets it, after it failed or is established.
  [[nodiscard]] const std::shared_ptr<TlsConnection>& connection() const { return connection_; }
  void drop() { connection_ = nullptr; }

  // Calls `then` when it is time for the next try.
  void wait(std::function<void()> then);
  void not_before(Clock::time_point time) { not_before_ = std::max(not_before_, time); }
  [[nodiscard]] Clock::time_point not_before() const { return not_before_; }
  void reset() { backoff_.reset(); }
  void stop();

 private:
  void look_up();

  boost::asio::ip::tcp::resolver resolver_;
  boost::asio::steady_timer timer_;
  Address address_;
  bool is_number_ = false;  // the address is a number, which is not looked up
  bool looks_up_ = false;
  boost::asio::ip::tcp::resolver::results_type endpoints_;  // from the last look-up that found any
  const TlsContext& context_;
  const Purpose purpose_;
  Backoff backoff_;
  Rng& random_;
  std::shared_ptr<TlsConnection> connection_;
  Clock::time_point not_before_;
  bool stopped_ = false;
};

}  // namespace caduceus
