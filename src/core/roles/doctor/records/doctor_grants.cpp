#include "core/roles/doctor/records/doctor_grants.h"

#include <algorithm>

#include "core/roles/consent_request.h"
#include "core/roles/derived_random.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/doctor_referrals.h"
#include "core/roles/doctor/records/older_hospitals.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/rights_overview.h"

namespace caduceus::roles {
namespace {

// Does what a letter from this patient is for.
struct Reading {
  WriteSet& step;
  const DoctorSelf& self;
  const Card& card;
  Time now;
  Rng& rng;

  [[nodiscard]] const Identity& patient() const { return card.patient.identity; }

  [[nodiscard]] Checked<Initiator> agreement() const {
    auto known = step.get(doctor_agreements, patient());
    if (!known) return reject(Reject::agreement_unknown);
    return *std::move(known);
  }

  Checked<Received> operator()(const caduceus::Reply& reply) const {
    TRY(Initiator agreed, agreement());
    const bool is_new = agreed.state() == AgreementState::waiting;
    TRY(const Confirm confirm, agreed.receive(self.ppub, self.keys, reply, rng));
    step.put(doctor_agreements, patient(), agreed);
    send_letter(step, self, card.party(), confirm, now, rng);
    return is_new ? Received::agreement : Received::repeat;
  }
  Checked<Received> operator()(const Ack& ack) const {
    TRY(Initiator agreed, agreement());
    if (agreed.state() == AgreementState::active) return Received::repeat;
    TRY_VOID(agreed.receive(ack));
    step.put(doctor_agreements, patient(), agreed);
    return Received::agreement;
  }
  Checked<Received> operator()(const SealedGrant& sealed) const { return take_grant(sealed); }
  Checked<Received> operator()(const SealedCatalogueGrant& sealed) const { return take_grant(sealed); }
  [[nodiscard]] Checked<Received> take_grant(const auto& sealed) const {
    TRY(const Initiator agreed, agreement());
    if (agreed.state() == AgreementState::waiting) return reject(Reject::agreement_state);
    TRY(auto content, open_grant(patient(), self.identity(), agreed.keys(), sealed));
    const QuestionId question = content.question;
    TRY(const Received received, keep_grant(step, std::move(content), now));
    static_cast<void>(answer(question, AnswerState::granted, {}));  // she may give unasked
    return received;
  }
  Checked<Received> operator()(const GrantCount& count) const {
    auto asked = step.get(doctor_questions, count.question);
    if (!asked || asked->patient != patient() || !asked->scoped.value) return reject(Reject::request_unknown);
    asked->scoped.value->grants = count.grants;
    step.put(doctor_questions, count.question, *asked);
    return Received::status;
  }
  Checked<Received> operator()(const GrantDenied& denied) const {
    return answer(denied.question, AnswerState::denied, denied.words) ? Checked<Received>(Received::denial)
                                                                      : reject(Reject::request_unknown);
  }
  Checked<Received> operator()(const GrantEnded& ended) const {
    take_revocation(step, patient(), ended.grant);
    return Received::status;
  }
  template <class T>
  Checked<Received> operator()(const T& /*nobody writes such to a doctor*/) const {
    return reject(Reject::letter_kind);
  }

  // Keeps her answer to a question of this doctor's. False: he asked her no such question.
  [[nodiscard]] bool answer(const QuestionId& id, AnswerState state, Text<0, 1024> words) const {
    auto asked = step.get(doctor_questions, id);
    if (!asked || asked->patient != patient()) return false;
    if (asked->state == AnswerState::granted) return true;  // Another device's denial may come later, or again.
    asked->state = state;
    asked->words = std::move(words);
    step.put(doctor_questions, id, *asked);
    return true;
  }
};

// Keeps the card, and offers a key agreement until the patient has answered it.
Checked<void> greet(WriteSet& step, const DoctorSelf& self, const Card& card, Time now, Rng& rng) {
  TRY_VOID(meet(step, self, card));
  const Identity& patient = card.patient.identity;
  auto agreed = step.get(doctor_agreements, patient);
  if (!agreed) {
    // The wallet pins the first Hello (R7), so a doctor whose restore has lost the agreement must send the same one.
    DerivedRandom random(derive_key(KeyHash::hsk, "hello", {encode_secret(self.sealing.secret).expose()}), encode(card.patient));
    TRY(agreed, Initiator::begin(self.keys.signing.verification_key(), card.patient, random));
    step.put(doctor_agreements, patient, *agreed);
  }
  if (agreed->state() == AgreementState::waiting) send_letter(step, self, card.party(), agreed->hello(), now, rng);
  // Without this, a wallet of 0.4.0 gives list grants.
  send_letter(step, self, card.party(), TakesCatalogueGrants{}, now, rng);
  return {};
}

// Adds to the uses of each chosen record of a catalogue grant that the request names.
void spend_uses(const WriteSet& view, GrantHistory& history, const GrantTerms& terms, const GrantRequest& request, std::uint32_t uses) {
  for (const std::uint32_t position : terms.positions_spent(request.records.items)) {
    if (!history.reads.value) history.reads.value.emplace().items.resize(terms.chosen.items.size());
    std::uint16_t& reads = history.reads.value->items.at(position);
    reads = static_cast<std::uint16_t>(std::min(reads + uses, Policy::most_uses));
  }
  if (!history.reads.value) return;
  const std::vector<std::uint16_t>& all = history.reads.value->items;
  const agent::RightKey key = agent::key_of(request.policy);
  history.used = std::ranges::max(all);
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i] >= history.used) continue;
    agent::Row row = agent::row_at(view, key, terms.chosen.items[i], {});
    if (row.state != ItemState::erased && row.cover(key.id).standing <= agent::Standing::listed) history.used = all[i];
  }
}

