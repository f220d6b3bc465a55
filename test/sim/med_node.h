// Simulates MED's nodes, full and light, with their disks and their connections.
#pragma once

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/med/light_client.h"
#include "core/med/node.h"
#include "test/med_world.h"

namespace caduceus::sim {

class MedCluster;

inline constexpr std::uint64_t second_ms = 1000;
inline constexpr std::uint64_t minute_ms = 60 * second_ms;
inline constexpr std::uint64_t med_patience = 60 * minute_ms;  // simulated ms, after healing
inline const MedParameters quick_med{10 * second_ms, 120 * second_ms, MedWorld::epoch_length, {0x10}};
inline constexpr Time med_began{1'800'000'000'000};

// Returns how many times harder than the easiest target this one is.
inline double difficulty(const Bytes32& target) {
  double number = 0;
  for (std::size_t i = 0; i < 8; ++i) number = number * 256 + target[i];
  return std::ldexp(0x10, 56) / std::max(number, 1.0);
}

// MedDisk keeps what a simulated node of MED has on its disk, as host/med/med_store.h does: what a crash leaves.
class MedDisk : public med::Archive {
 public:
  explicit MedDisk(const MblockHeader& genesis);

  // Writes all that an output has for the disk, at once.
  void write(const med::Output& output);
  void put(const CommitProof& anchor);
  // Loses the newest final block, as a bad disk would. REQUIRES: it is not genesis.
  void lose_newest_final();

  // Returns where a node goes on.
  [[nodiscard]] med::Node::Recovered recover() const;
  // Returns the anchored blocks by height, genesis first.
  [[nodiscard]] const std::vector<MblockHeader>& final_chain() const { return final_; }

  [[nodiscard]] std::optional<MedBody> body(const MblockHash& block) const override;
  [[nodiscard]] std::optional<MblockHeader> header_at(Height height) const override;
  [[nodiscard]] std::optional<Height> height_of(const MblockHash& block) const override;
  [[nodiscard]] std::optional<CommitProof> anchor(Height most) const override;
  [[nodiscard]] std::optional<RecordPlace> place_of(const MblockHash& block, const TransactionHash& htxm) const override;

 private:
  struct Stored {
    MedBlock block;
    med::State state;
  };
  std::map<MblockHash, Stored> blocks_;
  std::vector<MblockHash> order_;  // blocks in the order in which they came
  std::map<Height, CommitProof> sblocks_;
  std::vector<MblockHeader> final_;
  std::map<MblockHash, Height> final_heights_;
  std::map<Height, CommitProof> anchors_;
};

// MedNode is one of MED's full nodes: the product's state machine on a simulated disk, with workers that take their
// time.
class MedNode {
 public:
  MedNode(MedCluster& cluster, std::size_t number, bool lies);

  [[nodiscard]] std::size_t number() const { return number_; }
  [[nodiscard]] bool is_running() const { return node_ != nullptr; }
  [[nodiscard]] bool is_honest() const { return !lies_; }
  [[nodiscard]] const med::Node& node() const { return *node_; }
  [[nodiscard]] const MedDisk& disk() const { return disk_; }

  void start();
  void crash();
  void connected(med::Peer peer) {
    run([&] { node_->connected(peer); });
  }
  void disconnected(med::Peer peer) {
    run([&] { node_->disconnected(peer); });
  }
  void receive(med::Peer peer, const med::Message& message);
  void set_anchor(const CommitProof& proof);
  void submit(const med::SignedBundle& bundle);
  void submit(const med::SignedCall& call);
  void mine();
  // Answers a light client. Returns nothing while the node does not run.
  [[nodiscard]] std::optional<med::Reply> answer(const med::Question& question);

 private:
  // Does `what` if the node runs, and sees to what comes out.
  void run(const std::function<void()>& what);
  void flush();
  void verify(med::Job job);
  void wake();
  [[nodiscard]] std::optional<med::Message> twisted(med::Message message);
  [[nodiscard]] std::optional<med::Reply> twisted(med::Reply reply);

