// Finds the versions of one resource among a chart's entries, and lets the newest decide.
#pragma once

#include "core/clinical/merge/chart.h"

namespace caduceus::clinical {

using Successions = std::vector<std::pair<std::size_t, std::size_t>>;  // a later entry, and the one whose place it takes

struct Reconciled {
  // For each entry, its resource's newest version. For the last version of a result whose report was cancelled, the cancellation.
  std::vector<std::size_t> newest;
  Successions successions;  // within each hospital; those of one resource begin with the newest
};

// Marks the entries that a newer version supersedes.
// A hospital's last version stays if it contradicts another hospital's newer one: that is a conflict, and is shown.
// REQUIRES: the entries are in the order in which their records were written.
[[nodiscard]] Reconciled reconcile_versions(Chart& chart);

// Returns the base URL of the server in an entry's address. Empty: the entry names none.
[[nodiscard]] std::string server_of(const Entry& entry);

// Says whether the wordings of two entries begin with the same substance or illness, as "Warfarin 5 mg" and "warfarin sodium" do.
[[nodiscard]] bool is_worded_alike(const Entry& one, const Entry& other);

// Returns the names of the allergies, medicines and stops of a record that its correction no longer has, in any status.
[[nodiscard]] Texts dropped_entries(std::span<const Entry> record, std::span<const Entry> correction);

// Returns what entries are merged by: their specific codes, or else their wording. A code without a system counts
// within its hospital only.
[[nodiscard]] Texts merge_keys(const Chart& chart, const Entry& entry);

}  // namespace caduceus::clinical
