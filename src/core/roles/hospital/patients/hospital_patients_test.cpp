#include "core/roles/hospital/patients/hospital_patients.h"

#include <gtest/gtest.h>

namespace caduceus::roles {
namespace {

struct hospital_patient_names : testing::Test {
  static constexpr Time now{1'800'000'000'000};  // 2027-01-15
  static Identity patient(const std::string& name) { return {Role::patient, {name}, 1}; }
  MemoryTables tables;
  WriteSet step{tables};
};

TEST_F(hospital_patient_names, the_newest_name_stands) {
  ASSERT_TRUE(name_patient(step, {patient("a1"), {{"王小明"}, {"1950-03-02"}}}, now));
  ASSERT_TRUE(name_patient(step, {patient("a1"), {{"王晓明"}, {"1950-03-02"}}}, now));
  ASSERT_TRUE(name_patient(step, {patient("b2"), {{"Ann Lee"}, {}}}, now));
  const PatientNames all = list_patient_names(step, {});
  ASSERT_EQ(all.patients.items.size(), 2U);
  EXPECT_TRUE(all.is_all);
  EXPECT_EQ(all.patients.items[0].name, (PatientName{{"王晓明"}, {"1950-03-02"}}));
  EXPECT_EQ(all.patients.items[1].patient, patient("b2"));
}

TEST_F(hospital_patient_names, are_of_patients_and_of_days_that_there_were) {
  const auto outcome = [&](const Identity& who, const std::string& known_as, const std::string& born) {
    const auto done = name_patient(step, {who, {{known_as}, {born}}}, now);
    return done ? "" : name(done.error());
  };
  EXPECT_EQ(outcome({Role::doctor, {"dr-lee"}, 1}, "Lee", ""), "patient_name");
  EXPECT_EQ(outcome(patient("a1"), "", ""), "patient_name");
  EXPECT_EQ(outcome(patient("a1"), std::string(257, 'a'), ""), "patient_name");
  EXPECT_EQ(outcome(patient("a1"), "Ann", "2027-01-15"), "") << "born today";
  EXPECT_EQ(outcome(patient("a1"), "Ann", "2024-02-29"), "");
  for (const char* const born :
       {"2027-01-17", "2023-02-29", "1950-13-02", "1950-3-2", "02.03.1950", "1950-03-0x", "1950--3-02", "yesterday!"}) {
    EXPECT_EQ(outcome(patient("a1"), "Ann", born), "patient_name") << born;
  }
}

TEST_F(hospital_patient_names, are_listed_in_parts) {
  for (std::size_t i = 0; i < PatientNames::most + 1; ++i) {
    ASSERT_TRUE(name_patient(step, {patient(std::to_string(10'000 + i)), {{"Ann"}, {}}}, now));
  }
  const PatientNames first = list_patient_names(step, {});
  ASSERT_EQ(first.patients.items.size(), PatientNames::most);
  EXPECT_FALSE(first.is_all);
  const PatientNames rest = list_patient_names(step, first.patients.items.back().patient);
  ASSERT_EQ(rest.patients.items.size(), 1U);
  EXPECT_TRUE(rest.is_all);
  EXPECT_EQ(rest.patients.items.front().patient, patient(std::to_string(10'000 + PatientNames::most)));
}

}  // namespace
}  // namespace caduceus::roles
