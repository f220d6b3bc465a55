// Defines the requests about a hospital's logs: the audit log, the staff log, the review of emergencies and disputes (docs/protocol.md
// §7).
#pragma once

#include "core/roles/emergency/lookup.h"
#include "core/roles/messages/patients.h"
#include "core/roles/people/staff_actor.h"

namespace caduceus::roles {

// Returns the caller's entries of the audit log after the first so many.
struct AskAccesses {
  std::uint64_t after = 0;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

struct Accesses {
  List<SignedLogEntry, 64> entries;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.entries, self.is_all); }
};

// Does what AskAccesses does, at a holder to which the patient is not linked.
struct AskOpenings {
  std::uint64_t after = 0;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

struct AuthorReads {
  static constexpr std::size_t most = 64;

  List<SignedLogEntry, most> entries{};  // each has an AuthorRequest
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.entries, self.is_all); }
};

// Returns the log entries of authors who have read the caller's records.
struct AskAuthorReads {
  std::uint64_t after = 0;  // LogEntry::number

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

struct EarlierStanding {
  EarlierNames names{};
  bool has_waiting_file = false;  // one of them is still linked here
  bool is_excluded = false;  // that name has kept this hospital out of emergencies

  static auto fields(auto& self, auto visit) { return visit(self.names, self.has_waiting_file, self.is_excluded); }
};
struct EarlierLogEntry {
  SignedLogEntry logged{};
  List<TransactionHash, most_records_at_once> records{};  // that it names; zeros where that is no longer known

  static auto fields(auto& self, auto visit) { return visit(self.logged, self.records); }
};
struct EarlierLog {
  static constexpr std::size_t most = 64;

  EarlierStanding standing{};
  List<EarlierLogEntry, most> entries{};
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.standing, self.entries, self.is_all); }
};

// Returns the next page of the audit log of the caller's earlier names.
struct AskEarlierLog {
  EarlierNames read{};  // of the last answer

  static auto fields(auto& self, auto visit) { return visit(self.read); }
};

// Commits a hospital to a log entry. The reader's signature in that entry makes its hash unguessable.
struct OpaqueEntry {
  Identity patient{};
  LogHead previous{};
  Bytes32 entry{};  // H(LogEntry)
  Signature signature{};

  [[nodiscard]] LogHead head() const { return {previous.number + 1, entry}; }
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.previous, self.entry, self.signature); }
};
struct OpaqueLog {
  static constexpr std::size_t most = 64;  // A shorter page is the last.

  List<std::pair<OpaqueEntry, std::optional<EarlierLogEntry>>, most> entries{};  // each with its disclosure

  static auto fields(auto& self, auto visit) { return visit(self.entries); }
};

// Returns the next page of the caller's log of reads of held records. If the log has no such head, the page starts at its beginning.
struct AskOpaqueLog {
  LogHead after{};

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

[[nodiscard]] OpaqueLog sign_opaque_log(const G1& ppub, const SigningKey& hospital, OpaqueLog page, Rng& rng);
// Verifies that the entries follow `asked` or the beginning, and that each disclosure has its hash. Errors: access_log, signature_….
[[nodiscard]] Checked<void> verify_opaque_log(const G1& ppub, const VerificationKey& hospital, const Identity& patient,
                                              const LogHead& asked, const OpaqueLog& page);

// Returns the next entries of the hospital's audit log.
struct AskLog {
  std::uint64_t after = 0;
  Tail<LogChain> chain{};
  static auto fields(auto& self, auto visit) { return visit(self.after, self.chain); }
};

struct LogList {
  List<LogEntry, 256> entries;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.entries, self.is_all); }
};

// Returns a number that changes with every emergency request, error report, review, order and invitation.
struct AskRevision {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// Returns one page of the hashes of the audit log's entries, as they are stored now. It ends where one is missing.
struct HashLog {
  std::uint64_t after = 0;

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

// Returns the patients of an error report, or of an emergency, whose id may be shortened.
struct AskWhose {
  Blob<4, 32> id;

