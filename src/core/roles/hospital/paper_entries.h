// Keeps which patients are enrolled on paper, so that nobody has their keys, and carries out the order that enrols them
// (docs/protocol.md §4, "On paper").
#pragma once

#include "core/roles/hospital/hospital_endings.h"
#include "core/roles/hospital/orders.h"
#include "core/roles/hospital/retired_names.h"

namespace caduceus::roles {

// Returns nothing for a patient who is not on paper.
[[nodiscard]] std::optional<PaperState> paper_state_of(const WriteSet& step, const Identity& patient);
void set_paper_state(WriteSet& step, const Identity& patient, std::optional<PaperState> state, Time since = {});
// Also confirms the page's cards whose keyslot is final. One that has waited for less than an hour is reported as `has_card`.
[[nodiscard]] PaperPage list_paper_patients(WriteSet& step, const ListPaperPatients& request, const HasKeyslot& has_keyslot, Time now);

// Queues the ending if these keys, which are being linked, are on paper.
void journal_paper_entry(WriteSet& step, const Identity& patient, Time now);
// Repeats that ending. Tables that lack the enrolment list the person's earlier entry as needing a card, or else a lost one.
void restore_paper_entry(WriteSet& step, const PaperEnrolled& ending, Time now);
void forget_lost_paper_entry(WriteSet& step, const Identity& patient);

// Checks that an attempt could begin, and changes nothing. Errors: as begin_paper_attempt().
[[nodiscard]] Checked<NumberChange> check_paper_order(const WriteSet& step, const OrderContext& context, EnrolOnPaper change);
// Keeps a code that gives the person's entry and records to new keys, and ends the earlier attempt.
// Errors: Reject::token_identity, patient_unregistered, patient_name, readmission.
[[nodiscard]] Checked<NumberChange> begin_paper_attempt(WriteSet& step, const OrderContext& context, EnrolOnPaper& change,
                                                        const BeginPaperAttempt& request);
// Keys that have linked keep the entry.
void end_paper_attempt(WriteSet& step, const EnrolOnPaper& change, Time now);
// Returns the state that an open order has reached by what else has happened to the person.
[[nodiscard]] OrderState progress_of_paper_order(const WriteSet& step, const Order& order);

}  // namespace caduceus::roles
