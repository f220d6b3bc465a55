// Simulates a whole MED in one process: full nodes that mine, hospitals that publish and try again until their bundles
// are anchored, patients who call, light clients, and a SUP that anchors whatever branch it hears of first. Time,
// network and disks are simulated; signatures and work are real.
//
// It checks that no two nodes hold different blocks final at one height, and none goes back on one; that once all is
// healed, what is final at one node is final at all; that every bundle gets there, once; and that all end on one best
// block. No honest node may be banned by another, nor by a light client. Light clients hold nothing final that is not.
// At the end they know the newest anchor, what stands in its state, and that the record they ask for is where it is.
#pragma once

#include <memory>

#include "test/med_light.h"
#include "test/med_world.h"
#include "test/sim/kernel.h"
#include "test/sim/med_node.h"
#include "test/sim/setup.h"

namespace caduceus::sim {

enum class MedEnd : std::uint8_t { ok = 0, no_progress = 2, broken = 3 };

struct MedReport {
  MedEnd end = MedEnd::ok;
  std::string why;
  std::uint64_t height = 0;
  std::uint64_t anchored = 0;
  std::uint64_t bundles = 0;  // published
  std::uint64_t calls = 0;
  std::uint64_t bans = 0;
  std::uint64_t answers = 0;  // answers that light clients were given, and verified
  std::uint64_t client_bans = 0;  // liars that light clients banned
  std::uint64_t messages = 0;
  std::uint64_t events = 0;
  std::uint64_t milliseconds = 0;
  std::uint64_t trace = 0;  // a checksum of what was delivered, in order
};

MedReport simulate(const MedSetup& setup);

class MedCluster {
 public:
  explicit MedCluster(const MedSetup& setup);
  MedReport run();

 private:
  friend class MedNode;
  friend class MedClient;

  struct Published {
    std::size_t node = 0;
    med::SignedBundle bundle;
    bool is_final = false;
  };

  [[nodiscard]] Time wall() const { return start_ + kernel_.now().value(); }
  [[nodiscard]] med::LightClient::Trust trust() const { return {committees_, parameters_, genesis_}; }
  [[nodiscard]] bool is_honest(std::size_t node) const { return nodes_[node]->is_honest(); }
  // Verifies a job once, however many nodes ask.
  [[nodiscard]] med::JobResult verified(med::Job job);

  void ask_all();
  void every(std::uint64_t about, const std::function<void()>& what);
  void disturb();
  void heal();
  void mine_next();
  void publish();
  void call();
  void repeat();
  void anchor();
  void send(std::size_t from, med::Peer to, const med::Message& message);

  // Has a light client ask for a record and a part of the state, at random.
  void question(MedClient& client);
  void ask_for_record(MedClient& client);  // asks for any record that is anchored

  void traced(std::size_t receiver, std::size_t kind);
  void is_final(const std::string& who, const MblockHeader& header);
  void became_final(const MedNode& node, const MblockHeader& header);
  // Notes that an honest node banned somebody.
  void banned(std::size_t by, const med::Banned& banned);
  void fail(const std::string& why);
  [[nodiscard]] bool is_done() const;

  MedSetup setup_;
  Kernel kernel_;
  Network network_;
  MedWorld world_;
  MedParameters parameters_;
  MblockHeader genesis_;
  Time start_;
  std::unique_ptr<med::SignatureVerifier> verifier_;
  std::map<Bytes32, med::JobResult> known_;
  med::TestCommittee hospitals_;
  CommitteeChain committees_;
  std::vector<std::unique_ptr<MedNode>> nodes_;
  std::vector<std::unique_ptr<MedClient>> clients_;
  MedLinks<MedNode> links_{nodes_};
  std::map<Height, MblockHash> final_;  // blocks that are final at any honest node, or light client
  std::map<Bytes32, Published> published_;  // by the bundle's id
  std::map<std::pair<std::size_t, std::uint64_t>, med::SignedCall> calls_;  // by patient and number
  std::map<std::size_t, Height> reached_;  // the newest final block of each node
  std::map<Epoch, std::uint16_t> slots_;
  std::pair<MblockHash, Height> anchor_;
  std::optional<CommitProof> proof_;  // proves the newest anchor
  bool is_healed_ = false;
  bool is_sup_silent_ = false;
  MedReport report_;
};

}  // namespace caduceus::sim
