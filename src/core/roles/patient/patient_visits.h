// First visits (docs/protocol.md §4): the patient begins, the hospital answers on the spot. A visit that was
// interrupted goes on with the same call and the same bytes.
#pragma once

#include "core/roles/patient/patient.h"
#include "core/roles/record_request.h"

namespace caduceus::roles::patient {

// Table 62, by hospital. The agreement itself says whether it is pending or active.
inline constexpr Table<Identity, Initiator> visits{62};

// Returns what she sends to the hospital whose registered key this is. A visit that was begun before has the same
// Hello. Errors: agreement_parties; signature_other_key when it was begun with another key of the hospital.
[[nodiscard]] Checked<Meet> begin_visit(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital, const Card& card,
                                        Rng& rng);
// Errors: visit_unknown, and those of Initiator::receive().
[[nodiscard]] Checked<ConfirmMeeting> visit_replied(WriteSet& step, const PatientSelf& self, const Identity& hospital, const Reply& reply,
                                                    Rng& rng);
[[nodiscard]] Checked<void> visit_acknowledged(WriteSet& step, const Identity& hospital, const Ack& ack);

// Returns a visit that the hospital has answered: from then on its keys are known, and the hospital's letters may
// overtake its last word. Errors: visit_unknown.
[[nodiscard]] Checked<Initiator> visit_at(const WriteSet& step, const Identity& hospital);
// Returns the hospitals that have answered a visit, and have not gone.
[[nodiscard]] std::vector<Identity> visited(const WriteSet& step);

}  // namespace caduceus::roles::patient
