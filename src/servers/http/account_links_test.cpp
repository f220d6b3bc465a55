// Tests whom a link admits, and each way in which it ends.
#include "servers/http/account_links.h"

#include <gtest/gtest.h>

#include "core/crypto/primitives/hash.h"
#include "host/store/durable_file.h"
#include "test/temporary_folder.h"

namespace caduceus::account_links_test {
namespace {

namespace fs = std::filesystem;

struct AccountLinksTest : testing::Test {
  AccountLinksTest() {
    for (const char* const login : {"lee", "kim"}) {
      EXPECT_TRUE(make_folder(folder.path() / login));
      set_keystore(login, "first");
    }
    EXPECT_TRUE(link("lee", "u7"));
  }

  void set_keystore(const std::string& login, std::string_view content) const {
    EXPECT_TRUE(write_durably(folder.path() / login / "member.keystore", as_bytes(content), IfExists::replace));
  }
  Result<void> link(const std::string& login, std::string_view subject) {
    AccountLink made = links.prepare(login, sha256(as_bytes("first")), SecretBytes(as_bytes("reading keys")));
    made.subject.value.assign(subject.begin(), subject.end());
    return links.store(login, made);
  }
  void review(bool is_dismissed = false) {
    links.review([&](const std::string& /*login*/) { return is_dismissed; });
  }
  void age(std::chrono::days by) const { fs::last_write_time(file, fs::last_write_time(file) - by); }

  const TemporaryFolder folder;
  const fs::path file = folder.path() / "lee" / "account-link";
  const SecretKey key{Bytes32{1}};
  const OpenIdSettings provider{"https://idp.example", "portal", {}, {}, {}};
  AccountLinks links{folder.path(), key, provider};
};

TEST_F(AccountLinksTest, JoinOneSubjectToOneDoctor) {
  review();
  EXPECT_EQ(links.login_of("u7"), "lee");
  EXPECT_EQ(links.login_of("u8"), "");
  EXPECT_EQ(as_text(links.keys_of("lee").value().expose()), "reading keys");
  EXPECT_EQ(link("kim", "u7").error().message, "this account is already linked to another doctor, who has to unlink it first");
  EXPECT_TRUE(link("lee", "u8"));
  EXPECT_EQ(links.login_of("u7"), "");
  EXPECT_TRUE(link("kim", "u7"));
}

TEST_F(AccountLinksTest, OpenForNoOtherLoginHospitalIssuerOrClient) {
  fs::copy_file(file, folder.path() / "kim" / "account-link");
  EXPECT_FALSE(links.in_force("kim"));
  EXPECT_FALSE(AccountLinks(folder.path(), SecretKey(Bytes32{2}), provider).in_force("lee"));
  EXPECT_FALSE(AccountLinks(folder.path(), key, {"https://other.example", "portal", {}, {}, {}}).in_force("lee"));
  EXPECT_FALSE(AccountLinks(folder.path(), key, {"https://idp.example", "other", {}, {}, {}}).in_force("lee"));
}

TEST_F(AccountLinksTest, OutlastAMistypedClientIdUntilTheyEnd) {
  AccountLinks mistyped(folder.path(), key, {"https://idp.example", "protal", {}, {}, {}});
  ASSERT_TRUE(link("kim", "u8"));
  mistyped.review([](const std::string& login) { return login == "kim"; });
  EXPECT_TRUE(links.in_force("lee"));
  EXPECT_FALSE(fs::exists(folder.path() / "kim" / "account-link"));
  age(std::chrono::days(91));
  mistyped.review([](const std::string& /*login*/) { return false; });
  EXPECT_FALSE(fs::exists(file));
}

TEST_F(AccountLinksTest, EndForGoodWithANewPassphrase) {
  set_keystore("lee", "second");
  EXPECT_FALSE(links.keys_of("lee"));
  review();
  set_keystore("lee", "first");
  EXPECT_FALSE(links.keys_of("lee"));
}

TEST_F(AccountLinksTest, DoNotReturnAfterAReinstatement) {
  review(true);
  review();
  EXPECT_FALSE(links.in_force("lee"));
  EXPECT_EQ(links.login_of("u7"), "lee");
  EXPECT_TRUE(link("kim", "u7"));
  EXPECT_EQ(links.login_of("u7"), "kim");
}

TEST_F(AccountLinksTest, EndNinetyDaysAfterTheLastPassphrase) {
  age(std::chrono::days(89));
  links.prolong("lee");
  age(std::chrono::days(89));
  EXPECT_TRUE(links.in_force("lee"));
  age(std::chrono::days(2));
  links.prolong("lee");
  EXPECT_FALSE(links.in_force("lee"));
}

TEST_F(AccountLinksTest, OutlastAStartWithoutSingleSignOnUntilTheyEnd) {
  remove_ended_account_links(folder.path(), [](const std::string& /*login*/) { return false; });
  EXPECT_TRUE(links.in_force("lee"));
  remove_ended_account_links(folder.path(), [](const std::string& /*login*/) { return true; });
  EXPECT_FALSE(fs::exists(file));
}

}  // namespace
}  // namespace caduceus::account_links_test
