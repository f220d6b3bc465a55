#include "core/roles/doctor/records/record_catalogue.h"

#include <numeric>

#include "core/roles/doctor/chart/chart_basis.h"
#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/catalogue_refresh.h"
#include "core/roles/doctor/records/chart_looks.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/doctor_restore.h"
#include "core/roles/doctor/records/older_hospitals.h"
#include "core/roles/doctor/records/older_tables.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/rights_overview.h"
#include "test/counting_tables.h"
#include "test/doctor_agent.h"

namespace caduceus::roles::agent {
namespace {

// Record n has the number n.1, and was written at n seconds.
struct ReaderRows : DoctorTest {
  using Numbers = std::vector<std::uint32_t>;

  [[nodiscard]] RecordTerms terms_of(std::uint32_t n) const { return {self.identity(), storing, {}, Time(std::uint64_t{n} * 1000)}; }
  [[nodiscard]] TransactionHash htxm(std::uint32_t n) const { return hash_of(terms_of(n)); }
  [[nodiscard]] CatalogueItem item(std::uint32_t n, ItemState state = ItemState::current, std::uint32_t replaces = 0) const {
    CatalogueItem made{.place = {n, 1}, .state = state, .title = {"title"}};
    if (state != ItemState::gone) made.terms = terms_of(n);
    if (replaces != 0) made.earlier.items = {htxm(replaces)};
    return made;
  }
  [[nodiscard]] FetchedFile file_of(std::uint32_t n) const { return {{n, 1}, htxm(n), {"/" + std::to_string(n)}, {}, {}, {}}; }

  // The grant's points are not those of its terms, which only a hospital would notice.
  RightKey give(const Numbers& chosen, std::uint16_t topics = 0, const std::optional<Identity>& at = {}) {
    CatalogueGrantContent content{{}, world.rng.bytes<16>(), {consent_names}, {points, {world.rng.bytes<16>(), {}, topics}}};
    for (const std::uint32_t n : chosen) content.grant.terms.chosen.items.push_back({n, 1});
    content.grant.keys.items.resize(chosen.size());
    content.patient = {{"Ann\nLee"}, {"soon"}};
    ++points.policy.not_before;
    Policy& policy = content.grant.grant.policy;
    policy = catalogue_policy(policy, content.grant.terms);
    policy.hospital = at.value_or(storing);
    RightKey key = key_of(policy);
    EXPECT_EQ(must(keep_grant(writes, std::move(content), now)), Received::grant);
    return key;
  }
  RightKey open_emergency(const Numbers& indexed, Time when) {
    EmergencyCase opened = begin_opening(writes, self, subject, subject, 1, when, world.rng);
    opened.hospitals.value.emplace().items.emplace_back().hospital = storing;
    for (const std::uint32_t n : indexed) opened.entries.items.push_back({{{{"title"}, {"Lithium"}}}, htxm(n), storing, {n, 1}, {}});
    writes.put(doctor_cases, opened.htxu(), opened);
    add_emergency(writes, opened);
    return {subject, storing, emergency_right_id(subject, opened.htxu())};
  }

  [[nodiscard]] Right right(const RightKey& key) const { return writes.get(reader_rights, key).value(); }
  bool take(const RightKey& key, CatalogueResult result) {
    return take_result(writes, key, next_query(right(key)), std::move(result), now);
  }
  bool list(const RightKey& key, std::vector<CatalogueItem> items, bool restarts = false) {
    return take(key, CataloguePage{restarts, {std::move(items)}, {}, {++changes}});
  }
  static Numbers up_to(std::uint32_t last) {
    Numbers all(last);
    std::iota(all.begin(), all.end(), 1U);
    return all;
  }
  void list_page(const RightKey& key, std::uint32_t n, clinical::Rank rank, std::uint32_t waiting, std::uint32_t urgent = 0) {
    CataloguePage page{.items = {{item(n)}}, .cursor = {++changes}, .has_more = waiting > 0, .waiting = waiting, .urgent_waiting = urgent};
    page.items.items[0].rank = rank;
    page.items.items[0].media_type.value = "application/fhir+json";
    take(key, std::move(page));
  }
  void say_lost(const RightKey& key, std::vector<TransactionHash> lost) {
    EXPECT_FALSE(take(key, CataloguePage{.cursor = {changes}, .lost = {std::move(lost)}}));
  }
  void fetch(const RightKey& key, const Numbers& numbers) {
    for (const std::uint32_t n : numbers) note_read(writes, key, std::array{file_of(n)}, {}, now);
  }
  RightKey give_and_read(const Numbers& chosen, std::uint16_t topics = 0) {
    RightKey key = give(chosen, topics);
    std::vector<CatalogueItem> items;
    for (const std::uint32_t n : chosen) items.push_back(item(n));
    EXPECT_FALSE(list(key, items, true));
    fetch(key, chosen);
    return key;
  }

  [[nodiscard]] ChartBasis basis(Time at = now) const { return chart_basis(writes, self.hospital(), subject, at); }
  // A number is followed by + for a copy, c for corrected, w for withdrawn, ? for unknown, and ! if its correction is missing.
  [[nodiscard]] std::string shown(Time at = now) const {
    constexpr std::array marks{"", "c", "w", "?"};
    clinical::Texts all;
    for (const ReadableRow& one : basis(at).records) {
      all.push_back(std::to_string(one.row.key.place.batch) + (one.row.copies.items.empty() ? "" : "+") +
                    marks.at(static_cast<std::size_t>(one.status())) + (one.lacks_correction ? "!" : ""));
    }
    return clinical::joined(all, " ");
  }

