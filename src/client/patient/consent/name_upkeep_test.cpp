#include "client/patient/consent/name_upkeep.h"

#include <gmock/gmock.h>

#include <algorithm>

#include "client/patient/consent/sharing_offers.h"
#include "test/consenting_wallet.h"

namespace caduceus::roles::patient {
namespace {

// The clinic keeps a secret, and the hospital could repeat it.
struct SecretsInAWallet : ConsentingWallet {
  const Identity& clinic_id = world.employer.signing.identity;
  const std::string label = ",'meta':{'security':[{'code':'R'}]}";
  std::uint32_t clinic_batches = 0;

  void SetUp() override {
    ConsentingWallet::SetUp();
    const Meet meet =
        must(step([&](WriteSet& one) { return begin_visit(one, self, world.employer.signing.verification_key(), card, world.rng); }));
    Responder link = must(Responder::answer(world.ppub, world.employer, world.patient.signing.verification_key(), meet.hello, world.rng));
    const ConfirmMeeting confirm = must(step([&](WriteSet& one) { return visit_replied(one, self, clinic_id, link.reply(), world.rng); }));
    const Ack ack = must(link.receive(world.ppub, confirm.confirm));
    ASSERT_TRUE(step([&](WriteSet& one) { return visit_acknowledged(one, clinic_id, ack); }));
  }

  static std::string condition(const std::string& name, const std::string& more = "") {
    return "{'resourceType':'Condition','code':{'text':'" + name + "'}" + more + "}";
  }
  static std::string medicine(const std::string& name, const std::string& more = "") {
    return "{'resourceType':'MedicationRequest','status':'active','medicationCodeableConcept':{'text':'" + name + "'}" + more + "}";
  }
  static std::string bundle(const std::string& first, const std::string& second) {
    return "{'resourceType':'Bundle','entry':[{'resource':" + first + "},{'resource':" + second + "}]}";
  }
  HeldRecord arrives_at_clinic(std::string json) {
    std::ranges::replace(json, '\'', '"');
    RecordNotice made = notice({++clinic_batches, 1}, 1);
    made.terms.doctor = author;
    made.terms.hospital = clinic_id;
    made.salt = world.rng.bytes<32>();
    made.media_type = {"application/fhir+json"};
    made.size = json.size();
    made.emr->value.assign(json.begin(), json.end());
    made.terms.record = record_hash(made.salt, as_bytes(json));
    EXPECT_EQ(step([&](WriteSet& one) { return take_notice(one, clinic_id, made); }), true);
    return must(record_at(view(), {clinic_id, made.place}));
  }
  void catch_up() {
    History page;
    for (const HeldRecord& one : records_of(view())) {
      if (one.name().hospital == hospital_id) page.records.items.push_back({one.notice.place, one.htxm()});
    }
    change([&](WriteSet& one) { take_history(one, hospital_id, {}, page, Sharing::now); });
  }

  JudgedRecords judged() { return {view(), {}, Language::english, Sharing::now}; }
  std::vector<ProposedRecord> proposal() { return proposal_for(view(), judged(), {doctor_id, {}, {clinical::all_topics}}); }
  ProposedRecord row_of(const HeldRecord& record) {
    const std::vector<ProposedRecord> all = proposal();
    return *std::ranges::find(all, to_string(record.name()), &ProposedRecord::record);
  }
  // Accepts the proposal as it is, a second after its records were written.
  GrantView accepts() {
    ConsentChoice choice = choice_of({}, clinical::all_topics);
    const std::vector<ProposedRecord> all = proposal();
    for (const HeldRecord& record : records_of(view())) {
      const ProposedRecord& row = *std::ranges::find(all, to_string(record.name()), &ProposedRecord::record);
      if (row.is_at_stake()) (row.proposed ? choice.chosen : choice.withheld).insert(record.name());
    }
    note_verdicts(all, choice);
    return must(step([&](WriteSet& one) { return give_consent(one, self, choice, Sharing::now + 1000, world.rng); })).at(0);
  }

