// The bodies of a hospital's records at rest (docs/protocol.md §5; docs/reference/formats.md, "Records on disk"). Each record has a key of its own,
// under which its body is a STREAM among the blobs. The key stands with the record's salt in the store, sealed under the hospital's record
// key, and nowhere else: without it the blob is noise, whoever has a copy of it.
//
// A record is written and read in pieces, in constant memory, up to 4 GiB. What was written is there, whole, once commit() returned: the
// blob is on disk first, then the key. A crash leaves blobs without a key at most, and open() erases these.
#pragma once

#include <atomic>
#include <map>
#include <set>

#include "core/crypto/answer.h"
#include "host/hospital/state/blob_changes.h"
#include "host/store/blob_store.h"
#include "host/store/store.h"

namespace caduceus {

using RecordId = store::BlobId;

// "image/jpeg", "application/dicom"
struct MediaType {
  Text<1, 255> text;
  static auto fields(auto& self, auto visit) { return visit(self.text); }
  [[nodiscard]] Checked<void> check() const;  // Reject::media_type: it will stand in a header of HTTP
};

// What the store keeps of a record; sealed, with the record's id as associated data.
struct KeptRecord {
  std::uint32_t size = 0;  // in the clear
  Bytes32 hash{};  // hEMR
  MediaType media_type;
  Secret<Bytes32> salt;
  SecretKey key;  // of the blob
  static auto fields(auto& self, auto visit) { return visit(self.size, self.hash, self.media_type, self.salt, self.key); }
};

class RecordStore;

// A record that comes in. It goes without commit(): nothing of it stays.
class RecordWriter {
 public:
  // At most left() bytes (CHECK). After a Failure nothing more is to be called.
  [[nodiscard]] Result<void> append(ByteView piece);
  [[nodiscard]] std::uint32_t left() const { return static_cast<std::uint32_t>(sealer_.left()); }

  [[nodiscard]] const RecordId& id() const { return id_; }
  // hEMR, when all is here (CHECK): to be compared with that of the doctor's tx_mr before it is committed.
  [[nodiscard]] const Bytes32& hash() const;
  // The last call, when all is here (CHECK).
  [[nodiscard]] Result<void> commit();
  // Does the same, but leaves the key for RecordStore::keep(). REQUIRES: the record is in doubt until then.
  [[nodiscard]] Result<void> commit_into(store::Batch& keys);

 private:
  friend class RecordStore;
  RecordWriter(RecordStore& store, const RecordId& id, std::unique_ptr<store::BlobWriter> blob, KeptRecord kept,
               const ByteArray<stream_header_size>& header);
  [[nodiscard]] Result<void> append_chunk(ByteView piece);

  RecordStore* store_;
  RecordId id_;
  std::unique_ptr<store::BlobWriter> blob_;
  KeptRecord kept_;
  PieceSealer sealer_;
  RecordHasher hasher_;
  std::optional<Bytes32> hash_;
  Bytes sealed_;  // on its way to the blob
};

// A record from its beginning. When it is erased meanwhile, reading goes on to its end or fails. If its blob fails, reading
// goes on in a spare copy.
class RecordReader {
 public:
  [[nodiscard]] std::uint32_t size() const { return kept_.size; }
  [[nodiscard]] const Bytes32& hash() const { return kept_.hash; }
  [[nodiscard]] const MediaType& media_type() const { return kept_.media_type; }
  [[nodiscard]] const Bytes32& salt() const { return kept_.salt.expose(); }

  // The next chunk, up to 64 KiB, which is what was written there; empty behind the end. The view ends with the next call. Failure: the
  // storage is down; or, as store::is_damage(), the blob was changed, cut, or is another record's.
  [[nodiscard]] Result<ByteView> next();

 private:
  friend class RecordStore;
  friend class RecordRepair;
  RecordReader(const RecordId& id, KeptRecord kept) : id_(id), kept_(std::move(kept)) {}
  // Goes on in this copy, after the chunks that were given out.
  [[nodiscard]] Result<void> use_copy(Result<std::unique_ptr<store::BlobReader>> blob);
  [[nodiscard]] Result<void> use_spare(const Failure& why);
  [[nodiscard]] Result<ByteView> read_chunk();

  RecordId id_;
  KeptRecord kept_;
  const RecordStore* store_ = nullptr;
  Bytes32 htxm_{};
  std::size_t next_spare_ = 0;
  std::optional<Failure> first_failure_;
  std::unique_ptr<store::BlobReader> blob_;
  std::optional<StreamOpener> opener_;
  std::uint64_t chunks_ = 0;  // given out
  std::uint64_t left_ = 0;  // in the blob
  Bytes sealed_;  // what was read of the blob last
  SecretBytes plain_;
};

// Any thread may call it, if any thread may call its Rng; a writer and a reader are used by one thread at a time, and do not outlive it.
class RecordStore {
 public:
  // The columns of its store, in their order. `tables` is RecordContext's.
  static constexpr std::array<std::string_view, 4> columns{"meta", "records", "tables", "changes"};
  struct Columns {
    static constexpr store::Column meta{0}, records{1}, changes{3};
  };
  // Says whether open() lists all blobs to find those that have no key and are not in doubt.
  enum class Orphans : std::uint8_t { erase, ignore };

