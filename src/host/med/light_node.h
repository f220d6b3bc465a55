// Runs a light client of MED (core/med/light_client.h) between its network, its disk and its clock. The event loop owns
// it. A patient's wallet and `caduceus light` use it with a TLS transport, whose nodes do not know it.
//
//   frame → step → take_output → disk: one synced write → send, answer, show
#pragma once

#include <functional>
#include <map>
#include <set>

#include "core/med/query.h"
#include "host/med/light_store.h"
#include "host/net/transport.h"
#include "host/runtime/channel.h"
#include "host/runtime/node_clock.h"
#include "host/runtime/runtime.h"

namespace caduceus {

// Finds out which block has a record (docs/protocol.md §5). A light client asks some of its nodes at once, and checks
// what they answer. A node is ignored if it does not have the record, or keeps it back, or shows a block that the client
// does not hold. A node whose proof does not hold lies.
class RecordSearch {
 public:
  struct Found {
    MblockHeader header;
    RecordTerms terms;  // the record's terms, as they stand on chain
    std::uint64_t above = 0;  // blocks on top of this one
    bool is_final = false;
    RecordProof proof;  // leads to the header's transaction root
  };
  // Returns the header of this height that the client itself holds, on the branch with the most work.
  using HeaderAt = std::function<std::optional<MblockHeader>(Height)>;

  // Returns true if the number is a search's. A light client's questions have other numbers.
  [[nodiscard]] static bool is_of_search(std::uint64_t number) { return number >= first_number; }

  // Begins a search, which ends at `until` at the latest. Returns the question for all of these nodes.
  [[nodiscard]] med::ClientRequest begin(const TransactionHash& htxm, const std::set<PeerId>& nodes, Tick until);
  // Takes a node's answer. An answer does nothing if its search is over, or the node was not asked in it. Errors: what
  // the node is to be banned for, Reject::reply_kind, record_proof_other, merkle_….
  [[nodiscard]] Checked<void> answered(PeerId node, std::uint64_t number, const med::Response& response, const HeaderAt& header_at);
  // Notes that the node is gone.
  void left(PeerId node);
  void tick(Tick now);

  // Returns what came out of each search that is over, once. The caller fills in `above` and `is_final`.
  [[nodiscard]] std::map<std::uint64_t, std::optional<Found>> take_over() { return std::exchange(over_, {}); }

 private:
  static constexpr std::uint64_t first_number = std::uint64_t{1} << 63U;

  struct Search {
    TransactionHash htxm{};
    std::set<PeerId> asked;  // nodes that have not answered
    Tick until;
  };
  void leave(std::uint64_t number, PeerId node);
  void end(std::uint64_t number, std::optional<Found> found);

  std::map<std::uint64_t, Search> searches_;
  std::map<std::uint64_t, std::optional<Found>> over_;
  std::uint64_t last_ = first_number;
};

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
  // Asks all connected nodes which block has a record (RecordSearch). on_found() gets what the first of them proves,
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
