// Tests the outline, ranked pages and stamps with files of many records.
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/stamp_cache.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/catalogue_tables.h"
#include "test/counting_tables.h"

namespace caduceus::roles {
namespace {

struct LongFileTest : testing::Test, CatalogueTables {
  using Rank = clinical::Rank;

  void feed(std::size_t results) { store(std::vector(results, result("Sodium"))); }
};

TEST_F(LongFileTest, TheFirstPageHasTheOldestAllergyAndReadsFewRows) {
  write(allergy_to("Penicillin"));
  std::vector<std::size_t> rows;
  for (const std::size_t more : {64U, 576U}) {
    feed(more);
    ASSERT_TRUE(analyse());
    unlock();
    tables.apply(step);
    const CountingTables counted(tables);
    WriteSet first(counted);
    std::size_t room = most_catalogue_bytes;
    const CataloguePage page = answer_query(first, {.right = right, .page_size = 8}, view(), room).value();
    EXPECT_EQ(page.items.items.at(0).place, (RecordPlace{1, 1}));
    EXPECT_EQ(page.items.items.at(1).rank, Rank::latest_result);
    EXPECT_EQ(page.waiting, bodies.size() - 8);
    EXPECT_EQ(page.urgent_waiting, 0U);
    rows.push_back(counted.reads() + first.writes().size());
  }
  EXPECT_LE(rows[1] - rows[0], 576U / 12);
}

TEST_F(LongFileTest, AnEmergencyWaitsForNoAnalysisAndIsRankedAgainAfterIt) {
  write(allergy_to("Latex"));
  store({allergy_to("Penicillin")}, {{{{"Allergy: Penicillin"}}}, {}, false});
  feed(40);
  unlock();
  page_size = 4;
  EXPECT_EQ(ask()->urgent_waiting, 38U);
  EXPECT_EQ(listed.at({2, 1}).rank, Rank::allergy);
  EXPECT_EQ(bodies_read, 0U);
  EXPECT_EQ(extend_outline(step, patient), OutlineState::awaits_analysis);
  ASSERT_TRUE(analyse());
  EXPECT_EQ(ask()->urgent_waiting, 0U);
  EXPECT_EQ(listed.at({1, 1}).rank, Rank::allergy);
}

TEST_F(LongFileTest, WhatIsWrittenBetweenPagesPassesTheWaitingResults) {
  grant({}, clinical::all_topics);
  const auto mistake = write(taking("Warfarin"));
  feed(40);
  page_size = 8;
  EXPECT_EQ(ask()->waiting, 33U);
  write(allergy_to("Latex"));
  withdraw(mistake);
  for (const CatalogueCursor& from : {cursor, CatalogueCursor{}}) {
    cursor = from;
    const CataloguePage page = ask().value();
    EXPECT_TRUE(page.has_more && page.urgent_waiting == 0 && !page.outdated_tags.items.empty());
    EXPECT_EQ(listed.at({3, 1}).rank, Rank::allergy);
    EXPECT_EQ(listed.at({1, 1}).state, ItemState::withdrawn);
  }
  page_size = 1;
  for (std::size_t pages = 0; ask()->has_more; ++pages) ASSERT_LT(pages, bodies.size());
  EXPECT_EQ(listed.size(), bodies.size());
}

TEST_F(LongFileTest, ARunningFeedBlocksNoListingAndItsRecordsFollow) {
  grant({}, clinical::all_topics);
  feed(40);
  ASSERT_TRUE(analyse());
  write(allergy_to("Latex"));
  EXPECT_EQ(extend_outline(step, patient), OutlineState::awaits_analysis);
  std::size_t room = most_catalogue_bytes;
  const CataloguePage page = answer_query(step, {right}, view(), room, true).value();
  EXPECT_EQ(page.items.items.size(), 40U);
  EXPECT_EQ(catalogue_stamp(step, right, view()).error(), Reject::hospital_busy);
  cursor = page.cursor;
  EXPECT_EQ(ask()->items.items.at(0).rank, Rank::allergy);
}

TEST_F(LongFileTest, FactsOfAnotherDerivationAreFoundAgain) {
  grant({});
  write(allergy_to("Latex"));
  step.put(record_facts, {patient, {1, 1}}, {.derivation = clinical::derivation_version - 1U});
  EXPECT_EQ(states(), "x");
}

TEST_F(LongFileTest, FactsOfAnEarlierReleaseAreKeptByTheMigration) {
  constexpr std::uint32_t records = 1100;
  const clinical::RecordFacts old{.is_labelled = true, .diagnoses = {{{"hiv"}}}, .derivation = 3};
  const Bytes whole = encode(old);
  const ByteView as_released = ByteView(whole).first(whole.size() - (4 * encode(clinical::RecordFacts::Names{}).size()));
  for (std::uint32_t i = 1; i <= records; ++i)
    step.put_bytes(record_facts.id, encode(std::pair(patient, RecordPlace{i, 1})), SecretBytes(as_released));
  const Bytes second_part = extend_older_facts(step, {});
  ASSERT_FALSE(second_part.empty());
  EXPECT_TRUE(extend_older_facts(step, second_part).empty());
  EXPECT_EQ(extend_older_facts(step, {}), second_part) << "A part that is repeated changes nothing.";
  for (std::uint32_t i = 1; i <= records; ++i) ASSERT_EQ(encode(step.get(record_facts, {patient, {i, 1}}).value()), whole) << i;
}

TEST_F(LongFileTest, LettersBuryNoMedicine) {
  write(taking("Warfarin"));
  store({"A letter"}, {{{{"Allergy clinic"}}}, {}, false});
  ASSERT_TRUE(analyse());
  unlock();
  EXPECT_EQ(ask()->items.items.at(0).place, (RecordPlace{1, 1}));
}

TEST_F(LongFileTest, WhatAnEarlierReleaseErasedOrExcludedReachesTheNextQuery) {
  const auto record = write("A letter"), hidden = write("Another");
  feed(40);
  ASSERT_TRUE(analyse() && has_outline(step, patient));
  unlock();
  EXPECT_EQ(states().substr(0, 3), "xxx");
  HeldRecord held = step.get(held_records, record).value();
  held.is_erased = true;
  step.put(held_records, record, held);
  step.put(erased_records, {patient, record}, Byte{1});
  EXPECT_EQ(states().substr(0, 3), "exx");
  step.put(excluded_subjects, {patient, hidden}, {hidden, true, now});
  EXPECT_EQ(states().substr(0, 3), "egx");
  drop_stale_outline(step, patient);
  EXPECT_FALSE(has_outline(step, patient));
}

TEST_F(LongFileTest, ARestoreThatLosesWhatAPageBroughtForwardStartsAgain) {
  grant({}, clinical::all_topics);
  feed(40);
  page_size = 4;
  ASSERT_TRUE(ask());
  tables.apply(step);
  write(allergy_to("Latex"));
  ASSERT_TRUE(ask() && listed.contains({2, 1}));
  WriteSet restored(tables);
  std::size_t room = most_catalogue_bytes;
  EXPECT_TRUE(answer_query(restored, {right, cursor}, view(), room)->is_from_beginning);
}

TEST_F(LongFileTest, AWithheldRecordChangesNoRankCountOrStamp) {
  grant({}, clinical::all_topics);
  write(allergy_to("Latex"));
  feed(5);
  const auto first_page = [&] {
    cursor = {};
    return to_hex(encode_secret(ask().value()).expose());
  };
  for (const unsigned size : {2U, 100U}) {
    page_size = static_cast<std::uint16_t>(size);
    const std::string before = first_page();
    write(result("Sodium", label()));
    write(allergy_to("Latex", label()));
    EXPECT_EQ(first_page(), before);
  }
}

TEST_F(LongFileTest, TheOutlineSaysWhatTheRecordsDoAndKeepsNothingErased) {
  const auto diagnosis = write(problem("Syphilis")), corrected = write(result("Iron"));
  feed(70);
  ASSERT_TRUE(analyse());
  choose(corrected);
  correct(corrected, result("Zinc"));
  const PatientFile outlined(step, hospital, patient, PatientFile::Facts::whole);
  EXPECT_FALSE(outgrows_outline(step, patient));
  drop_outline(step, patient);
  const PatientFile plain(step, hospital, patient);
  EXPECT_TRUE(outgrows_outline(step, patient));
  ASSERT_EQ(outlined.records().size(), 73U);
  for (std::size_t i = 0; i < 72; ++i)
    EXPECT_EQ(encode(std::pair(outlined.records()[i], *outlined.facts(i))), encode(std::pair(plain.records()[i], *plain.facts(i))));
  EXPECT_EQ(outlined.at({2, 1}).state, RecordState::corrected);
  EXPECT_TRUE(outlined.at({4, 1}).excluded_since);
  erase(diagnosis);
  EXPECT_TRUE(PatientFile(step, hospital, patient).at({1, 1}).is_erased);
  for (const auto& [key, value] : step.writes()) EXPECT_FALSE(value && as_text(value->expose()).find("syphilis") != std::string::npos);
}

TEST_F(LongFileTest, ARememberedStampCostsNoRowAndEndsWithEveryChange) {
  const auto record = write(allergy_to("Latex"));
  grant({{1, 1}}, 0);
  const CatalogueStamp stamp = ask()->stamp;
  const PatientRight shown = rights_of_reader(step, licence.doctor, 9).at(0);
  tables.apply(step);
  const std::vector<std::function<void(WriteSet&)>> changes{
      [&](WriteSet& next) { end_grant(next, {patient, policy_hash(policy)}); },
      [&](WriteSet& next) { next.put(replaced_patients, patient, {Role::patient, {"q"}, 1}); },
      [&](WriteSet& next) { EXPECT_TRUE(set_exclusion(next, patient, {taken_back_subject(licence.doctor, record), true, now})); },
      [&](WriteSet& /*next*/) { now = policy.expires; }};
  for (const auto& change : changes) {
    StampCache cache;
    const CountingTables counted(tables);
    WriteSet next(counted);
    EXPECT_EQ(cache.stamp_of(next, shown, view()).value(), stamp);
    const std::size_t rows = counted.reads();
    EXPECT_EQ(cache.stamp_of(next, shown, view()).value(), stamp);
    EXPECT_EQ(counted.reads(), rows);
    change(next);
    cache.note(next);
    EXPECT_NE(cache.stamp_of(next, shown, view()).value_or(0U), stamp);
  }
}

}  // namespace
}  // namespace caduceus::roles
