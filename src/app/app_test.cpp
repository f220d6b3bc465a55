// The binary as a user calls it, and as its help and docs/commands.md describe it.
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "app/command_line.h"
#include "app/command_reference.h"
#include "app/commands.h"
#include "core/crypto/registration.h"
#include "test/process.h"
#include "test/temporary_folder.h"

namespace caduceus {
namespace {

Outcome run_program(const std::string& arguments) { return caduceus::run(CADUCEUS_BINARY " " + arguments); }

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
  const Outcome refused = caduceus::run("OPENSSL_CONF=" + config + " " CADUCEUS_BINARY " pkg init --dir " + directory);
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

TEST_F(App, help_has_an_example) {
  EXPECT_NE(run_program("--help").output.find("Example: caduceus pkg init"), std::string::npos);
  for (const std::string command : {"pkg init",
                                    "pkg parameters",
                                    "pkg token",
                                    "pkg serve",
                                    "enrol",
                                    "consortium new",
                                    "consortium show",
                                    "register",
                                    "doctor init",
                                    "doctor sync",
                                    "doctor serve",
                                    "doctor status",
                                    "doctor write",
                                    "doctor ask",
                                    "doctor grants",
                                    "doctor fetch",
                                    "doctor pin",
                                    "doctor emergency open",
                                    "doctor emergency read",
                                    "patient init",
                                    "patient status",
                                    "patient visit",
                                    "patient sync",
                                    "patient serve",
                                    "patient records",
                                    "patient read",
                                    "patient requests",
                                    "patient grant",
                                    "patient deny",
                                    "patient grants",
                                    "patient revoke",
                                    "patient accesses",
                                    "patient dispute",
                                    "patient biometrics enrol",
                                    "patient publish",
                                    "patient backup",
                                    "patient restore",
                                    "hospital hire",
                                    "hospital revoke",
                                    "hospital reinstate",
                                    "hospital doctors",
                                    "hospital reset-pin",
                                    "hospital serve"}) {
    const Outcome help = run_program(command + " --help");
    EXPECT_EQ(help.status, 0);
    EXPECT_NE(help.output.find("Example: caduceus " + command), std::string::npos) << help.output;
    EXPECT_EQ(run_program(command + " --no-such-option").status, 2) << command;
  }
}

// docs/architecture.md: nothing of caduceus-lab is linked into caduceus.
TEST_F(App, knows_nothing_of_the_laboratory) {
  for (const char* arguments : {"bench", "bench crypto", "sim", "--plant double-vote", "pkg --plant x"}) {
    EXPECT_EQ(run_program(arguments).status, 2) << arguments;
  }
  std::ifstream binary(CADUCEUS_BINARY, std::ios::binary);
  const std::string bytes((std::istreambuf_iterator<char>(binary)), {});
  ASSERT_GT(bytes.size(), 100'000U);
  for (const char* word : {"--plant", "caduceus-lab", "floor_us", "SeededRng"}) EXPECT_EQ(bytes.find(word), std::string::npos) << word;
}

using Names = std::set<std::string>;

// What most commands take stands there once, before the table.
const Names common{"--dir", "--passphrase-file", "--passphrase-fd", "--lang", "--json"};

// Returns what stands in `backquotes`.
Names quoted_in(std::string_view text) {
  Names found;
  for (std::size_t begin = text.find('`'); begin != std::string_view::npos; begin = text.find('`')) {
    text.remove_prefix(begin + 1);
    const std::size_t end = std::min(text.find('`'), text.size());
    found.emplace(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return found;
}

// Reads the table under "Options": "| `patient grant` | `--records`, `--hours` |", where several commands may share a
// row.
std::map<std::string, Names> documented_options() {
  std::map<std::string, Names> all;
  std::ifstream page(CADUCEUS_DOCS "/commands.md");
  bool is_table = false;
  for (std::string line; std::getline(page, line);) {
    if (line.starts_with("## ")) is_table = line == "## Options";
    if (!is_table || !line.starts_with("| `")) continue;
    const std::size_t end = line.find(" | ");
    for (const std::string& command : quoted_in(std::string_view(line).substr(0, end))) all[command] = quoted_in(line.substr(end));
  }
  return all;
}

Names options_of(const CommandDescription& command) {
  Names all;
  for (const OptionDescription& option : command.options) {
    for (std::string_view names = option.names; !names.empty();) {
      const std::string_view name = names.substr(0, names.find(','));
      names.remove_prefix(std::min(name.size() + 1, names.size()));
      if (name.starts_with("--") && !common.contains(std::string(name))) all.emplace(name);
    }
  }
  return all;
}

// docs/commands.md names every command, with the options that it has.
TEST(commands, are_documented_with_all_their_options) {
  std::map<std::string, Names> documented = documented_options();
  for_each_command(all_commands(), "", [&](const std::string& path, const CommandDescription& command) {
    if (!command.work) return;
    const Names options = options_of(command);
    std::string row = "| `" + path + "` |";
    for (const std::string& one : options) row += (one == *options.begin() ? " `" : ", `") + one + "`";
    const auto found = documented.extract(path);
    EXPECT_TRUE(found && found.mapped() == options) << "docs/commands.md, Options, needs this row:\n" << row << " |";
  });
  for (const auto& [command, options] : documented) ADD_FAILURE() << "docs/commands.md has a command that there is not: " << command;
}

TEST(commands, of_patients_doctors_and_hospitals_have_their_help_in_chinese) {
  const Names for_people{"", "try", "enrol", "register", "hospital", "patient", "verify", "doctor", "emr"};
  for_each_command(all_commands(), "", [&](const std::string& path, const CommandDescription& command) {
    if (!for_people.contains(path.substr(0, path.find(' ')))) return;
    Names texts{command.description};
    for (const Command& below : command.commands) texts.insert(below.description().description);
    for (const OptionDescription& option : command.options) texts.insert(option.description);
    for (const std::string& text : texts)
      EXPECT_NE(help_in(Language::chinese, text), text) << "src/app/help_words.cpp lacks it, for " << path;
  });
}

}  // namespace

}  // namespace caduceus
