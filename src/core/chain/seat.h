// Defines who sits on SUP's committee, and the changes of that (docs/protocol.md §14): a hospital joins, rotates its key,
// leaves, or is expelled. Group elements stay encoded here.
#pragma once

#include <vector>

#include "core/base/identity.h"
#include "core/chain/consensus_key.h"
#include "core/crypto/sealing_key.h"

namespace caduceus {

using EncodedG2 = Encoded<G2, G2::encoded_size>;

// SeatAddresses say where the ports of a hospital that joins listen, each as HOST:PORT.
struct SeatAddresses {
  Text<3, 262> sup, med, records;

  static auto fields(auto& self) { return std::tie(self.sup, self.med, self.records); }
  friend bool operator==(const SeatAddresses&, const SeatAddresses&) = default;
};

// SeatKey is a consensus key that comes after genesis, with both proofs of possession.
struct SeatKey {
  EncodedG2 key;
  EncodedG1 possession;
  ListKey for_lists;

  // REQUIRES: the key has one for lists (CHECK).
  [[nodiscard]] static SeatKey of(const ConsensusKey& key);
  // Errors: Reject::possession_invalid, point_….
  [[nodiscard]] Checked<void> verify() const;
  static auto fields(auto& self) { return std::tie(self.key, self.possession, self.for_lists); }
  friend bool operator==(const SeatKey&, const SeatKey&) = default;
};

// A member that joins again keeps its place, with the new key: so a quorum replaces a key that was lost.
enum class SeatAction : Byte { join = 0, rotate = 1, leave = 2, expel = 3 };
constexpr bool is_known(SeatAction action) { return action <= SeatAction::expel; }
[[nodiscard]] std::string_view name(SeatAction action);

struct SeatChange {
  SeatAction action = SeatAction::join;
  Identity hospital;
  std::optional<SeatKey> key = std::nullopt;              // of join and rotate
  std::optional<SeatAddresses> addresses = std::nullopt;  // of join
  std::optional<Identity> successor = std::nullopt;       // of leave: the member that has the hospital's records now

  static auto fields(auto& self) { return std::tie(self.action, self.hospital, self.key, self.addresses, self.successor); }
  // Errors: Reject::seat_change if the change has other parts than its action needs.
  [[nodiscard]] Checked<void> check() const;
  [[nodiscard]] bool unseats() const { return action == SeatAction::leave || action == SeatAction::expel; }
  friend bool operator==(const SeatChange&, const SeatChange&) = default;
};

struct Seat {
  Identity hospital;
  EncodedG2 key;
  std::optional<Bytes32> for_lists;
  Time since;  // when the hospital got this key; 0 for a key of genesis
};

// Changes the seats. A newcomer gets the last place, and the others keep their order.
void change_seats(std::vector<Seat>& seats, const SeatChange& change, Time time);

}  // namespace caduceus
