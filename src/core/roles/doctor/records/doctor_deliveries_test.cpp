// What a doctor's agent remembers of records that it signed: over refusals, other slots, and what release 0.1.0 left.
#include "core/roles/doctor/records/doctor_deliveries.h"

#include "core/roles/doctor/chart/chart_basis.h"
#include "core/roles/doctor/records/catalogue_refresh.h"
#include "core/roles/doctor/records/doctor_restore.h"
#include "core/roles/doctor/records/patient_names.h"
#include "test/doctor_agent.h"

namespace caduceus::roles {
namespace {

constexpr SlotRules delivery_rules{.net = {7}, .epoch_length = 10'000, .run = 1};

struct DoctorWritten : DoctorTest {
  const Identity& patient = world.patient.signing.identity;
  const SecretKey agent = SecretKey({5});
  SlotLedger ledger{delivery_rules, world.licence.licence.device};

  ReservedSlot slot() {
    for (int turn = 0; turn < 2; ++turn) {
      auto taken = must(step([&](WriteSet& writes) { return reserve_slot(writes, ledger, now, now); }));
      if (taken) return *std::move(taken);
      ledger.persisted(*view().get(doctor_slots, Byte{0}));
    }
    ADD_FAILURE() << "no slot";
    std::abort();
  }
  RecordDraft draft(std::string_view text) {
    RecordDraft made = draft_record([&](const Bytes32& salt) { return record_hash(salt, as_bytes(text)); }, world.rng);
    made.title.value = text;
    made.media_type.value = "text/plain";
    made.file.value = "f";
    return made;
  }
  [[nodiscard]] Bytes32 digest(std::string_view text) const { return record_hash(digest_salt(agent, patient).expose(), as_bytes(text)); }
  PendingDelivery write(const std::vector<std::string_view>& texts, const std::vector<RecordNote>& notes = {},
                        const std::optional<EmergencyRoute>& route = {}) {
    std::vector<RecordDraft> drafts;
    std::vector<Bytes32> digests;
    for (const std::string_view text : texts) {
      drafts.push_back(draft(text));
      digests.push_back(digest(text));
    }
    ReservedSlot taken = slot();
    return step([&](WriteSet& writes) {
      PendingDelivery made = sign_delivery(writes, self, patient, std::move(drafts), std::move(taken), now, world.rng, notes, route);
      remember_signed(writes, self, made, digests);
      return made;
    });
  }
  void change(const auto& what) {
    step([&](WriteSet& writes) {
      what(writes);
      return true;
    });
  }
};

TEST_F(DoctorWritten, bytes_are_known_from_the_signature_on_and_have_a_place_once_delivered) {
  const PendingDelivery made = write({"one", "two"});
  const auto hashes = record_hashes(self.hospital(), made.deliver.group.group);
  EXPECT_EQ(view().get(written_digests, digest("two")), hashes[1]);
  EXPECT_FALSE(written_for(view(), patient).front().record.place);
  change([&](WriteSet& writes) { remember_delivered(writes, self, made, {4, 2}); });
  const auto all = written_for(view(), patient);
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[1].record.place, (RecordPlace{4, 2}));
  EXPECT_EQ(all[1].record.title.value, "two");
  EXPECT_EQ(all[1].htxm, hashes[1]);
  EXPECT_TRUE(pending_deliveries(view()).empty());
  EXPECT_TRUE(written_for(view(), self.identity()).empty());
}

TEST_F(DoctorWritten, a_digest_is_of_one_patient_and_one_agent) {
  EXPECT_NE(digest_salt(agent, patient).expose(), digest_salt(agent, self.identity()).expose());
  EXPECT_NE(digest_salt(agent, patient).expose(), digest_salt(SecretKey({6}), patient).expose());
}

TEST_F(DoctorWritten, what_is_refused_for_good_can_be_written_again) {
  const PendingDelivery made = write({"one"});
  change([&](WriteSet& writes) {
    writes.put(patient_names, patient, {"Ann Lee"});
    forget_refused(writes, self, made);
  });
  EXPECT_FALSE(view().get(written_digests, digest("one")));
  EXPECT_FALSE(view().get(patient_names, patient)) << "it came with what is not in the chart";
  EXPECT_TRUE(written_for(view(), patient).empty());
  EXPECT_TRUE(pending_deliveries(view()).empty());
}

TEST_F(DoctorWritten, a_name_stays_while_other_records_have_it) {
  const PendingDelivery first = write({"one"}), second = write({"two"});
  change([&](WriteSet& writes) {
    writes.put(patient_names, patient, {"Ann Lee"});
    remember_delivered(writes, self, first, {1, 1});
    forget_refused(writes, self, second);
  });
  EXPECT_EQ(view().get(patient_names, patient)->value, "Ann Lee");
}

TEST_F(DoctorWritten, a_correction_is_found_by_what_it_replaces) {
  const PendingDelivery first = write({"one"});
  const TransactionHash wrong = record_hashes(self.hospital(), first.deliver.group.group)[0];
  const PendingDelivery second = write({"better"}, {{{}, wrong, false}});
  ASSERT_TRUE(second.deliver.notes.value);
  const auto all = written_for(view(), patient);
  const WrittenIndex index(all);
  const Written* const successor = index.successor_of(wrong);
  ASSERT_NE(successor, nullptr);
  EXPECT_EQ(successor->record.title.value, "better");
  EXPECT_EQ(index.successor_of(successor->htxm), nullptr);
  EXPECT_EQ(index.with_digest(digest("one"))->htxm, wrong);
}

TEST_F(DoctorWritten, the_bytes_of_a_withdrawn_record_can_be_written_again) {
  const TransactionHash wrong = record_hashes(self.hospital(), write({"one"}).deliver.group.group)[0];
  write({"withdrawn"}, {{{}, wrong, true}});
  const auto all = written_for(view(), patient);
  const WrittenIndex index(all);
  EXPECT_EQ(index.with_digest(digest("one")), nullptr);
  EXPECT_EQ(index.find(wrong)->record.title.value, "one");
}

// A hospital was down for longer than a slot can be used.
TEST_F(DoctorWritten, signs_again_under_another_slot_and_the_records_stay_the_same) {
  const PendingDelivery before = write({"one", "two"});
  ReservedSlot fresh = slot();
  const PendingDelivery after = step([&](WriteSet& writes) { return sign_again(writes, self, before, std::move(fresh), world.rng); });
  EXPECT_NE(after.deliver.group.group.slot, before.deliver.group.group.slot);
  EXPECT_EQ(record_hashes(self.hospital(), after.deliver.group.group), record_hashes(self.hospital(), before.deliver.group.group));
  med::SignatureVerifier verifier({7}, world.parameters, 16);
  const std::array groups{after.deliver.group};
  EXPECT_TRUE(verifier.invalid_groups(self.hospital(), groups, world.rng).empty());
  ASSERT_EQ(pending_deliveries(view()).size(), 1U);
  EXPECT_EQ(encode(pending_deliveries(view())[0]), encode(after));
}

TEST_F(DoctorWritten, a_record_that_goes_to_another_hospital_is_remembered_once) {
  const Identity first{Role::hospital, {"east"}, 1}, second{Role::hospital, {"west"}, 1};
  PendingDelivery before = write({"one"}, {}, EmergencyRoute{first});
  change([&](WriteSet& writes) { note_unanswered(writes, before, true); });
  EXPECT_TRUE(pending_deliveries(view()).at(0).route.value().is_unanswered);

  ReservedSlot fresh = slot();
  const PendingDelivery after =
      step([&](WriteSet& writes) { return reroute(writes, self, before, EmergencyRoute{second}, std::move(fresh), world.rng); });
  EXPECT_NE(after.deliver.group.group.slot, before.deliver.group.group.slot);
  med::SignatureVerifier verifier({7}, world.parameters, 16);
  const std::array groups{after.deliver.group};
  EXPECT_TRUE(verifier.invalid_groups(second, groups, world.rng).empty());
  ASSERT_EQ(pending_deliveries(view()).size(), 1U);
  EXPECT_EQ(encode(pending_deliveries(view())[0].route), encode(std::optional(EmergencyRoute{second})));
  const auto all = written_for(view(), patient);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].htxm, record_hashes(second, after.deliver.group.group).at(0));
  EXPECT_EQ(all[0].record.hospital(self.hospital()), second);
  EXPECT_EQ(view().get(written_digests, digest("one")), all[0].htxm);
}

