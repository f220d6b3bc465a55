#include "client/patient/consent/sharing_offers.h"

#include "client/patient/records/record_readings.h"
#include "core/clinical/read/original.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/record_queue.h"
#include "test/consenting_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct OffersToShare : ConsentingWallet {
  using Numbers = std::set<RecordPlace>;

  static std::string allergy(const std::string& name) { return "{'resourceType':'AllergyIntolerance','code':{'text':'" + name + "'}}"; }
  static std::string warfarin(const std::string& status, const std::string& day) {
    return "{'resourceType':'MedicationStatement','status':'" + status + "','effectiveDateTime':'" + day +
           "','medicationCodeableConcept':{'text':'Warfarin'}}";
  }
  std::map<OfferKind, Numbers> offered() {
    std::map<OfferKind, Numbers> all;
    for (const SharingOffer& one : sharing_offers(view(), Sharing::now)) all[one.kind] = one.records;
    return all;
  }
  std::vector<ProposedRecord> proposal_in(const WriteSet& wallet) {
    return proposal_for(wallet, {doctor_id, {}, {clinical::all_topics}}, {}, Language::english, Sharing::now);
  }
  void decline() {
    change([&](WriteSet& one) { decline_offer(one, sharing_offers(one, Sharing::now).at(0), Sharing::now); });
  }
};

TEST_F(OffersToShare, a_proposal_warns_while_a_hospital_is_not_loaded) {
  arrives(allergy("Latex"));
  EXPECT_FALSE(proposal_in(view()).at(0).caution.has_value());
  change([&](WriteSet& one) {
    queue_records(one, hospital_id, {{std::vector{RecordPlace{9, 1}}}});
    stall_queue(one, hospital_id);
  });
  EXPECT_NE(proposal_in(view()).at(0).caution.value().find("a condition that you hid there"), std::string::npos);
}

TEST_F(OffersToShare, a_proposal_warns_while_a_hospital_has_records_under_earlier_keys) {
  arrives(allergy("Latex"));
  HeldEarlierLog log;
  log.standing.names.items.push_back({{Role::patient, {"earlier"}, 1}, true});
  log.standing.has_waiting_file = true;
  change([&](WriteSet& one) { one.put(earlier_logs, world.employer.signing.identity, log); });
  EXPECT_NE(proposal_in(view()).at(0).caution.value().find("st-luke"), std::string::npos);
}

TEST_F(OffersToShare, have_a_later_allergy_or_stop_until_the_patient_decides) {
  arrives(allergy("Pollen"));
  const GrantView given = must(give(choice_of({arrives(warfarin("active", "2016-03-01")).name(), arrives(allergy("Latex")).name()}))).at(0);
  arrives("{'resourceType':'Condition','code':{'text':'Asthma'}}");
  arrives(allergy("Latex"));
  EXPECT_TRUE(offered().empty());
  const HeldRecord stop = arrives(warfarin("stopped", "2021-06-01")), penicillin = arrives(allergy("Penicillin"));
  EXPECT_EQ(offered()[OfferKind::update], (Numbers{stop.notice.place, penicillin.notice.place}));
  extend(given, {stop.name()});
  EXPECT_EQ(offered()[OfferKind::update], Numbers{penicillin.notice.place});
  decline();
  takes_back(stop);
  EXPECT_TRUE(offered().empty());
  const HeldRecord next = arrives(allergy("Iodine"));
  EXPECT_EQ(offered()[OfferKind::update], Numbers{next.notice.place});
}

TEST_F(OffersToShare, have_none_of_the_readers_own_records_but_what_others_change_in_them) {
  must(give(choice_of({arrives(allergy("Latex")).name()})));
  const Identity colleague = std::exchange(author, doctor_id);
  arrives(allergy("Penicillin"));
  arrives(warfarin("active", "2016-03-01"));
  EXPECT_TRUE(offered().empty());
  author = colleague;
  const HeldRecord stop = arrives(warfarin("stopped", "2021-06-01"));
  EXPECT_EQ(offered()[OfferKind::update], Numbers{stop.notice.place});
}

