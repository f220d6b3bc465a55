// Tests whom a medical record number finds through invitations, merges and new keys, and what that costs.
#include "core/roles/hospital/patients/numbers.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/consent/team_grants.h"
#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct RecordNumbersTest : testing::Test, HospitalTables {
  static constexpr std::uint64_t code_life = 7 * std::uint64_t{86'400'000};
  using Values = std::vector<std::string>;

  RecordNumbersTest() {
    declare({{{"urn:example:mrn|urn:oid:1.2.3|HOSP"}, {"urn:example:lab"}}});
    EXPECT_TRUE(name_patient(view, {ann, anns_name}, now));
    EXPECT_TRUE(ask(BindNumber{ann, mrn("A")}));
  }

  static MedicalRecordNumber mrn(const std::string& value) { return {{"HOSP"}, {value}}; }
  static clinical::Person numbered(const std::string& value, const std::string& born = "", const std::string& called = "") {
    return {{called}, born, {}, {{"urn:example:mrn", value, {}}}, {}};
  }
  void declare(const IdentifierSystems& systems) { view.put(identifier_systems, Byte{0}, systems); }
  template <class Question>
  AnswerTo<Question> ask(const Question& question, Time at = now) {
    return must(handle({view, {}, {}, at, rng}, must(decode<Question>(encode(question)))));
  }
  NumberVerdict verdict(const clinical::Person& seen) { return ask(MatchPeople{{{StatedPerson::of(seen)}}}).items.at(0).verdict; }
  NumberVerdict verdict_in(const std::string& system) { return verdict({{}, {}, {}, {{system, "A", {}}}, {}}); }
  [[nodiscard]] std::optional<Identity> whose(const std::string& value) const {
    const NumberMatch match = match_person(view, numbered(value));
    return match.member ? std::optional(match.member->patient) : std::nullopt;
  }
  NumberVerdict merge(const clinical::Person& prior, const clinical::Person& surviving) {
    return ask(MergeNumbers{StatedPerson::of(surviving), StatedPerson::of(prior)}).verdict;
  }
  [[nodiscard]] Values in_use() const {
    Values values;
    std::ranges::transform(NumberTable(view).held_by(ann).numbers.items, std::back_inserter(values),
                           [](const auto& one) { return one.value.value; });
    return values;
  }
  Identity somebody() { return {Role::patient, {to_hex(rng.bytes<10>())}, 1}; }
  NumberChange reserve(const Identity& newcomer, const Identity& meant, const PatientName& person, const std::string& value) {
    return ask(ReserveNumbers{newcomer, meant, {person.known_as.value}, person.born, {{mrn(value)}}, now + code_life});
  }
  void make_code(const Identity& newcomer, const Identity& meant, Time at = now) {
    EXPECT_TRUE(
        keep_desk_code(view, hospital.signing.identity, {SecretKey(rng.bytes<32>()), newcomer, meant, {"passport"}, at + code_life}, at));
  }
  Identity invite(const PatientName& person, const std::string& value) {
    Identity newcomer = somebody();
    EXPECT_TRUE(reserve(newcomer, newcomer, person, value));
    make_code(newcomer, newcomer);
    EXPECT_TRUE(name_patient(view, {newcomer, person}, now));
    return newcomer;
  }
  void use_code(const Identity& newcomer, const Identity& user) {
    spend_desk_code(view, hospital.signing.identity, desk_code_of_newcomer(view, newcomer).value(), user, now);
    bind_reserved_numbers(view, user, now);
  }
  Identity join(const std::string& value) {
    Identity newcomer = invite(toms_name, value);
    use_code(newcomer, newcomer);
    return newcomer;
  }
  // Counts the rows of the table, its indexes and the refused merges.
  [[nodiscard]] std::ptrdiff_t rows() const {
    return std::ranges::count_if(view.writes(),
                                 [](const auto& one) { return one.first.first >= 118 && one.first.first <= 123 && one.second; });
  }

  WriteSet view{tables};
  const Identity ann = patient.signing.identity;
  const PatientName anns_name{{"Ann Lee"}, {"1950-03-02"}}, toms_name{{"Tom Roe"}, {"1961-07-08"}};
};