  WriteSet writes{tables};
  Identity subject = world.patient.signing.identity;
  Identity storing = world.hospital.signing.identity;
  Identity elsewhere{Role::hospital, {"elsewhere"}, 1};
  std::vector<Identity> consent_names{storing};
  Grant points = world.grant(world.policy({{1, 1}}));
  std::uint64_t changes = 0;
};

TEST_F(ReaderRows, AGrantResumesWhenTheRetirementOfItsPatientIsWithdrawn) {
  const RightKey key = give({1}, 1), revoked = give({2}, 1);
  const auto rows = [&] { return chart_basis(writes, self.hospital(), subject, now).records.size(); };
  list(key, {item(1), item(3)});
  take(key, Refusal::of(Reject::name_replaced));
  take(revoked, Refusal::of(Reject::grant_revoked));
  prune(writes, now);
  note_failure(writes, key);
  EXPECT_EQ(rows(), 0U);
  EXPECT_EQ(overview_of(writes, now).due_seldom.items, std::vector{key});
  EXPECT_EQ(next_query(right(key)).cursor, CatalogueCursor{});
  list(key, {item(1), item(3)}, true);
  list(revoked, {item(2)}, true);
  EXPECT_EQ(rows(), 2U);
}

TEST_F(ReaderRows, AWithdrawnEndOfARepresentationResumesTheGrant) {
  const RightKey key = give({1}, 1);
  const auto rows = [&] { return chart_basis(writes, self.hospital(), subject, now).records.size(); };
  list(key, {item(1)});
  take(key, Refusal::of(Reject::representation_ended));
  prune(writes, now);
  EXPECT_EQ(rows(), 0U);
  EXPECT_EQ(overview_of(writes, now).due_seldom.items, std::vector{key});
  list(key, {item(1)}, true);
  EXPECT_EQ(rows(), 1U);
  EXPECT_FALSE(writes.get(doctor_grant_histories, right(key).grant.id).value().end);
}

TEST_F(ReaderRows, a_correction_costs_no_use_and_the_old_version_never_returns) {
  const RightKey key = give_and_read({1});
  list(key, {item(1, ItemState::corrected)});
  EXPECT_EQ(shown(), "1+c!");
  list(key, {item(2, ItemState::current, 1)});
  EXPECT_EQ(shown(), "1+c 2");
  EXPECT_EQ(basis().records[1].supplier.value().cost, FetchCost::none);
  EXPECT_EQ(basis().records[1].source().earlier_ids, clinical::Texts{to_hex(htxm(1))});
  fetch(key, {2});
  EXPECT_TRUE(list(key, {item(1)}, true));
  say_lost(key, {htxm(2)});
  EXPECT_EQ(shown(), "1+c 2+?");
  take(key, CataloguePage{.items = {{item(1, ItemState::gone)}}, .cursor = {++changes}, .lost = {std::vector(1, htxm(2))}});
  EXPECT_EQ(shown(), "") << "taking the first version back takes the lost one, too";
}

TEST_F(ReaderRows, a_hidden_record_keeps_its_copy_and_returns_under_every_right) {
  const RightKey key = give_and_read({1});
  CatalogueItem hidden = item(1);
  hidden.is_hidden = true;
  list(key, {hidden});
  prune(writes, now);
  EXPECT_TRUE(basis().records.at(0).is_hidden);
  EXPECT_FALSE(basis().records.at(0).supplier);
  list(give({1}), {item(1)}, true);
  EXPECT_FALSE(basis().records.at(0).is_hidden);
  EXPECT_EQ(shown(), "1+");
}

TEST_F(ReaderRows, a_record_returns_when_a_restore_rejects_its_erasure) {
  const RightKey key = give_and_read({1});
  list(key, {item(1, ItemState::erased)});
  list(key, {item(1)}, true);
  EXPECT_EQ(shown(), "1");
}

TEST_F(ReaderRows, a_lost_record_stays_until_it_is_taken_back) {
  const RightKey key = give_and_read({1, 2, 3});
  EXPECT_TRUE(list(key, {item(1)}, true));
  EXPECT_TRUE(basis().hospitals[storing].is_behind);
  say_lost(key, {htxm(2)});
  EXPECT_EQ(shown(), "1+ 2+?");
  EXPECT_TRUE(basis().lacks_gone);
  EXPECT_EQ(next_query(right(key)).missing.items, std::vector(1, htxm(2)));
  say_lost(key, {});
  EXPECT_EQ(shown(), "1+");
}

TEST_F(ReaderRows, an_erasure_or_a_take_back_calls_for_deleting_copies) {
  const RightKey key = give_and_read({1, 2});
  for (const CatalogueItem& one : {item(1, ItemState::erased), item(2, ItemState::gone)}) {
    prune(writes, now);
    EXPECT_FALSE(progress_of(writes).has_stale_copies);
    list(key, {one});
    EXPECT_TRUE(progress_of(writes).has_stale_copies);
  }
  EXPECT_EQ(shown(), "");
  list(key, {item(1)});
  EXPECT_EQ(shown(), "");
}

TEST_F(ReaderRows, only_a_refusal_that_names_the_end_removes_records) {
  const RightKey key = give_and_read({1});
  EXPECT_TRUE(take(key, Refusal::of(Reject::right_unknown)));
  EXPECT_TRUE(show_right(writes, self, right(key), now, world.rng));
  for (const Reject reason : {Reject::right_unknown, Reject::grant_forged, Reject::hospital_busy}) {
    EXPECT_FALSE(take(key, Refusal::of(reason)));
    EXPECT_EQ(shown(), "1+");
    EXPECT_TRUE(basis().hospitals[storing].is_behind);
  }
  take(key, Refusal::of(Reject::grant_revoked));
  EXPECT_EQ(shown(), "");
  EXPECT_EQ(grants_in_force(writes, now), 0U);
  prune(writes, now);
  prune(writes, now + 5);
  EXPECT_EQ(basis(now + 9).ended[storing], now);
  EXPECT_EQ(rows_beside(writes, key).at(0).title.value, "");
}

TEST_F(ReaderRows, a_copy_outlasts_its_grant_only_under_a_right_that_was_used) {
  end_right(writes, give_and_read({1}));
  const RightKey wide = give({1, 2});
  list(wide, {item(1), item(2)}, true);
  EXPECT_EQ(shown(), "1 2");
  fetch(wide, {2});
  EXPECT_EQ(shown(), "1+ 2+");
  EXPECT_TRUE(basis().ended.empty());
  EXPECT_EQ(shown(points.policy.expires), "");
}

TEST_F(ReaderRows, an_expired_consent_is_a_dated_gap_although_no_record_has_left) {
  const Time end = right(give_and_read({}, 1)).until;
  EXPECT_TRUE(basis().ended.empty());
  EXPECT_EQ(basis(end + 5).ended[storing], end);
  prune(writes, end + 5);
  EXPECT_EQ(basis(end + 9).ended[storing], end);
}

TEST_F(ReaderRows, a_grant_names_only_a_patient_without_a_name) {
  give({1});
  take_stated_name(writes, subject, {{"Bo Ek"}, {"1950-03-02"}});
  EXPECT_EQ(writes.get(patient_labels, subject), (PatientLabel{{"Ann Lee"}, {}, false}));
}

TEST_F(ReaderRows, a_refused_grant_yields_to_one_that_works) {
  const std::array keys{give({1}, 1), give({1}, 1)};
  for (const std::size_t refused : {0U, 1U}) {
    take(keys.at(refused), Refusal::of(Reject::grant_forged));
    list(keys.at(1 - refused), {item(1)}, true);
    EXPECT_EQ(basis().records.at(0).supplier.value().right, keys.at(1 - refused));
  }
}

TEST_F(ReaderRows, a_silent_employer_is_a_gap_in_an_empty_chart) {
  const RightKey key = add_authorship(writes, self.licence.licence, subject);
  note_failure(writes, key);
  EXPECT_TRUE(basis().hospitals[key.hospital].is_behind);
  list(key, {}, true);
  EXPECT_TRUE(basis().hospitals.empty());
}

TEST_F(ReaderRows, a_closed_hospital_is_no_longer_followed) {
  Right closed = right(give_and_read({1}, 1));
  closed.successor = elsewhere;
  writes.put(reader_rights, closed.key, closed);
  const HospitalBasis known = basis().hospitals[storing];
  EXPECT_TRUE(known.topics == 0 && known.cutoff && known.successor == elsewhere);
}

TEST_F(ReaderRows, only_a_successor_has_a_say_in_another_hospitals_record) {
  Right closed = right(give_and_read({1}));
  list(give({1}, 0, elsewhere), {item(1, ItemState::erased)}, true);
  EXPECT_EQ(shown(), "1+");
  closed.successor = elsewhere;
  writes.put(reader_rights, closed.key, closed);
  EXPECT_EQ(shown(), "");
}

TEST_F(ReaderRows, a_record_under_a_new_number_is_one_record) {
  give_and_read({1});
  CatalogueItem moved = item(1);
  moved.place = {7, 1};
  list(give({7}), {moved}, true);
  EXPECT_EQ(shown(), "7+");
}

TEST_F(ReaderRows, the_cutoff_is_the_newest_chosen_record_of_the_oldest_grant) {
  const Time given = points.policy.not_before + request_window;
  const RightKey key = give({1, 5});
  EXPECT_EQ(basis().hospitals[storing].cutoff, given);
  list(key, {item(1), item(5), item(6, ItemState::current, 1)}, true);
  give_and_read({9});
  EXPECT_EQ(basis().hospitals[storing].cutoff, Time(5000));
  const RightKey emergency = open_emergency({}, now);
  EXPECT_FALSE(basis().hospitals[storing].is_listed_in_emergency);
  EXPECT_TRUE(basis().hospitals[storing].is_behind && basis().hospitals[storing].as_of == now);
  list(emergency, {}, true);
  EXPECT_TRUE(basis().hospitals[storing].is_listed_in_emergency);
}

TEST_F(ReaderRows, a_grant_that_follows_has_gaps_for_age_and_missing_hospitals) {
  consent_names.push_back(elsewhere);
  give_and_read({}, 1);
  const HospitalBasis followed = basis().hospitals[storing];
  EXPECT_FALSE(followed.cutoff || followed.is_behind || followed.lacks_grant);
  EXPECT_TRUE(basis(now + 1'800'000).hospitals[storing].is_behind);
  EXPECT_TRUE(basis().hospitals[elsewhere].lacks_grant);
}

TEST_F(ReaderRows, the_newest_complete_emergency_decides) {
  const RightKey first = open_emergency({1}, now);
  list(first, {item(1), item(2), item(3)}, true);
  for (const std::uint32_t n : {1U, 2U, 3U}) EXPECT_EQ(case_record(writes, first, htxm(n)).value().is_newer, n > 1);
  fetch(first, {1, 2, 3});
  const RightKey second = open_emergency({1, 3}, now + 1);
  EXPECT_EQ(shown(), "1+ 2+ 3+");
  EXPECT_TRUE(list(second, {item(1)}, true));
  say_lost(second, {});
  EXPECT_EQ(shown(), "1+ 3?") << "the index still names the third, so the hospital cannot hide it";
  prune(writes, now + case_life + 1);
  EXPECT_TRUE(rows_beside(writes, first).empty());
}

TEST_F(ReaderRows, an_emergency_that_a_hospital_never_accepted_ends_with_all_that_did) {
  const RightKey late = open_emergency({1}, now);
  const auto add_at = [&](const char* hospital) {
    Right other = right(late);
    other.key.hospital.name.value = hospital;
    writes.put(reader_rights, other.key, other);
    return other.key;
  };
  const RightKey first = add_at("first"), second = add_at("second"), silent = add_at("silent");
  const Refusal refusal = Refusal::of(Reject::emergency_marks);
  take(late, refusal);
  take(first, refusal);
  EXPECT_EQ(shown(), "1?") << "both may be behind on MED";
  for (const RightKey& key : {first, second}) {
    Right accepted = right(key);
    accepted.listing = Listing{.contact = Contact::complete, .is_shown = true};
    writes.put(reader_rights, key, accepted);
  }
  take(first, refusal);
  EXPECT_EQ(shown(), "1?") << "the first may lie";
  take(second, refusal);
  EXPECT_EQ(shown(), "");
  EXPECT_TRUE(basis().lacks_gone);
  EXPECT_FALSE(right(silent).has_ended);
  take(silent, refusal);
  EXPECT_TRUE(right(silent).has_ended);
}

TEST_F(ReaderRows, refused_marks_mean_a_new_keyslot_unless_another_hospital_still_accepts) {
  const RightKey key = open_emergency({1}, now);
  Right other = right(key);
  EXPECT_FALSE(is_ended_by_new_keyslot(right(key), std::vector{right(key)}));
  take(key, Refusal::of(Reject::emergency_marks));
  EXPECT_TRUE(is_ended_by_new_keyslot(right(key), std::vector{right(key), other}));
  other.listing = Listing{.contact = Contact::complete, .is_shown = true};
  EXPECT_FALSE(is_ended_by_new_keyslot(right(key), std::vector{right(key), other})) << "it may be behind on MED";
}

TEST_F(ReaderRows, marks_and_tags_reach_their_entries_and_survive_a_restore) {
  const RightKey key = give_and_read({1, 2, 3}, 1);
  CatalogueItem marked = item(1);
  marked.outdated.items = {0};
  const std::uint16_t tag = outdated_tag(right(key).subject, to_hex(htxm(2)) + "/0");
  take(key, CataloguePage{.items = {{marked}}, .cursor = {++changes}, .outdated_tags = {{tag}}});
  list(key, {item(1), item(2), item(3)}, true);
  clinical::ChartInput input;
  for (const ReadableRow& one : basis().records) input.sources.push_back(one.source());
  input.json_of = [](std::size_t i) {
    return R"({"resourceType":"Bundle","entry":[{"resource":{"resourceType":"Condition","code":{"text":")" +
           clinical::Texts{"Asthma", "Gout", "Eczema"}[i] + "\"}}}]}";
  };
  EXPECT_EQ(outdated_entries(clinical::chart_of(input), basis()), (std::vector<std::size_t>{0, 1}));
}

TEST_F(ReaderRows, the_marks_of_a_grant_that_does_not_follow_count_until_a_later_right_has_the_update) {
  const auto outdated = [&] {
    clinical::ChartInput input;
    for (const ReadableRow& one : basis().records) input.sources.push_back(one.source());
    input.json_of = [](std::size_t i) {
      return R"({"resourceType":"MedicationStatement","status":"active","medicationCodeableConcept":{"text":"Warfarin"},"dateAsserted":"196)" +
             std::to_string(i) + "\"}";
    };
    return outdated_entries(clinical::chart_of(input), basis());
  };
  CatalogueItem marked = item(1);
  marked.outdated.items = {0, CatalogueItem::released_by_deadline};
  list(give({1}), {marked});
  EXPECT_EQ(outdated(), std::vector<std::size_t>{0});
  list(give({2}), {item(2)});
  EXPECT_TRUE(outdated().empty()) << "another grant has the newest entry of that line";
  list(give({1}), {item(1)});
  const Row row = basis().records.at(0).row;
  EXPECT_TRUE(row.is_released_by_deadline());
  EXPECT_TRUE(std::ranges::none_of(row.covers.items, [](const Cover& one) { return std::ranges::count(one.outdated.items, 0U) > 0; }));
}

