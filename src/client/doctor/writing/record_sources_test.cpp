// What a doctor gives to be written is checked before anything is read.
#include <gtest/gtest.h>

#include "client/doctor/writing/doctor_writing.h"

namespace caduceus {
namespace {

std::string wrong_with(const SourceInput& input) {
  const auto checked = input.check();
  return checked ? "" : checked.error().message;
}

TEST(record_sources, are_files_or_an_import) {
  SourceInput input;
  EXPECT_NE(wrong_with(input).find("nothing to write"), std::string::npos);
  input.files = {"letter.txt"};
  EXPECT_EQ(wrong_with(input), "");
  input.words.date = "today";
  EXPECT_NE(wrong_with(input).find("is not a date"), std::string::npos);
  input.words.date = "2023-05";
  input.emr = "records";
  EXPECT_NE(wrong_with(input).find("not both"), std::string::npos);
  input.files.clear();
  EXPECT_NE(wrong_with(input).find("go with files"), std::string::npos);
}

TEST(record_sources, are_of_one_patient_and_of_this_one) {
  const roles::MemoryTables tables;
  const auto judged = [&](const clinical::Texts& names, const std::string& known) {
    std::vector<clinical::Person> subjects;
    for (const std::string& name : names) subjects.push_back({{name}, {}, {}, {}, {}});
    ExpectedPatient patient;
    if (!known.empty()) patient.person.names = {known};
    return judge(roles::WriteSet(tables), patient, subjects, Language::english);
  };
  EXPECT_EQ(judged({"Ann Lee", "LEE, Ann"}, "").names, std::vector<std::string>{"Ann Lee"});
  EXPECT_EQ(judged({"Ann Lee"}, "").refusal.message, "");
  EXPECT_EQ(judged({"Ann Lee"}, "Lee Ann").refusal.message, "");
  EXPECT_NE(judged({"Ann Lee"}, "Bo Wang").refusal.message.find("is it the right card?"), std::string::npos);
  EXPECT_NE(judged({"Ann Lee", "Bo Wang"}, "").refusal.message.find("several patients"), std::string::npos);
  EXPECT_NE(judged({"Ann Lee", "Bo Wang"}, "Ann Lee").refusal.message, "");
  EXPECT_EQ(judged({}, "Ann Lee").refusal.message, "");
}

TEST(record_sources, a_refusal_is_a_sentence_if_only_the_birth_date_is_known) {
  const roles::MemoryTables tables;
  ExpectedPatient patient;
  patient.person.birth_date = "1961-05-14";
  const std::vector<clinical::Person> subjects{{{"Bo Wang"}, "1980-01-02", {}, {}, {}}};
  const std::string refusal = judge(roles::WriteSet(tables), patient, subjects, Language::english).refusal.message;
  EXPECT_NE(refusal.find("this card belongs to an unnamed person, born 1961-05-14"), std::string::npos) << refusal;
}

}  // namespace
}  // namespace caduceus
