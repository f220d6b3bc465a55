// Runs a holder's two rounds of a comparison at its records port (docs/protocol.md §13, "Over the records port"):
//
//   loop: the checks of §7  →  worker: signatures  →  disk: attempt and log entry  →  worker: Blinding
//   loop: the session, once  →  worker: OpeningPart
//
// A session is in memory only. After a restart the doctor begins another attempt.
#pragma once

#include "host/records/record_letters.h"
#include "host/records/record_slots.h"

namespace caduceus {

class RecordComparisons {
 public:
  // No total is shared, or the doctors of one hospital could use it up (R21).
  static constexpr std::size_t most_of_hospital = 16;
  static constexpr std::size_t most_of_doctor = 4;
  static constexpr std::chrono::minutes session_life{2};

  RecordComparisons(RecordContext& context, RecordSlots& slots, RecordLetters& letters)
      : context_(context), slots_(slots), letters_(letters) {}

  void on(const RecordCall& call, roles::BeginComparison begin);
  void on(const RecordCall& call, roles::FinishComparison finish);

 private:
  // Attempt is a first round on its way.
  struct Attempt {
    roles::BeginComparison begin;
    EmergencyView view{};
    std::shared_ptr<const roles::HeldShares> shares{};
    std::shared_ptr<KeptSlot> slot{};
  };
  // Waiting is a session between the rounds.
  struct Waiting {
    std::uint64_t number = 0;  // counts this holder's sessions
    Licence licence;
    Time committed;
    threshold::ComparisonSession session;
    threshold::Blindings quorum{};  // as far as they have come
  };

  [[nodiscard]] Checked<void> check(const Identity& caller, Attempt& attempt);
  void count(const RecordCall& call, const std::shared_ptr<Attempt>& attempt);
  void blind(const RecordCall& call, const std::shared_ptr<Attempt>& attempt, std::uint16_t attempts_before);
  void wait(const RecordCall& call, const Attempt& attempt, threshold::ComparisonSession session);
  // Errors: Reject::hospital_busy.
  [[nodiscard]] Checked<void> check_room(const EmergencyRequest& request) const;

  RecordContext& context_;
  RecordSlots& slots_;
  RecordLetters& letters_;
  std::map<TransactionHash, Waiting> sessions_;  // by htxU
  std::uint64_t last_session_ = 0;
};

}  // namespace caduceus
