#include "core/roles/doctor/doctor_rights.h"

#include "core/roles/doctor/doctor_cases.h"

namespace caduceus::roles {
namespace {

std::vector<Policy> open_policies(const WriteSet& step) {
  std::vector<Policy> all;
  for (ReceivedGrant& grant : received_grants(step)) {
    Policy& policy = grant.content.grant.policy;
    if (step.get(doctor_grant_histories, policy.id).value_or(GrantHistory{}).end != GrantEnd::revoked) all.push_back(std::move(policy));
  }
  return all;
}

}  // namespace

HeldRights held_rights(const WriteSet& step, Time now) {
  HeldRights rights;
  for (const Policy& policy : open_policies(step)) {
    if (now < policy.expires) rights[policy.hospital].emplace(policy.patient, policy_hash(policy));
  }
  for (const auto& [when, access] : accesses_since(step, Time(now.value() - std::min(now.value(), case_life)))) {
    if (access.kind == AccessKind::emergency) rights[access.hospital].emplace(access.patient, Bytes32{});
  }
  return rights;
}

void note_ended(WriteSet& step, const Identity& hospital, const EndedRights& ended) {
  for (const TransactionHash& htxm : ended.erased.items) {
    if (!step.get(known_erasures, {hospital, htxm})) step.put(known_erasures, {hospital, htxm}, Byte{1});
  }
  if (ended.revoked.items.empty()) return;
  for (const Policy& policy : open_policies(step)) {
    if (policy.hospital == hospital && std::ranges::count(ended.revoked.items, policy_hash(policy)) > 0) {
      note_refusal(step, policy.id, Refusal::of(Reject::grant_revoked));
    }
  }
}

void note_dismissal(WriteSet& step, bool is_dismissed) {
  if (step.get(known_dismissal, Byte{0}).has_value() == is_dismissed) return;
  return is_dismissed ? step.put(known_dismissal, Byte{0}, Byte{1}) : step.erase(known_dismissal, Byte{0});
}

Checked<void> check_may_read(const WriteSet& step, Time licensed_until, Time now) {
  if (step.get(known_dismissal, Byte{0})) return reject(Reject::doctor_revoked);
  return now < licensed_until ? Checked<void>() : reject(Reject::licence_expired);
}

void report_access(WriteSet& step, const DoctorSelf& self, const GrantRequest& request, Time now, Rng& rng) {
  const auto card = step.get(doctor_patients, request.policy.patient);
  if (!card) return;
  send_letter(step, self, card->party(), AccessReport{request.policy.id, request_hash(request), request.time, request.records}, now, rng);
}

}  // namespace caduceus::roles