  static auto fields(auto& self, auto visit) { return visit(self.id); }
};

enum class AuditKind : Byte { consented, looked_up, opened, read, handed_over, sent_to_patient, listed, authored };
constexpr bool is_known(AuditKind kind) { return kind <= AuditKind::authored; }
constexpr bool is_emergency(AuditKind kind) { return kind >= AuditKind::looked_up && kind <= AuditKind::read; }

// Only the place is stored. describe_records() adds the rest, so that no title outlives its record's erasure.
struct AuditedRecord {
  RecordPlace place;
  Text<0, 256> title{};
  bool is_erased = false;

  static auto fields(auto& self, auto visit) { return visit(self.place, self.title, self.is_erased); }
};
using AuditedRecords = List<AuditedRecord, most_records_at_once>;

// An entry of the log without its proofs.
struct AuditEntry {
  std::uint64_t number = 0;
  Time time;
  AuditKind kind = AuditKind::consented;
  Identity patient;  // is no patient's if a lookup found nobody
  std::optional<Licence> licence{};  // of the doctor, if one asked
  AuditedRecords records{};
  Blob<0, 32> right{};  // the grant's id, htxU or htxM
  Text<0, 64> purpose{};
  Bytes32 nonce{};  // of an emergency request; an opening's names the lock
  std::optional<std::uint16_t> reason{};  // of an emergency; read from SUP for each answer

  static auto fields(auto& self, auto visit) {
    return visit(self.number, self.time, self.kind, self.patient, self.licence, self.records, self.right, self.purpose, self.nonce,
                 self.reason);
  }
  // REQUIRES: is_emergency(kind).
  [[nodiscard]] Bytes32 htxu() const;
};

// A name selects all key versions of who has it. A text that is nobody's whole name selects the names that begin with it.
struct AuditFilter {
  Time from{};
  Time to{UINT64_MAX};  // inclusive
  Text<0, 64> doctor{};
  Text<0, 64> patient{};

  static auto fields(auto& self, auto visit) { return visit(self.from, self.to, self.doctor, self.patient); }
};

// Searches the audit log, and returns the newest entries first.
struct SearchLog {
  AuditFilter filter{};
  LogChain chain = LogChain::accesses;
  List<AuditKind, 8> kinds{};  // none: all
  std::uint64_t most = UINT64_MAX;  // entries of a page
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.filter, self.chain, self.kinds, self.most, self.cursor); }
};

// Lists the doctors who appear in the audit log.
struct ListAuditedDoctors {
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.cursor); }
};

constexpr std::size_t longest_case_number = 64;
using CaseNumber = Text<0, longest_case_number>;

// Sets the local case number of one of the caller's emergencies, and returns the one in force. An empty `number` only asks for it.
struct SetCaseNumber {
  Bytes32 htxu{};
  CaseNumber number{};

  static auto fields(auto& self, auto visit) { return visit(self.htxu, self.number); }
};

// In the order of precedence: an emergency has the highest of its requests'.
enum class ReviewState : Byte { justified, unreviewed, investigate };
constexpr bool is_known(ReviewState state) { return state <= ReviewState::investigate; }

// One tx_ur: a lookup, an opening or a reading.
struct EmergencyAct {
  Bytes32 htxu{};
  Time time;
  AuditKind kind = AuditKind::opened;
  bool is_logged = false;  // by this hospital; otherwise only SUP shows it, without the patient
  List<Identity, Candidates::most> patients{};  // only a lookup has several
  AuditedRecords records{};
  std::uint32_t records_elsewhere = 0;
  ReviewState state = ReviewState::unreviewed;
  std::optional<std::uint16_t> reason{};  // read from SUP for each answer
  bool is_disputed = false;

  static auto fields(auto& self, auto visit) {
    return visit(self.htxu, self.time, self.kind, self.is_logged, self.patients, self.records, self.records_elsewhere, self.state,
                 self.reason, self.is_disputed);
  }
};

struct EmergencyReview {
  bool is_justified = false;
  Text<1, 256> reviewer;
  Text<0, 1024> note{};
  Time time{};  // the node sets it

  static auto fields(auto& self, auto visit) { return visit(self.is_justified, self.reviewer, self.note, self.time); }
};

struct EmergencyEpisode {
  static constexpr std::size_t most_acts = 256, most_reviews = 64;  // so that one fits into an answer

  Identity doctor;
  Identity hospital;  // the doctor's
  List<EmergencyAct, most_acts, 1> acts;  // the oldest first
  List<EmergencyReview, most_reviews> reviews{};  // only in answers: the latest, the oldest first

