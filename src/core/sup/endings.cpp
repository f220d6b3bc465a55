#include "core/sup/endings.h"

namespace caduceus::sup {

Checked<void> append_endings(TrieDraft& state, const Identity& member, const AppendEndings& word) {
  if (network_level(state) < endings_level) return reject(Reject::level_missing);
  std::uint64_t length = state.record<std::uint64_t>(StateKey::endings(member)).value_or(0);
  for (const EncryptedEnding& entry : word.entries.items) state.put(StateKey::ending(member, length++), encode(entry));
  state.put(StateKey::endings(member), encode(length));
  return {};
}

}  // namespace caduceus::sup
