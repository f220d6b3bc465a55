#include "core/chain/seat.h"

#include <algorithm>
#include <array>

namespace caduceus {

SeatKey SeatKey::of(const ConsensusKey& key) {
  CHECK(key.for_lists.has_value());
  return {EncodedG2::of(key.key), EncodedG1::of(key.possession), *key.for_lists};
}

Checked<void> SeatKey::verify() const {
  TRY(const G2 bls, key.value());
  TRY(const G1 proof, possession.value());
  return ConsensusKey{bls, proof, for_lists}.verify();
}

std::string_view name(SeatAction action) {
  constexpr std::array<std::string_view, 4> names{"join", "rotate", "leave", "expel"};
  return names.at(static_cast<std::size_t>(action));
}

Checked<void> SeatChange::check() const {
  const bool has_its_parts = key.has_value() != unseats() && addresses.has_value() == (action == SeatAction::join);
  const bool has_fit_successor = !successor || (action == SeatAction::leave && *successor != hospital);
  if (hospital.role != Role::hospital || !has_its_parts || !has_fit_successor) return reject(Reject::seat_change);
  return {};
}

void change_seats(std::vector<Seat>& seats, const SeatChange& change, Time time) {
  auto seat = std::ranges::find(seats, change.hospital, &Seat::hospital);
  if (change.key) {
    if (seat == seats.end()) seat = seats.emplace(seat);
    *seat = {change.hospital, change.key->key, change.key->for_lists.key, time};
  } else if (seat != seats.end()) {
    seats.erase(seat);
  }
}

}  // namespace caduceus
