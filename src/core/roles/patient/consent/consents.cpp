#include "core/roles/patient/consent/consents.h"

#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/record_queue.h"
#include "core/roles/patient/session/own_standings.h"

namespace caduceus::roles::patient {
namespace {

std::set<Identity> unserved_in(const WriteSet& step, const ConsentId& consent) {
  const UnservedHospitals kept = step.get(unserved_hospitals, consent).value_or(UnservedHospitals{});
  return {kept.items.begin(), kept.items.end()};
}

std::vector<RecordPlace> numbers_at(const RecordNames& records, const Identity& hospital) {
  std::vector<RecordPlace> all;
  for (const RecordName& one : records) {
    if (one.hospital == hospital) all.push_back(one.place);
  }
  return all;
}

// A restore can make an earlier version current again, or have it sent anew, so all versions of a record are withheld with it.
std::map<RecordPlace, RecordDigest> unchosen_versions(const WriteSet& step, const ConsentChoice& choice, const Identity& hospital,
                                                      const std::vector<TransactionHash>& records) {
  std::map<RecordPlace, RecordDigest> digests;
  for (const TransactionHash& newest : records) {
    for (const TransactionHash& htxm : versions_up_to(step, newest)) {
      const auto name = step.get(records_by_hash, htxm);
      if (name && name->hospital == hospital && !choice.chosen.contains(*name))
        digests.emplace(name->place, held_digest(step, htxm).value_or(RecordDigest{}));
    }
  }
  return digests;
}

// Mail brings records ahead of the cursor. They count as old while none is missing between them. One beyond a gap, which
// the patient saw and did not choose, has to be named. Version 3 names no old repeat, since the hospital would hide all its names.
Withheld withheld_at(const WriteSet& step, const ConsentChoice& choice, const Identity& hospital) {
  const std::optional<RecordPlace> cursor = cursor_at(step, hospital).after;
  Withheld withheld;
  std::vector<TransactionHash> named;
  RecordPlace next{1, 1};
  step.for_each_under(held_records, encode(hospital), [&](const RecordName& name, const HeldRecord& record) {
    const RecordPlace& place = name.place;
    if (choice.seen && (!choice.seen->contains(hospital) || choice.seen->at(hospital) < place)) return false;
    if (cursor >= place || place == next) {
      withheld.after = place;
      next = place.index < record.notice.batch_size ? RecordPlace{place.batch, place.index + 1} : RecordPlace{place.batch + 1, 1};
    }
    const bool hides_names = choice.withheld.contains(name) && (choice.version < 3 || !choice.repeats.contains(name));
    if (!choice.chosen.contains(name) && (hides_names || !withheld.is_old(place))) named.push_back(record.htxm());
    return true;
  });
  std::map<RecordPlace, RecordDigest> digests = unchosen_versions(step, choice, hospital, named);
  for (const RecordPlace& place : numbers_at(choice.for_safety, hospital)) digests.emplace(place, RecordDigest{});
  for (const auto& [place, digest] : digests) withheld.records.items.push_back({place, digest});
  if (choice.version >= 3) withheld.set_version_3();
  return withheld;
}

Checked<void> add_drafts(const WriteSet& step, const ConsentChoice& choice, const Identity& hospital, std::vector<GrantDraft>& all) {
  // An old record that the patient has not seen would count as a later one.
  if (is_partly_loaded(step, hospital)) return reject(Reject::records_loading);
  const std::vector<RecordPlace> chosen = numbers_at(choice.chosen, hospital);
  GrantDraft draft{hospital, {}, withheld_at(step, choice, hospital)};
  if (choice.version >= 2) draft.terms.set_version_2();
  if (choice.followed.contains(hospital)) draft.terms.topics = choice.topics;
  if (choice.reader.role == Role::hospital) draft.terms.team = choice.reader;
  if (draft.withheld.records.items.size() + most_records_at_once > most_grant_records) return reject(Reject::too_long);
  const std::size_t room = most_grant_records - draft.withheld.records.items.size();
  if (chosen.empty()) all.push_back(draft);
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    if (i % room == 0) all.push_back(draft);
    all.back().terms.chosen.items.push_back(chosen[i]);
  }
  return {};
}

Checked<HeldRecord> shareable_record(const WriteSet& step, const RecordName& name) {
  TRY(HeldRecord record, record_at(step, name));
  if (record.erased) return reject(Reject::record_erased);
  return record;
}

Checked<void> lift_take_backs(WriteSet& step, const ConsentChoice& choice, Time now) {
  for (const RecordName& name : choice.chosen) {
    TRY(const HeldRecord record, shareable_record(step, name));
    lift_take_back(step, choice.reader, record, now);
  }
  return {};
}

Checked<GrantView> seal_draft(WriteSet& step, const Policy& plain, const GrantDraft& draft, Time now, Rng& rng) {
  TRY(const Initiator link, visit_at(step, draft.hospital));
  TRY(GrantTerms terms, seal_terms(draft.terms, draft.withheld, link.keys(), rng));
  const Policy policy = catalogue_policy(plain, terms);
  TRY_VOID(policy.check());
  TRY_VOID(check_terms(policy, terms));
  step.put(grant_terms, policy.id, PackedTerms::of(terms));
  return GrantView{{policy, {}, now, {}, {}}, std::move(terms)};
}

Checked<void> send_catalogue_grants(WriteSet& step, const PatientSelf& self, std::span<const GrantView> made, const QuestionId& answered,
                                    const StatedName& patient, Time now, Rng& rng) {
  for (const GrantView& grant : made) {
    if (grant.reader().role == Role::hospital) continue;
    const auto agreement = step.get(doctors, grant.reader());
    const auto doctor = step.get(correspondents, grant.reader());
    if (!agreement || !agreement->is_active() || !doctor) return reject(Reject::agreement_unknown);
    TRY(CatalogueGrantContent content, grant_content(step, grant));
    if (!grant.is_without_records()) content.question = answered;
    content.patient = patient;
    send_letter(step, self, *doctor, seal_grant(self.identity(), grant.reader(), agreement->keys(), content, rng), now, rng);
  }
  return {};
}

// `answered` is the request that the messages name. The doctor counts an answer's grants, so an extension names none. Nor does a grant
// without records, whose hospital the doctor may not have asked for.
Checked<std::vector<GrantView>> issue_drafts(WriteSet& step, const PatientSelf& self, const ConsentChoice& choice,
                                             std::span<const GrantDraft> drafts, const QuestionId& answered, Time now, Rng& rng) {
  if (choice.purpose.empty() || choice.purpose.size() > 64) return reject(Reject::too_long);
  std::vector<GrantView> made;
  for (const GrantDraft& draft : drafts) {
    // The grant is in force a little before now, because the hospital's clock may be behind the patient's.
    const Time not_before(now.value() - std::min(now.value(), request_window));
    const Policy plain{rng.bytes<16>(), self.identity(), choice.reader,    draft.hospital, {},
                       not_before,      choice.expires,  {choice.purpose}, choice.uses};
    TRY(GrantView grant, seal_draft(step, plain, draft, now, rng));
    grant.held.question = choice.question;
    step.put(grants, grant.held.policy.id, grant.held);
    made.push_back(std::move(grant));
  }
  TRY_VOID(send_catalogue_grants(step, self, made, answered, choice.patient, now, rng));
  return made;
}

Checked<void> close_as_granted(WriteSet& step, const PatientSelf& self, const ConsentChoice& choice, std::span<const GrantDraft> drafts,
                               Time now, Rng& rng) {
  TRY(HeldQuestion request, open_question(step, choice.question));
  const auto has_records = [](const GrantDraft& one) { return one.terms.follows() || !one.terms.chosen.items.empty(); };
  const auto is_asked_for = [&](const GrantDraft& one) {
    return request.scoped.value || one.hospital == request.question.hospital || !has_records(one);
  };
  if (request.doctor != choice.reader || !std::ranges::all_of(drafts, is_asked_for)) return reject(Reject::request_unknown);
  if (request.scoped.value) {
    const GrantCount count{choice.question, static_cast<std::uint32_t>(std::ranges::count_if(drafts, has_records))};
    send_letter(step, self, *step.get(correspondents, choice.reader), count, now, rng);
  }
  request.state = QuestionState::granted;
  step.put(questions, choice.question, request);
  return {};
}

// Takes out of the choice what this grant covers, or can be made to cover. Each release costs an entry on SUP, and opens the record's names.
Checked<void> extend_grant(WriteSet& step, const GrantView& grant, ConsentChoice& choice, Time now) {
  constexpr std::size_t most_released = 16;
  if (has_lapsed(step, grant)) return {};
  for (const RecordPlace& place : grant.chosen()) choice.chosen.erase({grant.hospital(), place});
  if (grant.topics() != 0) choice.followed.erase(grant.hospital());
  const std::vector<RecordPlace> added = numbers_at(choice.chosen, grant.hospital());
  if (!grant.terms || grant.is_without_records() || added.size() > most_released) return {};
  for (const RecordPlace& place : added) {
    TRY(const HeldRecord record, record_at(step, {grant.hospital(), place}));
    if (!choice.for_safety.contains(record.name()) && release(step, grant.held.policy, record, now)) choice.chosen.erase(record.name());
  }
  return {};
}

}  // namespace

