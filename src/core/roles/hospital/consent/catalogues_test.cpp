// Tests rights, pages, reads and prompts, and the grants that a care team's hospital holds.
#include "core/roles/hospital/consent/catalogues.h"

#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/protocol_3_readers.h"
#include "core/roles/hospital/consent/team_grants.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/error_reports.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/catalogue_tables.h"
#include "test/counting_tables.h"

namespace caduceus::roles {
namespace {

struct CataloguesTest : testing::Test, CatalogueTables {
  [[nodiscard]] bool may_read(const RecordPlace& place) const {
    const auto covered = check_covered(step, policy, {&place, 1});
    EXPECT_TRUE(covered || covered.error() == Reject::grant_records);
    return covered.has_value();
  }
  std::size_t prompts() {
    EXPECT_TRUE(analyse() && prompt_readers(step, hospital, patient, now));
    ConsoleCursor next;
    auto rows = read_page(step, notices, {}, {}, next);
    return std::erase_if(rows, [](const auto& row) { return row.second.is_for_doctor(); });
  }
};

TEST_F(CataloguesTest, PagesFitTheirRoomAndAnUnknownCursorStartsAgain) {
  grant({}, clinical::all_topics);
  store(std::vector<std::string>(30, "A letter"));
  EXPECT_TRUE(ask(0)->has_more);
  std::size_t items = 0;
  for (bool has_more = true; has_more;) {
    const CataloguePage page = ask(1000).value();
    EXPECT_LE(encode_secret(page).size(), 1000 + least_query_room);
    items += page.items.items.size();
    has_more = page.has_more;
  }
  EXPECT_EQ(items, 30U);
  EXPECT_FALSE(ask()->is_from_beginning);
  cursor.hash = {};
  EXPECT_EQ(ask()->items.items.size(), 30U);
  cursor.change = UINT64_MAX;
  EXPECT_TRUE(ask()->is_from_beginning);
}

TEST_F(CataloguesTest, ReadersGetAnOpenReportAndOnlyTheWordsThatAreMeantForThem) {
  const auto first = write(taking("Warfarin"));
  grant({{1, 1}});
  const auto reports_on = [&](const RecordPlace& place) {
    static_cast<void>(states());
    clinical::Texts all;
    for (const auto& one : listed.at(place).reports.items) all.push_back(one.value);
    return all;
  };
  EXPECT_TRUE(reports_on({1, 1}).empty());
  const ReportError for_staff{first, {"private"}}, for_all{first, {"2.5 mg" + std::string(for_readers_mark)}};
  EXPECT_TRUE(take_error_report(step, patient, for_staff, now) && take_error_report(step, patient, for_all, now + 1));
  EXPECT_THAT(reports_on({1, 1}), testing::ElementsAre("2.5 mg", ""));
  EXPECT_TRUE(answer_error_report(step, {for_staff.id(), {"Noted"}, {}}, now));
  EXPECT_THAT(reports_on({1, 1}), testing::ElementsAre("2.5 mg"));
  const auto second = correct(first, taking("Warfarin sodium"));
  EXPECT_THAT(reports_on({2, 1}), testing::ElementsAre(""));
  erase(second);
  EXPECT_TRUE(reports_on({1, 1}).empty() && reports_on({2, 1}).empty());
}

TEST_F(CataloguesTest, ARefreshWithoutNewsCostsTheSameAtAnySize) {
  grant({}, clinical::all_topics);
  std::set<std::size_t> costs;
  for (const std::size_t size : {10U, 100U}) {
    store(std::vector<std::string>(size, "A letter"));
    EXPECT_EQ(ask()->items.items.size(), size);
    tables.apply(step);
    const CountingTables counted(tables);
    WriteSet refresh(counted);
    std::size_t room = 1000;
    EXPECT_TRUE(answer_query(refresh, {right, cursor}, view(), room)->items.items.empty());
    EXPECT_TRUE(refresh.writes().empty());
    const std::size_t rows = counted.reads();
    costs.insert(rows);
    EXPECT_TRUE(check_covered(refresh, policy, {{{1, 1}}}));
    EXPECT_LE(counted.reads() - rows, 8U);
  }
  EXPECT_EQ(costs.size(), 1U);
}

TEST_F(CataloguesTest, ATakeBackEndsEveryVersionAtOnceEvenUnderAListGrant) {
  const auto first = write(result("Iron"));
  grant({{1, 1}});
  correct(first, result("Zinc"));
  write(result("CD4", label()));
  EXPECT_EQ(states(), "cx-");
  EXPECT_FALSE(may_read({3, 1}) || may_read({9, 1}));
  write(result("Copper"));
  EXPECT_TRUE(may_read({2, 1})) << "although the catalogue is behind";
  choose(taken_back_subject(licence.doctor, first));
  EXPECT_FALSE(may_read({1, 1}) || may_read({2, 1}));
  EXPECT_EQ(states(), "gg-x");
  EXPECT_EQ(listed.at({2, 1}), (CatalogueItem{{2, 1}, ItemState::gone}));

  policy.records.items = {{2, 1}};
  ASSERT_TRUE(show());
  EXPECT_FALSE(may_read({2, 1}));
  EXPECT_EQ(states(), "----");
  choose(taken_back_subject(licence.doctor, first), false);
  choose(taken_back_subject(licence.doctor, first), false);
  EXPECT_EQ(states(), "-x--");
  EXPECT_EQ(position_in_journal(step).queued, 2U) << "only changes are journalled";
}

TEST_F(CataloguesTest, UsesAreCountedForEachChosenRecord) {
  std::vector<RecordPlace> chosen;
  for (std::uint32_t i = 1; i <= 257; ++i) chosen.push_back({1, i});
  grant(chosen, 0);
  const auto spend = [&](const std::vector<RecordPlace>& records) { return spend_uses(step, policy, open.terms, records); };
  EXPECT_TRUE(spend({{1, 1}}) && spend({{1, 2}}) && spend({{1, 3}}) && spend({{1, 1}, {1, 257}}));
  EXPECT_EQ(spend({{1, 1}, {1, 257}}).error(), Reject::grant_used_up);
  EXPECT_TRUE(spend({{1, 257}}) && spend({{2, 1}}));
  EXPECT_EQ(AccessLog(step).head().number, 0U) << "its listing shows only what the patient chose";
}

TEST_F(CataloguesTest, AGrantEndsByNameAndLeavesNothingBehind) {
  write("A letter");
  grant({{1, 1}});
  EXPECT_EQ(states(), "x");
  end_agreement(step, patient);
  EXPECT_EQ(ask().error(), Reject::grant_revoked);
  EXPECT_EQ(show().error(), Reject::grant_revoked);
  now = now + 32 * day;
  EXPECT_EQ(ask().error(), Reject::grant_expired);
  EXPECT_TRUE(sweep_catalogues(step, {}, now).value.empty());
  EXPECT_EQ(ask().error(), Reject::right_unknown);
  for (const auto& [key, value] : step.writes()) EXPECT_FALSE(value && std::ranges::search(key.second, right)) << int{key.first};
}

TEST_F(CataloguesTest, EachMemberOfATeamShowsTheGrantAndIsLoggedOnce) {
  open.terms.team = licence.hospital;
  const auto letter = write("A letter");
  grant({{1, 1}}, 0);
  licence.doctor.name.value = "dr-night";
  EXPECT_EQ(ask().error(), Reject::right_unknown);
  EXPECT_TRUE(show() && show());
  EXPECT_EQ(states(), "x");
  EXPECT_EQ(AccessLog(step).head().number, 2U);
  const AuditEntry entry = index_log_entry(step, LogChain::accesses, 2).value();
  EXPECT_TRUE(entry.kind == AuditKind::listed && entry.licence->doctor == licence.doctor && entry.records.items.empty());
  choose(taken_back_subject(licence.hospital, letter));
  EXPECT_EQ(states(), "g");
  licence.hospital = hospital;
  EXPECT_EQ(show().error(), Reject::team_other);
  EXPECT_EQ(ask().error(), Reject::team_other);
}

TEST_F(CataloguesTest, OnlyARecordThatNobodyHasOrEndedIsLost) {
  const auto unchosen = write("A letter");
  grant({}, 0);
  choose(taken_back_subject(licence.doctor, TransactionHash{1}));
  step.put(erased_records, {hospital, {2}}, Byte{1});
  patient.name.value = "q";
  const auto strangers = write("A letter");
  EXPECT_THAT(ask(1000, {unchosen, strangers, {1}, {2}, {3}})->lost.items, testing::ElementsAre(TransactionHash{3}));
  EXPECT_EQ(ask(0, {{3}}).error(), Reject::too_long);
}

TEST_F(CataloguesTest, AfterAGapInTheLogAnOlderAgentIsNotToldThatItsCopyIsCurrent) {
  const auto iron = write(result("Iron")), zinc = write(result("Zinc"));
  grant({});
  policy.records.items = {{1, 1}, {2, 1}};
  for (const RecordPlace& place : policy.records.items)
    AccessLog(step).add(patient, GrantRequest{policy, {{place}}, now, patient, {}, {}, {}, {licence, {}}}, now);
  const auto stated = [&] { return statuses_for(step, hospital, licence.doctor, {patient, {{iron, zinc}}}); };
  ASSERT_EQ(stated().size(), 2U);
  step.erase(log_entries, AccessLog(step).head().number - 1);
  correct(iron, result("Iron, amended"));
  ASSERT_EQ(stated().size(), 1U) << "the agent marks an omitted record as unconfirmed";
  EXPECT_EQ(hash_of(stated()[0].terms), zinc);
}

TEST_F(CataloguesTest, AnEmergencyGetsNoStatusOfARepeat) {
  const auto iron = write(result("Iron")), lithium = write(taking("Lithium"));
  choose(lithium);
  const auto repeat = write(taking("Lithium 400 mg"));
  correct(iron, result("Iron", "'note':[{'text':'takes lithium'}],"));
  ASSERT_TRUE(analyse());
  EmergencyRequest request;
  request.kind = EmergencyKind::read;
  request.scope = {patient, hospital, {{{1, 1}, {3, 1}}}, {}};
  request.proofs.items.resize(2);
  request.licence.licence = licence;
  AccessLog(step).add(patient, request, now);
  const auto stated = statuses_for(step, hospital, licence.doctor, {patient, {{iron, repeat}}});
  ASSERT_EQ(stated.size(), 1U);
  EXPECT_EQ(stated[0].state, RecordState::corrected);
  EXPECT_FALSE(stated[0].corrected_by);
}

TEST_F(CataloguesTest, AGapInTheLogDoesNotHideLaterReadsByAuthors) {
  write("A letter");
  SeededRng rng(1);
  const Signature any{G1::generator(), Scalar::random(rng), Scalar::random(rng)};
  for (std::size_t i = 0; i < AuthorReads::most + 3; ++i)
    record_author_read(step, {hospital, patient, {{{1, 1}}}, now, G1::generator(), {licence, any}, any}, now);
  step.erase(log_entries, std::uint64_t{2});
  const auto page = author_reads_of(step, patient, {});
  ASSERT_EQ(page.size(), AuthorReads::most + 1);
  EXPECT_EQ(page[1].number, 3U);
  EXPECT_EQ(author_reads_of(step, patient, {page.back().number}).size(), 1U);
}

TEST_F(CataloguesTest, AReaderIsPromptedOnceAndOnlyOfTheirOwnCatalogue) {
  const auto first = write(result("Iron"));
  grant({{1, 1}});
  EXPECT_EQ(states(), "x");
  AccessLog(step).add(patient, GrantRequest{policy, {{{1, 1}}}, now, patient, {}, {}, {}, {licence, {}}}, now);
  write(result("CD4", label()));
  EXPECT_EQ(prompts(), 0U);
  correct(first, result("Iron", label()));
  EXPECT_EQ(prompts(), 1U);
  EXPECT_TRUE(statuses_for(step, hospital, licence.doctor, {patient, {{first}}}).empty()) << "it would name the correction";
  write(result("Zinc"));
  EXPECT_EQ(prompts(), 1U);
  EXPECT_EQ(states(), "c--x");
  write(result("Copper"));
  EXPECT_EQ(prompts(), 2U);
}

TEST_F(CataloguesTest, AnEmergencyEndsWithItsKeyslotItsLinkOrItsDay) {
  write(problem("HIV", label()));
  choose(write("A letter"));
  unlock();
  EXPECT_TRUE(ask()->tokens.items.at(0));
  EXPECT_EQ(states(), "x-");
  EXPECT_EQ(bodies_read, 2U) << "a patient who hides a record has the file analysed once";
  slots = {{5}};
  EXPECT_EQ(ask().error(), Reject::emergency_marks);
  unlock(HandoverChain{{}, {}, {{licence.doctor}}});
  EXPECT_TRUE(ask()->tokens.items.empty());
  end_agreement(step, patient);
  EXPECT_EQ(ask().error(), Reject::emergency_marks);
  now = now + day;
  EXPECT_EQ(ask().error(), Reject::emergency_expired);
}

TEST_F(CataloguesTest, AnEmergencyLearnsTheRegisteredNameAndWhetherRecordsWait) {
  const PatientName eva{{"Eva Horak"}, {"1950-03-02"}};
  const Identity former{Role::patient, {"former"}, 1};
  step.put(names_of_patients, patient, eva);
  write("A letter");
  unlock();
  EXPECT_EQ(ask()->registered, eva);
  EXPECT_EQ(ask()->settled_names, 0U);
  retire_name(step, former, {patient, former});
  EXPECT_EQ(ask()->settled_names, 1U);
  step.put(inherited_by_patient, {former, TransactionHash{}}, Byte{1});
  EXPECT_EQ(ask()->settled_names, 0U);
  choose(subject_of(hospital));
  const auto excluded = ask();
  EXPECT_FALSE(excluded && excluded->registered);
}

TEST_F(CataloguesTest, AuthorsGetTheirOwnRecordsAtTheirOwnHospital) {
  write("Another's letter");
  author = licence.doctor;
  write("A letter");
  licence.doctor = {Role::doctor, author.name, 2};
  const Identity former{Role::patient, {"former"}, 1};
  step.put(replaced_patients, former, patient);
  admit_author(step, former, {hospital, licence.doctor, 0, Time(1), Time(2)}, now);
  right = author_right_id(former, licence.doctor);
  EXPECT_EQ(ask().error(), Reject::caller_other);
  licence.hospital = hospital;
  EXPECT_EQ(states(), "-x");

  const auto request = [&](std::uint32_t batch) { return AuthorRequest{hospital, former, {{{batch, 1}}}, now, {}, {licence, {}}}; };
  EXPECT_EQ(authored_records(step, request(1)).error(), Reject::grant_records);
  EXPECT_EQ(authored_records(step, request(3)).error(), Reject::grant_records);
  EXPECT_TRUE(authored_records(step, request(2)));
  record_author_read(step, request(2), now);
  const AuditEntry entry = index_log_entry(step, LogChain::accesses, 1).value();
  EXPECT_TRUE(entry.kind == AuditKind::authored && entry.patient == patient);
}

TEST_F(CataloguesTest, ATeamsHospitalHoldsAGrantUntilItEnds) {
  open.terms.team = licence.hospital;
  grant({});
  const SealedTo sealed{{}, {Bytes(28)}};
  EXPECT_EQ(keep_team_grant(step, policy, sealed, Time(0)).error(), Reject::policy_period);
  EXPECT_TRUE(keep_team_grant(step, policy, sealed, now) && keep_team_grant(step, policy, sealed, now, {{"Ann Lee"}, {}}));
  EXPECT_EQ(team_patients(step, {}, now).patients.items.at(0).name.value, "Ann Lee");
  EXPECT_EQ(team_grants_for(step, {{}, patient}, now).grants.items.size(), 1U);
  EXPECT_TRUE(team_grants_for(step, {{}, patient, team_grants_of(step, patient, now)}, now).grants.items.empty());
  EXPECT_EQ(team_patients(step, {}, now).patients.items.at(0).until, policy.expires);
  EXPECT_TRUE(team_patients(step, patient, now).patients.items.empty());
  EXPECT_TRUE(team_patients(step, {}, policy.expires).patients.items.empty());
  EXPECT_TRUE(sweep_team_grants(step, {}, policy.expires).value.empty());
  EXPECT_TRUE(team_grants_of(step, patient, now).items.empty());
}

}  // namespace
}  // namespace caduceus::roles
