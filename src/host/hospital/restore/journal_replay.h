// Brings a copy of a base backup up to date from the journal.
#pragma once

#include "host/hospital/state/journalled_store.h"

namespace caduceus {

struct ReplayOptions {
  std::uint64_t until_entry = UINT64_MAX;  // the last one to replay
  Time until_time{UINT64_MAX};             // no later entry is replayed
  // Gets, in order, the attachments of the entries after the base's head.
  std::function<Result<void>(ByteView)> on_attachment{};
};

struct JournalReplay {
  JournalHead head;  // of the store now
  Time time;         // of that entry; 0 if the destination lacks it
  std::uint64_t entries = 0;
  // The destination has this head, and nothing later. SUP may still know of an outage, or of later progress.
  bool is_whole = false;
};

// Replays up to the first entry that is missing, damaged, or of another history. Copies no blob, and only reads the destination.
// REQUIRES: nothing was written to the store since the base was made. Failure: a disk or the destination fails;
// begin again with a new copy.
[[nodiscard]] Result<JournalReplay> replay_journal(const JournalEntries& entries, JournalledStore& records, const ReplayOptions& options);

// Gives up what a replay that was not whole has left, so that the node can go on at the same destination. It takes over as from a
// node that has stopped at the newest entry there. Only reads the destination.
[[nodiscard]] Result<void> abandon_journal(const JournalEntries& entries, JournalledStore& records, Time now, Rng& rng);

// Says whether a journal may lack later entries, if the node is known to have stopped only by this time. A running node writes an
// entry every minute.
[[nodiscard]] inline bool may_be_old(Time last_entry, Time stopped) {
  constexpr std::uint64_t longest_silence = 300'000;  // ms
  return distance(last_entry, stopped) > longest_silence;
}

}  // namespace caduceus
