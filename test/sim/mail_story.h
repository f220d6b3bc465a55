// Plays outages and restores of four mailbox hosts on the product's outbox and mailboxes.
// Its rounds stand in for client/network/post.h, without refusals, cursors or several devices.
#pragma once

#include <array>
#include <string_view>

#include "test/sim/story.h"

namespace caduceus::sim::mailboxes {

inline constexpr auto injected_bugs =
    std::to_array<std::string_view>({"copy-only-waiting", "poll-one-fallback", "forget-after-copy", "unnamed-mailbox-loss"});

// `bug` is one of injected_bugs, or empty.
[[nodiscard]] StoryReport play_story(std::uint64_t seed, std::string_view bug);

}  // namespace caduceus::sim::mailboxes