  static auto fields(auto& self, auto visit) { return visit(self.doctor, self.hospital, self.acts, self.reviews); }
  [[nodiscard]] const Bytes32& id() const { return acts.items.front().htxu; }
  [[nodiscard]] Time began() const { return acts.items.front().time; }
  [[nodiscard]] ReviewState state() const;
  // Returns whose index or records this hospital was asked for, or else whom the lookups found.
  [[nodiscard]] std::vector<Identity> patients() const;
};

// Lists the emergencies with their reviews, the newest first.
struct ListEmergencies {
  AuditFilter filter{};  // an emergency is in the period in which it began
  bool only_open = false;  // leaves out the justified ones
  std::uint64_t most = UINT64_MAX;  // emergencies of a page
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.filter, self.only_open, self.most, self.cursor); }
};

// Returns the case numbers of these emergencies.
struct AskCaseNumbers {
  static constexpr std::size_t most = 512;

  List<Bytes32, most> htxus{};

  static auto fields(auto& self, auto visit) { return visit(self.htxus); }
};
using NumberedCase = std::pair<Bytes32, CaseNumber>;

// Records the review of an emergency.
struct ReviewEmergency {
  Blob<4, 32> id;  // or its beginning
  std::optional<std::uint32_t> acts_seen;
  EmergencyReview review;

  static auto fields(auto& self, auto visit) { return visit(self.id, self.acts_seen, self.review); }
};
enum class ReviewOutcome : Byte { kept, no_such_emergency, has_changed };
constexpr bool is_known(ReviewOutcome outcome) { return outcome <= ReviewOutcome::has_changed; }

enum class StaffKind : Byte { change, view, sign_in };
constexpr bool is_known(StaffKind kind) { return kind <= StaffKind::sign_in; }
constexpr std::array<std::string_view, 3> staff_kind_names{"change", "view", "sign_in"};
constexpr std::string_view staff_kind_name(StaffKind kind) { return staff_kind_names.at(static_cast<std::size_t>(kind)); }

// `ordered` has made a pending order. `refused` lacked the role or the credentials.
enum class StaffOutcome : Byte { started, done, ordered, failed, refused };
constexpr bool is_known(StaffOutcome outcome) { return outcome <= StaffOutcome::refused; }
constexpr std::string_view staff_outcome_name(StaffOutcome outcome) {
  constexpr std::array<std::string_view, 5> names{"started", "done", "ordered", "failed", "refused"};
  return names.at(static_cast<std::size_t>(outcome));
}

// Adds an entry to the staff log.
struct StaffEvent {
  static constexpr std::size_t most_patients = 256, longest_details = 2048;

  Time time{};
  std::uint64_t id = 0;  // distinguishes the events of one millisecond
  StaffActor actor{};
  StaffKind kind = StaffKind::change;
  Text<0, 64> action{};  // such as an operation's name
  StaffOutcome outcome = StaffOutcome::done;
  Text<0, longest_details> details{};  // never shown to patients
  List<Identity, most_patients> patients{};

  static auto fields(auto& self, auto visit) {
    return visit(self.time, self.id, self.actor, self.kind, self.action, self.outcome, self.details, self.patients);
  }
};

// Has the node finish a started event of the staff log, once it sees whether SUP commits a transaction.
struct AwaitOutcome {
  StaffEvent event{};
  TransactionHash transaction{};

  static auto fields(auto& self, auto visit) { return visit(self.event, self.transaction); }
};

struct StaffEntry {
  std::uint64_t number = 0;  // from 1
  Bytes32 previous{};
  StaffEvent event{};

  static auto fields(auto& self, auto visit) { return visit(self.number, self.previous, self.event); }
};

struct StaffLogList {
  static constexpr std::size_t most = 128;

  List<StaffEntry, most> entries{};
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.entries, self.is_all); }
};

// Returns the next entries of the staff log, in the order of its chain.
struct ReadStaffLog {
  std::uint64_t after = 0;

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

// Searches the staff log, and returns the newest entries first.
struct SearchStaffLog {
  Time from{};
  Time to{UINT64_MAX};  // inclusive
  std::optional<Identity> patient{};  // under all of that person's names
  Text<0, 64> account{}, action{};
  std::optional<StaffKind> kind{};
  std::uint64_t most = UINT64_MAX;  // entries of a page
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) {
    return visit(self.from, self.to, self.patient, self.account, self.action, self.kind, self.most, self.cursor);
  }
};

