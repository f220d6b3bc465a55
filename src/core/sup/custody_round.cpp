#include "core/sup/custody_round.h"

namespace caduceus::sup {

std::string_view name(RoundPhase phase) {
  constexpr std::array<std::string_view, 5> names{"keys", "deals", "verdicts", "receipts", "over"};
  return names.at(static_cast<std::size_t>(phase));
}

threshold::HolderNumber CustodyRound::number_of(const Identity& hospital) const {
  const auto found = std::ranges::find(recipients.items, hospital, &RoundRecipient::hospital);
  return found == recipients.items.end() ? 0 : static_cast<threshold::HolderNumber>(found - recipients.items.begin() + 1);
}

std::vector<threshold::SecretName> CustodyRound::dealt_by(std::uint16_t from) const {
  using enum threshold::SecretName;
  if (from == from_authority) return {signing, agreement, aggregate, accounts};
  if (is_hand_over()) return {vault};
  return {signing, agreement, aggregate, accounts, vault};
}

threshold::DealTerms CustodyRound::terms(const NetworkId& net, threshold::SecretName secret) const {
  threshold::DealTerms terms{net, secret, number, threshold, {}, std::nullopt};
  for (const RoundRecipient& one : recipients.items) terms.recipients.items.push_back({one.hospital, one.round_key});
  if (const auto place = static_cast<std::size_t>(secret); place < previous.items.size()) terms.previous = previous.items[place];
  return terms;
}

StandingDeals standing_deals(const TrieDraft& state, const CustodyRound& round) {
  StandingDeals deals;
  for (const std::uint16_t from : round.standing.items) deals.emplace(from, state.record<Deals>(StateKey::deals(from)).value());
  return deals;
}

std::vector<threshold::DealRound> deal_rounds(const NetworkId& net, const CustodyRound& round, const StandingDeals& deals) {
  std::vector<threshold::DealRound> rounds;
  for (Byte secret = 0; secret < secret_count; ++secret) rounds.emplace_back(round.terms(net, threshold::SecretName{secret}));
  for (const auto& [from, sent] : deals) {
    const auto secrets = round.dealt_by(from);
    for (std::size_t i = 0; i < secrets.size(); ++i) rounds[static_cast<std::size_t>(secrets[i])].add_committed(sent.deals.items[i]);
  }
  for (threshold::DealRound& one : rounds) one.end_deals();
  return rounds;
}

}  // namespace caduceus::sup
