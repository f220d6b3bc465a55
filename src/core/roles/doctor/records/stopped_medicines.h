// Keeps the stop tags that hospitals give with their catalogues and excerpts, and finds the medicines that these mark
// (docs/protocol.md §17, "Stop tags").
#pragma once

#include <set>
#include <span>

#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus::roles::agent {

// Names an entry whose medicine a record outside the reader's catalogues has stopped.
struct StoppedEntry {
  Identity hospital{};
  RecordPlace record{};
  std::uint32_t position = 0;  // clinical::Entry::position

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.record, self.position); }
  friend auto operator<=>(const StoppedEntry&, const StoppedEntry&) = default;
};

// An excerpt, or a hospital that was restored, may lack a stop that the reader knows of. Their tags are therefore only added.
enum class EarlierTags : std::uint8_t { replaced, kept };
// Stores a right's tags, and counts that as news of the patient if other entries are marked now. prune() erases them.
void take_stop_tags(WriteSet& step, const RightKey& right, const StopTags& stated, EarlierTags earlier);

// REQUIRES: the rights are one patient's.
[[nodiscard]] std::set<StoppedEntry> stopped_entries(const WriteSet& view, std::span<const RightKey> rights);

}  // namespace caduceus::roles::agent
