#include "core/roles/emergency/index_entries.h"
#include "core/roles/patient/emergency/index_conflicts.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/emergency/retired_vaults.h"
#include "core/roles/patient/patient_devices.h"
#include "core/roles/patient/patient_letters.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/patient_records.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct IndexTest : PatientTest {
  NetworkId net{1};
  AggregateKey key = extract_aggregate_key(world.secrets.aggregate, {Role::patient_med, {std::string(64, 'a')}, 1});
  MedAccount account{net, key};
  Template scan;
  void SetUp() override {
    world.rng.fill(scan.value.expose());
    scan.usable.fill(0xff);
  }
  // Her records, anchored on MED.
  void take_anchored() {
    take_all();
    for (std::uint32_t i = 1; i <= 3; ++i) anchor({1, i});
  }
  void anchor(const RecordPlace& place) {
    change([&](WriteSet& one) { seen_on_med(one, {hospital_id, place}, OnMed{{1}, Height(4), true}); });
  }
  StoreKeyslot begin_enrolment() {
    return must(step([&](WriteSet& one) { return enrol_biometrics(one, self, {&scan, 1}, {hospital_id, hospital_id}, world.rng); }));
  }
  StoreKeyslot enrol() {
    const StoreKeyslot slot = begin_enrolment();
    change([](WriteSet& one) { slot_is_held(one); });
    return slot;
  }
  // As a doctor opens it.
  VaultKey open(const Keyslot& slot) {
    std::vector<SecretKey> extracted;
    extracted.push_back(must(reproduce(scan, slot.helpers.items.front())));
    return must(open_keyslot(slot, extracted));
  }
  // What the calls from this number on say.
  std::vector<med::IndexOperation> operations(std::uint64_t first) {
    std::vector<med::IndexOperation> all;
    for (const med::SignedCall& one : calls_to_submit(view())) {
      if (one.call.number >= first) all.push_back(must(decode<med::IndexOperation>(one.call.input.value)));
    }
    return all;
  }
  void are_final(std::uint64_t next) {
    change([&](WriteSet& one) { calls_are_final(one, next); });
  }
  Checked<void> add(std::uint64_t next, std::size_t most = 16) {
    const clinical::Topics topics = clinical::topics_named({"problems", "allergies"});
    std::vector<RecordToIndex> records;
    for (HeldRecord& one : records_to_index(view())) records.push_back({std::move(one), topics});
    return step([&](WriteSet& one) { return add_calls(one, account, next, records, most, world.rng); });
  }
};

TEST_F(IndexTest, who_has_her_eye_finds_every_entry) {
  visit();
  take_anchored();
  const Keyslot slot = enrol().keyslot;
  EXPECT_TRUE(caduceus::verify(world.ppub, world.patient.signing.verification_key(), slot));
  ASSERT_TRUE(add(5));
  const auto submitted = calls_to_submit(view());
  ASSERT_EQ(submitted.size(), 4U);
  EXPECT_EQ(submitted.front().call.number, 5U);
  const auto first = must(decode<med::IndexOperation>(submitted[0].call.input.value));
  EXPECT_EQ(std::get<med::SetSlot>(first).slot, keyslot_hash(slot));
  EXPECT_EQ(std::get<med::SetSlot>(first).holders.items, std::vector{hospital_id});

  const VaultKey vault = open(slot);
  for (std::uint32_t n = 0; n < 3; ++n) {
    const auto operation = must(decode<med::IndexOperation>(submitted[n + 1].call.input.value));
    const SealedEntry& sealed = std::get<med::PutEntry>(operation).entry;
    EXPECT_EQ(sealed.id, entry_id(vault, n));
    const IndexEntry entry = must(open_entry(vault, account.index_key(), sealed));
    EXPECT_EQ(entry.htxm, hash_of(notice({1, n + 1}).terms));
    EXPECT_EQ(entry.keywords.items, (std::vector<Text<1, 64>>{{"allergies"}, {"problems"}})) << "an entry has only topics";
    const auto factors = must(factors_of(view(), hospital_id, {&entry.place, 1}));
    EXPECT_EQ(entry.token.expose(), emergency_token(factors.front(), keyslot_hash(slot)).expose());
  }
}

