#include "test/sim/roles_liar.h"

#include "test/sim/roles_cluster.h"
#include "test/sim/roles_custody.h"
#include "test/sim/roles_share_disk.h"

namespace caduceus::sim {
namespace {

// Makes a deal whose proof holds, and in which one recipient's share is wrong.
threshold::Deal bad_deal(const threshold::DealTerms& terms, const threshold::KeyShare& own, std::size_t victim, SeededRng& rng) {
  SeededRng same = rng;  // draws what make_deal() draws first
  threshold::Deal deal = threshold::make_deal(terms, own, rng);
  auto logarithms = threshold::random_scalars(terms.threshold + 1U, same);
  logarithms.push_back(own.value.expose());
  if (terms.previous) logarithms[0] = own.value.expose();
  deal.shares.items.at(victim) += Scalar(1);
  deal.proof = threshold::prove_logarithms(deal.id(), logarithms, rng);
  CHECK(threshold::DealRound(terms).add(deal).has_value());
  return deal;
}

template <class Message>
void change_message(Bytes& encoded, const auto& how) {
  Message message = decode<Message>(encoded).value();
  how(message);
  encoded = encode(message);
}

}  // namespace

bool LyingHolder::say(sup::CustodyWord& word) {
  Kernel& kernel = cluster_.kernel();
  if (cluster_.is_healed() || std::holds_alternative<sup::Admit>(word)) return true;
  // The service repeats a word every few seconds, so silence lasts for a whole phase.
  const auto view = cluster_.ledger().custody_view().value();
  SeededRng of_phase(cluster_.setup().seed << 16U ^ view.round.number << 4U ^ word.index());
  if (of_phase.below(6) == 0) {
    cluster_.custody().count("lie_silence");
    return false;
  }
  if (auto* const deals = std::get_if<sup::Deals>(&word); deals != nullptr && !kernel.happens(3)) deal_badly(*deals, view);
  if (auto* const verdict = std::get_if<sup::Verdict>(&word); verdict != nullptr && kernel.happens(2)) complain_falsely(*verdict, view);
  return true;
}

std::optional<threshold::RoundKey> LyingHolder::round_key(const sup::CustodyRound& round) const {
  const auto& key = hospital_.shares().durable().round_key;
  if (!key || key->round != round.number) return std::nullopt;
  return threshold::RoundKey{round.number_of(identity()), key->secret.copy()};
}

void LyingHolder::deal_badly(sup::Deals& word, const roles::CustodyView& view) {
  const sup::CustodyRound& round = view.round;
  if (round.number != word.round || round.phase != sup::RoundPhase::deals) return;
  SeededRng& rng = cluster_.kernel().rng();
  const std::size_t place = rng.below(word.deals.items.size());
  const threshold::SecretName secret = round.dealt_by(round.number_of(identity())).at(place);
  const auto key = round_key(round);
  const threshold::KeyShare* own = key ? &*key : nullptr;
  if (!round.is_hand_over()) own = &hospital_.shares().shares_of(view.custody.value().round)->shares.at(place);
  CHECK(own != nullptr);
  word.deals.items[place] = bad_deal(round.terms(view.net, secret), *own, rng.below(round.recipients.items.size()), rng);
  cluster_.custody().count("lie_bad_share");
}

void LyingHolder::complain_falsely(sup::Verdict& word, const roles::CustodyView& view) {
  const auto key = round_key(view.round);
  if (view.round.number != word.round || !key || view.deals.empty()) return;
  SeededRng& rng = cluster_.kernel().rng();
  const auto& [from, sent] = *std::next(view.deals.begin(), static_cast<std::ptrdiff_t>(rng.below(view.deals.size())));
  if (from == key->holder) return;
  const std::size_t place = rng.below(sent.deals.items.size());
  threshold::Complaint complaint = threshold::make_complaint(sent.deals.items[place], *key, rng);
  // With another pad the share does look wrong, and only the proof tells.
  if (rng.below(2) == 0) complaint.agreed += G1::generator();
  word.accusations.items.push_back({from, view.round.dealt_by(from).at(place), complaint});
  cluster_.custody().count("lie_false_complaint");
}

bool LyingHolder::answer(const roles::RecordRequest& request, roles::RecordResponse& response) {
  auto* const said = std::get_if<roles::HolderAnswer>(&response);
  if (said == nullptr || cluster_.kernel().happens(2)) return true;
  if (cluster_.kernel().happens(4)) {
    cluster_.custody().count("lie_silence");
    return false;
  }
  if (const auto* const asked = std::get_if<roles::AskIssuer>(&request)) {
    falsify(decode<roles::IssuerRequest>(asked->message.value).value(), said->message.value);
  } else {
    falsify(decode<roles::VaultRequest>(std::get<roles::AskVaultHolder>(request).message.value).value(), said->message.value);
  }
  return true;
}

void LyingHolder::falsify(const roles::IssuerRequest& request, Bytes& message) {
  if (std::holds_alternative<roles::AskKeyPart>(request)) {
    change_message<threshold::KeyPart>(message, [](auto& part) { part.sealed.sealed.value.back() ^= 1U; });
    cluster_.custody().count("lie_key_part");
  } else if (std::holds_alternative<roles::AskNonces>(request) && cluster_.kernel().happens(3)) {
    change_message<threshold::NonceCommitment>(message, [](auto& nonces) { nonces.hiding += G1::generator(); });
    cluster_.custody().count("lie_nonces");
  }
}

void LyingHolder::falsify(const roles::VaultRequest& request, Bytes& message) {
  const auto spoil_row = [this](auto& row) {
    row.points.items[cluster_.kernel().rng().below(row.points.items.size())] = EncodedG1::of(G1::generator());
  };
  if (std::holds_alternative<roles::BeginComparison>(request)) {
    change_message<threshold::Blinding>(message, spoil_row);
    cluster_.custody().count("lie_blinding");
  } else if (std::holds_alternative<roles::FinishComparison>(request)) {
    change_message<threshold::OpeningPart>(message, spoil_row);
    cluster_.custody().count("lie_opening_part");
  } else {
    message.back() ^= 1U;
    cluster_.custody().count("lie_slot");
  }
}

}  // namespace caduceus::sim
