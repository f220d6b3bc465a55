// Finds the records that a doctor may read now, each with its status and its file. Commands, pages and FHIR show
// these and no others.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "client/doctor/session/access_tokens.h"
#include "client/doctor/session/doctor_session.h"
#include "client/doctor/session/record_copies.h"
#include "core/roles/doctor/chart/chart_basis.h"
#include "core/roles/records/record_origin.h"

namespace caduceus {

// The folder in a doctor's folder that holds the signed records which no hospital has stored yet.
constexpr const char* unsent_folder = "unsent";

// Returns the folder that holds copies of the doctor's records, and of what other programs have written through the agent.
[[nodiscard]] std::filesystem::path written_folder(const DoctorSession& session);
// Copies of what other programs had written: whoever POSTs a resource may read it again. Each is named by its htxM.
// Returns the files by their htxM, in hexadecimal.
[[nodiscard]] std::map<std::string, std::filesystem::path> written_copies(const std::filesystem::path& folder);
// Returns one of them without listing the folder; empty if there is none. REQUIRES: roles::has_patient_index().
[[nodiscard]] std::filesystem::path written_copy(const roles::WriteSet& view, const std::filesystem::path& folder,
                                                 const TransactionHash& htxm);
// Keeps a copy of a record, unless there is one. written_copy() finds it once the step is written.
[[nodiscard]] Result<void> keep_copy(const DoctorSession& session, roles::WriteSet& step, const TransactionHash& htxm,
                                     const DataFile& file);
// Does the same by moving a file that was fetched into the agent's copies.
[[nodiscard]] Result<void> adopt_copy(const DoctorSession& session, roles::WriteSet& step, const TransactionHash& htxm,
                                      const std::filesystem::path& file);
// Keeps the copy of a record, if there is one, under a second htxM, too.
[[nodiscard]] Result<void> repeat_copy(const DoctorSession& session, roles::WriteSet& step, const TransactionHash& from,
                                       const TransactionHash& to);
// Removes the copies of records that the agent has forgotten. A file that stays is shown nowhere.
void remove_written_copies(const DoctorSession& session, std::span<const TransactionHash> records);
// Returns the files of fetched records, "h1-2.3.json", and if wanted those in the folder of written ones.
[[nodiscard]] std::vector<std::filesystem::path> copies_on_disk(const DoctorSession& session, bool with_written);
[[nodiscard]] Result<void> remove_copy(const std::filesystem::path& file);
// Copies a file, which need not fit into memory, so that it is on disk when this returns. Mode 0600.
[[nodiscard]] Result<void> copy_durably(const std::filesystem::path& from, const std::filesystem::path& to);
// Encrypts the copies that earlier releases left plain. It reads no tables. After an interruption, call it again.
[[nodiscard]] Result<void> encrypt_plain_copies(const DoctorSession& session);
// Does the same for the records that wait in `unsent_folder`, whatever their size.
[[nodiscard]] Result<void> encrypt_plain_unsent(const DoctorSession& session);
// Indexes the rows and the copies that a backup or an earlier release has brought (core/roles/doctor/records/patient_index.h).
void index_by_patient(roles::WriteSet& step, const std::filesystem::path& written, Rng& rng);

// A row of roles::agent::chart_basis(), with the files that exist.
struct ReadableRecord {
  std::string id;  // of its DocumentReference, Binary, Bundle and Provenance
  Identity patient;
  Identity hospital;
  std::optional<RecordPlace> place;  // none: he signed it, and his hospital does not have it yet
  std::string title;
  Time since;  // when the agent got to know of it
  std::optional<TransactionHash> htxm;  // unknown until it was listed or fetched
  std::filesystem::path file;  // has its bytes; empty: they are not here
  std::vector<std::string> files;  // that one, and those that other rights have brought
  const SecretKey* key = nullptr;  // of the files that are encrypted
  std::optional<roles::FetchedFile> fetched;  // as the hospital gave it
  std::optional<roles::agent::Supplier> fetch_by;
  bool is_own = false;  // he wrote it
  bool is_fhir = false;  // by its catalogue, as is its size
  std::uint64_t size = 0;
  clinical::RecordStatus status = clinical::RecordStatus::unknown;  // as its hospital has signed it, or as its author knows it
  std::optional<TransactionHash> corrected_by;
  std::optional<Identity> writer;
  Time written;  // 0 if that is not known
  std::string replaces;  // another one's id
  std::uint64_t change = 0;
  roles::agent::LoadOrder order{};
  clinical::Source source{};  // before its file is looked at
  bool is_hidden = false;  // Then `file` is empty, and `files` are kept only for an undo.
  roles::HoldMark hold{};

