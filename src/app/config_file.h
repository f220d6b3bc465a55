// Reads a configuration file: one `name = value` a line, where the names are those of a command's options
// (docs/operations.md, "The configuration file"). A command takes such a file by declaring the option --config.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "client/operation/command.h"

namespace caduceus {

// Returns a file's settings as arguments such as "--threads=4", without the options that are among the `given` arguments.
// Errors: the message has the line and the setting, and never a value.
[[nodiscard]] Result<std::vector<std::string>> config_arguments(const CommandDescription& command, std::string_view bytes,
                                                                std::span<const std::string> given);

// Returns a command line with the settings of the file that its --config names, if it has one.
[[nodiscard]] Result<std::vector<std::string>> with_config_file(const Command& program, std::vector<std::string> words);

}  // namespace caduceus
