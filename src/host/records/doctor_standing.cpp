#include "host/records/doctor_standing.h"

namespace caduceus {

Checked<DoctorStanding> standing_of(RecordContext& context, const Identity& doctor, const Licence& licence) {
  TRY(roles::Party known, context.party_of(doctor));
  TRY(VerificationKey issuer, context.key_of(licence.hospital));
  // A doctor is revoked by his own hospital, so another's licence is none.
  if (known.relay != licence.hospital) return reject(Reject::request_licence);
  return DoctorStanding{std::move(known.key), std::move(issuer), context.chains().sup().is_revoked(licence.hospital, doctor)};
}

Checked<EmergencyView> emergency_view(RecordContext& context, const Identity& caller, const EmergencyRequest& request) {
  if (request.licence.licence.doctor != caller) return reject(Reject::caller_other);
  TRY(DoctorStanding doctor, standing_of(context, caller, request.licence.licence));
  return EmergencyView{context.now(),
                       context.chains().heights().sup_time,
                       context.chains().sup().emergency_request(request.htxu),
                       std::move(doctor.key),
                       std::move(doctor.issuer),
                       doctor.is_revoked};
}

Checked<void> check_still_licensed(RecordContext& context, const Licence& licence) {
  const Time now = context.now();
  if (distance(now, context.chains().heights().sup_time) > request_window) return reject(Reject::sup_behind);
  if (now >= licence.expires) return reject(Reject::licence_expired);
  if (context.chains().sup().is_revoked(licence.hospital, licence.doctor)) return reject(Reject::doctor_revoked);
  return {};
}

Checked<void> check_still_in_time(RecordContext& context, const Licence& licence, Time committed) {
  if (distance(context.now(), committed) > emergency_life) return reject(Reject::emergency_expired);
  return check_still_licensed(context, licence);
}

Bytes about_emergency(const TransactionHash& htxu) { return encode(std::pair(Byte{5}, htxu)); }

}  // namespace caduceus