TEST_F(OffersToShare, propose_the_readers_own_guess_and_not_the_record_that_it_would_confirm) {
  const std::string diagnosis = "{'resourceType':'Condition','code':{'text':'HIV infection'}";
  arrives(diagnosis + ",'meta':{'security':[{'code':'R'}]}}");
  arrives(
      "{'resourceType':'MedicationStatement','medicationCodeableConcept':{'text':'Cotrimoxazole'},'reasonCode':[{'text':'HIV infection'}]}");
  author = doctor_id;
  const HeldRecord guess = arrives(diagnosis + "}");
  for (const ProposedRecord& row : proposal_in(view())) EXPECT_EQ(row.proposed, row.record == to_string(guess.name())) << row.contents;
}

TEST_F(OffersToShare, have_a_new_medicine_once_a_shared_one_is_stopped) {
  const GrantView given = must(give(choice_of({arrives(warfarin("active", "2016-03-01")).name()}))).at(0);
  const HeldRecord next =
      arrives("{'resourceType':'MedicationStatement','status':'active','medicationCodeableConcept':{'text':'Apixaban'}}");
  EXPECT_TRUE(offered().empty());
  extend(given, {arrives(warfarin("stopped", "2021-06-01")).name()});
  EXPECT_EQ(offered()[OfferKind::update], Numbers{next.notice.place});
}

TEST_F(OffersToShare, have_a_consent_that_followed_and_has_run_out) {
  const Time end = must(give(choice_of({arrives().name()}))).at(0).held.policy.expires;
  EXPECT_TRUE(sharing_offers(view(), end).empty());
  must(give(choice_of({}, clinical::all_topics)));
  const SharingOffer offer = sharing_offers(view(), end).at(0);
  EXPECT_TRUE(offer.kind == OfferKind::expired && offer.reader == doctor_id);
  change([&](WriteSet& one) { decline_offer(one, offer, end); });
  EXPECT_TRUE(sharing_offers(view(), end).empty());
}

TEST_F(OffersToShare, have_the_newest_version_for_a_list_grant) {
  const HeldRecord first = arrives();
  const GrantView given = stored_list_grant(choice_of({first.name()}));
  const HeldRecord second = arrives("{}", &first), third = arrives("{}", &second);
  EXPECT_EQ(offered()[OfferKind::update], Numbers{third.notice.place});
  EXPECT_EQ(extend(given, {third.name()}).size(), 1U);
  EXPECT_FALSE(offered().contains(OfferKind::update));
}

TEST_F(OffersToShare, have_what_was_held_back_but_not_what_went_out) {
  const GrantView given = must(give(choice_of({}, clinical::all_topics))).at(0);
  const HeldRecord held = arrives(allergy("Abacavir")), sent = arrives(allergy("Latex"));
  HeldBack answer;
  answer.records.items.push_back({held.notice.place, HeldBackReason::labelled});
  answer.added.items.push_back(sent.notice.place);
  ASSERT_TRUE(step([&](WriteSet& one) { return take_coverage(one, given, answer); }));
  EXPECT_EQ(offered().size(), 1U);
  EXPECT_EQ(offered()[OfferKind::held_back], Numbers{held.notice.place});
  extend(given, {held.name()});
  EXPECT_TRUE(offered().empty());
}

