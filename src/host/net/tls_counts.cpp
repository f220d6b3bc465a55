#include "host/net/tls_counts.h"

#include <atomic>
#include <string_view>

#include "host/net/openssl.h"

namespace caduceus {
namespace {

struct TlsCounters {
  std::atomic<std::uint64_t> hybrid = 0;
  std::atomic<std::uint64_t> classical = 0;
};

TlsCounters& tls_counters() {
  static TlsCounters counters;
  return counters;
}

}  // namespace

void count_tls_connection(ssl_st* session) {
  // The group is known by its name, because the headers of OpenSSL 3.0 have no number for it.
  const char* const group = SSL_group_to_name(session, static_cast<int>(SSL_get_negotiated_group(session)));
  const bool is_hybrid = group != nullptr && std::string_view(group) == "X25519MLKEM768";
  ++(is_hybrid ? tls_counters().hybrid : tls_counters().classical);
}

TlsCounts tls_counts() { return {tls_counters().hybrid, tls_counters().classical}; }

}  // namespace caduceus