std::pair<Time, GrantId> deadline_of(const GrantFetch& fetch) {
  constexpr std::uint64_t answered_life = 3'600'000;  // ms
  const GrantRequest& request = fetch.requester.request();
  return {request.time + (fetch.opened ? answered_life : request_window), request.policy.id};
}

void put_history(WriteSet& step, const GrantId& id, const GrantHistory& history) {
  step.put(doctor_grant_histories, id, history);
  step.erase(agent::rights_overview, Byte{0});
}

}  // namespace

Checked<QuestionId> ask_patient(WriteSet& step, const DoctorSelf& self, const Card& card, GrantQuestion question, Time now, Rng& rng) {
  TRY_VOID(greet(step, self, card, now, rng));
  question.id = rng.bytes<16>();
  step.put(announced_requests, send_letter(step, self, card.party(), question, now, rng), {question.id, card.relay});
  index_row(step, doctor_questions, question.id, card.patient.identity);
  step.put(doctor_questions, question.id, AskedQuestion{card.patient.identity, question, now, AnswerState::waits, {}});
  return question.id;
}

Checked<void> ask_for_all(WriteSet& step, const DoctorSelf& self, const Card& card, const ScopedQuestion& request, Time now, Rng& rng) {
  if (!clinical_scope(request.scope).is_valid()) return reject(Reject::letter_kind);
  TRY_VOID(greet(step, self, card, now, rng));
  const QuestionId& id = request.question.id;
  step.put(announced_requests, send_letter(step, self, card.party(), request, now, rng), {id, card.relay});
  AskedScope scoped{request.scope, {}, 0};
  if (request.referrer) scoped.passed_by = request.referrer->doctor;
  index_row(step, doctor_questions, id, card.patient.identity);
  step.put(doctor_questions, id, AskedQuestion{card.patient.identity, request.question, now, AnswerState::waits, {}, {scoped}});
  return {};
}

Checked<Received> receive_letter(WriteSet& step, const DoctorSelf& self, const Envelope& envelope, Time now, Rng& rng) {
  TRY(const Letter letter, open_letter(self.sealing, envelope));
  const auto* const statuses = std::get_if<SignedStatuses>(&letter.content);
  if (statuses != nullptr || std::holds_alternative<CatalogueChanged>(letter.content)) {
    const auto hospital = step.get(proven_accounts, letter.from);
    if (!hospital || letter.from.role != Role::hospital) return reject(Reject::letter_kind);
    TRY_VOID(statuses != nullptr ? verify(self.ppub, hospital->key, *statuses) : verify(self.ppub, hospital->key, letter));
    if (statuses != nullptr) agent::take_statuses(step, {statuses->patient, letter.from}, statuses->records.items);
    return Received::status;
  }
  if (std::holds_alternative<Referral>(letter.content) || std::holds_alternative<ReferralTaken>(letter.content) || is_of_handover(letter)) {
    TRY_VOID(receive_from_colleague(step, self, letter));
    return Received::referral;
  }
  const auto card = step.get(doctor_patients, letter.from);
  if (!card) return reject(Reject::agreement_unknown);
  TRY_VOID(verify(self.ppub, card->patient, letter));
  return std::visit(Reading{step, self, *card, now, rng}, letter.content);
}

