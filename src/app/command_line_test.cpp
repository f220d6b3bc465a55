#include "app/command_line.h"

#include <gtest/gtest.h>

#include <CLI/CLI.hpp>

namespace caduceus {
namespace {

TEST(meant_command, is_the_nearest_word) {
  const std::vector<std::string> known{"records", "read", "requests", "revoke", "grant", "grants"};
  EXPECT_EQ(meant_word("record", known), "records");
  EXPECT_EQ(meant_word("raed", known), "read");
  EXPECT_EQ(meant_word("req", known), "requests");
  EXPECT_EQ(meant_word("grnat", known), "grant");
  for (const std::string_view none : {"", "x", "backup", "zzzzzz"}) EXPECT_EQ(meant_word(none, known), std::nullopt) << none;
}

TEST(meant_command, is_said_with_the_group_it_is_in) {
  CLI::App app("a program");
  app.require_subcommand(1);
  CLI::App& patient = *app.add_subcommand("patient", "");
  patient.require_subcommand(1);
  CLI::App& records = *patient.add_subcommand("records", "");
  int newest = 0;
  records.add_option("--newest", newest)->required()->check(CLI::PositiveNumber);
  records.add_option("--passphrase-file");
  const auto on = [&](const std::string& line) -> std::string {
    try {
      app.parse(line);
    } catch (const CLI::ParseError& error) {
      return usage_error(app, error.what()).message;
    }
    return "accepted";
  };
  EXPECT_EQ(on("patient record"), "unknown command record: did you mean caduceus patient records?");
  EXPECT_EQ(on("patient --dir"), "--dir comes after the command: see caduceus patient --help");
  EXPECT_EQ(on("patient"), "a command is required: see caduceus patient --help");
  EXPECT_EQ(on("quite-another"), "unknown command quite-another: see caduceus --help");
  EXPECT_EQ(on("patient records --newset 1"), "unknown option --newset: did you mean --newest?");
  EXPECT_EQ(on("patient records --passphrase=secret"), "unknown option --passphrase: did you mean --passphrase-file?");
  const std::string see = ": see caduceus patient records --help";
  EXPECT_EQ(on("patient records"), "--newest is required" + see);
  EXPECT_EQ(on("patient records --newest"), "--newest is missing a value" + see);
  EXPECT_EQ(on("patient records --newest 0"), "--newest has an invalid value" + see);
  EXPECT_EQ(on("patient records --newest 1.5"), "--newest has an invalid value" + see);
  EXPECT_EQ(on("patient records --newest 1 --newest 2"), "--newest has too many values" + see);
  EXPECT_EQ(on("patient records secret"), "an argument has no option before it, such as --dir" + see);
}

}  // namespace
}  // namespace caduceus
