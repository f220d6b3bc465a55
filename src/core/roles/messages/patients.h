// Defines the requests about a hospital's register of patients: linking, names, record numbers, desk codes, representatives and new keys
// (docs/protocol.md §4).
#pragma once

#include "core/roles/messages/records.h"
#include "core/roles/people/record_numbers.h"
#include "core/roles/people/representation.h"

namespace caduceus::roles {

// Begins the key agreement that links a patient to the hospital (§4). The card says where the hospital can write to the patient.
struct Meet {
  Card card;
  Hello hello;
  static auto fields(auto& self, auto visit) { return visit(self.card, self.hello); }
};

// Completes the key agreement that a Meet has begun.
struct ConfirmMeeting {
  Confirm confirm;
  static auto fields(auto& self, auto visit) { return visit(self.confirm); }
};

// Sets a patient's name and birth date in the register.
struct NamePatient {
  Identity patient;
  PatientName name;
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.name); }
};

struct PatientNames {
  static constexpr std::size_t most = 1024;

  List<NamePatient, most> patients;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.patients, self.is_all); }
};

// Declares the identifier systems by which the hospital tells its patients apart.
struct NameSystems {
  IdentifierSystems systems;
  static auto fields(auto& self, auto visit) { return visit(self.systems); }
};

// Returns the hospital's identifier systems, and its register entry of one patient.
struct AskRegister {
  std::optional<Identity> patient;
  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};
struct Register {
  IdentifierSystems systems;
  Text<0, 10> born;  // of the patient, if the admin console knows it
  Text<0, 256> name{};
  MedicalRecordNumbers numbers{};  // former ones too
  static auto fields(auto& self, auto visit) { return visit(self.systems, self.born, self.name, self.numbers); }
};

// Somebody who has a record or a name here.
struct FoundPatient {
  static constexpr std::size_t most_former = 64;

  Identity patient;
  std::uint64_t records = 0;  // that are not erased
  std::optional<Time> last{};  // when the newest of all was written
  std::optional<PatientName> name{};
  std::optional<Representation> representation{};
  std::optional<Identity> replaced_by{};
  List<Identity, most_former> former{};  // whom this identity has replaced

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.records, self.last, self.name, self.representation, self.replaced_by, self.former);
  }
};

// Searches the register by id, name, birth date or record number.
struct SearchPatients {
  IdPrefix patient{};
  Text<0, 256> name{};  // as PatientSearch reads it
  std::uint64_t most = UINT64_MAX;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.name, self.most, self.cursor); }
};

// Returns the register entries of these patients in one page, without those who are unknown.
struct DescribePatients {
  static constexpr std::size_t most = 50;  // fit into the request's envelope

  List<Identity, most> patients;

  static auto fields(auto& self, auto visit) { return visit(self.patients); }
};

// Of two values for one wallet, the later one counts.
enum class KeyHolder : Byte {
  unknown,
  patient,     // The front desk has seen the patient with these keys.
  family,      // The wallet is or was a child's.
  taken_over,  // The keys have replaced a former representative's without the front desk, as releases before 0.4.0 allowed.
};
constexpr bool is_known(KeyHolder holder) { return holder <= KeyHolder::taken_over; }

// Lists the patients whom the front desk has to see, because somebody else may still have their keys.
struct ListUnconfirmed {
  std::optional<Identity> patient{};  // only this one
  std::uint64_t most = UINT64_MAX;
  ConsoleCursor cursor{};
  bool is_about_age = false;  // instead those whose records wait for a birth date

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.most, self.cursor, self.is_about_age); }
};

// Remembers an invitation until it is used, or until 30 days after it has expired.
struct PendingInvitation {
  Identity newcomer;
  Time expires;
  std::optional<PatientName> name{};  // only in answers

  static auto fields(auto& self, auto visit) { return visit(self.newcomer, self.expires, self.name); }
};

// Lists the invitations that are not used yet.
struct ListInvitations {
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.cursor); }
};

// Lists the registered patients whose name and birth date may be the same person's.
struct ListNamesakes {
  PatientName name;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.name, self.cursor); }
};

// Has the node remember what the front desk has made a code for.
struct KeepDeskCode {
  SecretKey key;
  Identity newcomer;  // as whom an empty app enrols
  Identity patient;   // for whom the code is: a registered patient, or the newcomer
  Text<0, 256> reason;  // how a registered patient was identified
  Time expires;
  std::optional<Appointment> appointment{};

