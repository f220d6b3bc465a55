// Makes what the public page shows of SUP, the hospitals' chain. Of what is in a block it shows counts: no doctor, no
// patient, and of emergencies no more than how many there were.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/sup/genesis.h"
#include "explorer/chain_view.h"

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

}  // namespace caduceus
