// Compares the excerpts of all linked patients with their files and with MED, in the background (docs/protocol.md §7, "Excerpts"). That
// also makes the first excerpts after an upgrade. The order is random, because holders know every patient's identity and see when each
// address changes.
#pragma once

#include <map>

#include "host/hospital/emergency/excerpt_updates.h"

namespace caduceus {

class ExcerptComparison {
 public:
  // One pass over the links finds the next `most_at_once` patients, which bounds the memory. REQUIRES: both outlive it.
  ExcerptComparison(RecordContext& context, ExcerptUpdates& updates, std::size_t most_at_once = 1U << 16U)
      : context_(context), updates_(updates), most_at_once_(most_at_once) {}

  // Begins from the start, also if a comparison is under way.
  void begin();
  // Estimates how many patients are left. It is 0 only when no comparison is under way.
  [[nodiscard]] std::uint64_t left() const;

 private:
  void scan(std::uint64_t run, const Bytes& from);
  void compare_next(std::uint64_t run);

  RecordContext& context_;
  ExcerptUpdates& updates_;
  std::size_t most_at_once_;
  std::uint64_t run_ = 0;  // counts the comparisons, so that the steps of an abandoned one end
  bool is_running_ = false;
  SecretKey order_;  // a patient's turn is a MAC under this key
  std::optional<Bytes32> last_turn_;
  std::map<Bytes32, Identity> next_;  // by turn
  bool has_more_ = false;  // than `next_`
  std::uint64_t compared_ = 0;
};

}  // namespace caduceus
