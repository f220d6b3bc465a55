#include "core/med/keyslot_news.h"

#include <algorithm>

#include "core/med/emr_index.h"

namespace caduceus::med {

void KeyslotNews::add(const std::vector<Chain::Executed>& blocks) {
  const auto sets_slot = [](const IndexOperation& operation) { return std::holds_alternative<SetSlot>(operation); };
  for (const Chain::Executed& one : blocks) {
    for (const Call& call : one.block.body.calls.items) {
      if (has_gap) return;
      const auto operations = operations_of(call);
      if (operations && std::ranges::any_of(*operations, sets_slot)) accounts.push_back(call.account);
      has_gap = accounts.size() == most;
    }
  }
}

}  // namespace caduceus::med
