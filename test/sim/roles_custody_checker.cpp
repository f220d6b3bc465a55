// Checks the rounds of dealing, and the shares on disk. roles_custody_answers.cpp checks what is done by the shares.
#include "test/sim/roles_custody_checker.h"

#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody.h"
#include "test/sim/roles_share_disk.h"

namespace caduceus::sim {

void CustodyChecker::fail(std::string what) { cluster_.checker().fail(std::move(what)); }

bool CustodyChecker::holds(const HospitalNode& hospital) const {
  const sup::Custody* custody = in_force();
  return custody != nullptr && custody->has_confirmed(hospital.identity()) && hospital.shares().shares_of(custody->round) != nullptr;
}

void CustodyChecker::committed(const CustodyTerms& terms) {
  const sup::CustodyWord word = decode<sup::CustodyWord>(terms.word.value).value();
  const auto* const verdict = std::get_if<sup::Verdict>(&word);
  if (verdict == nullptr || verdict->accusations.items.empty()) return;
  const sup::CustodyRound round = cluster_.ledger().custody_view().value().round;
  for (const sup::Accusation& one : verdict->accusations.items) {
    if (one.from == sup::from_authority) return fail("SUP takes a complaint of the authority's deal");
    named_as_liar(round.recipients.items.at(one.from - 1U).hospital);
    cluster_.custody().count("complaints_upheld");
  }
}

void CustodyChecker::named_as_liar(const Identity& hospital) {
  if (!cluster_.custody().lies(hospital)) fail("an honest holder is taken for a liar: " + to_string(hospital));
}

void CustodyChecker::block_made() {
  auto encoded = cluster_.ledger().sup().state().get(sup::StateKey::custody());
  if (encoded != encoded_) {
    if (!encoded) return fail("the sharing in force is gone");
    encoded_ = std::move(encoded);
    sup::Custody custody = decode<sup::Custody>(*encoded_).value();
    if (!sharings_.contains(custody.round)) look_at_keys(custody);
    const std::uint64_t round = custody.round;
    sharings_.insert_or_assign(round, std::move(custody));
  }
  look_at_shares();
}

void CustodyChecker::look_at_keys(const sup::Custody& custody) {
  cluster_.custody().count("sharings");
  const sup::Custody* before = in_force();
  if (before != nullptr && before->round > custody.round) fail("an older sharing comes into force");
  for (std::size_t i = 0; i < sup::secret_count; ++i) {
    const threshold::SharedSecret& secret = custody.secrets.at(i);
    if (secret.name != threshold::SecretName::vault &&
        secret.public_key() != cluster_.world().authoritys_secret(secret.name).value.expose() * G1::generator()) {
      fail("the hospitals hold another secret than the authority's");
    }
    if (before == nullptr) continue;
    if (secret.public_key() != before->secrets.at(i).public_key()) fail("a public key changes");
    if (secret.commitments.items.at(1) == before->secrets.at(i).commitments.items.at(1)) fail("old shares fit a new sharing");
  }
}

void CustodyChecker::look_at_shares() {
  const sup::Custody* custody = in_force();
  if (custody == nullptr) return;
  std::vector<const roles::RoundShares*> held;
  Bytes32 all{};
  for (const Seat& seat : cluster_.ledger().seated().seats) {
    if (cluster_.custody().lies(seat.hospital)) continue;
    const roles::RoundShares* shares = cluster_.hospital_of(seat.hospital).shares().shares_of(custody->round);
    if (shares == nullptr) continue;
    held.push_back(shares);
    all = hash({all, encode_secret(*shares).expose()});
  }
  if (held.size() < custody->threshold()) return fail("fewer than k honest members have the shares in force on disk");
  if (std::exchange(looked_at_, all) != all) look_at_pooled(*custody, held);
}

// Pools each k that follow each other. Two such runs share k − 1 points and the secret, so all lie on one polynomial.
void CustodyChecker::look_at_pooled(const sup::Custody& custody, std::span<const roles::RoundShares* const> held) {
  for (; held.size() >= custody.threshold(); held = held.subspan(1)) {
    const auto some = held.first(custody.threshold());
    std::vector<threshold::HolderNumber> quorum;
    for (const roles::RoundShares* one : some) quorum.push_back(one->shares.front().holder);
    for (std::size_t i = 0; i < sup::secret_count; ++i) {
      Scalar sum;
      for (const roles::RoundShares* one : some) {
        const threshold::KeyShare& share = one->shares.at(i);
        sum += threshold::lagrange(quorum, share.holder) * share.value.expose();
      }
      if (sum * G1::generator() != custody.secrets.at(i).public_key()) fail("k honest holders' shares do not make the secret");
    }
  }
}

void CustodyChecker::speaks(const HospitalNode& hospital, const sup::CustodyWord& word) {
  const ShareDisk& disk = hospital.shares();
  if (const auto* const join = std::get_if<sup::JoinRound>(&word)) {
    const auto& key = disk.durable().round_key;
    if (!key || key->round != join->round || key->secret.expose() * G1::generator() != join->round_key)
      fail("a round key leaves that is not on disk");
  }
  const auto* const receipts = std::get_if<sup::Receipts>(&word);
  if (receipts != nullptr && disk.shares_of(receipts->round) == nullptr) fail("a receipt leaves for shares that are not on disk");
}

std::string CustodyChecker::what_stays_at(const HospitalNode& hospital, const roles::CustodyView& view) const {
  const ShareDisk& disk = hospital.shares();
  const bool is_member = view.seated.seat_of(hospital.identity()) != nullptr;
  if (is_member && !holds(hospital)) return "has no shares";
  const auto is_old = [&](const roles::RoundShares& one) { return one.round != view.custody->round; };
  if (std::ranges::any_of(disk.durable().held.items, is_old)) return "keeps an old share";
  if (disk.durable().round_key && disk.durable().round_key->round <= view.round.number) return "keeps an old round key";
  return disk.has_leftovers() ? "keeps a copy of its file of shares" : "";
}

std::string CustodyChecker::unfinished() const {
  const auto view = cluster_.ledger().custody_view();
  if (!view || !view->custody) return "the authority has not handed over";
  if (view->round.phase != sup::RoundPhase::over) return "a round is under way";
  if (view->custody->epoch != view->seated.epoch) return "the shares have not followed the committee";
  for (std::size_t i = 0; i < cluster_.setup().hospitals; ++i) {
    const HospitalNode& hospital = cluster_.hospital(i);
    const std::string what = hospital.is_running() ? what_stays_at(hospital, *view) : "is down";
    if (!what.empty()) return to_string(hospital.identity()) + " " + what;
  }
  return "";
}

}  // namespace caduceus::sim
