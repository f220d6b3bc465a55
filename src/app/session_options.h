// Makes the commands of a party out of its table of operations: each opens the session, runs the operation, and shows
// its answer.
#pragma once

#include <iostream>

#include "app/language_option.h"
#include "app/passphrase_options.h"
#include "app/show.h"
#include "client/operation/operation.h"

namespace caduceus {

// What every command of a party takes. S is Wallet, DoctorSession or Desk.
template <class S>
struct SessionOptions : LanguageOption {
  std::filesystem::path directory;
  PassphraseOptions passphrase;
  bool json = false;

  void declare(const Command& command) {
    command.add_option("--dir", directory, std::string(S::folder_is)).required();
    passphrase.declare(command);
    declare_language(command);
    command.add_flag("--json", json, "print one JSON object");
  }
  [[nodiscard]] Result<SecretBytes> read_passphrase() const { return passphrase.read(say(S::asks_passphrase)); }
  // Opens the session. Its progress is said on standard error.
  [[nodiscard]] Result<std::unique_ptr<S>> open() const {
    TRY(SecretBytes words, read_passphrase());
    return open(std::move(words));
  }
  [[nodiscard]] Result<std::unique_ptr<S>> open(SecretBytes words) const {
    TRY(auto session, S::open(directory, std::move(words), language_of(language)));
    session->on_progress([](const std::string& how_far) { std::cerr << how_far << '\n'; });
    return session;
  }
};

// Adds a command an operation. An operation of two words is in the group of the first one, which is there already.
template <class S>
void add_operations(const Command& party, const std::vector<Operation<S>>& table) {
  for (const Operation<S>& one : table) {
    const std::size_t space = one.name.find(' ');
    const Command group = space == std::string::npos ? party : party.add_group(one.name.substr(0, space), "");
    const Command command = group.add_command(one.name.substr(space + 1), one.description, one.example);
    auto access = std::make_shared<SessionOptions<S>>();
    access->declare(command);
    command.runs([access, run = one.begin(command)]() -> Result<void> {
      TRY(const auto session, access->open());
      TRY(const Report report, run(*session));
      return show_report(access->json, report);
    });
  }
}

}  // namespace caduceus