TEST_F(IndexTest, a_device_whose_calls_lost_adopts_the_other_devices_entries) {
  visit();
  take_anchored();
  enrol();
  WriteSet other = view();
  const std::array last{RecordToIndex{records_to_index(other).back(), {}}};
  ASSERT_TRUE(add_calls(other, account, 0, last, 16, world.rng));
  const auto winner = must(decode<med::IndexOperation>(calls_to_submit(other).back().call.input.value));
  const SealedEntry stored = std::get<med::PutEntry>(winner).entry;
  ASSERT_TRUE(add(0));
  const med::IndexOperation loser = operations(1).front();
  EXPECT_FALSE(is_overtaken(winner, true, stored));
  EXPECT_FALSE(is_overtaken(loser, false, std::nullopt));
  EXPECT_TRUE(is_overtaken(loser, true, stored));
  EXPECT_TRUE(is_overtaken(loser, false, stored));

  change([](WriteSet& one) { undo_calls(one, 1); });
  are_final(2);
  EXPECT_EQ(view().get(next_entry, only), 0U);
  change([&](WriteSet& one) { take_compared(one, account, std::array{0U}, std::array{std::optional(stored)}); });
  EXPECT_TRUE(view().get(indexed_records, last.front().record.htxm()));
  EXPECT_EQ(records_to_index(view()).size(), 2U);
  EXPECT_TRUE(records_to_write_anew(view()).empty());
  EXPECT_TRUE(calls_to_submit(view()).empty());
}

// Or an index would be full by its bytes, and could not be written anew beside the old entries.
TEST_F(IndexTest, there_is_room_for_as_many_entries_as_there_may_be) {
  visit();
  take_anchored();
  const VaultKey vault = open(enrol().keyslot);
  std::vector<RecordToIndex> records;
  for (HeldRecord& one : records_to_index(view())) records.push_back({std::move(one), clinical::all_topics});
  ASSERT_TRUE(step([&](WriteSet& one) { return add_calls(one, account, 0, records, 16, world.rng); }));
  const SealedEntry entry = std::get<med::PutEntry>(operations(1).at(0)).entry;
  EXPECT_LE(encode(entry).size() * med::IndexLimits::entries, med::IndexLimits::bytes);
  EXPECT_EQ(must(open_entry(vault, account.index_key(), entry)).keywords.items.size(), clinical::topic_keys.size());
}

TEST_F(IndexTest, calls_wait_their_turn_and_are_done_when_a_final_block_has_them) {
  visit();
  take_anchored();
  EXPECT_EQ(add(0).error(), Reject::keyslot_unknown);
  enrol();
  ASSERT_TRUE(add(0, 2));
  EXPECT_EQ(calls_to_submit(view()).size(), 2U);
  EXPECT_EQ(records_to_index(view()).size(), 2U);
  change([](WriteSet& one) { calls_are_final(one, 1); });
  EXPECT_TRUE(vault_of(view())->is_on_med);
  ASSERT_TRUE(add(1, 16));
  EXPECT_EQ(calls_to_submit(view()).back().call.number, 3U);
  change([](WriteSet& one) { calls_are_final(one, 4); });
  EXPECT_TRUE(calls_to_submit(view()).empty());
  EXPECT_TRUE(view().get(indexed_records, hash_of(notice({1, 3}).terms))->is_on_med);
}

