// Tests what an excerpt has, and when the hospital replaces or withdraws it.
#include "core/roles/hospital/emergency/own_excerpts.h"

#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/restore/progress.h"
#include "test/catalogue_tables.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct OwnExcerptsTest : testing::Test, CatalogueTables {
  HospitalTables linked;
  NamedKeyslots on_med{{{4}}, true};

  OwnExcerptsTest() { step.put(visits, patient, Visit{linked.card(), HospitalTables::copy(linked.hospital_side)}); }

  // Does the worker's part of an update.
  ExcerptPlan prepare(const ExcerptTask& task, Unanalysed unanalysed = Unanalysed::await) {
    ExcerptPlan plan = plan_excerpts(step, task, unanalysed);
    for (std::size_t i = 0; i < plan.draft.bodies.size(); ++i) {
      const ByteView bytes = as_bytes(bodies.at(plan.draft.bodies[i].name));
      plan.draft.excerpt.records.items[i].emr.value.assign(bytes.begin(), bytes.end());
    }
    return plan;
  }
  bool complete(const ExcerptTask& task, const ExcerptPlan& plan) {
    std::vector<ListedChange> changes = make_changes(task, plan, next_excerpt_number(step, hospital, now), linked.rng);
    for (ListedChange& one : changes) sign_change(linked.ppub, linked.hospital.signing, one.change, linked.rng);
    return complete_task(step, task, plan, std::move(changes));
  }
  // Serves the queues as a node does, and returns the number of changes.
  std::size_t update() {
    if (count_due_excerpts(step, 1) == 0) return 0;
    EXPECT_TRUE(analyse());
    const ExcerptTask task = excerpt_task(step, hospital, patient, on_med);
    const ExcerptPlan plan = prepare(task);
    EXPECT_TRUE(!plan.awaits_analysis && complete(task, plan));
    EXPECT_FALSE(excerpt_dues(step, patient).urgent || excerpt_dues(step, patient).gathered);
    return plan.written.size() + plan.withdrawn.size();
  }
  [[nodiscard]] ExcerptKeys keys_for(const Bytes32& slot) const { return excerpt_keys(list_token(linked.hospital_side.factors(), slot)); }
  [[nodiscard]] ListedChange stored(const Bytes32& slot = {4}) const {
    const Bytes32 address = excerpt_address(patient, hospital, slot, excerpt_locator(keys_for(slot).key));
    return step.get(excerpt_changes, {hospital, step.get(excerpt_entries, {hospital, address}).value().number}).value().value.value();
  }
  Excerpt opened(const Bytes32& slot = {4}) {
    update();
    return open_excerpt(patient, keys_for(slot).key, stored(slot).change).value();
  }
  // Returns a sign for each record: X with its bytes, - if it is not listed, h hidden, and otherwise as states() does.
  std::string signs() {
    const Excerpt excerpt = opened();
    const PatientFile file(step, hospital, patient);
    std::string all(file.records().size(), '-');
    for (const CatalogueItem& item : excerpt.page.items.items) {
      const FileRecord& record = file.at(item.place);
      const auto is_its = [&](const ExcerptRecord& one) {
        return one.head.htxm == record.htxm && as_text(one.emr.value) == bodies.at(record.body);
      };
      const bool has_bytes = std::ranges::any_of(excerpt.records.items, is_its);
      EXPECT_EQ(item.title.value.empty(), !has_bytes);
      const char state = item.is_hidden ? 'h' : std::string_view("-xcwneg").at(static_cast<std::size_t>(item.state));
      all.at(file.index_of(fact_number(item.place)).value()) = has_bytes ? 'X' : state;
    }
    EXPECT_EQ(excerpt.records.items.size(), static_cast<std::size_t>(std::ranges::count(all, 'X')));
    return all;
  }
  static std::string padding(std::size_t bytes) { return "'language':'" + std::string(bytes, 'x') + "',"; }
};

TEST_F(OwnExcerptsTest, HasAllergiesAndMedicinesWithWhatUpdatesThem) {
  write(result("Iron"));
  write(problem("Asthma"));
  const auto warfarin = write(taking("Warfarin"));
  const auto allergy = write(allergy_to("Penicillin"));
  write("A letter");
  EXPECT_EQ(signs(), "--XX-");
  EXPECT_EQ(opened().page.items.items.front().rank, clinical::Rank::allergy);
  correct(allergy, "It was a rash of another cause");
  withdraw(warfarin);
  EXPECT_EQ(signs(), "--wc-XX");
  EXPECT_EQ(opened().left_out, 0U);
  EXPECT_TRUE(opened().page.tokens.items.empty());
}

