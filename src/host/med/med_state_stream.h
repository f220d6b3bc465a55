// Turns a store of MED into a stream of bytes from which another store starts (docs/protocol.md §9, "Pruning and state
// sync"). Each item is checked against SUP's certificate as it comes, so the source is not trusted. Both ends hold one
// chunk and one block at a time.
#pragma once

#include "core/trie/trie_walk.h"
#include "host/med/med_pruning.h"

namespace caduceus {

// Every chunk of a stream but the last has this many bytes.
constexpr std::size_t med_chunk_bytes = 1U << 20U;

class MedStateWriter {
 public:
  // Begins a stream for a store that has the final blocks up to `above`. It reads a snapshot, so the store may go on.
  // REQUIRES: the store outlives the writer. Failure: the store has no certified state above that height.
  [[nodiscard]] static Result<MedStateWriter> open(const store::Store& store, Height above);

  // Returns the height of the block whose state this is.
  [[nodiscard]] Height height() const { return height_; }
  // Returns the next chunk, which is empty after the last one.
  [[nodiscard]] Result<Bytes> next();

 private:
  MedStateWriter() = default;
  void append(ByteView item);
  [[nodiscard]] Result<void> append_node();
  [[nodiscard]] Result<void> append_block();

  std::unique_ptr<const store::Store> store_;
  Generation generation_ = 0;
  TrieWalk walk_{empty_trie_root};
  Height height_, above_, next_block_;
  Bytes unsent_;
};

class MedStateReader {
 public:
  // Reads for a store with this newest final block and this pruning. A state below the height `least` is refused.
  // An ended committee's keys may have been stolen, so its certificate counts only for the block `anchored`.
  MedStateReader(CommitteeChain committees, const MblockHeader& root, const MedPruning& pruning, Height least,
                 const MblockHash& anchored = {});

  // Takes the next chunk, and returns what is to be written. After a refusal the reader is of no use. Errors:
  // Reject::snapshot_roots, mblock_height, mblock_parent, mblock_transactions, mblock_size, truncated, trailing_bytes, and
  // those of a certificate and of TrieWalk.
  [[nodiscard]] Checked<store::Batch> take(ByteView chunk);
  [[nodiscard]] bool is_complete() const { return anchor_ && next_block_ == root_; }
  // Returns the batch that makes the state the store's own. REQUIRES: the stream is complete, and the store has all
  // batches of take().
  [[nodiscard]] Result<store::Batch> finish(const store::Store& store) const;

 private:
  [[nodiscard]] Checked<void> take_item(ByteView item, store::Batch& batch);
  [[nodiscard]] Checked<void> take_anchor(ByteView item, store::Batch& batch);
  [[nodiscard]] Checked<void> take_block(ByteView item, store::Batch& batch);

  CommitteeChain committees_;
  MblockHash root_;
  MedPruning pruning_;
  Generation generation_;
  Height least_;
  MblockHash anchored_;
  std::optional<CommitProof> anchor_;
  TrieWalk walk_{empty_trie_root};
  MblockHash next_block_{};
  Bytes unread_;
};

}  // namespace caduceus