// Whoever opened her index once has its vault key; the slot itself stays with hospitals that held it.
TEST_F(IndexTest, enrolling_again_locks_the_index_under_another_key) {
  visit();
  take_anchored();
  const VaultKey before = open(enrol().keyslot);
  ASSERT_TRUE(add(0));
  are_final(4);

  const Keyslot slot = begin_enrolment().keyslot;
  const VaultKey vault = open(slot);
  EXPECT_NE(vault.expose(), before.expose());
  EXPECT_FALSE(is_slot_due(view())) << "what the old one opens is all there is yet";
  EXPECT_TRUE(entries_to_delete(view()).empty());
  ASSERT_TRUE(add(4));
  const auto written = operations(4);
  ASSERT_EQ(written.size(), 3U);
  for (std::uint32_t n = 0; n < 3; ++n) {
    const SealedEntry& sealed = std::get<med::PutEntry>(written[n]).entry;
    EXPECT_EQ(sealed.id, entry_id(vault, n));
    EXPECT_FALSE(open_entry(before, account.index_key(), sealed));
  }
  EXPECT_FALSE(is_slot_due(view()));
  are_final(7);
  EXPECT_TRUE(is_slot_due(view()));

  change([](WriteSet& one) { slot_is_held(one); });
  EXPECT_FALSE(is_slot_due(view()));
  ASSERT_TRUE(add(7));
  EXPECT_TRUE(entries_to_delete(view()).empty()) << "another device may still overtake the slot";
  const auto old = entries_to_delete(view(), 3);
  ASSERT_EQ(old.size(), 3U);
  change([&](WriteSet& one) { delete_entry(one, account, 7, old.front(), world.rng); });
  EXPECT_EQ(entries_to_delete(view(), 3).size(), 2U);
  const auto after = operations(7);
  ASSERT_EQ(after.size(), 2U);
  EXPECT_EQ(std::get<med::SetSlot>(after[0]).slot, keyslot_hash(slot));
  EXPECT_EQ(std::get<med::DeleteEntry>(after[1]).id, old.front());
  std::vector<EntryId> ids{entry_id(before, 0), entry_id(before, 1), entry_id(before, 2)};
  std::ranges::sort(ids);
  EXPECT_EQ(old, ids);
}

// A hospital tells her of what it likes: what no doctor signed gets into no block.
TEST_F(IndexTest, a_record_that_med_does_not_have_stays_out_of_the_index) {
  visit();
  take_all();
  enrol();
  change([&](WriteSet& one) { seen_on_med(one, {hospital_id, {1, 1}}, OnMed{{1}, Height(4), false}); });
  EXPECT_TRUE(records_to_index(view()).empty());
  anchor({1, 2});
  ASSERT_EQ(records_to_index(view()).size(), 1U);
  EXPECT_EQ(records_to_index(view()).front().name(), (RecordName{hospital_id, {1, 2}}));
}

// What release 0.1.0 stored of an entry.
struct EntryBefore {
  std::uint32_t n = 0;
  std::uint64_t call = 0;
  bool is_on_med = false;
  static auto fields(auto& self, auto visit) { return visit(self.n, self.call, self.is_on_med); }
};

struct UpkeepTest : IndexTest {
  VaultKey vault;
  // Her three records are in her index, and final there.
  void SetUp() override {
    IndexTest::SetUp();
    visit();
    take_anchored();
    vault = open(enrol().keyslot);
    ASSERT_TRUE(add(0));
    are_final(4);
  }
  TransactionHash htxm(std::uint32_t record) { return hash_of(notice({1, record}).terms); }
  void note(std::uint32_t record, const RecordNote& said) {
    change([&](WriteSet& one) { one.put(record_notes, htxm(record), said); });
  }
  void write_anew(std::uint64_t next, std::size_t most) {
    std::vector<RecordToIndex> records;
    for (HeldRecord& one : records_to_write_anew(view())) records.push_back({std::move(one), clinical::summary_topics, 2});
    ASSERT_TRUE(step([&](WriteSet& one) { return add_calls(one, account, next, records, most, world.rng); }));
  }
  std::vector<EntryId> entries_that_go() {
    change(leave_out_replaced);
    return entries_to_delete(view());
  }
};