std::span<const RecordPlace> GrantView::chosen() const {
  if (terms) return terms->chosen.items;
  if (lacks_terms()) return {};
  return held.policy.records.items;
}

GrantView view_of(const WriteSet& step, HeldGrant held) {
  const auto terms = is_catalogue_grant(held.policy) ? step.get(grant_terms, held.policy.id) : std::nullopt;
  return {std::move(held), terms ? std::optional(terms->unpacked()) : std::nullopt};
}

std::vector<GrantView> open_grants(const WriteSet& step, Time now) {
  std::vector<GrantView> all;
  for (HeldGrant& held : grants_of(step, now)) {
    if (GrantView{held}.is_open(now)) all.push_back(view_of(step, std::move(held)));
  }
  return all;
}

std::map<Identity, std::vector<GrantView>> open_grants_by_reader(const WriteSet& step, Time now) {
  std::map<Identity, std::vector<GrantView>> all;
  for (const GrantView& grant : open_grants(step, now)) {
    if (!grant.lacks_terms()) all[grant.reader()].push_back(grant);
  }
  return all;
}

// The id is derived, so a device that knows a grant only from a backup or an audit log groups it, too.
ConsentId consent_id(const HeldGrant& grant) {
  if (grant.question != QuestionId{}) return grant.question;
  const Policy& policy = grant.policy;
  const Bytes32 whole =
      hash({as_bytes("consent"), encode(policy.patient), encode(policy.doctor), encode(policy.expires), encode(policy.purpose)});
  ConsentId id{};
  std::copy_n(whole.begin(), id.size(), id.begin());
  return id;
}

