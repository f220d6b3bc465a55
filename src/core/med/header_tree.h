// Holds all headers above the root, which is MED's newest anchor and at first the genesis block. It checks their rules,
// and makes the fork choice: most work above the root wins (docs/protocol.md §9). It is pure: the caller brings the
// time.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <vector>

#include "core/chain/mblock_header.h"

namespace caduceus::med {

// BodyState says what is known of a body. Bodies are looked at parents first, since each needs the state after its
// parent.
enum class BodyState : std::uint8_t { unknown, valid, invalid };  // a body above an invalid one is invalid, too

// A miner signals that all nodes know the extended index by a nonce in this range (docs/protocol.md §9, "The extended index").
constexpr std::uint64_t first_signal_nonce = 0xcad003ULL << 40U;
constexpr std::uint64_t signal_nonces = 1ULL << 40U;

struct HeldHeader {
  MblockHeader header;
  MblockHash hash{};
  const HeldHeader* parent = nullptr;  // null for the root
  // The header above this one on the way to the best header. Null for the best header, and for headers that are not on
  // the way.
  const HeldHeader* next = nullptr;
  Work work;  // sum from the tree's first root on; to be compared within one tree
  std::uint64_t arrival = 0;  // counts headers
  BodyState body = BodyState::unknown;
  std::uint64_t validated = 0;  // counts valid bodies
  std::size_t signals = 0;  // signalling headers in a row, up to this one; at most HeaderTree::median_span

  [[nodiscard]] Height height() const { return header.height; }
  [[nodiscard]] bool is_on_the_way() const { return parent == nullptr || parent->next == this; }
};

// Makes the fork choice: says whether a block leads instead of the one that led before it came. Equal work is not
// enough: the first to arrive stays.
[[nodiscard]] inline bool takes_the_lead(const Work& block, const Work& leading) { return block > leading; }

class HeaderTree {
 public:
  static constexpr std::size_t median_span = 11;
  static constexpr std::uint64_t most_ahead = 120'000;  // ms by which a header's time may be ahead of the clock
  static constexpr std::size_t most_headers = 100'000;  // ten weeks at 60 s without an anchor; 450 bytes each

  // Takes the root, whose body counts as valid, and the ten headers below it, or as many as there are, lowest first.
  // For a new chain `recent` is the genesis block only. REQUIRES: the parameters were checked.
  HeaderTree(const MedParameters& parameters, const MblockHeader& genesis, std::span<const MblockHeader> recent);
  HeaderTree(const MedParameters& parameters, const MblockHeader& genesis) : HeaderTree(parameters, genesis, {&genesis, 1}) {}
  // A tree is not copied: a copy's headers would have the other tree's as parents. In a moved tree headers stay where
  // they are.
  HeaderTree(const HeaderTree&) = delete;
  HeaderTree& operator=(const HeaderTree&) = delete;
  HeaderTree(HeaderTree&&) = default;
  HeaderTree& operator=(HeaderTree&&) = default;
  ~HeaderTree() = default;

  // A held header stays where it is until move_root(), or until add() drops it for a heavier one because the tree is
  // full.
  [[nodiscard]] const HeldHeader& root() const { return *root_; }
  [[nodiscard]] const HeldHeader* find(const MblockHash& hash) const;
  [[nodiscard]] std::size_t size() const { return by_arrival_.size(); }

  // Checks a header and keeps it. Errors that are the sender's fault: Reject::mblock_version, mblock_invalid_ancestor,
  // mblock_height, mblock_target, mblock_work, mblock_time (not above median_time() of the parent, or before the
  // parent's time although it names the same Sblock), mblock_sblock_order (the Sblock that it names is below its
  // parent's, or another of that height). Errors that are nobody's fault: mblock_known, mblock_below_root,
  // mblock_parent (ask for the headers up to it), mblock_time_future (to be tried again), mblock_full.
  [[nodiscard]] Checked<const HeldHeader*> add(const MblockHeader& header, Time now);

