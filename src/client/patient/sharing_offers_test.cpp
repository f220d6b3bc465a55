#include "client/patient/sharing_offers.h"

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
  void decline() {
    change([&](WriteSet& one) { decline_offer(one, sharing_offers(one, Sharing::now).at(0)); });
  }
};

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

TEST_F(OffersToShare, have_the_newest_version_for_a_list_grant) {
  change([&](WriteSet& one) { note_catalogue_support(one, doctor_id, false); });
  const HeldRecord first = arrives();
  const GrantView given = must(give(choice_of({first.name()}))).at(0);
  const HeldRecord second = arrives("{}", &first), third = arrives("{}", &second);
  EXPECT_EQ(offered()[OfferKind::update], Numbers{third.notice.place});
  EXPECT_EQ(extend(given, {third.name()}).size(), 1U);
  EXPECT_TRUE(offered().empty());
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

TEST_F(OffersToShare, have_a_hospital_whose_link_was_replaced) {
  must(give(choice_of({}, clinical::all_topics)));
  EXPECT_TRUE(offered().empty());
  change([&](WriteSet& one) { one.erase(visits, hospital_id); });
  visit();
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

}  // namespace
}  // namespace caduceus::roles::patient
