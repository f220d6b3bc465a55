// Makes what the public page shows of MED, the chain of record hashes. A block that lost its place keeps its page: MED's
// node has dropped it, and SUP has its header.
#pragma once

#include "explorer/sup_pages.h"

namespace caduceus {

// Shows the block of a height: the final one, or the best one so far. With a hash it shows that block, though it lost.
[[nodiscard]] Result<PublicPage> mblock_page(const ChainView& view, Height height, const std::optional<MblockHash>& which = {});

// Returns all blocks of a height, the one that counts first, each in a few words: {height, hash, previous, time, miner,
// records, state, confirmed_by}. Lasting: the height is final.
[[nodiscard]] Result<PublicPage> mblocks_at(const ChainView& view, Height height);

// Says which blocks have the record of this htxM.
[[nodiscard]] Result<PublicPage> record_page(const ChainView& view, const TransactionHash& htxm);

// Returns what a receipt of this block lacks until the block is final (docs/formats.md, "Receipts"): `above` and
// `anchor`.
[[nodiscard]] Result<PublicPage> receipt_parts(const ChainView& view, Height height);

}  // namespace caduceus