TEST_F(RecordNumbersTest, OnlyDeclaredSpellingsOfTheSystemMatch) {
  for (const char* system : {"urn:example:mrn", "urn:oid:1.2.3", "1.2.3", "HOSP"}) EXPECT_EQ(verdict_in(system), NumberVerdict::member);
  for (const char* system : {"", "HOS", "urn:oid:1.2.3.4"}) EXPECT_EQ(verdict_in(system), NumberVerdict::no_known_system);
  EXPECT_EQ(verdict_in("urn:example:lab"), NumberVerdict::not_member);
  declare({{{"urn:example:new|urn:example:mrn|(none)"}}});
  for (const char* system : {"", "urn:example:new"}) EXPECT_EQ(verdict_in(system), NumberVerdict::member);
  declare({});
  EXPECT_EQ(verdict_in("urn:example:mrn"), NumberVerdict::no_known_system);
  EXPECT_TRUE(ask(UnbindNumber{ann, MedicalRecordNumber{{"urn:example:mrn"}, {"A"}}}));
}

TEST_F(RecordNumbersTest, TheRegisterMustNotContradict) {
  EXPECT_EQ(verdict(numbered(" A ", "1950", "LEE Ann")), NumberVerdict::member);
  EXPECT_TRUE(match_person(view, numbered("A", "1950-03-02", "Ann Poe")).is_other_spelling);
  EXPECT_EQ(verdict(numbered("A", "1950-02-03", "Ann Lee")), NumberVerdict::other_birth_date);
  EXPECT_EQ(verdict(numbered("A", "", "Tom Roe")), NumberVerdict::other_name);
  EXPECT_EQ(verdict(numbered("Z", "1950-03-02", "Ann Lee")), NumberVerdict::not_member);
  EXPECT_EQ(verdict({{}, {}, {}, {}, ann.name.value}), NumberVerdict::member);
  clinical::Person both = numbered("T");
  both.identifiers.push_back({"urn:ietf:rfc:3986", "caduceus:patient:" + ann.name.value + ":1", {}});
  EXPECT_EQ(verdict(both), NumberVerdict::other_number);
  join("T");
  EXPECT_EQ(verdict(both), NumberVerdict::two_members);
  const std::string endless(5000, '\xff');
  EXPECT_EQ(verdict({Values(99, endless), endless, {}, {{endless, endless, {}}}, endless}), NumberVerdict::no_known_system);
}

struct NumberSearchTest : RecordNumbersTest {
  std::optional<NumberMatch> search(const clinical::Person& person, bool is_any_system = false, Time at = now,
                                    const char* by = "dr-lee.h1") {
    return must(handle({view, {}, {Role::doctor, {by}, 1}, at, rng}, SearchByNumber{StatedPerson::of(person), is_any_system})).match;
  }
  [[nodiscard]] std::vector<StaffEntry> logged() const { return read_staff_log(view, {}).entries.items; }
};

TEST_F(NumberSearchTest, FindsOnlyByNumberAndLogsEachSearch) {
  EXPECT_EQ(search(numbered("A", "1950-03-02", "Ann Lee"))->member->patient, ann);
  const NumberMatch conflict = search(numbered("A", "1950-02-03")).value();
  EXPECT_EQ(conflict.verdict, NumberVerdict::other_birth_date);
  EXPECT_FALSE(conflict.member);
  for (const char* number : {"Y-1", "Y-2", "Y-1"}) EXPECT_EQ(search(numbered(number))->verdict, NumberVerdict::not_member);
  EXPECT_FALSE(
      search({{"Ann Lee"}, "1950-03-02", {}, {{"urn:ietf:rfc:3986", "caduceus:patient:" + ann.name.value + ":1", {}}}, ann.name.value})
          ->member);
  const std::vector<StaffEntry> entries = logged();
  ASSERT_EQ(entries.size(), 5U);
  EXPECT_EQ(entries[0].event.patients.items, std::vector{ann});
  EXPECT_EQ(entries[0].event.actor.account.value, "dr-lee.h1");
  EXPECT_EQ(entries[2].event.details.value.find("Y-1"), std::string::npos);
}

TEST_F(NumberSearchTest, ANumberWithoutASystemMustHaveOneHolder) {
  const auto bare = [&](const std::string& value) { return search({{}, {}, {}, {{"", value, {}}}, {}}, true).value(); };
  EXPECT_TRUE(ask(BindNumber{ann, {{"urn:example:lab"}, {"L"}}}));
  for (const char* value : {"A", "L"}) EXPECT_EQ(bare(value).member->patient, ann);
  EXPECT_EQ(bare("Z").verdict, NumberVerdict::not_member);
  join("L");
  EXPECT_EQ(bare("L").verdict, NumberVerdict::two_members);
}

