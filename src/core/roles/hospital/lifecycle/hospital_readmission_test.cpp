#include "core/roles/hospital/lifecycle/hospital_readmission.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/mail/notices.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/all_records.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct readmission : testing::Test, HospitalTables {
  // A wallet that visits: keys, and what it begins.
  struct Visitor {
    const IdentityKeys& keys;
    SealingKey sealing;
    Initiator side;
  };
  Visitor visitor(const IdentityKeys& keys) {
    return {keys, SealingKey::random(keys.signing.identity, rng),
            must(Initiator::begin(keys.signing.verification_key(), hospital.signing.verification_key(), rng))};
  }
  Meet meet_of(const Visitor& who) {
    return {make_card(ppub, who.keys.signing, who.sealing, hospital.signing.identity, rng), who.side.hello()};
  }
  Readmit order(const Identity& who, const Identity& before) { return {who, before, {"passport shown"}}; }
  void order_now(const Readmit& given) {
    ASSERT_TRUE(check_readmission(read(), given));
    const UploadedRecord notice{rng.bytes<32>(), rng.bytes<32>(), 300};
    step([&](WriteSet& writes) { order_readmission(writes, hospital.signing.identity, given, notice, now); });
  }
  Checked<Reply> hello(const Visitor& who, Time at = now) {
    const Meet said = meet_of(who);
    const auto is_new = is_next_meeting(read(), said, at);
    if (!is_new) return reject(is_new.error());
    std::optional<Responder> fresh;
    if (*is_new) fresh = must(Responder::answer(ppub, hospital, who.keys.signing.verification_key(), said.hello, rng));
    Checked<Reply> reply = reject(Reject::too_long);
    step([&](WriteSet& writes) { reply = take_meeting(writes, said, std::move(fresh)); });
    return reply;
  }
  Checked<void> confirm(Visitor& who, const Reply& reply, Time at = now) {
    const Confirm said = must(who.side.receive(ppub, who.keys, reply, rng));
    for (Visit& visit : must(visits_to_confirm(read(), who.keys.signing.identity))) {
      const auto ack = visit.agreement.receive(ppub, said);
      if (!ack) continue;
      const auto kept = keep(std::move(visit), at);
      return kept ? who.side.receive(*ack) : kept;
    }
    return reject(Reject::agreement_mac);
  }
  Checked<void> keep(Visit visit, Time at = now) {
    const auto records = records_to_move(read(), visit, at);
    auto factors = new_factors(visit.agreement.factors(), next_batch(read(), visit.card.patient.identity), records.size());
    WriteSet writes(tables);
    const auto kept = keep_visit(writes, hospital.signing.identity, std::move(visit), records, std::move(factors), at);
    if (kept) tables.apply(writes);
    return kept;
  }
  [[nodiscard]] std::vector<RecordList::Record> records_of(const Identity& who) const {
    std::vector<RecordList::Record> found = all_records_in(read());
    std::erase_if(found, [&](const RecordList::Record& one) { return one.patient != who; });
    return found;
  }
  // Gives the patient's records to these keys, which may have the same name.
  void move_to(const IdentityKeys& keys) {
    order_now(order(keys.signing.identity, self));
    Visitor anew = visitor(keys);
    ASSERT_TRUE(confirm(anew, must(hello(anew))));
  }
  // Returns what the audit log shows for a record number of the patient's first name.
  [[nodiscard]] AuditedRecord audited(const RecordPlace& place) const {
    AuditedRecords records;
    records.items.push_back({place});
    describe_records(read(), self, records);
    return records.items.front();
  }

  const Identity self = patient.signing.identity;
};

TEST_F(readmission, is_of_patients_who_were_here) {
  EXPECT_EQ(check_readmission(read(), order(doctor.signing.identity, self)).error(), Reject::readmission);
  EXPECT_EQ(check_readmission(read(), order(self, doctor.signing.identity)).error(), Reject::readmission);
  EXPECT_EQ(check_readmission(read(), order(self, {Role::patient, {"never-here"}, 1})).error(), Reject::readmission);
  EXPECT_TRUE(check_readmission(read(), order(self, self)));
}

