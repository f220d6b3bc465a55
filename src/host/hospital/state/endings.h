// Makes the end of a right, such as a revoked grant, outlast a restore (docs/protocol.md §16). It sends queued endings to the hospital's
// journal on SUP, reads those that the tables lack, and holds back the requests and answers that depend on either.
#pragma once

#include "core/roles/hospital/restore/endings_journal.h"
#include "core/sup/state/seating.h"
#include "host/hospital/state/daily_budget.h"
#include "host/hospital/state/record_context.h"

namespace caduceus {

class RecordEndings {
 public:
  explicit RecordEndings(RecordContext& context);

  void start();

  // Says whether the tables have all that has ended, as far as this node can know.
  [[nodiscard]] bool are_applied();
  // Calls `serve` when they have. Refuses the call as sup_behind if that takes more than a few seconds.
  void when_applied(const RecordCall& call, std::function<void()> serve);
  // Writes a step, and answers once the journal has all that is queued. If that takes too long, the right has ended all the same. A
  // patient is then refused as sup_behind and asks again, and the administrator is refused as not_confirmed. A hospital that can keep no
  // journal yet answers when the step is on disk.
  void acknowledge(const RecordCall& call, const roles::WriteSet& step, roles::RecordResponse response);
  // Does the same, but calls `then` instead of answering.
  void when_journalled(const RecordCall& call, const roles::WriteSet& step, std::function<void()> then);
  // Counts an ending that a patient asks for. Every member stores it for good, so a patient has only so many a day.
  [[nodiscard]] bool has_room_for(const Identity& patient, std::uint64_t endings = 1) {
    return budget_.take(to_string(patient), endings, context_.now());
  }
  // Destroys the keys and blobs of erased records. REQUIRES: they are in bodies_in_doubt, on disk.
  void destroy(const std::vector<Bytes32>& bodies);

 private:
  struct Waiting {
    RecordCall call;
    std::function<bool()> is_ready;
    std::function<void()> then;
    Reject when_late = Reject::sup_behind;
    unsigned ticks = 0;
  };

  static constexpr std::chrono::milliseconds tick{500};
  static constexpr unsigned patience = 16;  // ticks; clients wait for 15 s
  static constexpr std::size_t most_replayed = 256;  // in one turn of the loop
  static constexpr std::uint64_t daily_endings = 256;
  static constexpr std::size_t most_patients = 4096;

  [[nodiscard]] bool has_journal() const;
  void advance();
  void send();

  RecordContext& context_;
  roles::EndingsJournal journal_;
  sup::SeatRules rules_;
  Time started_;
  std::optional<Height> applied_at_;
  std::vector<Waiting> waiting_;
  Bytes word_;  // is sent again as it is, so that SUP takes it once
  std::uint64_t word_after_ = 0;  // so many entries were read when it was made
  unsigned pause_ = 0;  // ticks until it is sent again
  DailyBudget budget_{daily_endings, most_patients};
};

}  // namespace caduceus
