#include "core/roles/emergency/emergency_right.h"

#include "core/crypto/primitives/hash.h"
#include "core/roles/emergency/index_entries.h"

namespace caduceus::roles {
namespace {

// Returns when the emergency began.
Checked<Time> check_handover(const EmergencyRight& right, const CommittedEmergency& own,
                             const std::optional<CommittedEmergency>& original) {
  if (!right.handover) return own.committed;
  if (!original) return reject(Reject::emergency_not_committed);
  const Bytes32 expected = emergency_hash(EmergencyKind::open, {right.request.scope.patient, {}, {}, right.handover->nonce});
  if (original->kind != EmergencyKind::open || original->hur != expected) return reject(Reject::emergency_other_request);
  if (original->hospital != own.hospital || right.handover->colleagues.items.back() != own.doctor) return reject(Reject::handover_other);
  return std::min(original->committed, own.committed);
}

}  // namespace

SecretKey handover_token(const SecretKey& token, const Bytes32& original, const Identity& colleague) {
  return SecretKey(mac(token, {as_bytes("hand-over"), original, encode(colleague)}));
}

SecretKey handover_token(const SecretKey& token, const HandoverChain& chain) {
  SecretKey derived = token.copy();
  for (const Identity& colleague : chain.colleagues.items) derived = handover_token(derived, chain.original, colleague);
  return derived;
}

Checked<Time> verify_emergency_request(const G1& ppub, const Identity& self, const EmergencyRight& right, const EmergencyView& view,
                                       const std::optional<CommittedEmergency>& original) {
  const EmergencyRequest& request = right.request;
  if (request.kind != EmergencyKind::open) return reject(Reject::emergency_kind);
  TRY_VOID(check_committed(self, request, view, emergency_right_life));
  TRY(const Time began, check_handover(right, *view.committed, original));
  const Time until = began + emergency_right_life;
  if (view.now >= until) return reject(Reject::emergency_expired);
  TRY_VOID(verify_licence(ppub, view.licence_issuer, request.licence, view.now));
  TRY_VOID(caduceus::verify(ppub, view.doctor, request));
  return until;
}

bool is_proved_by(const EmergencyRight& right, const SecretKey& token) {
  const SecretKey own = right.handover ? handover_token(token, *right.handover) : token.copy();
  return declassify(equal_in_constant_time(right.proof, list_proof(own, right.request))) != 0;
}

Checked<VerifiedEmergency> verify_emergency_right(const G1& ppub, const Identity& self, const EmergencyRight& right,
                                                  const EmergencyView& view, const std::optional<CommittedEmergency>& original,
                                                  const InitialFactors* link, std::span<const Bytes32> slots) {
  TRY(const Time until, verify_emergency_request(ppub, self, right, view, original));
  // An unknown patient gets the answer that a wrong token does (R22).
  if (link == nullptr) return reject(Reject::emergency_marks);
  const Identity& unlocked_by = (right.handover ? original : view.committed).value().doctor;
  for (const Bytes32& slot : slots) {
    if (is_proved_by(right, list_token(*link, slot))) return VerifiedEmergency{slot, until, unlocked_by};
  }
  return reject(Reject::emergency_marks);
}

}  // namespace caduceus::roles
