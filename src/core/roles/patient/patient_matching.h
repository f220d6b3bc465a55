// Makes a patient's keyslot of version 3 (docs/protocol.md §13). patient_slot_upkeep.h says where it is left.
#pragma once

#include "core/roles/patient/patient_index.h"

namespace caduceus::roles::patient {

// Does what enrol_biometrics() does, with a slot under the holders' key X. `first` are the hospitals that get it before
// all others. Errors: Reject::template_unusable; too_long for more scans than a slot takes.
[[nodiscard]] Checked<void> enrol_by_matching(WriteSet& step, const PatientSelf& self, const G1& holders_key,
                                              std::span<const Template> scans, std::vector<Identity> first, Rng& rng);

}  // namespace caduceus::roles::patient
