#include "host/med/med_check.h"

#include <thread>

#include "host/med/med_pruning.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

tl::unexpected<Failure> wrong(const MblockHeader& header, Reject reason) {
  return failure("block " + to_hex(mblock_hash(header)) + " of height " + std::to_string(header.height.value()) + ": " +
                 std::string(explain(reason)) + " (" + std::string(name(reason)) + ")");
}

using Columns = MedStore::Columns;

  // Checks that each certificate is under its stretch's number, and over a final block.
Result<void> check_anchors(const store::Store& store, const MedTerms& terms) {
  std::vector<std::pair<Bytes, Bytes>> entries;  // there is one in a thousand blocks
  TRY_VOID(store.for_each_from(Columns::anchors, {}, [&](ByteView key, ByteView value) {
    entries.emplace_back(Bytes(key.begin(), key.end()), Bytes(value.begin(), value.end()));
    return true;
  }));
  for (const auto& [key, value] : entries) {
    const std::string what = "anchors: the value under " + to_hex(key);
    const auto proof = decode<CommitProof>(value);
    if (!proof) return failure(what + " is not a certificate: " + std::string(explain(proof.error())));
    const Height height = proof->block.roots.anchor_height;
    if (MedStore::anchor_key(height) != key) return failure(what + " is for block " + std::to_string(height.value()));
    const auto good = terms.committees.verify(*proof);
    if (!good) return failure(what + " is invalid: " + std::string(explain(good.error())));
    if (const auto final = final_header(store, height); !final || mblock_hash(*final) != proof->block.roots.anchor)
      return failure(what + " is for a block that is not final here");
  }
  return {};
}

  // Checks that each Sblock is under its height, and that an open block, or the newest final one, names it. A missing
  // one is nobody's fault: what is below an anchor that was heard of is taken without it.
Result<void> check_named_sblocks(const store::Store& store, const MedTerms& terms, const med::Chain& chain) {
  std::map<Height, Bytes32> named;
  for (const med::HeldHeader* one : chain.headers().valid_bodies()) named.emplace(one->header.sblock_height, one->header.sblock);
  const MblockHeader& root = chain.anchor().header;
  named.emplace(root.sblock_height, root.sblock);
  Result<void> found;
  TRY_VOID(store.for_each_from(Columns::sblocks, {}, [&](ByteView key, ByteView value) {
    const std::string what = "sblocks: the value under " + to_hex(key);
    const auto proof = decode<CommitProof>(value);
    const auto name = proof ? named.find(proof->block.height) : named.end();
    if (!proof) {
      found = failure(what + " is not a certificate: " + std::string(explain(proof.error())));
    } else if (!std::ranges::equal(encode(proof->block.height), key) || name == named.end() || name->second != block_hash(proof->block)) {
      found = failure(what + " is for a block that nothing here refers to");
    } else if (const auto good = terms.committees.verify(*proof); !good) {
      found = failure(what + " is invalid: " + std::string(explain(good.error())));
    }
    return found.has_value();
  }));
  return found;
}

class Check {
 public:
  Check(const store::Store& store, const store::Store& work, const MedTerms& terms, const std::function<void(Height)>& progress,
        MedReplay& replay)
      : store_(store), work_(work), terms_(terms), progress_(progress), replay_(replay) {}

  Result<MedChecked> run(const std::optional<sup::Anchor>& anchor) {
    const med::HeldHeader& last = replay_.chain().anchor();
    TRY(const auto there, store_.get(Columns::final_chain, encode(last.height())));
    if (!there || !std::ranges::equal(*there, last.hash)) TRY_VOID(replay_.begin());
    TRY_VOID(final_blocks());
    TRY_VOID(open_blocks());
    TRY(checked_.has_anchor, check_anchor(replay_, anchor));
    checked_.final = replay_.chain().anchor().height();
    checked_.newest = replay_.chain().best().height();
    TRY_VOID(check_anchors(store_, terms_));
    TRY_VOID(check_named_sblocks(store_, terms_, replay_.chain()));
    TRY_VOID(compare(Columns::meta));
    TRY(const std::uint64_t headers, compare(Columns::headers));
    TRY(checked_.blocks, compare(Columns::bodies));
    TRY_VOID(compare(Columns::final_chain));
    TRY(checked_.records, compare(Columns::records));
    TRY(checked_.nodes, compare(Columns::state));
    if (headers != checked_.blocks + 1) return failure("headers: not as many as bodies, and block 0's");
    return checked_;
  }

