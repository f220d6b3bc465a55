// Runs one TLS port and its event loop on a thread, until it is destroyed.
#pragma once

#include <boost/asio/io_context.hpp>
#include <thread>

#include "host/net/tls_transport.h"

namespace caduceus {

class BackgroundPort {
 public:
  // REQUIRES: the loop, and whoever gets the transport's events, outlive this object.
  BackgroundPort(boost::asio::io_context& loop, std::unique_ptr<TlsTransport> transport)
      : loop_(loop), transport_(std::move(transport)), thread_([&loop] { loop.run(); }) {}
  BackgroundPort(const BackgroundPort&) = delete;
  BackgroundPort& operator=(const BackgroundPort&) = delete;
  ~BackgroundPort() {
    loop_.stop();
    thread_.join();
    transport_->stop();
  }

 private:
  boost::asio::io_context& loop_;
  std::unique_ptr<TlsTransport> transport_;
  std::thread thread_;
};

}  // namespace caduceus