TEST_F(OffersToShare, have_history_until_it_is_shared_or_declined_and_the_hospital_is_then_told) {
  const GrantView given = must(give(choice_of({}, clinical::all_topics))).at(0);
  HeldBack answer;
  const auto held_back = [&](HeldBackReason reason, const HeldRecord* corrected = nullptr) {
    HeldRecord record = arrives("{}", corrected);
    answer.records.items.push_back({record.notice.place, reason});
    EXPECT_TRUE(step([&](WriteSet& one) { return take_coverage(one, given, answer); }));
    return record;
  };
  const auto is_answered = [&](const HeldRecord& last) {
    change([&](WriteSet& one) { std::ignore = note_answered_history(one, Sharing::now); });
    return is_history_answered(view(), doctor_id, last);
  };
  const HeldRecord first = held_back(HeldBackReason::history), correction = held_back(HeldBackReason::corrects_unshared, &first);
  held_back(HeldBackReason::labelled);
  EXPECT_EQ(sharing_offers(view(), Sharing::now).at(0).history, Numbers{correction.notice.place});
  EXPECT_FALSE(is_answered(first));
  extend(given, {correction.name()});
  EXPECT_TRUE(is_answered(first)) << "the labelled record is still offered, and does not count";

  RecordNames many;
  while (many.size() < 20) many.insert(held_back(HeldBackReason::history).name());
  const HeldRecord last = must(record_at(view(), *many.rbegin()));
  EXPECT_FALSE(is_answered(last));
  EXPECT_EQ(extend(given, many).size(), 1U);
  EXPECT_TRUE(is_answered(last)) << "a further grant has them";

  const HeldRecord declined = held_back(HeldBackReason::history);
  EXPECT_FALSE(is_answered(declined));
  decline();
  EXPECT_TRUE(is_answered(declined) && offered().empty());
}

TEST_F(OffersToShare, have_a_consent_with_older_terms_once_and_its_extensions_keep_them) {
  ConsentChoice choice = choice_of({arrives().name()});
  choice.version = 1;
  const GrantView given = must(give(choice)).at(0);
  RecordNames many;
  while (many.size() < 20) many.insert(arrives().name());
  EXPECT_FALSE(extend(given, many).at(0).is_version_2());
  EXPECT_EQ(offered(), (std::map<OfferKind, Numbers>{{OfferKind::older_terms, {}}}));
  WriteSet renewed = view();
  EXPECT_TRUE(must(give_consent(renewed, self, choice_of(many), Sharing::now, world.rng)).at(0).is_version_2());
  EXPECT_TRUE(sharing_offers(renewed, Sharing::now).empty());
  decline();
  EXPECT_TRUE(offered().empty());
}

TEST_F(OffersToShare, have_a_hospital_whose_link_was_replaced) {
  const GrantView given = must(give(choice_of({}, clinical::all_topics))).at(0);
  EXPECT_FALSE(has_lapsed(view(), given));
  EXPECT_TRUE(offered().empty());
  change([&](WriteSet& one) { one.erase(visits, hospital_id); });
  visit();
  EXPECT_TRUE(has_lapsed(view(), given));
  EXPECT_TRUE(offered().contains(OfferKind::hospital));
  decline();
  EXPECT_TRUE(offered().empty());
}

TEST_F(OffersToShare, leave_out_of_the_next_proposal_what_was_kept_from_that_reader) {
  const HeldRecord unticked = arrives(allergy("Pollen")), regretted = arrives(allergy("Latex"));
  ConsentChoice choice = choice_of({regretted.name(), arrives(allergy("Iodine")).name()});
  choice.withheld = {unticked.name()};
  const GrantView given = must(give(choice)).at(0);
  takes_back(regretted);
  const auto proposed = [&](const Identity& reader) {
    return std::ranges::count(proposal_for(view(), {reader, {}, {clinical::all_topics}}, {}, Language::english, Sharing::now), true,
                              &ProposedRecord::proposed);
  };
  EXPECT_EQ(proposed(doctor_id), 1);
  EXPECT_EQ(proposed(hospital_id), 3);
  extend(given, {unticked.name(), regretted.name()});
  EXPECT_EQ(proposed(doctor_id), 3);
}

TEST_F(OffersToShare, leave_out_the_correction_of_an_unticked_record) {
  const HeldRecord unticked = arrives(allergy("Abacavir"));
  ConsentChoice choice = choice_of({arrives().name()});
  choice.withheld = {unticked.name()};
  const GrantView given = must(give(choice)).at(0);
  const HeldRecord corrected = arrives(allergy("Nevirapine"), &unticked);
  EXPECT_FALSE(proposal_in(view()).at(0).proposed);
  extend(given, {corrected.name()});
  EXPECT_TRUE(proposal_in(view()).at(0).proposed);
}

