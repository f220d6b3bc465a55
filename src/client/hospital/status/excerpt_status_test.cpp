#include "client/hospital/status/excerpt_status.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

TEST(excerpt_status, warns_only_of_a_holder_that_has_been_behind_for_five_minutes) {
  const Time since(1'800'000'000'000);
  roles::ExcerptStatus status;
  status.holders.items = {{{Role::hospital, {"h2"}, 1}}, {{Role::hospital, {"h3"}, 1}, since}};
  const ExcerptFigures figures = excerpt_figures(status);
  EXPECT_TRUE(figures.holders.at(0).has_newest);
  EXPECT_FALSE(figures.holders.at(1).has_newest);
  EXPECT_TRUE(excerpt_warnings(status, since + 299'999).empty());
  const std::vector<Message> warnings = excerpt_warnings(status, since + 300'000);
  ASSERT_EQ(warnings.size(), 1U);
  EXPECT_TRUE(warnings.front().message.starts_with("h3 has not had a current copy"));
}

}  // namespace
}  // namespace caduceus