  static auto fields(auto& self, auto visit) {
    return visit(self.key, self.newcomer, self.patient, self.reason, self.expires, self.appointment);
  }
};

// Spends a code from the front desk, before the wallet links.
struct UseDeskCode {
  SecretKey key;
  std::optional<Hello> hello;  // of the wallet's key agreement with this hospital, if it has one

  static auto fields(auto& self, auto visit) { return visit(self.key, self.hello); }
};

// Records or ends the representation of a patient.
struct SetRepresentative {
  Identity patient;
  std::optional<Appointment> appointment{};  // none ends the representation
  bool is_mistake = false;  // without an appointment: the keys are the patient's own, and go on working

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.appointment, self.is_mistake); }
};

// Returns the caller's register entry. It brings the newest statement about a representative that the wallet holds.
struct AskOwnEntry {
  std::optional<SignedRepresentation> held;

  static auto fields(auto& self, auto visit) { return visit(self.held); }
};
struct OwnEntry {
  std::optional<PatientName> name;
  std::optional<SignedRepresentation> statement;

  static auto fields(auto& self, auto visit) { return visit(self.name, self.statement); }
};

// Says which representative has given a grant, if any. The caller proves the grant without using it.
struct AskGiver {
  Policy policy;
  G2 alpha;

  static auto fields(auto& self, auto visit) { return visit(self.policy, self.alpha); }
};

// A patient with the hospital's register entry.
struct NumberedPatient {
  Identity patient{};  // the present identity
  Text<0, 256> name{};
  Text<0, 10> born{};
  MedicalRecordNumbers numbers{};  // in use
  MedicalRecordNumbers former{};   // merged into those; they still match

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.name, self.born, self.numbers, self.former); }
};

enum class NumberVerdict : std::uint8_t {
  member,
  not_member,
  no_known_system,  // no number is of a system that the hospital has declared: most likely a mistake in the set-up
  // These four are conflicts, for which nothing may be stored.
  two_members,
  other_birth_date,
  other_name,
  other_number,
  left,  // only what is stored may still be corrected
};
constexpr bool is_known(NumberVerdict verdict) { return verdict <= NumberVerdict::left; }
constexpr bool is_conflict(NumberVerdict verdict) { return verdict >= NumberVerdict::two_members && verdict != NumberVerdict::left; }

struct NumberMatch {
  NumberVerdict verdict = NumberVerdict::not_member;
  std::optional<NumberedPatient> member{};  // only with NumberVerdict::member and left
  bool is_other_spelling = false;           // number and birth date agree, but not the name, which is worth a warning

  static auto fields(auto& self, auto visit) { return visit(self.verdict, self.member, self.is_other_spelling); }
};

struct JoinedPatient {
  std::uint64_t cursor = 0;
  Time time{};
  NumberedPatient member{};

  static auto fields(auto& self, auto visit) { return visit(self.cursor, self.time, self.member); }
};
struct JoinedPage {
  static constexpr std::size_t most = 256;

  List<JoinedPatient, most> patients{};  // the oldest first
  std::uint64_t cursor = 0;              // to ask with next, also after the last page
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.patients, self.cursor, self.is_all); }
};

enum class NumberOutcome : std::uint8_t { done, unknown_system, unregistered, unnamed, taken, too_many, not_bound };
constexpr bool is_known(NumberOutcome outcome) { return outcome <= NumberOutcome::not_bound; }

// Unless it is done, nothing has changed.
struct NumberChange {
  NumberOutcome outcome = NumberOutcome::done;
  std::optional<NumberedPatient> patient{};  // after the change, or whose the number is if it is taken

  explicit operator bool() const { return outcome == NumberOutcome::done; }
  static auto fields(auto& self, auto visit) { return visit(self.outcome, self.patient); }
};

// It has no name or birth date from the message, which may be those of somebody who has not joined.
struct RefusedMerge {
  using Id = ByteArray<8>;
  static constexpr std::size_t most_patients = 8;

  Id id{};
  Time time{};
  NumberVerdict verdict{};
  MedicalRecordNumber surviving{};
  MedicalRecordNumber prior{};
  List<Identity, most_patients> patients{};

