#include "host/hospital/state/record_store.h"

#include <algorithm>
#include <iostream>

#include "core/base/check.h"
#include "core/crypto/primitives/hash.h"
#include "host/hospital/state/blob_guard.h"

namespace caduceus {
namespace {

// A crash leaves one for each writer at work, at most. More of them are records whose keys an older copy of the store has not.
constexpr std::size_t most_orphans = 100;

tl::unexpected<Failure> bad_record(const RecordId& id, const std::string& why) { return failure("record " + to_hex(id) + ": " + why); }
tl::unexpected<Failure> damaged_record(const RecordId& id, const std::string& why) { return store::as_damage(bad_record(id, why)); }

// Returns no bytes if the blob is missing or has another size.
Result<Bytes> bytes_of_blob(Result<std::unique_ptr<store::BlobReader>> opened, std::size_t size) {
  TRY(const auto blob, std::move(opened));
  if (!blob || blob->size() != size) return Bytes();
  Bytes bytes(size);
  TRY_VOID(blob->read(bytes));
  return bytes;
}

// An earlier release stored no digest.
Result<void> check_opaque(const store::BlobId& id, ByteView digest, std::unique_ptr<store::BlobReader> blob) {
  constexpr std::uint64_t longest = 256U << 20U;
  const std::size_t size = blob ? std::min(blob->size(), longest) : 0;
  TRY(const Bytes bytes, bytes_of_blob(std::move(blob), size));
  if (bytes.empty() || !(digest.empty() || std::ranges::equal(sha256(bytes), digest))) return damaged_record(id, "its blob is damaged");
  return {};
}

Result<bool> is_empty(const store::BlobStore& blobs) {
  bool empty = true;
  TRY_VOID(blobs.for_each([&](const store::BlobId&) { return empty = false; }));
  return empty;
}

Result<bool> is_empty(const store::Store& store, store::Column column) {
  bool empty = true;
  TRY_VOID(store.for_each_from(column, {}, [&](ByteView, ByteView) { return empty = false; }));
  return empty;
}

// Which records have a key: asked by ascending ids, a few thousand of which are read at a time.
class KeptIds {
 public:
  explicit KeptIds(const store::Store& store) : store_(&store) {}

  [[nodiscard]] Result<bool> contains(const RecordId& id) {
    next_ = std::lower_bound(next_, ids_.cend(), id);
    if (next_ == ids_.cend()) TRY_VOID(read_from(id));
    return next_ != ids_.cend() && *next_ == id;
  }

 private:
  static constexpr std::size_t most = 4096;

  Result<void> read_from(const RecordId& id) {
    ids_.clear();
    const auto read = store_->for_each_from(RecordStore::Columns::records, id, [&](ByteView key, ByteView) {
      CHECK(key.size() == sizeof(RecordId));
      std::ranges::copy(key, ids_.emplace_back().begin());
      return ids_.size() < most;
    });
    next_ = ids_.cbegin();
    return read;
  }

