#include "core/roles/patient/audit/author_reads.h"
#include "core/roles/patient/audit/grant_audit.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/lost_records.h"
#include "test/consenting_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct Consents : ConsentingWallet {
  const std::string labelled = "{'resourceType':'Condition','meta':{'security':[{'code':'R'}]}}";
  Time clock = Sharing::now;

  RecordNames batch_of(std::uint32_t n) {
    take_all(n);
    batches = 1;
    RecordNames all;
    for (const HeldRecord& one : records_of(view())) all.insert(one.name());
    return all;
  }
  // Compares with a hospital that has every record, and acknowledges every choice.
  void catch_up(std::vector<Exclusion> more = {}) {
    History page;
    for (const HeldRecord& one : records_of(view())) page.records.items.push_back({one.notice.place, one.htxm()});
    page.exclusions.items = std::move(more);
    for (const Exclusion& one : exclusions_to_tell(view(), hospital_id)) page.exclusions.items.push_back(one);
    change([&](WriteSet& one) { take_history(one, hospital_id, {}, page, Sharing::now); });
  }
  // Logs a read, and returns the wallet's judgement.
  AccessConcern reads(const GrantView& given, const RecordPlace& place) {
    const Grant key = must(grant_content(view(), given)).grant.grant;
    const SigningKey& reader = world.doctor.signing;
    const GrantRequest request =
        place == catalogue_place
            ? must(show_grant(world.ppub, reader, world.licence, key, clock, world.rng))
            : must(GrantRequester::begin(world.ppub, reader, world.licence, key, {{place}}, clock, world.rng)).request();
    clock = clock + 1;
    WriteSet logging(at_log);
    EXPECT_EQ(take(sign_entry(world.ppub, world.hospital.signing, AccessLog(logging).add(self.identity(), request, clock), world.rng)),
              true);
    at_log.apply(logging);
    change([&](WriteSet& one) { verify_requests(one, world.ppub, doctor_id, doctor.key); });
    return accesses_of(view()).back().concern;
  }
  SharedState state_of(const GrantView& given, const HeldRecord& record) {
    return shared_records(view(), {&given, 1}).at(record.name()).state;
  }
  std::size_t unchecked() {
    std::size_t count = 0;
    change([&](WriteSet& one) { count = unchecked_grants(one, open_grants(one, Sharing::now)).size(); });
    return count;
  }
};

TEST_F(Consents, take_one_message_whatever_their_size) {
  const RecordNames all = batch_of(300);
  for (const int size : {30, 300}) {
    const std::size_t before = letters_to_send(view()).size();
    must(give(choice_of(RecordNames(all.begin(), std::next(all.begin(), size)))));
    EXPECT_EQ(letters_to_send(view()).size(), before + 1);
    const auto content = must(open_grant(self.identity(), doctor_id, at_doctor->keys(), std::get<SealedCatalogueGrant>(to_doctor())));
    EXPECT_EQ(std::ssize(content.grant.keys.items), size);
    EXPECT_EQ(content.hospitals.items, std::vector{hospital_id});
  }
}

TEST_F(Consents, call_nothing_old_that_the_patient_has_not_seen) {
  const HeldRecord chosen = arrives(), unticked = arrives(labelled);
  ++batches;  // its message is late
  const HeldRecord beyond_the_gap = arrives();
  ConsentChoice choice = choice_of({chosen.name()}, clinical::all_topics);
  choice.withheld = {unticked.name()};
  choice.seen = newest_records(view());
  arrives();
  const Withheld withheld = must(open_withheld(*must(give(choice)).at(0).terms, at_hospital->keys()));
  EXPECT_EQ(withheld.after, unticked.notice.place);
  EXPECT_EQ(withheld.records.items, (std::vector<WithheldRecord>{{catalogue_place, {}},
                                                                 {unticked.notice.place, *held_digest(view(), unticked.htxm())},
                                                                 {beyond_the_gap.notice.place, record_digest(as_bytes("{}"))}}));
  catch_up();
  EXPECT_EQ(must(draft_grants(view(), choice)).at(0).withheld.after, beyond_the_gap.notice.place);
}