 private:
  // Reads as many blocks as are verified together, of a column, from this key on.
  using Named = std::function<Result<MblockHash>(ByteView key, ByteView value)>;
  [[nodiscard]] Result<std::vector<MedBlock>> read_blocks(store::Column column, const Bytes& from, const Named& hash_of) const {
    constexpr std::size_t most_bytes = 16U << 20U;
    std::vector<MblockHash> hashes;
    Result<void> scanned;
    TRY_VOID(store_.for_each_from(column, from, [&](ByteView key, ByteView value) {
      if (hashes.size() == MedReplay::most_at_once) return false;
      const auto hash = hash_of(key, value);
      if (!hash) scanned = tl::unexpected(hash.error());
      if (hash) hashes.push_back(*hash);
      return hash.has_value();
    }));
    TRY_VOID(scanned);
    std::vector<MedBlock> blocks;
    std::size_t bytes = 0;
    for (const MblockHash& hash : hashes) {
      if (bytes > most_bytes) break;
      TRY(const auto header, store_.get(Columns::headers, hash));
      const auto decoded = header ? decode<MblockHeader>(*header) : reject(Reject::too_short);
      if (!decoded || mblock_hash(*decoded) != hash) return failure("headers: the value under " + to_hex(hash) + " is not its header");
      TRY(const auto body, store_.get(Columns::bodies, hash));
      auto content = body ? decode<MedBody>(*body) : reject(Reject::too_short);
      if (!content) return failure("bodies: the value under " + to_hex(hash) + " is not a body: " + std::string(explain(content.error())));
      bytes += body->size();
      blocks.push_back({*decoded, *std::move(content)});
    }
    return blocks;
  }

  Result<void> final_blocks() {
    TRY(const auto first, store_.get(Columns::final_chain, encode(Height(0))));
    if (!first || !std::ranges::equal(*first, mblock_hash(terms_.genesis))) return failure("final: block 0 is not genesis's");
    for (;;) {
      const Height below = replay_.chain().anchor().height();
      Height next = below;
      TRY(std::vector<MedBlock> blocks,
          read_blocks(Columns::final_chain, encode(below + 1), [&](ByteView key, ByteView value) -> Result<MblockHash> {
            const auto hash = decode<MblockHash>(value);
            if (hash && std::ranges::equal(encode(++next), key)) return *hash;
            return failure("final: no block of height " + std::to_string(next.value()));
          }));
      if (blocks.empty()) return {};
      const MblockHash last = mblock_hash(blocks.back().header);
      TRY_VOID(replay_.add(std::move(blocks)));
      TRY_VOID(replay_.settle(last));
      progress_(replay_.chain().best().height());
    }
  }

  // Replays the open blocks in the order in which they came.
  Result<void> open_blocks() {
    std::uint64_t count = 0;
    for (std::uint64_t from = 0;;) {
      std::vector<std::uint64_t> numbers;
      TRY(std::vector<MedBlock> blocks,
          read_blocks(Columns::open_blocks, encode(from), [&](ByteView key, ByteView value) -> Result<MblockHash> {
            const auto open = decode<MedStore::OpenRecord>(value);
            if (!open || !std::ranges::equal(encode(open->number), key))
              return failure("open: the entry of key " + to_hex(key) + " cannot be decoded");
            numbers.push_back(open->number);
            return open->hash;
          }));
      if (blocks.empty()) break;
      count += blocks.size();
      from = numbers[blocks.size() - 1] + 1;
      TRY_VOID(replay_.add(std::move(blocks)));
      progress_(replay_.chain().best().height());
    }
    if (count + 1 == replay_.chain().headers().size()) return {};
    return failure("open: " + std::to_string(count) + " blocks, where the chain has others");
  }

