// Makes sure that an entry does not look plainly current again because the record that ended it is erased, or hidden for erasure
// (docs/protocol.md §17). All of that follows from the facts that an erasure leaves.
#pragma once

#include <map>
#include <span>

#include "core/roles/hospital/consent/file_cover.h"
#include "core/roles/messages/records.h"

namespace caduceus::roles {

// Adds to a finished cover the marks and tags of what such records updated. `salt` is the first argument of outdated_tag().
// REQUIRES: the facts were read.
void mark_erased_stops(const PatientFile& file, const Bytes32& salt, FileCover& cover);

// Answers AskErased. REQUIRES: the facts were read.
[[nodiscard]] ErasedRecords list_erased_records(const PatientFile& file);
// Says whether that list lacks what a hidden record updates, because the record has yet to be analysed.
[[nodiscard]] bool erased_stops_await_analysis(const PatientFile& file);

// Carries the facts of erased records through a move, which deletes all facts. Only those of the other records can be found again.
class ErasedFacts {
 public:
  // Reads them before these records get their new numbers.
  ErasedFacts(const WriteSet& step, std::span<const TransactionHash> records);
  // Stores them under the new numbers.
  void keep(WriteSet& step) const;

 private:
  // Both maps are by the fact_number() from before the move.
  struct FormerFile {
    std::map<std::uint64_t, TransactionHash> records;
    std::map<std::uint64_t, clinical::RecordFacts> erased;

    void gather_updates(std::uint64_t holder, const clinical::RecordFacts& facts);
    void renumber(const WriteSet& step, std::vector<clinical::RecordUpdate>& updates) const;
  };

  std::map<Identity, FormerFile> files_;
};

}  // namespace caduceus::roles
