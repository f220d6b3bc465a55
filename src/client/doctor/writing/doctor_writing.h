// What `doctor write`, `check`, `correct` and `withdraw` have in common: records for a card, held against whom the card
// is known to be of, signed and delivered once.
#pragma once

#include <set>

#include "client/doctor/import/emr_import.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/patients/known_patient.h"
#include "client/doctor/session/doctor_session.h"
#include "client/operation/operation.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "host/fhir/forms.h"

namespace caduceus {

// A record that is to be written.
struct RecordSource {
  DataFile file;
  std::string title;
  std::string date;  // as the file says it; may be empty
  std::string media_type;
  std::string patient;  // her name, if the file says it
  roles::RecordNote note;
  std::vector<clinical::Person> subjects{};
};
// What gives no record: a resource, or a whole file.
struct LeftOut {
  std::string source;  // the file
  std::optional<std::uint64_t> entry;  // the resource's place in the file, from 0; none for a whole file
  std::string resource;  // "Condition/8a2f…"
  std::string why;  // a sentence for people
  bool is_of_stranger = false;  // it is about another patient than the rest of its file

  [[nodiscard]] std::string in_words(const Session& session) const;
};
struct Sources {
  std::vector<RecordSource> records;
  std::vector<LeftOut> left_out;
  std::vector<TextSample> samples{};
};

// The files or the import that are to be written, by the operations that take them.
struct SourceInput {
  std::vector<std::filesystem::path> files;
  EmrWords words;
  std::filesystem::path emr;
  std::vector<std::uint64_t> only;

  void declare(const Command& command);
  // Errors: neither files nor an import, or both; words that do not fit.
  [[nodiscard]] Result<void> check() const;
};

// Erases what an operation imported, once no delivery waits with it.
class ImportedFiles {
 public:
  explicit ImportedFiles(DoctorSession& session) : session_(session) {}
  ImportedFiles(const ImportedFiles&) = delete;
  ImportedFiles& operator=(const ImportedFiles&) = delete;
  ~ImportedFiles();

 private:
  DoctorSession& session_;
};
enum class Purpose : std::uint8_t { write, check };
// Reads an import's folder, or imports the files first. Errors: it is no such folder, or has no record of a chosen
// number; to write, also a file that gives no record, or no records at all.
// Of a file about several people, the import takes what is about the one whom `recognise` knows.
// REQUIRES: ImportedFiles outlive the records.
[[nodiscard]] Result<Sources> read_sources(DoctorSession& session, const SourceInput& input, Purpose purpose,
                                           const fhir::Recognise& recognise);
// Does the same for files that may be temporary.
[[nodiscard]] Result<Sources> import_sources(DoctorSession& session, std::vector<DataFile> files, const EmrWords& words, Purpose purpose,
                                             const fhir::Recognise& recognise, const std::vector<std::uint64_t>& only = {});

// The patient for whom records are written.
struct ChartInput {
  CardInput patient;
  std::string patient_name;
  bool is_sure = false;  // --yes

  void declare(const Command& command);
};
struct Chart {
  std::optional<roles::Card> card;  // An emergency brings none.
  ExpectedPatient known;
  std::string name;  // as the agent knows it after the operation; empty when nobody said it
  std::string given_name;  // by --patient-name
  Judgement judged{};
  bool is_old_card = false;
  std::vector<Message> hold_warnings{};  // those of the warnings that are not about whose the records are

