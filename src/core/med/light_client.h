// Runs a light client of MED (docs/protocol.md §9). It has headers only, SUP's certificates over the newest anchor, and
// proofs of what a block says. It asks several nodes, and trusts none of them. It may join, leave and come back at any
// time. It is pure: messages and time go in; what to keep, what to ask, and answers come out.
//
//   client.tick(now, wall);  client.step(peer, reply);
//   LightClient::Output out = client.take_output();  // keep out.final and out.anchor in one write; then send
//
// Each node is asked one thing at a time. Everything that comes is checked, and a node that lies is banned. A node that
// does not answer in time is asked last from then on, and its question goes to another node. peers() shows which nodes
// know less than others.
#pragma once

#include <set>

#include "core/med/header_tree.h"
#include "core/med/query.h"

namespace caduceus::med {

class LightClient {
 public:
  static constexpr std::uint64_t patience = 10'000;  // ms to wait for a reply
  static constexpr std::uint64_t longest_period = 30'000;  // ms
  static constexpr std::uint64_t anchor_step = 20'000;  // headers: see AskAnchor
  static constexpr std::size_t most_awaited = 16;  // anchors whose headers are still to come

  // Trust is what the client takes from the consortium's genesis, and the ends of epochs that it has verified.
  struct Trust {
    CommitteeChain committees;
    MedParameters parameters;
    MblockHeader genesis;
  };
  // Goes on from what the client kept: the last eleven headers up to the newest anchor, lowest first, and that anchor's
  // certificate, if there was any. A new client has the genesis block.
  LightClient(const Trust& trust, std::span<const MblockHeader> recent, std::optional<CommitProof> anchor);

  // Returns after how many ms every node is asked again for what is new: half the time that a block takes.
  [[nodiscard]] static std::uint64_t period(const MedParameters& parameters) { return std::min(parameters.interval / 2, longest_period); }

  void connected(Peer peer);
  void disconnected(Peer peer);
  // Takes the reply to the question of this number. Does nothing if that question is not open any more.
  void step(Peer peer, const Replied& replied);
  // Tells both clocks. It is called from time to time: waits for replies end, and so does the period.
  void tick(Tick now, Time wall);

  // Asks what stands under a key after the newest anchored block; if another block is anchored meanwhile, after that
  // one. Returns the number that the answer will have.
  std::uint64_t look_up(const Bytes& state_key);
  // Asks for the proof that a record is in the block with this header. REQUIRES: the header is the client's own,
  // anchored or of the tree. A node without such a record and one that keeps it back look alike: then there is no
  // answer.
  std::uint64_t look_up(const MblockHeader& header, const TransactionHash& htxm);
  // Ends a look-up whose answer is not wanted any more.
  void drop(std::uint64_t look_up) { look_ups_.erase(look_up); }

  struct Answer {
    std::uint64_t look_up = 0;
    MblockHash block{};
    std::variant<std::optional<Bytes>, RecordProof> proven;  // the value under the key, if any; or the record's proof
  };
  struct Send {
    Peer peer;
    Asked asked;
  };
  struct Banned {
    Peer peer;
    Reject reason{};
  };
  struct Output {
    std::vector<MblockHeader> final;  // newly anchored headers, lowest first
    std::optional<CommitProof> anchor;  // certifies the last of `final`
    std::vector<Send> sends;
    std::vector<Answer> answers;
    std::vector<Banned> banned;  // these nodes count as disconnected
    // SUP has certified two branches: more hospitals lie than may, and nothing is final.
    bool is_split = false;
  };
  [[nodiscard]] Output take_output() { return std::exchange(output_, {}); }

  // Returns the committees, which grow as nodes show certificates of newer ones.
  [[nodiscard]] const CommitteeChain& committees() const { return trust_.committees; }
  [[nodiscard]] const HeaderTree& headers() const { return tree_; }
  // Returns the certificate of the root. The time of its block says how new that is.
  [[nodiscard]] const std::optional<CommitProof>& anchor() const { return anchor_; }
  // Returns true if an anchor is certified, and nobody has shown the headers up to it.
  [[nodiscard]] bool awaits_headers() const { return !awaited_.empty(); }

  // PeerView says what a node's headers are worth.
  struct PeerView {
    Peer peer;
    Height height;  // of the tip that the node named
    // Work up to that tip, as HeldHeader::work. Work and height are 0 if the tip is not held.
    Work work;
    unsigned silences = 0;  // replies in a row that did not come in time
  };
  [[nodiscard]] std::vector<PeerView> peers() const;
  // Returns true if every connected node has given its anchor and headers, or was waited for in vain. Until the period
  // is over there is no more to learn.
  [[nodiscard]] bool is_settled() const;
  // True if every connected node has been asked in this period and none could answer, nor knows of a newer anchor,
  // after which the look-up would go on. False if no node is connected.
  [[nodiscard]] bool has_nobody(std::uint64_t look_up) const;

 private:
  struct Open {
    std::uint64_t number = 0;
    Question question;
    std::uint64_t look_up = 0;  // 0 if it belongs to no look-up
    MblockHash root{};  // the tree's root when the question was asked
    Tick until;
  };
  struct PeerState {
    bool is_headers_due = true;
    bool is_anchor_due = true;
    std::optional<AskEpochs> asks_epochs;  // set when its certificate is of a committee that was not known here
    std::optional<Open> open;
    MblockHash tip{};  // the tip that the node named
    MblockHash last{};  // the last header that the node sent
    unsigned silences = 0;
  };
  struct LookUp {
    MblockHeader header;
    Question question;
    std::set<Peer> asked;  // nodes that had no answer
  };

  // Take a reply. Errors: what the node is to be banned for.
  [[nodiscard]] Checked<void> on_reply(Peer peer, const Open& open, const Reply& reply);
  [[nodiscard]] Checked<void> on_headers(PeerState& peer, const Open& open, const HeaderList& list);
  [[nodiscard]] Checked<void> on_anchor(PeerState& peer, const CommitProof& proof);
  [[nodiscard]] Checked<void> on_epochs(PeerState& peer, const AskEpochs& asked, const EpochEnds& ends);
  [[nodiscard]] Checked<void> on_proof(const Open& open, const Reply& reply);

  // Notes that the node did not answer, or cannot.
  void has_nothing(Peer peer, const Open& open);
  void bind_anchors();
  void ask();
  [[nodiscard]] std::optional<Open> next_question(Peer id, const PeerState& peer);

  Trust trust_;
  HeaderTree tree_;
  std::optional<CommitProof> anchor_;
  std::map<Height, CommitProof> awaited_;  // verified anchors above the root, by their height on MED
  std::map<Peer, PeerState> peers_;
  std::map<std::uint64_t, LookUp> look_ups_;
  std::uint64_t numbers_ = 0;
  Tick now_;
  Time wall_;
  Tick next_period_;
  Output output_;
};

}  // namespace caduceus::med
