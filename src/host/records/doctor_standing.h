// Reads from SUP's state what a hospital has to know of a doctor who asks it for something of a patient's
// (docs/protocol.md §6, §7). REQUIRES: every call is made on the loop.
#pragma once

#include "host/records/record_context.h"

namespace caduceus {

// DoctorStanding is what SUP says of a doctor and of who licensed him.
struct DoctorStanding {
  VerificationKey key;
  VerificationKey issuer;
  bool is_revoked = false;
};
// Errors: Reject::account_unknown, request_licence.
[[nodiscard]] Checked<DoctorStanding> standing_of(RecordContext& context, const Identity& doctor, const Licence& licence);
// Errors: Reject::caller_other if the request is another doctor's; as standing_of().
[[nodiscard]] Checked<EmergencyView> emergency_view(RecordContext& context, const Identity& caller, const EmergencyRequest& request);

// Errors: Reject::sup_behind (a revocation may not be known here), licence_expired, doctor_revoked.
[[nodiscard]] Checked<void> check_still_licensed(RecordContext& context, const Licence& licence);
// Checks the same of an emergency that SUP committed at this time. Errors: also Reject::emergency_expired.
[[nodiscard]] Checked<void> check_still_in_time(RecordContext& context, const Licence& licence, Time committed);

// Names the turn that the requests under one tx_ur take.
[[nodiscard]] Bytes about_emergency(const TransactionHash& htxu);

}  // namespace caduceus
