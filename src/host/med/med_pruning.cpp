#include "host/med/med_pruning.h"

#include <zlib.h>

#include <algorithm>

namespace caduceus {
namespace {

using Columns = MedStore::Columns;

constexpr std::size_t most_step_bytes = 4U << 20U;
constexpr std::uint64_t most_step_blocks = 256;

// DeflatedBody is a PrunedBody on disk. More than half of its encoding is names, times and counts, which repeat.
struct DeflatedBody {
  static constexpr std::size_t most_bytes = 2 * MedBody::most_bytes;

  std::uint32_t size = 0;  // of the encoding
  Blob<1, most_bytes> stream;
  static auto fields(auto& self, auto visit) { return visit(self.size, self.stream); }
};

DeflatedBody deflate_body(const PrunedBody& body) {
  const Bytes plain = encode(body);
  uLongf size = compressBound(plain.size());
  Bytes stream(size);
  // Each look-up of a record inflates its block. A long one comes from an import, and is mostly hashes.
  const int level = plain.size() <= (64U << 10U) ? Z_DEFAULT_COMPRESSION : Z_NO_COMPRESSION;
  CHECK(compress2(stream.data(), &size, plain.data(), plain.size(), level) == Z_OK);
  stream.resize(size);
  return {static_cast<std::uint32_t>(plain.size()), {std::move(stream)}};
}

Result<PrunedBody> inflate_body(const DeflatedBody& stored) {
  Bytes plain(std::min<std::size_t>(stored.size, DeflatedBody::most_bytes));
  uLongf size = plain.size();
  if (uncompress(plain.data(), &size, stored.stream.value.data(), stored.stream.value.size()) != Z_OK || size != stored.size)
    return failure("bodies: a pruned body is damaged");
  return record<PrunedBody>(plain, "bodies: pruned body");
}

// Returns the place of the record with this number, if it is htxM.
std::optional<med::Archive::RecordPlace> place_by_number(const PrunedBody& body, std::size_t number, const TransactionHash& htxm) {
  for (std::size_t i = 0; i < body.bundles.items.size(); ++i) {
    const Bundle& bundle = body.bundles.items[i];
    const med::Archive::RecordPlace place{i, number};
    for (const RecordGroup& group : bundle.groups.items) {
      if (number < group.records.items.size()) {
        const RecordLine& line = group.records.items[number];
        return hash_of(RecordTerms{group.doctor, bundle.hospital, line.record, line.written}) == htxm ? std::optional(place) : std::nullopt;
      }
      number -= group.records.items.size();
    }
  }
  return std::nullopt;
}

}  // namespace

Result<MedPruning> pruning_of(const store::Store& store) {
  TRY(const auto found, find_record<MedPruning>(store, Columns::meta, as_bytes(MedPruning::key), "meta: pruning"));
  return found.value_or(MedPruning());
}

Result<void> pack_med_state(store::Store& store) {
  TRY(MedPruning pruning, pruning_of(store));
  if (pruning.joining || (pruning.generation != 0 && !pruning.is_packing)) return {};
  pruning.generation = 1;
  Bytes from;
  do {
    store::Batch batch;
    pruning.is_packing = false;
    TRY_VOID(store.for_each_from(Columns::state, Bytes(from), [&](ByteView key, ByteView node) {
      const auto plain = decode<TrieNodeKey>(key);
      if (!plain) return key.empty() || key[0] == 0;
      batch.erase(Columns::state, key);
      batch.put(Columns::state, node_key(pruning.generation, *plain), node);
      from.assign(key.begin(), key.end());
      pruning.is_packing = batch.bytes().size() > most_step_bytes;
      return !pruning.is_packing;
    }));
    pruning.put(batch);
    TRY_VOID(store.write(batch));
  } while (pruning.is_packing);
  return {};
}

Result<store::Batch> prune_med(const store::Store& store, Height last) {
  TRY(MedPruning pruning, pruning_of(store));
  TRY(const Height newest, last_final(store));
  last = std::min({last, newest, pruning.all + most_step_blocks});
  store::Batch batch;
  if (pruning.joining || pruning.all >= last) return batch;
  for (std::size_t bytes = 0; pruning.all < last && bytes < most_step_bytes;) {
    TRY(const MblockHeader header, final_header(store, ++pruning.all));
    const MblockHash block = mblock_hash(header);
    TRY(const auto stored, store.get(Columns::bodies, block));
    if (!stored) continue;  // it came pruned, with a state
    bytes += stored->size();
    TRY(MedBody body, record<MedBody>(*stored, "body"));
    MedStore::for_each_record(block, body, [&](const Bytes& key, const Bytes& /*at*/) { batch.erase(Columns::records, key); });
    batch.erase(Columns::bodies, block);
    const PrunedBody rest = pruned(std::move(body));
    if (!verify(header.transactions, rest)) return failure("bodies: the value under " + to_hex(block) + " does not match its header");
    put_pruned(batch, header.height, rest);
  }
  pruning.highest = std::max(pruning.highest, pruning.all);
  pruning.put(batch);
  return batch;
}

void put_pruned(store::Batch& batch, Height height, const PrunedBody& body) {
  batch.put(Columns::bodies, encode(height), encode(deflate_body(body)));
  put_pruned_records(batch, height, body);
}

void put_pruned_records(store::Batch& batch, Height height, const PrunedBody& body) {
  PrunedRecordKey key{{}, height, 0};
  for (const Bundle& bundle : body.bundles.items) {
    for (const TransactionHash& htxm : record_hashes(bundle)) {
      std::copy_n(htxm.begin(), key.start.size(), key.start.begin());
      batch.put(Columns::records, encode(key), {});
      ++key.number;
    }
  }
}

Result<std::optional<PrunedBody>> pruned_body(const store::Store& store, Height height) {
  TRY(const auto stored, find_record<DeflatedBody>(store, Columns::bodies, encode(height), "bodies: pruned body"));
  if (!stored) return std::nullopt;
  TRY(PrunedBody body, inflate_body(*stored));
  return body;
}

Result<MblockHeader> final_header(const store::Store& store, Height height) {
  TRY(const auto hash, find_record<MblockHash>(store, Columns::final_chain, encode(height), "final chain"));
  if (!hash) return failure("final: no block of height " + std::to_string(height.value()));
  TRY(auto header, find_record<MblockHeader>(store, Columns::headers, *hash, "header"));
  if (!header || mblock_hash(*header) != *hash || header->height != height)
    return failure("headers: the value under " + to_hex(*hash) + " is not its header");
  return *std::move(header);
}

Result<Height> last_final(const store::Store& store) {
  Result<Height> last = failure("the store has no final block");
  TRY_VOID(store.for_each_back_from(Columns::final_chain, std::nullopt, [&](ByteView key, ByteView /*hash*/) {
    last = record<Height>(key, "final chain");
    return false;
  }));
  return last;
}

Result<std::vector<PrunedRecordKey>> pruned_record_keys(const store::Store& store, const TransactionHash& htxm) {
  constexpr std::size_t most = 16;  // a hospital can publish one record many times
  const ByteView start = ByteView(htxm).first(sizeof(PrunedRecordKey::start));
  std::vector<PrunedRecordKey> keys;
  TRY_VOID(store.for_each_from(Columns::records, start, [&](ByteView key, ByteView /*value*/) {
    if (!as_text(key).starts_with(as_text(start))) return false;
    if (const auto one = decode<PrunedRecordKey>(key)) keys.push_back(*one);
    return keys.size() < most;
  }));
  return keys;
}

Result<std::vector<PrunedRecord>> find_pruned_record(const store::Store& store, const TransactionHash& htxm) {
  TRY(const auto keys, pruned_record_keys(store, htxm));
  std::vector<PrunedRecord> found;
  for (const PrunedRecordKey& key : keys) {
    TRY(const auto body, pruned_body(store, key.height));
    const auto place = body ? place_by_number(*body, key.number, htxm) : std::nullopt;
    if (!place) continue;
    TRY(const MblockHeader header, final_header(store, key.height));
    found.push_back({mblock_hash(header), *place});
  }
  return found;
}

}  // namespace caduceus