  // Returns "h1:1.2", or the beginning of its id in place of a number that it does not have yet.
  [[nodiscard]] const std::string& name() const { return source.name; }
  // Says whether its bytes are missing, and can be fetched at no higher cost.
  [[nodiscard]] bool is_fetchable(roles::agent::FetchCost most) const { return file.empty() && fetch_by && fetch_by->cost <= most; }
  // Unlike ChartBasis::waiting, it also holds for the doctor's own records, and for those that no further page brings.
  [[nodiscard]] bool is_urgently_missing() const {
    return is_fhir && source.is_parsed() && source.feeds_chart() && file.empty() && !source.is_unconfirmed &&
           clinical::is_urgent(order.rank);
  }
  // Until its signer is known, a record shows neither an author nor another origin.
  [[nodiscard]] roles::RecordOrigin origin() const { return writer ? roles::origin_of(*writer) : roles::RecordOrigin::doctor; }
  [[nodiscard]] CopyReader reader() const { return {file, key}; }
};

// Whose agent it is, and for whom it reads.
struct ReaderTerms {
  Identity hospital;  // the doctor's
  std::filesystem::path written;  // the folder of written_copies()
  const TokenTerms& token;
  Time now;
  Time licensed_until{UINT64_MAX};
  const SecretKey* key = nullptr;  // of the agent's copies

  [[nodiscard]] static ReaderTerms of(const DoctorSession& session, const TokenTerms& token);
};

// Returns the records in the order in which they came. A record to which there are several rights is there once.
[[nodiscard]] std::vector<ReadableRecord> readable_records(const roles::WriteSet& view, const ReaderTerms& terms);

// Returns those of a basis, in its order.
[[nodiscard]] std::vector<ReadableRecord> readable_records(const roles::WriteSet& view, const ReaderTerms& terms,
                                                           const roles::agent::ChartBasis& basis);

// Returns those of the patients with a grant or an emergency in force.
[[nodiscard]] std::vector<ReadableRecord> records_under_rights(const roles::WriteSet& view, const ReaderTerms& terms);

// Returns those of one patient.
[[nodiscard]] std::vector<ReadableRecord> readable_records(const DoctorSession& session, const Identity& patient);
// Says whether one of these copies exists. With a right, only those count that it has brought.
[[nodiscard]] bool has_file(std::span<const roles::agent::Copy> copies, const roles::RightId* right = nullptr);
// Returns all their files, by paths without links.
[[nodiscard]] std::set<std::filesystem::path> files_of(const std::vector<ReadableRecord>& records);
// Says why no record is readable, so that nobody takes that for an empty chart. Errors: as roles::check_may_read().
[[nodiscard]] Result<void> check_may_read(const DoctorSession& session);

// Tells what a file is, by its first bytes.
[[nodiscard]] std::string media_type_of_record(const std::filesystem::path& file, const SecretKey* key);
[[nodiscard]] std::string media_type_of_record(const DataFile& file);

// Returns a record's bytes. Errors: there is no file, it is too long, or somebody has changed it since it was fetched.
[[nodiscard]] Checked<SecretBytes> read_unchanged(const ReadableRecord& record);

}  // namespace caduceus
