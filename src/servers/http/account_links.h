// Keeps the links between doctors of the staff portal and their accounts at the identity provider, each with the doctor's keys for
// reading (docs/reference/security.md#single-sign-on). A link is one file in the doctor's directory, encrypted under a key of the hospital's.
// No backup has it. Any thread may use this class.
#pragma once

#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>

#include "core/base/result.h"
#include "core/base/secret.h"
#include "servers/http/openid_client.h"

namespace caduceus {

struct AccountLink {
  Blob<0, 255> subject{};
  Text<0, 255> account{};  // what the provider calls the user
  Bytes32 keystore{};  // the SHA-256 of the doctor's own, which changes with the passphrase
  Blob<0, 1U << 16U> keys{};  // Encrypted. A link that has ended has none, and stays only so that a refusal can name its reason.

  [[nodiscard]] std::string subject_text() const { return std::string(as_text(subject.value)); }
  static auto fields(auto& self, auto visit) { return visit(self.subject, self.account, self.keystore, self.keys); }
};

class AccountLinks {
 public:
  static constexpr std::chrono::days longest_without_passphrase{90};

  // A link opens only for the same hospital, issuer, client and login.
  AccountLinks(std::filesystem::path doctors, const SecretKey& hospital_key, const OpenIdSettings& provider);

  // Returns a link that still lacks the provider's account, and stores nothing.
  [[nodiscard]] AccountLink prepare(const std::string& login, const Bytes32& keystore, const SecretBytes& keys) const;
  // Replaces the doctor's link. Failure: another doctor's link in force has this subject; the disk.
  [[nodiscard]] Result<void> store(const std::string& login, const AccountLink& link);

  // Returns the only doctor whose link has this subject, even if it has ended. It is empty if there is none, or several.
  [[nodiscard]] std::string login_of(const std::string& subject) const;
  [[nodiscard]] std::optional<AccountLink> in_force(const std::string& login) const;
  // Failure: no link is in force.
  [[nodiscard]] Result<SecretBytes> keys_of(const std::string& login) const;

  // Notes that the doctor has just signed in with the passphrase.
  void prolong(const std::string& login);
  // Destroys the keys of each link that is no longer in force, or whose doctor is dismissed. A link of other settings is treated as
  // remove_ended_account_links() does, since the present settings may be mistyped.
  void review(const std::function<bool(const std::string& login)>& is_dismissed);

 private:
  [[nodiscard]] std::optional<AccountLink> read(const std::string& login) const;
  [[nodiscard]] Result<void> write(const std::string& login, const AccountLink& link) const;

  std::filesystem::path doctors_;
  SecretKey key_;
  std::mutex changing_;
};

// Both need no key. The second is for a portal that runs without single sign-on: it removes the links that are too old for any settings,
// and those of dismissed doctors.
[[nodiscard]] Result<void> remove_account_link(const std::filesystem::path& doctor);
void remove_ended_account_links(const std::filesystem::path& doctors, const std::function<bool(const std::string& login)>& is_dismissed);

}  // namespace caduceus
