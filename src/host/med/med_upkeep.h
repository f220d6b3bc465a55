// Does what a node of MED does beside following the chain (docs/protocol.md §9, "Pruning and state sync"): it prunes,
// tells its peers what it has, gives them its state, and fetches theirs when the bodies that it needs are gone.
#pragma once

#include "host/med/med_node.h"
#include "host/med/med_state_stream.h"

namespace caduceus {

struct MedPeerStatus {
  Height pruned;  // the sender has all bodies above this block
  bool has_current_peers = true;  // miners of 0.4.0 signal for the extended index only if all their peers say so
  static auto fields(auto& self, auto visit) { return visit(self.pruned, self.has_current_peers); }
  friend bool operator==(const MedPeerStatus&, const MedPeerStatus&) = default;
};
struct AskMedChunk {
  std::uint64_t transfer = 0;  // the asker's choice
  std::uint64_t number = 0;  // counts the chunks of a transfer
  Height above;  // the asker's newest final block
  static auto fields(auto& self, auto visit) { return visit(self.transfer, self.number, self.above); }
  friend bool operator==(const AskMedChunk&, const AskMedChunk&) = default;
};
struct MedChunk {
  AskMedChunk asked;
  Blob<0, med_chunk_bytes> bytes;  // empty: the sender cannot give it
  static auto fields(auto& self, auto visit) { return visit(self.asked, self.bytes); }
};
using MedUpkeepMessage = std::variant<MedPeerStatus, AskMedChunk, MedChunk>;

class MedUpkeep {
 public:
  // `kept` is how many final blocks stay whole. REQUIRES: all that is referred to outlives this object.
  MedUpkeep(boost::asio::io_context& loop, MedNode& node, store::Store& store, DiskWriter& disk, std::optional<std::uint64_t> kept);

  void start() { tick(); }
  void connected(PeerId peer);
  void disconnected(PeerId peer) { peers_[peer].is_connected = false; }
  void receive(PeerId peer, ByteView message);

  // Returns true during a state sync, when the node takes no blocks and writes nothing.
  [[nodiscard]] bool is_joining() const { return least_.has_value(); }

 private:
  // Times are counted in ticks of one second.
  static constexpr std::uint64_t ask_again = 5, patience = 30, long_patience = 60, longest_transfer = 3UL * 86'400;

  struct PeerState {
    bool is_connected = false;
    std::optional<MedPeerStatus> status;
  };
  struct Giving {
    std::shared_ptr<MedStateWriter> writer;
    Height height;
    AskMedChunk asked;
    Frame answer;  // null while a worker makes it
    std::uint64_t began = 0, advanced = 0;
  };
  struct Taking {
    std::shared_ptr<MedStateReader> reader;
    AskMedChunk asked;
    std::uint64_t began = 0, since = 0;
  };

  void tick();
  void send(PeerId peer, const MedUpkeepMessage& message) { node_.send(peer, frame_of(Channel::relay, message)); }
  // Returns true if every peer matches, apart from absent hospitals that are no members.
  [[nodiscard]] bool all_peers(const std::function<bool(const PeerState&)>& matches) const;
  // Returns true if so many connected peers have pruned this block that one of them is honest.
  [[nodiscard]] bool enough_have_pruned(Height block) const;
  void prune();
  void give(PeerId peer, const AskMedChunk& asked);
  [[nodiscard]] bool needs_state();
  void ask_for_state();
  void take(MedChunk chunk);
  void taken(const Checked<store::Batch>& batch);
  void finish();

  MedNode& node_;
  store::Store& store_;
  DiskWriter& disk_;
  std::optional<std::uint64_t> kept_;
  Timer timer_;
  std::uint64_t now_ = 0;
  MedPruning pruning_;
  MedPeerStatus told_;
  std::map<PeerId, PeerState> peers_;
  std::map<PeerId, Giving> givings_;
  bool is_writing_ = false;  // a batch is being made or written
  Height needed_;  // the lowest block whose body is missing
  std::uint64_t needed_since_ = 0;
  std::optional<Height> least_;  // the lowest block whose state would be taken
  std::optional<Taking> taking_;
  PeerId source_;
  std::uint64_t pace_ = 1;  // what a chunk may take on average; it grows, because the slow link may be this node's own
};

}  // namespace caduceus