  MedCluster& cluster_;
  std::size_t number_;
  bool lies_;
  std::unique_ptr<med::Node> node_;
  std::uint64_t life_ = 0;  // counts lives; what was begun in an earlier one comes to nothing
  std::optional<Tick> wakes_;
  MedDisk disk_;
};

// MedClient is a light client of MED: the product's, with what it keeps on disk. It asks every node through the faulty
// network, goes away and comes back. One of the nodes may lie to it.
class MedClient {
 public:
  // `number` is the client's in the network, where nodes have numbers, too.
  MedClient(MedCluster& cluster, std::size_t number) : cluster_(cluster), number_(number) {}

  void start();
  void stop();
  [[nodiscard]] bool is_running() const { return client_ != nullptr; }
  void tick();

  // Begin look-ups of what stands under a key of the newest anchor's state, and of a record. The client has to find out
  // both from now on.
  void look_up(const Bytes& state_key, const std::optional<Bytes>& expected);
  void look_up(const MblockHeader& header, const TransactionHash& htxm);
  // Returns true if the client knows this anchor, and has an answer to everything.
  [[nodiscard]] bool is_done(const MblockHash& anchor) const;

 private:
  // Does `what` while the client runs, and sees to what comes out.
  void run(const std::function<void()>& what);
  void flush();
  // Checks that what the client takes for this record is that record.
  void is_shown(const RecordProof& proof, const TransactionHash& htxm);
  void ask(const med::LightClient::Send& send);

  MedCluster& cluster_;
  std::size_t number_;
  std::unique_ptr<med::LightClient> client_;
  std::uint64_t life_ = 0;  // counts lives; replies to an earlier one come to nothing
  std::uint64_t next_peer_ = 0;
  std::map<med::Peer, std::size_t> nodes_;
  std::map<std::uint64_t, std::optional<Bytes>> expected_;  // by look-up
  std::map<std::uint64_t, TransactionHash> records_;  // look-ups for a record
  std::size_t open_ = 0;
  // These are on disk.
  std::vector<MblockHeader> recent_;
  std::optional<CommitProof> anchor_;
};

// MedLinks keeps who of MED's simulated nodes is connected to whom, and what they call each other. A Node has
// is_running(), connected() and disconnected().
template <class Node>
class MedLinks {
 public:
  // REQUIRES: the nodes outlive this object.
  explicit MedLinks(const std::vector<std::unique_ptr<Node>>& nodes) : nodes_(nodes) {}

  // Connects all nodes that run, each with each.
  void connect() {
    for (std::size_t a = 0; a < nodes_.size(); ++a) {
      for (std::size_t b = a + 1; b < nodes_.size(); ++b) {
        if (at_.contains({a, b}) || !nodes_[a]->is_running() || !nodes_[b]->is_running()) continue;
        const med::Peer at_a(next_++), at_b(next_++);
        at_[{a, b}] = at_a;
        far_[at_a] = {b, at_b};
        far_[at_b] = {a, at_a};
        nodes_[a]->connected(at_a);
        if (far_.contains(at_b)) nodes_[b]->connected(at_b);  // unless the first one crashed meanwhile
      }
    }
  }
  // Far is the other end of a connection: which node it is, and what it calls this one. There is none once the
  // connection is gone. No two peers were ever called alike.
  struct Far {
    std::size_t node = 0;
    med::Peer peer;
  };
  [[nodiscard]] std::optional<Far> far(med::Peer peer) const {
    const auto found = far_.find(peer);
    return found == far_.end() ? std::nullopt : std::optional(found->second);
  }
  void hang_up(med::Peer peer) {
    const auto other = far(peer);
    if (!other) return;
    const std::size_t node = far(other->peer)->node;
    far_.erase(peer);
    far_.erase(other->peer);
    at_.erase(std::minmax(node, other->node));
    nodes_[node]->disconnected(peer);
    nodes_[other->node]->disconnected(other->peer);
  }
  // Ends all connections of a node that crashed.
  void cut_off(std::size_t node) {
    std::vector<med::Peer> peers;
    for (const auto& [peer, other] : far_) {
      if (other.node == node) peers.push_back(peer);
    }
    for (const med::Peer peer : peers) hang_up(peer);
  }

 private:
  const std::vector<std::unique_ptr<Node>>& nodes_;
  // What a node calls the other one, for each connected pair, the lower number first.
  std::map<std::pair<std::size_t, std::size_t>, med::Peer> at_;
  std::map<med::Peer, Far> far_;
  std::uint64_t next_ = 1;
};

}  // namespace caduceus::sim
