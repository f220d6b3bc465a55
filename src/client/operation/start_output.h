// Declares what `start` returns, for a patient and for a doctor.
#pragma once

#include "client/operation/operation.h"

namespace caduceus {

struct StartOutput {
  std::string identity, hospital, folder;
  Omittable<std::string> card{};  // a patient's
  Omittable<unsigned> device{};   // these two are of a doctor's licence
  Omittable<Time> expires{};
  CADUCEUS_KEYS(StartOutput, identity, hospital, folder, card, device, expires);
};

}  // namespace caduceus
