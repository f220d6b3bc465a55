// What a doctor gives to be written is checked before anything is read.
#include <gtest/gtest.h>

#include "client/doctor/doctor_writing.h"

namespace caduceus {
namespace {

class EnglishSession final : public Session {
 public:
  EnglishSession() : Session(Language::english) {}
  [[nodiscard]] Result<void> enter() override { return {}; }
  void leave() override {}
};

std::string wrong_with(const SourceInput& input) {
  const auto checked = input.check(EnglishSession());
  return checked ? "" : checked.error().message;
}

TEST(record_sources, are_files_or_an_import) {
  SourceInput input;
  EXPECT_NE(wrong_with(input).find("what is to be written?"), std::string::npos);
  input.files = {"letter.txt"};
  EXPECT_EQ(wrong_with(input), "");
  input.words.date = "today";
  EXPECT_NE(wrong_with(input).find("is no date"), std::string::npos);
  input.words.date = "2023-05";
  input.emr = "records";
  EXPECT_NE(wrong_with(input).find("not both"), std::string::npos);
  input.files.clear();
  EXPECT_NE(wrong_with(input).find("go with files"), std::string::npos);
}

TEST(record_sources, are_of_one_patient_and_of_hers) {
  const EnglishSession english;
  const std::vector<RecordSource> sources{{"", "", "", "", "Ann Lee", {}}, {"", "", "", "", "LEE, Ann", {}}, {"", "", "", "", "", {}}};
  const std::vector<std::string> names = names_in(sources);
  EXPECT_EQ(names, std::vector<std::string>{"Ann Lee"});
  EXPECT_EQ(contradiction(english, names, ""), "");
  EXPECT_EQ(contradiction(english, names, "Lee Ann"), "");
  EXPECT_NE(contradiction(english, names, "Bo Wang").find("is it the right card?"), std::string::npos);
  EXPECT_NE(contradiction(english, {"Ann Lee", "Bo Wang"}, "Ann Lee").find("several patients"), std::string::npos);
  EXPECT_EQ(contradiction(english, {}, "Ann Lee"), "");
}

}  // namespace
}  // namespace caduceus