TEST_F(OffersToShare, have_a_later_record_that_is_too_long_to_check) {
  must(give(choice_of({arrives().name()})));
  RecordNotice large = notice({2, 1}, 1);
  large.terms.doctor = author;
  large.media_type = {"application/fhir+json"};
  large.size = RecordNotice::most_inline + 1;
  large.emr.reset();
  ASSERT_EQ(take(large), true);
  EXPECT_EQ(offered()[OfferKind::large], Numbers{large.place});
}

TEST_F(OffersToShare, have_an_allergy_that_a_newer_derivation_finds) {
  const HeldRecord old =
      arrives(std::string(clinical::derived_beginning) + "'code':'cda'}]},'entry':[{'resource':{'resourceType':'Patient'}}]}");
  EXPECT_NE(proposal_in(view()).at(0).note.find("partly read"), std::string::npos);
  must(give(choice_of({arrives().name()})));
  EXPECT_TRUE(offered().empty());
  const std::string_view today = R"({"resourceType":"AllergyIntolerance","meta":{"security":[{"code":"R"}]},"code":{"text":"Abacavir"}})";
  change([&](WriteSet& one) { keep_reading(one, old.htxm(), today, Sharing::now + 1); });
  EXPECT_EQ(offered()[OfferKind::update], Numbers{old.notice.place});
  EXPECT_TRUE(proposal_in(view()).at(1).sensitive);
  EXPECT_EQ(record_keywords(view(), old), std::vector<std::string>{"Allergy: Abacavir"});
}

TEST_F(OffersToShare, have_a_consent_of_earlier_keys_without_what_was_left_out) {
  ConsentChoice choice = choice_of({arrives(allergy("Latex")).name()}, clinical::all_topics);
  choice.withheld = {arrives(allergy("Abacavir")).name()};
  const GrantView given = must(give(choice)).at(0);
  WriteSet successor = view();
  successor.erase(grants, given.held.policy.id);
  carry_over_consents(successor, view(), Sharing::now);
  EXPECT_FALSE(proposal_in(successor).at(0).proposed);
  EXPECT_TRUE(proposal_in(successor).at(1).proposed);
  EXPECT_TRUE(sharing_offers(successor, choice.expires).empty());

  const MemoryTables empty;
  WriteSet third(empty);
  carry_over_consents(third, successor, Sharing::now);
  const SharingOffer offer = sharing_offers(third, Sharing::now).at(0);
  EXPECT_TRUE(offer.kind == OfferKind::renewal && offer.reader == doctor_id);
  decline_offer(third, offer, Sharing::now);
  carry_over_consents(third, successor, Sharing::now);
  EXPECT_TRUE(sharing_offers(third, Sharing::now).empty());
  must(give_consent(successor, self, choice, Sharing::now, world.rng));
  EXPECT_TRUE(sharing_offers(successor, Sharing::now).empty());
}

TEST_F(OffersToShare, a_take_back_leaves_other_readers_their_versions) {
  const HeldRecord first = arrives();
  ConsentChoice ward = choice_of({first.name()});
  ward.reader = hospital_id;
  must(give(ward));
  const HeldRecord second = arrives("{}", &first), other = arrives();
  must(give(choice_of({second.name(), other.name()})));
  takes_back(second);
  EXPECT_EQ(OtherReaders(view(), doctor_id, Sharing::now).of(second.name()), std::set{hospital_id});
  EXPECT_TRUE(OtherReaders(view(), doctor_id, Sharing::now).of(other.name()).empty());
  EXPECT_TRUE(OtherReaders(view(), doctor_id, ward.expires).of(second.name()).empty());
}

}  // namespace
}  // namespace caduceus::roles::patient
