#include "client/directory/privacy_text.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

TEST(privacy_text, lines_become_paragraphs_without_control_characters) {
  EXPECT_EQ(notice_paragraphs("One\r\n\r\n <b>Two</b>\x1b[2J\n三"), (std::vector<std::string>{"One", "<b>Two</b> [2J", "三"}));
  EXPECT_TRUE(notice_paragraphs(" \n\n").empty());
}

}  // namespace
}  // namespace caduceus
