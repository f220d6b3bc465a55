#include "core/threshold/vault_holder.h"

namespace caduceus::threshold {

Bytes32 opening_hash(const Identity& patient, const Guess& guess) { return hash({encode(patient), guess.id()}); }

Checked<ComparisonSession> begin_comparison(const SharedSecret& secret, const KeyShare& share, const LoadedSlot& slot,
                                            CommittedOpening& committed, const OpeningRequest& request, Rng& rng) {
  if (committed.requested != opening_hash(slot.patient, request.guess)) return reject(Reject::emergency_other_request);
  if (committed.doctor != request.guess.doctor) return reject(Reject::emergency_parties);
  if (committed.attempts >= secret.holders) return reject(Reject::emergency_used);
  // A false proof counts too, or one tx_ur would buy any amount of a holder's time.
  ++committed.attempts;
  TRY_VOID(verify_scan(slot, request.guess, request.proof));
  TRY(Comparison comparison, Comparison::of(secret, slot, request.guess));
  SecretScalars factors =
      hedged_nonces(digest("attempt", comparison.id, committed.attempts), {&share.value.expose(), 1}, comparison.scores.size(), rng);
  auto [blinding, row] = comparison.blind(share, factors, rng);
  return ComparisonSession{std::move(comparison), std::move(blinding), std::move(row), OneTimeScalars(std::move(factors))};
}

Checked<OpeningPart> finish_comparison(const KeyShare& share, ComparisonSession& session, const Blindings& quorum, Rng& rng) {
  TRY(const SecretScalars factors, session.factors.take());
  // A share of a later round does not belong to this session's sharing.
  if (!declassify(session.comparison.secret.share_key(session.row.holder) == share.value.expose() * G1::generator()))
    return reject(Reject::nonce_unknown);
  const auto own = std::ranges::find(quorum.items, share.holder, &Blinding::holder);
  if (own == quorum.items.end() || own->points != session.blinding.points) return reject(Reject::nonce_unknown);
  TRY_VOID(session.comparison.secret.check_quorum(holders_of(quorum.items)));
  std::vector<Row> rows;
  for (const Blinding& blinding : quorum.items) {
    TRY(Row row, blinding.holder == share.holder ? session.row : session.comparison.verify(blinding));
    rows.push_back(std::move(row));
  }
  return session.comparison.answer(share, factors, rows, rng);
}

}  // namespace caduceus::threshold
