// A wallet that has a hospital and a doctor, and whose records arrive one by one.
#pragma once

#include "core/roles/patient/consent/shared_records.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {

struct ConsentingWallet : PatientTest {
  std::uint32_t batches = 0;
  Identity author{Role::doctor, {"colleague"}, doctor_id.version};  // of the records that arrive
  Time written = Sharing::now;  // likewise

  void SetUp() override {
    visit();
    agree();
  }

  // The JSON has single quotes.
  HeldRecord arrives(std::string json = "{}", const HeldRecord* corrected = nullptr) {
    std::ranges::replace(json, '\'', '"');
    RecordNotice made = notice({++batches, 1}, 1);
    made.terms.doctor = author;
    made.terms.written = written;
    made.salt = world.rng.bytes<32>();
    made.media_type = {"application/fhir+json"};
    made.size = json.size();
    made.emr->value.assign(json.begin(), json.end());
    made.terms.record = record_hash(made.salt, as_bytes(json));
    EXPECT_EQ(take(made), true);
    if (corrected != nullptr)
      change([&](WriteSet& one) { one.put(record_notes, hash_of(made.terms), RecordNote{{}, corrected->htxm(), false}); });
    return must(record_at(view(), {hospital_id, made.place}));
  }
  [[nodiscard]] ConsentChoice choice_of(RecordNames chosen, clinical::Topics topics = 0) const {
    ConsentChoice choice{doctor_id, "treatment", Sharing::now + 3'600'000, 1, {}, std::move(chosen), {}, topics};
    if (topics != 0) choice.followed.insert(hospital_id);
    return choice;
  }
  Checked<std::vector<GrantView>> give(const ConsentChoice& choice) {
    return step([&](WriteSet& one) { return give_consent(one, self, choice, Sharing::now, world.rng); });
  }
  std::vector<GrantView> extend(const GrantView& given, RecordNames records) {
    ConsentChoice choice = must(extension_of(view(), {&given, 1}, Sharing::now));
    choice.chosen = std::move(records);
    return must(step([&](WriteSet& one) { return extend_consent(one, self, {&given, 1}, choice, Sharing::now + 1, world.rng); }));
  }
  void takes_back(const HeldRecord& record) {
    ASSERT_TRUE(step([&](WriteSet& one) { return take_back(one, doctor_id, record, Sharing::now); }));
  }
};

}  // namespace caduceus::roles::patient