TEST_F(Consents, withhold_the_earlier_versions_too) {
  const HeldRecord first = arrives();
  ConsentChoice choice = choice_of({}, clinical::all_topics);
  choice.withheld = {arrives(labelled, &first).name()};
  const Withheld withheld = must(draft_grants(view(), choice)).at(0).withheld;
  ASSERT_EQ(withheld.records.items.size(), 3U) << "the mark of version 3 comes first";
  EXPECT_EQ(withheld.records.items.at(1).digest, record_digest(as_bytes("{}")));
}

TEST_F(Consents, follow_by_default_where_nothing_is_kept_private) {
  ConsentChoice choice = choice_of({});
  EXPECT_EQ(hospitals_to_follow(view(), choice), std::set{hospital_id});
  choice.withheld = {arrives().name()};
  EXPECT_TRUE(hospitals_to_follow(view(), choice).empty());
  choice.chosen = {arrives().name()};
  EXPECT_EQ(hospitals_to_follow(view(), choice), std::set{hospital_id});
  change([&](WriteSet& one) { choose_exclusion(one, hospital_id, subject_of(hospital_id), true, Sharing::now); });
  EXPECT_TRUE(hospitals_to_follow(view(), choice).empty());
}

TEST_F(Consents, flag_exactly_the_reads_that_they_do_not_cover) {
  const HeldRecord chosen = arrives(), old = arrives();
  const GrantView frozen = must(give(choice_of({chosen.name()}))).at(0);
  const GrantView following = must(give(choice_of({chosen.name()}, clinical::all_topics))).at(0);
  const HeldRecord corrected = arrives("{}", &chosen), relabelled = arrives(labelled, &corrected), later = arrives(),
                   secret = arrives(labelled);
  EXPECT_EQ(reads(frozen, later.notice.place), AccessConcern::none) << "its note may be on its way";
  catch_up();
  for (const GrantView* given : {&frozen, &following}) {
    for (const RecordPlace& place : {catalogue_place, chosen.notice.place, corrected.notice.place})
      EXPECT_EQ(reads(*given, place), AccessConcern::none);
    for (const HeldRecord* record : {&old, &relabelled, &secret})
      EXPECT_EQ(reads(*given, record->notice.place), AccessConcern::other_records);
  }
  EXPECT_EQ(reads(frozen, later.notice.place), AccessConcern::other_records);
  EXPECT_EQ(reads(following, later.notice.place), AccessConcern::none);
  EXPECT_EQ(uses_of_grants(view()), (std::map<PolicyId, std::size_t>{{frozen.held.policy.id, 1}, {following.held.policy.id, 0}}));
}

TEST_F(Consents, trust_no_release_that_only_the_hospital_reports) {
  const GrantView given = must(give(choice_of({}, clinical::all_topics))).at(0);
  const HeldRecord secret = arrives(labelled);
  catch_up({{released_subject(policy_hash(given.held.policy), secret.htxm()), true, Sharing::now}});
  EXPECT_EQ(reads(given, secret.notice.place), AccessConcern::other_records);
  EXPECT_TRUE(extend(given, {secret.name()}).empty());
  EXPECT_EQ(reads(given, secret.notice.place), AccessConcern::none);
}

TEST_F(Consents, are_used_up_without_a_record_that_was_taken_back) {
  const GrantView given = must(give(choice_of(batch_of(2)))).at(0);
  reads(given, {1, 1});
  takes_back(records_of(view()).back());
  EXPECT_EQ(uses_of_grants(view()).at(given.held.policy.id), 1U);
}

TEST_F(Consents, count_uses_for_each_record) {
  const GrantView given = must(give(choice_of(batch_of(2)))).at(0);
  EXPECT_EQ(reads(given, {1, 1}), AccessConcern::none);
  EXPECT_EQ(uses_of_grants(view()).at(given.held.policy.id), 0U);
  EXPECT_EQ(reads(given, {1, 2}), AccessConcern::none);
  EXPECT_EQ(uses_of_grants(view()).at(given.held.policy.id), 1U);
  EXPECT_EQ(reads(given, {1, 1}), AccessConcern::too_many_uses);
}