TEST_F(readmission, lets_one_visit_take_the_place_of_the_pinned_one) {
  deliver(3, 0);
  deliver(2, 1);
  const TransactionHash erased = *read().get(records_by_place, {self, {1, 2}});
  EXPECT_FALSE(was_moved(read(), employer.signing.identity, *read().get(held_records, erased)));
  step([&](WriteSet& writes) { record_erasure(writes, sign_erasure(ppub, hospital.signing, erased, now, "order", rng)); });
  Visitor again = visitor(patient);
  EXPECT_EQ(hello(again).error(), Reject::agreement_pinned);

  order_now(order(self, self));
  EXPECT_TRUE(is_ordered(read(), order(self, self), now));
  EXPECT_TRUE(awaits_new_visit(read(), self, now));
  const Reply reply = must(hello(again));
  EXPECT_EQ(must(hello(again)), reply);
  // Until she confirms it, the pinned agreement holds.
  EXPECT_EQ(must(active_visit_of(read(), self)).agreement.reply(), hospital_side.reply());
  ASSERT_TRUE(confirm(again, reply));
  EXPECT_EQ(must(active_visit_of(read(), self)).agreement.reply(), reply);
  EXPECT_FALSE(awaits_new_visit(read(), self, now));

  // Five records and the notice are one batch, which she can open.
  const auto records = records_of(self);
  ASSERT_EQ(records.size(), 6U);
  const auto factors = must(encryption_factors(again.side.factors(), 4, 6));
  for (std::uint32_t i = 0; i < 6; ++i) {
    EXPECT_EQ(records[i].place, (RecordPlace{4, i + 1}));
    const HeldRecord held = *read().get(held_records, records[i].htxm);
    EXPECT_EQ(hash_of(held.terms), records[i].htxm);
    EXPECT_EQ(held.batch_size, 6U);
    EXPECT_TRUE(was_moved(read(), employer.signing.identity, held));
    if (!held.is_erased) {
      EXPECT_EQ(held.factor.expose().encode(), factors[i].expose().encode());
    }
  }
  EXPECT_TRUE(records[1].is_erased);
  EXPECT_EQ(record_at(read(), self, {1, 1}).error(), Reject::record_unknown);
  EXPECT_EQ(counts_of(read()).patients, 1U);
  EXPECT_EQ(counts_of(read()).unpublished, 5U);

  // R7 holds again.
  EXPECT_EQ(hello(visitor(patient)).error(), Reject::agreement_pinned);
  EXPECT_EQ(next_batch(read(), self), 5U);
}

TEST_F(readmission, ends_what_was_granted) {
  deliver(7, 0);
  const Policy granted = policy({{1, 1}});
  const PolicyKey key{self, policy_hash(granted)};
  GrantMemory used;
  used.used = 1;
  step([&](WriteSet& writes) { writes.put(grant_memories, key, used); });
  order_now(order(self, self));
  EXPECT_FALSE(read().get(grant_memories, key)->revoked);
  Visitor again = visitor(patient);
  ASSERT_TRUE(confirm(again, must(hello(again))));
  EXPECT_TRUE(read().get(grant_memories, key)->revoked);
}

TEST_F(readmission, ends_after_a_week) {
  order_now(order(self, self));
  Visitor again = visitor(patient);
  const Time late = now + readmission_life;
  EXPECT_EQ(hello(again, late).error(), Reject::agreement_pinned);
  const Reply reply = must(hello(again));
  EXPECT_EQ(confirm(again, reply, late).error(), Reject::agreement_pinned);
  EXPECT_EQ(must(active_visit_of(read(), self)).agreement.reply(), hospital_side.reply());
}

