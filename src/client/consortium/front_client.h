// Asks the hospital that has invited a newcomer for her keys (docs/protocol.md §12, "Enrolment by k holders").
#pragma once

#include "client/consortium/enrolment.h"
#include "core/roles/newcomer.h"
#include "host/net/client.h"

namespace caduceus {

class FrontClient {
 public:
  // REQUIRES: the client is connected to this hospital's records port, and shows no certificate.
  FrontClient(Client client, Identity front) : client_(std::move(client)), front_(std::move(front)) {}

  // Failure: as Client::call(); the hospital refused, and why; it answered something else.
  [[nodiscard]] Result<roles::IssuingNetwork> network();
  // Returns the keys, checked. Holders that answer wrongly are left out. Failure: as network(); a new hospital waits for
  // the members, and the message has what its operator reads out to them.
  [[nodiscard]] Result<threshold::MemberKeys> keys(const SecretKey& token, const roles::IssuingNetwork& network,
                                                   const PendingRegistration& pending);

 private:
  [[nodiscard]] Result<roles::NewcomerAnswer> call(const roles::NewcomerRequest& request);
  [[nodiscard]] tl::unexpected<Failure> unexpected(const roles::NewcomerAnswer& answer) const;

  Client client_;
  Identity front_;
};

// Returns what a new hospital's operator reads out to the members: 128 bits of its admission's seal, in groups.
[[nodiscard]] std::string admission_fingerprint(const Bytes32& seal);

}  // namespace caduceus
