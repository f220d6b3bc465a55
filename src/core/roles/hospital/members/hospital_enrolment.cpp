#include "core/roles/hospital/members/hospital_enrolment.h"

#include "core/sup/state/custody.h"

namespace caduceus::roles {
namespace {

constexpr std::size_t tokens_looked_at = 8;  // for each new one

std::optional<sup::AdmissionRecord> admission_record(const sup::SupState& state, const Identity& subject) {
  return record_in<sup::AdmissionRecord>(state.state(), sup::StateKey::admission(subject));
}

bool has_open_account(const sup::SupState& state, const Identity& subject) {
  return state.account(subject) || state.patient_account(subject);
}

bool has_admitted(const sup::AdmissionRecord& record, const Identity& hospital) {
  return std::ranges::count(record.admitters.items, hospital) != 0;
}

// Says whether a doctor has had keys, and if so whether they are known to be another hospital's.
std::optional<bool> is_elsewhere(const sup::SupState& state, const Identity& self, const Identity& doctor) {
  if (const auto account = state.account(doctor)) return account->hospital != self;
  const auto record = admission_record(state, doctor);
  if (!record) return std::nullopt;
  return !record->admitters.items.empty() && !has_admitted(*record, self);
}

Checked<void> check_invitable_doctor(const sup::SupState& state, const Identity& self, Identity doctor) {
  if (const auto elsewhere = is_elsewhere(state, self, doctor))
    return reject(*elsewhere ? Reject::account_hospital : Reject::identity_enrolled);
  if (--doctor.version == 0) return {};
  const auto before = is_elsewhere(state, self, doctor);
  if (!before) return reject(Reject::account_issued);
  return *before ? reject(Reject::account_hospital) : Checked<void>();
}

}  // namespace

Checked<void> check_invitable(const sup::SupState& state, const Identity& self, const Identity& newcomer) {
  if (!state.state().get(sup::StateKey::custody())) return reject(Reject::custody_none);
  if (newcomer.role == Role::doctor) return check_invitable_doctor(state, self, newcomer);
  if (newcomer.role == Role::patient_med || (newcomer.role != Role::miner && newcomer.version != 1)) return reject(Reject::token_identity);
  const auto record = admission_record(state, newcomer);
  if (record && !record->is_made && has_admitted(*record, self)) return reject(Reject::admission_taken);
  if (!has_open_account(state, newcomer) && !(record && record->is_made)) return {};
  return reject(newcomer.role == Role::miner ? Reject::identity_enrolled : Reject::seat_taken);
}

Time keep_token(WriteSet& step, const KeepToken& order, const Identity& account, Time now) {
  // Names are random, so the tokens behind the new one are a random sample.
  std::vector<Bytes32> useless;
  std::size_t seen = 0;
  step.for_each_from(kept_tokens, {}, order.name, [&](const Bytes32& name, const KeptToken& token) {
    if (token.expires + token_afterlife <= now) useless.push_back(name);
    return ++seen < tokens_looked_at;
  });
  for (const Bytes32& name : useless) step.erase(kept_tokens, name);
  const KeptToken token{order.newcomer, account, now + token_life};
  step.put(kept_tokens, order.name, token);
  return token.expires;
}

Checked<KeptToken> token_for(const WriteSet& step, const Bytes32& name, const Identity& newcomer) {
  auto token = step.get(kept_tokens, name);
  if (!token) return reject(Reject::token_unknown);
  if (token->newcomer != newcomer) return reject(Reject::token_identity);
  if (was_cancelled_since(step, newcomer, Time(token->expires.value() - token_life))) return reject(Reject::invitation_cancelled);
  return *std::move(token);
}

Checked<bool> is_admitted_by(const sup::SupState& state, const Identity& front, const threshold::Admission& admission) {
  const auto record = admission_record(state, admission.subject());
  const bool is_open = has_open_account(state, admission.subject());
  if (!record) return is_open ? reject(Reject::admission_taken) : Checked<bool>(false);
  const bool is_ours = has_admitted(*record, front);
  // SUP judges a further word: it may free a name that only hospitals hold which have gone.
  if (!is_open && !is_ours && !record->is_made) return false;
  if (is_open || record->seal != admission.seal()) return reject(is_ours ? Reject::token_used : Reject::admission_taken);
  if (is_ours != record->is_made) return reject(is_ours ? Reject::admission_waits : Reject::admission_taken);
  return is_ours;
}

Checked<void> check_issuable(const sup::SupState& state, const Identity& front, const threshold::Admission& admission) {
  const Role role = admission.identity.role;
  if (role == Role::patient && admission.identity.version != 1) return reject(Reject::token_identity);
  if ((role == Role::doctor || role == Role::miner) && admission.account != front) return reject(Reject::account_hospital);
  if (has_open_account(state, admission.subject())) return reject(Reject::admission_taken);
  const auto record = admission_record(state, admission.subject());
  if (!record) return reject(Reject::admission_unknown);
  if (record->seal != admission.seal()) return reject(Reject::admission_taken);
  if (!record->is_made) return reject(Reject::admission_waits);
  return has_admitted(*record, front) ? Checked<void>() : reject(Reject::caller_other);
}

bool was_cancelled_since(const WriteSet& step, const Identity& newcomer, Time issued) {
  const auto held = step.get(cancelled_invitations, newcomer);
  return held && held->time >= issued;
}

bool is_uninvited(const WriteSet& step, const Identity& doctor) {
  const auto held = doctor.role == Role::doctor ? step.get(cancelled_invitations, doctor) : std::nullopt;
  return held && !held->is_invited_again;
}

}  // namespace caduceus::roles
