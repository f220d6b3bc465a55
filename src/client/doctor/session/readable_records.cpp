#include "client/doctor/session/readable_records.h"

#include <algorithm>
#include <map>
#include <set>

#include "client/doctor/session/received_content.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/doctor_rights.h"
#include "core/roles/doctor/records/patient_index.h"
#include "host/fhir/file.h"
#include "host/formats/any_file.h"
#include "host/store/durable_file.h"
#include "host/store/large_file.h"

namespace caduceus {
namespace {

bool is_as_fetched(const roles::FetchedFile& file, ByteView bytes) {
  RecordHasher hasher(file.salt, static_cast<std::uint32_t>(bytes.size()));
  hasher.add(bytes);
  return hasher.finish() == file.record;
}

std::string copy_ending(const roles::WriteSet& view, const TransactionHash& htxm) {
  const auto ending = view.get(roles::copy_endings, htxm);
  return ending ? std::string(as_text(ending->value)) : ".json";
}

void index_copy(roles::WriteSet& step, const TransactionHash& htxm, const std::filesystem::path& file) {
  const std::string ending = file.extension().string();
  if (ending != copy_ending(step, htxm)) step.put(roles::copy_endings, htxm, {Bytes(ending.begin(), ending.end())});
}

// A page can show only the agent's own copies, so those go before the files that the doctor saved.
void add_existing_files(ReadableRecord& record, std::vector<roles::agent::Copy> copies) {
  const auto is_agents = [](const roles::agent::Copy& one) {
    return std::filesystem::path(one.file.file.value).parent_path().parent_path().filename() == received_folder;
  };
  if (copies.size() > 1) std::ranges::stable_partition(copies, is_agents);
  if (!record.file.empty()) record.files.push_back(record.file);
  for (const roles::agent::Copy& one : copies) {
    std::filesystem::path file = record.files.emplace_back(one.file.file.value);
    if (std::error_code ignored; !record.file.empty() || !std::filesystem::exists(file, ignored)) continue;
    record.file = std::move(file);
    record.fetched = one.file;
  }
}

ReadableRecord record_without_file(const roles::agent::ReadableRow& readable) {
  const roles::agent::Row& row = readable.row;
  ReadableRecord record;
  record.source = readable.source();
  record.id = readable.is_own ? record.source.id : roles::served_record_id(row.key.patient, row.key.hospital, row.key.place);
  record.patient = row.key.patient;
  record.hospital = row.key.hospital;
  if (readable.is_delivered) record.place = row.key.place;
  record.title = row.title.value;
  record.since = row.since;
  record.htxm = row.htxm;
  record.fetch_by = readable.supplier;
  record.is_own = readable.is_own;
  record.is_fhir = row.is_fhir;
  record.size = row.size;
  record.status = record.source.status;
  record.corrected_by = row.corrected_by;
  record.writer = row.writer;
  record.written = row.written;
  if (readable.is_own && !row.earlier.items.empty()) record.replaces = to_hex(row.earlier.items.front());
  record.change = row.change;
  record.order = readable.order;
  record.is_hidden = readable.is_hidden;
  if (readable.is_damaged) record.source.absence = clinical::SourceReason::damaged;
  if (readable.is_hidden) record.source.absence = clinical::SourceReason::hidden;
  record.hold = row.hold;
  return record;
}

std::vector<ReadableRecord> records_of_patients(const roles::WriteSet& view, const ReaderTerms& terms, const std::set<Identity>& patients) {
  if (!roles::check_may_read(view, terms.licensed_until, terms.now)) return {};
  std::vector<ReadableRecord> all;
  for (const Identity& patient : patients) {
    std::vector<ReadableRecord> some = readable_records(view, terms, roles::agent::chart_basis(view, terms.hospital, patient, terms.now));
    if (patients.size() == 1) return some;
    std::ranges::move(some, std::back_inserter(all));
  }
  std::ranges::stable_sort(all, {}, &ReadableRecord::since);
  return all;
}

std::set<Identity> patients_under_rights(const roles::WriteSet& view, const ReaderTerms& terms) {
  std::set<Identity> all;
  for (const roles::agent::Right& right : roles::agent::rights_of(view, std::nullopt)) {
    if (right.kind != roles::agent::RightKind::authorship && right.is_in_force(terms.now) && terms.token.is_for(right.key.patient))
      all.insert(right.key.patient);
  }
  return all;
}

}  // namespace

std::map<std::string, std::filesystem::path> written_copies(const std::filesystem::path& folder) {
  std::map<std::string, std::filesystem::path> all;
  std::error_code error;
  for (auto file = std::filesystem::directory_iterator(folder, error); !error && file != std::filesystem::directory_iterator();
       file.increment(error)) {
    if (file->path().extension() != ".part") all.emplace(file->path().stem().string(), file->path());
  }
  return all;
}

std::filesystem::path written_copy(const roles::WriteSet& view, const std::filesystem::path& folder, const TransactionHash& htxm) {
  const std::filesystem::path file = folder / (to_hex(htxm) + copy_ending(view, htxm));
  std::error_code error;
  return std::filesystem::exists(file, error) ? file : std::filesystem::path();
}

Result<void> keep_copy(const DoctorSession& session, roles::WriteSet& step, const TransactionHash& htxm, const DataFile& file) {
  const std::filesystem::path folder = written_folder(session);
  if (!written_copy(step, folder, htxm).empty()) return {};
  TRY_VOID(make_folder(folder));
  index_copy(step, htxm, file.path());
  return encrypt_copy(file, folder / (to_hex(htxm) + file.path().extension().string()), session.copies_key());
}

Result<void> adopt_copy(const DoctorSession& session, roles::WriteSet& step, const TransactionHash& htxm,
                        const std::filesystem::path& file) {
  const std::filesystem::path folder = written_folder(session);
  TRY_VOID(make_folder(folder));
  index_copy(step, htxm, file);
  std::error_code error;
  std::filesystem::rename(file, folder / (to_hex(htxm) + file.extension().string()), error);
  if (error) return failure("cannot write {0}: {1}"_t, {folder.string(), Failure(error.message())});
  return {};
}

Result<void> repeat_copy(const DoctorSession& session, roles::WriteSet& step, const TransactionHash& from, const TransactionHash& to) {
  const std::filesystem::path file = written_copy(step, written_folder(session), from);
  if (file.empty()) return {};
  const std::filesystem::path second = file.parent_path() / (to_hex(to) + file.extension().string());
  index_copy(step, to, file);
  TRY_VOID(remove_copy(second));
  return copy_durably(file, second);
}

void remove_written_copies(const DoctorSession& session, std::span<const TransactionHash> records) {
  std::error_code ignored;
  for (const TransactionHash& htxm : records) std::filesystem::remove(written_copy(session.step(), written_folder(session), htxm), ignored);
}

std::vector<std::filesystem::path> copies_on_disk(const DoctorSession& session, bool with_written) {
  std::vector<std::filesystem::path> all;
  std::error_code none;
  const std::filesystem::path received = std::filesystem::canonical(session.folder() / received_folder, none);
  for (const auto& folder : std::filesystem::directory_iterator(received, none)) {
    if (folder.is_symlink(none)) continue;
    const bool is_written = folder.path().filename() == written_folder(session).filename();
    if (is_written && !with_written) continue;
    for (const auto& file : std::filesystem::directory_iterator(folder, none)) {
      const std::string stem = file.path().stem().string();
      if (is_written || parse_places(stem.substr(stem.rfind('-') + 1)).value_or(std::vector<RecordPlace>()).size() == 1)
        all.push_back(file);
    }
  }
  return all;
}

Result<void> copy_durably(const std::filesystem::path& from, const std::filesystem::path& to) {
  TRY_VOID(replace_content(from, to, to.string() + ".part"));
  return sync_files(to.parent_path(), {&to, 1});
}

Result<void> remove_copy(const std::filesystem::path& file) {
  std::error_code error;
  std::filesystem::remove(file, error);
  if (error) return failure("cannot write {0}: {1}"_t, {file.string(), Failure(error.message())});
  return {};
}

Result<void> encrypt_plain_copies(const DoctorSession& session) {
  for (const std::filesystem::path& file : copies_on_disk(session, true)) {
    if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored)) continue;
    if (file.extension() == ".part") {  // A crash has left it, and it may be plain.
      TRY_VOID(remove_copy(file));
    } else if (const CopyReader copy(file, &session.copies_key()); !copy.is_encrypted() && copy.size() <= longest_copy_shown) {
      TRY_VOID(encrypt_copy(file, file, session.copies_key()));
    }
  }
  return remove_copy(session.folder() / "copies-encrypted");  // Releases 0.3.0 and 0.4.0 marked this work with that file.
}