std::vector<GrantView> grants_in(const WriteSet& step, const ConsentId& id) {
  std::vector<GrantView> all;
  for (HeldGrant& held : grants_of(step)) {
    if (consent_id(held) == id) all.push_back(view_of(step, std::move(held)));
  }
  return all;
}

std::optional<Withheld> withheld_by(const WriteSet& step, const GrantView& grant) {
  if (!grant.terms || step.get(departures, grant.hospital())) return std::nullopt;
  const auto link = visit_at(step, grant.hospital());
  if (!link) return std::nullopt;
  auto withheld = open_withheld(*grant.terms, link->keys());
  if (!withheld) return std::nullopt;
  return *std::move(withheld);
}

bool has_lapsed(const WriteSet& step, const GrantView& grant) {
  return grant.terms ? !withheld_by(step, grant) : step.get(departures, grant.hospital()).has_value();
}

NewestRecords newest_records(const WriteSet& step) {
  NewestRecords all;
  step.for_each_under(records_by_hash, {}, [&](const TransactionHash& /*htxm*/, const RecordName& name) {
    RecordPlace& newest = all.try_emplace(name.hospital, name.place).first->second;
    newest = std::max(newest, name.place);
  });
  return all;
}

bool is_followed_by_default(const WriteSet& step, const Identity& hospital, bool is_wholly_withheld) {
  return !is_wholly_withheld && !is_excluded(step, hospital, subject_of(hospital));
}

std::set<Identity> hospitals_to_follow(const WriteSet& step, const ConsentChoice& choice) {
  std::set<Identity> all;
  for (const Identity& hospital : visited(step)) {
    const bool is_withheld = numbers_at(choice.chosen, hospital).empty() && !numbers_at(choice.withheld, hospital).empty();
    if (is_followed_by_default(step, hospital, is_withheld)) all.insert(hospital);
  }
  return all;
}

Checked<std::vector<GrantDraft>> draft_grants(const WriteSet& step, const ConsentChoice& choice) {
  std::set<Identity> with_records;
  for (const RecordName& name : choice.chosen) {
    TRY_VOID(shareable_record(step, name));
    with_records.insert(name.hospital);
  }
  std::vector<GrantDraft> all;
  for (const Identity& hospital : with_records) TRY_VOID(add_drafts(step, choice, hospital, all));
  for (const Identity& hospital : choice.followed) {
    if (!with_records.contains(hospital)) TRY_VOID(add_drafts(step, choice, hospital, all));
  }
  if (all.empty()) return reject(Reject::policy_records);
  for (const Identity& hospital : choice.included) {
    // The consent does not wait for these grants, which cover no record.
    if (!with_records.contains(hospital) && !choice.followed.contains(hospital)) std::ignore = add_drafts(step, choice, hospital, all);
  }
  return all;
}

