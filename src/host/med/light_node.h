// Runs a light client of MED (core/med/light_client.h) between its network, its disk and its clock. The event loop owns
// it. A patient's wallet and `caduceus light` use it with a TLS transport, whose nodes do not know it.
//
//   frame → step → take_output → disk: one synced write → send, answer, show
#pragma once

#include "host/med/light_store.h"
#include "host/med/record_search.h"
#include "host/runtime/channel.h"
#include "host/runtime/disk_writer.h"
#include "host/runtime/node_clock.h"

namespace caduceus {

class LightNode final : public TransportEvents {
 public:
  // Events are called on the loop, after what they tell of is on disk.
  struct Events {
    std::function<void()> on_changed;  // the tip changed, or who is connected
    std::function<void(const med::LightClient::Answer&)> on_answer;
    std::function<void(std::uint64_t find, const std::optional<RecordSearch::Found>&)> on_found;
  };

  // Opens a light client whose transport has `nodes` as its configured peers, in this order. REQUIRES: the loop
  // outlives the client, and so does the store, which has LightStore::columns. Failure: as LightStore::open().
  [[nodiscard]] static Result<std::unique_ptr<LightNode>> open(boost::asio::io_context& loop, const med::LightClient::Trust& trust,
                                                               std::vector<Identity> nodes, store::Store& store, Events events);
  LightNode(const LightNode&) = delete;
  LightNode& operator=(const LightNode&) = delete;
  ~LightNode() override = default;

  [[nodiscard]] static TransportLimits limits();
  void start(Transport& transport);

  // Looks a key up as LightClient::look_up() does. on_answer() gets the answer.
  std::uint64_t look_up(const Bytes& state_key);
  // Asks all connected nodes which block has a record (record_search.h). on_found() gets what the first of them proves,
  // or nothing if none of them does. The block has to be on the branch with the most work, as it is on disk. With
  // `only`, just that node is asked, and is waited for a short while.
  std::uint64_t find(const TransactionHash& htxm, const Identity* only = nullptr);

  // tip() and final() are the newest block of the branch with the most work, and the newest that SUP has anchored, as
  // they are on disk. Nothing above final() is binding.
  [[nodiscard]] const med::HeldHeader& tip() const { return client_.headers().best_header(); }
  [[nodiscard]] const MblockHeader& final() const { return final_; }
  [[nodiscard]] const med::LightClient& client() const { return client_; }
  // Returns the header of this height on that branch, or nothing above the tip.
  [[nodiscard]] std::optional<MblockHeader> header_at(Height height) const;

  struct NodeView {
    Identity identity;
    std::optional<med::LightClient::PeerView> view;  // set while the node is connected
    std::string banned;  // why the node was banned, if it ever was
  };
  [[nodiscard]] std::vector<NodeView> nodes() const;
  // Returns true if each node is banned, or is connected and was heard.
  [[nodiscard]] bool has_heard_all() const;

  void on_up(PeerId peer, const Caller& who) override;
  void on_frame(PeerId from, Bytes frame) override;
  void on_down(PeerId peer) override;
  void on_trouble(const std::string& what) override;

 private:
  struct Node {
    Identity identity;
    std::optional<med::Peer> connection;  // each connection is a peer of its own to the state machine
    std::string banned;
  };

  LightNode(boost::asio::io_context& loop, const med::LightClient::Trust& trust, std::vector<Identity> nodes, store::Store& store,
            LightStore light_store, Events events);
  [[nodiscard]] Node& node(PeerId peer) { return nodes_.at(peer.value() - 1); }
  [[nodiscard]] std::optional<PeerId> node_of(med::Peer connection) const;
  void ban(PeerId peer, const std::string& why);
  void on_place(PeerId from, std::uint64_t number, const med::Response& response);
  void report();
  void tick();
  void flush();
  void deliver(const med::LightClient::Output& output);

  std::vector<Node> nodes_;
  LightStore store_;
  Events events_;
  RecordSearch searches_;
  med::LightClient client_;
  MblockHeader final_;
  NodeClock clock_;
  DiskWriter disk_;
  Transport* transport_ = nullptr;
  med::Peer last_;
};

}  // namespace caduceus
