#include "core/med/chain.h"

#include <algorithm>
#include <set>

#include "core/base/check.h"

namespace caduceus::med {
namespace {

// Returns the block, or its newest ancestor that is on the way to the best header.
const HeldHeader& last_on_the_way(const HeldHeader& block) {
  const HeldHeader* at = &block;
  while (!at->is_on_the_way()) at = at->parent;
  return *at;
}

}  // namespace

Chain::Chain(const MedParameters& parameters, const MblockHeader& genesis, std::span<const MblockHeader> recent, State after_root)
    : tree_(parameters, genesis, recent), epoch_length_(parameters.epoch_length) {
  CHECK(after_root.root() == tree_.root().header.state);
  states_.emplace(tree_.root().hash, std::move(after_root));
}

void Chain::restore(const MblockHeader& header, State after) {
  // The header's time was no reason to refuse it then. The clock may have gone back since.
  const auto held = tree_.add(header, header.time);
  if (!held) return;  // its branch was left for another anchor
  CHECK(after.root() == header.state);
  tree_.set_body_valid((*held)->hash);
  states_.emplace((*held)->hash, std::move(after));
}

const State& Chain::state(const MblockHash& block) const {
  const auto found = states_.find(block);
  CHECK(found != states_.end());
  return found->second;
}

void Chain::set_stored(const MblockHash& block, State state) {
  const auto found = states_.find(block);
  if (found == states_.end()) return;
  CHECK(found->second.root() == state.root());
  found->second = std::move(state);
}

BlockPlace Chain::place_above(const HeldHeader& parent) const {
  return {parent.height() + 1, tree_.median_time(parent), epoch_length_, parent.signals == HeaderTree::median_span};
}

Checked<const HeldHeader*> Chain::add(const MblockHeader& header, Time now) {
  const std::size_t before = tree_.size();
  auto added = tree_.add(header, now);
  if (added && tree_.size() <= before) forget_waiting();  // a lighter branch made room
  return added;
}

std::vector<const HeldHeader*> Chain::missing(std::size_t most) const {
  std::vector<const HeldHeader*> all;
  std::set<const HeldHeader*> seen;
  std::size_t early = waiting_.size(), lacking = 0;
  const auto look_at = [&](const HeldHeader* at) {
    if (waiting_.contains(at->hash)) return;
    ++lacking;
    const bool is_early = at->parent->body != BodyState::valid;
    if (is_early && early >= most_waiting) return;
    if (is_early) ++early;
    all.push_back(at);
  };
  const auto add_way_to = [&](const HeldHeader& end) {
    std::vector<const HeldHeader*> way;
    for (const HeldHeader* at = &end; at->body == BodyState::unknown && seen.insert(at).second; at = at->parent) way.push_back(at);
    std::for_each(way.rbegin(), way.rend(), look_at);
  };
  const HeldHeader* anchor = awaited_ ? tree_.find(*awaited_) : nullptr;
  const HeldHeader& end = anchor == nullptr ? tree_.best_header() : *anchor;
  if (end.is_on_the_way()) {
    // Goes upwards from the best block, because the end is far away after the node was away for long.
    for (const HeldHeader* at = last_on_the_way(best()).next; at != nullptr && at->height() <= end.height() && lacking < most;
         at = at->next) {
      if (at->body != BodyState::unknown) continue;
      seen.insert(at);
      look_at(at);
    }
  } else {
    add_way_to(end);
  }
  // All others are many while a node catches up. They are gone through when the way is done, or when nothing on it goes
  // on.
  if (anchor == nullptr && (lacking < most || waiting_.size() >= most_waiting)) {
    for (const HeldHeader* held : tree_.unknown_bodies()) add_way_to(*held);
  }
  all.resize(std::min(all.size(), most));
  return all;
}

bool Chain::is_wanted(const MblockHash& block) const {
  const HeldHeader* held = tree_.find(block);
  return held != nullptr && held->body == BodyState::unknown && !waiting_.contains(block);
}

Checked<State> Chain::execute(const HeldHeader& held, const MedBody& body) const {
  Transition after(state(held.parent->hash), place_above(*held.parent));
  TRY_VOID(after.apply(body));
  State state = after.state();
  if (state.root() != held.header.state) return reject(Reject::mblock_state);
  return state;
}

Checked<std::vector<Chain::Executed>> Chain::add(const MblockHash& block, Signed<MedBody> body) {
  CHECK(is_wanted(block));
  const HeldHeader* first = tree_.find(block);
  waiting_.emplace(block, std::move(body));

  std::vector<Executed> executed;
  std::vector<const HeldHeader*> ready;
  if (states_.contains(first->parent->hash)) ready.push_back(first);
  for (std::size_t i = 0; i < ready.size(); ++i) {
    const HeldHeader& held = *ready[i];
    MedBody content = std::move(waiting_.extract(held.hash).mapped()).take();
    auto state = execute(held, content);
    if (!state) {
      tree_.set_invalid(held.hash);
      forget_waiting();
      if (i == 0) return reject(state.error());
      continue;
    }
    tree_.set_body_valid(held.hash);
    states_.emplace(held.hash, *state);
    executed.push_back({{held.header, std::move(content)}, held.hash, *std::move(state)});
    for (const auto& [hash, waits] : waiting_) {
      const HeldHeader* above = tree_.find(hash);
      if (above->parent == &held) ready.push_back(above);
    }
  }
  bind_anchor();
  return executed;
}

void Chain::set_invalid(const MblockHash& block) {
  CHECK(is_wanted(block));
  tree_.set_invalid(block);
  forget_waiting();
}

void Chain::set_anchor(const MblockHash& block, Height height) {
  if (height <= anchor().height()) return;
  awaited_ = block;
  awaited_height_ = height;
  bind_anchor();
}

bool Chain::is_diverged() const {
  const HeldHeader* held = awaited_ ? tree_.find(*awaited_) : nullptr;
  return held != nullptr && held->body == BodyState::invalid;
}

void Chain::bind_anchor() {
  const HeldHeader* anchor = awaited_ ? tree_.find(*awaited_) : nullptr;
  if (anchor == nullptr || anchor->body != BodyState::valid) return;
  const auto final = tree_.move_root(*awaited_);
  final_.insert(final_.end(), final.begin(), final.end());
  awaited_.reset();
  std::erase_if(states_, [&](const auto& one) { return tree_.find(one.first) == nullptr; });
  forget_waiting();
}

// Drops waiting bodies whose header went, or is known to be invalid.
void Chain::forget_waiting() {
  std::erase_if(waiting_, [&](const auto& one) {
    const HeldHeader* held = tree_.find(one.first);
    return held == nullptr || held->body == BodyState::invalid;
  });
}

}  // namespace caduceus::med
