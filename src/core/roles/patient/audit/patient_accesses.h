// Keeps who read what, and which of it the patient disputes (docs/protocol.md §6, §7). She learns it from two sides:
// each hospital's access log, of which hers is a chain of its own, and SUP, which she reads herself to find her marks.
// What only one of them knows shows.
#pragma once

#include <set>

#include "core/chain/sup_signing.h"
#include "core/roles/messages/audit.h"
#include "core/roles/messages/emergency.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/patient/session/patient_tables.h"
#include "core/sup/state/state_entries.h"

namespace caduceus::roles::patient {

// Keeps a tx_ur of SUP that is about her: found by its marks, or by what the hospital that answered it told her.
struct FoundEmergency {
  sup::EmergencyRecord record;
  List<RecordName, most_records_at_once> records;  // of an opening, none

  static auto fields(auto& self, auto visit) { return visit(self.record, self.records); }
};

// Tables 71 to 74, 83 and 84.
// A hospital's, by her own count.
inline constexpr Table<std::pair<Identity, std::uint64_t>, SignedLogEntry> log_letters{patient_table::log_letters};
inline constexpr Table<Identity, LogHead> log_heads{patient_table::log_heads};  // of a hospital's, as far as nothing is missing
inline constexpr Table<TransactionHash, FoundEmergency> found_emergencies{patient_table::found_emergencies};
// By H(entry): those that are not of the same log.
inline constexpr Table<std::pair<Identity, Bytes32>, SignedLogEntry> other_entries{patient_table::other_entries};
// By H(entry): the reads of records that were held at the time.
inline constexpr Table<std::pair<Identity, Bytes32>, SignedLogEntry> disclosed_entries{patient_table::disclosed_entries};
// By H(entry): whether the doctor signed the request in it.
inline constexpr Table<Bytes32, bool> verified_requests{patient_table::verified_requests};

// An access that a doctor's agent has reported.
struct ReportedAccess {
  Identity doctor;
  Identity hospital;
  AccessReport report;
  bool is_compared = false;  // the hospital's log was read to its end since

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.hospital, self.report, self.is_compared); }
};
// By grant and H(request).
inline constexpr Table<std::pair<ByteArray<16>, Bytes32>, ReportedAccess> reported_accesses{patient_table::reported_accesses};

// Keeps a doctor's report. One about a grant that another device made is passed over. Errors: Reject::letter_parties for
// another doctor's grant; grant_used_up for far more reports than a grant has uses.
[[nodiscard]] Checked<void> take_report(WriteSet& step, const Identity& doctor, const AccessReport& report);
// Notes that a hospital's log was read to its end.
void compare_reports(WriteSet& step, const Identity& hospital);

// Takes a hospital's entry of her chain, by letter or by AskAccesses, in any order. True: it is new. An entry that stands in another's place, or
// does not follow the one before it, is kept beside the others: the hospital was restored from a backup, or shows one log to her and another
// elsewhere. Errors: Reject::access_log (about somebody else), signature_….
[[nodiscard]] Checked<bool> take_entry(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital,
                                       const SignedLogEntry& entry);
// Takes the entry that an opaque one stood for. Errors: as take_entry().
[[nodiscard]] Checked<void> take_disclosed_entry(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital,
                                                 const SignedLogEntry& entry);
// Up to this entry nothing is missing.
[[nodiscard]] LogHead log_head_of(const WriteSet& step, const Identity& hospital);
// Says after which of her entries to ask the hospital: the head's, and of one that has shown two logs after none.
[[nodiscard]] std::uint64_t ask_log_after(const WriteSet& step, const Identity& hospital);

// Lists whose requests in the logs are to be verified. Those that did not hold are, too: SUP may have been read of before the doctor's account.
[[nodiscard]] std::set<Identity> doctors_to_verify(const WriteSet& step);
// Verifies this doctor's requests under his key on SUP; those that held before still do. Without an account there he
// signed none. REQUIRES: what SUP has was scanned since the requests came: one that is not there is an alarm from now
// on.
void verify_requests(WriteSet& step, const G1& ppub, const Identity& doctor, const std::optional<VerificationKey>& key);
// Adds the grants that another device made, and that the verified requests prove: only the patient can sign a policy (R11).
void adopt_logged_grants(WriteSet& step, Rng& rng);