  [[nodiscard]] const Identity& patient() const { return known.identity; }
};
// Says whom records are written for.
struct Addressee {
  Identity patient;
  std::optional<roles::Card> card{};
};
// Returns the owner of the card that the input names, as CardInput::given_card() does, or else a patient whom an emergency has identified.
[[nodiscard]] Result<Addressee> addressee_of(const DoctorSession& session, const CardInput& input);
// Follows the owner of a card to new keys. An emergency stays with the name under which it was opened.
[[nodiscard]] Addressee with_present_keys(const DoctorSession& session, const Addressee& given);
// Reads the card, and gathers what is known of its owner; a record that is about to be replaced does not count. Nothing
// is written. Errors: the card is refused.
[[nodiscard]] Result<Chart> find_chart(DoctorSession& session, const ChartInput& input,
                                       const std::optional<TransactionHash>& replaced = {});
// Returns what tells an import who the chart's patient is. REQUIRES: both outlive it.
[[nodiscard]] fhir::Recognise recogniser(const DoctorSession& session, const Chart& chart);
// Judges whether the records are the patient's, and notes it in the chart.
void judge_sources(DoctorSession& session, Chart& chart, const Sources& sources);
// Returns the JSON of a record; empty if it is not FHIR.
[[nodiscard]] std::string fhir_in(const RecordSource& source);
// Tells the writer what the labels of these records will do.
void warn_of_holds(DoctorSession& session, Chart& chart, const Sources& sources);
// Asks the hospital for the patient's holds, and warns if one of these records lacks their label.
void warn_of_unlabelled(DoctorSession& session, Chart& chart, const Sources& sources);
// Judges the records, and meets the card's owner. Errors: something speaks against them, and nobody said --yes.
[[nodiscard]] Result<void> open_chart(DoctorSession& session, Chart& chart, const Sources& sources, bool is_sure);
// "for Ann Lee (patient:d077…)"
[[nodiscard]] std::string whom(const Session& session, const Chart& chart);

// Lists what the doctor wrote for the patient, and returns the records that the hospital has lost. If it does not answer,
// the doctor is told, and none counts as lost.
[[nodiscard]] std::set<TransactionHash> lost_records(DoctorSession& session, const Identity& patient);

enum class Repeats : std::uint8_t {
  left_out,  // unless the hospital has lost the earlier record
  just_delivered,  // left out without asking the hospital
  written,
};
// What becomes of a record.
struct PlannedRecord {
  const RecordSource* source = nullptr;
  roles::RecordDraft draft;
  Bytes32 digest{};  // by which the agent knows these bytes again
  std::optional<roles::Written> before;  // the record that has them already: this one is left out
  std::optional<TransactionHash> replaces{};  // as the source says, or as the lost record did
  std::vector<TransactionHash> lost{};  // records that the agent forgets when this one is signed
};
// Reads all files once. A file that is there twice is planned once.
[[nodiscard]] Result<std::vector<PlannedRecord>> plan_records(DoctorSession& session, const Identity& patient,
                                                              std::span<const RecordSource> sources, Repeats repeats);

struct WrittenRow {
  std::optional<std::string> place;  // null: it is signed, and the hospital does not have it yet
  std::string htxm;
  std::string title;
  Omittable<Time> written{};
  Omittable<bool> before{};  // it was written earlier, and not again now
  Omittable<std::string> replaces{};
  Omittable<std::string> replaced_by{};
  Omittable<std::string> withdraws{};
  Omittable<std::string> withdrawn_by{};
  Omittable<bool> lost{};  // by the hospital, in a restore
  Omittable<std::string> hospital{};  // that stores it
  Omittable<bool> undelivered{};  // The emergency ended before a hospital took it.
  CADUCEUS_KEYS(WrittenRow, place, htxm, title, written, before, replaces, replaced_by, withdraws, withdrawn_by, lost, hospital,
                undelivered);
};
[[nodiscard]] WrittenRow written_row_of(const DoctorSession& session, const roles::Written& one);
struct WriteOutput {
  std::optional<std::uint64_t> batch;
  std::string patient;
  std::string name;
  std::vector<Message> warnings;
  std::vector<WrittenRow> records;
  CADUCEUS_KEYS(WriteOutput, batch, patient, name, warnings, records);
};
// Writes what is planned. Errors: as deliver(), or nothing could be signed.
[[nodiscard]] Result<std::vector<WrittenRow>> write_records(DoctorSession& session, const Chart& chart,
                                                            std::span<const RecordSource> sources, Repeats repeats);
// Adds what was written, and says if a record still waits for the hospital.
void add_written(const DoctorSession& session, const Chart& chart, std::vector<WrittenRow> records, Reported<WriteOutput>& report);

// The record that is to be replaced.
struct Replaced {
  TransactionHash htxm{};
  std::string place;
  std::string title;
  std::string content{};  // as it was signed
  std::optional<fhir::TypedRecord> typed{};  // if a form has made it
};
// Finds one of the doctor's records by its number, and reads it. Errors: it still waits, was replaced already, or cannot be read.
[[nodiscard]] Result<Replaced> find_corrected(DoctorSession& session, const CardInput& patient, const std::string& record);

// caduceus doctor check
void add_checking(std::vector<Operation<DoctorSession>>& table);

}  // namespace caduceus
