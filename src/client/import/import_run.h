// Holds what the importers of resources and of documents share, and sends their items in batches.
#pragma once

#include "client/import/import_journal.h"
#include "client/import/import_target.h"

namespace caduceus::importing {

struct Run {
  std::filesystem::path root;  // files are named relative to it
  std::filesystem::path scratch;
  Target& target;
  Tally& tally;
  Journal journal;
  Spool lists;  // has many items for each key
  Spool index;  // has few items for each key
  std::uint64_t queued = 0;  // items in `lists` that are to be sent
  std::uint64_t dequeued = 0;

  [[nodiscard]] Result<void> count_patient(const std::string& identity) {
    TRY(const bool is_new, index.mark("member " + identity));
    if (is_new) ++tally.totals.patients;
    return {};
  }
};

// Collects the inputs of one call of Intake. They come in parts, which the journal knows by their digests.
template <class Input>
class Batch {
 public:
  static constexpr std::size_t full_bytes = std::size_t{2} << 20;
  static constexpr std::size_t full_inputs = 1000;

  explicit Batch(Run& run) : run_(run) {}

  // An input with an empty `where` has been counted before.
  void add(Input input, std::string where, std::size_t bytes) {
    inputs_.push_back(std::move(input));
    places_.push_back(std::move(where));
    bytes_ += bytes;
  }
  void end_part(const Bytes32& digest) { parts_.emplace_back(inputs_.size(), digest); }
  [[nodiscard]] bool is_full() const { return bytes_ >= full_bytes || inputs_.size() >= full_inputs; }

  // Journals only the parts that the node has whole, so that a resumed import reports the others again.
  [[nodiscard]] Result<void> send() {
    if (inputs_.empty()) return {};
    TRY(const auto outcomes, run_.target.take(std::span<const Input>(inputs_)));
    std::size_t i = 0;
    for (const auto& [end, digest] : parts_) {
      bool is_whole = true;
      for (; i < end; ++i) {
        if (!places_[i].empty()) run_.tally.count(outcomes[i], places_[i]);
        is_whole = is_whole && outcomes[i].status <= IntakeOutcome::Status::repeat;
      }
      if (is_whole) TRY_VOID(run_.journal.add(digest));
    }
    const std::uint64_t percent = 100 * run_.dequeued / std::max(run_.queued, std::uint64_t{1});
    run_.tally.tell(Phrase::bulk_storing, {std::to_string(percent), std::to_string(run_.tally.totals.records)});
    inputs_.clear();
    places_.clear();
    parts_.clear();
    bytes_ = 0;
    return {};
  }

 private:
  Run& run_;
  std::vector<Input> inputs_;
  std::vector<std::string> places_;
  std::vector<std::pair<std::size_t, Bytes32>> parts_;  // each one's end among the inputs, and its digest
  std::size_t bytes_ = 0;
};

}  // namespace caduceus::importing
