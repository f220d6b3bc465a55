#include "servers/http/account_links.h"

#include "core/crypto/primitives/aead.h"
#include "core/crypto/primitives/hash.h"
#include "host/runtime/system.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

constexpr const char* link_file = "account-link";  // Its time is that of the last sign-in with the passphrase.
constexpr std::size_t largest_link = 1U << 17U;

std::vector<std::string> linked_logins(const std::filesystem::path& doctors) {
  std::vector<std::string> all;
  std::error_code error, missing;
  for (std::filesystem::directory_iterator next(doctors, error), end; !error && next != end; next.increment(error)) {
    if (std::filesystem::exists(next->path() / link_file, missing)) all.push_back(next->path().filename().string());
  }
  return all;
}

// Returns nothing if the disk does not say.
std::optional<bool> is_recent_link(const std::filesystem::path& doctor) {
  std::error_code error;
  const auto since = std::filesystem::last_write_time(doctor / link_file, error);
  if (error) return std::nullopt;
  return std::filesystem::file_time_type::clock::now() - since < AccountLinks::longest_without_passphrase;
}

void remove_link_if_ended(const std::filesystem::path& doctor, bool is_dismissed) {
  if (is_dismissed || !is_recent_link(doctor).value_or(true)) std::ignore = remove_account_link(doctor);
}

}  // namespace

AccountLinks::AccountLinks(std::filesystem::path doctors, const SecretKey& hospital_key, const OpenIdSettings& provider)
    : doctors_(std::move(doctors)),
      key_(derive_key(KeyHash::hsk, "account links", {hospital_key.expose(), as_bytes(provider.issuer), as_bytes(provider.client_id)})) {}

AccountLink AccountLinks::prepare(const std::string& login, const Bytes32& keystore, const SecretBytes& keys) const {
  SystemRandom random;
  return {{}, {}, keystore, {seal(key_, as_bytes("keys " + login), keys.expose(), random)}};
}

std::optional<AccountLink> AccountLinks::read(const std::string& login) const {
  const auto sealed = read_whole(doctors_ / login / link_file, largest_link);
  if (!sealed) return std::nullopt;
  const auto opened = open(key_, as_bytes("link " + login), sealed->expose());
  auto link = opened ? decode<AccountLink>(opened->expose()) : reject(opened.error());
  return link ? *std::move(link) : AccountLink{};
}

Result<void> AccountLinks::write(const std::string& login, const AccountLink& link) const {
  SystemRandom random;
  return write_durably(doctors_ / login / link_file, seal(key_, as_bytes("link " + login), encode(link), random), IfExists::replace);
}

Result<void> AccountLinks::store(const std::string& login, const AccountLink& link) {
  const std::scoped_lock lock(changing_);
  for (const std::string& other : linked_logins(doctors_)) {
    if (other == login || read(other).value_or(AccountLink{}).subject.value != link.subject.value) continue;
    if (in_force(other)) return failure("this account is already linked to another doctor, who has to unlink it first"_t);
    TRY_VOID(remove_account_link(doctors_ / other));
  }
  return write(login, link);
}

std::string AccountLinks::login_of(const std::string& subject) const {
  std::vector<std::string> all = linked_logins(doctors_);
  std::erase_if(all, [&](const std::string& login) { return read(login).value_or(AccountLink{}).subject_text() != subject; });
  return all.size() == 1 ? all.front() : "";
}

std::optional<AccountLink> AccountLinks::in_force(const std::string& login) const {
  std::optional<AccountLink> link = read(login);
  if (!link || link->keys.value.empty()) return std::nullopt;
  const auto keystore = read_whole(doctors_ / login / "member.keystore", largest_link);
  const bool is_recent = is_recent_link(doctors_ / login).value_or(false);
  return is_recent && keystore && sha256(keystore->expose()) == link->keystore ? link : std::nullopt;
}

Result<SecretBytes> AccountLinks::keys_of(const std::string& login) const {
  auto keys = open(key_, as_bytes("keys " + login), in_force(login).value_or(AccountLink{}).keys.value);
  if (!keys) return failure("your account is not linked: sign in with your passphrase, and link it under Your account"_t);
  return *std::move(keys);
}

void AccountLinks::prolong(const std::string& login) {
  const std::scoped_lock lock(changing_);
  std::error_code ignored;  // The link then ends earlier.
  if (in_force(login))
    std::filesystem::last_write_time(doctors_ / login / link_file, std::filesystem::file_time_type::clock::now(), ignored);
}

// If the disk fails, a sign-in is still refused, and the next review tries again.
void AccountLinks::review(const std::function<bool(const std::string&)>& is_dismissed) {
  for (const std::string& login : linked_logins(doctors_)) {
    const std::scoped_lock lock(changing_);
    std::optional<AccountLink> link = read(login);
    if (link && link->subject.value.empty()) remove_link_if_ended(doctors_ / login, is_dismissed(login));
    if (!link || link->keys.value.empty() || (in_force(login) && !is_dismissed(login))) continue;
    link->keys = {};
    if (std::error_code gone; std::filesystem::exists(doctors_ / login / link_file, gone)) std::ignore = write(login, *link);
  }
}

Result<void> remove_account_link(const std::filesystem::path& doctor) {
  std::error_code error;
  const bool was_there = std::filesystem::remove(doctor / link_file, error);
  if (error) return failure("cannot write {0}: {1}"_t, {doctor.string(), Failure(error.message())});
  return was_there ? sync_folder(doctor) : Result<void>();
}

void remove_ended_account_links(const std::filesystem::path& doctors, const std::function<bool(const std::string&)>& is_dismissed) {
  for (const std::string& login : linked_logins(doctors)) remove_link_if_ended(doctors / login, is_dismissed(login));
}

}  // namespace caduceus
