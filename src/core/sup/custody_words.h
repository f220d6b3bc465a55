// Defines what a tx_custody can say (docs/protocol.md §12, "Over SUP").
#pragma once

#include "core/sup/custody.h"
#include "core/threshold/dealing.h"

namespace caduceus::sup {

// BeginHandOver is the authority's: it opens a round in which it deals its secrets.
struct BeginHandOver {
  std::uint64_t round = 1;
  G1 accounts;  // its key of accounts, which genesis has in G2 only

  static auto fields(auto& self) { return std::tie(self.round, self.accounts); }
};

// AlreadyEnrolled is the authority's: it has issued keys for these subjects, which have no account.
struct AlreadyEnrolled {
  List<Identity, 512, 1> subjects;

  static auto fields(auto& self) { return std::tie(self.subjects); }
};

// JoinRound makes a member a recipient. Once the hospitals hold the secrets, the first one opens the round.
struct JoinRound {
  std::uint64_t round = 1;
  G1 round_key;
  bool has_shares = false;  // of the sharing in force, so that it will deal

  static auto fields(auto& self) { return std::tie(self.round, self.round_key, self.has_shares); }
};

// Deals has one deal for each secret that its sender deals, in the order of SecretName.
struct Deals {
  std::uint64_t round = 1;
  List<threshold::Deal, secret_count, 1> deals;

  static auto fields(auto& self) { return std::tie(self.round, self.deals); }
};

struct Accusation {
  std::uint16_t from = 0;  // whose Deals: a recipient's number, or 0 for the authority
  threshold::SecretName secret = threshold::SecretName::signing;
  threshold::Complaint complaint;

  static auto fields(auto& self) { return std::tie(self.from, self.secret, self.complaint); }
};

// Verdict says that a recipient has checked all its shares, and names each dealer that gave it a wrong one.
struct Verdict {
  std::uint64_t round = 1;
  List<Accusation, threshold::most_holders + 1> accusations;

  static auto fields(auto& self) { return std::tie(self.round, self.accusations); }
};

struct Receipts {
  std::uint64_t round = 1;
  std::array<threshold::ShareReceipt, secret_count> receipts;

  static auto fields(auto& self) { return std::tie(self.round, self.receipts); }
};

// Admit is a member's word that the holders may issue keys to a newcomer.
struct Admit {
  Identity subject;  // the newcomer; for a patient, her account on MED
  Bytes32 seal{};    // threshold::Admission::seal()

  static auto fields(auto& self) { return std::tie(self.subject, self.seal); }
};

using CustodyWord = std::variant<BeginHandOver, AlreadyEnrolled, JoinRound, Deals, Verdict, Receipts, Admit>;

}  // namespace caduceus::sup
