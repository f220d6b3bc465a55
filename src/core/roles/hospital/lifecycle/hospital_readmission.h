// Re-admits a patient who stands at the hospital's desk without her keys, or with an old copy of them
// (docs/protocol.md §4, "Re-admission"): the clerk's order lets one first visit take the place of the pinned one, and with
// that visit all her records here are hers anew, under new places.
//
//   check_readmission(), order_readmission()     the clerk's order, and a notice to her as she was before
//   is_next_meeting(), take_meeting()            her Hello: the pinned agreement stays until she confirms the new one
//   visits_to_confirm(), records_to_move()       her Confirm: what it may be for, and which records come with it
//   new_factors(), keep_visit()                  one step for all of it, so that no crash leaves half
#pragma once

#include <span>

#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/state/patient_rows.h"
#include "core/roles/messages/lifecycle.h"
#include "core/roles/messages/mail.h"

namespace caduceus::roles {

// Table 97 says by a patient's new name whose records she wants: nobody can push his own into her chart.
inline constexpr Table<Identity, Identity> wanted_records{hospital_table::wanted_records};

// Errors: Reject::readmission, if either name is no patient's, or the one of before has never been here; name_replaced, if a name is to
// stay whose records have moved to another.
[[nodiscard]] Checked<void> check_readmission(const WriteSet& step, const Readmit& order);
// Checks an order that the patient gives herself, as who she was. A thief could give it, too: so it yields to the desk's,
// is given once, and never for a name that was replaced itself. Errors: Reject::readmission.
[[nodiscard]] Checked<void> check_own_order(const WriteSet& step, const Readmit& order, Time now);
// Says whether this very order waits for her visit already: a clerk's program may ask twice.
[[nodiscard]] bool is_ordered(const WriteSet& step, const Readmit& order, Time now);
// Returns what the notice says, in English and Chinese: she reads it in her wallet as a record of the desk's, which MED never has.
[[nodiscard]] std::string readmission_notice(const Identity& hospital, const Readmit& order);
// Keeps the order in place of an earlier one for the same patient, and gives her as she was before the notice, whose bytes are `notice`:
// somebody whose records are given to another learns of it. REQUIRES: check_readmission().
void order_readmission(WriteSet& step, const Identity& hospital, const Readmit& order, const UploadedRecord& notice, Time now);
// Stores a notice as a record of the front desk's, and tells the patient. REQUIRES: the patient is linked.
void give_desk_notice(WriteSet& step, const Identity& hospital, const Identity& patient, std::string_view title,
                      const UploadedRecord& notice, NotificationKind kind, Time now);

// Says whether her wallet is to begin its visit anew, as at a hospital that does not know her.
[[nodiscard]] bool awaits_new_visit(const WriteSet& step, const Identity& patient, Time now);

// Says whether a name was replaced or retired, and the front desk has not ordered that it gets its records back.
[[nodiscard]] bool is_shut_out(const WriteSet& step, const Identity& patient, Time now);

// Does what is_first_meeting() does, but takes the Hello of a re-admitted patient although another one is pinned.
// Errors: Reject::name_replaced, and as is_first_meeting().
[[nodiscard]] Checked<bool> is_next_meeting(const WriteSet& step, const Meet& meet, Time now);
// Does what meet() does. Errors: Reject::agreement_pinned, if the order ended while `fresh` was computed.
[[nodiscard]] Checked<Reply> take_meeting(WriteSet& step, const Meet& meet, std::optional<Responder> fresh);

// Returns the visits that her Confirm may be for, the newest first. Errors: Reject::visit_unknown.
[[nodiscard]] Checked<std::vector<Visit>> visits_to_confirm(const WriteSet& step, const Identity& patient);
// Returns the records that become hers anew with this visit: all of hers, if it takes another one's place, those of whom she was before,
// and those that came from a hospital which closed.
[[nodiscard]] std::vector<TransactionHash> records_to_move(const WriteSet& step, const Visit& visit, Time now);
// Keeps a confirmed visit. The records get their new places and factors, and she is told of each; grants by the old places end; orders that
// are carried out go. REQUIRES: `factors` are those of `records` from next_batch() on.
// Errors: Reject::hospital_busy, if records_to_move() returns others by now; agreement_pinned, if the order ended meanwhile.
[[nodiscard]] Checked<void> keep_visit(WriteSet& step, const Identity& hospital, Visit visit, std::span<const TransactionHash> records,
                                       std::vector<Secret<Scalar>> factors, Time now);

// Does the same for a patient who has a visit already, and nothing for any other.
void bring_waiting_records(WriteSet& step, const Identity& hospital, const Identity& patient, Time now);

// Ends all that rests on the patient's agreement, until the front desk re-admits the patient.
void end_agreement(WriteSet& step, const Identity& patient);
// Ends a name at once, whether or not it has ever been here. Its records wait for the successor's visit, however long
// that takes. REQUIRES: the two names differ.
void replace_name(WriteSet& step, const Identity& hospital, const Identity& before, const Identity& successor, Time now,
                  bool is_own = false);

}  // namespace caduceus::roles