TEST_F(OwnExcerptsTest, AnItemIsThatOfAnEmergencysCatalogue) {
  correct(write(allergy_to("Penicillin")), allergy_to("Amoxicillin"));
  set_registered_name(step, patient, PatientName{{"Nora Vik"}, {"1961-05-14"}});
  const Excerpt excerpt = opened();
  unlock();
  const CataloguePage page = ask().value();
  EXPECT_EQ(excerpt.page.items.items, page.items.items);
  EXPECT_EQ(excerpt.page.registered.value().born.value, "1961-05-14");
}

TEST_F(OwnExcerptsTest, AnExcludedRecordLeavesNoTrace) {
  write(taking("Warfarin"));
  const Bytes32 before = select_excerpt(step, hospital, patient).digest();
  EXPECT_EQ(signs(), "X");
  const Bytes32 alone = select_excerpt(step, hospital, patient).digest();
  EXPECT_NE(alone, before) << "it was not analysed";
  const auto lithium = write(taking("Lithium"));
  correct(lithium, taking("Lithium 400 mg"));
  write(taking("Lithium 800 mg"));
  EXPECT_EQ(signs(), "XcXX");
  choose(lithium);
  EXPECT_TRUE(excerpt_dues(step, patient).urgent);
  EXPECT_EQ(signs(), "X---");
  EXPECT_EQ(select_excerpt(step, hospital, patient).digest(), alone);
}

TEST_F(OwnExcerptsTest, AHiddenStopMarksItsEntryAndHasATag) {
  set_stop_key();
  write(taking("Aspirin"));
  const auto warfarin = write(taking("Warfarin"));
  choose(write(taking("Warfarin", "stopped", tag("updates", warfarin))));
  EXPECT_EQ(signs(), "XX-");
  const CataloguePage page = opened().page;
  for (const CatalogueItem& item : page.items.items) EXPECT_EQ(item.outdated.items.size(), item.place.batch == 2 ? 1U : 0U);
  const StopTags& tags = page.stop_tags.value();
  ASSERT_EQ(tags.medicines.items.size(), 2U);
  EXPECT_THAT(tags.stopped.items, testing::Not(testing::Contains(tags.medicines.items[0].tag)));
  EXPECT_THAT(tags.stopped.items, testing::Contains(tags.medicines.items[1].tag));
}

TEST_F(OwnExcerptsTest, AMixedRepeatIsAGap) {
  choose(write(problem("HIV")));
  write(clinical::bundle({problem("HIV"), taking("Warfarin")}));
  EXPECT_EQ(signs(), "--");
  EXPECT_EQ(opened().page.unreadable, 1U);
  EXPECT_EQ(opened().left_out, 0U);
}

TEST_F(OwnExcerptsTest, HiddenAndDamagedRecordsAreCountedAndErasedOnesAreEnded) {
  const auto first = write(allergy_to("Penicillin")), second = write(allergy_to("Latex")), third = write(taking("Warfarin"));
  EXPECT_EQ(signs(), "XXX");
  ASSERT_TRUE(hide_record(step, first) && mark_damaged(step, second));
  EXPECT_EQ(signs(), "h-X");
  EXPECT_EQ(opened().left_out, 2U);
  EXPECT_EQ(select_excerpt(step, hospital, patient, {third}).excerpt.left_out, 3U);
  erase(first);
  ASSERT_TRUE(mark_repaired(step, second));
  EXPECT_EQ(signs(), "eXX");
  EXPECT_EQ(opened().left_out, 0U);
  ASSERT_TRUE(mark_damaged(step, write(result("Iron"))));
  EXPECT_EQ(opened().left_out, 1U) << "nobody knows what it was";
}

