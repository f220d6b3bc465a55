// Tests what an emergency covers, as its doctor sees it.
#include "core/roles/hospital/consent/emergency_cover.h"

#include "core/roles/hospital/emergency/handed_reads.h"
#include "core/roles/hospital/records/hidden_names.h"
#include "test/catalogue_tables.h"
#include "test/counting_tables.h"

namespace caduceus::roles {
namespace {

struct EmergencyCoverTest : testing::Test, CatalogueTables {
  EmergencyCoverTest() {
    set_stop_key();
    unlock();
  }
  // Returns x for each record that can be read, and - for the others. It also expects that the catalogue says the same.
  std::string readable() {
    const std::string listed_states = states();
    const PatientFile file(step, hospital, patient, PatientFile::Facts::skipped);
    const std::set<RecordPlace> left_out = left_out_of_emergency(step, file, licence.doctor);
    std::string all;
    for (const FileRecord& record : file.records()) all += left_out.contains(record.place) ? '-' : 'x';
    for (std::size_t i = 0; i < all.size(); ++i) EXPECT_EQ(all[i] == '-', listed_states.at(i) == '-' || listed_states[i] == 'g') << i;
    return all;
  }
  std::uint32_t gap() { return ask().value().unreadable; }
  // Answers as a hospital does that has waited in vain for an analysis.
  CataloguePage hasty_page() {
    std::size_t room = most_catalogue_bytes;
    return answer_query(step, {right}, view(), room, true).value();
  }
};

TEST_F(EmergencyCoverTest, AHiddenMedicineStaysHiddenWhenItIsStopped) {
  write(taking("Warfarin"));
  const auto sertraline = write(taking("Sertraline 50 mg"));
  choose(sertraline);
  write(taking("Sertraline 50 mg", "stopped", tag("ends", sertraline) + "'statusReason':[{'text':'depression in remission'}],"));
  write(taking("Sertraline 100 mg"));
  write("Takes sertraline");
  write(taking("Sertraline", "stopped"));
  write(taking("Aspirin"));
  EXPECT_EQ(readable(), "x-----x");
  EXPECT_EQ(gap(), 0U);
  choose(sertraline, false);
  EXPECT_EQ(readable(), "xxxxxxx");
}

TEST_F(EmergencyCoverTest, ALabelHidesNothing) {
  choose(write(problem("Gout")));
  write(problem("HIV", label()));
  write(taking("Dolutegravir", "active", "'reasonCode':[{'text':'HIV'}],"));
  EXPECT_EQ(readable(), "-xx");
}

TEST_F(EmergencyCoverTest, ANewAllergyPasses) {
  choose(write(problem("HIV")));
  write(allergy_to("Abacavir", "'note':[{'text':'given for HIV'}],"));
  write("Known to have HIV");
  EXPECT_EQ(readable(), "-x-");
}

TEST_F(EmergencyCoverTest, ATickedRecordOpensItsNames) {
  choose(write(taking("Lithium")));
  const auto repeat = write(taking("Lithium 400 mg"));
  write(taking("Lithium 800 mg"));
  EXPECT_EQ(readable(), "---");
  choose(shown_in_emergencies_subject(repeat));
  EXPECT_EQ(readable(), "-xx");
}

TEST_F(EmergencyCoverTest, AMixedRepeatIsAGapUntilThePatientAnswers) {
  choose(write(problem("HIV")));
  const auto visit = write(clinical::bundle({problem("HIV"), taking("Warfarin")}));
  EXPECT_EQ(readable(), "--");
  EXPECT_EQ(gap(), 1U);
  choose(hidden_as_repeat_subject(visit));
  choose(visit);
  EXPECT_EQ(gap(), 0U);
  write(taking("Warfarin 3 mg"));
  EXPECT_EQ(readable(), "--x") << "a repeat hides no further name";
}

TEST_F(EmergencyCoverTest, ARepeatOfAnotherHospitalsSecretIsAGapUntilItIsExcluded) {
  const auto visit = write(clinical::bundle({taking("Clozapine"), taking("Amiodarone")}));
  choose(hidden_as_repeat_subject(visit));
  EXPECT_EQ(readable(), "-");
  EXPECT_EQ(gap(), 1U);
  choose(visit);
  EXPECT_EQ(gap(), 0U);
}

TEST_F(EmergencyCoverTest, ARepeatThatTheWalletHasHiddenTakesItsStopAlong) {
  const auto methadone = write(taking("Methadone"));
  choose(hidden_as_repeat_subject(methadone));
  choose(methadone);
  write(taking("Methadone", "stopped", tag("ends", methadone)));
  EXPECT_EQ(readable(), "--");
}

TEST_F(EmergencyCoverTest, ANameThatIsHiddenElsewhereCountsAfterItsTag) {
  write(taking("Methadone"));
  const SecretKey key(Bytes32{9});
  const TaggedName methadone{name_tag(key, NameTagKind::ingredient, "systemic|methadone"), RecordPlace{1, 1}};
  ASSERT_TRUE(keep_hidden_names(step, patient, {std::nullopt, 1, {{methadone}}}, key.copy(), now));
  write(taking("Methadone 40 mg"));
  write(taking("Aspirin"));
  EXPECT_EQ(readable(), "x-x");
  EXPECT_EQ(gap(), 0U);
}

TEST_F(EmergencyCoverTest, AColleagueGetsNoMarkForARepeat) {
  const auto lithium = write(taking("Lithium"));
  write(taking("Lithium 400 mg"));
  write(taking("Aspirin"));
  unlock(HandoverChain{{9}, {}, {{licence.doctor}}});
  const InitialFactors link{Secret<G1>(G1::generator()), Secret<G1>(G1::generator())};
  const auto marks = [&] { return marks_for(step, {{licence, {}}, patient, {}, {{{2, 1}, {3, 1}}}, now}, view(), link).value().items; };
  const Bytes32 true_mark = emergency_mark(emergency_token(Secret<Scalar>(), slots.at(0)), licence.doctor, now);
  EXPECT_EQ(marks().at(0), true_mark);
  ASSERT_TRUE(set_exclusion(step, patient, {lithium, true, now}) && analyse());
  EXPECT_NE(marks().at(0), true_mark);
  EXPECT_EQ(marks().at(1), true_mark);
}

TEST_F(EmergencyCoverTest, AStopPassesUntilEveryHospitalHasTheKey) {
  patient.name.value = "q";
  licence.doctor.name.value = "dr-chen";
  unlock();
  set_stop_key(false);
  const auto lithium = write(taking("Lithium 400 mg"));
  choose(lithium);
  write(taking("Lithium 400 mg", "stopped", tag("ends", lithium)));
  write(taking("Lithium 250 mg", "stopped"));
  EXPECT_EQ(readable(), "--x");
  set_stop_key(true);
  set_stop_key(false);
  EXPECT_EQ(readable(), "---");
}

TEST_F(EmergencyCoverTest, AHiddenStopAndTheWalletMarkEntries) {
  const auto warfarin = write(taking("Warfarin")), aspirin = write(taking("Aspirin"));
  write(taking("Digoxin"));
  choose(write(taking("Warfarin", "stopped", tag("ends", warfarin))));
  choose(outdated_subject(aspirin));
  choose(outdated_subject(aspirin, 0));
  EXPECT_EQ(readable(), "xxx-");
  EXPECT_THAT(listed.at({1, 1}).outdated.items, testing::ElementsAre(0U));
  EXPECT_THAT(listed.at({2, 1}).outdated.items, testing::ElementsAre(0U));
  EXPECT_TRUE(listed.at({3, 1}).outdated.items.empty());
}

TEST_F(EmergencyCoverTest, ADoctorCannotTestAGuessByWritingIt) {
  choose(write(taking("Lithium")));
  const Identity other = std::exchange(author, licence.doctor);
  write(taking("Lithium"));
  write(taking("Quetiapine"));
  author = other;
  write(taking("Lithium 400 mg"));
  EXPECT_EQ(readable(), "-xx-");
  EXPECT_TRUE(ask()->stop_tags.value().medicines.items.empty());
}

TEST_F(EmergencyCoverTest, AnEarlierRecordKeepsItsMedicineAfterAMove) {
  write(taking("Warfarin"));
  choose(write(taking("Warfarin 3 mg")));
  write(taking("Warfarin 5 mg"));
  const PatientFile before(step, hospital, patient);
  for (const FileRecord& record : before.records()) {
    HeldRecord held = step.get(held_records, record.htxm).value();
    release_record(step, held);
    held.place = {9, record.place.batch};
    hold_record(step, record.htxm, held);
  }
  step.put(moved_batches, {patient, 9}, Byte{1});
  EXPECT_EQ(readable(), "x-x");
}

TEST_F(EmergencyCoverTest, WithoutAnAnalysisOnlyRecordsAfterTheFirstHiddenOneAreAGap) {
  write(allergy_to("Penicillin"));
  choose(write(taking("Lithium")));
  write(taking("Lithium 400 mg"));
  write(taking("Warfarin"));
  const CataloguePage page = hasty_page();
  ASSERT_EQ(page.items.items.size(), 1U);
  EXPECT_EQ(page.items.items[0].place, (RecordPlace{1, 1}));
  EXPECT_EQ(page.unreadable, 2U);
  EXPECT_EQ(readable(), "x--x");
  EXPECT_EQ(gap(), 0U);
}

TEST_F(EmergencyCoverTest, AHiddenHospitalTellsNothingAndNeedsNoAnalysis) {
  write(taking("Lithium", "stopped"));
  choose(subject_of(hospital));
  EXPECT_EQ(readable(), "-");
  EXPECT_EQ(gap(), 0U);
  EXPECT_FALSE(ask()->stop_tags);
  EXPECT_EQ(bodies_read, 0U);
}

TEST_F(EmergencyCoverTest, APatientWhoHidesNothingWaitsForNoAnalysisAndPaysTheSameAtAnySize) {
  choose(taken_back_subject(author, write(allergy_to("Penicillin"))));
  std::set<std::size_t> costs;
  for (const std::size_t size : {10U, 100U}) {
    store(std::vector(size, taking("Warfarin")));
    EXPECT_EQ(readable().find('-'), std::string::npos);
    tables.apply(step);
    const PatientFile file(step, hospital, patient, PatientFile::Facts::skipped);
    const CountingTables counted(tables);
    EXPECT_TRUE(left_out_of_emergency(WriteSet(counted), file, licence.doctor).empty());
    costs.insert(counted.reads());
  }
  EXPECT_EQ(bodies_read, 0U);
  EXPECT_THAT(costs, testing::ElementsAre(testing::Le(2U)));
}

}  // namespace
}  // namespace caduceus::roles
