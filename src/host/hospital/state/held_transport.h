// Delays the frames that a service sends, until the continuous backup has every change that they rest on (journal.h).
#pragma once

#include "host/net/transport.h"

namespace caduceus {

class HeldTransport final : public Transport {
 public:
  // Calls its argument when a frame may leave. REQUIRES: it keeps the order.
  using Hold = std::function<void(std::function<void()>)>;

  HeldTransport(Transport& inner, Hold hold) : inner_(inner), hold_(std::move(hold)) {}

  void send(PeerId peer, Frame frame) override {
    hold_([this, peer, frame = std::move(frame)] { inner_.send(peer, frame); });
  }
  void pause(PeerId peer) override { inner_.pause(peer); }
  void resume(PeerId peer) override { inner_.resume(peer); }
  [[nodiscard]] bool is_connected(PeerId peer) override { return inner_.is_connected(peer); }
  [[nodiscard]] bool is_outdated(PeerId peer) override { return inner_.is_outdated(peer); }
  [[nodiscard]] std::string network_of(PeerId peer) override { return inner_.network_of(peer); }
  [[nodiscard]] std::optional<CallerKey> key_of(PeerId peer) override { return inner_.key_of(peer); }
  void disconnect(PeerId peer) override { inner_.disconnect(peer); }
  void ban(PeerId peer, std::chrono::milliseconds duration) override { inner_.ban(peer, duration); }
  void shut_out(const Identity& who) override { inner_.shut_out(who); }
  [[nodiscard]] bool add_peer(const Identity& who, const std::string& address) override { return inner_.add_peer(who, address); }
  void stop() override { inner_.stop(); }

 private:
  Transport& inner_;
  Hold hold_;
};

}  // namespace caduceus
