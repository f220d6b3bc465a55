// docs/commands.md names every command, with the options that it has.
#include "app/commands.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <set>

#include "app/help_words.h"
#include "app/option_words.h"

namespace caduceus {
namespace {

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
