#include "core/crypto/catalogue_grant.h"

#include "core/crypto/primitives/hash.h"

namespace caduceus {
namespace {

// The size of sealed terms tells the number of withheld records only to within 64.
constexpr std::size_t withheld_block = 1536;

ByteArray<16> first_half(const Bytes32& digest) {
  ByteArray<16> half{};
  std::copy_n(digest.begin(), half.size(), half.begin());
  return half;
}

SecretKey withheld_key(const AgreedKeys& link) { return derive_key(KeyHash::hsk, "withheld", {link.to_responder.expose()}); }

std::optional<std::size_t> position_among_chosen(const GrantTerms& terms, const RecordPlace& place) {
  const auto found = std::ranges::lower_bound(terms.chosen.items, place);
  if (found == terms.chosen.items.end() || *found != place) return std::nullopt;
  return static_cast<std::size_t>(found - terms.chosen.items.begin());
}

}  // namespace

RecordDigest record_digest(ByteView record) { return first_half(sha256(record)); }

std::vector<std::uint32_t> GrantTerms::positions_spent(std::span<const RecordPlace> records) const {
  if (!spends_uses()) return {};
  std::vector<std::uint32_t> positions;
  for (const RecordPlace& place : records) {
    if (const auto position = position_among_chosen(*this, place)) positions.push_back(static_cast<std::uint32_t>(*position));
  }
  return positions;
}

Checked<void> GrantTerms::check() const {
  if (!is_strictly_ascending(chosen.items) || is_chosen(catalogue_place)) return reject(Reject::policy_records);
  if (team && team->role != Role::hospital) return reject(Reject::policy_parties);
  return {};
}

Checked<GrantTerms> seal_terms(GrantTerms terms, const Withheld& withheld, const AgreedKeys& link, Rng& rng) {
  if (terms.chosen.items.size() + withheld.records.items.size() > most_grant_records) return reject(Reject::too_long);
  TRY_VOID(terms.check());
  SecretBytes plain = encode_secret(withheld);
  plain.resize((plain.size() / withheld_block + 1) * withheld_block);
  const bool is_version_2 = terms.is_version_2();
  terms.salt = rng.bytes<16>();
  if (is_version_2) terms.set_version_2();
  terms.withheld.value = seal(withheld_key(link), terms.salt, plain.expose(), rng);
  return terms;
}

Checked<Withheld> open_withheld(const GrantTerms& terms, const AgreedKeys& link) {
  TRY(const SecretBytes plain, open(withheld_key(link), terms.salt, terms.withheld.value));
  declassify(plain.expose());  // it holds no key, and decides what is listed
  Reader reader(plain.expose());
  Withheld withheld;
  TRY_VOID(read(reader, withheld));
  if (std::ranges::any_of(plain.expose().last(reader.left()), [](Byte byte) { return byte != 0; })) return reject(Reject::not_canonical);
  return withheld;
}

Policy catalogue_policy(Policy policy, const GrantTerms& terms) {
  policy.id = first_half(hash({as_bytes("grant terms"), encode(terms)}));
  policy.records.items = {catalogue_place};
  if (terms.team) policy.doctor = care_team();
  if (!terms.spends_uses()) policy.uses = Policy::most_uses;
  return policy;
}

Checked<void> check_terms(const Policy& policy, const GrantTerms& terms) {
  if (policy != catalogue_policy(policy, terms)) return reject(Reject::grant_forged);
  // A wallet dates a grant back a little, for a hospital whose clock is behind.
  constexpr std::uint64_t dated_back = 3'600'000;
  if (terms.team && distance(policy.not_before, policy.expires) > longest_team_grant + dated_back) return reject(Reject::policy_period);
  return {};
}

Checked<void> check_reader(const Policy& policy, const GrantTerms& terms, const Licence& licence) {
  if (terms.team && *terms.team != licence.hospital) return reject(Reject::team_other);
  if (!terms.team && policy.doctor != licence.doctor) return reject(Reject::grant_not_for_us);
  return {};
}

std::vector<const SecretKey*> CatalogueGrant::keys_of(const RecordPlaces& records) const {
  std::vector<const SecretKey*> found;
  found.reserve(records.items.size());
  for (const RecordPlace& place : records.items) {
    const auto position = position_among_chosen(terms, place);
    found.push_back(position ? &keys.items[*position] : nullptr);
  }
  return found;
}

CatalogueGrant CatalogueGrant::copy() const {
  CatalogueGrant same{grant, terms, {}};
  for (const SecretKey& key : keys.items) same.keys.items.push_back(key.copy());
  return same;
}

Checked<void> CatalogueGrant::check() const {
  TRY_VOID(check_terms(grant.policy, terms));
  if (keys.items.size() != terms.chosen.items.size()) return reject(Reject::grant_factors);
  return {};
}

Checked<CatalogueGrant> make_catalogue_grant(const Policy& policy, const GrantTerms& terms, const Initiator& link,
                                             std::span<const Secret<Scalar>* const> factors) {
  const Secret<Scalar> whole = catalogue_factor(link.factors());
  TRY(Grant grant, make_grant(policy, link, std::array{&whole}));
  CatalogueGrant made{std::move(grant), terms, {}};
  const Bytes32 id = policy_hash(policy);
  for (const auto* factor : factors) made.keys.items.push_back(chosen_key(*factor, id));
  TRY_VOID(made.check());
  return made;
}

bool needs_record_key(const GrantTerms& terms, const Withheld& withheld, const RecordPlace& place,
                      const RecordCircumstances& circumstances) {
  if (terms.is_chosen(place)) return true;
  if (circumstances.is_released) return false;
  if (circumstances.corrects_closed) return true;
  if (withheld.is_old(place) ? !circumstances.was_held : circumstances.is_moved) return true;
  if (withheld.names(place)) return true;
  return !terms.follows() && !circumstances.is_version_of_shared;
}

Secret<Scalar> catalogue_factor(const InitialFactors& link) {
  auto factors = encryption_factors(link, catalogue_place.batch, catalogue_place.index);
  CHECK(factors.has_value());
  return std::move(factors->front());
}

SecretKey chosen_key(const Secret<Scalar>& factor, const Bytes32& policy) {
  const SecretBytes bytes = encode_secret(factor);
  return derive_key(KeyHash::hsk, "record-key", {bytes.expose(), policy});
}

}  // namespace caduceus
