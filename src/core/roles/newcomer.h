// Decides what a newcomer asks her front, and what she makes of its answers (docs/protocol.md §12, "Enrolment by k
// holders").
#pragma once

#include "core/roles/issuing_request.h"

namespace caduceus::roles {

// Returns the admission that the front has committed for this request. `account` is a patient's on MED, and else the front.
[[nodiscard]] threshold::Admission admission_of(const RegistrationRequest& request, const Identity& account);

// Returns the frame that carries a request. The frame may hold a token.
[[nodiscard]] SecretBytes newcomer_frame(const NewcomerRequest& request);

class Newcomer {
 public:
  // REQUIRES: `pending` outlives the newcomer; she has derived a patient's account herself.
  Newcomer(const IssuingNetwork& network, const PendingRegistration& pending, const Identity& account);

  [[nodiscard]] const threshold::Admission& admission() const { return admission_; }
  // Returns the next request, which leaves out every holder that has lied.
  [[nodiscard]] AskKeys request(const SecretKey& token) const;
  // Returns her keys, or nothing if she has found a new liar and is to ask again. Each issuance gives another L.
  // Errors: Reject::key_part_invalid, holder_unknown, holders_too_few, point_is_identity, which are the front's fault.
  [[nodiscard]] Checked<std::optional<threshold::MemberKeys>> take(const IssuedParts& issued);

 private:
  threshold::Issuers issuers_;
  const PendingRegistration& pending_;
  threshold::Admission admission_;
  std::vector<threshold::HolderNumber> liars_;  // in the round of issuers_
  std::size_t attempts_ = 0;
};

}  // namespace caduceus::roles
