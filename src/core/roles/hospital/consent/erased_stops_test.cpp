// Tests that what an erased or hidden record ended stays marked, for readers and for the patient's wallet.
#include "core/roles/hospital/consent/erased_stops.h"

#include "core/roles/hospital/emergency/excerpt_selection.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "test/catalogue_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct ErasedStopsTest : testing::Test, CatalogueTables {
  using Marks = std::vector<std::set<std::uint32_t>>;

  const TransactionHash elsewhere{7};
  const std::string code_elsewhere = to_hex(elsewhere) + "/0";

  [[nodiscard]] PatientFile file() const { return {step, hospital, patient}; }
  [[nodiscard]] KnownRight in_emergency() const { return {{}, patient, now, KnownEmergency{}}; }
  [[nodiscard]] KnownRight as_author(const Identity& doctor) const {
    return {{}, patient, now, KnownAuthor{Licence{hospital, doctor, 0, Time(1), Time(2)}}};
  }
  [[nodiscard]] FileCover cover_under(const KnownRight& one) const { return cover_file(step, file(), one); }
  // Returns the marks of the first record under a grant that follows, one that does not, a list grant, an emergency and authorship.
  Marks marks_under_every_right() {
    const RecordPlace first = file().records().front().place;
    Marks all;
    const auto add = [&](const KnownRight& one) { all.push_back(cover_under(one).records.front().outdated); };
    for (const clinical::Topics topics : {clinical::summary_topics, clinical::Topics{0}}) {
      grant({first}, topics);
      add({{}, patient, now, KnownGrant{policy}});
    }
    add({{}, patient, now, KnownGrant{Policy{{}, patient, licence.doctor, hospital, {{first}}, now, now + day, {"care"}, 2}}});
    add(in_emergency());
    add(as_author(author));
    return all;
  }
  void move_to_new_keys() {
    HospitalTables linked;
    const Identity successor = linked.card().patient.identity;
    for (const Identity& name : {patient, successor})
      step.put(visits, name, Visit{linked.card(), HospitalTables::copy(linked.hospital_side)});
    replace_name(step, hospital, patient, successor, now, true);
    patient = successor;
  }
  [[nodiscard]] std::vector<std::string> told_to_wallet(const TransactionHash& htxm) const {
    std::vector<std::string> codes;
    for (const ErasedRecord& one : list_erased_records(file()).items) {
      for (const auto& code : one.ends.items) {
        if (one.htxm == htxm) codes.push_back(code.value);
      }
    }
    return codes;
  }
};

TEST_F(ErasedStopsTest, AnErasedStopMarksUnderEveryRight) {
  const auto stop = write(taking("Methotrexate", "stopped", tag("ends", write(taking("Methotrexate")))));
  ASSERT_TRUE(analyse());
  EXPECT_TRUE(cover_under(in_emergency()).records.front().outdated.empty());
  const Marks marked(5, std::set<std::uint32_t>{0});
  ASSERT_TRUE(hide_record(step, stop));
  EXPECT_EQ(marks_under_every_right(), marked) << "hidden";
  erase(stop);
  EXPECT_EQ(marks_under_every_right(), marked) << "erased";
  const std::vector<CatalogueItem> items = select_excerpt(step, hospital, patient).excerpt.page.items.items;
  const auto medicine = std::ranges::find(items, RecordPlace{1, 1}, &CatalogueItem::place);
  ASSERT_TRUE(medicine != items.end());
  EXPECT_THAT(medicine->outdated.items, testing::ElementsAre(0U));

  move_to_new_keys();
  ASSERT_EQ(file().records().size(), 2U);
  EXPECT_EQ(marks_under_every_right(), marked) << "moved";
  ASSERT_TRUE(analyse());
  EXPECT_EQ(marks_under_every_right(), marked) << "moved and analysed";
}

TEST_F(ErasedStopsTest, AMoveKeepsAnErasedRecordsLabelAndItsUpdateOfALaterRecord) {
  const auto dated = [](const std::string& date) { return "'effectiveDateTime':'" + date + "',"; };
  const auto stop = write(taking("Warfarin", "stopped", label() + dated("2026-06-01")));
  write(taking("Warfarin", "active", dated("2026-01-01")));
  erase(stop);
  ASSERT_THAT(cover_under(in_emergency()).records.back().outdated, testing::ElementsAre(0U));
  move_to_new_keys();
  ASSERT_TRUE(analyse());
  EXPECT_THAT(cover_under(in_emergency()).records.back().outdated, testing::ElementsAre(0U));
  EXPECT_TRUE(file().facts(0)->is_labelled);
}

