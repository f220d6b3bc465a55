// Declares a holder's keyslots, and the comparisons on them (docs/protocol.md §13, "Over the records port").
#pragma once

#include <mutex>

#include "core/roles/emergency/vault_slots.h"
#include "core/roles/hospital/members/hospital_shares.h"
#include "host/hospital/mail/record_letters.h"
#include "host/hospital/state/daily_budget.h"
#include "host/hospital/state/endings.h"
#include "host/hospital/state/record_context.h"

namespace caduceus {

// KeptSlot is a slot of the tables, which is decoded when it is first needed.
class KeptSlot {
 public:
  KeptSlot(Identity patient, roles::EncodedSlot encoded) : patient_(std::move(patient)), encoded_(std::move(encoded)) {}
  [[nodiscard]] const roles::EncodedSlot& encoded() const { return encoded_; }
  // Any worker may call it. Errors: as threshold::check_has().
  [[nodiscard]] Checked<const threshold::LoadedSlot*> loaded(const threshold::LockName& lock);

 private:
  Identity patient_;
  roles::EncodedSlot encoded_;
  std::mutex mutex_;
  std::map<threshold::LockName, threshold::LoadedSlot> loaded_;
};

// Keeps keyslots of version 3 at a hospital's records port, and gives them out (docs/protocol.md §13, "Over the records
// port"). A slot is verified once, when it comes.
class RecordSlots {
 public:
  // These count for each caller in a day (§10).
  static constexpr std::uint64_t most_given = 50;  // different slots
  static constexpr std::uint64_t most_fetches = 100;  // of one slot, which is more than a doctor can unlock in a day
  static constexpr std::uint64_t most_verified = 10;

  RecordSlots(RecordContext& context, RecordEndings& endings) : context_(context), endings_(endings) {}

  void on(RecordCall call, const roles::StoreKeyslot& request);
  // Ends for a patient that tokens count which are bound to no keyslot (R20).
  void on(RecordCall call, const roles::RetireTokens& retirement);
  void on(const RecordCall& call, roles::KeepSlot keep);
  void on(const RecordCall& call, const roles::SetChoices& set);
  void on(const RecordCall& call, const roles::SetBars& set);
  void on(const RecordCall& call, roles::BringSlot bring);
  void on(const RecordCall& call, const roles::AskSlot& ask);
  // Removes older slots as MED comes to name the new ones, for as long as any is awaited.
  void watch();

  // Returns the slots that MED names for a patient whose slot lies here.
  [[nodiscard]] std::vector<Bytes32> named(const Identity& patient);
  // Finds a slot. The ones that were used last stay decoded.
  // Errors: Reject::keyslot_unknown; hospital_busy if the blob store does not give it within the patience.
  using Found = Checked<std::shared_ptr<KeptSlot>>;
  void find(const Identity& patient, const Bytes32& slot, std::chrono::seconds patience, const std::function<void(const Found&)>& then);

 private:
  // Arrival is a slot on its way into the tables.
  struct Arrival {
    Identity patient;
    std::optional<roles::Card> card;         // if she herself leaves it
    std::optional<roles::EncodedSlot> slot;  // unless it lies here already
    std::function<Checked<void>()> verify;   // the sender's signatures, on a worker
    Identity account{};
    std::optional<roles::EmergencyChoices> choices{};  // in the place of a slot
    bool is_verified = false;  // a doctor brings the slot that the tables refer to
    std::optional<roles::Bars> bars{};  // in the place of a slot
  };

  std::shared_ptr<KeptSlot> remember(const Identity& patient, const Bytes32& slot, roles::EncodedSlot encoded);
  void give(const RecordCall& call, const Bytes32& slot_hash, const Found& slot, bool is_doctor);
  void take(const RecordCall& call, const std::shared_ptr<Arrival>& arrival);
  void check(const RecordCall& call, const std::shared_ptr<Arrival>& arrival);
  void store(const RecordCall& call, const Arrival& arrival);
  void store_bars(const RecordCall& call, const roles::Bars& told);
  // Returns the key of who licensed a doctor that asks for a slot, and nothing for the patient herself.
  [[nodiscard]] Checked<std::optional<VerificationKey>> check_asker(const Identity& caller, const roles::AskSlot& ask);

  static constexpr std::size_t most_callers = 65'536;  // whose use of a day is remembered
  static constexpr std::size_t most_decoded = 8;

  RecordContext& context_;
  RecordEndings& endings_;
  DailyBudget given_{most_given, most_callers};
  DailyBudget fetches_{most_fetches, most_callers};
  DailyBudget verified_{most_verified, most_callers};
  std::deque<std::pair<Bytes32, std::shared_ptr<KeptSlot>>> decoded_;  // the oldest first
  Bytes watched_;                                                      // patients before this place were looked at
  bool is_watching_ = false;
};

// Runs a holder's two rounds of a comparison at its records port (docs/protocol.md §13, "Over the records port"):
//
//   loop: the checks of §7  →  worker: signatures  →  disk: attempt and log entry  →  worker: Blinding
//   loop: the session, once  →  worker: OpeningPart
//
// A session is in memory only. After a restart the doctor begins another attempt.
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
    std::optional<Identity> card_ended_by{};  // the hospital, if that is why the attempt is refused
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
  void load(const RecordCall& call, const std::shared_ptr<Attempt>& attempt);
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