TEST_F(ReaderRows, a_withdrawal_keeps_its_whole_title_beside_keywords) {
  CatalogueItem withdrawal = item(2, ItemState::withdrawal, 1);
  withdrawal.keywords.items = {{"ti"}};
  list(give({2}), {withdrawal});
  EXPECT_EQ(basis().records.at(0).row.title.value, "title");
}

// Each record has one entry. Tag 7 stands for warfarin, and tag 8 for metformin.
struct ReaderStops : ReaderRows {
  // Lists the records, of which each has the medicine with that tag.
  void tag(const RightKey& key, const std::map<std::uint32_t, StopTag>& medicines, std::vector<StopTag> stopped, bool restarts = false) {
    CataloguePage page{.is_from_beginning = restarts, .cursor = {++changes}, .stop_tags = StopTags{{}, {std::move(stopped)}}};
    for (const auto& [n, medicine] : medicines) {
      page.items.items.push_back(item(n));
      page.stop_tags->medicines.items.push_back({{n, 1}, 0, medicine});
    }
    take(key, std::move(page));
  }
  static std::string statement(const std::string& name, const std::string& status, const std::string& year) {
    return R"({"resourceType":"MedicationStatement","status":")" + status + R"(","medicationCodeableConcept":{"text":")" + name +
           R"("},"effectiveDateTime":")" + year + R"(","dateAsserted":")" + year + "\"}";
  }
  // Returns the numbers of the records whose entries are marked.
  [[nodiscard]] Numbers marked() const {
    const ChartBasis all = basis();
    clinical::ChartInput input;
    for (const ReadableRow& one : all.records) input.sources.push_back(one.source());
    input.json_of = [&](std::size_t i) { return contents.at(all.records[i].row.key.place.batch); };
    const clinical::Chart chart = clinical::chart_of(input);
    Numbers numbers;
    for (const std::size_t i : outdated_entries(chart, all)) numbers.push_back(all.records[chart.entries[i].source].row.key.place.batch);
    std::ranges::sort(numbers);
    return numbers;
  }

  std::map<std::uint32_t, std::string> contents{{1, statement("Warfarin", "active", "1960")},
                                                {2, statement("Metformin", "active", "1960")},
                                                {3, statement("Warfarin", "stopped", "1962")},
                                                {4, statement("Warfarin", "active", "1964")},
                                                {5, statement("Warfarin", "completed", "1950")}};
};

