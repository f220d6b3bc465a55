#include "app/hospital/restored_records.h"

#include "app/hospital/backup_blobs.h"
#include "client/words/refusals.h"
#include "host/records/blob_guard.h"

namespace caduceus {
namespace {

Result<std::set<store::BlobId>> absent_blobs(const store::Store& records, const store::BlobStore& blobs) {
  std::vector<store::BlobId> present;
  TRY_VOID(blobs.for_each([&](const store::BlobId& id) {
    present.push_back(id);
    return true;
  }));
  std::set<store::BlobId> absent;
  TRY_VOID(records.for_each_from(RecordStore::Columns::records, {}, [&](ByteView key, ByteView /*value*/) {
    if (const auto id = decode<store::BlobId>(key).value(); !std::ranges::binary_search(present, id)) absent.insert(id);
    return true;
  }));
  return absent;
}

// Copies the absent blobs of which a source has a good copy. Returns the others.
Result<std::set<store::BlobId>> fill_blobs(const store::Store& records, store::BlobStore& blobs, const BlobSources& sources) {
  TRY(const auto mark, read_blob_mark(records, sources.record_key));
  if (mark) TRY_VOID(blobs.create_if_absent(*mark, {}));
  TRY(const std::set<store::BlobId> absent, absent_blobs(records, blobs));
  std::set<store::BlobId> lost;
  for (const store::BlobId& id : absent) {
    const auto good = std::ranges::find_if(
        sources.stores, [&](const store::BlobStore* one) { return sources.is_authentic(records, id, one->open(id).value_or(nullptr)); });
    if (good == sources.stores.end()) {
      lost.insert(id);
    } else {
      TRY_VOID(store::copy_blob(**good, blobs, id));
    }
  }
  return lost;
}

Result<std::unique_ptr<store::BlobStore>> open_journal_to_replay(const HospitalConfig& config) {
  if (!config.journal) return nullptr;
  auto opened = config.journal->open(store::BlobAccess::read_only);
  if (opened) return opened;
  return failure("the journal cannot be read: {0}. Say where it is with --journal, or give up its changes with --journal none",
                 {opened.error()});
}

}  // namespace

Result<RestoredRecords> restore_records(const OpenedBackup& backup, const HospitalFolder& folder, const HospitalConfig& config,
                                        JournalledStore& records, ReplayOptions options) {
  RestoredRecords restored;
  TRY(const auto journal, open_journal_to_replay(config));
  if (config.blobs && !journal && backup.manifest.blobs.count == 0) return restored;  // Only the bucket has blobs.
  TRY(const auto damaged, config.blobs ? std::optional(DamagedBlobs()) : unpack_blobs(backup, folder.path()));
  TRY(const auto blobs, open_blobs(config.blobs, folder.blobs(), store::BlobAccess::shared));
  BlobSources sources{record_key_of(backup.member)};
  const auto copies = store::open_file_blob_store(backup.folder / "blobs", store::BlobAccess::read_only);
  if (copies) sources.stores.push_back(copies->get());
  if (journal) {
    sources.stores.push_back(journal.get());
    options.blobs = blobs.get();
    TRY(restored.replay, replay_journal(JournalEntries(*journal, backup.member.table_key()), records, options));
  }
  TRY(restored.lost, fill_blobs(records, *blobs, sources));
  if (!damaged)
    restored.damage = in_words(backup.language, Failure("{0} is damaged", {(backup.folder / backup.manifest.blobs.name()).string()}));
  for (const auto& [id, why] : damaged.value_or(DamagedBlobs())) {
    if (restored.damage.empty() && restored.lost.contains(id)) restored.damage = why;
  }
  return restored;
}

}  // namespace caduceus
