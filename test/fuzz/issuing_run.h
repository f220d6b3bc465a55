// One honest enrolment by two of three holders: seeds are made of it, and decoded messages are verified against it.
#pragma once

#include "core/roles/issuing_request.h"
#include "test/threshold_world.h"

namespace caduceus::fuzz {

using IssuingMessage = std::variant<roles::NewcomerRequest, roles::NewcomerAnswer, roles::IssuerRequest>;

struct IssuingRun {
  SeededRng rng{1};
  threshold::HandedOver holders{2, 3, rng};
  threshold::Newcomer lee{holders, threshold::the_doctor, threshold::hospital_at(1), {1, 3}, rng};
  threshold::MemberKeys keys = lee.finish(holders, rng);

  [[nodiscard]] roles::IssuingNetwork network() const {
    return {holders.issuers.net, {holders.issuers.parameters, holders.issuers.accounts_key, {}, {}}};
  }
  [[nodiscard]] roles::IssuedParts issued() const { return {holders.issuers.secrets, lee.quorum, {lee.parts}}; }
};

}  // namespace caduceus::fuzz