TEST_F(UpkeepTest, a_wallet_of_release_0_1_0_moves_by_itself) {
  constexpr Table<TransactionHash, EntryBefore> before{patient_table::indexed_records};
  change([&](WriteSet& one) {
    for (std::uint32_t i = 1; i <= 3; ++i) one.put(before, htxm(i), EntryBefore{i - 1, i, true});
  });
  EXPECT_TRUE(hospitals_to_tell(view()).empty());
  EXPECT_EQ(records_to_write_anew(view()).size(), 3U);
  write_anew(4, 2);
  EXPECT_EQ(records_to_write_anew(view()).size(), 1U);
  EXPECT_EQ(count_outside_index(view()), 0U) << "the form before is on MED";
  are_final(6);
  write_anew(6, 2);
  EXPECT_TRUE(records_to_write_anew(view()).empty());
  EXPECT_TRUE(hospitals_to_tell(view()).empty()) << "one is not final";

  const auto written = std::get<med::PutEntry>(operations(6).at(0)).entry;
  EXPECT_EQ(written.version, 2U);
  const IndexEntry entry = must(open_entry(vault, account.index_key(), written));
  EXPECT_EQ(written.id, entry_id(vault, entry.place.index - 1));
  const auto factors = must(factors_of(view(), hospital_id, {&entry.place, 1}));
  EXPECT_EQ(entry.token.expose(), emergency_token(factors.front(), vault_of(view())->slot.hash()).expose());

  are_final(7);
  EXPECT_EQ(hospitals_to_tell(view()), std::vector{hospital_id});
  EXPECT_FALSE(has_retired_tokens(view(), hospital_id));
  change([&](WriteSet& one) { tokens_are_retired(one, hospital_id); });
  EXPECT_TRUE(hospitals_to_tell(view()).empty());
  EXPECT_TRUE(has_retired_tokens(view(), hospital_id));
}

// Earlier wallets wrote such entries for hospitals of release 0.1.0.
TEST_F(UpkeepTest, a_stored_entry_with_an_old_token_is_written_anew) {
  change([&](WriteSet& one) {
    IndexedRecord entry = one.get(indexed_records, htxm(1)).value();
    entry.form.value = EntryForm{false, false};
    one.put(indexed_records, htxm(1), entry);
  });
  EXPECT_TRUE(hospitals_to_tell(view()).empty());
  EXPECT_EQ(records_to_write_anew(view()).size(), 1U);
}

TEST_F(UpkeepTest, keywords_that_come_late_change_no_entry) {
  note(2, {{{{"Penicillin allergy"}}}, {}, false});
  EXPECT_TRUE(records_to_write_anew(view()).empty());
}

TEST_F(UpkeepTest, corrected_withdrawn_and_erased_records_leave_the_index) {
  EXPECT_TRUE(entries_that_go().empty());
  note(2, {{}, htxm(1), false});
  EXPECT_EQ(entries_that_go(), std::vector{entry_id(vault, 0)});
  EXPECT_TRUE(records_to_index(view()).empty());
  EXPECT_EQ(count_outside_index(view()), 0U);

  note(3, {{}, htxm(2), true});
  std::vector<EntryId> all{entry_id(vault, 0), entry_id(vault, 1), entry_id(vault, 2)};
  std::ranges::sort(all);
  EXPECT_EQ(entries_that_go(), all) << "what withdraws another says nothing else";
}

TEST_F(UpkeepTest, ARecordUnderANewLinkIsOutsideTheIndexUntilItsEntryIsFinal) {
  RecordNotice moved = notice({1, 1});
  moved.place = {2, 1};
  ASSERT_TRUE(read(world.hospital, hospital, moved));
  EXPECT_EQ(count_outside_index(view()), 1U) << "even before MED is reached";
  change([&](WriteSet& one) { settle_hospital_entry(one, account, 4, hospital_id, std::nullopt, world.rng); });
  EXPECT_EQ(count_outside_index(view()), 1U);
  write_anew(4, 16);
  EXPECT_EQ(count_outside_index(view()), 1U);
  are_final(6);
  EXPECT_EQ(count_outside_index(view()), 0U);
}

TEST_F(UpkeepTest, AHospitalsEntryIsWrittenOnceEvenByARecoveredWallet) {
  const auto settle = [&](std::uint64_t next, const std::optional<SealedEntry>& stored) {
    change([&](WriteSet& one) { settle_hospital_entry(one, account, next, hospital_id, stored, world.rng); });
  };
  ASSERT_EQ(hospital_entries_due(view()), std::vector{hospital_id});
  settle(4, std::nullopt);
  const SealedEntry sealed = std::get<med::PutEntry>(operations(4).at(0)).entry;
  EXPECT_EQ(sealed.id, hospital_entry_id(vault, hospital_id));
  change([&](WriteSet& one) { one.erase(hospital_entries, hospital_id); });  // a backup has the call, and not this table
  EXPECT_TRUE(hospital_entries_due(view()).empty());

  are_final(5);
  ASSERT_EQ(hospital_entries_due(view()), std::vector{hospital_id});
  settle(5, sealed);
  EXPECT_TRUE(calls_to_submit(view()).empty());
  EXPECT_TRUE(hospital_entries_due(view()).empty());

  change([&](WriteSet& one) { choose_exclusion(one, hospital_id, subject_of(hospital_id), true, Sharing::now); });
  ASSERT_EQ(hospital_entries_due(view()), std::vector{hospital_id});
  settle(5, sealed);
  EXPECT_EQ(std::get<med::DeleteEntry>(operations(5).at(0)).id, sealed.id);
  EXPECT_EQ(entries_that_go().size(), 3U);
}

