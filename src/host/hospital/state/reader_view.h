// Gathers what the rules need from a node to say whether a doctor's right is in force.
#pragma once

#include "core/roles/hospital/consent/rights.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "host/hospital/state/record_context.h"

namespace caduceus {

// REQUIRES: it is called on the loop, and the context outlives the view.
[[nodiscard]] inline roles::ReaderView reader_view(RecordContext& context, const Licence& licence) {
  return {context.self(), licence, context.now(), [&context](const Identity& patient) {
            const auto account = context.step().get(roles::med_accounts, patient);
            return account ? context.chains().keyslots_of(*account) : std::vector<Bytes32>();
          }};
}

}  // namespace caduceus
