// Defines the requests that store records, and that give them to their own patient: deliveries by doctors, intake from the hospital's
// systems, patients' documents, held records and error reports (docs/protocol.md §5).
#pragma once

#include "core/clinical/read/entry.h"
#include "core/roles/emergency/exclusion.h"
#include "core/roles/emergency/scan_codes.h"
#include "core/roles/letter.h"
#include "core/roles/messages/state.h"
#include "core/roles/people/patient_name.h"
#include "core/roles/people/patient_standing.h"
#include "core/roles/records/hospital_condition.h"
#include "core/roles/records/lost_period.h"
#include "core/roles/records/record_hold.h"

namespace caduceus::roles {

// These limit what another hospital's doctor adds in an emergency: the bytes of a record, and the records under one emergency.
constexpr std::uint64_t largest_outside_record = 25U << 20U;
constexpr std::size_t most_outside_records = 256;

// Carries the next part of a record's bytes, but from another hospital only after a TakeOver, and from its doctors only in an emergency.
// A part that came already is answered again. The hospital keeps an upload for an hour.
struct Upload {
  static constexpr std::size_t most_bytes = 768U << 10U;

  ByteArray<16> id{};  // the doctor's choice, fresh for each record
  Bytes32 salt{};
  std::uint64_t size = 0;  // of the EMR; below 2^32
  std::uint64_t offset = 0;
  Blob<0, most_bytes> bytes;

  static auto fields(auto& self, auto visit) { return visit(self.id, self.salt, self.size, self.offset, self.bytes); }
};

struct Uploaded {
  std::uint64_t bytes = 0;  // that are here
  static auto fields(auto& self, auto visit) { return visit(self.bytes); }
};

struct DeliveredRecord {
  ByteArray<16> upload{};
  Text<0, 256> title;
  Text<1, 128> media_type;
  static auto fields(auto& self, auto visit) { return visit(self.upload, self.title, self.media_type); }
};

// Makes uploads the patient's next batch of records, but those of another hospital's doctor only in an emergency. The group's lines have
// the uploads' hashes, in their order. The same delivery gets the same answer again.
struct Deliver {
  Identity patient;
  med::SignedGroup group;
  SignedLicence licence;
  List<DeliveredRecord, 4096, 1> records;
  Tail<List<RecordNote, 4096, 1>> notes{};  // of each, in their order
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.group, self.licence, self.records, self.notes); }
};

struct Delivered {
  std::uint32_t batch = 0;
  std::uint32_t records = 0;  // n
  static auto fields(auto& self, auto visit) { return visit(self.batch, self.records); }
};

// Destroys a record, and returns the signed receipt.
struct EraseRecord {
  TransactionHash htxm{};
  Text<1, 256> reason;
  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.reason); }
};

struct RecordList {
  struct Record {
    Identity patient;
    RecordPlace place;
    TransactionHash htxm{};
    Identity doctor;
    Time written;
    Text<0, 256> title;
    std::uint64_t size = 0;
    bool is_erased = false;
    static auto fields(auto& self, auto visit) {
      return visit(self.patient, self.place, self.htxm, self.doctor, self.written, self.title, self.size, self.is_erased);
    }
  };
  List<Record, 1024> records;
  bool is_all = true;
  static auto fields(auto& self, auto visit) { return visit(self.records, self.is_all); }
};

// The beginning of "dr-lee.h1" or of "doctor:dr-lee.h1#1".
using IdPrefix = Text<0, 128>;
[[nodiscard]] bool has_id_prefix(const Identity& who, std::string_view prefix);

struct FoundRecord {
  RecordList::Record record;
  std::optional<std::pair<Time, Text<0, 256>>> erasure{};  // when and why; both are empty while it is pending

  static auto fields(auto& self, auto visit) { return visit(self.record, self.erasure); }
};

// Searches the hospital's records. A field that is left empty leaves nothing out.
struct SearchRecords {
  IdPrefix patient{}, doctor{};
  Text<0, 256> title{};  // a part of it, in either case
  Time since{};
  Text<0, 64> htxm{};  // its first hexadecimal digits
  std::uint64_t most = UINT64_MAX;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.doctor, self.title, self.since, self.htxm, self.most, self.cursor);
  }
  [[nodiscard]] bool finds(const RecordList::Record& record) const;
};

// Reads one of the caller's own records, encrypted under own_record_key().
struct AskOwn {
  RecordPlace place;
  Bytes32 nonce{};  // fresh
  static auto fields(auto& self, auto visit) { return visit(self.place, self.nonce); }
};
[[nodiscard]] SecretKey own_record_key(const AgreedKeys& keys, const AskOwn& asked);