  const store::Store* store_;
  std::vector<RecordId> ids_;
  std::vector<RecordId>::const_iterator next_ = ids_.cbegin();
};

}  // namespace

Checked<void> MediaType::check() const {
  const auto is_visible = [](char c) { return c >= ' ' && c <= '~'; };
  return std::ranges::all_of(text.value, is_visible) ? Checked<void>() : reject(Reject::media_type);
}

Result<RecordStore> RecordStore::open(store::Store& store, store::BlobStore& blobs, SecretKey record_key, Rng& rng,
                                      const std::set<RecordId>& in_doubt, Orphans orphans) {
  RecordStore opened(store, blobs, std::move(record_key), rng);
  TRY_VOID(opened.find_mark());
  TRY_VOID(opened.log_->open(opened.mark_));
  if (are_blobs_awaited(blobs)) return opened;
  if (orphans == Orphans::erase) TRY_VOID(opened.erase_orphans(in_doubt));
  for (const RecordId& id : in_doubt) TRY_VOID(opened.discard(id));
  return opened;
}

// That these blobs belong to this store, and this key: or else all of them would be orphans. The store has the id of a blob that is no
// record, sealed like one.
Result<void> RecordStore::find_mark() {
  TRY(const auto mark, read_blob_mark(*store_, record_key_));
  if (mark) {
    mark_ = *mark;
    if (are_blobs_awaited(*blobs_)) return {};  // The guard looks for it later.
    TRY(const auto there, blobs_->open(mark_));
    if (there) return {};
    TRY(const bool no_blobs, is_empty(*blobs_));
    TRY(const bool no_records, is_empty(*store_, Columns::records));
    if (!no_blobs || !no_records) return failure("records: the blobs are not those of this store");
  } else {
    TRY(const bool no_blobs, is_empty(*blobs_));
    if (!no_blobs) return failure("records: there are blobs, but the store with their keys is new: it was lost, or is another one");
    mark_ = rng_->bytes<sizeof mark_>();
    store::Batch batch;
    batch.put(Columns::meta, as_bytes(blob_mark_key), seal(record_key_, as_bytes(blob_mark_key), mark_, *rng_));
    TRY_VOID(store_->write(batch));
  }
  TRY(const auto writer, blobs_->create(mark_));
  return writer->commit();
}

// Blobs without a key: what was written was not acknowledged, or was being erased. Both lists are in the order of the ids, so that a million
// take seconds; one that seems to have no key is looked up once more, since a list may come from a service. Those in doubt do not count: it
// is known why they are there, and a service that fails for hours leaves many.
Result<void> RecordStore::erase_orphans(const std::set<RecordId>& in_doubt) {
  KeptIds kept(*store_);
  std::vector<store::BlobId> orphans;
  const auto look_at = [&](const store::BlobId& id) -> Result<void> {
    TRY(const bool is_kept, kept.contains(id));
    if (is_kept || id == mark_ || in_doubt.contains(id)) return {};
    TRY(const auto key, store_->get(Columns::records, id));
    if (!key) orphans.push_back(id);
    return {};
  };
  Result<void> looked;
  TRY_VOID(blobs_->for_each([&](const store::BlobId& id) {
    looked = look_at(id);
    return looked.has_value();
  }));
  TRY_VOID(looked);
  if (orphans.size() > most_orphans) {
    return failure("records: " + std::to_string(orphans.size()) +
                   " blobs have no key, more than a crash leaves: is the store an older copy?");
  }
  for (const store::BlobId& id : orphans) TRY_VOID(erase(id));
  return {};
}

Result<RecordWriter> RecordStore::create(const Secret<Bytes32>& salt, std::uint32_t size, MediaType media_type) {
  return create(rng_->bytes<sizeof(RecordId)>(), salt, size, std::move(media_type));
}

Result<RecordWriter> RecordStore::create(const RecordId& id, const Secret<Bytes32>& salt, std::uint32_t size, MediaType media_type) {
  CHECK(media_type.check());
  TRY(auto blob, blobs_->create(id));
  KeptRecord kept{size, {}, std::move(media_type), salt.copy(), {}};
  rng_->fill(kept.key.expose());
  RecordWriter writer(*this, id, std::move(blob), std::move(kept), rng_->bytes<stream_header_size>());
  TRY_VOID(writer.append_chunk({}));  // the header, and all of an empty record
  return writer;
}

Result<RecordReader> RecordStore::unseal(const SecretKey& record_key, const RecordId& id, ByteView sealed_key) {
  const auto opened = caduceus::open(record_key, id, sealed_key);
  if (!opened) return damaged_record(id, "its key in the store is damaged: " + std::string(explain(opened.error())));
  auto kept = decode<KeptRecord>(opened->expose());
  if (!kept) return damaged_record(id, "its stored entry cannot be decoded: " + std::string(explain(kept.error())));
  return RecordReader(id, *std::move(kept));
}

Result<std::optional<RecordReader>> RecordStore::read(const RecordId& id, const Bytes32& htxm) const {
  TRY(const auto sealed, store_->get(Columns::records, id));
  if (!sealed) return std::nullopt;
  auto unsealed = unseal(record_key_, id, *sealed);
  if (!unsealed) findings_->add(htxm, true);
  TRY(RecordReader reader, std::move(unsealed));
  reader.store_ = this;
  reader.htxm_ = htxm;
  if (const auto opened = reader.use_copy(open_blob(id)); !opened) {
    TRY(const auto unerased, store_->get(Columns::records, id));
    if (!unerased) return std::nullopt;
    TRY_VOID(reader.use_spare(opened.error()));
  }
  return std::optional(std::move(reader));
}

Result<bool> RecordStore::authenticate(const SecretKey& record_key, const RecordId& id, ByteView sealed_key,
                                       std::unique_ptr<store::BlobReader> blob) {
  const auto whole = [&]() -> Result<void> {
    if (sealed_key.size() <= sizeof(Bytes32)) return check_opaque(id, sealed_key, std::move(blob));
    TRY(RecordReader reader, unseal(record_key, id, sealed_key));
    TRY_VOID(reader.use_copy(std::move(blob)));
    while (!reader.opener_->finished()) TRY_VOID(reader.read_chunk());
    return {};
  }();
  if (!whole && !store::is_damage(whole.error())) return tl::unexpected(whole.error());
  return whole.has_value();
}

void RecordStore::Findings::add(const Bytes32& htxm, bool is_unreadable) {
  const std::scoped_lock lock(mutex);
  damage[htxm] = is_unreadable;
}

std::map<Bytes32, bool> RecordStore::take_damage() {
  const std::scoped_lock lock(findings_->mutex);
  return std::exchange(findings_->damage, {});
}

Result<void> RecordStore::replace_blob(const store::BlobId& id, store::BlobWriter& sound) const {
  TRY_VOID(blobs_->erase(id));
  TRY_VOID(sound.commit());
  TRY(const auto unerased, store_->get(Columns::records, id));
  if (!unerased) return blobs_->erase(id);
  ++findings_->repairs;
  std::clog << "ALARM: blob " + to_hex(id) + " was damaged, and has been repaired from the backup: check the storage\n";
  return {};
}

Result<void> RecordStore::erase(const RecordId& id) {
  if (id == mark_) return {};  // no record
  TRY_VOID(destroy_key(id));
  return blobs_->erase(id);
}

Result<void> RecordStore::destroy_key(const RecordId& id) {
  TRY_VOID(erase_key(id));
  return store_->destroy(Columns::records, id);
}

Result<void> RecordStore::discard(const RecordId& id) {
  TRY(const auto key, store_->get(Columns::records, id));
  return key ? erase(id) : blobs_->erase(id);
}

Result<void> RecordStore::erase_key(const RecordId& id) {
  store::Batch keys;
  keys.erase(Columns::records, id);
  return keep(keys);
}

Result<std::unique_ptr<store::BlobReader>> RecordStore::open_blob(const RecordId& id) const {
  auto blob = blobs_->open(id);
  if (blob ? *blob != nullptr : !store::is_damage(blob.error())) return blob;
  const auto mark = blobs_->open(mark_);
  if (!mark) return bad_record(id, mark.error().message);
  if (!*mark) return bad_record(id, "its body is not there, nor are others");
  return blob;
}

Result<void> RecordStore::put_opaque(const store::BlobId& id, ByteView bytes) {
  TRY(const auto blob, blobs_->create(id));
  TRY_VOID(blob->append(bytes));
  TRY_VOID(blob->commit());
  store::Batch keys;
  keys.put(Columns::records, id, sha256(bytes));
  return keep(keys);
}

Result<Bytes> RecordStore::read_opaque(const store::BlobId& id, std::size_t size) const {
  auto bytes = bytes_of_blob(open_blob(id), size);
  if (!bytes && store::is_damage(bytes.error())) return Bytes();
  return bytes;
}

Result<std::optional<SecretBytes>> RecordStore::open_opaque(const store::BlobId& id, const SecretKey& key, std::size_t size) const {
  const std::size_t sealed_size = aead_nonce_size + size + aead_tag_size;
  const Result<Bytes> own = read_opaque(id, sealed_size);
  if (auto opened = caduceus::open(key, id, own ? ByteView(*own) : ByteView())) return std::optional(*std::move(opened));
  for (const store::OpenBlob& spare : spares_) {
    const Bytes copy = bytes_of_blob(spare(id), sealed_size).value_or(Bytes());
    auto opened = caduceus::open(key, id, copy);
    if (!opened) continue;
    const auto repaired = own.and_then([&](const Bytes& /*damaged*/) -> Result<void> {
      TRY(const auto writer, blobs_->create(id));
      TRY_VOID(writer->append(copy));
      return replace_blob(id, *writer);
    });
    if (!repaired) std::clog << "records: " + repaired.error().message + "\n";
    return std::optional(*std::move(opened));
  }
  if (!own) return tl::unexpected(own.error());
  std::clog << "ALARM: blob " + to_hex(id) + " is lost or damaged: it held a keyslot, a message, an excerpt or a recovery backup\n";
  return std::nullopt;
}

Result<void> RecordStore::erase_opaque(const store::BlobId& id) {
  TRY_VOID(erase_key(id));
  return blobs_->erase(id);
}

RecordWriter::RecordWriter(RecordStore& store, const RecordId& id, std::unique_ptr<store::BlobWriter> blob, KeptRecord kept,
                           const ByteArray<stream_header_size>& header)
    : store_(&store),
      id_(id),
      blob_(std::move(blob)),
      kept_(std::move(kept)),
      sealer_(kept_.key, id_, header, kept_.size),
      hasher_(kept_.salt.expose(), kept_.size) {}

Result<void> RecordWriter::append(ByteView piece) {
  while (!piece.empty()) {
    const ByteView chunk = piece.first(std::min(piece.size(), stream_chunk_size));
    piece = piece.subspan(chunk.size());
    TRY_VOID(append_chunk(chunk));
  }
  return {};
}

Result<void> RecordWriter::append_chunk(ByteView piece) {
  hasher_.add(piece);
  sealed_.clear();
  sealer_.add(piece, sealed_);
  if (sealer_.left() == 0) hash_ = hasher_.finish();
  return blob_->append(sealed_);
}

const Bytes32& RecordWriter::hash() const {
  CHECK(hash_);
  return *hash_;
}

Result<void> RecordWriter::commit() {
  store::Batch keys;
  TRY_VOID(commit_into(keys));
  return store_->keep(keys);
}

Result<void> RecordWriter::commit_into(store::Batch& keys) {
  kept_.hash = hash();
  TRY_VOID(blob_->commit());
  keys.put(RecordStore::Columns::records, id_, seal(store_->record_key_, id_, encode_secret(kept_).expose(), *store_->rng_));
  return {};
}

Result<void> RecordReader::use_copy(Result<std::unique_ptr<store::BlobReader>> blob) {
  if (!blob) return tl::unexpected(blob.error());
  if (!*blob) return damaged_record(id_, "its body is lost");
  blob_ = *std::move(blob);
  const std::uint64_t size = sealed_stream_size(kept_.size);
  if (blob_->size() != size)
    return damaged_record(id_, "its body has " + std::to_string(blob_->size()) + " bytes, not " + std::to_string(size));
  ByteArray<stream_header_size> header{};
  TRY_VOID(blob_->read(header));
  sealed_.assign(header.begin(), header.end());
  opener_.emplace(kept_.key, id_, header);
  left_ = size - stream_header_size;
  for (std::uint64_t i = 0; i < chunks_; ++i) TRY_VOID(read_chunk());
  return {};
}

Result<void> RecordReader::use_spare(const Failure& why) {
  if (!first_failure_) first_failure_ = why;
  bool is_open = false;
  while (!is_open && next_spare_ < store_->spares_.size()) is_open = use_copy(store_->spares_[next_spare_++](id_)).has_value();
  if (store::is_damage(*first_failure_)) store_->findings_->add(htxm_, !is_open);
  if (is_open) return {};
  opener_.reset();
  return tl::unexpected(*first_failure_);
}

Result<ByteView> RecordReader::next() {
  if (!opener_) return tl::unexpected(*first_failure_);
  Result<ByteView> chunk = read_chunk();
  for (; !chunk; chunk = read_chunk()) TRY_VOID(use_spare(chunk.error()));
  ++chunks_;
  return chunk;
}

Result<ByteView> RecordReader::read_chunk() {
  if (opener_->finished()) return ByteView();
  sealed_.resize(std::min<std::uint64_t>(left_, stream_sealed_chunk_size));
  TRY_VOID(blob_->read(sealed_));
  left_ -= sealed_.size();
  plain_.resize(sealed_.size() - aead_tag_size);
  if (const auto opened = opener_->open_chunk(sealed_, left_ == 0, plain_.expose()); !opened) {
    return damaged_record(id_, "its body is damaged: " + std::string(explain(opened.error())));
  }
  return std::as_const(plain_).expose();
}

}  // namespace caduceus
