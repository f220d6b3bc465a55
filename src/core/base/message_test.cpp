#include "core/base/message.h"

#include <gtest/gtest.h>

#include <array>

namespace caduceus {
namespace {

TEST(wording, has_the_chinese_of_its_context) {
  EXPECT_EQ("revoked"_t.chinese(), "已撤销");
  EXPECT_EQ("token\4revoked"_t.chinese(), "已吊销");
  EXPECT_EQ("token\4revoked"_t.english(), "revoked");
  EXPECT_EQ(Message("token\4revoked"_t).message, "revoked");
}

TEST(wording, that_the_catalogue_lacks_stays_as_it_is) {
  for (const Language language : {Language::english, Language::chinese}) {
    EXPECT_EQ(translated(language, "a text of tomorrow"), "a text of tomorrow");
    EXPECT_EQ(translated(language, "a peer's\4text"), "a peer's\4text");
    EXPECT_EQ(Wording().in(language), "");
  }
}

TEST(message, knows_its_causes_by_its_parts_and_not_by_its_text) {
  const Message two = Message::refused("a", Reject::truncated) + "; " + Message::refused("b", Reject::hospital_busy);
  EXPECT_TRUE(two.has_cause(Reject::truncated));
  EXPECT_FALSE(two.has_cause(Reject::too_long));
  EXPECT_EQ(two.cause(), "hospital_busy");

  const Message about_a_file("cannot read {0}"_t, {"letter (hospital_busy)"});
  EXPECT_FALSE(about_a_file.has_cause(Reject::hospital_busy));
  EXPECT_EQ(about_a_file.cause(), "");
}

TEST(message, keeps_its_parts_when_it_is_joined) {
  const Message first("cannot read {0}"_t, {"a"}), second = Message::of(Reject::truncated);
  const Message all = "h1: " + first + "; " + second;
  EXPECT_EQ(all.message, "h1: cannot read a; " + second.message);
  EXPECT_EQ(all.pattern, "");
  ASSERT_EQ(all.values.size(), 4U);
  EXPECT_EQ(std::get<Message>(all.values[1]).pattern, "cannot read {0}");
  EXPECT_EQ(std::get<Message>(all.values[3]).reason, "truncated");
}

TEST(message, is_not_changed_by_empty_parts) {
  const Message only("cannot read {0}"_t, {"a"});
  const Message joined = joined_messages(std::array{Message(), only, Message()}, "; ");
  EXPECT_EQ(joined.message, "cannot read a");
  EXPECT_EQ(joined.pattern, only.pattern);
  EXPECT_TRUE(joined_messages({}, "; ").empty());
}

}  // namespace
}  // namespace caduceus
