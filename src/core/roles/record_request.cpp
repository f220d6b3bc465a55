#include "core/roles/record_request.h"

#include "core/base/signed_part.h"
#include "core/crypto/hash.h"

namespace caduceus::roles {
namespace {

constexpr std::string_view revocation_purpose = "revoke-grant";
constexpr std::string_view retirement_purpose = "retire-tokens";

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

std::optional<RecordRequest> for_protocol_1(RecordRequest request) {
  if (request.index() >= RecordRequest(SetPinKey{}).index()) return std::nullopt;
  if (auto* const delivery = std::get_if<Deliver>(&request)) delivery->notes.value.reset();
  if (auto* const backing = std::get_if<BeginBacking>(&request)) backing->confirmation.value.reset();
  return request;
}

bool needs_protocol_3(const RecordRequest& request) { return request.index() >= RecordRequest(AskStatuses{}).index(); }

}  // namespace caduceus::roles

template struct caduceus::Codec<caduceus::roles::RecordRequest>;
template struct caduceus::Codec<caduceus::roles::RecordResponse>;