  // Checks that the column is what was made once more, and returns how many entries it has.
  [[nodiscard]] Result<std::uint64_t> compare(store::Column column) const {
    const std::string name(MedStore::columns.at(static_cast<std::size_t>(column)));
    std::uint64_t kept = 0, made = 0;
    TRY(const auto other, first_difference(column, store_, work_, kept));
    if (other) return failure(name + ": the value under " + to_hex(*other) + " does not follow from the chain");
    TRY(const auto missing, first_difference(column, work_, store_, made));
    if (missing) return failure(name + ": nothing is stored under " + to_hex(*missing));
    return kept;
  }
  // Returns the first key of one store under which the other one does not have the same. No store is asked while it is
  // read, because each has a lock.
  static Result<std::optional<Bytes>> first_difference(store::Column column, const store::Store& one, const store::Store& other,
                                                       std::uint64_t& count) {
    constexpr std::size_t most = 1000;
    std::vector<std::pair<Bytes, Bytes>> entries;
    for (Bytes from;; from = std::move(entries.back().first), from.push_back(0), entries.clear()) {
      TRY_VOID(one.for_each_from(column, from, [&](ByteView key, ByteView value) {
        entries.emplace_back(Bytes(key.begin(), key.end()), Bytes(value.begin(), value.end()));
        return entries.size() < most;
      }));
      count += entries.size();
      for (const auto& [key, value] : entries) {
        TRY(const auto found, other.get(column, key));
        if (found != value) return key;
      }
      if (entries.size() < most) return std::nullopt;
    }
  }

  const store::Store& store_;
  const store::Store& work_;
  const MedTerms& terms_;
  const std::function<void(Height)>& progress_;
  MedReplay& replay_;
  MedChecked checked_;
};

// Checks a pruned store. Its final blocks cannot be executed again, so SUP's certificate vouches for the state after them.
class PrunedCheck {
 public:
  PrunedCheck(const store::Store& store, store::Store& work, const MedTerms& terms, const MedPruning& pruning, MedReplay& replay)
      : store_(store), work_(work), terms_(terms), pruning_(pruning), replay_(replay), nodes_(store, Columns::state, pruning.generation) {}

  Result<MedChecked> run(const std::optional<sup::Anchor>& anchor, const std::function<void(Height)>& progress) {
    if (pruning_.joining || pruning_.is_packing) return failure("meta: the state is incomplete: start the node, and let it finish");
    TRY(checked_.final, last_final(store_));
    TRY_VOID(read_progress());
    TRY_VOID(final_blocks(progress));
    TRY_VOID(check_anchors(store_, terms_));
    TRY(const med::State state, certified_state());
    med::Chain chain(terms_.parameters, terms_.genesis, recent_, state);
    TRY_VOID(open_blocks(chain));
    TRY_VOID(check_named_sblocks(store_, terms_, chain));
    checked_.newest = chain.best().height();
    checked_.has_anchor = anchor && anchor->height <= checked_.newest;
    if (checked_.has_anchor) TRY_VOID(find_anchor(chain, *anchor));
    TRY_VOID(count(Columns::meta, 2));
    TRY_VOID(count(Columns::headers, checked_.blocks + 1));
    TRY_VOID(count(Columns::bodies, checked_.blocks));
    TRY_VOID(count(Columns::final_chain, checked_.final.value() + 1));
    TRY_VOID(count(Columns::records, checked_.records));
    TRY(const std::uint64_t nodes, count_nodes(store_, Columns::state, pruning_.generation));
    if (nodes != checked_.nodes) return failure("state: " + std::to_string(nodes) + " nodes, not " + std::to_string(checked_.nodes));
    return checked_;
  }

 private:
  static constexpr std::string_view progress_key = "verified";

  Result<void> read_progress() {
    TRY(const auto last, find_record<MblockHeader>(work_, Columns::meta, as_bytes(progress_key), progress_key));
    if (!last) return replay_.begin();  // drops the copy of the chain from before it was pruned
    if (const auto there = final_header(store_, last->height); there && *there == *last) verified_ = last->height;
    return {};
  }

