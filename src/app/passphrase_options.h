// Where the passphrase of a keystore comes from.
#pragma once

#include "client/operation/command.h"
#include "host/store/passphrase.h"

namespace caduceus {

struct PassphraseOptions {
  std::filesystem::path file;
  int descriptor = -1;

  void declare(const Command& command);
  // Declares --new-passphrase-file and --new-passphrase-fd, for a command that takes a second one.
  void declare_new(const Command& command);
  [[nodiscard]] bool is_given() const { return !file.empty() || descriptor >= 0; }
  // Reads the passphrase. A terminal asks for it by `prompt`, and for a new one by `again` once more.
  [[nodiscard]] Result<SecretBytes> read(std::string_view prompt, const std::string& again = {}) const;
};

}  // namespace caduceus
