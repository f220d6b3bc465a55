#include "core/crypto/one_time_string.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/crypto/registration.h"

namespace caduceus {
namespace {

// seq(…), built part by part.
void append_part(Bytes& out, ByteView part) {
  const auto length = big_endian(static_cast<std::uint32_t>(part.size()));
  out.insert(out.end(), length.begin(), length.end());
  out.insert(out.end(), part.begin(), part.end());
}

}  // namespace

OneTimeString slot_string(const NetworkId& net, const Slot& slot) {
  Bytes w;
  append_part(w, net);
  append_part(w, as_bytes("MED"));
  append_part(w, as_bytes("mr"));
  append_part(w, encode(slot.epoch));
  append_part(w, encode(slot.number));
  return {std::move(w)};
}

OneTimeString nonce_string(const NonceTerms& terms) {
  CHECK(terms.signers.size() == terms.nonces.size());
  Bytes w;
  append_part(w, terms.net);
  append_part(w, as_bytes(terms.chain));
  append_part(w, as_bytes(terms.purpose));
  for (const Identity& signer : terms.signers) append_part(w, encode(signer));
  for (const SignatureNonce& nonce : terms.nonces) append_part(w, nonce);
  return {std::move(w)};
}

Checked<UnusedString> OwnNonce::claim(const NonceTerms& terms, const Identity& self) && {
  const SignatureNonce own = std::exchange(nonce_, SignatureNonce{});
  const bool listed_once = std::ranges::count(terms.signers, self) == 1 && std::ranges::count(terms.nonces, own) == 1;
  if (own == SignatureNonce{} || !listed_once || terms.signers.size() != terms.nonces.size()) return reject(Reject::aggregate_w_not_own);
  const auto place = std::ranges::find(terms.signers, self) - terms.signers.begin();
  if (terms.nonces[static_cast<std::size_t>(place)] != own) return reject(Reject::aggregate_w_not_own);
  return UnusedString::assume_unused(nonce_string(terms));
}

Checked<void> SlotMark::check() const {
  if (next_k > Slot::per_epoch) return reject(Reject::too_long);
  return {};
}

SlotLedger::SlotLedger(SlotRules rules, std::uint8_t device, SlotMark mark)
    : rules_(rules), device_(device), mark_(mark), next_k_(mark.next_k) {
  CHECK(device < devices_per_signer);
  CHECK(mark.check().has_value());
}

void SlotLedger::wait_beyond(Epoch epoch) {
  SlotMark mark = wanted_.value_or(mark_);
  mark.not_before = std::max(mark.not_before, std::max(epoch, mark.epoch) + 2);
  wanted_ = mark;
}

void SlotLedger::restored(Time now) { wait_beyond(epoch_at(now)); }

void SlotLedger::seen_on_chain(const Slot& slot, Time now) {
  if (slot.device() != device_) return;
  // What this ledger gave out itself, or will never give out, says nothing new.
  const bool behind_us = slot.epoch < mark_.epoch || (slot.epoch == mark_.epoch && slot.k() < next_k_);
  const Epoch not_before = wanted_ ? wanted_->not_before : mark_.not_before;
  if (!behind_us && slot.epoch >= not_before) wait_beyond(std::max(epoch_at(now), slot.epoch));
}

Checked<std::optional<ReservedSlot>> SlotLedger::take(Time now, Time newest_sblock) {
  if (distance(now, newest_sblock) > rules_.clock_tolerance) return reject(Reject::slot_clock);
  const Epoch not_before = wanted_ ? wanted_->not_before : mark_.not_before;
  if (epoch_at(now) < not_before) return reject(Reject::slot_waiting);

  const Epoch epoch = std::max(epoch_at(now), mark_.epoch);
  const std::uint32_t k = epoch == mark_.epoch ? next_k_ : 0;
  if (k >= Slot::per_epoch) return reject(Reject::slot_exhausted);
  if (epoch == mark_.epoch && k < mark_.next_k && not_before == mark_.not_before) {
    ++next_k_;
    const Slot slot{epoch, static_cast<std::uint16_t>(16 * k + device_)};
    return ReservedSlot{slot, UnusedString::assume_unused(slot_string(rules_.net, slot))};
  }
  wanted_ = SlotMark{epoch, std::min(k + rules_.run, Slot::per_epoch), not_before};
  return std::nullopt;
}

void SlotLedger::persisted(const SlotMark& mark) {
  CHECK(mark >= mark_);  // the disk never moves back
  if (mark.epoch != mark_.epoch) next_k_ = 0;
  mark_ = mark;
  // While this mark was on its way to the disk, the clock may have been set back and a lower one been wanted: only its wait still counts.
  if (wanted_ && std::pair(wanted_->epoch, wanted_->next_k) < std::pair(mark.epoch, mark.next_k)) {
    wanted_ = SlotMark{mark.epoch, mark.next_k, wanted_->not_before};
  }
  if (wanted_ == mark) wanted_.reset();
}

}  // namespace caduceus