  // Return what a block above this one needs: its target, and the time that it has to be above, which is the median of
  // this block's and the ten before it. Unless it names a newer Sblock, the block's time is not before this one's
  // either.
  [[nodiscard]] Bytes32 target_above(const HeldHeader& parent) const;
  [[nodiscard]] Time median_time(const HeldHeader& parent) const;

  // Marks a body as valid. REQUIRES: the block is held, and its parent's body is valid or the parent is the root
  // (CHECK).
  void set_body_valid(const MblockHash& hash);
  // Marks a block and all above it as invalid. REQUIRES: the block is held, is not the root, and its body is not valid
  // (CHECK).
  void set_invalid(const MblockHash& hash);

  // Returns the header with most work; of several, the first to arrive. Some bodies on the way to it may not have been
  // looked at.
  [[nodiscard]] const HeldHeader& best_header() const { return *best_header_; }
  // Returns the block with most work among those whose bodies are all valid from the root on; of several, the one whose
  // body was first, since a header without a body is no claim. Returns the root if there is no such block.
  [[nodiscard]] const HeldHeader& best_block() const { return *best_block_; }

  // Returns the blocks above the root whose bodies are valid, in the order in which that was found.
  [[nodiscard]] std::vector<const HeldHeader*> valid_bodies() const;
  // Returns the blocks whose bodies were not looked at: first those heavier than the best block, then the others, each
  // by arrival.
  [[nodiscard]] std::vector<const HeldHeader*> unknown_bodies() const;

  // Path has the blocks that the way from one to the other leaves, highest first, and those that it enters, lowest
  // first.
  struct Path {
    std::vector<const HeldHeader*> leave;
    std::vector<const HeldHeader*> enter;
  };
  [[nodiscard]] static Path path(const HeldHeader& from, const HeldHeader& to);

  // Returns hashes from this header down: ten one by one, then in steps that double. The last is the root's.
  [[nodiscard]] std::vector<MblockHash> locator(const HeldHeader& from) const;
  [[nodiscard]] std::vector<MblockHash> locator() const { return locator(*best_header_); }
  // Answers a locator with up to `most` headers of the branch of best_block(), lowest first, from where that branch
  // leaves the first held block of the locator. Returns nothing if none of these blocks is held: the archive has to
  // answer. Returns nothing either if the last one, which is the asker's root, is not on that branch: to the asker all
  // of it would be below the anchor.
  [[nodiscard]] std::optional<std::vector<MblockHeader>> headers_after(std::span<const MblockHash> locator, std::size_t most) const;

  // Makes a block the new anchor. All that does not grow on it goes, even if it is heavier. Returns the headers above
  // the old root up to the new one, lowest first, to be archived. REQUIRES: the block is held and not invalid (CHECK).
  std::vector<MblockHeader> move_root(const MblockHash& hash);

 private:
  [[nodiscard]] Checked<void> check(const HeldHeader& parent, const MblockHeader& header, const MblockHash& hash, Time now) const;
  [[nodiscard]] bool has_room_for(const HeldHeader& parent, const Work& work);
  void choose_again();
  void lead_to(const HeldHeader& best_header);

  MedParameters parameters_;
  MblockHeader genesis_;
  std::vector<Time> below_;  // times of the last blocks below the root, lowest first
  std::map<MblockHash, HeldHeader> headers_;
  std::vector<HeldHeader*> by_arrival_;  // a parent stands before its children
  std::map<std::uint64_t, const HeldHeader*> unknown_bodies_;  // by arrival
  const HeldHeader* root_ = nullptr;
  const HeldHeader* best_header_ = nullptr;
  const HeldHeader* best_block_ = nullptr;
  std::uint64_t arrived_ = 0;
  std::uint64_t validated_ = 0;
};

}  // namespace caduceus::med
