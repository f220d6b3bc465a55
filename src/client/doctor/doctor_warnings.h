// What a doctor should do now, so that no emergency finds out that he did not.
#pragma once

#include "client/words/phrases.h"
#include "core/crypto/licence.h"

namespace caduceus {

struct DoctorStanding {
  Licence licence;
  bool is_revoked = false;  // SUP has his hospital's word
  bool has_hospital_gone = false;
  bool wants_pin = false;  // his hospital backs no emergency of his until he has one
  std::size_t deliveries = 0;  // of records that were signed, and are not in the chart
  std::size_t letters = 0;  // that were not sent
};

// Returns a sentence for each, the most urgent first.
[[nodiscard]] std::vector<std::string> warnings_of(Language language, const DoctorStanding& standing, Time now);

}  // namespace caduceus