Checked<std::vector<GrantView>> give_consent(WriteSet& step, const PatientSelf& self, const ConsentChoice& choice, Time now, Rng& rng) {
  if (choice.reader.role == Role::hospital) TRY_VOID(visit_at(step, choice.reader));
  TRY(const auto drafts, draft_grants(step, choice));
  if (choice.question != QuestionId{}) TRY_VOID(close_as_granted(step, self, choice, drafts, now, rng));
  TRY_VOID(lift_take_backs(step, choice, now));
  return issue_drafts(step, self, choice, drafts, choice.question, now, rng);
}

Checked<ConsentChoice> extension_of(const WriteSet& step, std::span<const GrantView> consent, Time now) {
  std::optional<ConsentChoice> choice;
  int version = 1;
  for (const GrantView& grant : consent) {
    if (!grant.is_open(now)) continue;
    if (grant.lacks_terms()) return reject(Reject::right_unknown);
    const Policy& policy = grant.held.policy;
    if (!choice) choice = ConsentChoice{grant.reader(), policy.purpose.value, policy.expires, policy.uses, grant.held.question};
    choice->topics |= grant.topics();
    if (grant.is_version_2()) version = std::max(version, withheld_by(step, grant).value_or(Withheld{}).is_version_3() ? 3 : 2);
    choice->version = version;
  }
  if (choice) return *std::move(choice);
  return reject(!consent.empty() && consent.front().held.revocation ? Reject::grant_revoked : Reject::grant_expired);
}

Checked<std::vector<GrantView>> extend_consent(WriteSet& step, const PatientSelf& self, std::span<const GrantView> consent,
                                               ConsentChoice choice, Time now, Rng& rng) {
  TRY_VOID(lift_take_backs(step, choice, now));
  for (const GrantView& grant : consent) {
    if (!grant.is_open(now)) continue;
    // A grant that begins to follow has to name the records whose updates it is to cover.
    const bool begins_to_follow = grant.topics() == 0 && choice.followed.contains(grant.hospital());
    if (!begins_to_follow) TRY_VOID(extend_grant(step, grant, choice, now));
  }
  if (choice.chosen.empty() && choice.followed.empty()) return std::vector<GrantView>();
  TRY(const auto drafts, draft_grants(step, choice));
  return issue_drafts(step, self, choice, drafts, {}, now, rng);
}

void revoke_extensions(WriteSet& step, const PatientSelf& self, Time now, Rng& rng) {
  std::map<ConsentId, Time> revoked;  // when the first such grant was made
  for (const HeldGrant& grant : grants_of(step, now)) {
    if (grant.policy.expires <= now) continue;
    const ConsentId id = consent_id(grant);
    if (grant.revocation) {
      if (!is_ended_by_leaving(step, grant.policy)) revoked.emplace(id, grant.made);
    } else if (revoked.contains(id) && revoked.at(id) < grant.made) {
      CHECK(begin_revocation(step, self, grant.policy.id, now, rng).has_value());
    }
  }
}

Checked<CatalogueGrantContent> grant_content(const WriteSet& step, const GrantView& grant) {
  CHECK(grant.terms.has_value());
  TRY(const Initiator link, visit_at(step, grant.hospital()));
  TRY(const auto factors, factors_of(step, grant.hospital(), grant.chosen()));
  std::vector<const Secret<Scalar>*> pointers(factors.size());
  std::ranges::transform(factors, pointers.begin(), [](const Secret<Scalar>& one) { return &one; });
  CatalogueGrantContent content{{}, consent_id(grant.held)};
  TRY(content.grant, make_catalogue_grant(grant.held.policy, *grant.terms, link, pointers));
  std::set<Identity> hospitals = unserved_in(step, content.consent);
  hospitals.insert(grant.hospital());
  for (const HeldGrant& other : grants_of(step, grant.held.made)) {
    if (other.made == grant.held.made && consent_id(other) == content.consent) hospitals.insert(other.policy.hospital);
  }
  content.hospitals.items.assign(hospitals.begin(), hospitals.end());
  // Records under earlier keys count as a further grant, which the reader's chart names as missing.
  const EarlierKeys earlier = earlier_keys_of(step);
  for (const Identity& one : hospitals) {
    if (std::ranges::count(earlier.waiting, one) + std::ranges::count(earlier.gaps, one) > 0) content.hospitals.items.push_back(one);
  }
  return content;
}

}  // namespace caduceus::roles::patient