TEST_F(NumberSearchTest, RevealsSixtyMembersAnHourOutsideTheCareTeam) {
  for (int i = 0; i < 61; ++i) join(std::to_string(i));
  for (int i = 0; i < 60; ++i) {
    EXPECT_TRUE(search(numbered("nobody " + std::to_string(i))));
    EXPECT_TRUE(search(numbered(std::to_string(i), i % 2 == 0 ? "" : "1900-01-01")));
  }
  EXPECT_FALSE(search(numbered("60")));
  EXPECT_EQ(logged().back().event.outcome, StaffOutcome::refused);
  EXPECT_FALSE(search(numbered("nobody")));
  EXPECT_TRUE(search(numbered("0")));
  EXPECT_TRUE(search(numbered("60"), false, now, "dr-kim.h1"));
  EXPECT_FALSE(search(numbered("A")));
  const Policy team{{}, ann, hospital.signing.identity, hospital.signing.identity, {}, now, now + 1000, {"stay"}};
  ASSERT_TRUE(keep_team_grant(view, team, seal_to(ann, sealing.public_key, "test", Bytes{1}, rng), now));
  EXPECT_TRUE(search(numbered("A")));
  EXPECT_TRUE(search(numbered("60"), false, now + 3'600'000));
}

TEST_F(NumberSearchTest, TheListOfPatientsLearnsOnlyTheCareTeamsNumbers) {
  join("T");
  EXPECT_TRUE(ask(AskTeamHolders{{"A"}}).items.empty());
  const Policy team{{}, ann, hospital.signing.identity, hospital.signing.identity, {}, now, now + 1000, {"stay"}};
  ASSERT_TRUE(keep_team_grant(view, team, seal_to(ann, sealing.public_key, "test", Bytes{1}, rng), now));
  EXPECT_EQ(ask(AskTeamHolders{{"A"}}).items, std::vector{ann});
  EXPECT_TRUE(ask(AskTeamHolders{{"T"}}).items.empty());
  EXPECT_TRUE(ask(AskTeamHolders{{"A"}}, now + 2000).items.empty());
}

TEST_F(RecordNumbersTest, ATwinIsRefusedAndAnotherSpellingIsNot) {
  const auto expect = [&](const std::string& registered, const Values& spellings, const Values& others) {
    ASSERT_TRUE(name_patient(view, {ann, {{registered}, anns_name.born}}, now));
    for (const auto& one : spellings) EXPECT_EQ(verdict(numbered("A", "1950-03-02", one)), NumberVerdict::member) << one;
    for (const auto& one : others) EXPECT_EQ(verdict(numbered("A", "1950-03-02", one)), NumberVerdict::other_name) << one;
  };
  expect("Maria Holt", {"Maira Holt", "Mara Holt", "Maria Hoit", "Mrs Maria Berg", "Berg, Maria", "M. Holt", "Мария Хольт"},
         {"Anna Holt", "Marta Holt", "HOLT Anna", "Holt, Anna", "A. Holt", "Tom Roe"});
  expect("José Müller", {"Jose Mueller", "José Antonio Müller"}, {"Juan Müller"});
  expect("Ana Luisa Paz", {"Ana Paz"}, {"Ana Sofia Paz"});
  expect("Mohammed Ali", {"Muhammad Aly"}, {"Ahmed Ali"});
  expect("Alexander Popov", {"Aleksandr Popow"}, {"Alexei Popov"});
  expect("王丽华", {"Lihua Wang", "汪丽华", "王丽华 Wang Lihua"}, {"王丽萍", "王丽"});
  expect("Wang Xiaoming", {"Xiao Ming Wang", "王小明"}, {"Xiaoling Wang"});
  expect("Ann Lee", {}, {"Eve Lee"});
  clinical::Person renamed = numbered("A", "1950-03-02", "Eve Lee");
  renamed.names.emplace_back("Lee");
  EXPECT_EQ(verdict(renamed), NumberVerdict::other_name);
  renamed.names.emplace_back("Ann Lee");
  EXPECT_EQ(verdict(renamed), NumberVerdict::member);
  expect("Eve Lee", {"Eve Lee"}, {});
}

