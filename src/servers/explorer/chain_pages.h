// Makes what the public page shows of both chains.
//
// block_contents.h says what it shows of a block's transactions. A block of MED, the chain of record hashes, that lost
// its place keeps its page: MED's node has dropped it, and SUP has its header.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/sup/genesis.h"
#include "servers/explorer/chain_view.h"

namespace caduceus {

inline constexpr std::uint64_t day_length = 86'400'000;  // ms

// PublicPage is what a page shows, as JSON.
struct PublicPage {
  std::shared_ptr<const nlohmann::json> content;  // null: this hospital does not have it
  bool is_lasting = false;  // it never changes again
};

// Says which Sblock confirmed this final block of MED: its height, time, and who signed it. Null: that is not kept.
[[nodiscard]] Result<PublicPage> confirmation_of(const ChainView& view, const MblockHeader& block);

[[nodiscard]] Result<PublicPage> sblock_page(const ChainView& view, Height height);

// Says of each hospital which block is the newest that it signed, among the newest 64. Who signed a block holds all
// before it.
[[nodiscard]] Result<nlohmann::json> hospitals_now(const ChainView& view);
// Counts the emergencies of a day (since 1970, in UTC) by the hospital that backed them: indexes opened, records read.
[[nodiscard]] Result<nlohmann::json> emergencies_on(const ChainView& view, std::uint64_t day);

// Shows the block of a height: the final one, or the best one so far. With a hash it shows that block, though it lost.
[[nodiscard]] Result<PublicPage> mblock_page(const ChainView& view, Height height, const std::optional<MblockHash>& which = {});

// Returns all blocks of a height, the one that counts first, each in a few words: {height, hash, previous, time, miner,
// records, state, confirmed_by}. Lasting: the height is final.
[[nodiscard]] Result<PublicPage> mblocks_at(const ChainView& view, Height height);

// Says which blocks have the record of this htxM.
[[nodiscard]] Result<PublicPage> record_page(const ChainView& view, const TransactionHash& htxm);

// Returns what a receipt of this block lacks until the block is final (docs/reference/formats.md, "Receipts"): `above` and
// `anchor`.
[[nodiscard]] Result<PublicPage> receipt_parts(const ChainView& view, Height height);

}  // namespace caduceus
