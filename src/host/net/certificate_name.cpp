// Writes and reads the name in a certificate, which takes no OpenSSL.
#include <charconv>

#include "host/net/certificate.h"

namespace caduceus {
namespace {

constexpr std::string_view pkg_name = "caduceus:pkg";
constexpr std::array all_roles = {Role::hospital, Role::doctor, Role::patient, Role::patient_med, Role::miner};

}  // namespace

std::string certificate_name(const Subject& subject) {
  const auto* identity = std::get_if<Identity>(&subject);
  if (identity == nullptr) return std::string(pkg_name);
  return "caduceus:" + std::string(name(identity->role)) + ":" + identity->name.value + ":" + std::to_string(identity->version);
}

Checked<Subject> parse_certificate_name(std::string_view text) {
  if (text == pkg_name) return Subject(Pkg{});
  const std::size_t role_at = text.find(':') + 1;
  const std::size_t name_at = text.find(':', role_at) + 1;
  const std::size_t version_at = text.find(':', name_at) + 1;
  if (role_at == 0 || name_at == 0 || version_at == 0) return reject(Reject::certificate_name);
  const std::string_view role = text.substr(role_at, name_at - 1 - role_at);
  const auto known = std::ranges::find(all_roles, role, [](Role one) { return name(one); });
  if (known == all_roles.end()) return reject(Reject::certificate_name);

  Identity identity{*known, {std::string(text.substr(name_at, version_at - 1 - name_at))}, 0};
  std::from_chars(text.data() + version_at, text.data() + text.size(), identity.version);
  // Decoding the identity checks all rules of names. A text that the identity does not give again was another one.
  if (!decode<Identity>(encode(identity)) || certificate_name(identity) != text) return reject(Reject::certificate_name);
  return Subject(std::move(identity));
}

}  // namespace caduceus
