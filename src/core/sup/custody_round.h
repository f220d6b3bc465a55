// Describes the newest round of dealing, as SUP's state has it (docs/protocol.md §12, "Over SUP"). A round deals all
// five secrets at once, to the same recipients.
#pragma once

#include <map>

#include "core/sup/custody_words.h"
#include "core/trie/trie_draft.h"

namespace caduceus::sup {

enum class RoundPhase : Byte { keys, deals, verdicts, receipts, over };
constexpr bool is_known(RoundPhase phase) { return phase <= RoundPhase::over; }
[[nodiscard]] std::string_view name(RoundPhase phase);

// Deals stand under their sender's number as a recipient, and the authority's under this one.
constexpr std::uint16_t from_authority = 0;

struct RoundRecipient {
  Identity hospital;
  G1 round_key;
  threshold::HolderNumber dealer = 0;  // the number under which it deals; 0 if it has nothing to deal
  bool has_judged = false;

  static auto fields(auto& self) { return std::tie(self.hospital, self.round_key, self.dealer, self.has_judged); }
};

struct CustodyRound {
  std::uint64_t number = 0;
  EpochNumber epoch = 0;
  RoundPhase phase = RoundPhase::keys;
  Time ends;  // of the phase; once the round is over, when a member may open the next one
  threshold::HolderNumber threshold = 0;  // k, from the phase of deals on
  // The sharings that are dealt anew: the authority's four when it hands over, and all five ever after.
  List<threshold::SharedSecret, secret_count> previous;
  List<RoundRecipient, threshold::most_holders> recipients;
  List<std::uint16_t, threshold::most_holders + 1> standing;  // whose Deals are in the state
  std::optional<Custody> made;                                // while it waits for receipts

  static auto fields(auto& self) {
    return std::tie(self.number, self.epoch, self.phase, self.ends, self.threshold, self.previous, self.recipients, self.standing,
                    self.made);
  }

  [[nodiscard]] bool is_hand_over() const { return previous.items.size() < secret_count; }
  // Returns a hospital's number as a recipient, or 0 if it is none.
  [[nodiscard]] threshold::HolderNumber number_of(const Identity& hospital) const;
  [[nodiscard]] bool stands(std::uint16_t from) const { return std::ranges::count(standing.items, from) != 0; }
  // Returns the secrets that the authority or a recipient deals, in their order.
  [[nodiscard]] std::vector<threshold::SecretName> dealt_by(std::uint16_t from) const;
  // REQUIRES: the phase of keys has ended with enough recipients.
  [[nodiscard]] threshold::DealTerms terms(const NetworkId& net, threshold::SecretName secret) const;
  // Tells whether a member may open the next round, in a block of this epoch and time.
  [[nodiscard]] bool may_be_followed(EpochNumber now_in, Time now) const {
    return phase == RoundPhase::over && (epoch != now_in || ends <= now);
  }
};

using StandingDeals = std::map<std::uint16_t, Deals>;
[[nodiscard]] StandingDeals standing_deals(const TrieDraft& state, const CustodyRound& round);

// Returns a DealRound for each secret, which has these deals and takes no more. REQUIRES: the deals are committed ones.
[[nodiscard]] std::vector<threshold::DealRound> deal_rounds(const NetworkId& net, const CustodyRound& round, const StandingDeals& deals);

}  // namespace caduceus::sup
