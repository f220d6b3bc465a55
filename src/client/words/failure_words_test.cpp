// What files, disks and the network do to people is said in Chinese, too.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <fstream>
#include <set>

#include "client/words/refusals.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view sources = CADUCEUS_SOURCES;

bool is_translated(std::string_view pattern) { return std::ranges::count(all_failure_words(), pattern, &FailureWords::english) == 1; }

std::string text_of(const fs::path& file) {
  std::ifstream in(file);
  return {std::istreambuf_iterator<char>(in), {}};
}

// Returns the literal that begins here, if it is the whole argument: what is put together is an operator's.
std::string literal_at(std::string_view code) {
  std::string text;
  for (std::size_t at = 1; at < code.size(); ++at) {
    if (code[at] == '"') return code.substr(at + 1).starts_with(" +") ? "" : text;
    if (code[at] == '\\') ++at;
    text += code[at - 1] == '\\' && code[at] == 'n' ? '\n' : code[at];
  }
  return "";
}

// Returns the patterns of the failures that a source makes.
std::set<std::string> patterns_in(const std::string& code) {
  std::set<std::string> found;
  for (const std::string_view made : {"failure(\"", "Failure(\"", "cannot(\"", "node_failed(\""}) {
    for (std::size_t at = code.find(made); at != std::string::npos; at = code.find(made, at + 1)) {
      const std::string pattern = literal_at(std::string_view(code).substr(at + made.size() - 1));
      const bool joins = std::ranges::none_of(pattern, [](unsigned char one) { return std::isalpha(one) != 0; });
      if (joins) continue;
      const bool is_of_system = at > 0 && code[at - 1] == '_';  // system_failure() adds the path, and the reason
      found.insert(pattern + (is_of_system ? " {0}: {1}" : ""));
    }
  }
  return found;
}

TEST(failure_words, are_there_for_all_that_people_can_meet) {
  std::vector<fs::path> files;
  for (const auto& entry : fs::recursive_directory_iterator(fs::path(sources) / "client")) {
    if (entry.is_regular_file() && !entry.path().string().ends_with("_test.cpp")) files.push_back(entry.path());
  }
  for (const auto& entry : fs::directory_iterator(fs::path(sources) / "browser")) {
    if (entry.path().extension() == ".cpp") files.push_back(entry.path());
  }
  for (const char* const of_host : {"store/durable_file.cpp", "store/part_file.cpp", "store/passphrase.cpp", "store/private_file.cpp",
                                    "store/public_file.h", "store/store.cpp", "net/client.cpp", "runtime/folder_lock.cpp"}) {
    files.push_back(fs::path(sources) / "host" / of_host);
  }
  std::size_t count = 0;
  for (const fs::path& file : files) {
    for (const std::string& pattern : patterns_in(text_of(file))) {
      EXPECT_TRUE(is_translated(pattern)) << file << " fails with \"" << pattern << "\": add its Chinese to failure_words.cpp";
      ++count;
    }
  }
  EXPECT_GT(count, 60U) << "the sources make their failures in another way now";
}

TEST(failure_words, say_the_message_and_what_is_in_it) {
  const Failure inner("cannot open {0}: {1}", {"/mnt/genesis", Failure("No such file or directory")});
  const Failure outer("{0}: {1}", {"h1", inner});
  EXPECT_EQ(outer.message, "h1: cannot open /mnt/genesis: No such file or directory");
  EXPECT_EQ(in_words(Language::english, outer), outer.message);
  EXPECT_EQ(in_words(Language::chinese, outer), "h1：无法打开 /mnt/genesis：没有此文件或文件夹");
}

TEST(failure_words, leave_names_as_they_are) {
  EXPECT_EQ(in_words(Language::chinese, Failure("{0} is not a file", {"Permission denied"})), "Permission denied 不是文件");
  EXPECT_EQ(in_words(Language::chinese, Failure("{0} is not a file", {"{0}"})), "{0} 不是文件");
  EXPECT_EQ(in_words(Language::chinese, Failure("a message of tomorrow about {0}", {"it"})), "a message of tomorrow about it");
}

TEST(failure_words, say_why_something_was_refused) {
  const Failure failure("cannot open the keystore {0}: {1}", {"ann", Failure::of(Reject::keystore_passphrase)});
  EXPECT_TRUE(in_words(Language::english, failure).ends_with(in_words(Language::english, Reject::keystore_passphrase)));
  EXPECT_TRUE(in_words(Language::chinese, failure).starts_with("无法打开密钥文件 ann：口令错误"));
}

}  // namespace
}  // namespace caduceus
