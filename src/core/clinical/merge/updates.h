// Finds the entries that mislead without an entry of another record (docs/reference/chart.md, "Topics"). The wallet's proposal and
// a hospital's coverage of a grant both rest on this.
#pragma once

#include "core/clinical/merge/chart.h"

namespace caduceus::clinical {

enum class UpdateKind : std::uint8_t {
  content,  // The update contradicts or outweighs the entry, or ends its stay or list.
  tag,      // The update names the entry.
  version,  // Both are versions of one resource.
};
constexpr bool is_known(UpdateKind kind) { return kind <= UpdateKind::version; }

struct EntryUpdate {
  std::size_t entry = 0, by = 0;  // indexes of Chart::entries
  UpdateKind kind = UpdateKind::content;
};
[[nodiscard]] std::vector<EntryUpdate> entry_updates(const Chart& chart);
// Says whether an update is a stop of its entry. The end of a stay or a list also ends entries, but it is no stop of one of them.
[[nodiscard]] bool is_ending_update(const Chart& chart, const EntryUpdate& update);

// Two records can have an update between them only if one seeks a key that the other offers, or names it by a tag.
struct UpdateKeys {
  Texts offers{}, seeks{};
};
// Takes a chart that has only the source and entries of one record.
[[nodiscard]] UpdateKeys update_keys(const Chart& record);

// Says whether an entry describes a state that lasts, and not an event.
[[nodiscard]] inline bool is_lasting(const Entry& entry) { return entry.kind <= Kind::problem; }

}  // namespace caduceus::clinical
