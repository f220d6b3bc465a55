// The patient's mail: doctors' agreements and questions, hospitals' records with what their writers say of them, accesses and receipts. Each
// letter may come twice, late or never.
#pragma once

#include "core/roles/patient/patient_accesses.h"
#include "core/roles/patient/patient_records.h"
#include "core/roles/patient/patient_tables.h"

namespace caduceus::roles::patient {

enum class QuestionState : std::uint8_t { open = 0, granted = 1, denied = 2 };
constexpr bool is_known(QuestionState state) { return state <= QuestionState::denied; }

struct HeldScope {
  RequestScope scope;
  std::optional<Identity> passed_by;

  static auto fields(auto& self, auto visit) { return visit(self.scope, self.passed_by); }
};

struct HeldQuestion {
  Identity doctor;
  GrantQuestion question;
  Time sent;
  QuestionState state = QuestionState::open;
  Tail<HeldScope> scoped{};  // if it is for all hospitals

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.question, self.sent, self.state, self.scoped); }
};
using QuestionId = ByteArray<16>;

// Tables 67 to 69.
inline constexpr Table<Identity, Party> correspondents{patient_table::correspondents};  // as SUP has them: an account's keys are for ever
inline constexpr Table<Identity, Responder> doctors{patient_table::doctors};  // agreements with doctors
inline constexpr Table<QuestionId, HeldQuestion> questions{patient_table::questions};
// Table 89, under keys that begin with a hospital: notes that overtook the letter of their record, or of the record that
// it replaces. Only what stands in record_notes counts.
inline constexpr Table<std::pair<Identity, TransactionHash>, RecordNote> early_notes{patient_table::early_notes};

// Has the doctors and hospitals that take catalogue grants. Only the patient's devices of 0.4.0 read it, and give list grants to others.
inline constexpr Table<Identity, bool> catalogue_support{patient_table::catalogue_support};
// Writes only a change.
void note_catalogue_support(WriteSet& step, const Identity& party);

// What a letter came to. same_opening is a further holder's entry of an opening that she knows of.
enum class LetterOutcome : std::uint8_t {
  agreement,
  question,
  record,
  access,
  erasure,
  dispute_reply,
  nothing_new,
  note,
  same_opening,
  report
};

// Verifies the letter against who wrote it, as SUP has him, and does what it says; answers stand in the outbox.
// A request's referrer has to be among the correspondents (account_unknown).
// Errors: letter_parties; letter_kind (nobody of this role writes such a one); note_records (of another hospital's record); signature_…;
// agreement_…; and those of take_notice(), take_entry(), take_erasure() and take_reply().
[[nodiscard]] Checked<LetterOutcome> receive(WriteSet& step, const PatientSelf& self, const Party& from, const Letter& letter, Time now,
                                             Rng& rng);

// Does the same with the records, notes and receipts of an authenticated page, and returns how many records are new. What is
// refused stays missing, so the comparison with the hospital's history reports it.
[[nodiscard]] std::size_t receive_records(WriteSet& step, const PatientSelf& self, const Party& hospital,
                                          std::span<const LetterContent> contents, Time now, Rng& rng);

// Lists the questions that she can answer: she has not yet, and keys are agreed with the doctor. A first question may come before that.
[[nodiscard]] std::vector<HeldQuestion> open_questions(const WriteSet& step);

// Says whether a page has already brought what a message says. Dropping it needs no proof of its sender.
[[nodiscard]] bool is_duplicate(const WriteSet& step, const Letter& letter);

}  // namespace caduceus::roles::patient
