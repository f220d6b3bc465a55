#include "host/sup/sup_store.h"

#include "core/trie/trie_rebase.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

using store::Batch;
using Columns = SupStore::Columns;

constexpr auto meta = Columns::meta, blocks_column = Columns::blocks;

Bytes key_of_version(Height height) {
  Bytes key(SupStore::version_key.begin(), SupStore::version_key.end());
  const Bytes number = encode(height);
  key.insert(key.end(), number.begin(), number.end());
  return key;
}

template <class T>
Result<std::optional<T>> find(const store::Store& store, std::string_view key) {
  return find_record<T>(store, meta, as_bytes(key), key);
}

}  // namespace

// Nodes are those of one generation, of both tries.
struct SupStore::Nodes final : sup::StateStaging {
  Nodes(store::Store& where, Generation number)
      : disk(where), generation(number), state(where, Columns::state, number), revocations(where, Columns::revocations, number) {}

  void put(PatriciaTrie& state_trie, PatriciaTrie& revocation_trie) override {
    Batch batch;
    const auto replace = [&](const TrieNodes& nodes, PatriciaTrie& before, PatriciaTrie& trie) {
      nodes.erase(batch, before, {&trie, 1});
      nodes.put(batch, trie, {&before, 1});
      before = trie = PatriciaTrie(trie.root(), nodes);
    };
    replace(state, staged_state, state_trie);
    replace(revocations, staged_revocations, revocation_trie);
    if (const auto written = disk.write(batch); !written) halt(written.error().message);
    is_on_disk = true;
  }
  void finished(const std::shared_ptr<const sup::SupState>& whole) override { readers.emplace_back(whole); }

  store::Store& disk;
  Generation generation;
  TrieNodes state, revocations;
  PatriciaTrie staged_state, staged_revocations;
  std::vector<std::weak_ptr<const sup::SupState>> readers;  // states that read these nodes, and are no versions
  bool is_on_disk = false;
};

SupStore::SupStore(store::Store& store, std::uint64_t kept, std::size_t trim_bytes) : store_(store), kept_(kept), trim_bytes_(trim_bytes) {}

Result<Generation> SupStore::generation_in(const store::Store& store) {
  TRY(const auto generation, find<Generation>(store, generation_key));
  return generation.value_or(0);
}

Result<std::unique_ptr<SupStore>> SupStore::open(store::Store& store, const NetworkId& net, std::uint64_t kept, std::size_t trim_bytes) {
  TRY_VOID(migrate_chain("SUP", store, migrations));
  std::unique_ptr<SupStore> opened(new SupStore(store, kept, trim_bytes));
  TRY(const Generation generation, generation_in(store));
  opened->nodes_ = std::make_shared<Nodes>(store, generation);
  TRY_VOID(opened->read(net));
  TRY_VOID(erase_other_generations(store, Columns::state, generation));
  TRY_VOID(erase_other_generations(store, Columns::revocations, generation));
  return opened;
}

Result<void> SupStore::read(const NetworkId& net) {
  TRY(const auto its_net, find<NetworkId>(store_, net_key));
  if (!its_net) {
    batch_.put(meta, as_bytes(net_key), net);
    return {};
  }
  if (*its_net != net) return failure("the store belongs to another network: " + to_hex(*its_net) + ", not " + to_hex(net));
  TRY(safety_, find<sup::SafetyState>(store_, safety_key));
  TRY(abstention_, find<sup::Abstention>(store_, abstention_key));
  TRY(newest_, find<CommitProof>(store_, newest_key));
  TRY(const auto first, find<Height>(store_, first_key));
  if (first) first_ = *first;

  Result<void> scanned;
  const Bytes above = encode(newest_ ? newest_->block.height + 1 : Height(0));
  TRY_VOID(store_.for_each_from(blocks_column, above, [&](ByteView key, ByteView) {
    const auto place = decode<BlockName>(key);
    if (place) held_.insert(*place);
    if (!place) scanned = failure("the store has a block under an invalid key");
    return place.has_value();
  }));
  TRY_VOID(scanned);
  const ByteView prefix = as_bytes(version_key);
  TRY_VOID(store_.for_each_from(meta, prefix, [&](ByteView key, ByteView value) {
    if (key.size() != prefix.size() + sizeof(std::uint64_t) || !std::ranges::equal(key.first(prefix.size()), prefix)) return false;
    const auto height = decode<Height>(key.subspan(prefix.size()));
    const auto header = record<SupHeader>(value, version_key);
    if (!header) scanned = tl::unexpected(header.error());
    if (header && header->height != *height) scanned = failure("the store has a state under the wrong height");
    if (scanned) versions_.push_back({*header, sup::SupState::open(header->roots, nodes_->state, nodes_->revocations)});
    return scanned.has_value();
  }));
  TRY_VOID(scanned);
  if (newest_ && (versions_.empty() || versions_.back().header != newest_->block)) {
    return failure("the store lacks the state after its newest block: restore this hospital's SUP from a snapshot");
  }
  return {};
}