// Fetches the next part of one record in the caller's streamed answer. Only the newest part can be fetched again.
struct AskPart {
  static constexpr std::size_t part_bytes = 1U << 20U;

  ByteArray<16> answer{};
  std::uint32_t record = 0;
  std::uint32_t part = 0;
  static auto fields(auto& self, auto visit) { return visit(self.answer, self.record, self.part); }
};

struct StreamedAnswer {
  ByteArray<16> answer{};
  std::optional<G1> t_a;  // of a doctor's
  List<std::uint64_t, most_records_at_once, 1> sizes;  // of the sealed bodies
  static auto fields(auto& self, auto visit) { return visit(self.answer, self.t_a, self.sizes); }
};
struct Part {
  Blob<0, AskPart::part_bytes> bytes;
  static auto fields(auto& self, auto visit) { return visit(self.bytes); }
};

// Stores a patient's signed choice, such as keeping a record out of emergencies.
struct SetExclusion {
  Identity patient;
  Identity hospital;
  Exclusion exclusion;
  Signature signature;  // the patient's, "exclusion", over what stands before it
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hospital, self.exclusion, self.signature); }
};
[[nodiscard]] SetExclusion sign_exclusion(const G1& ppub, const SigningKey& patient, const Identity& hospital, const Exclusion& exclusion,
                                          Rng& rng);
// Errors: Reject::letter_parties, signature_….
[[nodiscard]] Checked<void> verify(const G1& ppub, const VerificationKey& patient, const SetExclusion& request);

// Lists the caller's records after this number, with the erasures and the caller's choices.
struct AskHistory {
  std::optional<RecordPlace> after;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};
struct History {
  static constexpr std::size_t most = 1024, most_erased = 65'536;

  struct Record {
    RecordPlace place;
    TransactionHash htxm{};
    bool has_note = false;
    bool is_erased = false;
    static auto fields(auto& self, auto visit) { return visit(self.place, self.htxm, self.has_note, self.is_erased); }
  };
  List<Record, most> records;  // ascending
  bool is_all = true;
  // The last page has what can change before the cursor, too.
  List<TransactionHash, most_erased> erased;
  List<Exclusion, Exclusion::most> exclusions;
  std::uint64_t accesses = 0;  // the patient's entries in the access log

  static auto fields(auto& self, auto visit) { return visit(self.records, self.is_all, self.erased, self.exclusions, self.accesses); }
};

// After a wallet has asked for its history, a hospital mails it at least so many records.
constexpr std::uint32_t least_mailed_records = 32;

// Names the patient's records that the hospital cannot read.
struct DamagedTitles {
  static constexpr std::size_t most = 12;

  std::uint32_t count = 0;
  List<Text<0, 256>, most> titles{};

  static auto fields(auto& self, auto visit) { return visit(self.count, self.titles); }
};

struct OwnOrder {
  static constexpr std::size_t most = 1U << 18U;

  List<RecordPlace, most> records{};
  std::uint32_t urgent = 0;  // so many of the first may bear on allergies, alerts, medicines or problems
  LostPeriods lost_periods{};
  DamagedTitles damaged{};
  PatientStanding standing{};
  HoldNews holds{};
  HospitalCondition condition{};

  static auto fields(auto& self, auto visit) {
    return visit(self.records, self.urgent, self.lost_periods, self.damaged, self.standing, self.holds, self.condition);
  }
};

// Returns the numbers of the caller's records after a cursor, the most important first.
struct AskOwnOrder {
  std::optional<RecordPlace> after{};

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

struct OwnPage {
  static constexpr std::size_t most_records = 512;
  static constexpr std::size_t full = 1U << 20U;  // bytes of records; a page ends with the record that reaches this
  static constexpr std::string_view associated = "own page";

  std::uint32_t answered = 0;  // so many of the first that were asked for; one that cannot be read has no contents
  List<LetterContent, 2 * most_records> contents{};  // of the mailbox messages about these records

  static auto fields(auto& self, auto visit) { return visit(self.answered, self.contents); }
};

// Returns several of the caller's records as an OwnPage, encrypted under the key of an AskOwn for `catalogue_place` with this nonce.
struct AskOwnPage {
  List<RecordPlace, OwnPage::most_records, 1> records{};
  Bytes32 nonce{};  // fresh

  static auto fields(auto& self, auto visit) { return visit(self.records, self.nonce); }
};

struct ErasedRecord {
  static constexpr std::size_t longest_code = 256, most_codes = 1U << 18U;

