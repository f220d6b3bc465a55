#include "core/roles/patient/consent/patient_grants.h"

#include "core/base/sort_by.h"
#include "core/roles/patient/session/own_standings.h"

namespace caduceus::roles::patient {
namespace {

void close(WriteSet& step, HeldQuestion question, QuestionState state) {
  question.state = state;
  step.put(questions, question.question.id, question);
}

Party correspondent(const WriteSet& step, const Identity& who) {
  auto party = step.get(correspondents, who);
  CHECK(party.has_value());  // a doctor who has asked, or agreed, has written
  return *std::move(party);
}

}  // namespace

Checked<HeldQuestion> open_question(const WriteSet& step, const QuestionId& id) {
  auto question = step.get(questions, id);
  if (!question || question->state != QuestionState::open || !step.get(correspondents, question->doctor))
    return reject(Reject::request_unknown);
  return *std::move(question);
}

Checked<void> deny(WriteSet& step, const PatientSelf& self, const QuestionId& id, const std::string& words, Time now, Rng& rng) {
  TRY(HeldQuestion question, open_question(step, id));
  send_letter(step, self, correspondent(step, question.doctor), GrantDenied{id, {words}}, now, rng);
  close(step, std::move(question), QuestionState::denied);
  return {};
}

Checked<RevokeGrant> begin_revocation(WriteSet& step, const PatientSelf& self, const PolicyId& id, Time now, Rng& rng) {
  auto grant = step.get(grants, id);
  if (!grant) return reject(Reject::grant_unknown);
  if (!grant->revocation) {
    const Policy& policy = grant->policy;
    grant->revocation = sign_revocation(self.ppub, self.keys.signing, policy.hospital, policy_hash(policy), now, rng);
    step.put(grants, id, *grant);
    const auto doctor = step.get(correspondents, policy.doctor);
    if (doctor && now < policy.expires && !step.get(departures, doctor->relay)) send_letter(step, self, *doctor, GrantEnded{id}, now, rng);
  }
  return *grant->revocation;
}

void revocation_done(WriteSet& step, const PolicyId& id, Time now) {
  auto grant = step.get(grants, id);
  CHECK(grant && grant->revocation);
  if (!grant->revoked) grant->revoked = now;
  step.put(grants, id, *grant);
}

std::vector<HeldGrant> grants_of(const WriteSet& step, Time since) {
  std::vector<HeldGrant> all;
  step.for_each_bytes(grants.id, {}, {}, [&](ByteView /*id*/, ByteView stored) {
    Reader reader(stored);
    Policy policy;
    CHECK(caduceus::read(reader, policy).has_value());
    if (policy.expires >= since) all.push_back(decode<HeldGrant>(stored).value());
    return true;
  });
  sort_by(all, &HeldGrant::made);
  return all;
}

std::optional<HeldGrant> grant_for(const WriteSet& step, const QuestionId& question) {
  auto all = grants_of(step);
  const auto asked = step.get(questions, question);
  if (asked && !asked->scoped.value)
    std::erase_if(all, [&](const HeldGrant& one) { return one.policy.hospital != asked->question.hospital; });
  const auto found = std::ranges::find(all, question, &HeldGrant::question);
  if (found == all.end() || question == QuestionId{}) return std::nullopt;
  return std::move(*found);
}

GrantStanding standing_of(const HeldGrant& grant, std::size_t used, Time now) {
  if (grant.revoked) return GrantStanding::revoked;
  if (grant.policy.expires <= now) return GrantStanding::ended;
  if (grant.revocation) return GrantStanding::being_revoked;
  return used >= grant.policy.uses ? GrantStanding::used_up : GrantStanding::in_force;
}

std::vector<std::size_t> give_numbers(WriteSet& step, NumberedList list, std::span<const ByteArray<16>> ids) {
  const auto key = static_cast<Byte>(list);
  const NumberedIds before = step.get(numbered_ids, key).value_or(NumberedIds{});
  NumberedIds known = before;
  const auto has_number = [&](const ByteArray<16>& id) { return std::ranges::find(known.items, id) != known.items.end(); };
  if (std::ranges::none_of(ids, has_number)) known.items.clear();
  std::vector<std::size_t> numbers;
  for (const ByteArray<16>& id : ids) {
    if (!has_number(id)) known.items.push_back(id);
    numbers.push_back(static_cast<std::size_t>(std::ranges::find(known.items, id) - known.items.begin()) + 1);
  }
  if (known != before) step.put(numbered_ids, key, known);
  return numbers;
}

std::optional<ByteArray<16>> id_of_number(const WriteSet& step, NumberedList list, std::size_t number) {
  const auto known = step.get(numbered_ids, static_cast<Byte>(list));
  if (!known || number == 0 || number > known->items.size()) return std::nullopt;
  return known->items[number - 1];
}

void revoke_after_leaving(WriteSet& step, const PatientSelf& self, Time now, Rng& rng) {
  if (!step.has_under(held_standings, {})) return;
  for (const HeldGrant& grant : grants_of(step, now)) {
    if (!grant.revocation && is_ended_by_leaving(step, grant.policy))
      CHECK(begin_revocation(step, self, grant.policy.id, now, rng).has_value());
  }
}

}  // namespace caduceus::roles::patient
