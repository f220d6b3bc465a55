#include "host/med/med_state_stream.h"

#include <algorithm>

namespace caduceus {
namespace {

using Columns = MedStore::Columns;

constexpr std::size_t most_stream_item = MedBody::most_bytes + med_chunk_bytes;

struct StreamAnchor {
  CommitProof certificate;
  MblockHeader header;
  static auto fields(auto& self, auto visit) { return visit(self.certificate, self.header); }
};
struct StreamBlock {
  MblockHeader header;
  PrunedBody body;
  std::optional<CommitProof> certificate;
  static auto fields(auto& self, auto visit) { return visit(self.header, self.body, self.certificate); }
};

Result<std::optional<CommitProof>> certificate_of_block(const store::Store& store, Height height) {
  TRY(auto proof, find_record<CommitProof>(store, Columns::anchors, MedStore::anchor_key(height), "anchor"));
  if (proof && proof->block.roots.anchor_height != height) proof.reset();
  return proof;
}

// Erases an open block. Its header stays if the block has come with the stream, too.
Result<void> erase_open_block(const store::Store& store, const MblockHash& block, store::Batch& batch) {
  TRY(const auto header, find_record<MblockHeader>(store, Columns::headers, block, "header"));
  TRY(const auto body, find_record<MedBody>(store, Columns::bodies, block, "body"));
  if (!header || !body) return failure("the store lacks block " + to_hex(block));
  MedStore::for_each_record(block, *body, [&](const Bytes& key, const Bytes& /*at*/) { batch.erase(Columns::records, key); });
  batch.erase(Columns::bodies, block);
  TRY(const auto final, find_record<MblockHash>(store, Columns::final_chain, encode(header->height), "final chain"));
  if (final != block) batch.erase(Columns::headers, block);
  return {};
}

}  // namespace

Result<MedStateWriter> MedStateWriter::open(const store::Store& store, Height above) {
  MedStateWriter writer;
  TRY(writer.store_, store.snapshot());
  TRY(const MedPruning pruning, pruning_of(*writer.store_));
  TRY(writer.height_, last_final(*writer.store_));
  TRY(const auto certificate, certificate_of_block(*writer.store_, writer.height_));
  if (pruning.joining || !certificate || writer.height_ <= above)
    return failure("the store has no certified state above block " + std::to_string(above.value()));
  TRY(const MblockHeader header, final_header(*writer.store_, writer.height_));
  writer.generation_ = pruning.generation;
  writer.walk_ = TrieWalk(header.state);
  writer.above_ = above;
  writer.next_block_ = header.height;
  writer.append(encode(StreamAnchor{*certificate, header}));
  return writer;
}

void MedStateWriter::append(ByteView item) {
  const Bytes size = encode(static_cast<std::uint32_t>(item.size()));
  unsent_.insert(unsent_.end(), size.begin(), size.end());
  unsent_.insert(unsent_.end(), item.begin(), item.end());
}

Result<void> MedStateWriter::append_node() {
  const Bytes key = node_key(generation_, walk_.next());
  TRY(const auto node, store_->get(Columns::state, key));
  if (!node || !walk_.take(*node)) return failure("state: the node of key " + to_hex(key) + " is missing or damaged");
  append(*node);
  return {};
}

Result<void> MedStateWriter::append_block() {
  TRY(const MblockHeader header, final_header(*store_, next_block_));
  TRY(auto body, pruned_body(*store_, next_block_));
  if (!body) {
    TRY(auto whole, find_record<MedBody>(*store_, Columns::bodies, mblock_hash(header), "body"));
    if (!whole) return failure("the store lacks block " + to_hex(mblock_hash(header)));
    body = pruned(*std::move(whole));
  }
  TRY(auto certificate, certificate_of_block(*store_, next_block_));
  append(encode(StreamBlock{header, *std::move(body), std::move(certificate)}));
  next_block_ = Height(next_block_.value() - 1);
  return {};
}

Result<Bytes> MedStateWriter::next() {
  while (unsent_.size() < med_chunk_bytes && next_block_ > above_) TRY_VOID(walk_.is_done() ? append_block() : append_node());
  const auto end = unsent_.begin() + static_cast<std::ptrdiff_t>(std::min(unsent_.size(), med_chunk_bytes));
  Bytes chunk(unsent_.begin(), end);
  unsent_.erase(unsent_.begin(), end);
  return chunk;
}

MedStateReader::MedStateReader(CommitteeChain committees, const MblockHeader& root, const MedPruning& pruning, Height least,
                               const MblockHash& anchored)
    : committees_(std::move(committees)),
      root_(mblock_hash(root)),
      pruning_(pruning),
      generation_(pruning.generation == 1 ? 2 : 1),
      least_(std::max(least, root.height + 1)),
      anchored_(anchored) {
  pruning_.joining = root.height;
}

Checked<store::Batch> MedStateReader::take(ByteView chunk) {
  constexpr std::size_t size_bytes = sizeof(std::uint32_t);
  unread_.insert(unread_.end(), chunk.begin(), chunk.end());
  store::Batch batch;
  ByteView rest = unread_;
  while (rest.size() >= size_bytes && !is_complete()) {
    TRY(const std::size_t size, decode<std::uint32_t>(rest.first(size_bytes)));
    if (size > most_stream_item) return reject(Reject::mblock_size);
    if (rest.size() < size_bytes + size) break;
    TRY_VOID(take_item(rest.subspan(size_bytes, size), batch));
    rest = rest.subspan(size_bytes + size);
  }
  if (is_complete() && !rest.empty()) return reject(Reject::trailing_bytes);
  if (!is_complete() && chunk.size() < med_chunk_bytes) return reject(Reject::truncated);
  unread_ = Bytes(rest.begin(), rest.end());
  return batch;
}

Checked<void> MedStateReader::take_item(ByteView item, store::Batch& batch) {
  if (!anchor_) return take_anchor(item, batch);
  if (walk_.is_done()) return take_block(item, batch);
  batch.put(Columns::state, node_key(generation_, walk_.next()), item);
  return walk_.take(item);
}

Checked<void> MedStateReader::take_anchor(ByteView item, store::Batch& batch) {
  TRY(StreamAnchor anchor, decode<StreamAnchor>(item));
  TRY_VOID(committees_.verify(anchor.certificate));
  const SupRoots& roots = anchor.certificate.block.roots;
  if (roots.anchor != mblock_hash(anchor.header) || roots.anchor_height != anchor.header.height) return reject(Reject::snapshot_roots);
  if (anchor.header.height < least_) return reject(Reject::mblock_height);
  if (epoch_of(anchor.certificate.block.view) < committees_.epoch() && roots.anchor != anchored_) return reject(Reject::epoch_ended);
  walk_ = TrieWalk(anchor.header.state);
  next_block_ = roots.anchor;
  anchor_ = std::move(anchor.certificate);
  pruning_.put(batch);
  erase_generation(batch, Columns::state, generation_);
  return {};
}

Checked<void> MedStateReader::take_block(ByteView item, store::Batch& batch) {
  TRY(const StreamBlock block, decode<StreamBlock>(item));
  const Height height = block.header.height;
  if (mblock_hash(block.header) != next_block_ || height <= *pruning_.joining) return reject(Reject::mblock_parent);
  TRY_VOID(verify(block.header.transactions, block.body));
  if (block.certificate) {
    const SupRoots& roots = block.certificate->block.roots;
    if (roots.anchor != next_block_ || roots.anchor_height != height) return reject(Reject::snapshot_roots);
    TRY_VOID(committees_.verify(*block.certificate));
    batch.put(Columns::anchors, MedStore::anchor_key(height), encode(*block.certificate));
  }
  batch.put(Columns::headers, next_block_, encode(block.header));
  batch.put(Columns::final_chain, encode(height), next_block_);
  put_pruned(batch, height, block.body);
  next_block_ = block.header.previous;
  return {};
}

Result<store::Batch> MedStateReader::finish(const store::Store& store) const {
  CHECK(is_complete());
  store::Batch batch;
  std::vector<Bytes> open;
  TRY_VOID(store.for_each_from(Columns::open_blocks, {}, [&](ByteView key, ByteView value) {
    batch.erase(Columns::open_blocks, key);
    open.emplace_back(value.begin(), value.end());
    return true;
  }));
  for (const Bytes& value : open) {
    TRY(const auto block, record<MedStore::OpenRecord>(value, "list of open blocks"));
    TRY_VOID(erase_open_block(store, block.hash, batch));
  }
  batch.erase_range(Columns::sblocks, {}, encode(Height(UINT64_MAX)));
  const Height height = anchor_->block.roots.anchor_height;
  batch.put(Columns::anchors, MedStore::anchor_key(height), encode(*anchor_));
  MedPruning{generation_, false, pruning_.all == pruning_.joining ? height : pruning_.all, height, std::nullopt}.put(batch);
  return batch;
}

}  // namespace caduceus