  // Store, blobs and rng outlive it. Records in doubt go, with a key or without, however many they are; those without cost the store nothing.
  // Failure: the record key, or the blobs, are not those of this store; or it is an older copy, so that many other blobs have no key. Then
  // nothing was erased.
  [[nodiscard]] static Result<RecordStore> open(store::Store& store, store::BlobStore& blobs, SecretKey record_key, Rng& rng,
                                                const std::set<RecordId>& in_doubt = {}, Orphans orphans = Orphans::erase);

  // A new record, under a random id. Its salt is the doctor's, who signs hEMR; so many bytes will come.
  [[nodiscard]] Result<RecordWriter> create(const Secret<Bytes32>& salt, std::uint32_t size, MediaType media_type);
  // Does the same under a random id that the caller chose.
  [[nodiscard]] Result<RecordWriter> create(const RecordId& id, const Secret<Bytes32>& salt, std::uint32_t size, MediaType media_type);
  // Makes the keys of many records durable with one sync.
  [[nodiscard]] Result<void> keep(const store::Batch& keys) { return log_->write(keys); }
  [[nodiscard]] Result<void> mark_backup() { return log_->mark(); }
  // Nothing where there is no such record, or it was erased. take_damage() reports damage under `htxm`.
  // Failure: as RecordReader::next(); a body that alone is missing counts as damaged.
  [[nodiscard]] Result<std::optional<RecordReader>> read(const RecordId& id, const Bytes32& htxm = {}) const;
  // Reads a copy of any blob to its end, and returns false if it is damaged or null. `sealed_key` is its row in `records`.
  [[nodiscard]] static Result<bool> authenticate(const SecretKey& record_key, const RecordId& id, ByteView sealed_key,
                                                 std::unique_ptr<store::BlobReader> blob);
  // Destroys key and salt, then the blob (R9). When it returns no file of the store holds them; after a crash in it, open() completes it.
  // What was copied from the store before is out of its reach.
  [[nodiscard]] Result<void> erase(const RecordId& id);
  // Does the first half of erase(), which needs no blob service.
  [[nodiscard]] Result<void> destroy_key(const RecordId& id);
  // Erases a record in doubt. One without a key costs the store nothing.
  [[nodiscard]] Result<void> discard(const RecordId& id);

  // These keep a blob that its owner has encrypted. It has its SHA-256 in the place of a key.
  [[nodiscard]] Result<void> put_opaque(const store::BlobId& id, ByteView bytes);
  // Returns no bytes if the blob is lost or has another size.
  [[nodiscard]] Result<Bytes> read_opaque(const store::BlobId& id, std::size_t size) const;
  [[nodiscard]] Result<void> erase_opaque(const store::BlobId& id);
  // Decrypts an opaque blob of `size` bytes in the clear, and repairs it if a spare is sound. Returns nothing if no copy is.
  [[nodiscard]] Result<std::optional<SecretBytes>> open_opaque(const store::BlobId& id, const SecretKey& key, std::size_t size) const;

  // Names the places that may have copies of blobs, the best first. REQUIRES: nothing is being read.
  void set_spares(std::vector<store::OpenBlob> spares) { spares_ = std::move(spares); }
  // Returns the records whose readers have met damage since the last call, by htxM; true if no spare could stand in.
  [[nodiscard]] std::map<Bytes32, bool> take_damage();
  [[nodiscard]] std::uint64_t repairs() const { return findings_->repairs; }

 private:
  friend class RecordWriter;
  friend class RecordReader;
  friend class RecordRepair;
  struct Findings {
    std::mutex mutex;
    std::map<Bytes32, bool> damage;
    std::atomic<std::uint64_t> repairs = 0;

    void add(const Bytes32& htxm, bool is_unreadable);
  };
  RecordStore(store::Store& store, store::BlobStore& blobs, SecretKey record_key, Rng& rng)
      : store_(&store), blobs_(&blobs), record_key_(std::move(record_key)), rng_(&rng), log_(std::make_unique<BlobLog>(store, rng)) {}
  [[nodiscard]] Result<void> find_mark();
  [[nodiscard]] Result<void> erase_orphans(const std::set<RecordId>& in_doubt);
  [[nodiscard]] Result<void> erase_key(const RecordId& id);
  // Returns null if this blob alone is lost.
  [[nodiscard]] Result<std::unique_ptr<store::BlobReader>> open_blob(const RecordId& id) const;
  // Returns a reader that has no blob yet.
  [[nodiscard]] static Result<RecordReader> unseal(const SecretKey& record_key, const RecordId& id, ByteView sealed_key);
  // Commits a sound copy in the place of a damaged blob.
  [[nodiscard]] Result<void> replace_blob(const store::BlobId& id, store::BlobWriter& sound) const;

  store::Store* store_;
  store::BlobStore* blobs_;
  SecretKey record_key_;
  Rng* rng_;
  std::unique_ptr<BlobLog> log_;
  RecordId mark_{};  // of the one blob that is no record
  std::vector<store::OpenBlob> spares_;
  std::unique_ptr<Findings> findings_ = std::make_unique<Findings>();
};

}  // namespace caduceus
