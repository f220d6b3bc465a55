// Decides on emergency requests at the hospital that is asked (docs/protocol.md §7): as hospital_sharing.h, with SUP's
// word in place of the patient's. An opening gives out her keyslot, and is counted (R21); a reading proves by tokens
// that her index was opened (R20).
//
// With a keyslot of version 3 a holder decides in its tables whether a doctor may compare a scan, and notes that he
// does (§13, "Over the records port"). However many attempts a tx_ur takes here, it is one opening: it has one entry in
// the access log, and counts once for R21.
#pragma once

#include "core/roles/access_log.h"
#include "core/roles/emergency/vault_slots.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/messages/emergency.h"
#include "core/roles/storage/long_value.h"

namespace caduceus::roles {

// §10, R21: openings a day at the hospital that is asked. The first two count guesses at a finger or a scan. A card has 80 bits, which
// nobody can guess, so it counts only for the doctor, and apart from fingers.
constexpr std::uint32_t most_openings_of_backer = 3;  // of one patient's index, by one backing hospital
constexpr std::uint32_t most_openings_of_doctor = 10;  // of all patients'
constexpr std::uint32_t most_card_openings_of_doctor = 50;

// Names a count of openings: those of a doctor, or those that a hospital backed of one patient's index.
struct OpeningsKey {
  std::uint64_t day = 0;  // since 1970
  Identity by;
  std::optional<Identity> patient;  // none: of all

  static auto fields(auto& self, auto visit) { return visit(self.day, self.by, self.patient); }
};

inline constexpr Table<OpeningsKey, std::uint32_t> openings{hospital_table::openings};
inline constexpr Table<Identity, RetireTokens> retired_tokens{hospital_table::retired_tokens};  // by patient, her newest word

struct EmergencyRead {
  EmergencyMemory memory;
  std::optional<Keyslot> keyslot;  // of an opening
  RecordsAsked records;  // of a reading, in the request's order
  TokenForms forms;  // whoever asks MED adds the keyslots
  std::optional<SecretKey> handed{};  // likewise: handed_token()
  std::optional<Secret<Scalar>> list_factor{};  // likewise: that of τ_A, for the list mark
};
// Reads what the request needs, after check_committed(): who has no committed tx_ur learns nothing of the patient (R22).
// A record that was withdrawn counts as erased, and one that an emergency does not cover as unknown.
// Errors: those of check_committed(), emergency_barred, keyslot_unknown, keyslot_version (her slot is opened by §13), emergency_limit, and those of
// check_any_is_here().
[[nodiscard]] Checked<EmergencyRead> prepare_emergency(const WriteSet& step, const Identity& self, const EmergencyRequest& request,
                                                       const EmergencyView& view);
// Returns τ_j of the records of a reading, in their order, none for a record that is not here any more. Errors: emergency_marks.
[[nodiscard]] Checked<std::vector<std::optional<SecretKey>>> find_tokens(const EmergencyRead& read, const CommittedEmergency& committed);
// Does what record_sharing() does. Errors: emergency_limit when others opened indexes since prepare_emergency().
[[nodiscard]] Checked<std::optional<LogEntry>> record_emergency(WriteSet& step, const EmergencyRequest& request,
                                                                const EmergencyMemory& before, const EmergencyMemory& to_persist, Time now);

// Logs the unlock request of a patient who need not be linked here, unless the log has it, and tells the patient if the hospital can.
// REQUIRES: the request was verified.
void log_unlock(WriteSet& step, const EmergencyRequest& request, Time now);

// Takes no tokens of this patient any more that are bound to no keyslot (R20). REQUIRES: her signature was verified.
void retire_tokens(WriteSet& step, const RetireTokens& retirement);

// AwaitedSlot is a slot that takes the place of all older ones once MED names no other.
struct AwaitedSlot {
  Identity account;  // the patient's on MED
  Bytes32 hash{};
  static auto fields(auto& self, auto visit) { return visit(self.account, self.hash); }
};

// The rules need nothing of a slot but its hash, which is in its key.
struct SlotSummary {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
  static SlotSummary of(const EncodedSlot& /*slot*/) { return {}; }
  static bool should_move(const EncodedSlot& slot) { return slot.value.size() >= least_long_value; }
};
using StoredSlot = LongValue<EncodedSlot, SlotSummary>;

// Of one patient a hospital keeps the keyslots of version 3 that MED or the kept calls (kept_calls.h) name, and the newest
// one.
// Tables 105 to 107, all by patient.
// With H(slot); each was verified.
inline constexpr Table<std::pair<Identity, Bytes32>, StoredSlot> matching_slots{hospital_table::matching_slots};
inline constexpr Table<Identity, Card> slot_cards{hospital_table::slot_cards};  // where she is told of an opening
inline constexpr Table<Identity, AwaitedSlot> awaited_slots{hospital_table::awaited_slots};

// Lists the hashes of the patient's slots.
[[nodiscard]] std::vector<Bytes32> matching_slots_of(const WriteSet& step, const Identity& patient);

// Removes all that an emergency card or a finger could open.
void erase_keyslots(WriteSet& step, const Identity& patient);

enum class SlotSource : std::uint8_t { patient, doctor };
// Keeps a slot. `named` are the slots that MED names under her account. What a doctor brings does not displace what she
// has left. REQUIRES: the slot was verified. Errors: Reject::keyslot_other if a doctor brings one that MED does not name.
[[nodiscard]] Checked<void> keep_slot(WriteSet& step, const Identity& patient, const Identity& account, const EncodedSlot& slot,
                                      std::span<const Bytes32> named, SlotSource source);
// Removes her older slots of every version, if MED names the awaited one alone.
void settle_slots(WriteSet& step, const Identity& patient, const AwaitedSlot& awaited, std::span<const Bytes32> named);

// Checks that SUP has committed this request as an opening, and that the holder may take part today. Nothing of the
// patient is looked at before (R22). Errors: Reject::emergency_kind, emergency_barred, emergency_limit; as check_committed().
[[nodiscard]] Checked<void> check_opening(const WriteSet& step, const Identity& self, const EmergencyRequest& request,
                                          const EmergencyView& view);
// Verifies the signatures of licence and request. Errors: as verify_licence(), and as verify() of a request.
[[nodiscard]] Checked<void> verify_opening(const G1& ppub, const EmergencyRequest& request, const EmergencyView& view);

// Checks that the guess is the committed one, at a slot that lies here and that MED names. `named` are MED's slots of
// the patient. REQUIRES: check_opening() has passed.
// Errors: Reject::emergency_other_request, card_cancelled, emergency_parties, custody_round, keyslot_unknown, keyslot_other, emergency_used.
[[nodiscard]] Checked<void> check_guess(const WriteSet& step, const BeginComparison& begin, const threshold::SharedSecret& vault,
                                        std::span<const Bytes32> named);

struct CountedAttempt {
  std::uint16_t before = 0;  // attempts under this tx_ur
  std::optional<LogEntry> entry;  // of the first one
};
// Counts an attempt. The step is to be durable before the blinding is computed.
// Errors: Reject::emergency_limit when others opened indexes since check_opening().
[[nodiscard]] Checked<CountedAttempt> count_attempt(WriteSet& step, const EmergencyRequest& request, Time now);

}  // namespace caduceus::roles
