// Holds a hospital's rules for standing for its own doctors in an emergency, before a request and after it.
//
// Before, it asks for a PIN that opens a key of the doctor's, whose signature confirms each request, and takes no more
// than so many unlocks a day (docs/protocol.md R23).
//
// Afterwards it keeps disputes of the requests that it backed (§7). SUP has the hash of a dispute's words and of its
// answer's; the words themselves go between patient and hospital.
#pragma once

#include <functional>

#include "core/chain/sup_transaction.h"
#include "core/crypto/multi_signature.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/audit.h"
#include "core/roles/storage/tables.h"
#include "core/sup/state/state_entries.h"

namespace caduceus::roles {

constexpr std::uint32_t most_backings_a_day = 50;  // of a doctor
constexpr std::uint32_t alarming_backings = 10;  // of a doctor, a day: the operator is told
constexpr std::uint32_t reads_of_unlock = 255;  // of up to 256 records each

// What a hospital keeps of a doctor of its own.
struct DoctorBackings {
  std::optional<G2> key;  // The public half of the key that his PIN opens.
  std::uint64_t day = 0;  // The day since 1970 on which the hospital last stood for him.
  std::uint32_t backings = 0;  // How many unlocks it counted on that day.

  static auto fields(auto& self, auto visit) { return visit(self.key, self.day, self.backings); }
};

// Table 35: a doctor's entry under his identity. Under 0, which no identity begins with, stands whether emergencies
// have to be confirmed.
inline constexpr Table<Identity, DoctorBackings> doctor_backings{hospital_table::doctor_backings};
inline constexpr Table<Byte, bool> confirmation_rule{hospital_table::confirmation_rule};

// Says whether the hospital backs unconfirmed emergencies. One that was never told does.
void require_confirmations(WriteSet& step, bool are_required);
[[nodiscard]] bool are_confirmations_required(const WriteSet& step);

// The key of a doctor who has chosen a PIN.
[[nodiscard]] std::optional<G2> pin_key_of(const WriteSet& step, const Identity& doctor);
// Keeps the key of a doctor who has none, until reset_pin_key(). The caller has verified that the doctor possesses it.
// Errors: Reject::pin_taken, if he has another one.
[[nodiscard]] Checked<void> keep_pin_key(WriteSet& step, const Identity& doctor, const G2& key);
// Lets the doctor choose a PIN anew. His count of the day stays.
void reset_pin_key(WriteSet& step, const Identity& doctor);

// Judges a doctor's confirmation of a request by the key that he has here. Takes as long as two pairings.
// Errors: Reject::backing_unconfirmed, if it was not made with that key, or is missing where one is required.
[[nodiscard]] Checked<void> check_confirmation(const std::optional<G2>& key, bool is_required, const TransactionHash& htxu,
                                               const std::optional<G1>& confirmation);

// Counts a request that the hospital is about to sign. A read beyond the allowance counts as another unlock. Returns the
// unlock's number of the day, or 0 for a read within the allowance. Errors: Reject::backing_limit.
[[nodiscard]] Checked<std::uint32_t> count_backing(WriteSet& step, const Identity& doctor, EmergencyKind kind, Time now);

// Only the storing hospital sees a read's patient. It bounds each case, and the cases of a doctor who reads with kept tokens.
constexpr std::uint32_t most_reads_of_case = 1024;  // of one doctor and patient, a day
// Errors: Reject::emergency_limit beyond that, or beyond most_backings_a_day patients.
[[nodiscard]] Checked<void> count_read(WriteSet& step, const Identity& doctor, const Identity& patient, Time now);
[[nodiscard]] std::uint32_t count_patients_read(const WriteSet& step, const Identity& doctor, Time now);

inline constexpr Table<TransactionHash, DisputedRecords> disputed_records{hospital_table::disputed_records};

// Keeps a patient's words; the same ones again change nothing. `dispute` and `emergency` are as SUP has them, `account` is the account on MED
// of the patient that the words name.
// Errors: Reject::request_unknown, if SUP has no such dispute of a request that this hospital backed; caller_other, if the dispute is another
// account's; delivery_records, if SUP has the hash of other words.
[[nodiscard]] Checked<void> take_dispute(WriteSet& step, const Identity& hospital, const DisputeWords& said,
                                         const std::optional<sup::DisputeRecord>& dispute,
                                         const std::optional<sup::EmergencyRecord>& emergency, const Identity& account);
// Keeps which records a dispute is about, as the patient calls them. What she says later counts.
// Errors: Reject::request_unknown, if her words have not come; caller_other, if the dispute is another patient's.
[[nodiscard]] Checked<void> take_disputed_records(WriteSet& step, const Identity& patient, const DisputedRecords& records);

// Keeps the answer, which is final from then on, and returns what goes to SUP. The same words again are a repeat.
// Errors: Reject::request_unknown; dispute_answered, if the dispute has an answer in other words.
[[nodiscard]] Checked<DisputeAnswerTerms> answer_dispute(WriteSet& step, const Identity& hospital, const AnswerDispute& answer, Time now);
// Returns what goes to SUP for each answer that is kept, and that dispute_answered() has not seen yet.
[[nodiscard]] std::vector<DisputeAnswerTerms> unconfirmed_answers(const WriteSet& step, const Identity& hospital, Time now);
// Sends the patient the answer's words, once SUP has its hash. Keys that were replaced get nothing: their successor asks for the answer.
void dispute_answered(WriteSet& step, const TransactionHash& dispute);

// Lists the unanswered disputes of releases that kept no such list. It is a migration, which takes and returns a cursor.
[[nodiscard]] Bytes index_open_disputes(WriteSet& step, const Bytes& from);
// Lists the disputes of earlier releases under their patients. It is a migration, too.
[[nodiscard]] Bytes index_disputes_by_patient(WriteSet& step, const Bytes& from);

[[nodiscard]] std::vector<OpenDispute> disputes_of(const WriteSet& step);
// Returns the disputes with what each is about. `emergency_of` reads a request on SUP. Titles of records are left out where all of them would
// be more than `most` bytes, which a frame has room for.
// While SUP does not have all requests here, the contexts are left out.
using EmergencyLookup = std::function<std::optional<sup::EmergencyRecord>(const TransactionHash& htxu)>;
[[nodiscard]] DisputeList disputes_in_context(const WriteSet& step, const EmergencyLookup& emergency_of, std::size_t most = 512U << 10U);

}  // namespace caduceus::roles
