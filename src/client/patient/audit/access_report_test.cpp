#include "client/patient/audit/access_report.h"

#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/shared_tables.h"
#include "core/roles/records/record_origin.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct AccessWords : PatientTest {
  Asker asker() {
    const WriteSet step = view();
    return Askers(step).of(accesses_of(step).front());
  }
  std::string said(Language language = Language::english) {
    const WriteSet step = view();
    return access_in_words(language, step, accesses_of(step).front(), asker());
  }
  void verify_doctor() {
    change([&](WriteSet& one) { verify_requests(one, world.ppub, doctor_id, doctor.key); });
  }
};

TEST_F(AccessWords, say_who_read_what_with_her_consent) {
  ASSERT_EQ(take(log(request_by(granted()))), true);
  EXPECT_EQ(said(), "dr-lee.st-luke of st-luke read with your consent at st-mary, for treatment: st-mary:1.1 (visit 1)");
  EXPECT_EQ(said(Language::chinese), "st-luke 的 dr-lee.st-luke 经您授权查看了您在 st-mary 的病历，用途：treatment：st-mary:1.1 (visit 1)");
  EXPECT_EQ(titles_of(view(), accesses_of(view()).front()), std::vector<std::string>{"visit 1"});
}

// A hospital erases a withdrawn document with its title, and never sends it to another wallet.
TEST_F(AccessWords, name_a_withdrawn_document_in_a_wallet_that_never_had_it) {
  visit();
  RecordNotice upload = notice({1, 2});
  upload.terms.doctor = service_signer(RecordOrigin::patient, {});
  ASSERT_EQ(take(upload), true);
  ASSERT_EQ(take(log(emergency_request(EmergencyKind::read, {7}))), true);
  const ErasureReceipt receipt = sign_erasure(world.ppub, world.hospital.signing, hash_of(upload.terms), Sharing::now, "", world.rng);
  ASSERT_TRUE(step([&](WriteSet& one) { return take_erasure(one, world.ppub, hospital.key, receipt); }));
  const std::vector<std::string> titles{"visit 2"};

  ASSERT_NE(shared_table(withdrawn_documents.id), nullptr);
  WriteSet other_device(tables);
  other_device.erase(held_records, {hospital_id, upload.place});
  EXPECT_EQ(titles_of(other_device, accesses_of(other_device).at(0)), titles);

  const auto replace_keys = [&](WriteSet& successor, const WriteSet& old) {
    carry_over(successor, old, self.identity(), std::array{as_earlier(old, accesses_of(old).at(0), doctor.relay, true)});
  };
  const MemoryTables empty;
  WriteSet second(empty), third(empty);
  replace_keys(second, view());
  EXPECT_EQ(titles_of(second, accesses_of(second).at(0)), titles);
  replace_keys(third, second);
  const std::string words = access_in_words(Language::english, third, accesses_of(third).at(0), {true, doctor.relay});
  EXPECT_TRUE(words.ends_with("): visit 2")) << words;

  Access under_new_keys;
  under_new_keys.records = {{hospital_id, upload.place}};
  EXPECT_EQ(titles_of(second, under_new_keys), std::vector<std::string>{""}) << "its old number names another record now";
}

TEST_F(AccessWords, a_withdrawn_upload_stays_in_the_history) {
  const ErasedRecord upload{{5, 1}, {1}, Sharing::now, false, true}, other{{5, 2}, {2}, Sharing::now};
  change([&](WriteSet& one) { take_erased_records(one, hospital_id, {{upload, other}}); });
  Access under_earlier_keys;
  under_earlier_keys.records.assign(3, {hospital_id, {0, 0}});
  under_earlier_keys.earlier_records = {upload.htxm, other.htxm, TransactionHash{3}};
  EXPECT_EQ(titles_of(view(), under_earlier_keys),
            (std::vector<std::string>{"An erased document that you had added", "An erased record", ""}));
  Access by_number;
  by_number.records = {{hospital_id, other.place}};
  EXPECT_EQ(titles_of(view(), by_number, Language::chinese), std::vector<std::string>{"一份已删除的病历"});
  EXPECT_EQ(htxm_of_read(view(), by_number, 0), other.htxm) << "new keys know it by that";
}

TEST_F(AccessWords, count_records_without_a_number) {
  ASSERT_EQ(take(log(request_by(granted()))), true);
  Access access = accesses_of(view()).front();
  access.records.resize(3, {access.records.front().hospital, {0, 0}});
  const std::string words = access_in_words(Language::english, view(), access, asker());
  EXPECT_TRUE(words.ends_with("st-mary:1.1 (visit 1), records that are not on this device (2)")) << words;
}

TEST_F(AccessWords, know_whose_signature_was_verified) {
  ASSERT_EQ(take(log(request_by(granted()))), true);
  EXPECT_FALSE(asker().is_signed);
  verify_doctor();
  EXPECT_TRUE(asker().is_signed);
  EXPECT_EQ(asker().employer, world.employer.signing.identity);
}

TEST_F(AccessWords, do_not_say_that_was_read_what_nobody_gave_out) {
  visit();
  take_all();
  const Emergency request = on_sup(EmergencyKind::read);
  ASSERT_EQ(look({request}), 1U);
  EXPECT_TRUE(asker().is_signed) << "SUP takes no other";
  EXPECT_EQ(asker().employer, world.employer.signing.identity);
  EXPECT_TRUE(said().starts_with("dr-lee.st-luke of st-luke asked in an emergency (cannot breathe) for st-mary:1.2 (visit 2); ")) << said();

  ASSERT_EQ(take(log(emergency_request(EmergencyKind::read, request.first))), true);
  look({request});
  verify_doctor();
  EXPECT_EQ(said(), "dr-lee.st-luke of st-luke read in an emergency (cannot breathe): st-mary:1.2 (visit 2)");
}

TEST_F(AccessWords, do_not_say_that_her_index_opened_when_a_doctor_only_asked) {
  visit();
  take_all();
  scope.records.items.clear();
  const Emergency request = on_sup(EmergencyKind::open);
  ASSERT_EQ(take(log(emergency_request(EmergencyKind::open, request.first))), true);
  look({request});
  EXPECT_TRUE(said().starts_with("dr-lee.st-luke of st-luke asked to open your emergency index (")) << said();
}

}  // namespace
}  // namespace caduceus::roles::patient
