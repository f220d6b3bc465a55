#include "core/roles/name_tags.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"

namespace caduceus::roles {

SecretKey name_tag_key(const AgreedKeys& link) { return derive_key(KeyHash::hsk, "name-tags", {link.to_responder.expose()}); }

NameTag name_tag(const SecretKey& key, NameTagKind kind, std::string_view name) {
  const Bytes32 whole = mac(key, {std::array{static_cast<Byte>(kind)}, as_bytes(name)});
  NameTag tag{};
  std::copy_n(whole.begin(), tag.size(), tag.begin());
  return tag;
}

}  // namespace caduceus::roles