  static auto fields(auto& self, auto visit) { return visit(self.id, self.time, self.verdict, self.surviving, self.prior, self.patients); }
};

// Finds the members whom the people in a feed's messages are.
struct MatchPeople {
  static constexpr std::size_t most = 256;

  List<StatedPerson, most> people{};

  static auto fields(auto& self, auto visit) { return visit(self.people); }
};
using NumberMatches = List<NumberMatch, MatchPeople::most>;

// Applies a merge of two record numbers that the hospital's own system has made.
struct MergeNumbers {
  StatedPerson surviving{};
  StatedPerson prior{};

  static auto fields(auto& self, auto visit) { return visit(self.surviving, self.prior); }
};

// Applies a change of a record number, which differs from a merge in that nobody was treated under the new number before.
struct ChangeNumber {
  MergeNumbers numbers{};

  static auto fields(auto& self, auto visit) { return visit(self.numbers); }
};

// Lists the patients with a record number who have joined since the cursor.
struct ListJoined {
  std::uint64_t cursor = 0;
  std::uint16_t most = 0;

  static auto fields(auto& self, auto visit) { return visit(self.cursor, self.most); }
};

// Returns the numbers of this patient, and the holders of these numbers. Somebody who is only invited has the cursor 0.
struct FindNumbers {
  std::optional<Identity> patient{};
  MedicalRecordNumbers numbers{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.numbers); }
};
using JoinedPatients = List<JoinedPatient, JoinedPage::most>;

// Binds a record number to a patient. For somebody who is only invited, it reserves the number until the invitation expires.
struct BindNumber {
  Identity patient{};
  MedicalRecordNumber number{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.number); }
};

// Reserves record numbers for whoever uses a desk code. It precedes the KeepDeskCode with the same newcomer and patient.
struct ReserveNumbers {
  Identity newcomer{};
  Identity patient{};
  Text<0, 256> name{};
  Text<0, 10> born{};
  MedicalRecordNumbers numbers{};
  Time expires{};

  static auto fields(auto& self, auto visit) {
    return visit(self.newcomer, self.patient, self.name, self.born, self.numbers, self.expires);
  }
};

// Takes one record number, or all, from a patient.
struct UnbindNumber {
  Identity patient{};
  std::optional<MedicalRecordNumber> number{};  // none: all

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.number); }
};

// Lists the merges of record numbers that were refused.
struct ListRefusedMerges {
  static constexpr std::size_t most = 256;

  std::optional<RefusedMerge::Id> after{};

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};
using RefusedMerges = List<RefusedMerge, ListRefusedMerges::most>;

// Takes a refused merge off the list. The answer says whether it was listed.
struct DismissMerge {
  RefusedMerge::Id id{};

  static auto fields(auto& self, auto visit) { return visit(self.id); }
};

// A period in which a hospital may have treated a patient without storing the records.
struct MissingCare {
  Time from{};
  Time until{};  // when the hospital noted it
  bool follows_emergency = false;  // one of its doctors asked for an unlock before the patient linked
  bool follows_merge = false;  // of a number that it did not know

  static auto fields(auto& self, auto visit) { return visit(self.from, self.until, self.follows_emergency, self.follows_merge); }
  friend bool operator==(const MissingCare&, const MissingCare&) = default;
};
struct PatientWithMissingCare {
  Identity patient{};
  MissingCare care{};
  std::optional<PatientName> name{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.care, self.name); }
};

// Lists the patients whose records the hospital's systems have to send again.
struct ListMissingCare {
  std::optional<Identity> patient{};  // only this one
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.cursor); }
};

// Says that these patients' records were sent again. A period that was noted after the sending began stays.
struct SettleMissingCare {
  static constexpr std::size_t most = 256;

  List<Identity, most> patients{};
  Time sending_began{};

  static auto fields(auto& self, auto visit) { return visit(self.patients, self.sending_began); }
};

// Forgets some record numbers of a hospital that closes, which repeats this until the answer says that none is left.
struct ForgetAllNumbers {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// All that may be kept of somebody whose numbers found no member.
struct Unmatched {
  List<Bytes32, most_record_numbers> numbers{};  // keyed hashes
  std::optional<Identity> likely_member{};

