#include "core/threshold/comparison.h"

#include <bit>

namespace caduceus::threshold {
namespace {

// Calls work(d) for every distance. The parts are small, so that any number of cores get equal shares.
void for_each_distance(const Spread& spread, std::size_t count, const std::function<void(std::size_t)>& work) {
  constexpr std::size_t in_part = 32;
  spread((count + in_part - 1) / in_part, [&](std::size_t part) {
    for (std::size_t d = part * in_part; d < std::min(count, (part + 1) * in_part); ++d) work(d);
  });
}

// Returns offset + the sum of the rows, distance by distance.
WipedVector<G1> sum_of_rows(std::span<const Row> rows, const G1& offset) {
  WipedVector<G1> sums(rows.front().points.size(), offset);
  for (const Row& row : rows) {
    CHECK(row.points.size() == sums.size());
    for (std::size_t d = 0; d < sums.size(); ++d) sums[d] += row.points[d];
  }
  return sums;
}

// States knowledge of the holder's share and of Σ y_d·r_d.
Relation<2> blinding_relation(const Comparison& comparison, const Blinding& blinding, std::span<const G1> points, const G1& share_key) {
  const Bytes32 context = digest("blinding", comparison.id, blinding.holder, blinding.points);
  const G1 folded = public_combination(weights_of(context, points.size()), points, weight_bits);
  return {context, {{share_key, {G1::generator(), G1()}}, {folded, {G1(), comparison.u}}}};
}

// Seat is one holder's view of the second round.
struct Seat {
  Bytes32 blindings{};  // a hash of all rows
  Scalar lambda;
  G1 share_key;
  std::span<const G1> own;  // r_d·U
  WipedVector<G1> bases;    // A_d + C + T
};

Checked<Seat> seat_of(const Comparison& comparison, HolderNumber holder, std::span<const Row> blindings) {
  const std::vector<HolderNumber> quorum = holders_of(blindings);
  TRY_VOID(comparison.secret.check_quorum(quorum));
  const auto own = std::ranges::find(blindings, holder, &Row::holder);
  if (own == blindings.end()) return reject(Reject::holder_unknown);
  TRY(const G1 share_key, comparison.secret.share_key(holder));
  Bytes32 chained = comparison.id;
  for (const Row& row : blindings) chained = digest("blindings", chained, row.holder, EncodedRow{encode_points(row.points)});
  return Seat{chained, lagrange(quorum, holder), share_key, own->points, sum_of_rows(blindings, comparison.target)};
}

// FoldedPart states that a part is right at all distances. The witnesses are λ·x_j, Σ y_d·r_d and Σ y_d·v_d·r_d.
struct FoldedPart {
  std::vector<Scalar> weights;  // y_d
  std::vector<Scalar> scored;   // y_d·v_d
  Relation<3> relation;
};

FoldedPart fold_part(const Comparison& comparison, const Seat& seat, const OpeningPart& part, std::span<const G1> points,
                     const Spread& spread) {
  const Bytes32 context = digest("opening-part", seat.blindings, part.holder, part.points);
  FoldedPart folded{weights_of(context, points.size()), comparison.scores, {context, {}}};
  for (std::size_t d = 0; d < points.size(); ++d) folded.scored[d] *= folded.weights[d];
  constexpr std::size_t scored_bits = weight_bits + std::size_t{std::bit_width(most_positions)};
  const std::array<std::span<const G1>, 4> rows{seat.own, seat.own, points, seat.bases};
  std::array<G1, 4> sums;
  spread(sums.size(), [&](std::size_t i) {
    sums.at(i) =
        i == 0 ? public_combination(folded.scored, rows.at(i), scored_bits) : public_combination(folded.weights, rows.at(i), weight_bits);
  });
  const auto& [scored_own, own, answered, bases] = sums;
  folded.relation.equations = {
      {seat.lambda * seat.share_key, {G1::generator(), G1(), G1()}},
      {own, {G1(), comparison.u, G1()}},
      {scored_own, {G1(), G1(), comparison.u}},
      {answered, {bases, G1() - comparison.w, G1::generator()}},
  };
  return folded;
}

}  // namespace

Checked<Comparison> Comparison::of(const SharedSecret& secret, const LoadedSlot& slot, const Guess& guess) {
  if (secret.name != SecretName::vault || secret.public_key() != slot.holders_key) return reject(Reject::keyslot_key);
  if (guess.u.is_identity() || guess.w.is_identity()) return reject(Reject::point_is_identity);
  const std::size_t compared = positions_of(guess.compared.items).size();
  const std::size_t most_wrong = slot.lock.kind == ScanKind::file ? tolerance(compared, slot.u.size()) : rules_of(slot.lock.kind).tolerance;
  std::vector<Scalar> near(most_wrong + 1);
  for (std::size_t d = 0; d < near.size(); ++d) near[d] = Scalar(compared - 2 * d);
  return Comparison{digest("comparison", secret, guess.id()), secret, guess.u, guess.w, slot.capsule + guess.reply_key, std::move(near)};
}

std::pair<Blinding, Row> Comparison::blind(const KeyShare& share, const SecretScalars& factors, Rng& rng, const Spread& spread) const {
  CHECK(factors.size() == scores.size());
  const FixedBase base(u);
  Row row{share.holder, std::vector<G1>(factors.size())};
  for_each_distance(spread, factors.size(), [&](std::size_t d) { row.points[d] = published(base.times(factors[d])); });
  Blinding blinding{share.holder, {encode_points(row.points)}, {}};
  const Relation<2> relation = blinding_relation(*this, blinding, row.points, share.value.expose() * G1::generator());
  blinding.proof = relation.prove({share.value.expose(), inner_product(weights_of(relation.context, factors.size()), factors)}, rng);
  return {std::move(blinding), std::move(row)};
}

Checked<Row> Comparison::verify(const Blinding& blinding) const {
  TRY(const G1 share_key, secret.share_key(blinding.holder));
  if (blinding.points.items.size() != scores.size()) return reject(Reject::blinding_proof);
  TRY(std::vector<G1> points, decode_points(blinding.points.items));
  TRY_VOID(blinding_relation(*this, blinding, points, share_key).verify(blinding.proof, Reject::blinding_proof));
  return Row{blinding.holder, std::move(points)};
}

Checked<OpeningPart> Comparison::answer(const KeyShare& share, const SecretScalars& factors, std::span<const Row> blindings, Rng& rng,
                                        const Spread& spread) const {
  TRY(const Seat seat, seat_of(*this, share.holder, blindings));
  const Secret<Scalar> weighted(seat.lambda * share.value.expose());
  const FixedBase minus_w(G1() - w);
  const FixedBase generator(G1::generator());
  std::vector<G1> points(scores.size());
  for_each_distance(spread, points.size(), [&](std::size_t d) {
    points[d] = published(weighted.expose() * seat.bases[d] + minus_w.times(factors[d]) + generator.times(factors[d] * scores[d]));
  });
  OpeningPart part{share.holder, {encode_points(points)}, {}};
  const FoldedPart folded = fold_part(*this, seat, part, points, spread);
  part.proof =
      folded.relation.prove({weighted.expose(), inner_product(folded.weights, factors), inner_product(folded.scored, factors)}, rng);
  return part;
}

Checked<Row> Comparison::verify(const OpeningPart& part, std::span<const Row> blindings, const Spread& spread) const {
  TRY(const Seat seat, seat_of(*this, part.holder, blindings));
  if (part.points.items.size() != scores.size()) return reject(Reject::opening_share);
  TRY(std::vector<G1> points, decode_points(part.points.items));
  TRY_VOID(fold_part(*this, seat, part, points, spread).relation.verify(part.proof, Reject::opening_share));
  return Row{part.holder, std::move(points)};
}

Checked<VaultKey> Comparison::open_vault(const LoadedSlot& slot, const Secret<Scalar>& reply_secret, std::span<const Row> parts) const {
  TRY_VOID(secret.check_quorum(holders_of(parts)));
  const Secret<G1> offset(G1() - reply_secret.expose() * slot.holders_key);
  Checked<VaultKey> found = reject(Reject::biometrics_differ);
  for (const G1& candidate : sum_of_rows(parts, offset.expose())) {
    if (auto vault = slot.unseal(candidate)) found = std::move(vault);
  }
  return found;
}

Bytes32 opening_hash(const Identity& patient, const Guess& guess, const LockName& lock) {
  return hash({encode(patient), opening_nonce(lock, guess.id())});
}

Checked<ComparisonSession> begin_comparison(const SharedSecret& secret, const KeyShare& share, const LoadedSlot& slot,
                                            CommittedOpening& committed, const OpeningRequest& request, Rng& rng, const Spread& spread) {
  if (committed.requested != opening_hash(slot.patient, request.guess, slot.lock)) return reject(Reject::emergency_other_request);
  if (committed.doctor != request.guess.doctor) return reject(Reject::emergency_parties);
  if (committed.attempts >= secret.holders) return reject(Reject::emergency_used);
  // A false proof counts too, or one tx_ur would buy any amount of a holder's time.
  ++committed.attempts;
  TRY_VOID(verify_scan(slot, request.guess, request.proof, spread));
  TRY(Comparison comparison, Comparison::of(secret, slot, request.guess));
  SecretScalars factors =
      hedged_nonces(digest("attempt", comparison.id, committed.attempts), {&share.value.expose(), 1}, comparison.scores.size(), rng);
  auto [blinding, row] = comparison.blind(share, factors, rng, spread);
  return ComparisonSession{std::move(comparison), std::move(blinding), std::move(row), OneTimeScalars(std::move(factors))};
}

Checked<OpeningPart> finish_comparison(const KeyShare& share, ComparisonSession& session, const Blindings& quorum, Rng& rng,
                                       const Spread& spread) {
  TRY(const SecretScalars factors, session.factors.take());
  // A share of a later round does not belong to this session's sharing.
  if (!declassify(session.comparison.secret.share_key(session.row.holder) == share.value.expose() * G1::generator()))
    return reject(Reject::nonce_unknown);
  const auto own = std::ranges::find(quorum.items, share.holder, &Blinding::holder);
  if (own == quorum.items.end() || own->points != session.blinding.points) return reject(Reject::nonce_unknown);
  TRY_VOID(session.comparison.secret.check_quorum(holders_of(quorum.items)));
  std::vector<Checked<Row>> verified(quorum.items.size());
  spread(verified.size(), [&](std::size_t i) {
    const Blinding& blinding = quorum.items[i];
    verified[i] = blinding.holder == share.holder ? session.row : session.comparison.verify(blinding);
  });
  std::vector<Row> rows;
  for (Checked<Row>& row : verified) {
    TRY(rows.emplace_back(), std::move(row));
  }
  return session.comparison.answer(share, factors, rows, rng, spread);
}

}  // namespace caduceus::threshold