  Result<void> final_blocks(const std::function<void(Height)>& progress) {
    TRY(const MblockHeader first, final_header(store_, Height(0)));
    if (first != terms_.genesis) return failure("final: block 0 is not genesis's");
    med::HeaderTree tree(terms_.parameters, terms_.genesis);
    recent_ = {first};
    Height highest;
    for (Height height(1); height <= checked_.final; ++height) {
      TRY(const MblockHeader header, final_header(store_, height));
      if (const auto held = tree.add(header, header.time); !held) return wrong(header, held.error());
      tree.move_root(mblock_hash(header));
      if (recent_.size() == med::HeaderTree::median_span) recent_.erase(recent_.begin());
      recent_.push_back(header);
      TRY(const bool is_pruned, final_body(header));
      if (is_pruned) highest = height;
      if (unverified_.size() < MedReplay::most_at_once && height < checked_.final) continue;
      TRY_VOID(verify_signatures());
      progress(height);
    }
    if (highest != pruning_.highest || pruning_.all > highest) return failure("meta: pruning does not match the bodies");
    return {};
  }

  // Returns true if the body is pruned.
  Result<bool> final_body(const MblockHeader& header) {
    ++checked_.blocks;
    TRY(const auto rest, pruned_body(store_, header.height));
    if (!rest) {
      TRY(MedBody body, whole_body(header));
      if (header.height <= pruning_.all) return failure("meta: pruning does not match the bodies");
      if (header.height > verified_) unverified_.push_back({header, std::move(body)});
      return false;
    }
    if (const auto good = verify(header.transactions, *rest); !good) return wrong(header, good.error());
    store::Batch entries;
    put_pruned_records(entries, header.height, *rest);
    TRY_VOID(expect(entries));
    return true;
  }

  Result<MedBody> whole_body(const MblockHeader& header) {
    const MblockHash block = mblock_hash(header);
    TRY(auto body, find_record<MedBody>(store_, Columns::bodies, block, "body"));
    if (!body) return failure("bodies: nothing is stored under " + to_hex(block));
    if (transaction_tree(*body).root() != header.transactions) return wrong(header, Reject::mblock_transactions);
    store::Batch entries;
    MedStore::for_each_record(block, *body, [&](const Bytes& key, const Bytes& at) { entries.put(Columns::records, key, at); });
    TRY_VOID(expect(entries));
    return *std::move(body);
  }

  Result<void> verify_signatures() {
    const auto verified = replay_.verify(unverified_);
    for (std::size_t i = 0; i < verified.size(); ++i) {
      if (!*verified[i]) return wrong(unverified_[i].header, verified[i]->error());
    }
    unverified_.clear();
    store::Batch batch;
    batch.put(Columns::meta, as_bytes(progress_key), encode(recent_.back()));
    return work_.write(batch);
  }

  Result<med::State> certified_state() {
    const MblockHeader& root = recent_.back();
    TRY(const auto proof, find_record<CommitProof>(store_, Columns::anchors, MedStore::anchor_key(root.height), "anchor"));
    if (root.height > Height(0) && (!proof || proof->block.roots.anchor != mblock_hash(root)))
      return failure("anchors: the newest final block has no certificate");
    const auto good = check_trie(store_, Columns::state, root.state, pruning_.generation);
    if (!good) return failure("state: " + good.error().message);
    const PatriciaTrie trie(root.state, nodes_);
    for_each_node_only_in(trie, {}, [&](const TrieNodeKey&, ByteView) { ++checked_.nodes; });
    return med::State(trie);
  }

  Result<void> open_blocks(med::Chain& chain) {
    std::vector<std::pair<Bytes, Bytes>> entries;
    TRY_VOID(store_.for_each_from(Columns::open_blocks, {}, [&](ByteView key, ByteView value) {
      entries.emplace_back(Bytes(key.begin(), key.end()), Bytes(value.begin(), value.end()));
      return true;
    }));
    std::vector<PatriciaTrie> states{chain.state(chain.anchor().hash).trie()};
    for (const auto& [key, value] : entries) {
      const auto open = decode<MedStore::OpenRecord>(value);
      if (!open || encode(open->number) != key) return failure("open: the entry of key " + to_hex(key) + " cannot be decoded");
      TRY_VOID(execute(chain, open->hash));
      store::Batch added;
      nodes_.put(added, chain.state(open->hash).trie(), states);
      TRY_VOID(expect(added));
      states.push_back(chain.state(open->hash).trie());
      ++checked_.blocks;
    }
    return {};
  }

