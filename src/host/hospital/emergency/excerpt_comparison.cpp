#include "host/hospital/emergency/excerpt_comparison.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/state/counts.h"

namespace caduceus {

void ExcerptComparison::begin() {
  context_.random().fill(order_.expose());
  is_running_ = true;
  last_turn_.reset();
  next_.clear();
  has_more_ = false;
  compared_ = 0;
  scan(++run_, {});
}

std::uint64_t ExcerptComparison::left() const {
  if (!is_running_) return 0;
  return std::max(roles::counts_of(context_.step()).patients, compared_ + 1) - compared_;
}

void ExcerptComparison::scan(std::uint64_t run, const Bytes& from) {
  constexpr std::size_t links_in_a_turn = 128;
  if (run != run_) return;
  Bytes rest;
  std::size_t links = 0;
  context_.step().for_each_bytes(roles::visits.id, {}, from, [&](ByteView key, ByteView /*link*/) {
    if (links++ == links_in_a_turn) {
      rest.assign(key.begin(), key.end());
      return false;
    }
    if (const Bytes32 turn = mac(order_, {key}); !last_turn_ || turn > *last_turn_) next_.emplace(turn, decode<Identity>(key).value());
    if (next_.size() > most_at_once_) {
      next_.erase(std::prev(next_.end()));
      has_more_ = true;
    }
    return true;
  });
  context_.after({}, [this, run, rest] { rest.empty() ? compare_next(run) : scan(run, rest); });
}

void ExcerptComparison::compare_next(std::uint64_t run) {
  constexpr std::size_t settled_in_a_turn = 16;
  if (run != run_) return;
  if (next_.empty()) {
    is_running_ = std::exchange(has_more_, false);
    if (is_running_) scan(run, {});
    return;
  }
  roles::WriteSet step = context_.step();
  std::optional<Identity> unsettled;
  for (std::size_t n = 0; n < settled_in_a_turn && !next_.empty() && !unsettled; ++n) {
    const auto next = next_.extract(next_.begin());
    last_turn_ = next.key();
    ++compared_;
    if (!updates_.settle(step, next.mapped())) unsettled = next.mapped();
  }
  if (!step.writes().empty()) context_.write(step, [] {});
  if (!unsettled) return context_.after({}, [this, run] { compare_next(run); });
  updates_.run(*unsettled, ExcerptUpdates::Cause::comparison, [this, run](bool /*has_succeeded*/) { compare_next(run); });
}

}  // namespace caduceus