TEST_F(readmission, gives_a_new_identity_the_records_of_the_old_one) {
  deliver(3, 0);
  const IdentityKeys renamed = enrol({Role::patient, {"n3w"}, 1});
  const Identity& now_named = renamed.signing.identity;
  Visitor anew = visitor(renamed);
  ASSERT_TRUE(confirm(anew, must(hello(anew))));
  EXPECT_TRUE(records_of(now_named).empty());

  // She has visited already: her wallet shows itself once more.
  order_now(order(now_named, self));
  EXPECT_TRUE(hello(anew));
  ASSERT_TRUE(keep(must(active_visit_of(read(), now_named))));
  EXPECT_EQ(records_of(now_named).size(), 4U);
  // Who she was keeps the notice: somebody whose records were given to another learns of it.
  const auto left = records_of(self);
  ASSERT_EQ(left.size(), 1U);
  EXPECT_EQ(left[0].doctor.name.value, "desk");
  EXPECT_TRUE(active_visit_of(read(), self));
  std::map<Identity, std::size_t> told;
  read().for_each_under(notices, {}, [&](std::uint64_t /*number*/, const Notice& one) {
    ++told[one.patient];
    return true;
  });
  EXPECT_EQ(told[self], 1U);
  EXPECT_EQ(told[now_named], 3U + 4U);  // Three that had waited for whom she was, and all of them anew.

  // What a doctor writes by the old card comes with the next order, and the notices are not doubled.
  deliver(1, 1);
  order_now(order(now_named, self));
  ASSERT_TRUE(keep(must(active_visit_of(read(), now_named))));
  EXPECT_EQ(records_of(now_named).size(), 4U + 2U);
  EXPECT_EQ(records_of(self).size(), 2U);
}

TEST_F(readmission, titles_outlast_every_move) {
  deliver(2, 0);
  const TransactionHash erased = *read().get(records_by_place, {self, {1, 2}});
  move_to(patient);
  EXPECT_EQ(audited({1, 1}).title.value, "title");
  move_to(enrol({Role::patient, {"n3w"}, 1}));
  for (const RecordPlace& place : {RecordPlace{1, 1}, RecordPlace{3, 1}}) EXPECT_EQ(audited(place).title.value, "title");
  step([&](WriteSet& writes) { record_erasure(writes, sign_erasure(ppub, hospital.signing, erased, now, "order", rng)); });
  EXPECT_TRUE(audited({1, 2}).is_erased);
  EXPECT_EQ(audited({1, 2}).title.value, "");
}

TEST_F(readmission, an_unidentified_read_is_not_exported_until_the_migration_has_found_its_record) {
  deliver(2, 0);
  const TransactionHash plain = *read().get(records_by_place, {self, {1, 1}}), secret = *read().get(records_by_place, {self, {1, 2}});
  step([&](WriteSet& writes) { AccessLog(writes).add(self, SentToPatient{{plain, {1, 1}}}, now); });
  move_to(enrol({Role::patient, {"n3w"}, 1}));
  step([&](WriteSet& writes) { writes.erase(former_places, {self, {1, 1}}); });  // as releases before 0.3.0 left it
  EXPECT_EQ(audited({1, 1}).title.value, "");
  step([&](WriteSet& writes) {
    place_hold(writes, secret, writes.get(held_records, secret).value(), {.hold = {.mark = {.is_confidential = true}}});
  });
  for (const RecordPlace& place : {RecordPlace{1, 1}, RecordPlace{1, 2}}) EXPECT_EQ(audited(place).title.value, confidential_title);
  step([&](WriteSet& writes) { EXPECT_TRUE(recover_former_places(writes, {}).empty()); });
  EXPECT_EQ(audited({1, 1}).title.value, "title");
}

TEST_F(readmission, takes_no_name_out_of_its_file) {
  move_to(enrol({Role::patient, {"n3w"}, 1}));
  EXPECT_EQ(check_readmission(read(), order(self, self)).error(), Reject::name_replaced);
}