  static auto fields(auto& self, auto visit) { return visit(self.numbers, self.likely_member); }
};

// Asks whether people whose numbers found no member may be members all the same. Each comes with the earlier answer about them, if there
// is one.
struct CheckUnmatched {
  static constexpr std::size_t most = 256;

  List<std::pair<StatedPerson, Unmatched>, most> people{};
  static auto fields(auto& self, auto visit) { return visit(self.people); }
};
using UnmatchedPeople = List<Unmatched, CheckUnmatched::most>;

// Returns an enrolment token for a new identity, to which the patient can then move the records (§4, "Shutting out a device").
struct AskSuccessor {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

// An enrolment token for a new patient identity, which has no records until the old keys order their move.
struct SuccessorToken {
  Identity successor{};
  Bytes32 secret{};
  Text<0, 255> authority{};  // "host:port"; empty after the hand-over, when the hospital's records port takes the token
  Bytes32 server{};          // SHA-256 of the certificate that is shown there

  static auto fields(auto& self, auto visit) { return visit(self.successor, self.secret, self.authority, self.server); }
};

// Says that a hospital has given the records of one name to another.
struct NameMove {
  Identity before{};
  Identity successor{};
  bool is_own = false;  // the old keys ordered it
  bool is_return = false;  // the successor had been retired or replaced

  static auto fields(auto& self, auto visit) { return visit(self.before, self.successor, self.is_own, self.is_return); }
};

struct RetirementNotice {
  NameMove move{};
  Identity admitted{};  // by the sender: `before`, or a name that passed to it by the patient's own orders
  std::optional<Card> card{};  // of that name, with the sender as its mailbox host

  static auto fields(auto& self, auto visit) { return visit(self.move, self.admitted, self.card); }
};
struct RetirementNotices {
  static constexpr std::size_t most = 8;

  List<RetirementNotice, most> notices{};
  std::uint64_t next = 0;  // the `after` of the next request

  static auto fields(auto& self, auto visit) { return visit(self.notices, self.next); }
};

// Returns the next notices of the patients' names that this hospital has retired.
struct AskRetirements {
  std::uint64_t after = 0;
  std::uint64_t newest = 0;  // of the sender's own moves, so that the receiver asks in turn

  static auto fields(auto& self, auto visit) { return visit(self.after, self.newest); }
};

// Says that a hospital's notices have retired unusually many names in one day.
struct RetirementAlarm {
  Identity hospital{};
  Time raised{};
  std::uint64_t names = 0;  // on that day

  static auto fields(auto& self, auto visit) { return visit(self.hospital, self.raised, self.names); }
};
constexpr std::size_t most_retirement_alarms = 1024;
using RetirementAlarms = List<RetirementAlarm, most_retirement_alarms>;

// Returns the hospitals that have lately retired unusually many patients' keys.
struct AskRetirementAlarms {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};

constexpr std::size_t most_earlier_names = 256;

// A name that a patient had, as one hospital knows it, and how far its log there has been read.
struct EarlierName {
  Identity name{};
  bool is_moved = false;  // otherwise the hospital has only another's word for it
  bool is_retired = false;
  bool is_own = false;
  std::uint64_t accesses = 0;  // LogEntry::of_patient
  std::uint64_t author_reads = 0;  // LogEntry::number

  static auto fields(auto& self, auto visit) {
    return visit(self.name, self.is_moved, self.is_retired, self.is_own, self.accesses, self.author_reads);
  }
};
using EarlierNames = List<EarlierName, most_earlier_names>;

// Is empty unless the patient has had other keys.
struct PersonNames {
  std::optional<Card> present{};
  EarlierNames earlier{};

  static auto fields(auto& self, auto visit) { return visit(self.present, self.earlier); }
};

// Returns the present card and the earlier names of a patient who has had other keys.
struct AskPersonNames {
  Identity patient{};

  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};

// Reserves room for the recovery backup under this locator, however much anonymous callers have stored.
struct ReserveBackup {
  Bytes32 locator{};

  static auto fields(auto& self, auto visit) { return visit(self.locator); }
};

// Follows the emptying of the recovery backup under this locator, so that no restore brings an earlier one back.
struct CancelCode {
  Bytes32 locator{};

  static auto fields(auto& self, auto visit) { return visit(self.locator); }
};

}  // namespace caduceus::roles
