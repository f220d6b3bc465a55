// The binary as a user calls it.
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "core/crypto/registration.h"
#include "test/paths.h"
#include "test/process.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

Outcome run_program(const std::string& arguments) { return caduceus::run(program_path() + " " + arguments); }

class App : public testing::Test {
 protected:
  const TemporaryFolder folder;
  const std::string directory = (folder.path() / "authority").string();
  const std::string passphrase = (folder.path() / "passphrase").string();

  void SetUp() override { std::ofstream(passphrase) << "open sesame\n"; }
  [[nodiscard]] Outcome pkg(const std::string& command, const std::string& rest = " --json") const {
    return run_program("pkg " + command + " --dir " + directory + " --passphrase-file " + passphrase + rest);
  }
};

TEST_F(App, an_authority_keeps_its_parameters) {
  const Outcome made = pkg("init");
  ASSERT_EQ(made.status, 0) << made.output;
  const auto json = nlohmann::json::parse(made.output);
  EXPECT_TRUE(decode<SystemParameters>(*from_hex(json.at("parameters").get<std::string>())));
  EXPECT_EQ(pkg("parameters").output, made.output);
  EXPECT_NE(pkg("parameters", "").output.find(json.at("sha256").get<std::string>()), std::string::npos);
}

TEST_F(App, an_authority_is_not_made_twice) {
  ASSERT_EQ(pkg("init").status, 0);
  const Outcome again = pkg("init");
  EXPECT_EQ(again.status, 1);
  EXPECT_NE(again.output.find("already exists"), std::string::npos) << again.output;
  EXPECT_EQ(pkg("parameters").status, 0);
}

TEST_F(App, a_wrong_passphrase_opens_nothing) {
  ASSERT_EQ(pkg("init").status, 0);
  std::ofstream(passphrase) << "open barley\n";
  const Outcome refused = pkg("parameters");
  EXPECT_EQ(refused.status, 1);
  EXPECT_NE(refused.output.find("wrong passphrase"), std::string::npos) << refused.output;
}

TEST_F(App, the_passphrase_can_come_from_a_descriptor_and_is_never_an_argument) {
  EXPECT_EQ(run_program("pkg init --dir " + directory + " --passphrase-fd 0 --json < " + passphrase).status, 0);
  EXPECT_EQ(run_program("pkg init --dir " + directory + " --passphrase sesame").status, 2);
  EXPECT_EQ(run_program("pkg init --dir " + directory + " --passphrase-fd -1").status, 2);
}

TEST_F(App, says_that_openssl_is_configured_without_its_algorithms) {
  const std::string config = (folder.path() / "openssl.cnf").string();
  std::ofstream(config) << "openssl_conf = all\n[all]\nalg_section = algorithms\n[algorithms]\ndefault_properties = fips=yes\n";
  const Outcome refused = caduceus::run("OPENSSL_CONF=" + config + " " + program_path() + " pkg init --dir " + directory);
  EXPECT_EQ(refused.status, 1);
  EXPECT_NE(refused.output.find("default_properties"), std::string::npos) << refused.output;
}

TEST_F(App, errors_say_what_to_do) {
  const Outcome none = pkg("parameters");
  EXPECT_EQ(none.status, 1);
  EXPECT_NE(none.output.find("caduceus pkg init --dir"), std::string::npos) << none.output;
  EXPECT_EQ(run_program("pkg init --dir /proc/none --passphrase-file " + passphrase).status, 1);
  EXPECT_EQ(run_program("setsid").status, 2);
  EXPECT_EQ(run_program("").status, 2);
}

// docs/reference/architecture.md: nothing of caduceus-lab is linked into caduceus.
TEST_F(App, knows_nothing_of_the_laboratory) {
  for (const char* arguments : {"bench", "bench crypto", "sim", "--plant double-vote", "pkg --plant x"}) {
    EXPECT_EQ(run_program(arguments).status, 2) << arguments;
  }
  // A sanitized program is too large to search with sanitized code.
  const auto grep = [](const std::string& word) { return caduceus::run("LC_ALL=C grep -qF -e " + word + " " + program_path()).status; };
  ASSERT_EQ(grep("--passphrase-file"), 0);
  for (const char* word : {"--plant", "caduceus-lab", "floor_us", "SeededRng"}) EXPECT_EQ(grep(word), 1) << word;
}

}  // namespace

}  // namespace caduceus