  RecordPlace place{};
  TransactionHash htxm{};
  Time written{};
  bool is_hidden = false;  // Its erasure can still be undone.
  bool is_upload = false;  // The patient added it.
  // Each code names what the record updated: a record by its id, an entry by its handle or identity, or a medicine by an ingredient's key.
  List<Text<0, longest_code>, most_codes> ends{};

  static auto fields(auto& self, auto visit) {
    return visit(self.place, self.htxm, self.written, self.is_hidden, self.is_upload, self.ends);
  }
  friend bool operator==(const ErasedRecord&, const ErasedRecord&) = default;
};

// Lists the caller's records that are erased or hidden for erasure, the newest first, with what each of them updated.
struct AskErased {
  static constexpr std::size_t most = 16'384, most_code_bytes = 1U << 20U;

  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
using ErasedRecords = List<ErasedRecord, AskErased::most>;

struct SealedReading {
  static constexpr std::size_t most_text = (4U << 20U) - 1024;
  static constexpr std::string_view associated = "current reading";

  std::uint32_t version = 0;  // of the hospital's readers
  Blob<0, most_text + 64> sealed{};  // under the key of an AskOwn; empty if they find nothing new, or it is too long

  static auto fields(auto& self, auto visit) { return visit(self.version, self.sealed); }
};

// Returns one of the caller's records as the hospital's readers derive it today (docs/connect/documents.md, "Older records").
struct AskReading {
  RecordPlace place{};
  Bytes32 nonce{};  // fresh

  static auto fields(auto& self, auto visit) { return visit(self.place, self.nonce); }
};

struct ListedHold {
  Identity patient{};
  RecordPlace place{};
  TransactionHash htxm{};
  Time written{};
  Text<0, 256> title{};  // only for its author
  HoldMark mark{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.place, self.htxm, self.written, self.title, self.mark); }
};

// Says whether a patient is linked to this hospital, which stores a doctor's records only then.
struct AskLinked {
  Identity patient{};

  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};

// Lists one patient's held records, or else the caller's own that have a deadline. The nearest deadline comes first.
struct AskHolds {
  static constexpr std::size_t most = 4096;
  std::optional<Identity> patient{};

  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};
using ListedHolds = List<ListedHold, AskHolds::most>;

// Releases a held record to its patient. The answer says what still holds the record.
struct ReleaseHold {
  TransactionHash htxm{};
  bool is_for_representative = false;  // Its author lifts the confidentiality, too.

  static auto fields(auto& self, auto visit) { return visit(self.htxm, self.is_for_representative); }
};

struct WaitingRecord {
  Identity patient{}, author{};
  RecordPlace place{};
  Time written{}, until{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.author, self.place, self.written, self.until); }
};
// Lists the held records that a deadline will deliver, the nearest first.
struct ListWaiting {
  std::uint64_t most = UINT64_MAX;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.most, self.cursor); }
};

struct DocumentChoices {
  bool is_name_confirmed = false;  // the export is the patient's, whatever name it has
  bool is_excluded = false;  // from emergencies
  std::optional<PatientName> registered{};  // elsewhere, for a hospital whose own register has no name

  static auto fields(auto& self, auto visit) { return visit(self.is_name_confirmed, self.is_excluded, self.registered); }
};

// Adds a photo, PDF or export to the caller's records. It is sent before and after the Uploads of the file.
struct AddDocument {
  Bytes32 hash{};  // hEMR
  std::uint64_t size = 0;
  Text<1, 256> title;
  Tail<DocumentChoices> choices{};  // from level 4 on

  static auto fields(auto& self, auto visit) { return visit(self.hash, self.size, self.title, self.choices); }
  // Returns the id of its Uploads.
  [[nodiscard]] ByteArray<16> upload() const {
    ByteArray<16> id{};
    std::copy_n(hash.begin(), id.size(), id.begin());
    return id;
  }
};

struct ExportFindings {
  bool has_unread = false;  // some of it gives no entries
  bool names_person = false;  // by name or birth date

  static auto fields(auto& self, auto visit) { return visit(self.has_unread, self.names_person); }
};

struct DocumentProgress {
  std::uint64_t bytes = 0;  // that the hospital has
  std::optional<TransactionHash> record{};  // once it is on disk
  Tail<ExportFindings> findings{};  // of an export that was just stored

  static auto fields(auto& self, auto visit) { return visit(self.bytes, self.record, self.findings); }
};

// Erases a document that the caller has added.
struct WithdrawDocument {
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.htxm); }
};

struct ErrorReports {
  static constexpr std::size_t most = 500;  // of one patient at one hospital

  List<ErrorReport, most> reports;
  static auto fields(auto& self, auto visit) { return visit(self.reports); }
};