TEST_F(Consents, lose_every_version_of_a_record_until_it_is_chosen_again) {
  const HeldRecord first = arrives();
  const GrantView given = must(give(choice_of({first.name()}, clinical::all_topics))).at(0);
  const HeldRecord second = arrives("{'id':'2'}", &first);
  takes_back(second);
  EXPECT_EQ(state_of(given, first), SharedState::being_taken_back);
  EXPECT_TRUE(is_excluded(view(), hospital_id, taken_back_subject(doctor_id, record_digest(as_bytes("{}")))));
  catch_up();
  takes_back(first);
  EXPECT_EQ(state_of(given, second), SharedState::taken_back);
  EXPECT_EQ(reads(given, second.notice.place), AccessConcern::none) << "it may have been under way";
  clock = clock + request_window;
  EXPECT_EQ(reads(given, second.notice.place), AccessConcern::after_take_back);
  must(give(choice_of({second.name()})));
  EXPECT_EQ(state_of(given, first), SharedState::chosen);
  EXPECT_EQ(std::ranges::count(exclusions_to_tell(view(), hospital_id), false, &Exclusion::is_excluded), 4);
}

TEST_F(Consents, accuse_no_hospital_of_sending_a_record_that_it_has_lost) {
  const GrantView given = must(give(choice_of(batch_of(2)))).at(0);
  const std::vector<HeldRecord> records = records_of(view());
  for (const HeldRecord& one : records) takes_back(one);
  catch_up();
  change([&](WriteSet& one) { one.put(record_losses, records[1].name(), RecordLoss{}); });
  clock = clock + request_window;
  EXPECT_EQ(reads(given, records[0].notice.place), AccessConcern::after_take_back);
  EXPECT_EQ(reads(given, records[1].notice.place), AccessConcern::none);
}

TEST_F(Consents, never_crowd_out_an_exclusion_from_emergencies) {
  const HeldRecord record = arrives();
  takes_back(record);
  WriteSet one = view();
  exclude_record(one, record, true, Sharing::now);
  EXPECT_EQ(exclusions_to_tell(one, hospital_id).front().subject, record.htxm());
  EXPECT_TRUE(is_excluded(one, hospital_id, excluded_content_subject(record_digest(as_bytes("{}")))));
  for (int i = 0; i < 3072; ++i) choose_exclusion(one, hospital_id, world.rng.bytes<32>(), true, Sharing::now);
  EXPECT_EQ(take_back(one, hospital_id, record, Sharing::now), reject(Reject::too_long));
}

TEST_F(Consents, add_many_records_by_a_grant_that_ends_with_them) {
  const GrantView given = must(give(choice_of({}, clinical::all_topics))).at(0);
  ASSERT_EQ(extend(given, batch_of(17)).size(), 1U);
  EXPECT_TRUE(exclusions_to_tell(view(), hospital_id).empty());
  change([&](WriteSet& one) {
    must(begin_revocation(one, self, given.held.policy.id, Sharing::now, world.rng));
    revoke_extensions(one, self, Sharing::now, world.rng);
  });
  const std::vector<GrantView> all = grants_in(view(), consent_id(given.held));
  EXPECT_EQ(all.size(), 2U);
  EXPECT_EQ(extension_of(view(), all, Sharing::now).error(), Reject::grant_revoked);
}

TEST_F(Consents, ask_the_hospital_only_after_a_change) {
  const GrantView given = must(give(choice_of({arrives().name()}, clinical::all_topics))).at(0);
  EXPECT_EQ(unchecked(), 0U);
  const HeldRecord later = arrives();
  EXPECT_EQ(unchecked(), 1U);
  ASSERT_TRUE(step([&](WriteSet& one) { return take_coverage(one, given, {{}, {}, {{later.notice.place}}}); }));
  EXPECT_EQ(unchecked(), 0U);
  EXPECT_EQ(state_of(given, later), SharedState::added);
  takes_back(later);
  catch_up();
  EXPECT_EQ(unchecked(), 1U);
}