TEST_F(UpkeepTest, AnExcludedRecordLeavesTheIndexWithItsCorrection) {
  note(2, {{}, htxm(1), false});
  change([&](WriteSet& one) { choose_exclusion(one, hospital_id, htxm(1), true, Sharing::now); });
  EXPECT_EQ(excluded_records(view()), (std::set{htxm(1), htxm(2)}));
  EXPECT_EQ(entries_that_go().size(), 2U);
  EXPECT_EQ(count_outside_index(view()), 0U);
  change([&](WriteSet& one) { choose_exclusion(one, hospital_id, htxm(1), false, Time(0)); });
  EXPECT_GT(exclusions_to_tell(view(), hospital_id).at(0).time, Sharing::now) << "whatever the clock says";
  EXPECT_EQ(records_to_index(view()).at(0).htxm(), htxm(2));
}

TEST_F(UpkeepTest, AHospitalReportsExclusionsOnlyOfItsOwnRecords) {
  const auto report = [&](const Identity& from, Time time) {
    History page;
    page.exclusions.items = {{htxm(1), true, time}};
    change([&](WriteSet& one) { take_history(one, from, {}, page, Sharing::now); });
    return excluded_records(view()).size();
  };
  EXPECT_EQ(report(world.employer.signing.identity, Sharing::now), 0U);
  EXPECT_EQ(report(hospital_id, Time(UINT64_MAX)), 0U);
  EXPECT_EQ(report(hospital_id, Sharing::now), 1U);
}

TEST_F(UpkeepTest, TheCursorStopsBeforeTheFirstRecordThatIsMissed) {
  History page;
  page.records.items = {{{1, 1}, htxm(1)}, {{1, 2}, htxm(2), true}, {{1, 3}, htxm(3)}, {{2, 1}, {7}}};
  EXPECT_EQ(missed_records(view(), hospital_id, page), (std::vector<TransactionHash>{htxm(2), {7}})) << "a note, and a record";
  change([&](WriteSet& one) { take_history(one, hospital_id, {}, page, Sharing::now); });
  EXPECT_EQ(cursor_at(view(), hospital_id).after, (RecordPlace{1, 1}));
}

TEST_F(UpkeepTest, an_erased_record_leaves_the_index) {
  const auto receipt = sign_erasure(world.ppub, world.hospital.signing, htxm(3), Sharing::now, "on her wish", world.rng);
  ASSERT_EQ(read(world.hospital, hospital, receipt), LetterOutcome::erasure);
  EXPECT_EQ(entries_that_go(), std::vector{entry_id(vault, 2)});
}

// Nothing leaves the index by a record that no doctor signed, nor by another hospital's.
TEST_F(UpkeepTest, a_correction_counts_once_med_has_it_and_among_one_hospitals_records) {
  RecordNotice later = notice({2, 1}, 1);
  later.terms.written = later.terms.written + 1;
  ASSERT_EQ(take(later), true);
  change([&](WriteSet& one) { one.put(record_notes, hash_of(later.terms), RecordNote{{}, htxm(1), false}); });
  EXPECT_TRUE(is_replaced(view(), htxm(1)));
  EXPECT_FALSE(is_replaced(view(), htxm(2)));
  EXPECT_TRUE(entries_that_go().empty());
  anchor({2, 1});
  EXPECT_EQ(entries_that_go().size(), 1U);

  const TransactionHash others{9};
  change([&](WriteSet& one) {
    one.put(records_by_hash, others, RecordName{world.employer.signing.identity, {1, 1}});
    one.put(record_notes, others, RecordNote{{}, htxm(2), false});
  });
  EXPECT_FALSE(is_replaced(view(), htxm(2)));
  EXPECT_EQ(entries_that_go().size(), 1U);
}

