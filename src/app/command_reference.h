// Writes the reference to the commands from their description: manual pages, what a shell needs to complete commands
// and options, and the types of the pages' API.
#pragma once

#include "app/command_names.h"
#include "client/operation/command.h"

namespace caduceus {

[[nodiscard]] inline bool is_flag(const OptionDescription& option) { return std::holds_alternative<bool*>(option.value); }

// Calls `visit(path, command)` for a command and all under it. A path is what one types after "caduceus": "patient
// grant".
void for_each_command(const Command& command, const std::string& path, const auto& visit) {
  visit(path, command.description());
  for (const Command& one : command.description().commands) {
    for_each_command(one, command_path(path, one.description().name), visit);
  }
}

// Returns a manual page, for man(1), of one of the program's parties; of all of them for an empty name. Errors: there
// is no such party.
[[nodiscard]] Result<std::string> manual_of(const Command& program, const std::string& party);

// Returns docs/reference/command-reference.md: all commands by task, with their options and examples.
[[nodiscard]] std::string reference_of(const Command& program);

// Adds `caduceus manual`. `all` makes the program with all its commands.
void add_manual(const Command& program, Command (*all)());

// Returns what a shell needs to complete the program's commands and options.
// REQUIRES: the shell is bash, zsh or fish.
[[nodiscard]] std::string completion_of(const Command& program, const std::string& shell);

// Adds `caduceus completion`. `all` makes the program with all its commands.
void add_completion(const Command& program, Command (*all)());

// Adds `caduceus api`: the pages' API, for whoever writes pages or programs that use it.
void add_api(const Command& program);

}  // namespace caduceus
