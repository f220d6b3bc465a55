// Defines what SUP's state says of the master secrets (docs/protocol.md §12): who holds them, and whom the members have
// admitted. state_entries.h has the keys.
#pragma once

#include <algorithm>

#include "core/sup/state_entries.h"
#include "core/threshold/shared_secret.h"

namespace caduceus::sup {

constexpr std::size_t secret_count = 5;

// Custody is the sharing in force. The state has none until the authority has handed over.
struct Custody {
  std::uint64_t round = 0;
  EpochNumber epoch = 0;                                             // in which the round began
  List<Identity, threshold::most_holders> holders;                   // holder j stands at j − 1
  List<threshold::HolderNumber, threshold::most_holders> confirmed;  // have shown that they have their shares
  std::array<threshold::SharedSecret, secret_count> secrets;         // in the order of SecretName

  static auto fields(auto& self) { return std::tie(self.round, self.epoch, self.holders, self.confirmed, self.secrets); }

  // Returns k.
  [[nodiscard]] std::size_t threshold() const { return secrets.front().commitments.items.size(); }
  [[nodiscard]] const threshold::SharedSecret& vault() const { return secrets.back(); }
  [[nodiscard]] threshold::IssuingSecrets issuing() const { return {secrets[0], secrets[1], secrets[2], secrets[3]}; }
  // Returns a hospital's number, or 0 if it is no holder.
  [[nodiscard]] threshold::HolderNumber number_of(const Identity& hospital) const {
    const auto found = std::ranges::find(holders.items, hospital);
    return found == holders.items.end() ? 0 : static_cast<threshold::HolderNumber>(found - holders.items.begin() + 1);
  }
  [[nodiscard]] bool has_confirmed(const Identity& hospital) const { return std::ranges::count(confirmed.items, number_of(hospital)) != 0; }
};

// AdmissionRecord gives an identity away, once and for ever.
struct AdmissionRecord {
  Bytes32 seal{};  // of the threshold::Admission; zero for an identity that the authority enrolled
  List<Identity, threshold::most_holders> admitters;
  bool is_made = false;  // a new hospital's is not, until a quorum has admitted it

  static auto fields(auto& self) { return std::tie(self.seal, self.admitters, self.is_made); }
};

}  // namespace caduceus::sup