// A holder's word that a doctor has read an excerpt of the patient's urgent records (docs/protocol.md §7, "Excerpts").
struct HeldExcerptRead {
  Identity holder;
  ExcerptRead read;

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.read); }
};
// By htxU and the hospital whose records were read. An agent asks both holders, and the earlier answer stands for both.
inline constexpr Table<std::pair<TransactionHash, Identity>, HeldExcerptRead> held_excerpt_reads{patient_table::held_excerpt_reads};

// Nobody signs such a read, so it counts only under an unlock of that doctor which the wallet has found on SUP.
void take_excerpt_read(WriteSet& step, const Identity& holder, const ExcerptRead& read);
[[nodiscard]] std::vector<HeldExcerptRead> excerpt_reads_of(const WriteSet& step);

// Says whether a doctor has ever asked to unlock the patient's records, without which nobody can have read an excerpt.
[[nodiscard]] bool has_unlock_request(const WriteSet& step);

// In a dispute the patient says on SUP that an emergency request was wrong, and tells the hospital that backed it why;
// it answers.
struct HeldDispute {
  Dispute transaction;  // the same bytes until SUP has it
  Text<1, 4096> words;
  Identity hospital;  // the one that backed the request
  std::optional<sup::Committed> committed;
  bool is_told = false;  // the hospital has the words
  std::optional<Text<0, 4096>> reply;  // the hospital's words, out of a letter that was verified
  bool is_answered = false;  // SUP has its tx_answer, of these words

  static auto fields(auto& self, auto visit) {
    return visit(self.transaction, self.words, self.hospital, self.committed, self.is_told, self.reply, self.is_answered);
  }
  [[nodiscard]] TransactionHash hash() const { return hash_of(transaction.terms); }
};

// Tables 75 and 76.
inline constexpr Table<TransactionHash, HeldDispute> disputes{patient_table::disputes};  // by htxU
inline constexpr Table<TransactionHash, TransactionHash> disputes_by_hash{patient_table::disputes_by_hash};

// Begins a dispute, or returns the one that was begun before, whatever the words. Errors: dispute_request (she has not
// found such a request), too_short, too_long.
[[nodiscard]] Checked<HeldDispute> begin_dispute(WriteSet& step, const NetworkId& net, const AggregateKey& account,
                                                 const TransactionHash& htxu, const std::string& words, Time now, Rng& rng);
void dispute_committed(WriteSet& step, const TransactionHash& htxu, const sup::Committed& committed);
void dispute_told(WriteSet& step, const TransactionHash& htxu);
// Takes the hospital's reply out of its letter. Errors: dispute_unknown, dispute_hospital.
[[nodiscard]] Checked<void> take_reply(WriteSet& step, const Identity& from, const DisputeReply& reply);
// Takes the tx_answer that SUP has of the dispute. Returns false when the hospital wrote her other words than those.
bool dispute_answered(WriteSet& step, const TransactionHash& htxu, const DisputeAnswerTerms& answer);
// Finds the tx_answer of this hash without its block, if it has the reply's words: only its time is unknown, which is tried
// outward from that of the block.
[[nodiscard]] std::optional<DisputeAnswerTerms> reconstruct_answer(const HeldDispute& dispute, const TransactionHash& answer,
                                                                   Time committed);

[[nodiscard]] std::vector<HeldDispute> disputes_of(const WriteSet& step);

// `doctor` is the key of the disclosed entry's reader. REQUIRES: verify_opaque_log() holds. Errors: access_log, signature_….
[[nodiscard]] Checked<void> take_opaque_entry(WriteSet& step, const PatientSelf& self, const VerificationKey& hospital,
                                              const OpaqueEntry& opaque, const std::optional<EarlierLogEntry>& disclosed,
                                              const std::optional<VerificationKey>& doctor);

}  // namespace caduceus::roles::patient
