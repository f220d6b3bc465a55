// What a doctor says of his records beside their bytes: who may say it, and that the patient hears of it.
#include "core/roles/hospital/records/hospital_deliveries.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/mail/notices.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct HospitalNotes : testing::Test, HospitalTables {
  Checked<Delivered> write(const std::vector<RecordNote>& notes, std::uint16_t k) {
    auto [made, uploads] = delivery(1, k);
    made.notes.value = {{notes}};
    WriteSet writes(tables);
    const std::uint32_t batch = next_batch(writes, made.patient);
    auto taken = take_delivery(writes, made.licence.licence.hospital, made, uploads, batch,
                               must(encryption_factors(hospital_side.factors(), batch, 1)));
    if (taken) tables.apply(writes);
    return taken;
  }
  [[nodiscard]] TransactionHash at(const RecordPlace& place) const {
    return *read().get(records_by_place, {patient.signing.identity, place});
  }
  // Of how many records there is a notice of the note.
  [[nodiscard]] std::size_t told() const {
    std::size_t count = 0;
    read().for_each_under(notices, {}, [&](std::uint64_t /*number*/, const Notice& one) {
      if (std::holds_alternative<NewNote>(one.what)) ++count;
      return true;
    });
    return count;
  }
};

TEST_F(HospitalNotes, a_note_is_kept_with_its_record_and_told_until_the_record_is_erased) {
  ASSERT_TRUE(write({{{{{"asthma"}}}, {}, false}}, 0));
  ASSERT_TRUE(write({{}}, 1));
  const auto held = must(record_at(read(), patient.signing.identity, {1, 1})).second;
  ASSERT_TRUE(held.note.value);
  EXPECT_EQ(held.note.value->keywords.items.front().value, "asthma");
  EXPECT_FALSE(must(record_at(read(), patient.signing.identity, {2, 1})).second.note.value) << "an empty one is none";
  EXPECT_EQ(told(), 1U);
  step([&](WriteSet& writes) { tell_again(writes, patient.signing.identity); });
  EXPECT_EQ(told(), 2U);
  step([&](WriteSet& writes) { record_erasure(writes, sign_erasure(ppub, hospital.signing, at({1, 1}), now, "order", rng)); });
  EXPECT_FALSE(read().get(held_records, at({1, 1}))->note.value);
  step([&](WriteSet& writes) { tell_again(writes, patient.signing.identity); });
  EXPECT_EQ(told(), 2U);
}

TEST_F(HospitalNotes, only_who_wrote_a_record_corrects_or_withdraws_it) {
  deliver(1, 0);
  const TransactionHash wrong = at({1, 1});
  EXPECT_EQ(write({{{}, TransactionHash{9}, false}}, 1).error(), Reject::note_records) << "no such record";
  EXPECT_EQ(write({{{}, {}, true}}, 1).error(), Reject::note_records) << "it withdraws nothing";
  EXPECT_EQ(write({{}, {}}, 1).error(), Reject::delivery_records) << "two notes of one record";
  const auto of_whom = [&](const Identity& her, const Identity& him) {
    auto held = *read().get(held_records, wrong);
    held.patient = her;
    held.terms.doctor = him;
    step([&](WriteSet& writes) { writes.put(held_records, wrong, held); });
  };
  of_whom({Role::patient, {"another"}, 1}, doctor.signing.identity);
  EXPECT_EQ(write({{{}, wrong, false}}, 1).error(), Reject::note_records);
  of_whom(patient.signing.identity, {Role::doctor, {"another"}, 1});
  EXPECT_EQ(write({{{}, wrong, true}}, 1).error(), Reject::note_records);
  of_whom(patient.signing.identity, doctor.signing.identity);
  EXPECT_TRUE(write({{{}, wrong, true}}, 1));
}

// A hospital that was upgraded between two tries got the first one without its notes.
TEST_F(HospitalNotes, a_delivery_is_the_same_with_and_without_its_notes) {
  auto [made, uploads] = delivery(1);
  const Bytes32 without = delivery_hash(made);
  made.notes.value = {{{{{{{"asthma"}}}, {}, false}}}};
  EXPECT_EQ(delivery_hash(made), without);
}

// Its bytes end with is_erased.
TEST_F(HospitalNotes, a_record_that_release_0_1_0_kept_is_read) {
  deliver(1);
  const auto held = *read().get(held_records, at({1, 1}));
  const SecretBytes bytes = encode_secret(held);
  EXPECT_EQ(bytes.expose().back(), 0);
  EXPECT_FALSE(must(decode<HeldRecord>(bytes.expose())).note.value);
}

}  // namespace
}  // namespace caduceus::roles
