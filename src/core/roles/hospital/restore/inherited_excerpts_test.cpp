// Tests what a successor leaves of an excerpt. One set of tables plays both hospitals, since a record keeps its htxM when it moves.
#include "core/roles/hospital/restore/inherited_excerpts.h"

#include "core/roles/hospital/emergency/excerpt_selection.h"
#include "test/catalogue_tables.h"

namespace caduceus::roles {
namespace {

struct InheritedExcerptsTest : testing::Test, CatalogueTables {
  TransactionHash warfarin = write(taking("Warfarin")), latex = write(allergy_to("Latex"));
  TransactionHash stop = write(taking("Warfarin", "stopped", tag("updates", warfarin)));
  Excerpt excerpt;

  InheritedExcerptsTest() {
    set_stop_key();
    EXPECT_TRUE(analyse());
    excerpt = select_excerpt(step, hospital, patient).excerpt;
  }
  // Prunes the excerpt, and returns the records that have a marked entry.
  std::vector<TransactionHash> marked() {
    EXPECT_TRUE(prune_excerpt(step, hospital, patient, excerpt));
    std::vector<TransactionHash> all;
    for (const CatalogueItem& item : excerpt.page.items.items) {
      if (item.outdated.items == std::vector{0U}) all.push_back(hash_of(item.terms.value()));
    }
    return all;
  }
};

TEST_F(InheritedExcerptsTest, AHiddenStopMarksItsMedicine) {
  ASSERT_TRUE(hide_record(step, stop));
  EXPECT_EQ(marked(), std::vector{warfarin});
  EXPECT_EQ(excerpt.left_out, 1U);
  EXPECT_TRUE(excerpt.updates.items.empty());
}

TEST_F(InheritedExcerptsTest, AnErasedStopMarksItsMedicineAndIsNotCounted) {
  erase(stop);
  EXPECT_EQ(marked(), std::vector{warfarin});
  EXPECT_EQ(excerpt.left_out, 0U);
}

TEST_F(InheritedExcerptsTest, ACorrectedStopMarksItsMedicine) {
  correct(stop, taking("Warfarin", "on-hold", tag("updates", warfarin)));
  EXPECT_EQ(marked(), std::vector{warfarin});
}

TEST_F(InheritedExcerptsTest, AnExcludedStopMarksItsMedicineAndIsNotCounted) {
  choose(stop);
  EXPECT_EQ(marked(), std::vector{warfarin});
  EXPECT_EQ(excerpt.left_out + excerpt.page.unreadable, 0U);
}

TEST_F(InheritedExcerptsTest, AnExcludedMedicineTakesItsStopAndItsTagAlong) {
  EXPECT_EQ(excerpt.page.stop_tags.value().medicines.items.size(), 1U);
  choose(warfarin);
  EXPECT_TRUE(marked().empty());
  ASSERT_EQ(excerpt.records.items.size(), 1U);
  EXPECT_EQ(excerpt.records.items[0].head.htxm, latex);
  EXPECT_TRUE(excerpt.page.stop_tags.value().medicines.items.empty());
}

TEST_F(InheritedExcerptsTest, ARecordThatAwaitsItsAnalysisStays) {
  step.erase(record_facts, {patient, {2, 1}});
  choose(warfarin);
  EXPECT_TRUE(marked().empty());
  EXPECT_THAT(excerpt.records.items, testing::Contains(testing::Field(&ExcerptRecord::head, testing::Field(&RecordHead::htxm, latex))));
}

TEST_F(InheritedExcerptsTest, AWithdrawnStopMarksNothing) {
  withdraw(stop);
  EXPECT_TRUE(marked().empty());
  EXPECT_EQ(excerpt.left_out, 0U);
}

TEST_F(InheritedExcerptsTest, AnotherRemovalLeavesTheStopAbleToMark) {
  ASSERT_TRUE(hide_record(step, latex));
  EXPECT_TRUE(marked().empty());
  ASSERT_TRUE(hide_record(step, stop));
  EXPECT_EQ(marked(), std::vector{warfarin});
}

}  // namespace
}  // namespace caduceus::roles
