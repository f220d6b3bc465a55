// Holds what the importers of resources and of documents share, and sends their items in batches.
#pragma once

#include "client/import/batch_queue.h"
#include "client/import/import_journal.h"
#include "client/import/import_target.h"
#include "client/import/resent_care.h"

namespace caduceus::importing {

struct Run {
  std::filesystem::path root;  // files are named relative to it
  std::filesystem::path scratch;
  Target& target;
  Tally& tally;
  Journal journal;
  Spool lists;  // has many items for each key
  Spool index;  // has few items for each key
  BatchQueue queue;
  std::string charset;  // of text that is not UTF-8 and declares none
  ResentCare care;
  std::uint64_t queued = 0;  // items in `lists` that are to be sent
  std::uint64_t dequeued = 0;

  [[nodiscard]] Result<void> count_patient(const std::string& identity) {
    TRY(const bool is_new, index.mark("member " + identity));
    if (is_new) ++tally.totals.patients;
    return {};
  }
};

// Collects the inputs of one call of Intake. They come in parts, which are each about one patient, and which the journal knows by
// their digests.
template <class Input>
class Batch {
 public:
  static constexpr std::size_t full_bytes = std::size_t{2} << 20;
  static constexpr std::size_t full_inputs = 1000;

  explicit Batch(Run& run) : run_(run) {}

  // `member` is empty if only the node can tell. A batch that continues a patient gets no other patient, who would have to wait with it.
  [[nodiscard]] Result<void> begin_part(const std::string& member) {
    const bool is_same = std::exchange(last_member_, member) == member;
    if (!is_same && is_continuation_) TRY_VOID(send());
    if (inputs_.empty()) is_continuation_ = is_same;
    keys_.members.insert(member);
    return {};
  }
  // Notes that the part needs a Patient or a shared resource. Returns false if the batch has it already.
  [[nodiscard]] bool share(std::uint64_t serial) { return serials_.insert(serial).second; }
  // Notes that the part changes or reads what the node has under a name.
  void touch(const std::string& name, bool changes) { (changes ? keys_.changed : keys_.read).insert(std::hash<std::string>()(name)); }
  // An input with an empty `where` has been counted before.
  void add(Input input, std::string where, std::size_t bytes) {
    inputs_.push_back(std::move(input));
    receipt_.places.push_back(std::move(where));
    bytes_ += bytes;
  }
  void end_part(const Bytes32& digest) { receipt_.parts.push_back({inputs_.size(), digest, last_member_.value_or("")}); }
  [[nodiscard]] bool is_full() const { return bytes_ >= full_bytes || inputs_.size() >= full_inputs; }

  // Passes the batch to the queue. The node has it after BatchQueue::finish().
  [[nodiscard]] Result<void> send() {
    if (inputs_.empty()) return {};
    bytes_ = 0;
    serials_.clear();
    receipt_.percent = 100 * run_.dequeued / std::max(run_.queued, std::uint64_t{1});
    auto job = [&run = run_, inputs = std::exchange(inputs_, {}), receipt = std::exchange(receipt_, {})]() -> Result<BatchQueue::Count> {
      TRY(auto outcomes, run.target.take(std::span<const Input>(inputs)));
      return BatchQueue::Count([&run, receipt, answered = std::move(outcomes)] { return receipt.count(run, answered); });
    };
    return run_.queue.add(std::exchange(keys_, {}), std::move(job));
  }

 private:
  struct SentPart {
    std::size_t end = 0;  // among the inputs
    Bytes32 digest{};
    std::string member{};
  };
  struct Receipt {
    std::vector<std::string> places{};
    std::vector<SentPart> parts{};
    std::uint64_t percent = 0;

    // Journals only the parts that the node has whole, so that a resumed import reports the others again.
    [[nodiscard]] Result<void> count(Run& run, std::span<const IntakeOutcome> outcomes) const {
      std::size_t i = 0;
      for (const auto& [end, digest, member] : parts) {
        bool is_whole = true;
        for (; i < end; ++i) {
          if (!places[i].empty()) run.tally.count(outcomes[i], places[i]);
          is_whole = is_whole && outcomes[i].status <= IntakeOutcome::Status::repeat;
          if (outcomes[i].status >= IntakeOutcome::Status::unresolved) run.care.add_refusal(member);
        }
        if (is_whole) TRY_VOID(run.journal.add(digest));
      }
      run.tally.totals.records = run.target.records_written();
      run.tally.tell("Storing: {0}% done; new records: {1}"_t, {std::to_string(percent), std::to_string(run.tally.totals.records)});
      return {};
    }
  };

  Run& run_;
  std::vector<Input> inputs_;
  Receipt receipt_;
  BatchKeys keys_;
  std::set<std::uint64_t> serials_;
  std::size_t bytes_ = 0;
  std::optional<std::string> last_member_;
  bool is_continuation_ = false;  // the batch begins with the patient with whom the one before it ends
};

}  // namespace caduceus::importing