  Result<void> execute(med::Chain& chain, const MblockHash& block) {
    TRY(const auto header, find_record<MblockHeader>(store_, Columns::headers, block, "header"));
    if (!header || mblock_hash(*header) != block) return failure("headers: the value under " + to_hex(block) + " is not its header");
    TRY(MedBody body, whole_body(*header));
    std::vector<MedBlock> one{{*header, std::move(body)}};
    const auto verified = replay_.verify(one);
    if (!*verified.front()) return wrong(*header, verified.front()->error());
    if (const auto held = chain.add(*header, NodeClock::wall()); !held) return wrong(*header, held.error());
    if (const auto done = chain.add(block, std::move(**verified.front())); !done) return wrong(*header, done.error());
    return {};
  }

  [[nodiscard]] Result<void> find_anchor(const med::Chain& chain, const sup::Anchor& anchor) const {
    const med::HeldHeader* at = &chain.best();
    while (at->height() > anchor.height && at->parent != nullptr) at = at->parent;
    TRY(const MblockHeader there, at->height() == anchor.height ? at->header : final_header(store_, anchor.height));
    if (mblock_hash(there) == anchor.block) return {};
    return failure("SUP anchored block " + to_hex(anchor.block) + ", and MED's best branch has block " + to_hex(mblock_hash(there)) +
                   " there");
  }

  // Checks that the store has what the batch would leave there, and counts it.
  Result<void> expect(const store::Batch& batch) {
    std::map<std::pair<store::Column, std::string_view>, ByteView> entries;
    batch.for_each([&](const store::Batch::Entry& entry) { entries[{entry.column, as_text(entry.key)}] = entry.value; });
    for (const auto& [place, value] : entries) {
      TRY(const auto stored, store_.get(place.first, as_bytes(place.second)));
      if (!stored || !std::ranges::equal(*stored, value))
        return failure(name_of(place.first) + ": the value under " + to_hex(as_bytes(place.second)) + " does not follow from the chain");
      if (place.first == Columns::records) ++checked_.records;
      if (place.first == Columns::state) ++checked_.nodes;
    }
    return {};
  }

  [[nodiscard]] Result<void> count(store::Column column, std::uint64_t expected) const {
    std::uint64_t found = 0;
    TRY_VOID(store_.for_each_from(column, {}, [&](ByteView, ByteView) { return ++found > 0; }));
    if (found == expected) return {};
    return failure(name_of(column) + ": " + std::to_string(found) + " entries, not " + std::to_string(expected));
  }
  static std::string name_of(store::Column column) { return std::string(MedStore::columns.at(static_cast<std::size_t>(column))); }

  const store::Store& store_;
  store::Store& work_;
  const MedTerms& terms_;
  MedPruning pruning_;
  MedReplay& replay_;
  TrieNodes nodes_;
  Height verified_;  // signatures up to this block were verified before
  std::vector<MedBlock> unverified_;
  std::vector<MblockHeader> recent_;
  MedChecked checked_;
};

}  // namespace

MedReplay::MedReplay(store::Store& work, const MedTerms& terms, std::size_t threads) : work_(work), terms_(terms) {
  for (std::size_t i = 0; i < threads; ++i) workers_.push_back(std::make_unique<MedNode::Worker>(terms));
}

Result<std::unique_ptr<MedReplay>> MedReplay::open(store::Store& work, const MedTerms& terms, std::size_t threads) {
  std::unique_ptr<MedReplay> opened(new MedReplay(work, terms, threads));
  const auto read = opened->read();
  if (!read) TRY_VOID(opened->begin());
  return opened;
}

Result<void> MedReplay::read() {
  chain_.reset();
  TRY(store_, MedStore::open(work_, terms_.net, terms_.genesis));
  const med::Node::Recovered recovered = store_->recover();
  chain_.emplace(terms_.parameters, terms_.genesis, recovered.recent, recovered.after_root);
  for (const auto& [header, state] : recovered.above) chain_->restore(header, state);
  return {};
}