TEST_F(RecordNumbersTest, AnExpiredInvitationLeavesTheRegister) {
  const Identity numbered_one = invite(toms_name, "T"), renewed = invite(toms_name, "U"), member = join("V"), plain = somebody();
  make_code(plain, plain);
  ASSERT_TRUE(name_patient(view, {plain, toms_name}, now));
  make_code(somebody(), renewed, now + 1000);
  make_code(somebody(), ann);
  const auto named_after = [&](std::uint64_t time) {
    forget_expired_invitations(view, now + code_life + time);
    std::vector<Identity> all{numbered_one, plain, renewed, member, ann};
    std::erase_if(all, [&](const Identity& one) { return !view.get(names_of_patients, one); });
    return all;
  };
  EXPECT_EQ(named_after(expired_invitation_stay - 1).size(), 5U);
  EXPECT_EQ(named_after(expired_invitation_stay), (std::vector{renewed, member, ann}));
  EXPECT_EQ(named_after(expired_invitation_stay + 1000), (std::vector{member, ann}));
  EXPECT_FALSE(view.get(patients_by_birth, {toms_name.born, plain}));
}

TEST_F(RecordNumbersTest, BindingIsRefusedWithAReason) {
  const Identity tom = join("T"), stranger = somebody();
  EXPECT_EQ(ask(BindNumber{tom, mrn("A")}).outcome, NumberOutcome::taken);
  EXPECT_EQ(reserve(stranger, stranger, anns_name, "A").patient.value().patient, ann);
  EXPECT_EQ(ask(BindNumber{tom, {{"OTHER"}, {"1"}}}).outcome, NumberOutcome::unknown_system);
  EXPECT_EQ(ask(BindNumber{stranger, mrn("S")}).outcome, NumberOutcome::unregistered);
  EXPECT_EQ(reserve(stranger, stranger, {}, "S").outcome, NumberOutcome::unnamed);
  EXPECT_EQ(ask(UnbindNumber{tom, mrn("A")}).outcome, NumberOutcome::not_bound);
  for (std::size_t i = 1; i < most_record_numbers; ++i) ASSERT_TRUE(bind_number(view, tom, mrn(std::to_string(i)), now));
  EXPECT_EQ(ask(BindNumber{tom, mrn("X")}).outcome, NumberOutcome::too_many);
  EXPECT_EQ(merge(numbered("X"), numbered("T")), NumberVerdict::other_number);
}

TEST_F(RecordNumbersTest, ANumberGoesToWhoeverUsesTheCode) {
  const Identity invited = invite(toms_name, "T"), wallet = somebody(), returning = somebody();
  ASSERT_TRUE(reserve(returning, ann, anns_name, "B"));
  make_code(returning, ann);
  EXPECT_FALSE(whose("T") || whose("B"));
  use_code(invited, wallet);
  use_code(returning, ann);
  forget_expired_numbers(view, now + code_life);
  EXPECT_EQ(whose("T"), wallet);
  EXPECT_EQ(in_use(), (Values{"A", "B"}));
}

TEST_F(RecordNumbersTest, ANewInvitationReplacesOnlyTheSamePersons) {
  const Identity first = invite(toms_name, "T"), second = invite(toms_name, "T"), third = somebody();
  EXPECT_TRUE(desk_code_of_newcomer(view, first).value().is_cancelled);
  EXPECT_FALSE(is_in_register(view, first));
  EXPECT_EQ(ask(BindNumber{ann, mrn("T")}).outcome, NumberOutcome::taken);
  make_code(third, second, now + 1000);
  forget_expired_numbers(view, now + code_life);
  use_code(third, third);
  EXPECT_EQ(whose("T"), third);
}

TEST_F(RecordNumbersTest, NothingStaysOfThoseWhoNeverJoined) {
  const auto before = rows();
  EXPECT_EQ(merge(numbered("X"), numbered("Y")), NumberVerdict::not_member);
  EXPECT_EQ(verdict(numbered("X")), NumberVerdict::not_member);
  EXPECT_EQ(rows(), before);
  invite(toms_name, "T");
  EXPECT_EQ(merge(numbered("T"), numbered("U")), NumberVerdict::not_member);
  EXPECT_EQ(merge(numbered("U"), numbered("V", "1900-01-01")), NumberVerdict::other_birth_date);
  EXPECT_EQ(ask(FindNumbers{{}, {{mrn("U")}}}, now + (code_life - 1)).items.size(), 1U);
  forget_expired_numbers(view, now + code_life);
  EXPECT_EQ(rows(), before);
}