TEST_F(ReaderStops, a_hidden_stop_marks_another_hospitals_entry) {
  tag(give({1, 2}), {{1, 7}, {2, 8}}, {100});
  const RightKey other = give({}, 0, elsewhere);
  const std::uint64_t before = basis().version;
  tag(other, {}, {101, 102});
  EXPECT_EQ(marked(), Numbers{});
  EXPECT_EQ(basis().version, before) << "fillers are no news";
  tag(other, {}, {7, 101});
  EXPECT_EQ(marked(), Numbers{1});
  EXPECT_GT(basis().version, before);
  tag(other, {}, {101, 102});
  EXPECT_EQ(marked(), Numbers{}) << "the stop was withdrawn";
}

TEST_F(ReaderStops, tags_outlast_an_outage_and_a_restore_but_not_their_right) {
  tag(give({1}), {{1, 7}}, {100});
  const RightKey other = give({}, 0, elsewhere);
  tag(other, {}, {7});
  note_failure(writes, other);
  EXPECT_EQ(marked(), Numbers{1});
  list(other, {});
  EXPECT_EQ(marked(), Numbers{1}) << "a page without tags changes none";
  tag(other, {}, {101}, true);
  EXPECT_EQ(marked(), Numbers{1});
  end_right(writes, other);
  EXPECT_EQ(marked(), Numbers{});
  prune(writes, points.policy.expires);
  EXPECT_FALSE(writes.has_under(Table<RightKey, Byte>{doctor_table::stop_tags}, {}));
}