Checked<Received> keep_grant(WriteSet& step, GrantContent content, Time now) {
  const ReceivedGrant grant{std::move(content), now};
  const Policy& policy = grant.content.grant.policy;
  if (grant.content.titles.items.size() != policy.records.items.size()) return reject(Reject::grant_factors);
  if (const auto known = step.get(doctor_grants, policy.id))
    return known->content.grant.policy == policy ? Checked<Received>(Received::repeat) : reject(Reject::request_unknown);
  index_row(step, doctor_grants, policy.id, policy.patient);
  step.put(doctor_grants, policy.id, grant);
  agent::add_grant(step, grant);
  if (has_stated_revocation(step, policy.patient, policy.id)) agent::end_right(step, agent::key_of(policy));
  return Received::grant;
}

bool has_stated_revocation(const WriteSet& view, const Identity& patient, const GrantId& id) {
  const auto known = view.get(stated_revocations, patient);
  return known && std::ranges::count(known->items, id) > 0;
}

void take_revocation(WriteSet& step, const Identity& patient, const GrantId& id) {
  if (has_stated_revocation(step, patient, id)) return;
  StatedRevocations known = step.get(stated_revocations, patient).value_or(StatedRevocations{});
  if (known.items.size() == most_stated_revocations) known.items.erase(known.items.begin());
  known.items.push_back(id);
  step.put(stated_revocations, patient, known);
  const auto grant = step.get(grant_outlines, id);
  if (grant && grant->policy.patient == patient) note_refusal(step, id, Refusal::of(Reject::grant_revoked));
}

std::vector<ReceivedGrant> received_grants(const WriteSet& step) {
  std::vector<ReceivedGrant> all;
  step.for_each_under(doctor_grants, {}, [&](const GrantId& /*id*/, ReceivedGrant grant) { all.push_back(std::move(grant)); });
  return all;
}

std::vector<GrantId> grant_ids_under(const WriteSet& step, ByteView prefix) {
  std::vector<GrantId> all;
  step.for_each_bytes(doctor_grants.id, prefix, prefix, [&](ByteView key, ByteView /*grant*/) {
    all.push_back(decode<GrantId>(key).value());
    return true;
  });
  return all;
}

std::vector<std::pair<QuestionId, AskedQuestion>> asked_questions(const WriteSet& step) {
  std::vector<std::pair<QuestionId, AskedQuestion>> all;
  step.for_each_under(doctor_questions, {}, [&](const QuestionId& id, AskedQuestion asked) { all.emplace_back(id, std::move(asked)); });
  std::ranges::stable_sort(all, std::greater(), [](const auto& one) { return one.second.asked; });
  return all;
}

GrantStanding standing_of(const WriteSet& step, const Policy& policy, Time now) {
  const GrantHistory history = step.get(doctor_grant_histories, policy.id).value_or(GrantHistory{});
  // Release 0.1.0 counted no uses, but kept the newest request.
  const auto newest = history.used == 0 && !is_catalogue_grant(policy) ? step.get(doctor_fetches, policy.id) : std::nullopt;
  const std::uint32_t used = std::max(history.used, newest && newest->opened ? 1U : 0U);
  const std::uint32_t left = policy.uses - std::min(policy.uses, used);
  if (history.end == GrantEnd::revoked) return {GrantState::revoked, 0};
  if (history.end == GrantEnd::used_up || left == 0) return {GrantState::used_up, 0};
  if (now >= policy.expires) return {GrantState::expired, 0};
  return {now < policy.not_before ? GrantState::not_yet : GrantState::in_force, left};
}

std::size_t grants_in_force(const WriteSet& step, Time now) { return agent::count_grants(step, agent::rights_of(step, std::nullopt), now); }

Checked<GrantFetch> begin_fetch(WriteSet& step, const DoctorSelf& self, const Grant& grant, const RecordPlaces& wanted,
                                const G1& hospital_key, Time now, Rng& rng) {
  if (auto before = step.get(doctor_fetches, grant.policy.id); before && !before->opened) {
    const GrantRequest& request = before->requester.request();
    if (request.records == wanted && distance(request.time, now) < request_window) return *std::move(before);
  }
  TRY(GrantRequester requester, GrantRequester::begin(self.ppub, self.keys.signing, self.licence, grant, wanted, now, rng));
  SealedTo sealed = seal_to(grant.policy.hospital, hospital_key, request_use, encode(AccessRequest(requester.request())), rng);
  GrantFetch fetch{std::move(requester), std::move(sealed), {}};
  step.put(doctor_fetches, grant.policy.id, fetch);
  step.put(fetch_deadlines, deadline_of(fetch), Byte{1});
  return fetch;
}