TEST_F(RecordNumbersTest, MergesGoBothWaysAndRepeatsChangeNothing) {
  const auto merge_all = [&] {
    EXPECT_EQ(merge(numbered("A"), numbered("B", "1950-03-02", "Ann Lee")), NumberVerdict::member);
    EXPECT_EQ(merge(numbered("X", "", "Unknown Female"), numbered("B")), NumberVerdict::member);
    EXPECT_EQ(merge(numbered("B"), numbered("C")), NumberVerdict::member);
    EXPECT_EQ(in_use(), Values{"C"});
    return ask(ListJoined{0, 9}).cursor;
  };
  const std::uint64_t cursor = merge_all();
  EXPECT_EQ(merge_all(), cursor);
  EXPECT_EQ(merge(numbered("C"), numbered("A")), NumberVerdict::member);
  EXPECT_EQ(in_use(), Values{"A"});
  for (const char* value : {"A", "B", "C", "X"}) EXPECT_EQ(whose(value), ann);
}

TEST_F(RecordNumbersTest, CareBeforeAMergeIsAGap) {
  EXPECT_EQ(ask(ChangeNumber{{StatedPerson::of(numbered("B")), StatedPerson::of(numbered("A"))}}).verdict, NumberVerdict::member);
  EXPECT_EQ(merge(numbered("X", "1900-01-01"), numbered("B")), NumberVerdict::other_birth_date);
  EXPECT_FALSE(missing_care_of(view, ann)) << "neither a new number nor a refused merge brings any care";
  const std::uint64_t cursor = ask(ListJoined{0, 9}).cursor;
  EXPECT_EQ(merge(numbered("X", "", "Unknown Female"), numbered("B")), NumberVerdict::member);
  EXPECT_EQ(ask(ListJoined{cursor, 9}).patients.items.at(0).member.patient, ann);
  const PatientWithMissingCare listed = ask(ListMissingCare{}).rows.items.at(0);
  EXPECT_EQ(listed.name.value().known_as.value, "Ann Lee");
  EXPECT_EQ(listed.care, (MissingCare{Time(now.value() - care_before_merge), now, false, true}));
  ask(SettleMissingCare{{{ann}}, now});
  EXPECT_EQ(merge(numbered("X"), numbered("B")), NumberVerdict::member);
  EXPECT_TRUE(ask(ListMissingCare{}).rows.items.empty()) << "the merge was only repeated";
}

TEST_F(RecordNumbersTest, CareUnderAnUnknownSurvivingNumberIsAGap) {
  EXPECT_EQ(merge(numbered("A"), numbered("B")), NumberVerdict::member);
  EXPECT_EQ(missing_care_of(view, ann), (MissingCare{Time(now.value() - care_before_merge), now, false, true}));
}

TEST_F(RecordNumbersTest, CareUnderANumberThatIsChangedToAMembersIsAGap) {
  EXPECT_EQ(ask(ChangeNumber{{StatedPerson::of(numbered("A")), StatedPerson::of(numbered("X"))}}).verdict, NumberVerdict::member);
  EXPECT_TRUE(missing_care_of(view, ann));
}

TEST_F(RecordNumbersTest, ADoubtfulMergeChangesNothingAndIsListedOnce) {
  const Identity tom = join("T");
  for (int repeat = 0; repeat < 2; ++repeat) {
    EXPECT_EQ(merge(numbered("A"), numbered("T")), NumberVerdict::two_members);
    EXPECT_EQ(merge(numbered("A"), numbered("B", "1950-02-03")), NumberVerdict::other_birth_date);
    EXPECT_EQ(merge(numbered("B", "1950-02-03"), numbered("A")), NumberVerdict::other_birth_date);
    EXPECT_EQ(merge({}, numbered("A")), NumberVerdict::no_known_system);
  }
  EXPECT_TRUE(whose("A") == ann && whose("T") == tom && !whose("B"));
  EXPECT_EQ(ask(ListRefusedMerges{}).items.size(), 3U);
  EXPECT_EQ(merge(numbered("A"), numbered("B", "1950-03-02")), NumberVerdict::member);
  const RefusedMerge::Id first = ask(ListRefusedMerges{}).items.at(0).id;
  EXPECT_EQ(ask(ListRefusedMerges{first}).items.size(), 1U);
  EXPECT_TRUE(ask(DismissMerge{first}));
  EXPECT_FALSE(ask(DismissMerge{first}));
  invite(toms_name, "U");
  while (!ask(ForgetAllNumbers{})) {
  }
  EXPECT_EQ(rows(), 1) << "only the table's secret is left";
}