Result<void> encrypt_plain_unsent(const DoctorSession& session) {
  std::error_code ignored;
  const std::vector<std::filesystem::path> all(std::filesystem::directory_iterator(session.folder() / unsent_folder, ignored), {});
  for (const std::filesystem::path& file : all) {
    // A crash has left anything else, and no delivery waits with it.
    if (!std::filesystem::is_regular_file(file, ignored) || file.has_extension()) {
      std::filesystem::remove_all(file, ignored);
    } else if (!CopyReader(file, &session.copies_key()).is_encrypted()) {
      // The file may be a hard link to the doctor's own file, so it is replaced, and not written into.
      TRY_VOID(encrypt_copy(file, file, session.copies_key()));
    }
  }
  return {};
}

void index_by_patient(roles::WriteSet& step, const std::filesystem::path& written, Rng& rng) {
  roles::complete_patient_index(step, rng);
  for (const auto& [id, file] : written_copies(written)) {
    if (const auto htxm = decode<TransactionHash>(from_hex(id).value_or(Bytes()))) index_copy(step, *htxm, file);
  }
}

std::vector<ReadableRecord> readable_records(const roles::WriteSet& view, const ReaderTerms& terms) {
  std::set<Identity> patients(terms.token.patients.items.begin(), terms.token.patients.items.end());
  if (patients.empty()) {
    patients = patients_under_rights(view, terms);
    std::ranges::move(roles::met_among(view, {}), std::inserter(patients, patients.end()));
  }
  return records_of_patients(view, terms, patients);
}

