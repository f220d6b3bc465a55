#include "core/roles/patient/patient_grants.h"

#include "core/base/sort_by.h"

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

// Returns the records' titles, in the order of their places.
Checked<std::vector<Text<0, 256>>> titles_of(const WriteSet& step, const Policy& policy) {
  std::vector<Text<0, 256>> titles;
  for (const RecordPlace& place : policy.records.items) {
    TRY(const HeldRecord record, record_at(step, {policy.hospital, place}));
    if (record.erased) return reject(Reject::record_erased);
    titles.push_back(record.notice.title);
  }
  return titles;
}

}  // namespace

Checked<HeldQuestion> open_question(const WriteSet& step, const QuestionId& id) {
  auto question = step.get(questions, id);
  if (!question || question->state != QuestionState::open || !step.get(correspondents, question->doctor))
    return reject(Reject::request_unknown);
  return *std::move(question);
}

// Makes a policy that is in force a little before now: the hospital's clock may be behind hers.
Policy policy_of(const PatientSelf& self, const Consent& given, Time now, Rng& rng) {
  const Time not_before(now.value() - std::min(now.value(), request_window));
  Policy policy{rng.bytes<16>(), self.identity(), given.doctor,    given.hospital, {given.records},
                not_before,      given.expires,   {given.purpose}, given.uses};
  auto& places = policy.records.items;
  sort_by(places);
  places.erase(std::ranges::unique(places).begin(), places.end());
  return policy;
}

Checked<HeldGrant> issue_grant(WriteSet& step, const PatientSelf& self, const Consent& given, Time now, Rng& rng) {
  const auto agreement = step.get(doctors, given.doctor);
  if (!agreement || !agreement->is_active() || !step.get(correspondents, given.doctor)) return reject(Reject::agreement_unknown);
  const Policy policy = policy_of(self, given, now, rng);
  if (policy.records.items.empty() || policy.records.items.size() > most_records_at_once) return reject(Reject::policy_records);
  if (policy.purpose.value.empty() || policy.purpose.value.size() > 64) return reject(Reject::too_long);
  TRY(auto titles, titles_of(step, policy));
  TRY(const Initiator visit, visit_at(step, given.hospital));
  TRY(const auto factors, factors_of(step, given.hospital, policy.records.items));
  std::vector<const Secret<Scalar>*> pointers;
  pointers.reserve(factors.size());
  for (const auto& factor : factors) pointers.push_back(&factor);
  TRY(Grant grant, make_grant(policy, visit, pointers));

  const GrantContent content{given.question, std::move(grant), {std::move(titles)}};
  const Party doctor = correspondent(step, given.doctor);
  send_letter(step, self, doctor, seal_grant(self.identity(), given.doctor, agreement->keys(), content, rng), now, rng);
  HeldGrant held{policy, given.question, now, {}, {}};
  step.put(grants, policy.id, held);
  return held;
}

Checked<HeldGrant> consent(WriteSet& step, const PatientSelf& self, const Consent& given, Time now, Rng& rng) {
  std::optional<HeldQuestion> answered;
  if (given.question != QuestionId{}) {
    TRY(answered, open_question(step, given.question));
    if (answered->doctor != given.doctor || answered->question.hospital != given.hospital) return reject(Reject::request_unknown);
  }
  TRY(HeldGrant held, issue_grant(step, self, given, now, rng));
  if (answered) close(step, *std::move(answered), QuestionState::granted);
  return held;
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
    const auto doctor = has_catalogue(step, policy.doctor) ? step.get(correspondents, policy.doctor) : std::nullopt;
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

}  // namespace caduceus::roles::patient
