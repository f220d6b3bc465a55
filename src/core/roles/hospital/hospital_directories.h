// Keeps the newest directory of every hospital at a node, its own among them (docs/protocol.md §2, "Directories").
#pragma once

#include "core/roles/directory.h"
#include "core/roles/tables.h"

namespace caduceus::roles {

constexpr Table<Identity, SignedDirectory> directories{186};
constexpr Table<Identity, Time> directory_versions{187};  // so that a caller who is up to date costs no directory's decoding

// Signs and stores the hospital's next directory, unless the update changes nothing. Errors: Reject::too_long; as verify().
[[nodiscard]] Checked<void> update_directory(WriteSet& step, const G1& ppub, const SigningKey& self, const UpdateDirectory& update,
                                             Time now, Rng& rng);

// Stores a directory if it is newer than the one held. Errors: Reject::too_long; as verify().
[[nodiscard]] Checked<void> take_directory(WriteSet& step, const G1& ppub, const VerificationKey& hospital, const SignedDirectory& one);

[[nodiscard]] AskDirectories held_directories(const WriteSet& step);
// Returns what the caller lacks, and stops once that exceeds 1 MiB.
[[nodiscard]] Directories newer_directories(const WriteSet& step, const AskDirectories& ask);

}  // namespace caduceus::roles
