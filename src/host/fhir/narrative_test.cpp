#include "host/fhir/narrative.h"

#include <gtest/gtest.h>

namespace caduceus::fhir {
namespace {

std::string quoted_div(const std::string& inside) { return R"("<div xmlns=\"http://www.w3.org/1999/xhtml\">)" + inside + "</div>\""; }
std::string text_with_div(const std::string& inside) { return R"("text":{"status":"generated","div":)" + quoted_div(inside) + "}"; }

TEST(plain_narratives, keep_the_words_and_lines_of_a_resource_its_sections_and_what_it_contains) {
  const auto composition = [](const std::string& inside) {
    const std::string text = text_with_div(inside);
    return R"({"resourceType":"Composition",)" + text + R"(,"contained":[{)" + text + R"(}],"section":[{"section":[{)" + text + "}]}]}";
  };
  const std::string active =
      R"x(<p onclick=\"a()\">Shellfish</p><script>b()</script><img src=\"x\" onerror=\"c()\"/>)x" R"x(<a href=\"javascript:d()\">&lt;b&gt; 5 &amp; 10<sup>9</sup></a><iframe src=\"e\"/>)x";
  const std::string plain = composition("Shellfish<br/>&lt;b&gt; 5 &amp; 10^9");
  EXPECT_EQ(with_plain_narratives(composition(active)), plain);
  EXPECT_EQ(with_plain_narratives(plain), plain);
}

TEST(plain_narratives, mark_what_is_struck_out_and_keep_the_columns_of_a_table) {
  const auto expect = [](const std::string& sent, const std::string& served) {
    EXPECT_EQ(with_plain_narratives(text_with_div(sent)), text_with_div(served));
  };
  expect("<span style='text-decoration:line-through'>warfarin <span>5</span> mg</span> heparin", "[✗ warfarin 5 mg] heparin");
  expect("<p class='strikethrough'>warfarin</p><p>heparin</p>", "[✗ warfarin]<br/>heparin");
  expect(
      "<table><tr><th>Drug</th><th>am</th><th>pm</th></tr> <tr> <td><p>A</p></td> <td/> <td><p>2</p></td></tr>" "<tr><td colspan='2'>B</td><td>3</td></tr><tr><td></td><td>1</td><td></td></tr></table>",
      "Drug | am | pm<br/>A | | 2<br/>B | | 3<br/>| 1");
}

TEST(plain_narratives, leave_all_else_as_it_was_written) {
  const std::string sent = R"({"value": 4.10,"note":["div","\"div\":\"<b>x</b>\""],"code":{"text":"div"},"divider":"<hr/>"})";
  EXPECT_EQ(with_plain_narratives(sent), sent);
}

TEST(plain_narratives, are_found_however_the_json_is_spelt) {
  EXPECT_EQ(with_plain_narratives(R"({"d\u0069v" : "\u003cscript>a\u003c/script>b"})"), R"({"d\u0069v" :)" + quoted_div("b") + "}");
  EXPECT_EQ(with_plain_narratives(R"({"div":[{"a":1},"<script>a</script>"],"b":2})"), R"({"div":)" + quoted_div("…") + R"(,"b":2})");
  EXPECT_EQ(with_plain_narratives(R"({"div":"<img src=\"x\"/>"})"), R"({"div":)" + quoted_div("…") + "}");
  EXPECT_EQ(with_plain_narratives(R"({"div":"<script>a)"), R"({"div":)" + quoted_div("…"));
}

}  // namespace
}  // namespace caduceus::fhir
