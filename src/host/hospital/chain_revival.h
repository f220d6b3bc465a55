// Gives a restored hospital the chains of its backup, continued from the journal (chain_mirror.h). They are used only where
// no other hospital has the chains.
#pragma once

#include "host/hospital/chain_note.h"

namespace caduceus {

enum class Revived : std::uint8_t {
  no,     // the folder has no chains: the node fetches them, and has to abstain
  whole,  // the chains are as of the last note
  older   // some notes do not continue the snapshot
};

class ChainRevival {
 public:
  // Takes the snapshot out of the folder's chain_snapshot_folder, if it is there. `first` are the committees of genesis.
  [[nodiscard]] static Result<ChainRevival> open(const std::filesystem::path& folder, CommitteeChain first);

  // Takes the journal's attachments, in their order.
  [[nodiscard]] Result<void> apply(ByteView attachment);
  // Closes the stores. Deletes them if the network has other members, unless all of those have lost their chains, too.
  [[nodiscard]] Result<Revived> finish(const Identity& self, bool are_others_lost);

 private:
  ChainRevival(std::filesystem::path folder, CommitteeChain committees) : folder_(std::move(folder)), committees_(std::move(committees)) {}
  [[nodiscard]] Result<void> write_pending();

  std::filesystem::path folder_;
  CommitteeChain committees_;
  std::unique_ptr<store::Store> sup_, med_;  // null without a snapshot
  std::optional<ChainBatch> pending_;
  bool has_gap_ = false;
};

}  // namespace caduceus
