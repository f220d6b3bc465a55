#include "core/roles/record_request.h"

#include "core/base/signed_part.h"
#include "core/crypto/hash.h"

namespace caduceus::roles {
namespace {

constexpr std::string_view revocation_purpose = "revoke-grant";
constexpr std::string_view retirement_purpose = "retire-tokens";
constexpr std::string_view replacement_purpose = "replace-keys";

Bytes replacement_of(const Identity& hospital, const Identity& patient, const Identity& before) {
  return encode(std::pair(hospital, std::pair(patient, before)));
}

}  // namespace

SecretKey own_record_key(const AgreedKeys& keys, const AskOwn& asked) {
  return derive_key(KeyHash::hsk, "own record", {keys.to_initiator.expose(), encode(asked)});
}

RevokeGrant sign_revocation(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Bytes32& policy, Time now,
                            Rng& rng) {
  RevokeGrant revocation{patient.identity, hospital, policy, now, {}};
  revocation.signature = sign(ppub, patient, revocation_purpose, signed_part(revocation), rng);
  return revocation;
}

Checked<void> verify(const G1& ppub, const VerificationKey& patient, const RevokeGrant& revocation) {
  if (revocation.patient != patient.identity) return reject(Reject::letter_parties);
  return verify(ppub, patient, revocation_purpose, signed_part(revocation), revocation.signature);
}

RetireTokens sign_retirement(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Bytes32& slot, Time now, Rng& rng) {
  RetireTokens retirement{patient.identity, hospital, slot, now, {}};
  retirement.signature = sign(ppub, patient, retirement_purpose, signed_part(retirement), rng);
  return retirement;
}

Checked<void> verify(const G1& ppub, const VerificationKey& patient, const RetireTokens& retirement) {
  if (retirement.patient != patient.identity) return reject(Reject::letter_parties);
  return verify(ppub, patient, retirement_purpose, signed_part(retirement), retirement.signature);
}

Signature sign_replacement(const G1& ppub, const SigningKey& before, const Identity& hospital, const Identity& patient, Rng& rng) {
  return sign(ppub, before, replacement_purpose, replacement_of(hospital, patient, before.identity), rng);
}

Checked<void> verify_replacement(const G1& ppub, const VerificationKey& before, const Identity& hospital, const Readmit& order) {
  if (!order.signature.value) return reject(Reject::caller_other);
  return verify(ppub, before, replacement_purpose, replacement_of(hospital, order.patient, order.before), *order.signature.value);
}

bool is_protocol_probe(const RecordRequest& request) {
  const auto* const part = std::get_if<AskPart>(&request);
  return part != nullptr && encode(*part) == encode(protocol_probe());
}

}  // namespace caduceus::roles

template class caduceus::LargeVariant<caduceus::roles::RecordRequestKinds>;
template struct caduceus::Codec<caduceus::roles::RecordRequest::Variant>;
template class caduceus::LargeVariant<caduceus::roles::RecordResponseKinds>;
template struct caduceus::Codec<caduceus::roles::RecordResponse::Variant>;