TEST_F(DoctorWritten, a_record_at_another_hospital_stays_in_its_authors_chart_without_a_card) {
  const Identity storing{Role::hospital, {"east"}, 1};
  const PendingDelivery made = write({"one"}, {}, EmergencyRoute{storing});
  change([&](WriteSet& writes) { remember_delivered(writes, self, made, {4, 1}); });
  EXPECT_TRUE(view().get(unpublished_outside, {storing, made.hashes(self).at(0)}));
  const agent::RightKey key{patient, storing, author_right_id(patient, self.identity())};
  EXPECT_FALSE(agent::next_query(view().get(agent::reader_rights, key).value(), agent::Extent::everything).shown);

  change([&](WriteSet& writes) {
    writes.erase(agent::reader_rights, key);
    writes.erase(agent::reader_rows, {patient, storing, {4, 1}});
    rebuild_catalogue(writes, self);
  });
  const agent::ChartBasis basis = agent::chart_basis(view(), self.hospital(), patient, now);
  ASSERT_EQ(basis.records.size(), 1U);
  EXPECT_TRUE(basis.records[0].is_own);
  EXPECT_EQ(basis.records[0].source().name, "east:4.1");
}

// Its bytes end with the drafts.
TEST_F(DoctorWritten, a_delivery_that_release_0_1_0_kept_is_read) {
  const PendingDelivery made = write({"one"}, {{}});
  EXPECT_FALSE(made.deliver.notes.value) << "an empty note is none";
  Bytes old = encode(made.deliver);
  const Bytes drafts = encode(made.drafts);
  old.insert(old.end(), drafts.begin(), drafts.end());
  EXPECT_EQ(encode(made), old);
  EXPECT_EQ(must(decode<PendingDelivery>(old)).drafts.items.size(), 1U);
  const PendingDelivery noted = write({"two"}, {{{{{"asthma"}}}, {}, false}});
  EXPECT_EQ(must(decode<PendingDelivery>(encode(noted))).deliver.notes, noted.deliver.notes);
}

TEST_F(DoctorWritten, a_refusal_says_what_becomes_of_the_delivery) {
  const auto meaning = [](Reject reason) { return meaning_of(Refusal::of(reason)); };
  EXPECT_EQ(meaning(Reject::hospital_busy), RefusedDelivery::waits);
  EXPECT_EQ(meaning(Reject::doctor_revoked), RefusedDelivery::waits);
  EXPECT_EQ(meaning(Reject::upload_unknown), RefusedDelivery::wants_bytes);
  EXPECT_EQ(meaning(Reject::slot_epoch), RefusedDelivery::wants_signature);
  EXPECT_EQ(meaning(Reject::licence_expired), RefusedDelivery::wants_signature);
  EXPECT_EQ(meaning(Reject::visit_unknown), RefusedDelivery::is_over);
  EXPECT_EQ(meaning(Reject::note_records), RefusedDelivery::is_over);
}

}  // namespace
}  // namespace caduceus::roles
