#include "bench/selfish/game.h"

#include <algorithm>
#include <cmath>

namespace caduceus::bench::selfish {
namespace {

constexpr std::size_t most_draws = 8;  // of a lying leader

}  // namespace

BlockHash draw_hash(SeededRng& rng) {
  BlockHash hash{};
  std::ranges::copy(big_endian(rng.next()), hash.begin());
  return hash;
}

std::uint64_t Supervisor::committed_beacon() const {
  const std::uint64_t behind = setup_->lag + 1;
  return index_ < behind ? 0 : counts_[(index_ - behind) % counts_.size()];
}

bool Supervisor::is_silent(std::uint64_t now) const { return setup_->cycle != 0 && now % setup_->cycle < setup_->silent; }

std::uint64_t Supervisor::next_time(std::uint64_t after) const {
  const std::uint64_t next = after + setup_->interval;
  return is_silent(next) ? next - next % setup_->cycle + setup_->silent : next;
}

std::uint64_t Supervisor::age_if_late(BlockId block) const {
  sup::Beacon beacon = beacon_;
  beacon.advance(Time(time_), setup_->rules.fresh_step);
  beacon.advance(Time(next_time(time_)), setup_->rules.fresh_step);
  return beacon.count - (*blocks_)[block].beacon;
}

bool Supervisor::make(SeededRng& rng) {
  beacon_.advance(Time(time_), setup_->rules.fresh_step);
  counts_[index_ % counts_.size()] = beacon_.count;
  const bool is_moved = anchor_next();
  if (!shown_.empty()) {
    if (is_fourth(FourthLeader::honest)) {
      list();
    } else {
      list_for_the_attacker();
    }
  }
  hash_ = selfish::draw_hash(rng);
  for (std::size_t i = 0; i < most_draws && is_fourth(FourthLeader::lying) && observed_.size() > 1; ++i) {
    const auto place = sup::block_to_anchor(setup_->rules, {(*blocks_)[anchor_].hash, hash_, observed_});
    if (!place || (*blocks_)[observed_[*place].number].is_attackers) break;
    hash_ = selfish::draw_hash(rng);
  }
  ++index_;
  time_ = next_time(time_);
  return is_moved;
}

bool Supervisor::anchor_next() {
  // A rule that said nothing before says nothing again, however a tie is drawn, unless branches of one weight differ in
  // length.
  const auto is_fresh = [](const sup::ObservedBlock& block) { return block.age <= sup::most_fresh_age; };
  const bool is_mixed = std::ranges::any_of(observed_, is_fresh) && !std::ranges::all_of(observed_, is_fresh);
  if (observed_.empty() || (!may_anchor_ && !is_mixed)) return false;
  const auto place = sup::block_to_anchor(setup_->rules, {(*blocks_)[anchor_].hash, hash_, observed_});
  may_anchor_ = place.has_value();
  if (!place) return false;
  anchor_ = static_cast<BlockId>(observed_[*place].number);
  std::vector<sup::ObservedBlock> before;
  std::swap(before, observed_);
  for (sup::ObservedBlock& block : before) {
    if (follows(static_cast<BlockId>(block.number))) observed_.push_back(std::move(block));
  }
  return true;
}

bool Supervisor::follows(BlockId block) const {
  const BlockId parent = (*blocks_)[block].parent;
  return parent == anchor_ || std::ranges::any_of(observed_, [&](const sup::ObservedBlock& one) { return one.number == parent; });
}

void Supervisor::list() {
  std::vector<Shown> later;
  for (const Shown& shown : shown_) {
    if (shown.at + setup_->delta > time_) {
      later.push_back(shown);
    } else if (follows(shown.block)) {
      observe(shown.block);
    }
  }
  shown_ = std::move(later);
}

// Lists for the attacker. The others vote for this if none of the listed blocks came more than Δ after a sibling that
// is not listed.
void Supervisor::list_for_the_attacker() {
  const bool holds = is_fourth(FourthLeader::eclipsed);
  std::vector<Shown> others;
  for (const Shown& shown : shown_) {
    const Block& block = (*blocks_)[shown.block];
    const auto came_long_before = [&](const Shown& other) {
      const Block& sibling = (*blocks_)[other.block];
      return !sibling.is_attackers && sibling.parent == block.parent && other.at + setup_->delta < shown.at;
    };
    const bool is_held = !holds || shown.at + setup_->delta <= time_;
    if (block.is_attackers && is_held && follows(shown.block) && std::ranges::none_of(shown_, came_long_before)) {
      observe(shown.block);
    } else {
      others.push_back(shown);
    }
  }
  shown_ = std::move(others);
}

void Supervisor::observe(BlockId id) {
  const Block& block = (*blocks_)[id];
  sup::ObservedBlock& observed = observed_.emplace_back();
  observed.hash = block.hash;
  observed.header.previous = (*blocks_)[block.parent].hash;
  observed.work = block_work;
  observed.observed = Height(index_);
  observed.age = beacon_.count - block.beacon;
  observed.number = id;
  may_anchor_ = true;
}

Game::Game(const GameSetup& setup, std::uint64_t seed)
    : setup_(setup),
      rng_(seed),
      blocks_(1),
      first_(blocks_),
      second_(blocks_),
      known_(blocks_),
      sup_(setup_.sup, blocks_),
      attacker_(*this, setup_.attacker) {}

Outcome Game::play(std::uint64_t blocks) {
  for (std::uint64_t i = 0; i < blocks; ++i) {
    const std::uint64_t found = now_ + static_cast<std::uint64_t>(-std::log1p(-draw()) * static_cast<double>(setup_.interval));
    if (has_sup()) run_sup(found);
    now_ = found;
    mine();
  }
  attacker_.end();
  deliver({});
  Outcome outcome{.mined = blocks, .deepest = deepest_};
  for (BlockId at = known_.best(); at != 0; at = blocks_[at].parent) ++(blocks_[at].is_attackers ? outcome.attackers : outcome.honest);
  return outcome;
}

void Game::run_sup(std::uint64_t until) {
  for (;;) {
    if (!has_told_) {
      if (sup_.deadline() > until) return;
      has_told_ = true;
      now_ = std::max(now_, sup_.deadline());
      attacker_.before_listing();
      deliver({});
    }
    if (sup_.time() > until) return;
    now_ = sup_.time();
    make_sblock();
    has_told_ = false;
  }
}

void Game::make_sblock() {
  const bool is_moved = sup_.make(rng_);
  ++sblocks_;
  if (is_moved) {
    bindings_.push_back({sblocks_ + setup_.sup.lag, sup_.anchor()});
    known_.bind(sup_.anchor());
    attacker_.anchored();
    deliver({});
  }
  for (; !bindings_.empty() && bindings_.front().at <= sblocks_; bindings_.pop_front()) {
    first_.bind(bindings_.front().anchor);
    second_.bind(bindings_.front().anchor);
  }
}

BlockId Game::add(BlockId parent, bool is_attackers) {
  const Block& below = blocks_[parent];
  Block block{
      .parent = parent, .height = below.height + 1, .is_attackers = is_attackers, .work = below.work + block_work, .hash = draw_hash(rng_)};
  block.beacon = sup_.committed_beacon();
  blocks_.push_back(block);
  return static_cast<BlockId>(blocks_.size() - 1);
}

void Game::mine() {
  if (draw() < setup_.alpha) {
    attacker_.found(add(attacker_.tip(), true));
    deliver({});
    return;
  }
  const BlockId block = add((draw() < setup_.gamma ? second_ : first_).best(), false);
  known_.see(block);
  if (has_sup()) sup_.show(block, now_);
  attacker_.heard();
  deliver(block);
}

void Game::show(BlockId block) {
  known_.see(block);
  if (has_sup()) sup_.show(block, now_);
  released_.push_back(block);
}

BlockId Game::anchor_after(std::span<const BlockId> shown_now) {
  Supervisor sup = sup_;
  for (const BlockId block : shown_now) sup.show(block, now_);
  // Goes on until all is listed, and one more Sblock has anchored it.
  for (bool is_listed = false; !is_listed;) {
    is_listed = sup.has_listed_all();
    sup.make(rng_);
  }
  return sup.anchor();
}

void Game::deliver(std::optional<BlockId> honest) {
  if (!honest && released_.empty()) return;
  if (honest) see(first_, *honest);
  for (const BlockId block : released_) {
    see(first_, block);
    see(second_, block);
  }
  if (honest) see(second_, *honest);
  released_.clear();
}

void Game::see(View& view, BlockId block) {
  BlockId before = view.best();
  view.see(block);
  if (view.best() == before || blocks_[view.best()].parent == before) return;
  std::uint32_t left = 0;
  for (BlockId at = view.best(); before != at;) {
    if (blocks_[at].height > blocks_[before].height) {
      at = blocks_[at].parent;
    } else {
      before = blocks_[before].parent;
      ++left;
    }
  }
  deepest_ = std::max(deepest_, left);
}

}  // namespace caduceus::bench::selfish