TEST_F(readmission, does_not_lose_a_record_that_comes_while_it_computes) {
  const IdentityKeys renamed = enrol({Role::patient, {"n3w"}, 1});
  Visitor anew = visitor(renamed);
  ASSERT_TRUE(confirm(anew, must(hello(anew))));
  deliver(1, 0);
  order_now(order(renamed.signing.identity, self));
  Visit visit = must(active_visit_of(read(), renamed.signing.identity));
  const auto records = records_to_move(read(), visit, now);
  auto factors = new_factors(visit.agreement.factors(), 1, records.size());
  deliver(1, 1);
  WriteSet writes(tables);
  EXPECT_EQ(keep_visit(writes, hospital.signing.identity, std::move(visit), records, std::move(factors), now).error(),
            Reject::hospital_busy);
  EXPECT_TRUE(writes.writes().empty());
}

TEST_F(readmission, of_more_records_than_a_batch_has_goes_on_in_the_next) {
  const auto factors = new_factors(patient_side.factors(), 3, most_records_in_batch + 2);
  ASSERT_EQ(factors.size(), most_records_in_batch + 2);
  const auto next = must(encryption_factors(patient_side.factors(), 4, 2));
  EXPECT_EQ(factors.back().expose().encode(), next.back().expose().encode());
}

TEST_F(readmission, says_in_both_languages_who_is_who) {
  const std::string text = readmission_notice(hospital.signing.identity, order({Role::patient, {"n3w"}, 1}, self));
  for (const char* part : {"patient:n3w#1", "patient:p4t13nt#1", "hospital:st-mary#1", "passport shown", "服务台"}) {
    EXPECT_NE(text.find(part), std::string::npos) << part;
  }
}

TEST_F(readmission, that_she_orders_herself_yields_to_the_desk_and_is_given_once) {
  const IdentityKeys renamed = enrol({Role::patient, {"n3w"}, 1});
  const Readmit own{renamed.signing.identity, self, {std::string(own_order)}}, thiefs{{Role::patient, {"th13f"}, 1}, self, own.reason};
  EXPECT_TRUE(check_own_order(read(), own, now));
  EXPECT_FALSE(check_own_order(read(), {self, self, own.reason}, now)) << "under the same name";
  EXPECT_FALSE(check_own_order(read(), order(own.patient, self), now)) << "with a reason like the desk's";
  order_now(order(own.patient, self));
  EXPECT_FALSE(check_own_order(read(), thiefs, now + 3'600'000));
  Visitor anew = visitor(renamed);
  ASSERT_TRUE(confirm(anew, must(hello(anew))));
  EXPECT_EQ(read().get(replaced_patients, self), own.patient);
  EXPECT_FALSE(check_own_order(read(), thiefs, now + 3'600'000));
  EXPECT_TRUE(check_own_order(read(), own, now + 3'600'000));
}

// The hospital takes over records of one that closes.
struct inheritance : readmission {
  HandedRecord handed(const Identity& whose) {
    return {whose, {doctor.signing.identity, {Role::hospital, {"closed"}, 1}, rng.bytes<32>(), now}, {"old"}, {"text/plain"}, {}, {}};
  }
  Checked<void> take(const HandedRecord& record, const Bytes32& hash) {
    WriteSet writes(tables);
    const auto taken = inherit(writes, hospital.signing.identity, record, {rng.bytes<32>(), hash, 100});
    EXPECT_EQ(writes.writes().empty(), !taken);
    tables.apply(writes);
    return taken;
  }
  Checked<void> take(const HandedRecord& record) { return take(record, record.terms.record); }
};

TEST_F(inheritance, is_of_a_patients_record_of_another_hospital_with_its_own_bytes) {
  HandedRecord record = handed(self);
  EXPECT_EQ(take(record, {1}).error(), Reject::record_hash);
  EXPECT_EQ(take(handed(doctor.signing.identity)).error(), Reject::delivery_records);
  record.proof.value = {1};
  EXPECT_EQ(take(record).error(), Reject::delivery_records);
  record = handed(self);
  record.terms.hospital = hospital.signing.identity;
  EXPECT_EQ(take(record).error(), Reject::delivery_records);
  EXPECT_FALSE(has_inherited(read(), record));
}

