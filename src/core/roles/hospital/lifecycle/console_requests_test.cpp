#include <gtest/gtest.h>

#include <numeric>

#include "core/roles/hospital/lifecycle/console_indexes.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/logged_entry.h"
#include "test/well_formed.h"

namespace caduceus::roles {
namespace {

// A hospital's tables and SUP's emergency requests. Counts the rows that are read of both.
struct ConsoleWorld final : Tables {
  static constexpr std::uint64_t one_day = 86'400'000;

  const Identity here{Role::hospital, {"h1"}, 1}, elsewhere{Role::hospital, {"h2"}, 1};
  MemoryTables stored;
  SeededRng rng{1};
  std::vector<sup::EmergencyRecord> requests;  // one a block
  mutable std::size_t rows_read = 0;
  std::size_t longest_request = 0;  // in rows
  Time clock{1'800'000'000'000};

  std::optional<SecretBytes> get(TableId table, ByteView key) const override {
    ++rows_read;
    return stored.get(table, key);
  }
  void for_each_from(TableId table, ByteView first, const Visit& visit) const override {
    stored.for_each_from(table, first, [&](ByteView key, ByteView value) {
      ++rows_read;
      return visit(key, value);
    });
  }
  template <class K, class V>
  void put(const Table<K, V>& table, const K& key, const V& value) {
    WriteSet step(stored);
    step.put(table, key, value);
    stored.apply(step);
  }
  static Identity patient(const std::string& name) { return {Role::patient, {name}, 1}; }
  static Bytes32 htxu_of(std::size_t request) { return {static_cast<Byte>(request / 256), static_cast<Byte>(request)}; }

  void change(const std::function<void(WriteSet&)>& how) {
    WriteSet step(stored);
    how(step);
    stored.apply(step);
  }
  void give_new_keys(const std::string& before, const std::string& successor) {
    change([&](WriteSet& step) { record_move(step, {patient(before), patient(successor)}, clock); });
  }
  void give_record(const std::string& name, RecordPlace place, const Identity& author) {
    HeldRecord held;
    WellFormed(rng).fill(held);
    held.terms.doctor = author;
    const TransactionHash htxm = rng.bytes<32>();
    put(held_records, htxm, held);
    put(records_by_place, {patient(name), place}, htxm);
  }
  void link(const std::string& name) {
    change([&](WriteSet& step) { step.put_bytes(visits.id, encode(patient(name)), SecretBytes(Bytes{0})); });
  }
  void hear_of_new_keys(const std::string& before, const std::string& successor) {
    change([&](WriteSet& step) { retire_name(step, patient(before), {patient(successor), elsewhere}); });
  }
  std::vector<std::uint64_t> entries_found_by(const std::string& name, std::uint64_t page_size = UINT64_MAX) {
    std::vector<std::uint64_t> numbers;
    for (const AuditEntry& one : list(SearchLog{.filter = {.patient = {name}}, .most = page_size})) numbers.push_back(one.number);
    return numbers;
  }

  std::size_t commit(EmergencyKind kind, const std::string& doctor = "lee", bool is_ours = true) {
    clock = clock + 1000;
    requests.push_back(
        {{Height(requests.size()), clock}, {kind, {Role::doctor, {doctor}, 1}, is_ours ? here : elsewhere, {}, {}, 1, clock}});
    return requests.size() - 1;
  }
  void log(std::size_t request, const std::string& name, bool is_search = false) {
    const EmergencyTerms& terms = requests[request].terms;
    LoggedEmergencyRequest asked;
    asked.kind = terms.kind;
    asked.htxu = htxu_of(request);
    asked.scope = {is_search ? sought_by({}) : patient(name), here, {}, {}};
    if (terms.kind == EmergencyKind::read) asked.scope.records.items = {{1, 1}};
    asked.licence.licence = {terms.hospital, terms.doctor, 0, clock, clock + one_day};
    const std::uint64_t number = WriteSet(stored).get(log_head, Byte{0}).value_or(LogHead()).number + 1;
    put(Table<std::uint64_t, LoggedEntry>{hospital_table::log_entries}, number, {number, 0, {}, {}, clock, patient(name), asked});
    put(log_head, Byte{0}, {number, {}});
  }

