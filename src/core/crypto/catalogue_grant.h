// Defines the terms of a catalogue grant (docs/protocol.md §17). Its policy names only catalogue_place, and its id is the
// hash of these terms. Requests and answers are those of grant.h, at one pairing each.
#pragma once

#include "core/crypto/grant.h"

namespace caduceus {

// Limits the chosen and the withheld records of one grant together, so that it fits a mailbox message and its terms a shared row.
constexpr std::size_t most_grant_records = 20'480;
constexpr std::uint64_t longest_team_grant = 90ULL * 86'400'000;  // ms

// Recognises a record's bytes under another htxM. Zeros stand for unknown bytes, and match nothing.
using RecordDigest = ByteArray<16>;
[[nodiscard]] RecordDigest record_digest(ByteView record);

struct WithheldRecord {
  RecordPlace place{};
  RecordDigest digest{};

  static auto fields(auto& self, auto visit) { return visit(self.place, self.digest); }
  friend auto operator<=>(const WithheldRecord&, const WithheldRecord&) = default;
};

// The part of the terms that only patient and hospital can read.
struct Withheld {
  std::optional<RecordPlace> after{};  // records up to this number are old
  List<WithheldRecord, most_grant_records> records{};

  [[nodiscard]] bool is_old(const RecordPlace& place) const { return after && place <= *after; }
  [[nodiscard]] bool names(const RecordPlace& place) const {
    return std::ranges::find(records.items, place, &WithheldRecord::place) != records.items.end();
  }
  // Terms of version 3 are those of version 2 that name catalogue_place first. Earlier programs read them as version 2.
  [[nodiscard]] bool is_version_3() const { return !records.items.empty() && records.items.front().place == catalogue_place; }
  void set_version_3() {
    if (!is_version_3()) records.items.insert(records.items.begin(), {catalogue_place, {}});
  }
  static auto fields(auto& self, auto visit) { return visit(self.after, self.records); }
  friend bool operator==(const Withheld&, const Withheld&) = default;
};

struct GrantTerms {
  // Ends the salt of version 2, so that earlier programs still decode the terms (docs/protocol.md §17, "Catalogue grants").
  static constexpr std::string_view version_2_mark = "terms v2";

  ByteArray<16> salt{};
  List<RecordPlace, most_grant_records> chosen{};  // strictly ascending
  std::uint16_t topics = 0;  // clinical::Topics; none: the grant does not follow
  std::optional<Identity> team{};  // the hospital whose staff may read
  Blob<0, 500'000> withheld{};  // sealed

  [[nodiscard]] bool is_version_2() const { return as_text(salt).ends_with(version_2_mark); }
  void set_version_2() { std::ranges::copy(as_bytes(version_2_mark), std::span(salt).last(version_2_mark.size()).begin()); }
  [[nodiscard]] bool follows() const { return topics != 0; }
  [[nodiscard]] bool spends_uses() const { return !follows() && !team; }
  [[nodiscard]] bool is_chosen(const RecordPlace& place) const { return std::ranges::binary_search(chosen.items, place); }
  // Returns the positions in `chosen` of those of these records whose reading spends a use.
  [[nodiscard]] std::vector<std::uint32_t> positions_spent(std::span<const RecordPlace> records) const;

  static auto fields(auto& self, auto visit) { return visit(self.salt, self.chosen, self.topics, self.team, self.withheld); }
  // Errors: policy_records, policy_parties.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const GrantTerms&, const GrantTerms&) = default;
};

// Returns the terms with a fresh salt of their version, and the sealed `withheld`. `link` has the keys of the patient's link with the hospital.
// Errors: too_long above most_grant_records; those of GrantTerms::check().
[[nodiscard]] Checked<GrantTerms> seal_terms(GrantTerms terms, const Withheld& withheld, const AgreedKeys& link, Rng& rng);
// Errors: sealed_invalid, not_canonical, and those of decode().
[[nodiscard]] Checked<Withheld> open_withheld(const GrantTerms& terms, const AgreedKeys& link);

// Returns the policy with what the terms decide: its id and records, the doctor of a team, and 1,000 uses where none are spent.
[[nodiscard]] Policy catalogue_policy(Policy policy, const GrantTerms& terms);
// Checks that these are the policy's terms. Errors: grant_forged; policy_period for a team's grant that lasts too long.
[[nodiscard]] Checked<void> check_terms(const Policy& policy, const GrantTerms& terms);
// Checks that the grant is for the holder of this licence, and verifies no signature. Errors: team_other, grant_not_for_us.
[[nodiscard]] Checked<void> check_reader(const Policy& policy, const GrantTerms& terms, const Licence& licence);

struct CatalogueGrant {
  Grant grant{};
  GrantTerms terms{};
  List<SecretKey, most_grant_records> keys{};  // k_j of the chosen records, in their order

  // Returns k_j of each record, or null if it was not chosen. The pointers are into `keys`.
  [[nodiscard]] std::vector<const SecretKey*> keys_of(const RecordPlaces& records) const;
  [[nodiscard]] CatalogueGrant copy() const;

  static auto fields(auto& self, auto visit) { return visit(self.grant, self.terms, self.keys); }
  // Errors: grant_factors; those of check_terms().
  [[nodiscard]] Checked<void> check() const;
};

// Makes the grant from catalogue_policy(), seal_terms(), and the factors s_α^j of the chosen records in their order.
// Errors: those of make_grant() and CatalogueGrant::check().
[[nodiscard]] Checked<CatalogueGrant> make_catalogue_grant(const Policy& policy, const GrantTerms& terms, const Initiator& link,
                                                           std::span<const Secret<Scalar>* const> factors);

// Says whether a record's own key k_j enters the key of its answer. The reader has k_j only of the chosen records, and so cannot
// decrypt any other record for which this holds, even if the hospital sends it.
[[nodiscard]] bool needs_record_key(const GrantTerms& terms, const Withheld& withheld, const RecordPlace& place,
                                    const RecordCircumstances& circumstances);
// Returns s_α of catalogue_place.
[[nodiscard]] Secret<Scalar> catalogue_factor(const InitialFactors& link);
// Returns k_j from s_α^j and H(policy).
[[nodiscard]] SecretKey chosen_key(const Secret<Scalar>& factor, const Bytes32& policy);

}  // namespace caduceus