// Returns the caller's error reports, except those whose answers the wallet has.
struct AskErrorReports {
  List<Bytes32, ErrorReports::most> answered;
  static auto fields(auto& self, auto visit) { return visit(self.answered); }
};

struct HeldErrorReport {
  Identity patient;
  ErrorReport report;
  Text<0, 512> answered_by{};  // the member of staff

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.report, self.answered_by); }
};

struct ListedErrorReport {
  HeldErrorReport held;
  std::optional<PatientName> name;
  RecordList::Record record;

  static auto fields(auto& self, auto visit) { return visit(self.held, self.name, self.record); }
};
// Lists the patients' open error reports, the oldest first, or the answered ones, the newest answer first.
struct ListErrorReports {
  bool is_answered = false;
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.is_answered, self.cursor); }
};

// Answers an error report. It returns the answer in force, which is the first one, or nothing if there is no such report.
struct AnswerErrorReport {
  Bytes32 report{};
  ReportText words;
  Text<0, 512> by;

  static auto fields(auto& self, auto visit) { return visit(self.report, self.words, self.by); }
};

constexpr std::size_t most_intake_message = 96U << 20U;  // bytes, in any number of parts
constexpr std::size_t most_intake_answer = 3U << 20U;  // bytes, after which an answer takes no further row
constexpr std::size_t most_intake_note = 1U << 20U;  // bytes
using IntakeNote = Blob<0, most_intake_note>;

// Carries a piece of one of the requests below, which can be longer than a frame. The last piece gets the answer to the whole request.
struct IntakePart {
  static constexpr std::size_t most_bytes = 1U << 20U;

  ByteArray<16> id{};
  std::uint32_t offset = 0;
  bool is_last = true;
  Blob<1, most_bytes> bytes{};

  static auto fields(auto& self, auto visit) { return visit(self.id, self.offset, self.is_last, self.bytes); }
};

// Looks up the rows by which the hospital recognises what its systems have sent before. It answers for as many of the first keys as fit.
struct FindIntakeRows {
  static constexpr std::size_t most = 2048;

  List<Bytes32, most, 1> keys{};
  static auto fields(auto& self, auto visit) { return visit(self.keys); }
};
struct FiledRecord {
  Identity patient{};  // the present identity
  Text<0, 256> title{};
  std::uint64_t size = 0;
  bool is_moving = false;  // to new keys of the patient; until then it cannot be corrected

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.title, self.size, self.is_moving); }
};
struct FoundIntakeRow {
  std::uint64_t revision = 0;  // 0: there is no such row
  IntakeNote note{};
  std::optional<FiledRecord> record{};  // none if it was withdrawn or erased

  static auto fields(auto& self, auto visit) { return visit(self.revision, self.note, self.record); }
};
using FoundIntakeRows = List<FoundIntakeRow, FindIntakeRows::most, 1>;

// Returns up to most_intake_answer bytes of a row's record. The refusal intake_conflict says that the row has changed.
struct ReadIntakeRecord {
  Bytes32 key{};
  std::uint64_t revision = 0;
  std::uint64_t offset = 0;

  static auto fields(auto& self, auto visit) { return visit(self.key, self.revision, self.offset); }
};

// It corrects or withdraws the record that its row had.
struct NewIntakeRecord {
  static constexpr std::size_t most_bytes = 1U << 20U;

  Identity patient{};
  Text<0, 256> title{};
  Text<1, 128> media_type{};
  List<Text<1, 64>, 64> keywords{};
  bool withdraws = false;
  Blob<0, most_bytes> bytes{};
  std::optional<ByteArray<16>> upload{};  // a whole Upload, instead of the bytes

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.title, self.media_type, self.keywords, self.withdraws, self.bytes, self.upload);
  }
};
struct IntakeChange {
  Bytes32 key{};
  std::uint64_t revision = 0;  // as it was found
  IntakeNote note{};
  std::optional<NewIntakeRecord> record{};

  static auto fields(auto& self, auto visit) { return visit(self.key, self.revision, self.note, self.record); }
};

// Counts the entries of one source by their outcome.
struct IntakeCounts {
  Text<1, 64> source{};
  std::uint64_t written = 0, repeated = 0, not_member = 0, refused = 0;
  Time last{};  // by the node's clock

  static auto fields(auto& self, auto visit) {
    return visit(self.source, self.written, self.repeated, self.not_member, self.refused, self.last);
  }
};

// Stores imported records and changes their rows, all or none. Only `hospital import` sends it by itself.
struct WriteIntake {
  static constexpr std::size_t most = 500'000;

