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
  patient.add_subcommand("records", "");
  const auto on = [&](std::string line) {
    EXPECT_THROW(app.parse(line), CLI::ParseError);
    return on_unknown_word(app, app.remaining(true));
  };
  EXPECT_EQ(on("patient record"), "there is no command caduceus patient record: did you mean caduceus patient records?");
  EXPECT_EQ(on("patient --dir"), "--dir comes after the command: caduceus patient COMMAND --dir …");
  EXPECT_EQ(on("quite-another"), "there is no command caduceus quite-another: caduceus --help lists the commands");
}

}  // namespace
}  // namespace caduceus
