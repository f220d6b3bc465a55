// Tests how a patient's name tags, and the pause without them, change what a grant covers (docs/protocol.md §17).
#include "core/clinical/read/mentions.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "test/catalogue_tables.h"

namespace caduceus::roles {
namespace {

struct NameTagsTest : testing::Test, CatalogueTables {
  using Why = HeldBackReason;

  NameTagsTest() {
    open.terms.set_version_2();
    set_stop_key();
  }

  static SecretKey key() { return SecretKey(Bytes32{9}); }
  static TaggedName words(std::string_view name, std::optional<RecordPlace> after = {}) {
    return {name_tag(key(), NameTagKind::words, clinical::name_in_words(name)), after};
  }
  static TaggedName tablets(const std::string& substance) { return {name_tag(key(), NameTagKind::ingredient, "systemic|" + substance)}; }

  void follow(std::vector<RecordPlace> chosen = {}) {
    unticked.insert(unticked.begin(), {catalogue_place, {}});
    grant(std::move(chosen), clinical::all_topics);
  }
  void announce(std::uint32_t number) { choose(names_due_subject(hospital, licence.doctor, number)); }
  void tell(std::uint32_t number, std::vector<TaggedName> names) { tell(licence.doctor, number, std::move(names)); }
  void tell(const NameListReader& reader, std::uint32_t number, std::vector<TaggedName> names) {
    EXPECT_TRUE(keep_hidden_names(step, patient, {reader, number, {std::move(names)}}, key(), now));
  }
  [[nodiscard]] bool has_matches() const { return step.has_under(name_matches, {}); }
};

TEST_F(NameTagsTest, ARecordWithATaggedNameIsHeldBack) {
  follow();
  tell(1, {words("hiv infection"), words("艾滋病"), words("hydrocortisone"), tablets("hydrocortisone")});
  store({problem("HIV infection"), "Known HIV infection, well controlled", "患者既往有艾滋病史", "Shivers after an infection"});
  store({taking("Hydrocortisone 10 mg"), "Takes hydrocortisone", taking("Hydrocortisone 1% cream")});
  write(allergy_to("Abacavir", "'note':[{'text':'given for HIV infection'}],"));
  EXPECT_EQ(states(), "---x--xx");
  EXPECT_EQ(reasons(),
            (std::vector{Why::hidden_problem, Why::hidden_problem, Why::hidden_problem, Why::updates_withheld, Why::hidden_problem}));
  EXPECT_FALSE(ask()->hold_gaps.has_unseen);
}

TEST_F(NameTagsTest, AnAllergyThatTheReaderHasFromElsewhereLetsNoSecretPass) {
  follow();
  tell(1, {words("buprenorphine"), {name_tag(key(), NameTagKind::ingredient, "allergy|latex")}});
  const std::string note = "'note':[{'text':'takes buprenorphine'}],";
  for (const std::string& one : {allergy_to("Latex", note), allergy_to("Iodine", note), allergy_to("Latex")}) write(one);
  EXPECT_EQ(states(), "-xx");
}

TEST_F(NameTagsTest, AListAppliesOnlyToItsReader) {
  follow();
  tell(hospital, 1, {words("gout")});
  tell(std::nullopt, 1, {words("gout")});
  tell(1, {words("asthma")});
  store({problem("Gout"), problem("Asthma")});
  EXPECT_EQ(states(), "x-");
}

TEST_F(NameTagsTest, AReleasedRecordOpensATaggedName) {
  follow();
  tell(1, {words("gout")});
  const auto diagnosis = write(problem("Gout"));
  write("Seen for gout");
  EXPECT_EQ(states(), "--");
  choose(released_subject(policy_hash(policy), diagnosis));
  EXPECT_EQ(states(), "xx");
}

TEST_F(NameTagsTest, ANewTagRemovesNoListedRecord) {
  follow();
  write(problem("Gout"));
  const CatalogueStamp stamp = ask()->stamp;
  tell(1, {words("gout", RecordPlace{1, 1}), words("asthma")});
  write(problem("Gout"));
  EXPECT_EQ(states(), "x-");
  EXPECT_EQ(ask()->stamp, stamp);
}

TEST_F(NameTagsTest, ALostListHoldsRecordsBack) {
  const auto warfarin = write(taking("Warfarin"));
  follow({{1, 1}});
  announce(1);
  tell(1, {words("gout")});
  write(result("Iron"));
  announce(2);
  write(problem("Asthma"));
  write(taking("Warfarin", "stopped", tag("ends", warfarin)));
  write(allergy_to("Latex"));
  write(allergy_to("Latex", "'note':[{'text':'asthma'}],"));
  EXPECT_EQ(states(), "xx--x-");
  EXPECT_EQ(reasons(), std::vector(3, Why::history));
  EXPECT_TRUE(ask()->hold_gaps.has_unseen);
  EXPECT_EQ(listed.at({1, 1}).outdated.items, std::vector{0U});
  tell(3, {words("asthma")});
  tell(2, {});
  EXPECT_EQ(states(), "xx-xx-") << "a later list ends the pause, and an earlier one does not replace it";
  EXPECT_FALSE(ask()->hold_gaps.has_unseen);
}

TEST_F(NameTagsTest, APauseIsNamedUnderTermsOfVersionOneAndSparesAGrantThatDoesNotFollow) {
  open.terms.salt = {};
  const auto iron = write(result("Iron"));
  announce(1);
  grant({{1, 1}}, clinical::all_topics);
  correct(iron, result("Ferritin"));
  EXPECT_EQ(states(), "c-");
  EXPECT_TRUE(ask()->hold_gaps.has_unseen);
  open.terms.topics = 0;
  policy = catalogue_policy(policy, open.terms);
  ASSERT_TRUE(show());
  EXPECT_EQ(states(), "cx");
}

TEST_F(NameTagsTest, EachRecordIsSearchedOnce) {
  follow();
  std::uint32_t number = 0;
  for (const std::size_t size : {10U, 100U}) {
    for (std::size_t i = 0; i < size; ++i) write("Letter " + std::to_string(bodies.size()));
    ASSERT_TRUE(analyse());
    const RecordPlace last{static_cast<std::uint32_t>(bodies.size()), 1};
    const auto reads_after = [&](const std::vector<TaggedName>& names) {
      tell(++number, names);
      bodies_read = 0;
      EXPECT_EQ(states().find('-'), std::string::npos);
      return bodies_read;
    };
    EXPECT_EQ(reads_after({words("asthma", last)}), 0U);
    EXPECT_EQ(reads_after({words("gout")}), bodies.size());
    EXPECT_EQ(reads_after({words("gout")}), 0U);
    write("One more");
    EXPECT_EQ(reads_after({words("gout")}), 2U) << "once for its facts, and once for the tags";
    tell(++number, {});
  }
}

TEST_F(NameTagsTest, AnotherReadersListDelaysNoListing) {
  follow();
  tell(1, {words("gout")});
  write("A letter");
  ASSERT_EQ(states(), "x");
  tell(hospital, 1, {words("asthma")});
  EXPECT_TRUE(held_back(step, policy, now));
}

TEST_F(NameTagsTest, AMatchGoesWithItsRecordAndWithTheLastTag) {
  follow();
  tell(1, {words("gout")});
  erase(write(problem("Gout")));
  EXPECT_FALSE(has_matches());
  write(problem("Gout"));
  EXPECT_EQ(states(), "--");
  EXPECT_TRUE(has_matches());
  tell(2, {});
  EXPECT_FALSE(has_matches());
  EXPECT_EQ(states(), "-x");
}

TEST_F(NameTagsTest, ARecordThatWasDamagedDuringItsSearchIsSearchedAgain) {
  follow();
  const auto letter = write("Seen for gout");
  ASSERT_TRUE(analyse());
  ASSERT_TRUE(mark_damaged(step, letter));
  tell(1, {words("gout")});
  ASSERT_TRUE(analyse());
  ASSERT_TRUE(mark_repaired(step, letter));
  EXPECT_EQ(states(), "-");
}

TEST_F(NameTagsTest, AListEndsWithItsReadersLastGrantOrWithTheLink) {
  follow();
  const Identity stranger{Role::doctor, {"dr-ng"}, 1};
  const auto has_list = [&](const NameListReader& reader) {
    EXPECT_TRUE(sweep_hidden_names(step, {}, now).value.empty());
    return has_name_tags(step, patient, reader);
  };
  for (const NameListReader& reader : {NameListReader(licence.doctor), NameListReader(stranger), NameListReader()})
    tell(reader, 1, {words("gout")});
  EXPECT_TRUE(has_list(stranger)) << "its grant may be on the way";
  now = now + 2 * day;
  EXPECT_FALSE(has_list(stranger));
  EXPECT_TRUE(has_list(licence.doctor));
  end_grant(step, {patient, policy_hash(policy)});
  EXPECT_FALSE(has_list(licence.doctor));
  EXPECT_TRUE(has_list(std::nullopt));
  end_agreement(step, patient);
  EXPECT_FALSE(has_list(std::nullopt));
}

TEST_F(NameTagsTest, APatientHasABoundedNumberOfLists) {
  for (std::uint32_t i = 1; i <= most_name_lists; ++i) tell(Identity{Role::doctor, {"dr-ng"}, i}, 1, {});
  EXPECT_EQ(keep_hidden_names(step, patient, {licence.doctor, 1}, key(), now).error(), Reject::too_long);
  tell(Identity{Role::doctor, {"dr-ng"}, 1}, 2, {words("gout")});
}

}  // namespace
}  // namespace caduceus::roles
