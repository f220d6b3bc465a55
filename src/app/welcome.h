// The page for a folder in which nobody has begun yet: there a person gives her invitation, or her recovery code, and
// chooses a passphrase. Then her own pages take its place, at the same address.
#pragma once

#include "app/start.h"
#include "client/operation/operation.h"
#include "client/operation/session.h"

namespace caduceus {

// Newcomer is the session of a person who has no keys yet.
class Newcomer final : public Session {
 public:
  Newcomer(std::filesystem::path folder, Language language) : Session(language), folder_(std::move(folder)) {}

  [[nodiscard]] Result<void> enter() override { return {}; }
  void leave() override {}

  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  // Lets `work` fill the folder, under this passphrase. Errors: the passphrase is too short; those of `work`.
  [[nodiscard]] Result<Report> begin(std::string_view passphrase, const std::function<Result<Report>(SecretBytes)>& work);
  // Returns the folder's passphrase. Nothing: no work has succeeded yet.
  [[nodiscard]] const std::optional<SecretBytes>& passphrase() const { return passphrase_; }

 private:
  std::filesystem::path folder_;
  std::optional<SecretBytes> passphrase_;
};

// WelcomeInput is what a newcomer typed, and is wiped. No command line is made of it.
struct WelcomeInput {
  std::string text, passphrase;

  WelcomeInput() = default;
  WelcomeInput(const WelcomeInput&) = delete;
  WelcomeInput& operator=(const WelcomeInput&) = delete;
  ~WelcomeInput();
  void declare(const Command& command);
};

// Welcome says how a party begins.
struct Welcome {
  Role role;
  std::string last_file;  // that `start` writes into the folder
  Start start;
  std::vector<Operation<Newcomer>> other_ways;

  // Whether nobody has begun in a folder, or was interrupted.
  [[nodiscard]] bool is_needed_in(const std::filesystem::path& folder) const;
};

// Welcomed is what her own pages need, so that her browser goes on with them.
struct Welcomed {
  SecretBytes passphrase;
  std::uint16_t port = 0;
  std::string token;  // of the link that her browser opens next
};

// Shows the page until she has begun. Returns nothing at SIGINT or SIGTERM. Errors: as PageServer::open().
[[nodiscard]] Result<std::optional<Welcomed>> serve_welcome(const Welcome& welcome, Newcomer& newcomer, std::uint16_t port, bool json);

}  // namespace caduceus
