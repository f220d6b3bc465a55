// Takes a page's request apart by the description of an operation (client/operation/command.h), as app/command_line.h
// does with a command line.
#pragma once

#include "client/operation/command.h"
#include "client/words/phrases.h"

namespace caduceus {

// InputFiles gives the paths of the files that a page names: a path itself never comes from a page.
class InputFiles {
 public:
  virtual ~InputFiles() = default;

  // Returns where a file lies that was sent whole. Nothing: there is none of this id.
  [[nodiscard]] virtual std::optional<std::filesystem::path> sent(std::string_view id) const = 0;
  // Returns where an operation makes what a page names so, in a folder that is there. Nothing: the name is not plain.
  [[nodiscard]] virtual std::optional<std::filesystem::path> made(std::string_view name) const = 0;
};

// Fills the variables of the command's options from a JSON object, whose keys are the options' long names. Errors, in
// this language: the body is none; a key is unknown; a value is of another type, or breaks a rule of its option.
[[nodiscard]] Result<void> fill_input(const Command& command, const std::string& body, Language language, const InputFiles& files);

}  // namespace caduceus