Batch SupStore::restored(const NetworkId& net, const sup::Abstention& abstention) {
  Batch batch;
  batch.put(meta, as_bytes(net_key), net);
  batch.put(meta, as_bytes(abstention_key), encode(abstention));
  return batch;
}

sup::Recovered SupStore::recover(const sup::SafetyState& initial) const {
  sup::Recovered recovered{safety_.value_or(initial), newest_, {}, abstention_};
  for (const BlockName& name : held_) {
    const auto bytes = must_read(store_.get(blocks_column, encode(name)));
    CHECK(bytes.has_value());
    recovered.uncommitted.push_back(must_read(record<SupBlock>(*bytes, "block")));
  }
  return recovered;
}

Batch SupStore::batch_of(const sup::Output& output) {
  if (output.safety) batch_.put(meta, as_bytes(safety_key), encode(*output.safety));
  if (output.abstention) batch_.put(meta, as_bytes(abstention_key), encode(*output.abstention));
  if (output.is_back) batch_.erase(meta, as_bytes(abstention_key));
  for (const SupBlock& block : output.held) {
    const BlockName name{block.header.height, block_hash(block.header)};
    if (held_.insert(name).second) batch_.put(blocks_column, encode(name), encode(block));
  }
  if (output.joined) begin_above(*output.joined);
  for (const SupBlock& block : output.committed) commit(block);
  if (output.proof) {
    newest_ = output.proof;
    batch_.put(meta, as_bytes(newest_key), encode(*newest_));
    prune();
    drop_old_versions(output.committed.size() + most_dropped);
  }
  drop_unused_generations();
  return std::exchange(batch_, {});
}

void SupStore::commit(const SupBlock& block) {
  const BlockName name{block.header.height, block_hash(block.header)};
  if (held_.erase(name) == 0) batch_.put(blocks_column, encode(name), encode(block));
  // What else was held at this height lost.
  while (!held_.empty() && held_.begin()->height <= block.header.height) {
    batch_.erase(blocks_column, encode(*held_.begin()));
    held_.erase(held_.begin());
  }
  unwritten_.emplace(block.header.height, block);
}

void SupStore::begin_above(const SupHeader& joined) {
  batch_.erase_range(blocks_column, encode(Height(0)), encode(joined.height + 1));
  std::erase_if(held_, [&](const BlockName& name) { return name.height <= joined.height; });
  unwritten_.clear();
  first_ = joined.height + 1;
  batch_.put(meta, as_bytes(first_key), encode(first_));
}

void SupStore::prune() {
  constexpr std::uint64_t at_once = 256;
  const std::uint64_t held = newest_->block.height.value() + 1 - first_.value();
  if (held < kept_ || held - kept_ < at_once) return;
  const Height first(newest_->block.height.value() + 1 - kept_);
  batch_.erase_range(blocks_column, encode(first_), encode(first));
  first_ = first;
  batch_.put(meta, as_bytes(first_key), encode(first_));
}

void SupStore::written(Height committed) {
  unwritten_.erase(unwritten_.begin(), unwritten_.upper_bound(committed));
  written_ = committed;
  if (trim_ && trim_->height <= committed) trim_.reset();
}

sup::StateRef SupStore::trimmed(const sup::StateRef& parent, Height height) {
  if (!trim_ && untrimmed_ >= trim_bytes_) {
    const auto base = std::ranges::find(versions_, written_, [](const Version& one) { return one.header.height; });
    if (base == versions_.end()) return parent;
    trim_ = Trim{height, base->state};
    untrimmed_ = 0;
  }
  if (!trim_ || trim_->height != height) return parent;
  const sup::SupState& whole = sup::as_sup(parent);
  return std::make_shared<const sup::SupState>(whole.roots, rebased(whole.state(), trim_->base->state(), nodes_->state),
                                               rebased(whole.revocations(), trim_->base->revocations(), nodes_->revocations));
}