  void update_lists() {
    const JudgedRecords records = judged();
    ASSERT_TRUE(step([&](WriteSet& one) { return update_name_lists(one, &records, Sharing::now, world.rng); }));
  }
  void tells(const GrantView& given) {
    change([&](WriteSet& one) { note_answer(one, {&given, 1}, hospital_id, true); });
    update_lists();
  }
  std::optional<SetHiddenNames> request(const std::optional<Identity>& reader) { return name_list_request(view(), {reader, hospital_id}); }
  std::optional<TaggedName> listed(NameTagKind kind, const std::string& name, const std::optional<Identity>& reader) {
    const std::vector<TaggedName> all = request(reader).value().names.items;
    const auto found = std::ranges::find(all, name_tag(name_tag_key(at_hospital->keys()), kind, name), &TaggedName::tag);
    return found == all.end() ? std::nullopt : std::optional(*found);
  }
  bool is_due(std::uint32_t number) { return is_excluded(view(), hospital_id, names_due_subject(hospital_id, doctor_id, number)); }
  std::vector<SharingOffer> offers(OfferKind kind) {
    std::vector<SharingOffer> all = sharing_offers(view(), Sharing::now);
    std::erase_if(all, [&](const SharingOffer& one) { return one.kind != kind; });
    return all;
  }
};

TEST_F(SecretsInAWallet, a_renewal_is_unticked_with_its_reason) {
  const HeldRecord secret = arrives(bundle(condition("HIV infection", label), medicine("Dolutegravir 50 mg")));
  const ProposedRecord renewal = row_of(arrives(medicine("Dolutegravir 50 mg tablet")));
  EXPECT_TRUE(!renewal.proposed && renewal.sensitive && renewal.repeat);
  EXPECT_EQ(renewal.note, "Not selected: it names Dolutegravir, from a sensitive record of " + row_of(secret).date + ".");
  EXPECT_FALSE(row_of(secret).repeat);
}

TEST_F(SecretsInAWallet, a_tick_opens_the_names_but_a_sensitive_record_always_needs_its_own) {
  const HeldRecord secret = arrives(medicine("Dolutegravir", label)), renewal = arrives(medicine("Dolutegravir"));
  const GrantView given = must(give(choice_of({secret.name()}))).at(0);
  EXPECT_TRUE(row_of(renewal).proposed);
  EXPECT_TRUE(!row_of(secret).proposed && row_of(secret).sensitive);
  change([&](WriteSet& one) { must(begin_revocation(one, self, given.held.policy.id, Sharing::now, world.rng)); });
  EXPECT_FALSE(row_of(renewal).proposed);
}

TEST_F(SecretsInAWallet, a_correction_without_the_label_stays_sensitive) {
  const HeldRecord secret = arrives(condition("Gambling disorder", label));
  const HeldRecord correction = arrives(condition("Gambling disorder"), &secret);
  EXPECT_TRUE(!row_of(correction).proposed && row_of(correction).sensitive);
  EXPECT_TRUE(row_of(arrives(condition("Gambling disorder"))).repeat);
}

TEST_F(SecretsInAWallet, a_told_hospital_learns_which_allergies_are_not_new) {
  const HeldRecord latex = arrives_at_clinic("{'resourceType':'AllergyIntolerance','code':{'text':'Latex'}}");
  const auto told = [&](const ConsentChoice& choice) {
    const JudgedRecords records = judged();
    std::set<std::string> all;
    for (const SensitiveName& one : records.names_to_tell(records.for_reader(view(), choice), clinical::JudgedFor::consent, hospital_id))
      all.insert(one.name);
    return all;
  };
  EXPECT_TRUE(told(choice_of({latex.name()})).empty()) << "without a secret";
  arrives_at_clinic(condition("Gout", label));
  EXPECT_THAT(told(choice_of({latex.name()})), testing::ElementsAre("allergy|latex", "gout"));
  EXPECT_THAT(told(choice_of({})), testing::ElementsAre("gout"));
}

TEST_F(SecretsInAWallet, the_secrets_own_hospital_is_not_paused_once_another_is_told) {
  arrives(condition("Alcohol use disorder", label));
  ConsentChoice choice = choice_of({}, clinical::all_topics);
  choice.followed = {hospital_id, clinic_id};
  const std::vector<GrantView> given = must(give(choice));
  change([&](WriteSet& one) { note_answer(one, given, clinic_id, true); });
  arrives_at_clinic(medicine("Nalmefene", ",'reasonCode':[{'text':'Alcohol use disorder'}]"));
  update_lists();
  EXPECT_FALSE(is_paused(view(), doctor_id, hospital_id));
  EXPECT_TRUE(listed(NameTagKind::words, "nalmefene", doctor_id));
  arrives_at_clinic(condition("Gout", label));
  update_lists();
  EXPECT_TRUE(is_paused(view(), doctor_id, hospital_id)) << "nobody has asked about the clinic's secret";
}

TEST_F(SecretsInAWallet, a_second_consent_hides_no_more) {
  const HeldRecord secret = arrives(condition("HIV infection", label));
  const HeldRecord visit = arrives(bundle(condition("HIV infection"), condition("Knee sprain")));
  const Withheld terms = withheld_by(view(), accepts()).value();
  EXPECT_TRUE(terms.is_version_3() && terms.names(secret.notice.place));
  EXPECT_FALSE(terms.names(visit.notice.place)) << "the hospital would hide the knee sprain";
  written = Sharing::now + 2000;
  EXPECT_TRUE(row_of(arrives(condition("Knee sprain"))).proposed);
  EXPECT_TRUE(row_of(visit).repeat);
}

TEST_F(SecretsInAWallet, a_record_that_is_ticked_for_safety_opens_nothing) {
  arrives(condition("HIV infection", label));
  const HeldRecord allergy = arrives(bundle(condition("HIV infection"), "{'resourceType':'AllergyIntolerance','code':{'text':'Latex'}}"));
  EXPECT_TRUE(row_of(allergy).proposed && row_of(allergy).for_safety);
  EXPECT_THAT(row_of(allergy).note, testing::HasSubstr("it names HIV infection"));
  const GrantView given = accepts();
  EXPECT_THAT(withheld_by(view(), given)->records.items, testing::Contains(WithheldRecord{allergy.notice.place, {}}));
  EXPECT_FALSE(row_of(arrives(condition("HIV infection"))).proposed);

  const HeldRecord later = arrives(bundle(condition("HIV infection"), "{'resourceType':'AllergyIntolerance','code':{'text':'Iodine'}}"));
  ConsentChoice more = must(extension_of(view(), {&given, 1}, Sharing::now));
  more.chosen = more.for_safety = {later.name()};
  const auto further = must(step([&](WriteSet& one) { return extend_consent(one, self, {&given, 1}, more, Sharing::now, world.rng); }));
  EXPECT_EQ(chosen_for_safety(view(), further), RecordNames{later.name()}) << "a release would open its names";
}

TEST_F(SecretsInAWallet, a_patient_without_secrets_is_asked_nothing) {
  arrives_at_clinic(condition("Asthma"));
  ConsentChoice choice = choice_of({}, clinical::all_topics);
  choice.withheld = {arrives_at_clinic(condition("Acne")).name()};
  EXPECT_TRUE(concerned_hospitals(view(), judged(), choice).empty());
  must(give(choice));
  update_lists();
  EXPECT_FALSE(view().has_under(name_lists, {}) || view().has_under(held_exclusions, {}));
  EXPECT_TRUE(offers(OfferKind::other_hospitals).empty());
}

TEST_F(SecretsInAWallet, a_hospital_is_concerned_only_by_what_it_does_not_hide_itself) {
  const HeldRecord secret = arrives_at_clinic(condition("Opioid dependence", label));
  EXPECT_EQ(concerned_hospitals(view(), judged(), choice_of({})), std::set{hospital_id});
  EXPECT_TRUE(concerned_hospitals(view(), judged(), choice_of({secret.name()})).empty());
  arrives(condition("Opioid dependence", label));
  EXPECT_TRUE(concerned_hospitals(view(), judged(), choice_of({})).empty());
}

TEST_F(SecretsInAWallet, a_later_secret_pauses_and_asks_once) {
  const GrantView given = accepts();
  arrives_at_clinic(condition("Opioid dependence", label));
  update_lists();
  EXPECT_TRUE(is_due(1));
  EXPECT_FALSE(request(doctor_id)) << "nothing is told by default";
  const SharingOffer offer = offers(OfferKind::other_hospitals).at(0);
  EXPECT_TRUE(offer.paused == std::set{hospital_id} && offer.grant == given.held.policy.id);
  change([&](WriteSet& one) { decline_offer(one, offer, Sharing::now); });
  arrives_at_clinic(condition("Hepatitis C", label));
  update_lists();
  EXPECT_TRUE(offers(OfferKind::other_hospitals).empty());
  EXPECT_TRUE(is_paused(view(), doctor_id, hospital_id) && !is_due(2));
}

TEST_F(SecretsInAWallet, a_told_hospital_gets_padded_tags_that_spare_what_the_reader_may_have) {
  const GrantView given = accepts();
  const HeldRecord before = arrives();
  catch_up();
  arrives_at_clinic(bundle(condition("Opioid dependence", label), medicine("Methadone")));
  update_lists();
  const HeldRecord meanwhile = arrives();
  catch_up();
  tells(given);
  const SetHiddenNames first = request(doctor_id).value();
  EXPECT_TRUE(first.number == 2 && is_due(2) && first.names.items.size() == name_tag_block);
  EXPECT_TRUE(std::ranges::is_sorted(first.names.items, {}, &TaggedName::tag));
  EXPECT_EQ(listed(NameTagKind::words, "opioid dependence", doctor_id).value().after, before.notice.place);
  EXPECT_TRUE(listed(NameTagKind::words, "methadone", doctor_id));
  update_lists();
  EXPECT_EQ(encode(request(doctor_id).value()), encode(first));

  arrives_at_clinic(condition("Hepatitis C", label));
  update_lists();
  EXPECT_TRUE(offers(OfferKind::other_hospitals).empty() && request(doctor_id)->number == 3 && is_due(3));
  EXPECT_EQ(listed(NameTagKind::words, "hepatitis c", doctor_id).value().after, meanwhile.notice.place);
  const auto is_kept = [&](const TaggedName& one) { return std::ranges::count(request(doctor_id)->names.items, one) == 1; };
  EXPECT_EQ(std::ranges::count_if(first.names.items, is_kept), std::ssize(first.names.items) - 1) << "the padding stays";
}

TEST_F(SecretsInAWallet, a_name_leaves_its_list_only_if_the_device_has_the_record) {
  const GrantView given = accepts();
  const HeldRecord secret = arrives_at_clinic(condition("Opioid dependence", label));
  tells(given);
  WriteSet behind = view();
  behind.erase(held_records, secret.name());
  const JudgedRecords without(behind, {}, Language::english, Sharing::now);
  ASSERT_TRUE(update_name_lists(behind, &without, Sharing::now, world.rng));
  EXPECT_EQ(encode(name_list_request(behind, {doctor_id, hospital_id}).value()), encode(request(doctor_id).value()));
  extend(given, {secret.name()});
  update_lists();
  EXPECT_TRUE(request(doctor_id)->number == 2 && request(doctor_id)->names.items.empty());
}

TEST_F(SecretsInAWallet, a_recovered_wallet_pauses_beyond_the_list_that_it_has_lost) {
  const GrantView given = accepts();
  arrives_at_clinic(condition("Opioid dependence", label));
  tells(given);
  change([&](WriteSet& one) {
    one.erase(name_lists, NameListKey{doctor_id, hospital_id});
    one.erase(hospital_answers, given.held.policy.id);
  });
  update_lists();
  EXPECT_TRUE(is_due(2) && !request(doctor_id) && offers(OfferKind::other_hospitals).size() == 1);
}

TEST_F(SecretsInAWallet, a_repeat_that_went_out_is_offered_for_taking_back) {
  const GrantView given = accepts();
  arrives_at_clinic(condition("Opioid dependence", label));
  const HeldRecord repeat = arrives(condition("Opioid dependence")), other = arrives(condition("Wrist fracture"));
  ASSERT_TRUE(step([&](WriteSet& one) { return take_coverage(one, given, {{}, {}, {{repeat.notice.place, other.notice.place}}}); }));
  update_lists();
  EXPECT_EQ(offers(OfferKind::repeats).at(0).records, std::set{repeat.notice.place});
  takes_back(repeat);
  EXPECT_TRUE(offers(OfferKind::repeats).empty());
}

TEST_F(SecretsInAWallet, a_list_for_emergencies_has_only_what_the_patient_has_hidden) {
  arrives_at_clinic(condition("HIV infection", label));
  const HeldRecord hidden = arrives_at_clinic(condition("Depression"));
  change([&](WriteSet& one) { exclude_record(one, hidden, true, Sharing::now); });
  update_lists();
  EXPECT_FALSE(request({}));
  change([&](WriteSet& one) { tell_for_emergencies(one, true, Sharing::now); });
  update_lists();
  EXPECT_TRUE(listed(NameTagKind::words, "depression", {}) && !listed(NameTagKind::words, "hiv infection", {}));
  const std::uint32_t number = request({})->number;
  change([&](WriteSet& one) { tell_for_emergencies(one, false, Sharing::now); });
  update_lists();
  EXPECT_TRUE(request({})->number > number && request({})->names.items.empty());
}

TEST_F(SecretsInAWallet, the_moved_copy_of_a_record_that_was_left_out_is_taken_back) {
  const HeldRecord unticked = arrives(condition("Acne")), chosen = arrives(condition("Asthma"));
  ConsentChoice choice = choice_of({chosen.name()}, clinical::all_topics);
  choice.withheld = {unticked.name()};
  must(give(choice));
  for (RecordNotice moved : {unticked.notice, chosen.notice}) {
    moved.place = {++batches, 1};
    ASSERT_TRUE(take(moved));
  }
  update_lists();
  EXPECT_TRUE(is_taken_back(view(), doctor_id, unticked));
  EXPECT_FALSE(is_taken_back(view(), doctor_id, chosen));
}

TEST_F(SecretsInAWallet, a_grant_without_records_answers_no_request) {
  ASSERT_EQ(from_doctor(question()), LetterOutcome::question);
  ConsentChoice choice = answer_to(question(), {arrives(medicine("Warfarin")).notice.place});
  choice.included = {hospital_id, clinic_id};
  const std::vector<GrantView> given = must(give(choice));
  ASSERT_EQ(given.size(), 2U);
  EXPECT_TRUE(!given[0].is_without_records() && given[1].is_without_records() && given[1].hospital() == clinic_id);
  const auto content = must(open_grant(self.identity(), doctor_id, at_doctor->keys(), std::get<SealedCatalogueGrant>(to_doctor())));
  EXPECT_TRUE(content.question == QuestionId{} && content.consent == question().id && content.hospitals.items.size() == 2);
  EXPECT_EQ(grant_for(view(), question().id)->policy.hospital, hospital_id);
}

}  // namespace
}  // namespace caduceus::roles::patient
