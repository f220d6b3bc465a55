#include "core/roles/excerpt.h"

#include <algorithm>
#include <bit>
#include <map>

#include "core/base/check.h"
#include "core/crypto/primitives/hash.h"

namespace caduceus::roles {
namespace {

constexpr std::string_view excerpt_purpose = "excerpt";

Bytes excerpt_binding(const Identity& patient, const ExcerptChange& change) {
  const SecretBytes parts = sequence({encode(patient), encode(change.hospital), encode(change.number)});
  return {parts.expose().begin(), parts.expose().end()};
}

Bytes32 excerpt_statement(const ExcerptChange& change) {
  return hash({encode(change.hospital), encode(change.number), change.address, change.token_hash, hash({change.sealed.value})});
}

}  // namespace

void Excerpt::mark_updates_by(const std::set<RecordPlace>& missing) {
  std::map<RecordPlace, std::set<std::uint32_t>> marks;
  for (const ExcerptUpdate& update : updates.items) {
    if (missing.contains(update.by)) marks[update.record].insert(update.position);
  }
  std::set<RecordPlace> readable;
  for (CatalogueItem& item : page.items.items) {
    if (!has_bytes_in_excerpt(item)) continue;
    readable.insert(item.place);
    std::set<std::uint32_t>& outdated = marks[item.place];
    outdated.insert(item.outdated.items.begin(), item.outdated.items.end());
    item.outdated.items.assign(outdated.begin(), outdated.end());
    item.outdated.items.resize(std::min(outdated.size(), CatalogueItem::most_outdated));
  }
  std::erase_if(updates.items, [&](const ExcerptUpdate& one) { return !readable.contains(one.record) || !readable.contains(one.by); });
}

ExcerptKeys excerpt_keys(const SecretKey& list_token) {
  return {derive_key(KeyHash::hsk, "excerpt-key", {list_token.expose()}), derive_key(KeyHash::hsk, "excerpt-token", {list_token.expose()})};
}

Bytes32 excerpt_locator(const SecretKey& key) { return derive_key(KeyHash::hsk, "excerpt-locator", {key.expose()}).expose(); }

Bytes32 excerpt_address(const Identity& patient, const Identity& hospital, const Bytes32& slot, const Bytes32& locator) {
  return hash({as_bytes("excerpt"), encode(patient), encode(hospital), slot, locator});
}

ListedChange seal_excerpt(const ExcerptName& name, const ExcerptKeys& keys, std::uint64_t number, const Excerpt& excerpt, Rng& rng) {
  const SecretBytes encoded = encode_secret(excerpt);
  CHECK(encoded.size() <= excerpt_room);
  SecretBytes plain = encode_secret(static_cast<std::uint32_t>(encoded.size()));
  plain.append(encoded.expose());
  plain.resize(std::max(least_excerpt_bytes, std::bit_ceil(plain.size())));
  const Bytes32 address = excerpt_address(name.patient, name.hospital, name.slot, excerpt_locator(keys.key));
  ListedChange listed{{name.hospital, number, address, hash({keys.token.expose()})}, Wiped(keys.token.expose())};
  listed.change.sealed.value = seal(keys.key, excerpt_binding(name.patient, listed.change), plain.expose(), rng);
  return listed;
}

ListedChange withdraw_excerpt(const Identity& hospital, std::uint64_t number, const Bytes32& address) {
  return {{hospital, number, address}};
}

void sign_change(const G1& ppub, const SigningKey& signer, ExcerptChange& change, Rng& rng) {
  change.signature = sign(ppub, signer, excerpt_purpose, excerpt_statement(change), rng);
}

Checked<void> verify(const G1& ppub, const VerificationKey& signer, const ExcerptChange& change) {
  return caduceus::verify(ppub, signer, excerpt_purpose, excerpt_statement(change), change.signature);
}

Checked<void> verify(const G1& ppub, const VerificationKey& signer, const ListedChange& listed) {
  const bool has_its_token = listed.change.is_withdrawal() ? listed.token == Bytes32{} : hash({listed.token}) == listed.change.token_hash;
  if (!has_its_token) return reject(Reject::signature_invalid);
  return verify(ppub, signer, listed.change);
}

Checked<Excerpt> open_excerpt(const Identity& patient, const SecretKey& key, const ExcerptChange& change) {
  if (change.is_withdrawal()) return reject(Reject::excerpt_unknown);
  TRY(const SecretBytes plain, open(key, excerpt_binding(patient, change), change.sealed.value));
  Reader reader(plain.expose());
  std::uint32_t size = 0;
  TRY_VOID(caduceus::read(reader, size));
  TRY(const ByteView encoded, reader.take(size));
  return decode<Excerpt>(encoded);
}

}  // namespace caduceus::roles