TEST_F(inheritance, waits_until_its_patient_visits) {
  deliver(2, 0);
  const IdentityKeys stranger = enrol({Role::patient, {"n3w"}, 1});
  const HandedRecord hers = handed(self), his = handed(stranger.signing.identity);
  ASSERT_TRUE(take(hers) && take(his));
  EXPECT_TRUE(has_inherited(read(), hers));
  EXPECT_EQ(records_of(self).size(), 2U);

  // She has been here before, and her wallet shows itself once more.
  for (int visit = 0; visit < 2; ++visit) ASSERT_TRUE(keep(must(active_visit_of(read(), self))));
  ASSERT_EQ(records_of(self).size(), 3U);
  const HeldRecord held = must(record_at(read(), self, {2, 1})).second;
  EXPECT_EQ(held.terms, hers.terms);
  EXPECT_EQ(held.factor.expose().encode(), must(encryption_factors(patient_side.factors(), 2, 1))[0].expose().encode());
  EXPECT_TRUE(record_at(read(), self, {1, 1})) << "her own record stays in its place";
  EXPECT_TRUE(has_inherited(read(), hers));

  EXPECT_TRUE(records_of(his.patient).empty());
  Visitor first = visitor(stranger);
  ASSERT_TRUE(confirm(first, must(hello(first))));
  EXPECT_EQ(must(record_at(read(), his.patient, {1, 1})).second.terms, his.terms);
  EXPECT_EQ(counts_of(read()).records, 4U);
}

TEST_F(inheritance, is_handed_on_with_all_other_records_but_the_erased_and_the_desks) {
  deliver(3, 0);
  const auto at = [&](std::uint32_t index) { return *read().get(records_by_place, {self, {1, index}}); };
  std::vector<TransactionHash> wanted{at(1), at(3)}, given;
  const TransactionHash erased = at(2);
  step([&](WriteSet& writes) { record_erasure(writes, sign_erasure(ppub, hospital.signing, erased, now, "order", rng)); });
  order_now(order(self, self));
  for (int i = 0; i < 3; ++i) {
    const HandedRecord record = handed(self);
    ASSERT_TRUE(take(record));
    wanted.push_back(hash_of(record.terms));
  }
  for (auto next = next_to_hand_over(read(), {}); next && given.size() < 9; next = next_to_hand_over(read(), given.back())) {
    given.push_back(hash_of(next->terms));
  }
  std::ranges::sort(wanted);
  EXPECT_EQ(given, wanted);
}

TEST_F(readmission, reads_no_more_rows_among_ten_times_the_orders_and_keeps_those_of_an_earlier_release) {
  deliver(3, 0);
  Visit next = must(active_visit_of(read(), self));
  const Identity successor{Role::patient, {"n3w"}, 1};
  next.card.patient.identity = successor;
  step([&](WriteSet& writes) { writes.put(readmissions, self, {successor, {"not indexed"}, now + 1, {}}); });
  EXPECT_EQ(records_to_move(read(), next, now).size(), 3U);
  const auto reads_with = [&](int orders) {
    for (int i = 0; i < orders; ++i) {
      const Identity other{Role::patient, {self.name.value + std::to_string(i)}, 1};
      step([&](WriteSet& writes) { put_readmission(writes, other, {other, {"expired"}, now, {}}); });
    }
    const CountingTables counter(tables);
    WriteSet counted(counter);
    EXPECT_EQ(records_to_move(counted, next, now).size(), 3U);
    order_readmission(counted, hospital.signing.identity, order(self, self), {rng.bytes<32>(), rng.bytes<32>(), 300}, now);
    EXPECT_TRUE(records_to_move(counted, next, now).empty()) << "the new order replaces the old one";
    EXPECT_FALSE(counted.get(readmissions, {Role::patient, {self.name.value + "0"}, 1}));
    return counter.reads();
  };
  const std::size_t small = reads_with(30);
  EXPECT_EQ(reads_with(300), small);
}

}  // namespace
}  // namespace caduceus::roles