TEST_F(ErasedStopsTest, AHiddenStopWaitsForItsAnalysis) {
  const auto stop = write(taking("Warfarin", "stopped", tag("ends", write(taking("Warfarin")))));
  ASSERT_TRUE(hide_record(step, stop));
  EXPECT_TRUE(erased_stops_await_analysis(file()));
  unlock();
  ASSERT_TRUE(ask());
  EXPECT_THAT(listed.at({1, 1}).outdated.items, testing::ElementsAre(0U));
  unhide_record(step, stop);
  ASSERT_TRUE(ask());
  EXPECT_TRUE(listed.at({1, 1}).outdated.items.empty());
}

TEST_F(ErasedStopsTest, AnErasedStopTagsAnEntryAtAnotherHospital) {
  erase(write(problem("Gout", "'clinicalStatus':{'coding':[{'code':'resolved'}]}," + tag("ends", elsewhere))));
  grant({});
  EXPECT_THAT(ask()->outdated_tags.items,
              testing::AllOf(testing::SizeIs(16), testing::Contains(outdated_tag(policy_hash(policy), code_elsewhere))));
  const auto only_that_tag = testing::ElementsAre(outdated_tag({}, code_elsewhere));
  unlock();
  EXPECT_THAT(ask()->outdated_tags.items, only_that_tag);
  EXPECT_THAT(select_excerpt(step, hospital, patient).excerpt.page.outdated_tags.items, only_that_tag);
  EXPECT_THAT(cover_under(as_author(author)).outdated_tags, only_that_tag);
  EXPECT_TRUE(cover_under(as_author(licence.doctor)).outdated_tags.empty()) << "a colleague learns nothing of this patient";
  choose(subject_of(hospital));
  EXPECT_TRUE(ask()->outdated_tags.items.empty());
}

TEST_F(ErasedStopsTest, AnErasedStopThatNamesNoEntryHasAStopTagUntilALaterOrder) {
  erase(write(taking("Methotrexate", "stopped")));
  move_to_new_keys();
  set_stop_key();
  unlock();
  const auto has_stop_tag = testing::Contains(stop_tag(SecretKey(Bytes32{7}), "systemic|methotrexate"));
  EXPECT_THAT(ask()->stop_tags.value().stopped.items, has_stop_tag);
  EXPECT_TRUE(ask()->outdated_tags.items.empty()) << "a reader could try every medicine against such a tag";
  write(taking("Methotrexate 5 mg"));
  ASSERT_TRUE(analyse());
  EXPECT_THAT(ask()->stop_tags.value().stopped.items, testing::Not(has_stop_tag));
}

TEST_F(ErasedStopsTest, AWithdrawnStopAndAnUploadLeaveNothing) {
  const auto stop = write(taking("Warfarin", "stopped", tag("ends", write(taking("Warfarin")))));
  withdraw(stop);
  erase(stop);
  author = service_signer(RecordOrigin::patient, {});
  erase(write(taking("Sertraline", "stopped")));
  const PatientFile now_stored = file();
  EXPECT_TRUE(now_stored.facts(1)->ends.items.empty() && now_stored.facts(3)->ends.items.empty());
  const FileCover cover = cover_under(in_emergency());
  EXPECT_TRUE(cover.records.front().outdated.empty() && cover.outdated_tags.empty());
  const ErasedRecords told = list_erased_records(now_stored);
  ASSERT_EQ(told.items.size(), 2U);
  EXPECT_TRUE(told.items[0].is_upload && told.items[0].ends.items.empty());
  EXPECT_TRUE(!told.items[1].is_upload && told.items[1].ends.items.empty());
}

TEST_F(ErasedStopsTest, TheWalletLearnsWhatAnErasedOrHiddenRecordUpdated) {
  const auto warfarin = write(taking("Warfarin")), aspirin = write(taking("Aspirin"));
  const auto stop = write(taking("Warfarin", "stopped", tag("ends", warfarin)));
  const auto correction = correct(aspirin, taking("Aspirin 75 mg"));
  EXPECT_TRUE(list_erased_records(file()).items.empty());
  erase(stop);
  ASSERT_TRUE(hide_record(step, correction));
  EXPECT_THAT(told_to_wallet(stop), testing::UnorderedElementsAre(to_hex(warfarin) + "/0", "systemic|warfarin"));
  EXPECT_THAT(told_to_wallet(correction), testing::Contains(to_hex(aspirin)));
  EXPECT_TRUE(list_erased_records(file()).items.front().is_hidden);
}

TEST_F(ErasedStopsTest, AnErasedHeldRecordIsNotListedAndStillMarks) {
  const auto warfarin = write(taking("Warfarin"));
  erase(write(taking("Warfarin", "stopped",
                     "'meta':{'tag':[{'system':'caduceus:ends','code':'" + to_hex(warfarin) + "/0'}],'security':[{'code':'NOPAT'}]},")));
  ASSERT_TRUE(file().records().back().hold.mark.is_held());
  EXPECT_TRUE(list_erased_records(file()).items.empty());
  EXPECT_THAT(hold_news_of(step, patient).outdated.items, testing::ElementsAre(std::pair(RecordPlace{1, 1}, 0U)));
}

}  // namespace
}  // namespace caduceus::roles
