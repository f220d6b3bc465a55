#include "core/roles/doctor/records/case_excerpts.h"

#include "core/crypto/answer.h"
#include "core/roles/doctor/chart/chart_basis.h"
#include "core/roles/doctor/records/catalogue_refresh.h"
#include "test/counting_tables.h"
#include "test/doctor_agent.h"

namespace caduceus::roles::agent {
namespace {

// Record n has the number n.1. The index names record 1 by its title, as release 0.4.0 did, and record 9 by its topic.
struct SilentHospital : DoctorTest {
  using Numbers = std::vector<std::uint32_t>;

  SilentHospital() {
    opened.committed.emplace();
    opened.hospitals.value.emplace().items.push_back(case_hospital(storing, {{}, {}, storing, list_place, token.copy()}));
    opened.entries.items.push_back({{{{"2026-01-02 Genital herpes"}, {"Aciclovir"}}}, htxm(1), storing, {1, 1}, {}});
    opened.entries.items.push_back({{{{"results"}}}, htxm(9), storing, {9, 1}, {}});
    writes.put(doctor_cases, opened.htxu(), opened);
    writes.put(case_keys, key.id, CaseKeys{name.slot});
    add_emergency(writes, opened);
    note_failure(writes, key);
  }

  [[nodiscard]] static Bytes bytes_of(std::uint32_t n) { return encode(n); }
  [[nodiscard]] RecordTerms terms_of(std::uint32_t n) const { return {self.identity(), storing, record_hash({}, bytes_of(n)), now}; }
  [[nodiscard]] TransactionHash htxm(std::uint32_t n) const { return hash_of(terms_of(n)); }
  [[nodiscard]] CatalogueItem item(std::uint32_t n, ItemState state = ItemState::current) const {
    CatalogueItem made{.place = {n, 1}, .state = state};
    if (state != ItemState::gone) made.terms = terms_of(n);
    if (state == ItemState::current) made.keywords.items = {{"2026-01-02 Record " + std::to_string(n)}};
    return made;
  }
  [[nodiscard]] Excerpt excerpt_with(const Numbers& numbers) const {
    Excerpt excerpt;
    for (const std::uint32_t n : numbers) {
      excerpt.page.items.items.push_back(item(n));
      excerpt.records.items.emplace_back(ExcerptRecord{{{}, htxm(n), {}}}).emr.value = bytes_of(n);
    }
    return excerpt;
  }
  ExcerptReply signed_reply(ListedChange listed, Time as_of = now) {
    sign_change(world.ppub, world.hospital.signing, listed.change, world.rng);
    return {std::move(listed.change), as_of};
  }
  ExcerptReply reply(std::uint64_t number, const Excerpt& excerpt, Time as_of = now) {
    return signed_reply(seal_excerpt(name, excerpt_keys(token), number, excerpt, world.rng), as_of);
  }
  ExcerptReply withdrawal(std::uint64_t number) {
    const Bytes32 address = excerpt_address(name.patient, storing, name.slot, excerpt_locator(excerpt_keys(token).key));
    return signed_reply(withdraw_excerpt(storing, number, address));
  }
  [[nodiscard]] Checked<OpenedExcerpt> open(const ExcerptReply& one) const {
    return open_reply(writes, world.ppub, right(), std::array{world.hospital.signing.verification_key()}, one);
  }
  void take(const std::vector<ExcerptReply>& replies) {
    std::vector<OpenedExcerpt> all;
    all.reserve(replies.size());
    for (const ExcerptReply& one : replies) all.push_back(must(open(one)));
    take_excerpt(writes, key, std::move(all), later);
  }
  // Plays the hospital, which has lost no record.
  void list(std::vector<CatalogueItem> items, Time as_of = now) {
    CataloguePage page{.items = {std::move(items)}, .cursor = {++changes}};
    while (take_result(writes, key, next_query(right()), std::exchange(page, CataloguePage{.cursor = {changes}}), as_of)) {
    }
    forget_needless_excerpt(writes, right());
  }

