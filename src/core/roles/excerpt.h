// Defines excerpts, which let an emergency read a hospital's urgent records while that hospital is down (docs/protocol.md §7, "Excerpts").
// A hospital encrypts one for each linked patient and keyslot. Two other members, its holders, store it without knowing whose it is.
//
//   hospital   excerpt_keys(), excerpt_address(), seal_excerpt() or withdraw_excerpt(), sign_change()
//   holder     verify() a ListedChange; later is_proved_by() its token (emergency_right.h)
//   reader     excerpt_keys(), list_proof() under the token, verify() the ExcerptChange, open_excerpt()
#pragma once

#include <set>

#include "core/roles/catalogue_request.h"

namespace caduceus::roles {

struct ExcerptKeys {
  SecretKey key;  // K_A, which decrypts
  SecretKey token;  // σ_A, under which a reader proves an emergency to a holder; a colleague has a σ′ instead

  [[nodiscard]] ExcerptKeys copy() const { return {key.copy(), token.copy()}; }
  static auto fields(auto& self, auto visit) { return visit(self.key, self.token); }
};
// `list_token` is τ_A.
[[nodiscard]] ExcerptKeys excerpt_keys(const SecretKey& list_token);
// Returns ℓ_A, which a holder learns only from a reader. `key` is K_A.
[[nodiscard]] Bytes32 excerpt_locator(const SecretKey& key);
// `slot` is H(Keyslot).
[[nodiscard]] Bytes32 excerpt_address(const Identity& patient, const Identity& hospital, const Bytes32& slot, const Bytes32& locator);

// Limits an excerpt with its padding, which makes its size a power of two.
constexpr std::size_t least_excerpt_bytes = 8U << 10U, most_excerpt_bytes = 512U << 10U;
// Limits its encoding, which follows its length.
constexpr std::size_t excerpt_room = most_excerpt_bytes - sizeof(std::uint32_t);

[[nodiscard]] inline bool has_bytes_in_excerpt(const CatalogueItem& item) {
  return (item.state == ItemState::current || item.state == ItemState::withdrawal) && !item.is_hidden && !item.is_damaged;
}

struct ExcerptRecord {
  RecordHead head{};
  Wiped<Blob<0, most_excerpt_bytes>> emr{};

  static auto fields(auto& self, auto visit) { return visit(self.head, self.emr); }
};

// Says that one of an excerpt's records updates an entry of another. A successor that removes the record marks the entry as outdated.
struct ExcerptUpdate {
  RecordPlace record{};
  std::uint32_t position = 0;  // clinical::Entry::position
  RecordPlace by{};

  static auto fields(auto& self, auto visit) { return visit(self.record, self.position, self.by); }
};

struct Excerpt {
  CataloguePage page{};  // complete, from the beginning, and without tokens, cursor or stamp
  List<ExcerptRecord, CataloguePage::most_items> records{};  // one for each item that is current or a withdrawal, and not hidden
  LostPeriods lost_periods{};
  std::uint32_t left_out = 0;  // urgent records that do not fit, are damaged or are hidden for erasure
  List<ExcerptUpdate, most_excerpt_bytes> updates{};

  static auto fields(auto& self, auto visit) {
    return visit(self.page, self.records, self.lost_periods, self.left_out, self.updates, self.page.stop_tags);
  }
  // Marks the entries that these records update as possibly outdated, because the reader does not get the records.
  void mark_updates_by(const std::set<RecordPlace>& missing);
};

// Replaces whatever is at an address with a lower number.
struct ExcerptChange {
  Identity hospital{};  // ID_A, also when its successor signs
  std::uint64_t number = 0;  // rises within the hospital's list, and is at least the time in milliseconds
  Bytes32 address{};
  Bytes32 token_hash{};  // H(σ_A); zeros in a withdrawal
  Blob<0, most_excerpt_bytes + aead_nonce_size + aead_tag_size> sealed{};  // empty in a withdrawal
  Signature signature{};

  [[nodiscard]] bool is_withdrawal() const { return sealed.value.empty(); }
  static auto fields(auto& self, auto visit) {
    return visit(self.hospital, self.number, self.address, self.token_hash, self.sealed, self.signature);
  }
};

// A change as the hospital and its holders have it. A reader never gets the token, with which a colleague could outlast a hand-over.
struct ListedChange {
  ExcerptChange change{};
  Wiped<Bytes32> token{};  // σ_A; zeros in a withdrawal

  static auto fields(auto& self, auto visit) { return visit(self.change, self.token); }
};

// Says which excerpt is meant.
struct ExcerptName {
  Identity patient{};
  Identity hospital{};
  Bytes32 slot{};  // H(Keyslot)

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.slot); }
  friend bool operator==(const ExcerptName&, const ExcerptName&) = default;
};

// Both return a change that is still to be signed. REQUIRES: the excerpt's encoding fits excerpt_room.
[[nodiscard]] ListedChange seal_excerpt(const ExcerptName& name, const ExcerptKeys& keys, std::uint64_t number, const Excerpt& excerpt,
                                        Rng& rng);
[[nodiscard]] ListedChange withdraw_excerpt(const Identity& hospital, std::uint64_t number, const Bytes32& address);
// `signer` is the change's hospital, or its successor.
void sign_change(const G1& ppub, const SigningKey& signer, ExcerptChange& change, Rng& rng);

// The caller decides whether `signer` may sign for the change's hospital, and a reader compares the address. Errors: signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& signer, const ExcerptChange& change);
// Also checks the token against its hash (signature_invalid).
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& signer, const ListedChange& listed);

// `key` is K_A. Errors: excerpt_unknown for a withdrawal; sealed_invalid, and those of decode().
[[nodiscard]] Checked<Excerpt> open_excerpt(const Identity& patient, const SecretKey& key, const ExcerptChange& change);

}  // namespace caduceus::roles