// Readings that were made before she enrolled again, and before the upgrade, stay hers (R20).
TEST_F(UpkeepTest, readings_by_tokens_of_every_slot_are_found) {
  const RecordPlace place{1, 2};
  const SecretKey first = emergency_token(must(factors_of(view(), hospital_id, {&place, 1})).front(), vault_of(view())->slot.hash());
  const SecretKey oldest = emergency_token(must(factors_of(view(), hospital_id, {&place, 1})).front());
  enrol();
  ASSERT_TRUE(add(4));
  EXPECT_EQ(tokens_of(view(), all_token_slots(view())).size(), 3U * 3);
  for (const SecretKey* token : {&first, &oldest}) {
    EmergencyTerms terms{EmergencyKind::read, doctor_id, world.employer.signing.identity, {}, {}, 5, Sharing::now};
    terms.marks.items = {emergency_mark(*token, doctor_id, terms.ts3)};
    EXPECT_EQ(look({{hash_of(terms), {{Height(3), Sharing::now}, terms}}}), 1U);
    EXPECT_EQ(view().get(found_emergencies, hash_of(terms))->records.items, (std::vector{RecordName{hospital_id, place}}));
  }
}

TEST_F(IndexTest, a_scan_of_too_few_bits_is_refused) {
  scan.usable.fill(0);
  EXPECT_EQ(step([&](WriteSet& one) { return enrol_biometrics(one, self, {&scan, 1}, {hospital_id}, world.rng); }).error(),
            Reject::template_unusable);
}

TEST_F(IndexTest, a_holder_that_has_gone_is_replaced_and_the_keyslot_is_due_again) {
  visit();
  enrol();
  const Identity other{Role::hospital, {"other"}, 1};
  change([&](WriteSet& one) { replace_holder(one, other, hospital_id); });
  EXPECT_TRUE(vault_of(view())->is_held) << "that one held nothing";
  change([&](WriteSet& one) { replace_holder(one, hospital_id, other); });
  EXPECT_EQ(vault_of(view())->holders.items, std::vector{other});
  EXPECT_FALSE(vault_of(view())->is_held);
}

TEST_F(IndexTest, an_index_is_full_sooner_until_it_is_extended) {
  const std::size_t room = room_in_index(view(), {});
  ASSERT_LT(room, med::IndexLimits::entries);
  change([&](WriteSet& one) {
    for (std::uint32_t n = 0; n < room; ++n) one.put(indexed_records, world.rng.bytes<32>(), IndexedRecord{n, 0, true, {}});
  });
  EXPECT_EQ(room_in_index(view(), {room, false}), 0U);
  EXPECT_EQ(room_in_index(view(), {room, true}), med::IndexLimits::extended_entries - med::IndexLimits::entries);
}

TEST_F(IndexTest, an_extended_index_gets_several_entries_in_a_call_and_a_lost_call_makes_all_due_again) {
  account.is_extended = true;
  visit();
  take_anchored();
  enrol();
  ASSERT_TRUE(add(0));
  ASSERT_EQ(calls_to_submit(view()).size(), 2U);
  EXPECT_EQ(operations_in(calls_to_submit(view()).back().call).size(), 3U);
  change([](WriteSet& one) { undo_calls(one, 1); });
  EXPECT_EQ(records_to_index(view()).size(), 3U);
  ASSERT_TRUE(add(0));
  are_final(1);
  EXPECT_EQ(count_outside_index(view()), 3U);
  are_final(2);
  EXPECT_EQ(count_outside_index(view()), 0U);

  std::vector<EntryId> ids(med::IndexLimits::operations + 2);
  for (EntryId& id : ids) id = world.rng.bytes<16>();
  change([&](WriteSet& one) { delete_entries(one, account, 2, ids, world.rng); });
  EXPECT_EQ(calls_to_submit(view()).size(), 2U);
  change([](WriteSet& one) { undo_calls(one, 2); });
  EXPECT_EQ(entries_to_delete(view()).size(), ids.size());
}

// Runs the wallet's calls through MED's contract.
struct IndexOnMed final : med::StorageView {
  std::map<Bytes, Bytes> values;
  bool has_extension = true;
  std::uint64_t next = 0;

