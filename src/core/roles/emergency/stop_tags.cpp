#include "core/roles/emergency/stop_tags.h"

#include "core/crypto/primitives/hash.h"

namespace caduceus::roles {
namespace {

StopTag stop_tag_in(const Bytes32& code) { return decode<StopTag>(ByteView(code).first(sizeof(StopTag))).value(); }

}  // namespace

StopTag stop_tag(const SecretKey& key, std::string_view ingredient) { return stop_tag_in(mac(key, {as_bytes(ingredient)})); }

std::vector<StopTag> with_fillers(std::set<StopTag> tags, const SecretKey& key, const Identity& hospital) {
  for (std::uint32_t n = 0; tags.empty() || tags.size() % StopTags::block != 0; ++n)
    tags.insert(stop_tag_in(mac(key, {encode(hospital), encode(n)})));
  return {tags.begin(), tags.end()};
}

}  // namespace caduceus::roles