  [[nodiscard]] Right right() const { return writes.get(reader_rights, key).value(); }
  [[nodiscard]] ChartBasis basis() const { return chart_basis(writes, self.hospital(), name.patient, now); }
  // A number is followed by + if the excerpt has its bytes, by c if it is corrected, and by ? if only the index has named it.
  [[nodiscard]] std::string shown() const {
    clinical::Texts all;
    for (const ReadableRow& one : basis().records) {
      const bool has_bytes = excerpt_record(writes, key, one.row.htxm.value()).has_value();
      all.push_back(std::to_string(one.row.key.place.batch) + (has_bytes ? "+" : "") + (one.row.has_ended() ? "c" : "") +
                    (one.row.state ? "" : "?"));
    }
    std::ranges::sort(all);
    return clinical::joined(all, " ");
  }
  [[nodiscard]] clinical::Source source(std::uint32_t n) const {
    const ChartBasis all = basis();
    return std::ranges::find(all.records, std::optional(htxm(n)), [](const ReadableRow& one) { return one.row.htxm; })->source();
  }

  WriteSet writes{tables};
  Time later = now + 60'000;
  Identity storing = world.hospital.signing.identity;
  ExcerptName name{world.patient.signing.identity, storing, {7}};
  SecretKey token{world.rng.bytes<32>()};
  Identity account{Role::patient, {to_hex(Bytes32{3})}, 1};
  EmergencyCase opened = begin_opening(writes, self, name.patient, account, 1, now, world.rng);
  RightKey key = key_of(opened, storing);
  std::uint64_t changes = 0;
};

TEST_F(SilentHospital, the_index_names_no_hidden_record) {
  EXPECT_EQ(source(1).title, "");
  EXPECT_EQ(source(1).keywords, clinical::Texts{});
  EXPECT_EQ(source(9).keywords, clinical::Texts{"results"});
  EXPECT_TRUE(source(9).is_unavailable);
  EXPECT_EQ(case_record(writes, key, htxm(1)).value().entry.keywords.items.size(), 0U);
  list({item(9)});
  EXPECT_EQ(source(1).title, "") << "the hospital omits it";
  EXPECT_TRUE(source(1).is_unconfirmed);
  EXPECT_EQ(source(9).title, "2026-01-02 Record 9");
  EXPECT_EQ(case_record(writes, key, htxm(9)).value().title(), "2026-01-02 Record 9");
}

TEST_F(SilentHospital, an_upgrade_erases_the_words_that_only_the_index_gave) {
  list({item(9)});
  Row row = row_at(writes, key, {1, 1}, now);
  row.title.value = "2026-01-02 Genital herpes";
  row.keywords.items = opened.entries.items[0].keywords.items;
  put_row(writes, row);
  erase_index_words(writes);
  EXPECT_EQ(source(1).title, "");
  EXPECT_EQ(source(1).keywords, clinical::Texts{});
  EXPECT_EQ(source(9).title, "2026-01-02 Record 9");
}

TEST_F(SilentHospital, only_an_outage_needs_an_excerpt) {
  EXPECT_TRUE(needs_excerpt(right()));
  for (const Reject reason : {Reject::hospital_busy, Reject::sup_behind, Reject::emergency_not_committed}) {
    note_failure(writes, key, Refusal::of(reason));
    EXPECT_TRUE(needs_excerpt(right()));
  }
  note_failure(writes, key, Refusal::of(Reject::emergency_marks));
  EXPECT_FALSE(needs_excerpt(right()));
  list({});
  EXPECT_FALSE(needs_excerpt(right()));
}

TEST_F(SilentHospital, a_holder_gets_a_proof_under_the_excerpts_token) {
  const Identity& holder = world.employer.signing.identity;
  take({reply(5, excerpt_with({2}))});
  const AskExcerpt asked = must(ask_excerpt(writes, self, right(), holder, now, world.rng));
  EXPECT_EQ(asked.known, 5U);
  EXPECT_EQ(asked.locator, excerpt_locator(excerpt_keys(token).key));
  EXPECT_EQ(asked.right.request.scope.hospital, holder);
  EXPECT_EQ(asked.right.proof, list_proof(excerpt_keys(token).token, asked.right.request));
}

TEST_F(SilentHospital, its_excerpt_gives_records_until_it_answers) {
  take({reply(5, excerpt_with({1, 2, 3}))});
  EXPECT_EQ(shown(), "1+ 2+ 3+ 9?");
  EXPECT_EQ(source(2).title, "2026-01-02 Record 2");
  EXPECT_EQ(source(2).status, clinical::RecordStatus::current);
  EXPECT_EQ(excerpt_record(writes, key, htxm(2)).value().emr.value, bytes_of(2));
  EXPECT_FALSE(right().listing.is_shown);
  take({{std::nullopt, now + 5}});
  EXPECT_EQ(excerpt_of(writes, key).as_of, now + 5);
  list({item(1), item(2), item(9)}, later);
  EXPECT_EQ(shown(), "1 2 9");
  EXPECT_FALSE(excerpt_of(writes, key).has_content);
}

TEST_F(SilentHospital, a_later_excerpt_replaces_what_an_earlier_one_gave) {
  take({reply(5, excerpt_with({2, 3})), reply(4, excerpt_with({4}))});
  take({reply(6, excerpt_with({3}))});
  EXPECT_EQ(shown(), "1? 3+ 9?");
  take({reply(5, excerpt_with({2, 3}))});
  EXPECT_EQ(shown(), "1? 3+ 9?");
  take({reply(7, excerpt_with({2, 3}))});
  EXPECT_EQ(shown(), "1? 2+ 3+ 9?");
}

TEST_F(SilentHospital, a_withdrawal_beats_an_older_excerpt) {
  take({reply(5, excerpt_with({2}))});
  take({reply(6, excerpt_with({2, 3})), withdrawal(7)});
  take({reply(6, excerpt_with({2, 3}))});
  EXPECT_EQ(shown(), "1? 9?");
  EXPECT_FALSE(excerpt_of(writes, key).has_content);
  EXPECT_TRUE(records_in_excerpt(writes, key).empty());
}

TEST_F(SilentHospital, what_it_has_said_itself_outlasts_an_excerpt) {
  list({item(1), item(2), item(3), item(4), item(9)});
  list({item(3, ItemState::gone), item(4, ItemState::erased)});
  note_failure(writes, key);
  Excerpt excerpt = excerpt_with({3, 4, 5});
  excerpt.page.items.items.push_back(item(2, ItemState::corrected));
  take({reply(5, excerpt, now + 1)});
  EXPECT_EQ(shown(), "1 2c 5+ 9");
}

TEST_F(SilentHospital, an_excerpt_hides_a_listed_record_until_its_erasure_is_undone) {
  list({item(1), item(9)});
  note_failure(writes, key);
  Excerpt excerpt;
  excerpt.page.items.items.push_back({.place = {1, 1}, .terms = terms_of(1), .is_hidden = true});
  const auto is_hidden = [&] { return row_at(writes, key, {1, 1}, now).cover(key.id).is_hidden; };
  take({reply(5, excerpt, now + 1)});
  EXPECT_TRUE(is_hidden());
  take({reply(6, excerpt_with({1}), now + 2)});
  EXPECT_FALSE(is_hidden());
  EXPECT_EQ(shown(), "1+ 9");
}

TEST_F(SilentHospital, an_excerpt_from_before_its_answer_adds_no_record) {
  list({item(1), item(9)}, now + 1);
  note_failure(writes, key);
  take({reply(5, excerpt_with({1, 2}))});
  EXPECT_EQ(shown(), "1+ 9");
}

TEST_F(SilentHospital, its_catalogue_takes_back_the_marks_of_a_full_excerpt) {
  list({item(1), item(9)});
  note_failure(writes, key);
  Excerpt excerpt = excerpt_with({1});
  excerpt.page.items.items[0].outdated.items = {0};
  excerpt.left_out = 1;
  take({reply(5, excerpt, now + 1)});
  const auto marks = [&] { return row_at(writes, key, {1, 1}, now).cover(key.id).outdated.items.size(); };
  EXPECT_EQ(marks(), 1U);
  EXPECT_EQ(excerpt_of(writes, key).left_out, 1U);
  EXPECT_EQ(next_query(right()).cursor, CatalogueCursor{});
  list({item(1), item(9)}, later);
  EXPECT_EQ(marks(), 0U);
  EXPECT_EQ(shown(), "1 9");
}

TEST_F(SilentHospital, an_excerpt_brings_its_stop_tags_and_its_gap) {
  Excerpt excerpt = excerpt_with({2, 3});
  excerpt.page.stop_tags = StopTags{{{{{2, 1}, 0, 7}, {{3, 1}, 4, 8}}}, {{8, 100}}};
  excerpt.page.unreadable = 2;
  excerpt.left_out = 1;
  take({reply(5, excerpt)});
  EXPECT_EQ(basis().stopped, (std::set<StoppedEntry>{{storing, {3, 1}, 4}}));
  EXPECT_EQ(excerpt_of(writes, key).left_out, 3U);
  CataloguePage page{.cursor = {++changes}, .stop_tags = StopTags{excerpt.page.stop_tags->medicines, {{100}}}};
  EXPECT_TRUE(take_result(writes, key, next_query(right()), std::move(page), later));
  EXPECT_TRUE(basis().stopped.empty()) << "the hospital's own answer replaces them";
}

TEST_F(SilentHospital, an_emergency_has_the_tags_of_an_erased_stop) {
  using Tags = std::map<Bytes32, std::vector<std::uint16_t>>;
  Excerpt excerpt = excerpt_with({2});
  excerpt.page.outdated_tags.items = {3, 7};
  take({reply(5, excerpt)});
  EXPECT_EQ(basis().outdated_tags, (Tags{{Bytes32{}, {3, 7}}}));
  CataloguePage page{.cursor = {++changes}};
  page.outdated_tags.items = {7};
  static_cast<void>(take_result(writes, key, next_query(right()), std::move(page), later));
  EXPECT_EQ(basis().outdated_tags, (Tags{{Bytes32{}, {7}}})) << "the hospital's own answer replaces them";
}

TEST_F(SilentHospital, a_record_that_is_not_as_signed_counts_as_left_out) {
  Excerpt excerpt = excerpt_with({2, 3});
  excerpt.records.items[0].emr.value.push_back(0);
  take({reply(5, excerpt)});
  EXPECT_EQ(shown(), "1? 3+ 9?");
  EXPECT_EQ(excerpt_of(writes, key).left_out, 1U);
}

TEST_F(SilentHospital, a_change_needs_its_signature_and_this_patients_address) {
  ExcerptReply altered = reply(5, excerpt_with({2}));
  ++altered.change->number;
  EXPECT_EQ(open(altered).error(), Reject::signature_invalid);
  EXPECT_EQ(open(signed_reply(withdraw_excerpt(storing, 6, {1}))).error(), Reject::excerpt_unknown);
}

TEST_F(SilentHospital, a_holders_refusal_hides_its_records_until_it_answers) {
  list({item(1), item(9)});
  note_failure(writes, key);
  take({reply(5, excerpt_with({1, 2}), now + 1)});
  EXPECT_FALSE(take_holders_refusal(writes, key, Refusal::of(Reject::excerpt_unknown)));
  EXPECT_EQ(shown(), "1+ 2+ 9");
  EXPECT_TRUE(take_holders_refusal(writes, key, Refusal::of(Reject::card_cancelled)));
  EXPECT_EQ(shown(), "");
  EXPECT_TRUE(records_in_excerpt(writes, key).empty());
  EXPECT_FALSE(needs_excerpt(right()));
  list({item(2)}, later);
  EXPECT_EQ(shown(), "1 2 9");
}

TEST_F(SilentHospital, a_bar_ends_the_right_and_its_excerpt) {
  take({reply(5, excerpt_with({2}))});
  EXPECT_FALSE(take_result(writes, key, next_query(right()), Refusal::of(Reject::emergency_barred), now));
  forget_needless_excerpt(writes, right());
  EXPECT_TRUE(right().has_ended);
  EXPECT_TRUE(progress_of(writes).has_stale_copies);
  EXPECT_EQ(shown(), "");
  EXPECT_TRUE(records_in_excerpt(writes, key).empty());
}

TEST_F(SilentHospital, its_excerpt_ends_with_the_case) {
  take({reply(5, excerpt_with({2}))});
  expire_cases(writes, opened.until() + 1);
  EXPECT_TRUE(records_in_excerpt(writes, key).empty());
  EXPECT_EQ(excerpt_of(writes, key).number, 0U);
  EXPECT_FALSE(writes.get(case_keys, key.id));
}

TEST_F(SilentHospital, an_excerpt_costs_in_proportion_to_its_records_and_an_unchanged_one_nothing) {
  const auto reads_for = [&](std::uint32_t records, bool is_changed) {
    Numbers numbers;
    for (std::uint32_t n = 10; n < 10 + records; ++n) numbers.push_back(n);
    const auto replies = [&](bool has_change) {
      std::vector<OpenedExcerpt> one(1);
      one[0].as_of = later;
      if (has_change) one[0] = {5, excerpt_with(numbers), now};
      return one;
    };
    const PendingTables before(writes);
    WriteSet first(before);
    if (!is_changed) take_excerpt(first, key, replies(true), later);
    const PendingTables pending(first);
    const CountingTables counted(pending);
    WriteSet measured(counted);
    take_excerpt(measured, key, replies(is_changed), later);
    return counted.reads();
  };
  EXPECT_LE(reads_for(200, true), 10 * reads_for(20, true));
  EXPECT_EQ(reads_for(200, false), reads_for(20, false));
}

TEST_F(SilentHospital, an_open_emergency_reads_an_added_hospital) {
  const VaultKey vault(world.rng.bytes<32>());
  const Identity added{Role::hospital, {"added"}, 1}, other{Role::hospital, {"other"}, 1};
  const ByteArray<16> id = hospital_entry_id(vault, added);
  CaseKeys keys{name.slot};
  keys.awaited.items.push_back({added, id, entry_key(vault, id)});
  keys.awaited.items.push_back({other, id});
  writes.put(case_keys, key.id, keys);
  const SealedEntry sealed = seal_entry(vault, {3}, id, 1, {{}, {}, added, list_place, token.copy()}, world.rng);
  for (const Identity& hospital : {added, other, added, other}) add_awaited(writes, opened.htxu(), hospital, sealed);

  EXPECT_EQ(rights_of_case(writes, opened).size(), 2U);
  const auto listed =
      std::get<EmergencyRight>(must(show_right(writes, self, writes.get(reader_rights, key_of(opened, added)).value(), now, world.rng)));
  EXPECT_EQ(listed.proof, list_proof(token, listed.request));
  EXPECT_EQ(writes.get(doctor_cases, opened.htxu()).value().linked().size(), 2U);
  EXPECT_EQ(writes.get(case_keys, key.id).value().unreadable.items, std::vector{other}) << "a colleague has only the id";
}

}  // namespace
}  // namespace caduceus::roles::agent
