#include "client/doctor/session/received_content.h"

#include <gtest/gtest.h>

#include <fstream>

#include "test/temporary_folder.h"

namespace caduceus {
namespace {

using namespace std::string_view_literals;

constexpr std::string_view png = "\x89PNG\r\n\x1a\n", unknown = "\x01\x02\x03\x04\x05\x06\x07\x08\x0e\x0f\x10\x11\x12";

std::string ending(std::string_view bytes, std::string_view title) { return ending_of(as_bytes(bytes), title); }

TEST(record_ending, is_by_what_the_record_is) {
  EXPECT_EQ(ending(png, "wound photo"), ".png");
  EXPECT_EQ(ending(png, "wound photo.pdf"), ".png") << "the bytes know better";
  EXPECT_EQ(ending("%PDF-1.7", ""), ".pdf");
  EXPECT_EQ(ending(R"({"resourceType":"Bundle"})", "2026-03-01 Encounter"), ".json");
  EXPECT_EQ(ending("\xff\xd8\xff\xe0", "arm.JPEG"), ".jpeg");
  EXPECT_EQ(ending("Dear colleague", "a letter"), ".txt");
}

TEST(record_ending, is_the_titles_own_where_the_bytes_do_not_tell) {
  EXPECT_EQ(ending("sodium,140\n", "lab values.csv"), ".csv");
  EXPECT_EQ(ending("He slept well.", "notes.txt "), ".txt");
  EXPECT_EQ(ending("10:02 on", "2026-03-01 pump.log"), ".log");
  EXPECT_EQ(ending(unknown, "heart.docx"), ".docx");
  EXPECT_EQ(ending(unknown, "heart"), ".bin");
  EXPECT_EQ(ending(unknown, "version 1.2"), ".bin");
}

TEST(record_ending, of_a_title_leaves_no_folder_and_hides_nothing) {
  for (const std::string_view title : {"a./../../etc/passwd"sv, "a.x/y"sv, "a.x\\y"sv, "photo.\xe2\x80\xaegnp"sv, "a.b c"sv, "a.\0b"sv,
                                       "..."sv, ".profile"sv, "a.averylongending"sv}) {
    EXPECT_EQ(ending(unknown, title), ".bin") << title;
  }
}

TEST(record_ending, runs_nothing) {
  EXPECT_EQ(ending(unknown, "photo.png.exe"), ".bin");
  EXPECT_EQ(ending("rm -r", "photo.SH"), ".txt");
  EXPECT_EQ(ending("[Desktop Entry]", "photo.desktop"), ".txt");
  EXPECT_EQ(ending(unknown, "viewer.jnlp"), ".bin");
  EXPECT_EQ(ending("<html><script>a</script></html>", "letter.html"), ".txt");
  EXPECT_EQ(ending("<svg><script>a</script></svg>", "ECG.svg"), ".txt");
}

class ReceivedContent : public testing::Test {
 protected:
  const TemporaryFolder place;
  const std::filesystem::path folder = std::filesystem::canonical(place.path()) / "dr-lee";
  const std::filesystem::path letter = folder / "received" / "ann" / "h2-1.1.txt";

  void SetUp() override {
    std::filesystem::create_directories(letter.parent_path());
    std::ofstream(letter) << "Dear colleague";
    std::ofstream(folder / "licence") << "secret";
    std::ofstream(place.path() / "letter.txt") << "of somebody else";
  }
  [[nodiscard]] bool is_found(const std::string& path) const { return find_received(folder, path) == letter; }
  [[nodiscard]] bool is_hidden(const std::string& path) const { return !find_received(folder, path); }
};

TEST_F(ReceivedContent, is_found_by_the_path_that_a_report_named) {
  EXPECT_TRUE(is_found(letter.string()));
  EXPECT_TRUE(is_found(letter.string().substr(1)));
  EXPECT_TRUE(is_found("ann/h2-1.1.txt"));
  EXPECT_TRUE(is_found("ann/../ann/./h2-1.1.txt"));
}

TEST_F(ReceivedContent, is_nothing_else_of_the_computer) {
  EXPECT_TRUE(is_hidden("../licence"));
  EXPECT_TRUE(is_hidden("ann/../../licence"));
  EXPECT_TRUE(is_hidden((folder / "licence").string()));
  EXPECT_TRUE(is_hidden("/etc/passwd"));
  EXPECT_TRUE(is_hidden("etc/passwd"));
  EXPECT_TRUE(is_hidden(""));
  EXPECT_TRUE(is_hidden("ann"));  // a folder
  EXPECT_TRUE(is_hidden("ann/h2-1.2.txt"));
}

TEST_F(ReceivedContent, is_not_what_a_link_leads_out_to) {
  std::filesystem::create_symlink(folder / "licence", letter.parent_path() / "link.txt");
  std::filesystem::create_directory_symlink(place.path(), folder / "received" / "out");
  EXPECT_TRUE(is_hidden("ann/link.txt"));
  EXPECT_TRUE(is_hidden("out/letter.txt"));
  // A folder whose name only begins alike is another one.
  std::filesystem::create_directory(folder / "received too");
  std::ofstream(folder / "received too" / "x.txt") << "x";
  EXPECT_TRUE(is_hidden("../received too/x.txt"));
}

TEST_F(ReceivedContent, may_lie_in_a_folder_that_is_a_link_itself) {
  std::filesystem::create_directory_symlink(folder, place.path() / "mine");
  EXPECT_EQ(find_received(place.path() / "mine", "ann/h2-1.1.txt"), letter);
}

}  // namespace

}  // namespace caduceus
