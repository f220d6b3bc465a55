#include "core/door/member_name.h"

#include <charconv>

namespace caduceus::door {
namespace {

constexpr std::array all_roles = {Role::hospital, Role::doctor, Role::patient, Role::patient_med, Role::miner};

}  // namespace

std::string member_name(const Identity& member) {
  return "caduceus:" + std::string(name(member.role)) + ":" + member.name.value + ":" + std::to_string(member.version);
}

Checked<Identity> parse_member_name(std::string_view text) {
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
  if (!decode<Identity>(encode(identity)) || member_name(identity) != text) return reject(Reject::certificate_name);
  return identity;
}

}  // namespace caduceus::door
