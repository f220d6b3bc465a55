// Gives a test a block of ports that no other test uses, by the same rules as tools/devnet/ports.mjs.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>

#include "core/base/check.h"

namespace caduceus::e2e {

// ReservedPorts owns 50 consecutive ports on loopback for as long as it lives. It binds the first one for UDP, which no test uses.
class ReservedPorts {
 public:
  ReservedPorts() {
    constexpr std::size_t lowest = 10'000, block_count = 140;
    for (std::size_t i = 0; i < block_count && lock_ < 0; ++i) {
      first_ = lowest + ((static_cast<std::size_t>(::getpid()) + i) % block_count * block_size);
      lock_ = bound(SOCK_DGRAM, first_);
      if (lock_ >= 0 && !is_unused()) {
        ::close(lock_);
        lock_ = -1;
      }
    }
    CHECK(lock_ >= 0);
  }
  ReservedPorts(const ReservedPorts&) = delete;
  ReservedPorts& operator=(const ReservedPorts&) = delete;
  ~ReservedPorts() { ::close(lock_); }

  [[nodiscard]] std::size_t first() const { return first_; }

 private:
  static constexpr std::size_t block_size = 50;

  // Returns a socket that is bound to the port, or -1.
  static int bound(int type, std::size_t port) {
    const int descriptor = ::socket(AF_INET, type | SOCK_CLOEXEC, 0);
    CHECK(descriptor >= 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(static_cast<std::uint16_t>(port));
    if (::bind(descriptor, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0) return descriptor;
    ::close(descriptor);
    return -1;
  }

  // A killed test releases its reservation, but can leave its servers running.
  [[nodiscard]] bool is_unused() const {
    for (std::size_t port = first_; port < first_ + block_size; ++port) {
      const int probe = bound(SOCK_STREAM, port);
      if (probe < 0) return false;
      ::close(probe);
    }
    return true;
  }

  std::size_t first_ = 0;
  int lock_ = -1;
};

}  // namespace caduceus::e2e
