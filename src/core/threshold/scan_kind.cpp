#include "core/threshold/scan_kind.h"

#include <algorithm>

#include "core/finger/finger_kind.h"

namespace caduceus::threshold {
namespace {

struct NamingNonce {
  ByteArray<4> tag{'l', 'o', 'c', 'k'};
  LockName lock;
  ByteArray<23> guess{};

  static auto fields(auto& self, auto visit) { return visit(self.tag, self.lock, self.guess); }
};

}  // namespace

Checked<void> LockName::check() const {
  if ((kind == ScanKind::file && number != 0) || (kind == ScanKind::finger && number > last_finger)) return reject(Reject::scan_kind);
  return {};
}

Scan Scan::of(LockName lock, ByteView bits) {
  const KindRules rules = rules_of(lock.kind);
  CHECK(8 * bits.size() == rules.positions);
  Scan scan{lock, std::vector<Template>(1)};
  std::ranges::copy(bits, scan.templates.front().value.expose().begin());
  scan.templates.front().usable = rules.mask();
  return scan;
}

ByteArray<Template::bits / 8> KindRules::mask() const {
  ByteArray<Template::bits / 8> all{};
  std::fill_n(all.begin(), positions / 8, Byte{0xff});
  return all;
}

KindRules rules_of(ScanKind kind) {
  static_assert(finger::code_bits <= Template::bits && 2 * finger::tolerance < finger::code_bits);
  CHECK(kind != ScanKind::file);
  return kind == ScanKind::finger ? KindRules{finger::code_bits, finger::tolerance} : KindRules{card_bits, 0};
}

Bytes32 opening_nonce(const LockName& lock, const Bytes32& guess) {
  if (lock.kind == ScanKind::file) return guess;
  NamingNonce nonce;
  nonce.lock = lock;
  std::copy_n(guess.begin(), nonce.guess.size(), nonce.guess.begin());
  return decode<Bytes32>(encode(nonce)).value();
}

LockName lock_in(const Bytes32& nonce) {
  const auto named = decode<NamingNonce>(nonce);
  return named && named->tag == NamingNonce().tag ? named->lock : LockName();
}

Checked<void> check_has(std::span<const LockName> locks, const LockName& wanted) {
  if (std::ranges::count(locks, wanted) > 0) return {};
  const auto card = std::ranges::find(locks, ScanKind::card, &LockName::kind);
  if (wanted.kind != ScanKind::card || card == locks.end()) return reject(Reject::scan_kind);
  return reject(wanted.number < card->number ? Reject::card_cancelled : Reject::card_pending);
}

}  // namespace caduceus::threshold
