#include "host/store/durable_file.h"

#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <fstream>

#include "test/temporary_folder.h"

namespace caduceus {
namespace {

// Lets renaming work as on NFS, for all of this executable.
bool knows_no_flags = false;

TEST(durable_file, writes_whole_and_readable_by_its_owner_only) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "file";
  ASSERT_TRUE(write_durably(path, as_bytes("one"), IfExists::fail));
  EXPECT_EQ(std::filesystem::status(path).permissions(), std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
  EXPECT_EQ(as_text(read_whole(path, 3)->expose()), "one");
  ASSERT_TRUE(write_durably(path, as_bytes("two"), IfExists::replace));
  EXPECT_EQ(as_text(read_whole(path, 3)->expose()), "two");
}

TEST(durable_file, does_not_overwrite_unless_told_to) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "file";
  ASSERT_TRUE(write_durably(path, as_bytes("one"), IfExists::fail));
  const auto again = write_durably(path, as_bytes("two"), IfExists::fail);
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().message, "cannot create " + path.string() + ": File exists");
  EXPECT_EQ(as_text(read_whole(path, 3)->expose()), "one");
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder.path()), {}), 1) << "something was left beside it";
}

TEST(durable_file, overwrites_nothing_where_the_file_system_cannot_rename_so) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "file";
  knows_no_flags = true;
  const auto first = write_durably(path, as_bytes("one"), IfExists::fail);
  const auto again = write_durably(path, as_bytes("two"), IfExists::fail);
  knows_no_flags = false;
  EXPECT_TRUE(first) << first.error().message;
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().message, "cannot create " + path.string() + ": File exists");
  EXPECT_EQ(as_text(read_whole(path, 3)->expose()), "one");
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder.path()), {}), 1) << "something was left beside it";
}

TEST(durable_file, a_full_disk_leaves_the_old_file_and_nothing_else) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "file";
  ASSERT_TRUE(write_durably(path, as_bytes("one"), IfExists::fail));
  // A limit on file sizes fails a write as a full disk does.
  rlimit before{};
  ASSERT_EQ(getrlimit(RLIMIT_FSIZE, &before), 0);
  const auto old_handler = std::signal(SIGXFSZ, SIG_IGN);
  const rlimit small{10, before.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &small), 0);
  const auto result = write_durably(path, Bytes(100), IfExists::replace);
  ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &before), 0);
  std::signal(SIGXFSZ, old_handler);
  ASSERT_FALSE(result);
  EXPECT_EQ(as_text(read_whole(path, 3)->expose()), "one");
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder.path()), {}), 1);
}

TEST(durable_file, says_what_is_wrong_with_a_place) {
  const TemporaryFolder folder;
  EXPECT_FALSE(write_durably(folder.path() / "no" / "file", as_bytes("x"), IfExists::fail));
  EXPECT_EQ(read_whole(folder.path() / "none", 9).error().message,
            "cannot open " + (folder.path() / "none").string() + ": No such file or directory");
  EXPECT_EQ(read_whole(folder.path(), 9).error().message, folder.path().string() + " is not a file");
  std::ofstream(folder.path() / "large") << "0123456789";
  EXPECT_EQ(read_whole(folder.path() / "large", 9).error().message,
            (folder.path() / "large").string() + " is larger than the 9 bytes that such a file can have");
}

class KeystoreFile : public testing::Test {
 protected:
  const TemporaryFolder folder;
  const std::filesystem::path path = folder.path() / "keys";

  void SetUp() override { ASSERT_TRUE(create_keystore_file(path, as_bytes("sealed keys"))); }
};

TEST_F(KeystoreFile, is_read_again) { EXPECT_EQ(as_text(load_keystore_file(path)->expose()), "sealed keys"); }

TEST_F(KeystoreFile, is_never_overwritten) {
  EXPECT_FALSE(create_keystore_file(path, as_bytes("others")));
  EXPECT_EQ(as_text(load_keystore_file(path)->expose()), "sealed keys");
}

TEST_F(KeystoreFile, one_that_others_can_read_is_refused) {
  std::filesystem::permissions(path, std::filesystem::perms::group_read, std::filesystem::perm_options::add);
  const auto refused = load_keystore_file(path);
  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().message.find("chmod 600"), std::string::npos);
}

TEST_F(KeystoreFile, one_that_is_not_there_is_named) {
  EXPECT_EQ(load_keystore_file(folder.path() / "none").error().message,
            "cannot open " + (folder.path() / "none").string() + ": No such file or directory");
}

}  // namespace
}  // namespace caduceus

int renameat2(int from_folder, const char* from, int to_folder, const char* to, unsigned flags) noexcept {
  if (flags != 0 && caduceus::knows_no_flags) {
    errno = EINVAL;
    return -1;
  }
  return static_cast<int>(::syscall(SYS_renameat2, from_folder, from, to_folder, to, flags));
}
