// Counts this process's TLS connections by their key exchange. Only the hybrid group X25519MLKEM768 protects a recorded connection
// against a later quantum computer (docs/reference/security.md, "Quantum computers").
#pragma once

#include <cstdint>

struct ssl_st;  // OpenSSL's SSL

namespace caduceus {

struct TlsCounts {
  std::uint64_t hybrid = 0;
  std::uint64_t classical = 0;

  static auto fields(auto& self, auto visit) { return visit(self.hybrid, self.classical); }
  friend bool operator==(const TlsCounts&, const TlsCounts&) = default;
};

// Any thread may call these. REQUIRES: the session has just completed its handshake.
void count_tls_connection(ssl_st* session);
[[nodiscard]] TlsCounts tls_counts();

}  // namespace caduceus