TEST_F(ReaderStops, a_stop_counts_until_another_right_at_its_hospital_brings_the_next_order) {
  tag(give({1}, 0, elsewhere), {{1, 7}}, {100});
  tag(give({}), {}, {7});
  tag(give({2}), {{2, 8}}, {101});
  EXPECT_EQ(marked(), Numbers{1});
  const RightKey extension = give({4});
  tag(extension, {{4, 7}}, {101});
  EXPECT_EQ(marked(), Numbers{});
  tag(extension, {{4, 7}}, {7});
  EXPECT_EQ(marked(), (Numbers{1, 4})) << "that order was stopped, too";
}

TEST_F(ReaderStops, a_second_consent_for_the_same_order_overrules_no_stop) {
  tag(give({1}), {{1, 7}}, {7});
  tag(give({1}), {{1, 7}}, {100});
  EXPECT_EQ(marked(), Numbers{1});
}

TEST_F(ReaderStops, a_finished_course_gets_no_mark) {
  tag(give({5}), {{5, 7}}, {7});
  EXPECT_EQ(marked(), Numbers{});
}

TEST_F(ReaderStops, the_wallets_mark_is_not_shown_to_a_reader_who_has_the_stop) {
  CatalogueItem first = item(1);
  first.outdated.items = {0};
  list(give({1}, 1, elsewhere), {first});
  EXPECT_EQ(marked(), Numbers{1});
  list(give({3, 4}, 1), {item(3), item(4)});
  EXPECT_EQ(marked(), Numbers{});
}

