// Checks and searches proof of work, and says how much of it a block needs (docs/protocol.md §9): a header's hash, as a
// big-endian number, is not above its target.
#pragma once

#include <optional>

#include "core/chain/mblock_header.h"

namespace caduceus::med {

[[nodiscard]] inline bool meets_target(const MblockHash& hash, const Bytes32& target) { return hash <= target; }

// Returns the first of the nonces first, first + 1, …, first + count − 1 (mod 2^64) with which the header's hash meets
// its target. The header's own nonce does not matter. A miner searches one range at a time, so that it can stop, or
// turn to a newer header.
[[nodiscard]] std::optional<std::uint64_t> search(const MblockHeader& header, std::uint64_t first, std::uint64_t count);

// Computes MED's target by ASERT. It rounds and approximates as the specification of aserti3-2d says, with milliseconds
// for seconds.
// Returns the target of the block above `parent`. `before` is the time of the parent's own parent, and plays no part
// above the genesis block. The genesis block's version says by which rule:
//   absolute_asert: the genesis block's target ·
//                   2^((parent's time − genesis's time − interval · parent's height) / half-life)
//   relative_asert: the parent's target · 2^((parent's time − before − interval) / half-life);
//                   above the genesis block, the genesis block's target
// A target is at least 1, and at most easiest_target. While that limit is not met, both rules give the same but for
// rounding. What the limit cuts off the absolute rule makes up for, block by block, before the difficulty moves again;
// the relative rule forgets it. A block's lateness counts in whole 65,536ths of a half-life: under the relative rule an
// interval has to have many of them. REQUIRES: the parameters were checked.
[[nodiscard]] Bytes32 next_target(const MedParameters& parameters, const MblockHeader& genesis, const MblockHeader& parent, Time before);

}  // namespace caduceus::med