  template <class Question>
  AnswerTo<Question> ask(const Question& question) {
    const auto each = [&](Height since, const SupFacts::Visit& visit) {
      for (std::size_t i = since.value(); i < requests.size() && visit(htxu_of(i), requests[i]); ++i) ++rows_read;
    };
    const SupFacts chain{each, [&](const Bytes32& htxu) { return std::optional(requests[htxu[0] * 256U + htxu[1]]); },
                         [](const Identity& who) { return who.name.value.starts_with("lee"); },
                         [](const auto& /*first*/, const auto& /*visit*/) {}};
    for (;;) {
      rows_read = 0;
      WriteSet step(*this);
      const RequestContext context{step, here, here, clock, rng, chain};
      std::optional<AnswerTo<Question>> given;
      bool is_ready = catch_up_indexes(context, row_of<Question>->waits);
      if constexpr (std::same_as<Question, SearchLog>) is_ready = catch_up_log(context, question.chain);
      if (is_ready) given = handle(context, question).value();
      stored.apply(step);
      longest_request = std::max(longest_request, rows_read);
      if (given) return *given;
    }
  }
  template <class Question, class Row = typename AnswerTo<Question>::Item>
  std::vector<Row> list(Question question) {
    for (std::vector<Row> rows;;) {
      auto page = ask(question);
      std::ranges::move(page.rows.items, std::back_inserter(rows));
      if (page.next.value.empty()) return rows;
      question.cursor = page.next;
    }
  }
  ReviewOutcome review(std::size_t request, bool is_justified, std::optional<std::uint32_t> seen = {}) {
    return ask(ReviewEmergency{{encode(htxu_of(request))}, seen, {is_justified, {"Mei"}}});
  }
  // Returns "ann 3, ? 1, ": each emergency's patient and number of requests.
  std::string emergencies(bool only_open = false) {
    std::string all;
    for (const EmergencyEpisode& one : list(ListEmergencies{{}, only_open})) {
      all += (one.patients().empty() ? "?" : one.patients()[0].name.value) + " " + std::to_string(one.acts.items.size()) + ", ";
    }
    return all;
  }
};

TEST(EmergencyGrouping, DoesNotDependOnTheOrderOfLearning) {
  using enum EmergencyKind;
  std::array<std::size_t, 5> order{};
  std::iota(order.begin(), order.end(), 0);
  for (bool has_more = true; has_more; has_more = std::ranges::next_permutation(order).found) {
    ConsoleWorld world;
    for (const EmergencyKind kind : {open, open, open, read, read}) world.commit(kind);
    for (const std::size_t request : order) {
      world.emergencies();
      world.log(request, request == 2 || request == 4 ? "bob" : "ann", request == 0);
    }
    ASSERT_EQ(world.emergencies(), "bob 2, ann 3, ");
  }
}

TEST(EmergencyGrouping, EightyReadsAreOneEmergency) {
  ConsoleWorld world;
  world.log(world.commit(EmergencyKind::open), "ann");
  for (int i = 0; i < 80; ++i) world.log(world.commit(EmergencyKind::read), "ann");
  EXPECT_EQ(world.emergencies(), "ann 81, ");
}

TEST(EmergencyGrouping, HasOwnDoctorsAndOwnPatientsOnly) {
  ConsoleWorld world;
  world.give_record("ann", {1, 1}, desk());
  world.give_record("ann", {2, 1}, {Role::doctor, {"lee"}, 1});
  world.give_record("notified", {1, 1}, desk());
  world.commit(EmergencyKind::open);
  world.commit(EmergencyKind::read);
  world.commit(EmergencyKind::read, "kim", false);
  for (const char* const name : {"ann", "stranger", "notified"}) world.log(world.commit(EmergencyKind::open, "kim", false), name);
  world.clock = world.clock + ConsoleWorld::one_day;
  world.log(world.commit(EmergencyKind::open, "kim", false), "ann");
  EXPECT_EQ(world.emergencies(), "ann 1, ann 1, ? 2, ") << "a notice of the front desk is not a medical record";
  EXPECT_EQ(world.list(SearchLog()).size(), 4U);
}

TEST(EmergencyReviews, CoverOnlyWhatTheReviewerSawAndAreAllKept) {
  ConsoleWorld world;
  world.log(world.commit(EmergencyKind::open), "ann");
  EXPECT_EQ(world.review(7, true), ReviewOutcome::no_such_emergency);
  EXPECT_EQ(world.review(0, true, 1), ReviewOutcome::kept);
  EXPECT_EQ(world.emergencies(true), "");
  world.log(world.commit(EmergencyKind::read), "ann");
  EXPECT_EQ(world.review(0, true, 1), ReviewOutcome::has_changed);
  EXPECT_EQ(world.emergencies(true), "ann 2, ");
  EXPECT_EQ(world.review(0, false, 2), ReviewOutcome::kept);
  const EmergencyEpisode flagged = world.list(ListEmergencies{{}, true}).at(0);
  EXPECT_EQ(flagged.state(), ReviewState::investigate);
  ASSERT_EQ(flagged.reviews.items.size(), 2U);
  EXPECT_TRUE(flagged.reviews.items[0].is_justified);
}

TEST(EmergencyReviews, AreKeptOnceWhenSentAgain) {
  ConsoleWorld world;
  const auto kept_after = [&](bool is_justified) {
    EXPECT_EQ(world.review(0, is_justified), ReviewOutcome::kept);
    return world.list(ListEmergencies{}).at(0).reviews.items.size();
  };
  world.log(world.commit(EmergencyKind::open), "ann");
  EXPECT_EQ(kept_after(true), 1U);
  EXPECT_EQ(kept_after(true), 1U);
  EXPECT_EQ(kept_after(false), 2U);
  EXPECT_EQ(kept_after(true), 3U);
  world.log(world.commit(EmergencyKind::read), "ann");
  EXPECT_EQ(kept_after(true), 4U);
}

TEST(ConsoleLists, GoOnAfterAMissingLogEntryAndNameItOnce) {
  ConsoleWorld world;
  world.log(world.commit(EmergencyKind::open), "ann");
  world.put(log_head, Byte{0}, {2, {}});
  world.log(world.commit(EmergencyKind::read), "ann");
  EXPECT_EQ(world.emergencies(), "ann 2, ");
  EXPECT_EQ(world.list(SearchLog()).size(), 2U);
  const auto told = world.ask(ReadStaffLog{}).entries.items;
  ASSERT_EQ(told.size(), 1U);
  EXPECT_EQ(told[0].event.action.value, "audit-entry-missing");
  EXPECT_EQ(told[0].event.details.value, "log=audit number=2");
}

TEST(ConsoleLists, AWholeNameDoesNotSelectLongerOnes) {
  ConsoleWorld world;
  for (const char* const doctor : {"li", "lin"}) world.log(world.commit(EmergencyKind::read, doctor), "ann");
  EXPECT_EQ(world.list(SearchLog{{.doctor = {"li"}, .patient = {"ann"}}}).size(), 1U);
  EXPECT_EQ(world.list(SearchLog{{.doctor = {"l"}}}).size(), 2U);
}

TEST(PatientFiles, AnyNameFindsTheWholeLog) {
  ConsoleWorld world;
  for (const char* const name : {"first", "other", "second", "first", "second", "second"})
    world.log(world.commit(EmergencyKind::read), name);
  world.give_new_keys("first", "second");
  world.give_new_keys("second", "unread");
  const std::vector<std::uint64_t> all{6, 5, 4, 3, 1};
  for (const char* const name : {"first", "second", "unread", "fi", "unr"}) {
    for (const std::uint64_t page_size : {1U, 2U, 9U}) EXPECT_EQ(world.entries_found_by(name, page_size), all) << name << page_size;
    EXPECT_EQ(world.list(ListEmergencies{{.patient = {name}}}).size(), 1U) << name;
  }
  EXPECT_EQ(world.entries_found_by("other"), std::vector<std::uint64_t>{2});
}

TEST(PatientFiles, NewKeysDoNotBeginAnotherEmergency) {
  ConsoleWorld world;
  world.log(world.commit(EmergencyKind::open), "first");
  world.give_new_keys("first", "second");
  world.log(world.commit(EmergencyKind::open), "second");
  EXPECT_EQ(world.emergencies(), "first 2, ");
}

TEST(PatientFiles, AnotherHospitalsNoticeJoinsNoFiles) {
  ConsoleWorld world;
  for (const char* const name : {"victim", "stranger"}) world.log(world.commit(EmergencyKind::read), name);
  world.link("victim");
  world.hear_of_new_keys("victim", "stranger");
  EXPECT_EQ(world.entries_found_by("stranger"), std::vector<std::uint64_t>{2});
  EXPECT_EQ(world.entries_found_by("victim"), std::vector<std::uint64_t>{1});
}

TEST(PatientFiles, AnEmergencyBeforeTheFirstLinkFollowsNewKeys) {
  ConsoleWorld world;
  world.log(world.commit(EmergencyKind::open), "first");
  world.hear_of_new_keys("first", "second");
  world.hear_of_new_keys("second", "third");
  world.link("third");
  world.give_new_keys("third", "fourth");
  for (const char* const name : {"first", "third", "fourth", "fou"}) {
    EXPECT_EQ(world.entries_found_by(name), std::vector<std::uint64_t>{1}) << name;
    EXPECT_EQ(world.list(ListEmergencies{{.patient = {name}}}).size(), 1U) << name;
  }
}

TEST(PatientFiles, APageReadsNoMoreOfATenTimesLongerHistory) {
  const auto rows_for_a_page = [](int entries) {
    ConsoleWorld world;
    for (int i = 0; i < entries; ++i) {
      world.clock = world.clock + ConsoleWorld::one_day;
      world.log(world.commit(EmergencyKind::read), i % 2 == 0 ? "first" : "second");
    }
    world.give_new_keys("first", "second");
    const SearchLog search{.filter = {.patient = {"second"}}, .most = 5};
    world.ask(search);
    EXPECT_EQ(world.ask(search).rows.items.size(), 5U);
    return world.rows_read;
  };
  EXPECT_EQ(rows_for_a_page(20), rows_for_a_page(200));
}

TEST(ConsoleLists, AnExpiredInvitationStaysForThirtyDays) {
  ConsoleWorld world;
  world.ask(PendingInvitation{ConsoleWorld::patient("ann"), world.clock});
  world.clock = world.clock + 30 * ConsoleWorld::one_day;
  EXPECT_EQ(world.list(ListInvitations()).size(), 1U);
  ++world.clock;
  EXPECT_TRUE(world.list(ListInvitations()).empty());
}

// Returns the rows that each list reads to find the oldest item among so many later ones, stored without any index.
std::vector<std::size_t> console_work(std::size_t others) {
  ConsoleWorld world;
  world.log(world.commit(EmergencyKind::read, "kim"), "ann");
  const AuditFilter first_day{world.clock, world.clock};
  world.put(names_of_patients, ConsoleWorld::patient("ann-of-release-one"), {{"Ánn Lee"}, {"1950-03-02"}});
  world.ask(PendingInvitation{ConsoleWorld::patient("ann"), world.clock + 9999 * ConsoleWorld::one_day});
  for (std::size_t i = 1; i <= others; ++i) {
    world.clock = world.clock + ConsoleWorld::one_day;
    world.log(world.commit(EmergencyKind::read), "other" + std::to_string(i));
    world.put(names_of_patients, ConsoleWorld::patient(std::to_string(i)), {{"Ann Lee"}, {"1960-01-01"}});
    world.ask(PendingInvitation{{Role::doctor, {"lee" + std::to_string(i)}, 1}, world.clock});
  }
  for (std::size_t i = 1; i <= others; ++i) world.review(i, true);
  EXPECT_EQ(world.list(SearchLog()).size(), others + 1);
  EXPECT_EQ(world.list(ListEmergencies()).size(), others + 1);
  std::vector<std::size_t> work;
  const auto measure = [&](const auto& question, std::size_t found) {
    world.list(question);
    EXPECT_EQ(world.list(question).size(), found) << work.size();
    work.push_back(world.rows_read);
  };
  for (const AuditFilter& filter : {first_day, AuditFilter{.doctor = {"kim"}}, AuditFilter{.patient = {"ann"}}})
    measure(SearchLog{filter}, 1);
  measure(ListEmergencies{first_day}, 1);
  measure(ListEmergencies{{}, true}, 1);
  measure(ListAuditedDoctors(), 2);
  measure(ListInvitations(), 1);
  measure(ListNamesakes{{{"LEE, ann"}, {"1950-03-02"}}}, 1);
  const auto measure_pages = [&]<class Question>(Question question) {
    EXPECT_EQ(world.list(question).size(), others + 1);
    for (int i = 0; i < 2; ++i) {
      const auto page = world.ask(question);
      EXPECT_EQ(page.rows.items.size(), question.most);
      question.cursor = page.next;
      work.push_back(world.rows_read);
    }
  };
  measure_pages(SearchLog{.most = 20});
  measure_pages(ListEmergencies{.most = 20});
  EXPECT_LE(world.longest_request, 3 * console_page_rows);
  return work;
}

TEST(ConsoleLists, ReadNoMoreInATenTimesLargerHospital) { EXPECT_EQ(console_work(150), console_work(1500)); }

}  // namespace
}  // namespace caduceus::roles