TEST_F(ReaderStops, the_same_tags_again_read_one_row) {
  for (const std::uint32_t count : {20U, 200U}) {
    StopTags tags{{}, {{7}}};
    for (const std::uint32_t n : up_to(count)) tags.medicines.items.push_back({{n, 1}, 0, n});
    const RightKey key = give(up_to(count));
    take_stop_tags(writes, key, tags, EarlierTags::replaced);
    MemoryTables stored;
    stored.apply(writes);
    const CountingTables counted(stored);
    WriteSet refresh(counted);
    take_stop_tags(refresh, key, tags, EarlierTags::replaced);
    EXPECT_EQ(counted.reads(), 1U);
    EXPECT_TRUE(refresh.writes().empty());
  }
}

TEST_F(ReaderRows, an_empty_grant_shares_nothing_and_has_no_cutoff) {
  give_and_read({1});
  list(give({}, 0, elsewhere), {});
  EXPECT_FALSE(basis().hospitals.at(storing).shares_nothing);
  EXPECT_TRUE(basis().hospitals.at(elsewhere).shares_nothing);
  EXPECT_FALSE(basis().hospitals.at(elsewhere).cutoff);
  EXPECT_EQ(grants_in_force(writes, now), 1U);
  give({2}, 0, elsewhere);
  EXPECT_FALSE(basis().hospitals.at(elsewhere).shares_nothing);
  EXPECT_TRUE(basis().hospitals.at(elsewhere).cutoff);
}

TEST_F(ReaderRows, history_waits_only_under_a_grant_that_follows) {
  take(give({}), CataloguePage{.cursor = {++changes}, .hold_gaps = {true}});
  EXPECT_FALSE(basis().hospitals.at(storing).has_waiting_history);
  const RightKey key = give({}, 1);
  take(key, CataloguePage{.cursor = {++changes}, .hold_gaps = {true}});
  EXPECT_TRUE(basis().hospitals.at(storing).has_waiting_history);
  list(key, {});
  EXPECT_FALSE(basis().hospitals.at(storing).has_waiting_history);
}

TEST_F(ReaderRows, listing_again_is_no_news) {
  const RightKey key = give_and_read({1}, 1);
  const ChartLook look{basis().version, now, true};
  note_look(writes, subject, {UINT64_MAX, now, true});
  list(key, {item(1)}, true);
  EXPECT_FALSE(has_changed_since_look(writes, subject));
  list(key, {item(2)});
  EXPECT_TRUE(has_changed_since_look(writes, subject));
  EXPECT_FALSE(look.is_before(basis().records[0].row.change));
  EXPECT_TRUE(look.is_before(basis().records[1].row.change));
}

TEST_F(ReaderRows, a_page_without_news_reads_one_row_whatever_the_size) {
  for (const std::size_t size : {5U, 50U}) {
    Numbers chosen(size);
    std::iota(chosen.begin(), chosen.end(), 1U);
    const Right listed = right(give_and_read(chosen));
    MemoryTables stored;
    stored.apply(writes);
    const CountingTables counted(stored);
    WriteSet refresh(counted);
    CatalogueResult page = CataloguePage{.cursor = listed.listing.cursor};
    EXPECT_TRUE(is_no_news(listed, page));
    EXPECT_FALSE(take_result(refresh, listed.key, next_query(listed), std::move(page), now));
    EXPECT_EQ(counted.reads(), 1U);
  }
}

TEST_F(ReaderRows, pages_in_any_order_spend_one_use) {
  const Grant held = writes.get(doctor_grants, right(give(up_to(257))).grant.id)->content.grant;
  std::vector<RecordPlace> places = catalogue_grant_of(writes, held)->terms.chosen.items;
  places.push_back({300, 1});
  std::ranges::reverse(places);
  Numbers left;
  for (const RecordPlaces& some : requests_for(writes, held.policy, places)) {
    count_use(writes, must(begin_fetch(writes, self, held, some, hospital_sealing.public_key, now, world.rng)));
    left.push_back(standing_of(writes, held.policy, now).uses_left);
  }
  EXPECT_EQ(left, (Numbers{2, 2, 1}));
}

TEST_F(ReaderRows, a_grant_is_used_up_only_when_no_record_can_be_read) {
  const RightKey key = give({1, 2, 3});
  list(key, {item(1), item(2), item(3, ItemState::gone)}, true);
  const Grant held = writes.get(doctor_grants, right(key).grant.id)->content.grant;
  const auto after_refusal = [&](const Numbers& numbers) {
    RecordPlaces places;
    for (const std::uint32_t n : numbers) places.items.push_back({n, 1});
    EXPECT_TRUE(begin_fetch(writes, self, held, places, hospital_sealing.public_key, now, world.rng));
    refuse_fetch(writes, held.policy.id, Refusal::of(Reject::grant_used_up));
    return standing_of(writes, held.policy, now).state;
  };
  EXPECT_EQ(after_refusal({1, 2}), GrantState::in_force);
  EXPECT_EQ(after_refusal({1}), GrantState::in_force);
  EXPECT_EQ(after_refusal({2}), GrantState::used_up);
}

