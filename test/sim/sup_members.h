// Knows the hospitals of a simulated SUP cluster by their numbers: all their keys, and the changes of the committee that
// have been asked for.
#pragma once

#include <map>

#include "core/base/rng.h"
#include "core/chain/committee_chain.h"
#include "test/sim/setup.h"

namespace caduceus::sim {

class SupMembers {
 public:
  // Makes the keys of the founders, which have the numbers from 0.
  SupMembers(const SupSetup& setup, Rng& rng);

  [[nodiscard]] static Identity identity_of(std::size_t hospital);
  [[nodiscard]] static std::size_t number_of(const Seat& seat);
  [[nodiscard]] CommitteeChain genesis(const NetworkId& net) const;
  // Returns the key by which the hospital at this place signs in the roster's epoch.
  [[nodiscard]] std::shared_ptr<const CommitteeKey> key(const Roster& roster, std::size_t place) const;

  // Returns the changes that were asked for, by the epoch that each ends.
  [[nodiscard]] const std::vector<SeatChange>& changes() const { return changes_; }
  // Returns the seats of each epoch, up to the one after the last change.
  [[nodiscard]] const std::vector<std::vector<Seat>>& seats() const { return seats_; }
  // Makes a change, with a new key if it needs one.
  [[nodiscard]] SeatChange draft(SeatAction action, std::size_t hospital, Rng& rng);
  [[nodiscard]] std::vector<Seat> seats_after(const SeatChange& change) const;
  void ask_for(SeatChange change);

 private:
  [[nodiscard]] SeatKey make_key(Rng& rng);

  struct Signers {
    std::shared_ptr<const CommitteeKey> by_list, by_bls;
  };

  SupSetup setup_;
  std::map<EncodedG2, Signers> secrets_;  // of real signatures
  std::size_t stand_ins_ = 0;            // counts the other keys
  std::vector<SeatChange> changes_;
  std::vector<std::vector<Seat>> seats_;
};

}  // namespace caduceus::sim
