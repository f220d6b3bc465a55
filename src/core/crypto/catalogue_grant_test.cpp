#include "core/crypto/catalogue_grant.h"

#include "test/catalogue_sharing.h"

namespace caduceus {
namespace {

struct CatalogueGrantTest : testing::Test, CatalogueSharing {
  Checked<AcceptedRequest> accept(const GrantRequest& request, const GrantTerms* terms, const GrantMemory& memory = {}) {
    return AcceptedRequest::check(ppub, storing, hospital_side, request, view(), memory, rng, terms);
  }
  // The hospital answers without any check of coverage. The reader tries no key of the record's own, and then each one that it has.
  bool can_decrypt(const CatalogueGrant& given, const RecordPlace& place, const RecordCircumstances& circumstances = {}) {
    const GrantRequester requester = ask(given.grant, {place});
    AcceptedRequest accepted =
        must(AcceptedRequest::check(ppub, storing, hospital_side, requester.request(), view(), {}, rng, &given.terms, {&circumstances, 1}));
    const Answer sealed = answer(accepted, {place});
    const auto opens = [&](const SecretKey* key) { return requester.open(sealed, {&key, 1}).has_value(); };
    return opens(nullptr) || std::ranges::any_of(given.keys.items, [&](const SecretKey& key) { return opens(&key); });
  }
  [[nodiscard]] Checked<void> list(const GrantRequest& request, const GrantTerms* terms) const {
    return verify_shown_grant(ppub, storing, &hospital_side, request, terms, view());
  }
};

TEST_F(CatalogueGrantTest, AChosenRecordOpensOnlyUnderItsOwnKeyOfThisGrant) {
  const CatalogueGrant given = catalogue_grant(1);
  const RecordPlaces places{{{1, 2}, {2, 1}}};
  const auto requester = must(decode<GrantRequester>(encode_secret(ask(given.grant, places.items)).expose()));
  AcceptedRequest accepted = must(accept(requester.request(), &given.terms));
  const Answer sealed = answer(accepted, places.items);
  const auto bodies = must(requester.open(sealed, given.keys_of(places)));
  EXPECT_EQ(as_text(bodies.at(0).emr.expose()), "record 1.2");
  EXPECT_EQ(as_text(bodies.at(1).emr.expose()), "record 2.1");

  EXPECT_EQ(requester.open(sealed).error(), Reject::grant_factors);
  const CatalogueGrant other = catalogue_grant(1);
  for (const auto& keys : {other.keys_of(places), given.keys_of({{{1, 5}, {2, 1}}}), given.keys_of({{{2, 1}, {2, 2}}})}) {
    EXPECT_EQ(requester.open(sealed, keys).error(), Reject::sealed_invalid);
  }
}

TEST_F(CatalogueGrantTest, AnOldRecordThatWasNotChosenCannotBeDecryptedEvenIfTheHospitalSendsIt) {
  for (const CatalogueGrant& given : {catalogue_grant(), catalogue_grant(1), catalogue_grant(1, employer.signing.identity)}) {
    EXPECT_TRUE(can_decrypt(given, {1, 2}));
    EXPECT_FALSE(can_decrypt(given, {1, 3})) << "unticked";
    EXPECT_FALSE(can_decrypt(given, {1, 7})) << "never proposed";
    EXPECT_FALSE(can_decrypt(given, {1, 7}, {.is_version_of_shared = true}));
    EXPECT_TRUE(can_decrypt(given, {1, 7}, {.is_released = true}));
    EXPECT_EQ(can_decrypt(given, {1, 7}, {.was_held = true}), given.terms.follows());
  }
}

TEST_F(CatalogueGrantTest, AnUntickedRecordStaysClosedBeyondTheWalletsCursor) {
  const GrantTerms terms = must(seal_terms({.topics = 1}, {RecordPlace{1, 2}, {{{{1, 5}, {}}}}}, patient_side.keys(), rng));
  const CatalogueGrant given = must(make_catalogue_grant(catalogue_policy(policy(), terms), terms, patient_side, {}));
  EXPECT_TRUE(can_decrypt(given, {1, 4}));
  EXPECT_FALSE(can_decrypt(given, {1, 5}, {.was_held = true, .is_version_of_shared = true}));
  EXPECT_TRUE(can_decrypt(given, {1, 5}, {.is_released = true}));
}

TEST_F(CatalogueGrantTest, AMovedRecordAndACorrectionOfAClosedOneStayClosedUnderAGrantThatFollows) {
  const CatalogueGrant given = catalogue_grant(1);
  EXPECT_FALSE(can_decrypt(given, {2, 1}, {.is_version_of_shared = true, .is_moved = true}));
  EXPECT_FALSE(can_decrypt(given, {2, 1}, {.corrects_closed = true}));
  EXPECT_TRUE(can_decrypt(given, {2, 1}, {.is_released = true, .is_moved = true, .corrects_closed = true}));
  EXPECT_TRUE(can_decrypt(given, {1, 2}, {.is_moved = true, .corrects_closed = true})) << "chosen";
}

TEST_F(CatalogueGrantTest, UnderAGrantThatDoesNotFollowALaterRecordOpensOnlyAsAVersionOrIfReleased) {
  const CatalogueGrant given = catalogue_grant();
  EXPECT_FALSE(can_decrypt(given, {2, 1}));
  EXPECT_TRUE(can_decrypt(given, {2, 1}, {.is_version_of_shared = true}));
  EXPECT_TRUE(can_decrypt(given, {2, 1}, {.is_released = true}));
  EXPECT_TRUE(can_decrypt(catalogue_grant(1), {2, 1}));
}

TEST_F(CatalogueGrantTest, ALaterRecordNeedsTheGrantsPoint) {
  CatalogueGrant given = catalogue_grant(1);
  given.grant.factors = catalogue_grant(1).grant.factors;
  const GrantRequester requester = ask(given.grant, {{2, 1}});
  AcceptedRequest accepted = must(accept(requester.request(), &given.terms));
  EXPECT_EQ(requester.open(answer(accepted, {{2, 1}}), given.keys_of({{{2, 1}}})).error(), Reject::sealed_invalid);
}

TEST_F(CatalogueGrantTest, WidenedTermsAreForgedUnderTheOldPolicyAndUnderANewOne) {
  const CatalogueGrant given = catalogue_grant(1);
  EXPECT_TRUE(list(shown(given.grant), &given.terms));
  std::vector<GrantTerms> widened(4, given.terms);
  widened[0].topics = 3;
  widened[1].chosen.items.push_back({1, 6});
  widened[2].withheld = catalogue_grant(1).terms.withheld;
  widened[3].team = employer.signing.identity;
  for (const GrantTerms& terms : widened) {
    Grant changed = given.grant;
    EXPECT_EQ(accept(ask(changed, {{1, 6}}).request(), &terms).error(), Reject::grant_forged);
    changed.policy = catalogue_policy(changed.policy, terms);
    EXPECT_EQ(list(shown(changed), &terms), reject(Reject::grant_forged));
  }
}

TEST_F(CatalogueGrantTest, OnlyAHolderLearnsThatTheHospitalLacksTheTerms) {
  CatalogueGrant given = catalogue_grant();
  EXPECT_EQ(accept(ask(given.grant, {{1, 2}}).request(), nullptr).error(), Reject::right_unknown);
  EXPECT_EQ(verify_shown_grant(ppub, storing, nullptr, shown(given.grant), &given.terms, view()), reject(Reject::grant_forged));
  given.grant.alpha = G2::generator();
  EXPECT_EQ(accept(ask(given.grant, {{1, 2}}).request(), nullptr).error(), Reject::grant_forged);
}

TEST_F(CatalogueGrantTest, AListingIsNoReadAndAListGrantTakesNoTerms) {
  const CatalogueGrant given = catalogue_grant(1);
  EXPECT_EQ(accept(shown(given.grant), &given.terms).error(), Reject::grant_records);
  EXPECT_EQ(list(ask(given.grant, {{1, 2}}).request(), &given.terms), reject(Reject::grant_records));
  const GrantRequest listed = shown(grant(policy()));
  EXPECT_TRUE(list(listed, nullptr));
  EXPECT_EQ(list(listed, &given.terms), reject(Reject::grant_forged));
}

TEST_F(CatalogueGrantTest, OnlyTheTermsMakeATeamAndOnlyItsHospitalsStaffBelong) {
  const CatalogueGrant ours = catalogue_grant(0, employer.signing.identity);
  const GrantRequester requester = ask(ours.grant, {{1, 2}});
  AcceptedRequest accepted = must(accept(requester.request(), &ours.terms));
  EXPECT_TRUE(requester.open(answer(accepted, {{1, 2}}), ours.keys_of({{{1, 2}}})));
  const CatalogueGrant theirs = catalogue_grant(0, storing);
  EXPECT_EQ(list(shown(theirs.grant), &theirs.terms), reject(Reject::team_other));

  const GrantTerms personal;
  Policy namesake = catalogue_policy(policy(), personal);
  namesake.doctor = care_team();
  EXPECT_EQ(list(shown(must(make_catalogue_grant(namesake, personal, patient_side, {})).grant), &personal),
            reject(Reject::grant_not_for_us));
  Policy too_long = ours.grant.policy;
  too_long.expires = now + longest_team_grant + 86'400'000;
  EXPECT_EQ(check_terms(too_long, ours.terms), reject(Reject::policy_period));
}

TEST_F(CatalogueGrantTest, EveryNewRequestCountsAndTheMemoryIsBounded) {
  const CatalogueGrant given = catalogue_grant(1);
  const GrantRequest request = ask(given.grant, {{1, 2}}).request();
  const AcceptedRequest first = must(accept(request, &given.terms, {5000, false, {}}));
  EXPECT_EQ(must(accept(request, &given.terms, first.to_persist())).to_persist().used, 5001U);
  EXPECT_EQ(accept(request, &given.terms, {0, true, {}}).error(), Reject::grant_revoked);
  GrantMemory full;
  while (full.answered.items.size() < Policy::most_uses) full.answered.items.push_back({{}, now, {}});
  EXPECT_EQ(accept(request, &given.terms, full).error(), Reject::hospital_busy);
}

TEST_F(CatalogueGrantTest, UsesAreSpentOnlyByChosenRecords) {
  GrantTerms terms;
  for (std::uint32_t i = 1; i <= 600; ++i) terms.chosen.items.push_back({1, i});
  const std::vector<RecordPlace> asked{{1, 1}, {1, 256}, {1, 513}, {2, 1}};
  EXPECT_EQ(terms.positions_spent(asked), (std::vector<std::uint32_t>{0, 255, 512}));
  terms.topics = 1;
  EXPECT_TRUE(terms.positions_spent(asked).empty());
}

TEST_F(CatalogueGrantTest, OnlyTheLinkOpensWhatIsWithheldAndItsSizeSaysLittle) {
  const GrantTerms terms = catalogue_grant().terms;
  EXPECT_EQ(must(open_withheld(terms, hospital_side.keys())), unticked);
  EXPECT_EQ(open_withheld(terms, {}).error(), Reject::sealed_invalid);
  EXPECT_EQ(must(seal_terms({}, {}, patient_side.keys(), rng)).withheld.value.size(), terms.withheld.value.size());
}

}  // namespace
}  // namespace caduceus