  [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
    const auto found = values.find(Bytes(key.begin(), key.end()));
    return found == values.end() || found->second.empty() ? std::nullopt : std::optional(found->second);
  }
  [[nodiscard]] bool is_extended() const override { return has_extension; }
  void run(const Call& call) {
    EXPECT_EQ(call.number, next++);
    for (const med::StorageChange& one : must(med::run_emr_index(*this, call))) values[one.key] = one.value;
  }
};

struct CardChangeTest : IndexTest {
  IndexOnMed chain;
  threshold::Locks locks;
  std::map<Bytes32, VaultKey> vault_keys;  // by H(slot)

  void SetUp() override {
    account.is_extended = true;
    visit();
    take_all(80);
    for (std::uint32_t i = 1; i <= 80; ++i) anchor({1, i});
    renew();
    mine();
  }
  void renew() {
    change([&](WriteSet& one) {
      draw_card(one, self.identity(), G1::generator(), locks, Sharing::now, world.rng);
      ASSERT_TRUE(enrol_locks(one, self, G1::generator(), locks, {hospital_id}, Sharing::now, world.rng));
      ASSERT_TRUE(is_slot_due(one));
      slot_is_held(one);
      std::vector<RecordToIndex> page;
      for (HeldRecord& record : records_to_index(one)) page.push_back({std::move(record), {}});
      page.resize(first_index_page);
      ASSERT_TRUE(add_slot_calls(one, account, chain.next, page, std::array{StoredHospitalEntry{hospital_id, {}}}, world.rng));
      vault_keys.emplace(vault_of(one)->slot.hash(), vault_of(one)->key.copy());
    });
  }
  void mine() {
    for (const med::SignedCall& one : calls_to_submit(view())) chain.run(one.call);
    are_final(chain.next);
  }
  std::optional<SealedEntry> stored(const EntryId& id) {
    const auto bytes = chain.get(med::index_entry_key(key.identity.name.value, id));
    return bytes ? std::optional(must(decode<SealedEntry>(*bytes))) : std::nullopt;
  }
  Bytes32 named() { return must(decode<med::IndexRecord>(chain.get(med::index_record_key(key.identity.name.value)).value())).slot->slot; }
  void forget_entries() {
    change([](WriteSet& one) {
      for (const HeldRecord& record : records_of(one)) one.erase(indexed_records, record.htxm());
      one.put(next_entry, only, std::uint32_t{40});
    });
  }
};

TEST_F(CardChangeTest, a_card_works_after_every_prefix_of_two_renewals) {
  for (const bool is_extended : {true, false}) {
    account.is_extended = chain.has_extension = is_extended;
    renew();
    EXPECT_EQ(calls_to_submit(view()).size(), is_extended ? 3U : 16U);
    renew();
    EXPECT_EQ(setup_of(view()).choices.least_card, 0U);
    EXPECT_TRUE(entries_to_delete(view()).empty());
    for (const med::SignedCall& one : calls_to_submit(view())) {
      chain.run(one.call);
      const VaultKey& vault = vault_keys.at(named());
      const IndexEntry entry = must(open_entry(vault, account.index_key(), stored(hospital_entry_id(vault, hospital_id)).value()));
      EXPECT_EQ(entry.token.expose(), list_token(at_hospital->factors(), named()).expose());
      EXPECT_TRUE(stored(entry_id(vault, 0)));
    }
    are_final(chain.next);
    EXPECT_EQ(named(), vault_of(view())->slot.hash());
    EXPECT_FALSE(entries_to_delete(view()).empty());
  }
}

TEST_F(CardChangeTest, a_new_card_waits_for_its_hand_over_and_an_overtaken_change_is_due_again) {
  change(note_handed_over);
  const std::uint32_t before = own_card(view()).value().number;
  renew();
  EXPECT_GT(own_card(view()).value().number, before);
  EXPECT_TRUE(is_card_waiting(view()));
  change(note_handed_over);
  EXPECT_TRUE(is_handed_over(view()));
  EXPECT_FALSE(is_card_waiting(view()));
  change([&](WriteSet& one) { undo_calls(one, chain.next); });
  EXPECT_FALSE(is_handed_over(view()));
  EXPECT_FALSE(vault_of(view())->call);
  EXPECT_EQ(hospital_entries_due(view()), std::vector{hospital_id});
}

