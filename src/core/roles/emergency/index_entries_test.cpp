#include "core/roles/emergency/index_entries.h"

#include <gtest/gtest.h>

namespace caduceus::roles {
namespace {

std::string first_keyword(const std::string& title, Time written = Time(1'797'724'800'000)) {  // 2026-12-20
  return index_keywords(title, written, {}, 512).at(0).value;
}

TEST(index_keywords, date_and_title_come_first) {
  EXPECT_EQ(first_keyword("lab values.csv"), "2026-12-20 lab values.csv");
  EXPECT_EQ(first_keyword("2016-03-11 Emergency admission"), "2016-03-11 Emergency admission");
  EXPECT_EQ(first_keyword("CT of 2016-03-11"), "2016-03-11 CT of 2016-03-11");
  EXPECT_EQ(first_keyword("scan 12016-03-11"), "2026-12-20 scan 12016-03-11") << "a number is no date";
  EXPECT_EQ(first_keyword(""), "2026-12-20");
  EXPECT_EQ(first_keyword("x", Time(0)), "1970-01-01 x");
  EXPECT_EQ(first_keyword("x", Time(~std::uint64_t{0})), "9999-12-31 x");
}

TEST(index_keywords, no_character_is_cut_apart) {
  std::string title;
  for (int i = 0; i < 40; ++i) title += "药";  // three bytes each
  const std::string keyword = first_keyword(title);
  EXPECT_EQ(keyword.size(), 11U + 17 * 3);
  EXPECT_TRUE(keyword.ends_with("药"));
}

TEST(index_keywords, each_word_stands_once_and_none_is_empty) {
  const auto all = index_keywords("2016-03-11 Asthma", Time(0), {"Asthma", " ", "Asthma", "过敏：青霉素", "2016-03-11 Asthma"}, 512);
  EXPECT_EQ(all, (std::vector<Text<1, 64>>{{"2016-03-11 Asthma"}, {"Asthma"}, {"过敏：青霉素"}}));
}

}  // namespace
}  // namespace caduceus::roles
