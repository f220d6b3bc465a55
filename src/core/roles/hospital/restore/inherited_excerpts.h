// Keeps a closed hospital's excerpts in line with what its successor would give in an emergency (docs/protocol.md §7, "Excerpts"). The
// successor only removes records, since new ones go into its own excerpts.
#pragma once

#include <span>

#include "core/roles/hospital/state/inherited_excerpt_rows.h"
#include "core/roles/messages/restore.h"

namespace caduceus::roles {

// Returns a page of the keys that `self` gives to its successor.
[[nodiscard]] ConsolePage<ExcerptToHandOver> excerpts_to_hand_over(const WriteSet& step, const Identity& self,
                                                                   const AskExcerptsToHandOver& ask);

// Says whether an excerpt has to be withdrawn. `signers` are its hospital and the successors, and `named_slots` those that MED names.
[[nodiscard]] bool has_excerpt_ended(const WriteSet& step, const ExcerptName& name, std::span<const Identity> signers,
                                     std::span<const Bytes32> named_slots);

// Removes the records that are erased, hidden, replaced or left out of emergencies at the successor `self`, and returns whether there
// were any.
[[nodiscard]] bool prune_excerpt(const WriteSet& step, const Identity& self, const Identity& patient, Excerpt& excerpt);

}  // namespace caduceus::roles
