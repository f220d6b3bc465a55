// Reads a passphrase from the terminal, a file, or an open file descriptor. It never comes from the command line, which
// every user can read.
#pragma once

#include <filesystem>
#include <string_view>
#include <variant>

#include "core/base/result.h"
#include "core/base/secret.h"

namespace caduceus {

struct AskOnTerminal {
  std::string again;      // a new passphrase is asked for twice, the second time by these words
  std::size_t least = 0;  // how many bytes it has at least
  std::string file_option = "--passphrase-file";  // what the user is told to give if there is no terminal
};
struct ReadFromFile {
  std::filesystem::path path;
};
struct ReadFromDescriptor {
  int descriptor;  // stays open
};
using PassphraseSource = std::variant<AskOnTerminal, ReadFromFile, ReadFromDescriptor>;

constexpr std::size_t passphrase_limit = 1024;  // bytes

// Returns what is typed, or the first line of the file or descriptor without its end. On the terminal, `prompt` asks
// for the passphrase, which is not shown.
[[nodiscard]] Result<SecretBytes> read_passphrase(const PassphraseSource& source, std::string_view prompt);

}  // namespace caduceus
