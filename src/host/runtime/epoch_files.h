// Keeps the ends of the committee's epochs beside a folder's genesis (docs/reference/formats.md, "Epochs on disk"): DIR/epochs/1
// has the end of epoch 0, by which epoch 1 begins. A file is never removed, and any proof of an end is as good as
// another, so several programs may add to one folder. An empty path is no folder: it has nothing, and keeps nothing.
#pragma once

#include <filesystem>

#include "core/chain/committee_chain.h"

namespace caduceus {

// Adds the ends that the folder has beyond this chain. Their signatures were verified before they were kept. Failure: a
// file is damaged.
[[nodiscard]] Result<CommitteeChain> load_epochs(const std::filesystem::path& folder, CommitteeChain chain);
// Writes the ends that the folder lacks, the oldest first. They are on disk when this returns.
[[nodiscard]] Result<void> keep_epochs(const std::filesystem::path& folder, const CommitteeChain& chain);
// Does the same for a node, where another thread may have written an end and not synced it yet.
[[nodiscard]] Result<void> keep_epochs_synced(const std::filesystem::path& folder, const CommitteeChain& chain);

}  // namespace caduceus