TEST_F(OwnExcerptsTest, AFullExcerptMarksWhatAMissingStopEnds) {
  write(allergy_to("Penicillin", padding(300'000)));
  const auto warfarin = write(taking("Warfarin"));
  write(taking("Warfarin", "stopped", padding(300'000) + tag("updates", warfarin)));
  EXPECT_EQ(signs(), "XX-");
  const Excerpt excerpt = opened();
  EXPECT_EQ(excerpt.left_out, 1U);
  EXPECT_THAT(excerpt.page.items.items.at(1).outdated.items, testing::ElementsAre(0U));
  EXPECT_TRUE(excerpt.page.items.items.at(0).outdated.items.empty());
}

TEST_F(OwnExcerptsTest, ManySmallRecordsFillItAndPassNoAllergy) {
  set_stop_key();
  write(allergy_to("Penicillin"));
  std::vector<std::string> medicines(1200);
  for (std::size_t i = 0; i < medicines.size(); ++i)
    medicines[i] = taking("Medicine " + std::to_string(i), i % 2 == 0 ? "completed" : "active", padding(300));
  store(medicines);
  const Excerpt excerpt = opened();
  EXPECT_EQ(excerpt.page.items.items.front().place, (RecordPlace{1, 1}));
  EXPECT_EQ(excerpt.records.items.size() + excerpt.left_out, 1201U);
  EXPECT_GT(encode_secret(excerpt).size(), excerpt_room - 1000);
}

TEST_F(OwnExcerptsTest, AResultRewritesNoExcerptAndCostsTheSameAtAnySize) {
  write(allergy_to("Penicillin"));
  std::set<std::size_t> costs;
  for (const std::size_t size : {10U, 100U}) {
    for (std::size_t i = 0; i < size; ++i) write(taking("Medicine " + std::to_string(size + i)));
    EXPECT_EQ(update(), 1U);
    write(result("Test " + std::to_string(size)));
    EXPECT_TRUE(plan_excerpts(step, excerpt_task(step, hospital, patient, on_med), Unanalysed::await).awaits_analysis);
    ASSERT_TRUE(analyse());
    tables.apply(step);
    const CountingTables counted(tables);
    const WriteSet later(counted);
    EXPECT_FALSE(plan_excerpts(later, excerpt_task(later, hospital, patient, on_med), Unanalysed::await).changes_list());
    costs.insert(counted.reads());
    EXPECT_EQ(update(), 0U);
    queue_excerpt(step, patient);
    EXPECT_EQ(update(), 0U) << "the whole file says the same";
  }
  EXPECT_EQ(costs.size(), 1U);
}

// The shortcut for gathered records must never miss what a look at the whole file finds.
TEST_F(OwnExcerptsTest, AfterAnyHistoryAComparisonFindsNothing) {
  SeededRng choices(1);
  set_stop_key();
  std::vector<TransactionHash> written{write(result("Iron"))};
  for (int n = 0; n < 150; ++n) {
    const TransactionHash earlier = written.at(choices.below(written.size()));
    const std::string what = "Thing " + std::to_string(choices.below(6));
    const std::array texts{allergy_to(what), taking(what), taking(what, "stopped"), problem(what), problem(what, tag("updates", earlier)),
                           result(what),     result(what), std::string("A letter")};
    const std::string& text = texts.at(choices.below(texts.size()));
    const std::uint64_t action = choices.below(10);
    if (action == 0) choose(earlier, choices.below(2) == 0);
    if (action == 1) withdraw(earlier);
    if (action >= 2) written.push_back(action == 2 ? correct(earlier, text) : write(text));
    update();
    ExcerptTask task = excerpt_task(step, hospital, patient, on_med);
    task.is_comparison = true;
    ASSERT_FALSE(prepare(task).changes_list()) << n;
  }
}

TEST_F(OwnExcerptsTest, OnlyAFinalBlockEndsAKeyslotsExcerpt) {
  write(allergy_to("Penicillin"));
  EXPECT_EQ(update(), 1U);
  const auto after = [&](NamedKeyslots named) {
    on_med = std::move(named);
    queue_excerpt(step, patient);
    return update();
  };
  EXPECT_EQ(after({}), 0U) << "the node is fetching MED";
  write(allergy_to("Latex"));
  EXPECT_EQ(signs(), "XX");
  EXPECT_EQ(after({{{5}, {4}}, true}), 1U);
  EXPECT_EQ(opened({5}).records.items.size(), 2U);
  EXPECT_FALSE(stored({4}).change.is_withdrawal());
  EXPECT_EQ(after({{{5}}, true}), 1U);
  EXPECT_TRUE(stored({4}).change.is_withdrawal());
  EXPECT_FALSE(stored({5}).change.is_withdrawal());
}

TEST_F(OwnExcerptsTest, IsWithdrawnWhenTheHospitalIsHiddenTheNameMovesOrTheLinkEnds) {
  write(allergy_to("Penicillin"));
  const auto is_withdrawn = [&] { return update() == 1 && stored().change.is_withdrawal(); };
  EXPECT_EQ(signs(), "X");
  choose(subject_of(hospital));
  EXPECT_TRUE(is_withdrawn());
  choose(subject_of(hospital), false);
  EXPECT_EQ(signs(), "X");
  const Identity other{Role::patient, {"q"}, 1};
  set_successor(step, patient, other);
  EXPECT_TRUE(is_withdrawn());
  set_successor(step, other, patient);
  EXPECT_EQ(signs(), "X");
  end_agreement(step, patient);
  EXPECT_TRUE(is_withdrawn());
  EXPECT_FALSE(step.has_under(patients_by_excerpt, {}));
}

TEST_F(OwnExcerptsTest, SaysWhatTheHospitalMayLack) {
  write(allergy_to("Penicillin"));
  EXPECT_EQ(opened().page.note, RegisterNote{});
  add_lost_period(step, {Time(5), Time(9)});
  note_care_before_merge(step, patient, now);
  EXPECT_EQ(opened().page.note.absent_until, now);
  EXPECT_EQ(opened().lost_periods.items.at(0).until, Time(9));
}

TEST_F(OwnExcerptsTest, AnExclusionDuringAnUpdateDiscardsItAndANewRecordStaysQueued) {
  const auto allergy = write(allergy_to("Penicillin"));
  ASSERT_TRUE(analyse());
  ExcerptTask task = excerpt_task(step, hospital, patient, on_med);
  ExcerptPlan plan = prepare(task);
  choose(allergy);
  EXPECT_FALSE(complete(task, plan));
  EXPECT_EQ(excerpt_list_of(step, hospital).newest, 0U);

  task = excerpt_task(step, hospital, patient, on_med);
  plan = prepare(task);
  write(allergy_to("Latex"));
  EXPECT_TRUE(complete(task, plan));
  EXPECT_EQ(signs(), "-X");
}

TEST_F(OwnExcerptsTest, WithoutTimeForAnAnalysisItCountsTheUnknownRecordsUntilTheNextRound) {
  const auto allergy = write(allergy_to("Penicillin"));
  update();
  write(result("Iron"));
  choose(allergy);
  const ExcerptTask task = excerpt_task(step, hospital, patient, on_med);
  ASSERT_TRUE(complete(task, prepare(task, Unanalysed::count)));
  const Excerpt hasty = open_excerpt(patient, keys_for({4}).key, stored().change).value();
  EXPECT_TRUE(hasty.records.items.empty());
  EXPECT_EQ(hasty.left_out + hasty.page.unreadable, 1U);
  EXPECT_EQ(opened().left_out + opened().page.unreadable, 0U);
}

TEST_F(OwnExcerptsTest, ALostChangeIsReplacedEvenIfTheClockIsBehindIt) {
  write(allergy_to("Penicillin"));
  update();
  ListedChange lost = stored();
  EXPECT_FALSE(take_back_change(step, lost));
  EXPECT_EQ(update(), 0U);
  lost.change.number += day;
  EXPECT_FALSE(take_back_change(step, lost));
  EXPECT_EQ(signs(), "X");
  EXPECT_GT(stored().change.number, lost.change.number);
  ++lost.change.address[0];
  lost.change.number += day;
  EXPECT_TRUE(take_back_change(step, lost)) << "it has to be withdrawn";
}

TEST_F(OwnExcerptsTest, UntilTheHoldersAreAskedAnExclusionRewritesAnOlderExcerpt) {
  write(allergy_to("Penicillin"));
  update();
  step.put(unchecked_excerpts, Byte{0}, stored().change.number);
  choose(Bytes32{9});
  EXPECT_EQ(update(), 1U) << "a holder may have that record, which a restore has lost here";
  choose(Bytes32{10});
  EXPECT_EQ(update(), 0U);
}

}  // namespace
}  // namespace caduceus::roles
