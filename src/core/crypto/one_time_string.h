// The strings w under which identity-based signatures are made (docs/protocol.md §3, R5). A signer that uses one w for two messages
// lets anyone sign anything in its name, so a w that may be signed under is a value of a type of its own, which is used up.
#pragma once

#include <compare>
#include <initializer_list>
#include <optional>
#include <span>
#include <utility>

#include "core/base/identity.h"
#include "core/base/rng.h"

namespace caduceus {

// The network: H(genesis) of the consortium.
using NetworkId = Bytes32;

struct OneTimeString {
  Bytes bytes;
  friend auto operator<=>(const OneTimeString&, const OneTimeString&) = default;
};

// A signer's n-th signature of an epoch on one of its devices: number = 16·k + device.
struct Slot {
  static constexpr std::uint32_t per_epoch = 4096;  // k < 4096

  Epoch epoch;
  std::uint16_t number = 0;

  [[nodiscard]] std::uint32_t k() const { return number / 16U; }
  [[nodiscard]] std::uint8_t device() const { return number % 16U; }
  static auto fields(auto& self, auto visit) { return visit(self.epoch, self.number); }
  friend auto operator<=>(const Slot&, const Slot&) = default;
};

// w = (net, "MED", "mr", epoch, slot), for tx_mr and TX_mr.
OneTimeString slot_string(const NetworkId& net, const Slot& slot);

// 32 bytes that a signer drew for one signature; they are part of its w.
using SignatureNonce = Bytes32;

// w = (net, chain, purpose, IDs, one nonce a signer), for SUP's transactions and patients' calls.
struct NonceTerms {
  NetworkId net;
  std::string_view chain;    // "SUP" or "MED"
  std::string_view purpose;  // of the transaction
  std::vector<Identity> signers;
  std::vector<SignatureNonce> nonces;  // of the signers, in their order
};
OneTimeString nonce_string(const NonceTerms& terms);

// A w under which its holder has not signed yet, and which signing takes away. It comes from a SlotLedger or from one's own nonce.
class UnusedString {
 public:
  UnusedString(UnusedString&&) = default;
  UnusedString& operator=(UnusedString&&) = default;
  UnusedString(const UnusedString&) = delete;
  UnusedString& operator=(const UnusedString&) = delete;
  ~UnusedString() = default;

  // The caller answers for it: vectors, and attacks that sign twice.
  static UnusedString assume_unused(OneTimeString w) { return UnusedString(std::move(w)); }

  [[nodiscard]] const OneTimeString& string() const { return w_; }

 private:
  explicit UnusedString(OneTimeString w) : w_(std::move(w)) {}
  OneTimeString w_;
};

// One's own fresh nonce, good for one signature.
class OwnNonce {
 public:
  static OwnNonce draw(Rng& rng) { return OwnNonce(rng.bytes<32>()); }
  // By hand: a default move would leave the nonce behind as well, to be claimed again.
  OwnNonce(OwnNonce&& other) noexcept : nonce_(std::exchange(other.nonce_, SignatureNonce{})) {}
  OwnNonce& operator=(OwnNonce&& other) noexcept {
    nonce_ = std::exchange(other.nonce_, SignatureNonce{});
    return *this;
  }
  OwnNonce(const OwnNonce&) = delete;
  OwnNonce& operator=(const OwnNonce&) = delete;
  ~OwnNonce() = default;

  [[nodiscard]] const SignatureNonce& value() const { return nonce_; }

  // The w of these terms, to be signed under by `self`. Reject::aggregate_w_not_own unless the terms hold this nonce, once, at
  // self's place. The nonce is used up either way.
  [[nodiscard]] Checked<UnusedString> claim(const NonceTerms& terms, const Identity& self) &&;

 private:
  explicit OwnNonce(const SignatureNonce& nonce) : nonce_(nonce) {}
  SignatureNonce nonce_;  // zero once it is used up
};

// What is on disk: no slot below (epoch, next_k) will be used again, and none of an epoch before not_before.
struct SlotMark {
  Epoch epoch;
  std::uint32_t next_k = 0;
  Epoch not_before;

  static auto fields(auto& self, auto visit) { return visit(self.epoch, self.next_k, self.not_before); }
  [[nodiscard]] Checked<void> check() const;
  friend auto operator<=>(const SlotMark&, const SlotMark&) = default;
};

// Of genesis (§10).
struct SlotRules {
  NetworkId net{};
  std::uint64_t epoch_length = 600'000;       // ms
  std::uint64_t clock_tolerance = 7'200'000;  // ms between the clock and the newest Sblock
  std::uint32_t run = 16;                     // slots reserved by one fsync
};

struct ReservedSlot {
  Slot slot;
  UnusedString w;
};

// SlotLedger knows which slots a signer may still use (R5): over crashes, restored backups and clocks that jump, never one twice.
//
// A pure state machine whose "persist" comes before its "release": take() gives a slot only when a mark above it is on disk.
//
//   auto slot = ledger.take(now, newest_sblock);       // a refusal, a slot, or nothing yet
//   if (auto mark = ledger.to_persist()) {             // nothing yet: write the mark, fsync,
//     store(*mark);
//     ledger.persisted(*mark);                         // say so, and take again
//   }
class SlotLedger {
 public:
  // The ledger of a key that was made just now, or of a signer that goes on after a crash with the mark it finds on disk.
  // Device 0–15 (CHECK).
  SlotLedger(SlotRules rules, std::uint8_t device, SlotMark mark = {});

  // The mark came from a backup: what was signed since is unknown. Waits for the second epoch after now and after the mark.
  void restored(Time now);

  // A slot that the chain shows as this signer's. When this ledger did not give it out and still could, there is
  // or was another: it waits for the second epoch after now, the mark and that slot. Slots of other devices are not its business.
  void seen_on_chain(const Slot& slot, Time now);

  // The lowest free slot of now's epoch, or of the mark's when the clock was set back behind it. Nothing when to_persist() must be
  // on disk first. Reject::slot_clock, slot_waiting, slot_exhausted.
  [[nodiscard]] Checked<std::optional<ReservedSlot>> take(Time now, Time newest_sblock);

  // What must be on disk before take() goes on.
  [[nodiscard]] std::optional<SlotMark> to_persist() const { return wanted_; }
  // It is: `mark` is a value that to_persist() gave.
  void persisted(const SlotMark& mark);

 private:
  [[nodiscard]] Epoch epoch_at(Time now) const { return Epoch(now.value() / rules_.epoch_length); }
  void wait_beyond(Epoch epoch);

  SlotRules rules_;
  std::uint8_t device_;
  SlotMark mark_;                   // on disk
  std::optional<SlotMark> wanted_;  // to be on disk
  std::uint32_t next_k_;            // the lowest slot of mark_.epoch that was not given out; below mark_.next_k they are reserved
};

}  // namespace caduceus
