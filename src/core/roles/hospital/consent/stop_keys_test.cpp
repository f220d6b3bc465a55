// Tests the stop tags of two hospitals of one patient.
#include "core/roles/hospital/consent/stop_keys.h"

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "test/catalogue_tables.h"

namespace caduceus::roles {
namespace {

struct StopKeysTest : testing::Test, CatalogueTables {
  CatalogueTables other;

  StopKeysTest() {
    other.hospital.name.value = "h3";
    set_stop_key();
    other.set_stop_key();
  }
  StopTags tags() { return ask().value().stop_tags.value(); }
  // Returns the batches of the other hospital's entries that this hospital's tags mark.
  std::set<std::uint32_t> marked() {
    const std::vector<StopTag> stopped = tags().stopped.items;
    const StopTags others = other.ask().value().stop_tags.value();
    std::set<std::uint32_t> batches;
    for (const TaggedMedicine& one : others.medicines.items) {
      if (std::ranges::binary_search(stopped, one.tag)) batches.insert(one.record.batch);
    }
    return batches;
  }
};

TEST_F(StopKeysTest, AHiddenStopMarksAnotherHospitalsEntryUntilALaterOrder) {
  for (const char* name : {"Warfarin 5 mg", "Sertraline 50 mg", "Aspirin"}) other.write(taking(name));
  other.write(taking("Warfarin 3 mg", "on-hold"));
  other.write(taking("Warfarin 1 mg", "completed"));
  ASSERT_TRUE(other.analyse());
  other.unlock();
  unlock();
  write(taking("Warfarin"));
  EXPECT_TRUE(marked().empty());
  choose(write(taking("Warfarin", "stopped")));
  EXPECT_THAT(marked(), testing::ElementsAre(1, 4));
  choose(write(taking("Sertraline")));
  write(taking("Sertraline", "stopped"));
  write(taking("Aspirin", "stopped"));
  EXPECT_THAT(marked(), testing::ElementsAre(1, 2, 4)) << "the reader has the stop of aspirin";
  write(taking("Warfarin 2 mg"));
  EXPECT_THAT(marked(), testing::ElementsAre(2));
}

TEST_F(StopKeysTest, AGrantWithoutRecordsHasTheLaterStops) {
  other.write(taking("Warfarin"));
  other.write(taking("Lithium"));
  other.open.terms.set_version_2();
  other.grant({{1, 1}, {2, 1}}, 0);
  write(taking("Lithium", "stopped"));
  open.terms.set_version_2();
  grant({}, 0);
  const CatalogueStamp before = ask()->stamp;
  write(problem("Gout"));
  EXPECT_EQ(ask()->stamp, before);
  write(taking("Warfarin", "stopped"));
  EXPECT_NE(ask()->stamp, before);
  EXPECT_THAT(marked(), testing::ElementsAre(1));
  EXPECT_EQ(states(), "---");
}

TEST_F(StopKeysTest, AGuessEarnsNoTag) {
  grant({}, clinical::all_topics);
  write(taking("Lithium", "stopped", label()));
  const StopTags before = tags();
  author = licence.doctor;
  write(taking("Lithium"));
  write(taking("Quetiapine", "stopped"));
  EXPECT_EQ(tags(), before);
  EXPECT_TRUE(before.medicines.items.empty());
}

TEST_F(StopKeysTest, TheFillersAreTheSameUnderEveryRightAndDifferBetweenHospitals) {
  grant({});
  const std::vector<StopTag> fillers = tags().stopped.items;
  EXPECT_EQ(fillers.size(), StopTags::block);
  unlock();
  other.unlock();
  EXPECT_EQ(tags().stopped.items, fillers);
  EXPECT_NE(other.ask()->stop_tags.value().stopped.items, fillers);
  choose(write(taking("Lithium", "stopped")));
  EXPECT_EQ(tags().stopped.items.size(), StopTags::block);
  EXPECT_THAT(tags().stopped.items, testing::Contains(stop_tag(SecretKey(Bytes32{7}), "systemic|lithium")));
}

TEST_F(StopKeysTest, AGrantWithoutMarksAndAPatientWithoutAKeyHaveNoTags) {
  write(taking("Warfarin"));
  grant({{1, 1}}, 0);
  EXPECT_FALSE(ask()->stop_tags);
  EXPECT_EQ(bodies_read, 0U);
  CatalogueTables keyless;
  keyless.grant({});
  EXPECT_FALSE(keyless.ask()->stop_tags);
}

TEST_F(StopKeysTest, TheKeyIsErasedWithTheLink) {
  const auto is_stored = [&] { return step.get_bytes(hospital_table::stop_keys.id, encode(patient)).has_value(); };
  EXPECT_TRUE(is_stored());
  end_agreement(step, patient);
  EXPECT_FALSE(is_stored());
}

TEST_F(StopKeysTest, TheSameKeyAgainIsNoChange) {
  const auto version = step.get(file_versions, patient);
  set_stop_key(true);
  set_stop_key(false);
  EXPECT_EQ(step.get(file_versions, patient), version);
  EXPECT_TRUE(is_stop_key_everywhere(step, patient));
}

}  // namespace
}  // namespace caduceus::roles