TEST_F(RecordNumbersTest, APatientWhoReturnsJoinsAgain) {
  const Identity here = hospital.signing.identity;
  const std::uint64_t cursor = ask(ListJoined{0, 9}).cursor;
  const Time left = now + leave_wait;
  ASSERT_TRUE(choose_leave(view, here, ann, {LeaveScope::account, true, now}, now));
  complete_leaves(view, here, left);
  EXPECT_EQ(ask(ListJoined{cursor, 9}).cursor, cursor);
  ASSERT_TRUE(choose_leave(view, here, ann, {LeaveScope::account, false, left}, left));
  EXPECT_EQ(ask(ListJoined{cursor, 9}).patients.items.at(0).member.patient, ann);
  EXPECT_EQ(whose("A"), ann);
}

TEST_F(RecordNumbersTest, NewKeysKeepTheNumberAndJoinAgain) {
  const Identity tom = join("T"), renewed = somebody();
  const JoinedPage first = ask(ListJoined{0, 1}), second = ask(ListJoined{first.cursor, 1});
  EXPECT_TRUE(!first.is_all && second.is_all);
  EXPECT_EQ(second.patients.items.at(0).member.patient, tom);
  replace_name(view, hospital.signing.identity, ann, renewed, now);
  EXPECT_EQ(whose("A"), renewed) << "the old keys get nothing more";
  EXPECT_EQ(ask(ListJoined{second.cursor, 9}).cursor, second.cursor);
  pass_entry_on(view, ann, renewed, false, now);
  EXPECT_EQ(ask(ListJoined{second.cursor, 9}).patients.items.at(0).member.patient, renewed);
  EXPECT_EQ(match_person(view, {{}, {}, {}, {}, ann.name.value}).member.value().patient, renewed);
  EXPECT_TRUE(ask(UnbindNumber{renewed}));
  EXPECT_FALSE(whose("A"));
  EXPECT_EQ(ask(ListJoined{0, 9}).patients.items.size(), 1U);
}

TEST_F(RecordNumbersTest, WorkDoesNotGrowWithTheNumberOfMembers) {
  int members = 0;
  const auto reads_with = [&](int size) {
    for (; members < size; ++members)
      store_numbers(view, somebody(), {{{mrn(std::to_string(members))}}, {}, next_number_revision(view, now), now});
    MemoryTables stored;
    stored.apply(view);
    const CountingTables counter(stored);
    WriteSet counted(counter);
    const StatedPerson member = StatedPerson::of(numbered("7")), stranger = StatedPerson::of(numbered("X"));
    const RequestContext context{counted, {}, {}, now, rng};
    EXPECT_TRUE(handle(context, MatchPeople{{{member, stranger}}}) && handle(context, ListJoined{number_revision(view) - 20, 10}));
    EXPECT_TRUE(handle(context, MergeNumbers{stranger, member}) && handle(context, BindNumber{ann, mrn("B")}));
    EXPECT_TRUE(match_person(counted, stranger.person()).member);
    return counter.reads();
  };
  const std::size_t few = reads_with(500);
  EXPECT_EQ(reads_with(5000), few);
}

TEST_F(RecordNumbersTest, ForgettingReadsNoMoreAmongTenTimesTheRefusedMergesAndReachesAll) {
  const auto reads_with = [&](int merges) {
    const auto before = rows();
    invite(toms_name, "T");
    for (int i = 0; i < merges; ++i)
      EXPECT_EQ(merge(numbered("T"), numbered(std::to_string(i), "1900-01-01")), NumberVerdict::other_birth_date);
    MemoryTables stored;
    stored.apply(view);
    const CountingTables counter(stored);
    WriteSet counted(counter);
    forget_expired_numbers(counted, now + code_life);
    for (int left = merges; left > 0; left -= 64) forget_expired_numbers(view, now + code_life);
    EXPECT_EQ(rows(), before);
    return counter.reads();
  };
  const std::size_t small = reads_with(70);
  EXPECT_LE(reads_with(700), small * 3 / 2);
}

}  // namespace
}  // namespace caduceus::roles
