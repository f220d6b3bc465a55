#include "client/doctor/consent/doctor_grants.h"

#include <gtest/gtest.h>

#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus {
namespace {

constexpr Time grant_time{1'800'000'000'000};  // 2027-01-15 08:00
const Identity granting_patient{Role::patient, {"4f3a9c02d1"}, 1};

class DoctorGrantWords : public testing::Test {
 protected:
  roles::MemoryTables tables;
  Policy policy;

  DoctorGrantWords() {
    policy.patient = granting_patient;
    policy.doctor = {Role::doctor, {"dr-lee"}, 1};
    policy.records.items.push_back({1, 1});
    policy.hospital = {Role::hospital, {"h2"}, 1};
    policy.purpose = {"treatment"};
    policy.expires = grant_time + 3'600'000;
    policy.uses = 3;
  }
  void remember_name(const std::string& name) {
    roles::WriteSet step(tables);
    step.put(roles::patient_names, granting_patient, {name});
    tables.apply(step);
  }
  [[nodiscard]] std::string sentence() const {
    const roles::WriteSet view(tables);
    return sentence_of(Language::english, view, policy, roles::standing_of(view, policy, grant_time));
  }
  void end(roles::GrantEnd how) {
    roles::WriteSet step(tables);
    roles::GrantHistory history;
    history.end = how;
    step.put(roles::doctor_grant_histories, policy.id, history);
    tables.apply(step);
  }
};

TEST_F(DoctorGrantWords, say_who_lets_him_read_where_until_when_and_how_often) {
  EXPECT_EQ(sentence(),
            "patient:4f3a9c02d1#1 let you read records at h2, for treatment: in force until 2027-01-15 09:00:00 UTC, 3 of 3 uses left");
  remember_name("Ann\nLee");
  EXPECT_TRUE(sentence().starts_with("Ann Lee (4f3a9c02) let you read")) << sentence();
}

TEST_F(DoctorGrantWords, say_that_a_grant_is_worth_nothing_any_more) {
  end(roles::GrantEnd::revoked);
  EXPECT_TRUE(sentence().ends_with(": revoked by the patient")) << sentence();
  end(roles::GrantEnd::used_up);
  EXPECT_TRUE(sentence().ends_with(": used up")) << sentence();
}

TEST_F(DoctorGrantWords, do_not_blame_the_patient_for_the_end_of_a_representation) {
  roles::agent::Right right{roles::agent::key_of(policy)};
  right.has_ended = true;
  right.listing.refusal = Refusal::of(Reject::representation_ended);
  roles::WriteSet step(tables);
  step.put(roles::agent::reader_rights, right.key, right);
  tables.apply(step);
  end(roles::GrantEnd::revoked);
  EXPECT_TRUE(sentence().ends_with(": ended by the hospital")) << sentence();
}

TEST_F(DoctorGrantWords, say_what_became_of_a_question) {
  roles::AskedQuestion asked{
      granting_patient, {{}, policy.hospital, {"treatment"}, {"the MRI"}, 1, grant_time}, grant_time, roles::AnswerState::waits, {}};
  const roles::WriteSet view(tables);
  const auto said = [&](roles::AnswerState state) {
    asked.state = state;
    return sentence_of(Language::english, view, asked);
  };
  EXPECT_TRUE(said(roles::AnswerState::waits).starts_with("no answer yet: patient:4f3a9c02d1#1, for records at h2"));
  EXPECT_TRUE(said(roles::AnswerState::granted).starts_with("granted by the patient"));
  EXPECT_TRUE(said(roles::AnswerState::denied).starts_with("denied by the patient"));
  EXPECT_EQ(name_of(roles::AnswerState::denied).text(), "denied");
}

}  // namespace
}  // namespace caduceus
