// The rules of the help, as properties of all commands.
#include "app/command_help.h"

#include <gtest/gtest.h>

#include <CLI/CLI.hpp>
#include <regex>

#include "app/command_line.h"
#include "app/command_names.h"
#include "app/command_reference.h"
#include "app/commands.h"
#include "client/hospital/session/hospital_folder.h"
#include "core/roles/emergency/emergency_reasons.h"
#include "test/paths.h"
#include "test/process.h"

namespace caduceus {
namespace {

void for_all_commands(const std::function<void(const std::string&, const CommandDescription&)>& check) {
  for_each_command(all_commands(), "", [&](const std::string& path, const CommandDescription& command) {
    SCOPED_TRACE("caduceus " + path);
    check(path, command);
  });
}

std::vector<Wording> help_texts(const std::string& path, const CommandDescription& command) {
  std::vector<Wording> texts{command.description};
  for (const TaskGroup& group : task_groups(command, path)) texts.push_back(group.heading);
  for (const OptionDescription& option : command.options) texts.push_back(option.description);
  return texts;
}

std::string printed_help(const std::string& words) { return run("LC_ALL=C " + program_path() + " " + words + " --help").output; }

TEST(help, is_printed_for_every_command_and_alias) {
  for_all_commands([](const std::string& path, const CommandDescription& command) {
    const std::string help = help_of(command, path, Language::english), alias = command_alias(path);
    EXPECT_EQ(printed_help(path), help);
    if (alias.empty()) return;
    EXPECT_EQ(printed_help(path.substr(0, path.size() - command.name.size()) + alias), help);
  });
}

TEST(help, lists_every_command_once_in_a_short_group) {
  for_all_commands([](const std::string& path, const CommandDescription& command) {
    const std::vector<TaskGroup> groups = task_groups(command, path);
    std::size_t listed = 0;
    for (const TaskGroup& group : groups) {
      listed += group.commands.size();
      EXPECT_LE(group.commands.size(), 12U) << group.heading.english();
      EXPECT_TRUE(std::ranges::count(groups, false, &TaskGroup::is_hidden) == 1 || group.heading.english() != "Commands")
          << group.commands.front().description().name << " needs a task in src/app/command_names.cpp";
    }
    EXPECT_EQ(listed, command.commands.size());
  });
}

TEST(help, hides_what_only_the_web_apps_use_and_the_reference_has_it_with_its_keys) {
  EXPECT_EQ(printed_help("doctor").find("\n  draft "), std::string::npos);
  EXPECT_NE(printed_help("doctor draft save").find("Usage: caduceus doctor draft save"), std::string::npos);
  const std::string reference = reference_of(all_commands());
  for (const char* const part : {"### doctor draft save", "JSON: `records` ([PatientRecordRow](#patientrecordrow) list), `as_of`",
                                 "### PatientRecordRow\n\n`place`"})
    EXPECT_NE(reference.find(part), std::string::npos) << part;
}

// These texts are whole in the catalogue, so they cannot be put together from the values.
TEST(help, has_the_reasons_and_the_default_that_the_program_has) {
  std::string help = std::regex_replace(printed_help("doctor emergency open"), std::regex("\\s+"), " ");
  for (const roles::EmergencyReason& one : roles::emergency_reasons)
    EXPECT_NE(help.find(" " + std::to_string(one.code) + " " + std::string(one.word)), std::string::npos) << one.word;
  help = std::regex_replace(printed_help("hospital init"), std::regex("\\s+"), " ");
  EXPECT_NE(help.find("on MED; " + std::to_string(HospitalConfig().publish_seconds) + " by default"), std::string::npos);
}

TEST(help, has_an_example_of_the_command_itself_that_parses) {
  for_all_commands([](const std::string& path, const CommandDescription& command) {
    const std::string example = example_of(command, path);
    ASSERT_TRUE(!example.empty() && example.starts_with(path)) << example;
    if (!command.work) return;
    CLI::App parser;
    declare_options(command, parser);
    const std::string arguments = example.substr(0, example.find_first_of("|>")).substr(path.size());
    EXPECT_NO_THROW(parser.parse(arguments)) << example;
    EXPECT_THROW(parser.parse(arguments + " --no-such-option"), CLI::ParseError);
  });
}

TEST(help, shows_every_name_of_an_option_and_all_mean_the_same) {
  for_all_commands([](const std::string& path, const CommandDescription& command) {
    CLI::App parser;
    declare_options(command, parser);
    const std::string help = help_of(command, path, Language::english);
    for (const OptionDescription& option : command.options) {
      for (const std::string& name : option_names(option)) {
        EXPECT_EQ(parser.get_option(name), parser.get_option("--" + option.key()));
        EXPECT_NE(help.find(name), std::string::npos) << name;
      }
    }
  });
}

TEST(help, has_no_parser_jargon_and_assumes_no_gender) {
  const std::regex unwanted(
      R"(\bU?INT\b|TEXT:|NEGATIVE|POSITIVE|Excludes:|Needs:|\d{10}|\{\d\}|default: [;)]|\b([Ss]?[Hh]e|him|his|hers?)\b|她|他)");
  const std::regex other("其他");
  for_all_commands([&](const std::string& path, const CommandDescription& command) {
    for (const Language language : {Language::english, Language::chinese}) {
      const std::string help = std::regex_replace(help_of(command, path, language), other, "");
      EXPECT_FALSE(std::regex_search(help, unwanted)) << help;
    }
  });
}

TEST(help, uses_the_standard_terms) {
  const std::regex unwanted(R"(^[^A-Z]|\.$|\b(door|house|pages|backing|backed|letters?|relay|question|seat|sealed|lies?|folders?)\b)");
  for_all_commands([&](const std::string& path, const CommandDescription& command) {
    for (const Wording wording : help_texts(path, command)) {
      const std::string text(wording.english());
      EXPECT_FALSE(std::regex_search(text, unwanted)) << "Use a capital, no full stop, and the glossary's terms: " << text;
      EXPECT_NE(wording.chinese(), text) << "Its translation in po/zh_CN.po is empty or fuzzy";
    }
  });
}

TEST(help, gives_ranges_and_defaults_in_words_whatever_else_was_typed) {
  EXPECT_NE(printed_help("patient serve --every 77").find("(1 to 86400; default: 5)"), std::string::npos);
  EXPECT_NE(printed_help("patient serve --lang zh").find("（1 至 86400；默认：5）"), std::string::npos);
}

}  // namespace
}  // namespace caduceus