// An entry of the staff log, or a pending order, as its patient sees it. It uses texts for names, so that a wallet can show the
// actions of later releases.
struct StaffActivity {
  static constexpr std::size_t longest_text = 4096;
  using Name = Text<0, longest_text>;

  Time time{};
  Name who{}, role{};
  Name kind{};  // "change", "view" or "order"
  Name action{}, outcome{};
  Name order{};  // a pending order's id
  Time due{};    // when that order takes effect without approval; 0: never
  Name sentence{};  // what that order would do
  std::optional<RecordPlace> record{};  // which that order would erase

  static auto fields(auto& self, auto visit) {
    return visit(self.time, self.who, self.role, self.kind, self.action, self.outcome, self.order, self.due, self.sentence, self.record);
  }
};
struct StaffActivities {
  List<StaffActivity, 1024> rows{};  // on the first page, pending orders come first; then the newest entries
  StaffActivity::Name next{};        // empty after the last page

  static auto fields(auto& self, auto visit) { return visit(self.rows, self.next); }
};

// Returns what the hospital's staff have done about the caller, and can object to a pending order.
struct AskStaffActivity {
  StaffActivity::Name cursor{};
  bool only_changes = false, in_chinese = false;
  StaffActivity::Name object_to{};  // a pending order's id

  static auto fields(auto& self, auto visit) { return visit(self.cursor, self.only_changes, self.in_chinese, self.object_to); }
};

// Gives the text of a dispute to the hospital that endorsed the emergency request. SUP has only its hash.
struct DisputeWords {
  TransactionHash dispute{};
  Identity patient;  // whose account it is: known from now on to this hospital, which has to answer
  Party reply_to;
  Text<1, 4096> words;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.patient, self.reply_to, self.words); }
};

// Says which records a disputed request was for, so that whoever answers the dispute knows.
struct DisputedRecords {
  struct Record {
    Identity hospital;
    RecordPlace place;
    Text<0, 256> title;
    static auto fields(auto& self, auto visit) { return visit(self.hospital, self.place, self.title); }
  };
  TransactionHash dispute{};
  List<Record, most_records_at_once> records;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.records); }
};

struct PatientDispute {
  TransactionHash dispute{};
  TransactionHash htxu{};
  Text<1, 4096> words;
  std::optional<Text<1, 4096>> answer{};  // once SUP has its hash

  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.htxu, self.words, self.answer); }
};
constexpr std::size_t most_patient_disputes = 256;
using PatientDisputes = List<PatientDispute, most_patient_disputes>;

// Returns the disputes that a patient has raised under their present and earlier names, with the answers.
struct AskPatientDisputes {
  Identity patient;                 // Only the administrator may name somebody else.
  std::optional<Party> reply_to{};  // The caller's own address, to which the answers go from now on.

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.reply_to); }
};

// Lists the disputes of the emergency requests that this hospital has endorsed.
struct AskDisputes {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// Puts the hash of the hospital's answer on SUP, and sends its text to the patient.
struct AnswerDispute {
  TransactionHash dispute{};
  Text<1, 4096> words;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.words); }
};

struct OpenDispute {
  TransactionHash dispute{};
  TransactionHash htxu{};
  Text<1, 4096> words;
  bool is_answered = false;
  static auto fields(auto& self, auto visit) { return visit(self.dispute, self.htxu, self.words, self.is_answered); }
};
struct DisputeList {
  List<OpenDispute, 1024> disputes;
  // What each is about, in their order.
  struct Context {
    Identity patient;
    Identity doctor;
    Time time;  // of the request
    bool is_opening = false;  // It unlocked the index; otherwise it read records.
    List<DisputedRecords::Record, most_records_at_once> records;
    static auto fields(auto& self, auto visit) { return visit(self.patient, self.doctor, self.time, self.is_opening, self.records); }
  };
  Tail<List<Context, 1024>> contexts{};
  static auto fields(auto& self, auto visit) { return visit(self.disputes, self.contexts); }
};

}  // namespace caduceus::roles
