#include "host/runtime/member_peers.h"

namespace caduceus {

void meet(Transport& transport, std::vector<Identity>& peers, const Members& members, PortOf port) {
  const auto add = [&](const Identity& hospital, const SeatAddresses* addresses) {
    if (addresses != nullptr && transport.add_peer(hospital, (addresses->*port).value)) peers.push_back(hospital);
  };
  for (const SeatChange& join : members.newcomers) add(join.hospital, &*join.addresses);
  const CommitteeChain& chain = members.committees;
  for (const Seat& seat : chain.newest().seats) add(seat.hospital, chain.addresses_of(seat.hospital));
  for (EpochNumber epoch = 1; epoch <= chain.epoch(); ++epoch) {
    const SeatChange& change = chain.at(epoch).began->closing.change;
    if (change.action == SeatAction::expel) transport.shut_out(change.hospital);
  }
}

}  // namespace caduceus
