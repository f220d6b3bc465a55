// Serves an enrolment authority over TLS, on a thread of its own (docs/protocol.md §2). It refuses requests during a hand-over.
// After one, it closes its port and wipes its secrets.
#pragma once

#include "app/consortium/authority.h"

namespace caduceus {

class AuthorityService {
 public:
  // Failure: the port cannot be opened.
  [[nodiscard]] static Result<std::unique_ptr<AuthorityService>> start(EnrolmentAuthority authority, const std::string& listen);
  AuthorityService() = default;
  AuthorityService(const AuthorityService&) = delete;
  AuthorityService& operator=(const AuthorityService&) = delete;
  virtual ~AuthorityService() = default;

  [[nodiscard]] virtual std::uint16_t port() const = 0;
};

}  // namespace caduceus