TEST_F(ReaderRows, the_first_page_writes_as_many_rows_for_ten_times_the_records) {
  for (const std::uint32_t size : {200U, 2000U}) {
    const RightKey key = give(up_to(size));
    EXPECT_TRUE(basis().waiting.is_urgent);
    EXPECT_EQ(next_query(right(key), Extent::page).page_size, first_page);
    list_page(key, 7, clinical::Rank::allergy, size - 1);
    EXPECT_EQ(rows_beside(writes, key).size(), 1U);
    EXPECT_EQ(basis().records.at(0).supplier.value().cost, FetchCost::use);
    EXPECT_EQ(basis().waiting.records, size);
    EXPECT_FALSE(basis().hospitals[storing].is_behind);
  }
}

TEST_F(ReaderRows, a_chosen_record_that_no_page_lists_is_a_gap) {
  list_page(give(up_to(200)), 7, clinical::Rank::allergy, 0);
  const ChartBasis listed = basis();
  EXPECT_EQ(std::ranges::count_if(listed.records, &ReadableRow::is_unconfirmed), 199);
}

TEST_F(ReaderRows, an_unfinished_listing_fetches_only_what_it_has_named) {
  const RightKey key = give({1, 2, 3});
  const auto fetchable = [&] {
    Numbers all;
    for (const ReadableRow& one : basis().records) {
      if (one.supplier) all.push_back(one.row.key.place.batch);
    }
    return all;
  };
  EXPECT_EQ(fetchable(), up_to(3));
  list_page(key, 2, clinical::Rank::allergy, 2);
  EXPECT_EQ(fetchable(), Numbers{2});
  list(key, {item(1), item(3)});
  EXPECT_EQ(fetchable(), up_to(3));
  EXPECT_TRUE(list(key, {item(1)}, true));
  EXPECT_EQ(fetchable(), Numbers{1}) << "the restored hospital may have lost the others";
}

TEST_F(ReaderRows, a_stop_at_another_hospital_keeps_the_warning) {
  const RightKey here = give({}, 1), there = give({}, 1, elsewhere);
  list_page(here, 1, clinical::Rank::current, 500);
  list_page(there, 2, clinical::Rank::allergy, 1, 1);
  fetch(here, {1});
  fetch(there, {2});
  note_failure(writes, there);
  EXPECT_TRUE(basis().waiting.is_urgent);
  list_page(there, 3, clinical::Rank::history, 0);
  EXPECT_TRUE(basis().waiting.is_urgent);
  fetch(there, {3});
  EXPECT_FALSE(basis().waiting.is_urgent);
  EXPECT_EQ(basis().waiting.records, 500U);
}

TEST_F(ReaderRows, a_partly_listed_emergency_overrules_no_earlier_one) {
  const RightKey first = open_emergency({}, now);
  list(first, {item(1), item(2)}, true);
  fetch(first, {1, 2});
  list_page(open_emergency({}, now + 1), 1, clinical::Rank::allergy, 1);
  EXPECT_EQ(shown(), "1+ 2+");
}

TEST_F(ReaderRows, an_idle_round_reads_one_row_however_many_grants_there_are) {
  points.policy.not_before = Time(now.value() - 100);  // Each grant begins a millisecond after the one before.
  std::vector<CatalogueStamp> stamps;
  for (const std::size_t size : {3U, 30U}) {
    while (stamps.size() < size) {
      const RightKey key = give({}, 1);
      EXPECT_EQ(overview_of(writes, now).due.items, std::vector{key});
      take(key, CataloguePage{.stamp = stamps.emplace_back(stamps.size() + 1)});
      Right known = right(key);
      known.is_giver_known = true;
      put_right(writes, known);
    }
    EXPECT_EQ(overview_of(writes, now).grants, size);
    MemoryTables stored;
    stored.apply(writes);
    const CountingTables counted(stored);
    WriteSet round(counted);
    EXPECT_EQ(overview_of(round, now + 1).stamps.items.at(0).second.items, stamps);
    EXPECT_EQ(counted.reads(), 1U);
  }
  stamps.pop_back();
  EXPECT_EQ(changed_rights(writes, storing, stamps, now).size(), 1U);
  const RightsOverview later = overview_of(writes, points.policy.expires);
  EXPECT_TRUE(later.has_expired && later.grants == 0);
}

TEST_F(ReaderRows, a_round_reads_nothing_of_expired_grants) {
  end_right(writes, give_and_read({1}, 1));
  prune(writes, points.policy.expires);
  EXPECT_EQ(progress_of(writes).revoked, 1U);
  const auto rows_read = [&](Byte grants) {
    for (Byte i = 0; i < grants; ++i) writes.put(doctor_grant_histories, GrantId{i}, GrantHistory{});
    MemoryTables stored;
    stored.apply(writes);
    const CountingTables counted(stored);
    WriteSet round(counted);
    EXPECT_EQ(overview_of(round, points.policy.expires).grants, 0U);
    return counted.reads();
  };
  const std::size_t few = rows_read(20);
  EXPECT_EQ(rows_read(200), few);
}

TEST_F(ReaderRows, stamps_date_only_a_right_whose_last_listing_succeeded) {
  const RightKey key = give_and_read({1}, 1);
  writes.put(confirmed_stamps, storing, now + 5);
  EXPECT_EQ(basis().hospitals[storing].as_of, now + 5);
  note_failure(writes, key);
  writes.put(confirmed_stamps, storing, now + 9);
  EXPECT_EQ(basis().hospitals[storing].as_of, now + 5);
}