void finish_fetch(WriteSet& step, GrantFetch& fetch, const Bytes32& answer) {
  fetch.requester.erase();
  step.erase(fetch_deadlines, deadline_of(fetch));
  fetch.opened = answer;
  step.put(fetch_deadlines, deadline_of(fetch), Byte{1});
  step.put(doctor_fetches, fetch.requester.request().policy.id, fetch);
}

void count_use(WriteSet& step, const GrantFetch& fetch) {
  const GrantRequest& asked = fetch.requester.request();
  const Policy& policy = asked.policy;
  const GrantId& id = policy.id;
  GrantHistory history = step.get(doctor_grant_histories, id).value_or(GrantHistory{});
  const Bytes32 request = sha256(encode(fetch.sealed));
  if (history.counted == request) return;
  history.counted = request;
  if (const auto held = step.get(catalogue_grants, id)) {
    spend_uses(step, history, held->terms, asked, 1);
  } else {
    ++history.used;
  }
  put_history(step, id, history);
  note_access(step, asked.time,
              {AccessKind::granted, policy.patient, policy.hospital, {to_hex(id)}, {policy.purpose.value}, 0, {asked.records.items}, {}});
}

void note_refusal(WriteSet& step, const GrantId& id, const Refusal& refusal) {
  const bool is_revoked = refusal.reason.value == name(Reject::grant_revoked);
  if (!is_revoked && refusal.reason.value != name(Reject::grant_used_up)) return;
  GrantHistory history = step.get(doctor_grant_histories, id).value_or(GrantHistory{});
  const auto held = step.get(catalogue_grants, id);
  const auto fetch = step.get(doctor_fetches, id);
  if (!is_revoked && held && fetch) {
    // The refusal does not say which of several records is used up.
    if (fetch->requester.request().records.items.size() == 1)
      spend_uses(step, history, held->terms, fetch->requester.request(), Policy::most_uses);
  } else {
    history.end = is_revoked || history.end == GrantEnd::revoked ? GrantEnd::revoked : GrantEnd::used_up;
  }
  put_history(step, id, history);
  if (const auto grant = step.get(grant_outlines, id); grant && is_revoked) agent::end_right(step, agent::key_of(grant->policy));
}

void refuse_fetch(WriteSet& step, const GrantId& id, const Refusal& refusal) {
  note_refusal(step, id, refusal);
  if (!is_passing(refusal)) step.erase(doctor_fetches, id);
}

void expire_fetches(WriteSet& step, Time now) {
  std::vector<std::pair<Time, GrantId>> passed;
  step.for_each_under(fetch_deadlines, {}, [&](const std::pair<Time, GrantId>& deadline, Byte /*nothing*/) {
    if (deadline.first < now) passed.push_back(deadline);
    return deadline.first < now;
  });
  for (const auto& [when, id] : passed) {
    step.erase(fetch_deadlines, {when, id});
    const auto fetch = step.get(doctor_fetches, id);
    if (!fetch) continue;
    if (now <= deadline_of(*fetch).first) {
      step.put(fetch_deadlines, deadline_of(*fetch), Byte{1});
      continue;
    }
    step.erase(doctor_fetches, id);
    GrantHistory history = step.get(doctor_grant_histories, id).value_or(GrantHistory{});
    if (!fetch->opened || history.used > 0 || step.has_under(catalogue_grants, id)) continue;
    history.used = 1;  // release 0.1.0 counted no uses
    put_history(step, id, history);
  }
}

Checked<void> check_record(const Bytes32& record, const Identity& hospital, const RecordTerms& on_chain) {
  if (on_chain.hospital != hospital || on_chain.record != record) return reject(Reject::record_hash);
  return {};
}

void note_access(WriteSet& step, Time when, const DoctorAccess& access) {
  while (step.get(doctor_accesses, when)) ++when;
  index_row(step, doctor_accesses, when, access.patient);
  step.put(doctor_accesses, when, access);
}

std::vector<std::pair<Time, DoctorAccess>> accesses_since(const WriteSet& step, Time first) {
  std::vector<std::pair<Time, DoctorAccess>> all;
  step.for_each_from(doctor_accesses, {}, encode(first),
                     [&](const Time& when, DoctorAccess access) { all.emplace_back(when, std::move(access)); });
  return all;
}

}  // namespace caduceus::roles