TEST_F(CardChangeTest, with_a_second_device_every_pool_has_to_have_the_calls) {
  change([](WriteSet& one) { one.put(devices, DeviceId{1}, Device{}); });
  EXPECT_FALSE(is_change_assured(view(), 3, 1, 4));
  EXPECT_TRUE(is_change_assured(view(), 17, 2, 4));
  change([](WriteSet& one) { one.put(devices, DeviceId{2}, Device{}); });
  EXPECT_FALSE(is_change_assured(view(), 3, 3, 4));
  EXPECT_FALSE(is_change_assured(view(), 17, 4, 4)) << "no pool takes the last call yet";
  EXPECT_TRUE(is_change_assured(view(), 16, 4, 4));
}

TEST_F(CardChangeTest, a_full_index_gives_up_its_worst_entry_and_has_room_for_a_new_card) {
  const IndexSize full{room_in_index(view(), {0, true}), true};
  EXPECT_EQ(room_in_index(view(), full), 0U);
  std::vector<HeldRecord> ranked = indexable_records(view());
  std::rotate(ranked.begin(), ranked.end() - 1, ranked.end());  // the newest record is an allergy
  change([&](WriteSet& one) { keep_best(one, ranked, full); });
  EXPECT_EQ(entries_to_delete(view()), std::vector{entry_id(vault_keys.at(named()), 63)});
  EXPECT_EQ(records_to_index(view()).at(0).htxm(), ranked.front().htxm());
  EXPECT_EQ(count_outside_index(view()), 1U);

  change([&](WriteSet& one) { begin_vault(one, VaultKey(), {}, {hospital_id}); });
  EXPECT_EQ(room_in_index(view(), full), first_index_page);
  EXPECT_EQ(shortage_in_index(view(), full), 0U);
  EXPECT_EQ(shortage_in_index(view(), {med::IndexLimits::extended_entries, true}), 1U);
}

TEST_F(CardChangeTest, entries_that_a_backup_lacks_are_adopted_in_pages) {
  forget_entries();
  std::size_t pages = 0;
  for (bool has_found = true; has_found; ++pages) {
    const std::vector<std::uint32_t> numbers = entries_to_compare(view(), 16, 16);
    std::vector<std::optional<SealedEntry>> entries;
    for (const std::uint32_t n : numbers) entries.push_back(stored(entry_id(vault_keys.at(named()), n)));
    change([&](WriteSet& one) { has_found = take_compared(one, account, numbers, entries); });
  }
  EXPECT_EQ(pages, 5U);
  EXPECT_EQ(records_to_index(view()).size(), 16U);
  EXPECT_TRUE(records_to_write_anew(view()).empty());
}

TEST_F(CardChangeTest, entries_that_a_backup_lacks_are_deleted_after_a_change) {
  forget_entries();
  change([](WriteSet& one) { retire_vault(one, {first_index_page + 1, true}); });
  renew();
  mine();
  EXPECT_EQ(std::ranges::count_if(entries_to_delete(view()), [&](const EntryId& id) { return stored(id).has_value(); }), 65);
}

TEST_F(CardChangeTest, a_device_that_lost_the_old_entries_finds_them_by_the_retired_key) {
  const auto sweep_and_forget = [&] {
    change([](WriteSet& one) { sweep_retired_vaults(one, {130, true}); });
    const std::vector<EntryId> ids = entries_to_delete(view());
    for (const EntryId& id : ids) change([&](WriteSet& one) { one.erase(old_entries, id); });
    return std::ranges::count_if(ids, [&](const EntryId& id) { return stored(id).has_value(); });
  };
  change([](WriteSet& one) { retire_vault(one, {65, true}); });
  EXPECT_EQ(sweep_and_forget(), 0) << "this vault is still in use";
  renew();
  mine();
  EXPECT_EQ(sweep_and_forget(), 65);
  EXPECT_EQ(sweep_and_forget(), 65) << "from the key alone";
  EXPECT_EQ(sweep_and_forget(), 0);
  EXPECT_FALSE(view().has_under(retired_vaults, {}));
}

}  // namespace
}  // namespace caduceus::roles::patient
