// Reads a configuration file: one `name = value` a line, where the names are those of a command's options
// (docs/operate/install.md, "The configuration file"). A command takes such a file by declaring the option --config.
#pragma once

#include <filesystem>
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

// Says where a wrong value was given: on a line of the file, which may be an empty path, or else on the command line.
// `names` are the setting's names without dashes, the standard one first.
[[nodiscard]] tl::unexpected<Failure> at_setting(const std::filesystem::path& file, const std::vector<std::string>& names,
                                                 const std::string& value, const Failure& what);

}  // namespace caduceus