  IntakeCounts counts{};  // to add
  List<IntakeChange, most> changes{};

  static auto fields(auto& self, auto visit) { return visit(self.counts, self.changes); }
};

constexpr std::size_t most_intake_sources = 4096;

// An entry of a sender's journal. It has nothing of the patient or the content.
struct FeedEvent {
  static constexpr std::size_t longest_code = 64, longest_item = 128;
  static constexpr std::size_t most_alike = 100;  // with one kind and code
  enum class Kind : std::uint8_t { refused, unresolved, warning };

  Kind kind = Kind::refused;
  Text<0, longest_code> code{};
  Text<0, longest_item> item{};  // a message's type and control id, or a resource's type and id
  Time time{};  // by the node's clock

  static auto fields(auto& self, auto visit) { return visit(self.kind, self.code, self.item, self.time); }
};
constexpr bool is_known(FeedEvent::Kind kind) { return kind <= FeedEvent::Kind::warning; }
constexpr std::size_t most_feed_events = 8192;
using FeedEvents = List<FeedEvent, most_feed_events>;

// Does a WriteIntake, and adds to the sender's counts and journal.
struct WriteFeed {
  WriteIntake write{};
  bool is_import = true;  // its records are history, and show nothing about the live feed
  std::uint64_t unresolved = 0;
  FeedEvents events{};

  static auto fields(auto& self, auto visit) { return visit(self.write, self.is_import, self.unresolved, self.events); }
};

// What is known of a sender beside its IntakeCounts.
struct FeedState {
  std::uint64_t unresolved = 0;
  Time heard{};  // its last live message, or else when its limit was set
  std::optional<std::uint32_t> minutes{};  // of silence that raise the alert; 0: never

  [[nodiscard]] bool is_silent(Time now) const { return minutes.value_or(0) > 0 && now > heard + std::uint64_t{*minutes} * 60'000; }
  static auto fields(auto& self, auto visit) { return visit(self.unresolved, self.heard, self.minutes); }
};
struct Feed {
  IntakeCounts counts{};
  FeedState state{};

  static auto fields(auto& self, auto visit) { return visit(self.counts, self.state); }
};

// Returns the counts and the state of each system that has sent something.
struct ListFeeds {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
using Feeds = List<Feed, most_intake_sources>;

// Returns a sender's journal of refusals and warnings.
struct ListFeedEvents {
  Text<1, 64> source{};
  static auto fields(auto& self, auto visit) { return visit(self.source); }
};

// Sets after how many minutes of silence a sender raises an alert. The sender need not have sent anything yet.
struct WatchFeed {
  Text<1, 64> source{};
  std::uint32_t minutes = 0;

  static auto fields(auto& self, auto visit) { return visit(self.source, self.minutes); }
};

// Lists a member's FHIR records from the hospital's systems with their sizes, but for those that are known to be imported.
// An import finds what release 3e897c2 stored in this way. The cursor is empty at the beginning and at the end.
struct ListSystemRecords {
  Identity patient{};
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.cursor); }
};
using SystemRecords = std::pair<List<std::pair<TransactionHash, std::uint64_t>, 1024>, ConsoleCursor>;

// Returns up to most_intake_answer bytes of a record that ListSystemRecords has listed.
struct ReadSystemRecord {
  TransactionHash record{};
  std::uint64_t offset = 0;

  static auto fields(auto& self, auto visit) { return visit(self.record, self.offset); }
};

// Asks what would become of a restricted record with this birth date.
struct AskRestrictedFate {
  Identity patient{};
  Text<0, 10> born{};

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.born); }
};

// Stores a renewed licence until the doctor's agent fetches it.
struct OfferLicence {
  SignedLicence licence;

  static auto fields(auto& self, auto visit) { return visit(self.licence); }
};

// Records that MED did not get in time.
struct LateGroup {
  std::uint64_t number = 0;  // by which the hospital knows them
  med::SignedGroup group;

  static auto fields(auto& self, auto visit) { return visit(self.number, self.group); }
};

// Returns the caller's renewed licence, and the caller's records that need a new signature.
struct AskRenewals {
  std::uint8_t device = 0;

  static auto fields(auto& self, auto visit) { return visit(self.device); }
};
struct Renewals {
  static constexpr std::size_t most_late = 16;

  std::optional<SignedLicence> licence;
  List<LateGroup, most_late> late;

  static auto fields(auto& self, auto visit) { return visit(self.licence, self.late); }
};

// Brings a new signature for records that MED did not get in time.
struct SignAgain {
  LateGroup late;

  static auto fields(auto& self, auto visit) { return visit(self.late); }
};

}  // namespace caduceus::roles