TEST_F(ReaderRows, a_lost_period_is_news_once_for_the_charts_of_its_hospital) {
  give_and_read({1}, 1);
  LostPeriods lost;
  lost.items.push_back({Time(1), now});
  const std::uint64_t version = basis().version;
  note_lost_periods(writes, Identity{Role::hospital, {"elsewhere"}, 1}, lost);
  EXPECT_TRUE(basis().lost_periods.empty());
  note_lost_periods(writes, storing, lost);
  const std::uint64_t changed = basis().version;
  EXPECT_GT(changed, version);
  note_lost_periods(writes, storing, lost);
  EXPECT_EQ(basis().version, changed);
  EXPECT_EQ(basis().lost_periods.at(storing), lost);
}

TEST_F(ReaderRows, a_chart_follows_whether_its_hospital_has_a_journal) {
  give_and_read({1}, 1);
  note_condition(writes, Identity{Role::hospital, {"elsewhere"}, 1}, {.lacks_journal = true});
  for (const bool lacks_journal : {true, false}) {
    const std::uint64_t before = basis().version;
    note_condition(writes, storing, {.lacks_journal = lacks_journal});
    EXPECT_EQ(basis().version, before) << "Home would list every patient as changed";
    EXPECT_EQ(basis().conditions.size(), 1U);
    EXPECT_EQ(basis().conditions.at(storing).lacks_journal, lacks_journal);
  }
}

TEST_F(ReaderRows, the_doctors_own_hospital_is_named_for_its_journal_only_with_an_own_record) {
  note_condition(writes, add_authorship(writes, self.licence.licence, subject).hospital, {.lacks_journal = true});
  EXPECT_TRUE(basis().conditions.empty());
  add_written(writes, self.licence.licence, subject, htxm(1), {{}, {}, {}, {}, false, RecordPlace{1, 1}}, ItemState::current);
  EXPECT_EQ(basis().conditions.size(), 1U);
}

TEST_F(ReaderRows, a_restored_author_learns_what_came_after_the_backup) {
  ASSERT_TRUE(meet(writes, self, card));
  writes.put(written_records, {subject, htxm(1)}, {{}, {}, {}, {}, false, RecordPlace{1, 1}});
  writes.put(restore_time, Byte{0}, now);
  rebuild_catalogue(writes, self);
  EXPECT_EQ(shown(), "1?");
  EXPECT_EQ(basis().restored, now);
  list(rights_of(writes, subject).at(0).key, {item(1, ItemState::withdrawn), item(2, ItemState::withdrawal, 1), item(3)}, true);
  EXPECT_EQ(shown(), "1w 2 3");
  EXPECT_FALSE(basis().restored);
  EXPECT_EQ(basis().records[2].supplier.value().cost, FetchCost::look);
  const std::vector<Written> written = written_for(writes, subject);
  EXPECT_TRUE(WrittenIndex(written).successor_of(htxm(1))->record.withdraws);
}

TEST_F(ReaderRows, an_own_record_is_missed_although_the_cursor_is_still_good) {
  const RightKey key = add_authorship(writes, self.licence.licence, subject);
  list(key, {}, true);
  add_written(writes, self.licence.licence, subject, htxm(1), {{}, {}, {}, {}, false, RecordPlace{1, 1}}, ItemState::current);
  EXPECT_TRUE(list(key, {}));
  say_lost(key, {htxm(1)});
  EXPECT_EQ(shown(), "1?");
}

TEST_F(ReaderRows, the_tables_and_hospitals_of_an_earlier_release_give_rows) {
  const Policy policy = world.policy({{1, 1}, {1, 2}, {2, 1}});
  writes.put(doctor_grants, policy.id, {{{}, world.grant(policy), {{{"a"}, {"b"}, {"c"}}}}, now});
  FetchedFile erased = file_of(3);
  erased.place = {1, 2};
  writes.put(doctor_grant_histories, policy.id, {1, {}, {}, {{file_of(1), file_of(2), erased}}});
  writes.put(known_statuses, {storing, htxm(1)}, {{terms_of(1), RecordState::withdrawn, {}}, now});
  writes.put(known_statuses, {storing, htxm(2)}, {{terms_of(2), RecordState::current, {}}, now});
  writes.put(known_erasures, {storing, htxm(3)}, Byte{1});
  migrate_older_tables(writes, self, now, world.rng);
  EXPECT_EQ(shown(), "1+w 2+");
  EXPECT_FALSE(writes.has_under(known_statuses, {}));

  const std::vector<Right> rights = rights_of(writes, subject);
  take_statuses(writes, rights[0].key, std::array{StatedStatus{terms_of(1), RecordState::current, {}}}, records_to_confirm(writes, rights));
  EXPECT_EQ(shown(), "1+w 2+?");
  EndedRights ended;
  ended.erased.items = {htxm(2)};
  take_endings(writes, rights, ended);
  EXPECT_EQ(shown(), "1+w");
  ended.revoked.items = {policy_hash(policy)};
  take_endings(writes, rights, ended);
  EXPECT_EQ(shown(), "");
}

}  // namespace
}  // namespace caduceus::roles::agent
