// Says where a record came from. core/roles/record_origin.h derives it from the record's signer.
#pragma once

#include <cstdint>

namespace caduceus::clinical {

enum class RecordOrigin : std::uint8_t {
  doctor,
  patient,  // uploaded by the patient; no clinician vouches for it
  system,   // sent by one of the hospital's systems
};

}  // namespace caduceus::clinical