TEST_F(Consents, take_lost_terms_from_the_hospital_only_if_they_are_genuine) {
  const HeldRecord old = arrives();
  const GrantView given = must(give(choice_of({}, clinical::all_topics))).at(0);
  change([&](WriteSet& one) { one.erase(grant_terms, given.held.policy.id); });
  EXPECT_EQ(reads(given, old.notice.place), AccessConcern::none);
  EXPECT_EQ(unchecked(), 1U);
  GrantTerms wider = *given.terms;
  wider.chosen.items = {old.notice.place};
  EXPECT_EQ(step([&](WriteSet& one) { return take_coverage(one, {given.held}, {wider}); }), reject(Reject::grant_forged));
  EXPECT_TRUE(step([&](WriteSet& one) { return take_coverage(one, {given.held}, {given.terms}); }));
  EXPECT_EQ(accesses_of(view()).back().concern, AccessConcern::other_records);
}

TEST_F(Consents, for_a_team_are_for_its_staff_only) {
  const HeldRecord record = arrives();
  ConsentChoice choice = choice_of({record.name()});
  choice.reader = hospital_id;
  const GrantView given = must(give(choice)).at(0);
  const AccessReport report{given.held.policy.id, {}, Sharing::now, {{record.notice.place}}};
  EXPECT_EQ(reads(given, record.notice.place), AccessConcern::not_granted);
  EXPECT_EQ(from_doctor(report), reject(Reject::letter_parties));
  world.licence.licence.hospital = doctor.relay = hospital_id;
  for (int i = 0; i < 2; ++i) EXPECT_EQ(reads(given, record.notice.place), AccessConcern::none);
  EXPECT_EQ(from_doctor(report), LetterOutcome::report);
  choice.expires = Sharing::now + 2 * longest_team_grant;
  EXPECT_EQ(give(choice).error(), Reject::policy_period);
}

TEST_F(Consents, carry_the_patients_name) {
  ConsentChoice choice = choice_of({}, clinical::all_topics);
  choice.patient.name = {"Ann Lee"};
  must(give(choice));
  const auto content = must(open_grant(self.identity(), doctor_id, at_doctor->keys(), std::get<SealedCatalogueGrant>(to_doctor())));
  EXPECT_EQ(content.patient.name.value, "Ann Lee");
}

TEST_F(Consents, name_to_a_team_the_hospital_that_a_stored_consent_left_out) {
  const Identity older{Role::hospital, {"older"}, 1};
  ConsentChoice choice = choice_of({}, clinical::all_topics);
  choice.reader = hospital_id;
  const auto given = must(give(choice));
  ASSERT_EQ(given.size(), 1U);
  change([&](WriteSet& one) { one.put(unserved_hospitals, consent_id(given[0].held), UnservedHospitals{{older}}); });
  const auto named = must(grant_content(view(), given[0])).hospitals.items;
  EXPECT_EQ(std::set(named.begin(), named.end()), (std::set{hospital_id, older}));
}

TEST_F(Consents, lack_a_grant_where_records_are_under_earlier_keys) {
  const auto given = must(give(choice_of({}, clinical::all_topics)));
  HeldEarlierLog waiting;
  waiting.standing.names.items.push_back({{Role::patient, {"earlier"}, 1}, true});
  waiting.standing.has_waiting_file = true;
  change([&](WriteSet& one) { one.put(earlier_logs, hospital_id, waiting); });
  EXPECT_EQ(must(grant_content(view(), given.at(0))).hospitals.items, std::vector(2, hospital_id));
}

TEST_F(Consents, are_not_needed_by_an_author_whose_read_is_listed) {
  author = doctor_id;
  const auto asked = must(AuthorRequester::begin(world.ppub, world.doctor.signing, world.licence, hospital_id, self.identity(),
                                                 {{arrives().notice.place}}, Sharing::now, world.rng));
  const SignedLogEntry entry =
      sign_entry(world.ppub, world.hospital.signing, {1, 0, {}, {}, Sharing::now, self.identity(), asked.request()}, world.rng);
  WriteSet one = view();
  ASSERT_TRUE(take_author_read(one, self, hospital.key, entry, std::nullopt));
  EXPECT_EQ(accesses_of(one).at(0).concern, AccessConcern::not_signed);
  ASSERT_TRUE(take_author_read(one, self, hospital.key, entry, doctor.key));
  ASSERT_EQ(accesses_of(one).size(), 1U);
  EXPECT_TRUE(accesses_of(one).at(0).is_by_author());
  EXPECT_EQ(accesses_of(one).at(0).concern, AccessConcern::none);
}

}  // namespace
}  // namespace caduceus::roles::patient
