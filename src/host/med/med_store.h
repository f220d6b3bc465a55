// Keeps what a node has of MED on its disk (docs/reference/formats.md, "MED on disk"). It reads at once, and says what has to be
// written.
#pragma once

#include <map>
#include <string_view>

#include "core/med/anchored_client.h"
#include "core/med/node.h"
#include "host/runtime/migrations.h"
#include "host/runtime/stored_value.h"

namespace caduceus {

class MedStore final : public med::Archive {
 public:
  // Lists the store's columns, in their order.
  static constexpr std::array<std::string_view, 9> columns{"meta",  "headers", "bodies",  "final",  "open",
                                                           "state", "records", "anchors", "sblocks"};
  static constexpr ChainMigrations migrations{};
  struct Columns {
    static constexpr store::Column meta{0}, headers{1}, bodies{2}, final_chain{3}, open_blocks{4}, state{5}, records{6}, anchors{7},
        sblocks{8};
  };
  // Of this many blocks, a stretch, the store keeps the certificate of the highest anchor, under the stretch's number.
  // A light client takes many stretches in one step (LightClient::anchor_step).
  static constexpr std::uint64_t anchor_stretch = med::AnchoredClient::stretch;
  static Bytes anchor_key(Height anchor) { return encode(anchor.value() / anchor_stretch); }
  static constexpr std::string_view net_key = "net";  // stands in `meta`
  // OpenRecord is a record of the column `open`. Its number is its key, too, so that a changed key is noticed.
  struct OpenRecord {
    std::uint64_t number = 0;
    MblockHash hash{};
    static auto fields(auto& self, auto visit) { return visit(self.number, self.hash); }
  };
  // Visits what the column `records` has of a block.
  static void for_each_record(const MblockHash& block, const MedBody& body,
                              const std::function<void(const Bytes& key, const Bytes& at)>& visit);

  // Opens an existing store of this network, or creates one. REQUIRES: the store outlives this object, and this object
  // outlives the states that it gives out. Failure: the store is another network's, or has something that is no record
  // of ours.
  [[nodiscard]] static Result<std::unique_ptr<MedStore>> open(store::Store& store, const NetworkId& net, const MblockHeader& genesis);

  // Reads the store again, after a state sync. REQUIRES: no batch is under way, and no earlier state is read any more.
  [[nodiscard]] Result<void> reload(const NetworkId& net, const MblockHeader& genesis);
  // Returns the newest final block.
  [[nodiscard]] const MblockHeader& root() const { return root_; }

  // Returns where a node goes on.
  [[nodiscard]] med::Node::Recovered recover() const;

  // Returns all that has to be durable before the output leaves.
  [[nodiscard]] store::Batch batch_of(const med::Output& output);
  // Notes that the batch of this output is on disk. Returns the states after its blocks, which are read from there from
  // now on.
  std::vector<std::pair<MblockHash, med::State>> written(const med::Output& output);

  // These read for med::Archive. A store that lost or changed what it was given halts the node (system.h).
  [[nodiscard]] std::optional<MedBody> body(const MblockHash& block) const override;
  [[nodiscard]] std::optional<MblockHeader> header_at(Height height) const override;
  [[nodiscard]] std::optional<Height> height_of(const MblockHash& block) const override;

  [[nodiscard]] std::optional<CommitProof> anchor(Height most) const override;
  [[nodiscard]] std::optional<RecordPlace> place_of(const MblockHash& block, const TransactionHash& htxm) const override;
  // Returns the blocks that have this record. At most one of them is on any branch.
  [[nodiscard]] std::vector<MblockHash> blocks_with(const TransactionHash& htxm) const;
  // Hint says where a record may be. RecordProver::prove_if() tells whether it is there.
  struct Hint {
    MblockHash block{};
    RecordPlace place;
  };
  // Returns all hints for a record, and reads no body.
  [[nodiscard]] std::vector<Hint> hints_for(const TransactionHash& htxm) const;
  // Returns the hashes of the final blocks from `begin` to before `end`. REQUIRES: none of them is above root().
  [[nodiscard]] std::vector<MblockHash> final_hashes(Height begin, Height end) const;
  // Returns what proves the records of a block, even of a pruned one.
  [[nodiscard]] std::optional<RecordProver> prover(const MblockHash& block) const;

 private:
  // Open is a block above the final ones. Open blocks are kept in the order in which they came: of several branches
  // with equal work, the first stays the first.
  struct Open {
    MblockHash hash{};
    MblockHeader header;
    med::State state;
  };

  explicit MedStore(store::Store& store) : store_(store), nodes_(store, Columns::state) {}
  [[nodiscard]] Result<void> read(const NetworkId& net, const MblockHeader& genesis);
  [[nodiscard]] Result<void> begin(const NetworkId& net, const MblockHeader& genesis);
  [[nodiscard]] med::State opened(const MblockHeader& header) const { return med::State(PatriciaTrie(header.state, nodes_)); }
  void put(const med::Chain::Executed& block);
  // Makes a block the newest final one, and adds the state after it to `left`.
  void settle(const MblockHeader& header, std::vector<PatriciaTrie>& left);
  // Drops the blocks that do not grow on the newest final one, and the states in `left` but for the last, which is that
  // block's.
  void drop_what_lost(std::vector<PatriciaTrie> left);
  // Drops the certificates that no block names any more, neither the newest final one nor an open one.
  void drop_what_none_names();
  void erase(const MblockHash& block);
  [[nodiscard]] std::optional<MblockHeader> header(const MblockHash& block) const;
  [[nodiscard]] std::optional<MblockHash> hash_at(Height height) const;
  [[nodiscard]] std::vector<Hint> in_whole_blocks(const TransactionHash& htxm) const;

  store::Store& store_;
  TrieNodes nodes_;
  MblockHeader root_;  // the newest final block
  med::State after_root_;
  std::map<std::uint64_t, Open> open_;
  std::map<MblockHash, std::uint64_t> numbers_;  // numbers of the open blocks
  std::map<Height, CommitProof> sblocks_;
  std::uint64_t next_ = 0;
  std::map<MblockHash, MedBlock> unwritten_;  // blocks in the batch that is under way
  std::map<Height, MblockHash> unwritten_final_;
  store::Batch batch_;
};

}  // namespace caduceus