std::optional<SupBlock> SupStore::at(Height height) const {
  if (!newest_ || height < first_ || height > newest_->block.height) return std::nullopt;
  if (const auto found = unwritten_.find(height); found != unwritten_.end()) return found->second;
  std::optional<SupBlock> block;
  const Bytes wanted = encode(height);
  const auto read = store_.for_each_from(blocks_column, wanted, [&](ByteView key, ByteView value) {
    if (std::ranges::equal(key.first(wanted.size()), wanted)) block = must_read(record<SupBlock>(value, "block"));
    return false;
  });
  if (!read) halt(read.error().message);
  if (!block) halt("the store has lost the block of height " + std::to_string(height.value()));
  return block;
}

std::shared_ptr<sup::StateStaging> SupStore::stage() {
  // Numbers are taken in turn, so that none is used again while the batch that erases its nodes is under way.
  for (unsigned tried = 0; tried <= UINT8_MAX; ++tried) {
    if (++last_staged_ == 0 || last_staged_ == nodes_->generation || others_.contains(last_staged_)) continue;
    return others_[last_staged_] = std::make_shared<Nodes>(store_, last_staged_);
  }
  return nullptr;
}

// Makes the generation of a staged state the store's own, in place of all versions. Returns false for any other state.
bool SupStore::adopt_staged(const std::shared_ptr<const sup::SupState>& state) {
  const auto staged = std::ranges::find_if(
      others_, [&](const auto& one) { return !one.second->readers.empty() && one.second->readers.front().lock() == state; });
  if (staged == others_.end()) return false;
  trim_.reset();
  for (const Version& version : std::exchange(versions_, {})) {
    batch_.erase(meta, key_of_version(version.header.height));
    nodes_->readers.emplace_back(version.state);
  }
  nodes_->is_on_disk = true;
  others_.emplace(nodes_->generation, nodes_);
  nodes_ = staged->second;
  others_.erase(staged);
  batch_.put(meta, as_bytes(generation_key), encode(nodes_->generation));
  return true;
}

void SupStore::drop_unused_generations() {
  std::erase_if(others_, [&](const auto& one) {
    const bool is_read = std::ranges::any_of(one.second->readers, [](const auto& reader) { return !reader.expired(); });
    if (is_read || one.second.use_count() > 1) return false;
    if (one.second->is_on_disk) {
      erase_generation(batch_, Columns::state, one.first);
      erase_generation(batch_, Columns::revocations, one.first);
    }
    return true;
  });
}

void SupStore::keep(const SupHeader& committed, const std::shared_ptr<const sup::SupState>& state) {
  std::vector<PatriciaTrie> states;
  std::vector<PatriciaTrie> revocations;
  if (adopt_staged(state)) {
    states.push_back(state->state());
    revocations.push_back(state->revocations());
  } else if (!versions_.empty()) {
    states.push_back(versions_.back().state->state());
    revocations.push_back(versions_.back().state->revocations());
  }
  const std::size_t before = batch_.bytes().size();
  nodes_->state.put(batch_, state->state(), states);
  nodes_->revocations.put(batch_, state->revocations(), revocations);
  untrimmed_ += batch_.bytes().size() - before;
  batch_.put(meta, key_of_version(committed.height), encode(committed));
  versions_.push_back({committed, state});
}

// Drops old states, and not only the oldest one: a state that is read for long would keep all that came after it.
void SupStore::drop_old_versions(std::size_t most) {
  for (std::size_t i = 0; most > 0 && i + most_versions < versions_.size();) {
    if (versions_[i].state.use_count() > 1) {
      ++i;
      continue;
    }
    --most;
    const Version old = std::move(versions_[i]);
    versions_.erase(versions_.begin() + static_cast<std::ptrdiff_t>(i));
    std::vector<PatriciaTrie> states;
    std::vector<PatriciaTrie> revocations;
    for (const Version& version : versions_) {
      states.push_back(version.state->state());
      revocations.push_back(version.state->revocations());
    }
    nodes_->state.erase(batch_, old.state->state(), states);
    nodes_->revocations.erase(batch_, old.state->revocations(), revocations);
    batch_.erase(meta, key_of_version(old.header.height));
  }
}

std::shared_ptr<const sup::SupState> SupStore::load(const SupHeader& committed) {
  CHECK(!versions_.empty() && versions_.back().header.height == committed.height);
  return versions_.back().state;
}

}  // namespace caduceus
