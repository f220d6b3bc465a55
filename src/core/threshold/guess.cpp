#include "core/threshold/guess.h"

namespace caduceus::threshold {
namespace {

// Ciphertexts are those of a slot at the compared positions.
struct Ciphertexts {
  std::vector<G1> u;
  std::vector<G1> w;
};

Checked<Ciphertexts> ciphertexts_at(const LoadedSlot& slot, const Masks& compared) {
  if (compared.items.size() != slot.usable.items.size()) return reject(Reject::scan_positions);
  if (slot.lock.kind != ScanKind::file) {
    if (compared.items != slot.usable.items) return reject(Reject::scan_positions);
    return Ciphertexts{slot.u, slot.w};
  }
  for (const TemplateBits& mask : compared.items) {
    if (positions_of({&mask, 1}).size() < least_compared) return reject(Reject::scan_positions);
  }
  const std::vector<std::size_t> enrolled = positions_of(slot.usable.items);
  Ciphertexts chosen;
  for (const std::size_t position : positions_of(compared.items)) {
    const auto found = std::ranges::lower_bound(enrolled, position);
    if (found == enrolled.end() || *found != position) return reject(Reject::scan_positions);
    const auto index = static_cast<std::size_t>(found - enrolled.begin());
    chosen.u.push_back(slot.u[index]);
    chosen.w.push_back(slot.w[index]);
  }
  return chosen;
}

// Returns value·G + blinding·P1. Nobody knows the logarithm of G.
G1 pedersen(const Scalar& value, const Scalar& blinding) {
  static const G1 base = rfc9380_g1({}, "CADUCEUS-V1-PEDERSEN");
  return value * base + blinding * G1::generator();
}

Scalar scan_challenge(const Bytes32& guess, const G1& cross_term, const std::array<G1, 4>& commitments) {
  return hash_to_scalar(ScalarHash::h2, {as_bytes("scan"), guess, cross_term.encode(), encode(commitments)});
}

}  // namespace

std::size_t tolerance(std::size_t compared, std::size_t enrolled) {
  CHECK(compared <= enrolled && enrolled <= 2 * compared);
  std::size_t least_score = compared / 2;
  while (4 * least_score * least_score < compared * enrolled) ++least_score;
  return (compared - least_score) / 2;
}

Bytes32 Guess::id() const { return digest("guess", *this); }

Checked<PendingGuess> make_guess(const LoadedSlot& slot, const Identity& doctor, std::span<const Template> scans, Rng& rng) {
  if (scans.size() != slot.usable.items.size()) return reject(Reject::scan_positions);
  Masks compared = slot.usable;
  for (std::size_t t = 0; t < scans.size(); ++t) {
    for (std::size_t i = 0; i < scans[t].usable.size(); ++i) compared.items[t][i] &= scans[t].usable[i];
  }
  TRY(const Ciphertexts chosen, ciphertexts_at(slot, compared));

  PendingGuess pending{{}, {}, Secret<Scalar>(Scalar::random(rng)), Secret<Scalar>(Scalar::random(rng))};
  G1 u = pending.randomness.expose() * G1::generator();
  G1 w = pending.randomness.expose() * slot.holders_key;
  const std::vector<std::size_t> positions = positions_of(compared.items);
  for (std::size_t i = 0; i < positions.size(); ++i) {
    const unsigned bit = bit_at(scans, positions[i]);
    pending.signs.push_back(Scalar(1) - Scalar(2 * std::uint64_t{bit}));
    u += negated_if(bit, chosen.u[i]);
    w += negated_if(bit, chosen.w[i]);
  }
  pending.guess = {slot.hash, doctor, compared, published(u), published(w), published(pending.reply_secret.expose() * G1::generator())};
  return pending;
}

ScanProof prove_scan(const LoadedSlot& slot, const PendingGuess& pending, Rng& rng, const Spread& spread) {
  const Checked<Ciphertexts> chosen = ciphertexts_at(slot, pending.guess.compared);
  CHECK(chosen && pending.guess.slot == slot.hash);
  const Bytes32 id = pending.guess.id();
  const std::size_t count = pending.signs.size();
  const SecretScalars nonces = hedged_nonces(id, {&pending.randomness.expose(), 1}, count + 4, rng);
  const std::span<const Scalar> masks(nonces.data(), count);
  const Scalar& randomness_mask = nonces[count];
  const Scalar& reply_mask = nonces[count + 1];
  const Scalar& constant_blinding = nonces[count + 2];
  const Scalar& cross_blinding = nonces[count + 3];

  // Σ y_i·((a_i + c·s_i)² − c²) is constant + c·cross. It has no term in c² if every s_i is ±1.
  const std::vector<Scalar> weights = weights_of(id, count);
  Secret<Scalar> constant;
  Secret<Scalar> cross;
  for (std::size_t i = 0; i < count; ++i) {
    constant.expose() += weights[i] * masks[i] * masks[i];
    cross.expose() += weights[i] * masks[i] * (pending.signs[i] + pending.signs[i]);
  }
  std::array<G1, 2> sums;
  spread(sums.size(), [&](std::size_t i) { sums[i] = secret_combination(masks, i == 0 ? chosen->u : chosen->w); });
  const std::array commitments{published(sums[0] + randomness_mask * G1::generator()),
                               published(sums[1] + randomness_mask * slot.holders_key), published(reply_mask * G1::generator()),
                               published(pedersen(constant.expose(), constant_blinding))};
  ScanProof proof;
  proof.cross_term = published(pedersen(cross.expose(), cross_blinding));
  proof.challenge = scan_challenge(id, proof.cross_term, commitments);
  const auto response = [&](const Scalar& mask, const Scalar& witness) { return published(mask + proof.challenge * witness); };
  for (std::size_t i = 0; i < count; ++i) proof.signs.items.push_back(response(masks[i], pending.signs[i]));
  proof.randomness = response(randomness_mask, pending.randomness.expose());
  proof.reply_secret = response(reply_mask, pending.reply_secret.expose());
  proof.opening = response(constant_blinding, cross_blinding);
  return proof;
}

Checked<void> verify_scan(const LoadedSlot& slot, const Guess& guess, const ScanProof& proof, const Spread& spread) {
  if (guess.slot != slot.hash) return reject(Reject::keyslot_other);
  TRY(const Ciphertexts chosen, ciphertexts_at(slot, guess.compared));
  const std::vector<Scalar>& f = proof.signs.items;
  if (f.size() != chosen.u.size()) return reject(Reject::scan_proof);
  const Bytes32 id = guess.id();
  const Scalar& c = proof.challenge;
  const std::vector<Scalar> weights = weights_of(id, f.size());
  Scalar squares;
  for (std::size_t i = 0; i < f.size(); ++i) squares += weights[i] * (f[i] - c) * (f[i] + c);
  std::array<G1, 2> sums;
  spread(sums.size(), [&](std::size_t i) { sums.at(i) = public_combination(f, i == 0 ? chosen.u : chosen.w); });
  const std::array commitments{
      sums[0] + proof.randomness * G1::generator() - c * guess.u, sums[1] + proof.randomness * slot.holders_key - c * guess.w,
      proof.reply_secret * G1::generator() - c * guess.reply_key, pedersen(squares, proof.opening) - c * proof.cross_term};
  if (std::ranges::any_of(commitments, &G1::is_identity) || scan_challenge(id, proof.cross_term, commitments) != c)
    return reject(Reject::scan_proof);
  return {};
}

}  // namespace caduceus::threshold