Result<void> MedReplay::begin() {
  store::Batch batch;
  for (std::size_t column = 0; column < MedStore::columns.size(); ++column) {
    batch.erase_range(store::Column(static_cast<std::uint8_t>(column)), {}, Bytes(256, 0xff));
  }
  TRY_VOID(work_.write(batch));
  return read();
}

std::optional<MblockHash> MedReplay::at(Height height) const {
  const med::HeldHeader* at = &chain_->best();
  if (height > at->height()) return std::nullopt;
  if (height <= chain_->anchor().height()) {
    const auto header = store_->header_at(height);
    return header ? std::optional(mblock_hash(*header)) : std::nullopt;
  }
  while (at->height() > height) at = at->parent;
  return at->hash;
}

std::vector<std::unique_ptr<MedReplay::Verified>> MedReplay::verify(std::vector<MedBlock>& blocks) {
  std::vector<std::unique_ptr<Verified>> verified(blocks.size());
  std::vector<std::jthread> threads;
  threads.reserve(workers_.size());
  for (std::size_t thread = 0; thread < workers_.size(); ++thread) {
    threads.emplace_back([&, thread] {
      MedNode::Worker& own = *workers_[thread];
      for (std::size_t i = thread; i < blocks.size(); i += workers_.size()) {
        verified[i] = std::make_unique<Verified>(own.verifier.verify(blocks[i].header.transactions, std::move(blocks[i].body), own.random));
      }
    });
  }
  threads.clear();  // joins
  return verified;
}

Result<void> MedReplay::add(std::vector<MedBlock> blocks) {
  std::erase_if(blocks, [&](const MedBlock& block) { return chain_->headers().find(mblock_hash(block.header)) != nullptr; });
  const auto verified = verify(blocks);
  med::Output output;
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    const MblockHeader& header = blocks[i].header;
    if (!*verified[i]) return wrong(header, verified[i]->error());
    if (const auto held = chain_->add(header, NodeClock::wall()); !held) return wrong(header, held.error());
    auto executed = chain_->add(mblock_hash(header), std::move(**verified[i]));
    if (!executed) return wrong(header, executed.error());
    std::ranges::move(*executed, std::back_inserter(output.executed));
  }
  return write(output);
}

Result<void> MedReplay::settle(const MblockHash& block) {
  const med::HeldHeader* held = chain_->headers().find(block);
  CHECK(held != nullptr);
  chain_->set_anchor(block, held->height());
  med::Output output;
  output.final = chain_->take_final();
  return write(output);
}

Result<void> MedReplay::write(const med::Output& output) {
  TRY_VOID(work_.write(store_->batch_of(output)));
  for (auto& [hash, state] : store_->written(output)) chain_->set_stored(hash, std::move(state));
  return {};
}

Result<bool> check_anchor(const MedReplay& replay, const std::optional<sup::Anchor>& anchor) {
  if (!anchor) return false;
  const auto there = replay.at(anchor->height);
  if (there && *there != anchor->block) {
    return failure("SUP anchored block " + to_hex(anchor->block) + " of height " + std::to_string(anchor->height.value()) +
                   ", and MED's best branch has block " + to_hex(*there) + " there");
  }
  return there.has_value();
}

Result<MedChecked> check_med(const store::Store& store, store::Store& work, const MedTerms& terms, const std::optional<sup::Anchor>& anchor,
                             std::size_t threads, const std::function<void(Height newest)>& progress) {
  TRY(const auto net, find_record<NetworkId>(store, Columns::meta, as_bytes(MedStore::net_key), MedStore::net_key));
  if (!net || *net != terms.net) return failure("meta: the store belongs to another network");
  TRY(const MedPruning pruning, pruning_of(store));
  TRY(const auto replay, MedReplay::open(work, terms, threads));
  if (pruning != MedPruning()) return PrunedCheck(store, work, terms, pruning, *replay).run(anchor, progress);
  return Check(store, work, terms, progress, *replay).run(anchor);
}

}  // namespace caduceus