std::vector<ReadableRecord> readable_records(const roles::WriteSet& view, const ReaderTerms& terms, const roles::agent::ChartBasis& basis) {
  auto unindexed = roles::has_patient_index(view) ? std::nullopt : std::optional(written_copies(terms.written));
  std::vector<ReadableRecord> all;
  all.reserve(basis.records.size());
  for (const roles::agent::ReadableRow& one : basis.records) {
    ReadableRecord& record = all.emplace_back(record_without_file(one));
    record.key = terms.key;
    if (one.is_own) record.file = unindexed ? (*unindexed)[record.id] : written_copy(view, terms.written, one.row.htxm.value());
    add_existing_files(record, one.row.copies.items);
    if (!one.is_hidden) continue;
    record.file.clear();
    record.fetched.reset();
  }
  return all;
}

std::vector<ReadableRecord> records_under_rights(const roles::WriteSet& view, const ReaderTerms& terms) {
  return records_of_patients(view, terms, patients_under_rights(view, terms));
}

std::vector<ReadableRecord> readable_records(const DoctorSession& session, const Identity& patient) {
  TokenTerms only;
  only.patients.items = {patient};
  return readable_records(session.step(), ReaderTerms::of(session, only));
}

ReaderTerms ReaderTerms::of(const DoctorSession& session, const TokenTerms& token) {
  const Licence& licence = session.self().licence.licence;
  return {licence.hospital, written_folder(session), token, session.now(), licence.expires, &session.copies_key()};
}

bool has_file(std::span<const roles::agent::Copy> copies, const roles::RightId* right) {
  std::error_code ignored;
  return std::ranges::any_of(copies, [&](const roles::agent::Copy& one) {
    return (right == nullptr || one.right == *right) && std::filesystem::exists(one.file.file.value, ignored);
  });
}

std::set<std::filesystem::path> files_of(const std::vector<ReadableRecord>& records) {
  std::set<std::filesystem::path> all;
  std::error_code gone;
  for (const ReadableRecord& record : records) {
    for (const std::string& file : record.files) all.insert(std::filesystem::canonical(file, gone));
  }
  all.erase(std::filesystem::path());
  return all;
}

Result<void> check_may_read(const DoctorSession& session) {
  const auto may = roles::check_may_read(session.step(), session.self().licence.licence.expires, session.now());
  return may ? Result<void>() : failure("no records are shown"_t, may.error());
}

std::filesystem::path written_folder(const DoctorSession& session) { return session.folder() / received_folder / "written"; }

std::string media_type_of_record(const std::filesystem::path& file, const SecretKey* key) { return media_type_of_record({file, key}); }

std::string media_type_of_record(const DataFile& file) {
  const std::string beginning = formats::file_part(file, 0, 4096).value_or("");
  const std::string type = fhir::media_type_of(as_bytes(beginning), file.path());
  return type == "application/json" && beginning.starts_with(R"({"resourceType":"Bundle")") ? "application/fhir+json" : type;
}

Checked<SecretBytes> read_unchanged(const ReadableRecord& record) {
  if (record.file.empty()) return reject(Reject::record_unknown);
  auto bytes = record.reader().whole(longest_copy_shown);
  if (!bytes) return reject(bytes.error());
  if (record.fetched && !is_as_fetched(*record.fetched, bytes->expose())) return reject(Reject::record_hash);
  return *std::move(bytes);
}

}  // namespace caduceus
