#include "core/base/bounded_json.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

TEST(bounded_json, counts_exactly_the_values_of_the_tree) {
  const std::vector<std::pair<std::string_view, std::size_t>> texts{
      {"12.5", 1},        {" [ \n ] ", 1},       {"[{},{ },[]]", 4},  {R"({"a": [1, true, {"b": null}], "c": ""})", 7},
      {R"(["[,{,"])", 2}, {R"(["\",[", 0])", 3}, {R"(["\\", 0])", 3}, {"\xef\xbb\xbf[1]", 2}};
  for (const auto& [text, values] : texts) {
    EXPECT_FALSE(parse_json(text, values).is_discarded()) << text;
    EXPECT_TRUE(parse_json(text, values - 1).is_discarded()) << text;
    EXPECT_TRUE(check_json_limits(text, values - 1) == reject(Reject::too_long)) << text;
  }
}

TEST(bounded_json, bounds_the_depth) {
  const std::string deepest = std::string(most_json_depth, '[') + std::string(most_json_depth, ']');
  EXPECT_TRUE(parse_json(deepest).is_array());
  EXPECT_TRUE(parse_json("[" + deepest + "]").is_discarded());
  EXPECT_TRUE(check_json_limits(std::string(1'000'000, '['), most_json_values) == reject(Reject::json_depth));
}

TEST(bounded_json, discards_what_is_no_json) {
  for (const std::string_view text : {"", "]]", "[1,", R"("a)", R"("a\)", "{} {}"}) EXPECT_TRUE(parse_json(text).is_discarded()) << text;
}

}  // namespace
}  // namespace caduceus
