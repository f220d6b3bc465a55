// Does what the main backup owes its journal (docs/protocol.md, "Journal"). No other backup changes the destination.
// REQUIRES: `base`, a checkpoint of the records store, is durable in the main backup with all its blobs.
#pragma once

#include "host/hospital/state/journalled_store.h"

namespace caduceus {

// Lets the node go on from the base if the destination has lost the journal's end: deletes the old entries, and puts a stand-in in the
// place of the base's head. Returns whether it has repaired anything. Changes nothing if another node has got further.
// REQUIRES: the destination is mounted, and the base has just been made.
[[nodiscard]] Result<bool> renew_journal(const JournalEntries& entries, const store::Store& base, Rng& rng);

// Erases the entries before the base's head, and their blobs for which the base has no key. Needs no free space. Returns how many
// entries went: none if the destination lacks that head.
[[nodiscard]] Result<std::uint64_t> prune_journal(const JournalEntries& entries, const store::Store& base);

// Erases the blobs for which the base has a key, and the backup a sound copy. REQUIRES: the journal has been pruned.
[[nodiscard]] Result<void> drop_copied_blobs(const JournalEntries& entries, const store::Store& base,
                                             const std::function<bool(const store::BlobId&)>& has_copy);

}  // namespace caduceus
