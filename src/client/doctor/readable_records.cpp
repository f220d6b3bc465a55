#include "client/doctor/readable_records.h"

#include <algorithm>
#include <map>
#include <set>

#include "client/doctor/emr_import.h"
#include "client/doctor/received_content.h"
#include "core/crypto/hash.h"
#include "core/roles/doctor/doctor_cases.h"
#include "core/roles/doctor/doctor_deliveries.h"
#include "core/roles/doctor/doctor_grants.h"
#include "core/roles/doctor/doctor_rights.h"
#include "core/roles/doctor/doctor_statuses.h"
#include "core/roles/doctor/patient_index.h"
#include "host/fhir/file.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

using Key = std::tuple<Identity, Identity, RecordPlace>;  // patient, hospital

std::string id_of(const Key& key) { return std::apply(roles::served_record_id, key); }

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

class Shelf {
 public:
  Shelf(const roles::WriteSet& view, const ReaderTerms& terms) : view_(view), terms_(terms) {}

  void add_written() {
    if (patients().empty() || !roles::has_patient_index(view_)) copies_ = written_copies(terms_.written);
    for (const Identity& patient : roles::met_among(view_, patients())) add_written(patient);
  }

  void add_granted() {
    std::vector<roles::ReceivedGrant> grants = roles::grants_from(view_, patients());
    for (const roles::ReceivedGrant& one : grants) {
      if (!is_in_force(one.content.grant.policy)) ended_.push_back(one.content.grant.policy);
    }
    std::erase_if(grants, [&](const roles::ReceivedGrant& one) { return !is_in_force(one.content.grant.policy); });
    if (grants.empty()) return;
    const Time first = std::ranges::min(grants, {}, &roles::ReceivedGrant::received).received;
    std::set<std::pair<std::string, RecordPlace>> asked;  // by which grant for which record
    for (const auto& [when, access] : roles::accesses_to(view_, patients(), first)) {
      for (const RecordPlace& place : access.records.items) asked.emplace(access.right.value, place);
    }
    for (const roles::ReceivedGrant& grant : grants) add_granted(grant, asked);
  }

  void add_emergencies() {
    const Time first(terms_.now.value() - std::min(terms_.now.value(), roles::case_life));
    std::map<Key, std::string> titles = titles_in_cases();
    for (const auto& [when, access] : roles::accesses_to(view_, patients(), first)) {
      if (access.kind != roles::AccessKind::emergency || !terms_.token.is_for(access.patient)) continue;
      for (const auto& [key, title] : titles) {
        if (std::get<0>(key) == access.patient && std::get<1>(key) == access.hospital) in_use_.emplace(key, title);
      }
      for (const roles::FetchedFile& file : access.files.items) {
        ReadableRecord& record = at({access.patient, access.hospital, file.place}, when);
        if (record.title.empty()) record.title = titles[{access.patient, access.hospital, file.place}];
        // The newest copy is the one that a web app has just fetched, and can show.
        if (std::error_code ignored; record.fetched && std::filesystem::exists(file.file.value, ignored)) record.file.clear();
        take_file(record, file);
      }
    }
  }

  // A fetch leaves out what is here already. So a copy outlasts its grant while a right that has been used covers it.
  void add_copies_of_ended_grants() {
    for (const Policy& policy : ended_) {
      const roles::GrantHistory history = view_.get(roles::doctor_grant_histories, policy.id).value_or(roles::GrantHistory{});
      for (const roles::FetchedFile& file : history.files.items) {
        const auto covered = in_use_.find({policy.patient, policy.hospital, file.place});
        if (std::error_code ignored; covered == in_use_.end() || !std::filesystem::exists(file.file.value, ignored)) continue;
        ReadableRecord& record = at(covered->first, policy.not_before);
        if (record.title.empty()) record.title = covered->second;
        if (record.files.empty()) take_file(record, file);
      }
    }
  }

  std::vector<ReadableRecord> finish() && {
    std::erase_if(all_, [&](const ReadableRecord& one) { return erased_.contains(one.id) || (one.htxm && is_erased(one, *one.htxm)); });
    const bool has_restored = view_.has_under(roles::restored_records, {});
    for (ReadableRecord& record : all_) {
      take_status(record);
      record.is_unconfirmed = record.htxm && view_.get(roles::unconfirmed_records, {record.hospital, *record.htxm});
      const bool is_restored = has_restored && record.is_own && view_.get(roles::restored_records, {record.hospital, *record.htxm});
      if ((record.is_unconfirmed || is_restored) && record.status == clinical::RecordStatus::current)
        record.status = clinical::RecordStatus::unknown;
      record.key = terms_.key;
    }
    std::ranges::stable_sort(all_, {}, [](const ReadableRecord& one) { return std::pair(one.since, one.id); });
    return std::move(all_);
  }

 private:
  [[nodiscard]] std::span<const Identity> patients() const { return terms_.token.patients.items; }

  [[nodiscard]] bool is_in_force(const Policy& policy) const {
    const bool is_time = policy.not_before <= terms_.now && terms_.now < policy.expires;
    return is_time && terms_.token.is_for(policy.patient) &&
           roles::standing_of(view_, policy, terms_.now).state != roles::GrantState::revoked;
  }

  // Finds the record of this place, or adds one.
  ReadableRecord& at(const Key& key, Time since) {
    const auto [known, is_new] = places_.emplace(key, all_.size());
    if (is_new) {
      ReadableRecord& record = all_.emplace_back();
      record.id = id_of(key);
      std::tie(record.patient, record.hospital) = std::tie(std::get<0>(key), std::get<1>(key));
      record.place = std::get<2>(key);
      record.since = since;
    }
    return all_[known->second];
  }

  void add_written(const Identity& patient) {
    const std::vector<roles::Written> all = roles::written_for(view_, patient);
    const roles::WrittenIndex index(all);
    for (const roles::Written& one : all) {
      ReadableRecord record;
      record.id = to_hex(one.htxm);
      record.patient = patient;
      record.hospital = terms_.hospital;
      record.place = one.record.place;
      record.title = one.record.title.value;
      record.since = one.record.written;
      record.htxm = one.htxm;
      record.is_own = true;
      record.file = copies_ ? (*copies_)[record.id] : written_copy(view_, terms_.written, one.htxm);
      if (!record.file.empty()) record.files.push_back(record.file);
      record.written = one.record.written;
      record.is_withdrawal = one.record.withdraws;
      record.status = clinical::RecordStatus::current;
      if (const roles::Written* const later = index.successor_of(one.htxm)) {
        record.status = later->record.withdraws ? clinical::RecordStatus::withdrawn : clinical::RecordStatus::corrected;
        if (!later->record.withdraws) record.corrected_by = later->htxm;
      }
      if (one.record.replaces) record.replaces = to_hex(*one.record.replaces);
      if (record.place) places_.emplace(Key{patient, terms_.hospital, *record.place}, all_.size());
      all_.push_back(std::move(record));
    }
  }

  void add_granted(const roles::ReceivedGrant& grant, const std::set<std::pair<std::string, RecordPlace>>& asked) {
    const Policy& policy = grant.content.grant.policy;
    const roles::GrantHistory history = view_.get(roles::doctor_grant_histories, policy.id).value_or(roles::GrantHistory{});
    const bool has_uses = roles::standing_of(view_, policy, terms_.now).uses_left > 0;
    // A wallet backdates a policy by the request window, to allow for slow clocks.
    const Time given = policy.not_before + request_window;
    for (std::size_t i = 0; i < policy.records.items.size(); ++i) {
      const RecordPlace& place = policy.records.items[i];
      ReadableRecord& record = at({policy.patient, policy.hospital, place}, grant.received);
      record.first_granted = record.is_granted ? std::min(record.first_granted, given) : given;
      record.is_granted = true;
      if (!history.files.items.empty()) in_use_.emplace(Key{policy.patient, policy.hospital, place}, record.title);
      if (record.title.empty()) record.title = grant.content.titles.items.at(i).value;
      const auto file = std::ranges::find(history.files.items, place, &roles::FetchedFile::place);
      const bool came = file != history.files.items.end();
      if (came) take_file(record, *file);
      // The chart names what was asked for in vain: it may be an allergy.
      if (!came && asked.contains({to_hex(policy.id), place})) record.keywords = {record.title};
      // What was asked for and did not come is not asked for by itself again: each answer is a use, and she sees it.
      if (has_uses && (came || !asked.contains({to_hex(policy.id), place}))) record.fetch_by = policy.id;
    }
  }

  void take_status(ReadableRecord& record) const {
    if (record.fetched && record.fetched->on_chain) record.writer = record.fetched->on_chain->doctor;
    const auto known = record.htxm ? view_.get(roles::known_statuses, {record.hospital, *record.htxm}) : std::nullopt;
    if (!known) return;
    const roles::StatedStatus& stated = known->status;
    record.status_as_of = known->as_of;
    record.writer = record.writer.value_or(stated.terms.doctor);
    record.written = stated.terms.written;
    // An author knows of a correction that the hospital does not have yet.
    if (record.is_own && !has_ended(stated.state)) return;
    record.status = chart_status(stated.state);
    record.corrected_by = stated.corrected_by;
    record.is_withdrawal = stated.state == roles::RecordState::withdrawal;
  }

  [[nodiscard]] bool is_erased(const ReadableRecord& record, const TransactionHash& htxm) const {
    return view_.get(roles::known_erasures, {record.hospital, htxm}).has_value();
  }

  void take_file(ReadableRecord& record, const roles::FetchedFile& file) {
    if (is_erased(record, file.htxm)) erased_.insert(record.id);
    record.files.emplace_back(file.file.value);
    std::error_code ignored;
    if (!record.file.empty() || !std::filesystem::exists(file.file.value, ignored)) return;
    record.file = file.file.value;
    record.fetched = file;
    record.htxm = file.htxm;
  }

  [[nodiscard]] std::map<Key, std::string> titles_in_cases() const {
    std::map<Key, std::string> all;
    view_.for_each_under(roles::doctor_cases, {}, [&](const TransactionHash& /*htxu*/, const roles::EmergencyCase& one) {
      if (!terms_.token.is_for(one.patient)) return true;
      for (const IndexEntry& entry : one.entries.items) all.emplace(Key{one.patient, entry.hospital, entry.place}, roles::title_of(entry));
      return true;
    });
    return all;
  }

  const roles::WriteSet& view_;
  const ReaderTerms& terms_;
  std::optional<std::map<std::string, std::filesystem::path>> copies_;  // nothing: each is looked up
  std::vector<ReadableRecord> all_;
  std::map<Key, std::size_t> places_;
  std::set<std::string> erased_;  // ids
  std::vector<Policy> ended_;
  std::map<Key, std::string> in_use_;  // the titles of the records that a used right covers
};

std::vector<ReadableRecord> shelved_records(const roles::WriteSet& view, const ReaderTerms& terms, bool with_written) {
  if (!roles::check_may_read(view, terms.licensed_until, terms.now)) return {};
  Shelf shelf(view, terms);
  if (with_written) shelf.add_written();
  shelf.add_granted();
  shelf.add_emergencies();
  shelf.add_copies_of_ended_grants();
  return std::move(shelf).finish();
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

Result<void> keep_copy(const DoctorSession& session, roles::WriteSet& step, const TransactionHash& htxm,
                       const std::filesystem::path& file) {
  const std::filesystem::path folder = written_folder(session);
  if (!written_copy(step, folder, htxm).empty()) return {};
  TRY_VOID(make_folder(folder));
  index_copy(step, htxm, file);
  return encrypt_copy(file, folder / (to_hex(htxm) + file.extension().string()), session.copies_key());
}

void index_by_patient(roles::WriteSet& step, const std::filesystem::path& written, Rng& rng) {
  roles::complete_patient_index(step, rng);
  for (const auto& [id, file] : written_copies(written)) {
    if (const auto htxm = decode<TransactionHash>(from_hex(id).value_or(Bytes()))) index_copy(step, *htxm, file);
  }
}

std::string record_id(const std::vector<ReadableRecord>& readable, const Identity& patient, const Identity& hospital,
                      const RecordPlace& place) {
  const auto found = std::ranges::find_if(
      readable, [&](const ReadableRecord& one) { return one.patient == patient && one.hospital == hospital && one.place == place; });
  return found == readable.end() ? id_of({patient, hospital, place}) : found->id;
}

std::vector<ReadableRecord> readable_records(const roles::WriteSet& view, const ReaderTerms& terms) {
  return shelved_records(view, terms, true);
}

std::vector<ReadableRecord> records_under_rights(const roles::WriteSet& view, const ReaderTerms& terms) {
  return shelved_records(view, terms, false);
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

std::set<std::filesystem::path> files_of(const std::vector<ReadableRecord>& records) {
  std::set<std::filesystem::path> all;
  std::error_code gone;
  for (const ReadableRecord& record : records) {
    for (const std::filesystem::path& file : record.files) all.insert(std::filesystem::canonical(file, gone));
  }
  all.erase(std::filesystem::path());
  return all;
}

Result<void> check_may_read(const DoctorSession& session) {
  const auto may = roles::check_may_read(session.step(), session.self().licence.licence.expires, session.now());
  return may ? Result<void>() : session.refused(session.say(Phrase::nothing_is_shown), may.error());
}

std::string ReadableRecord::name() const { return hospital.name.value + ":" + (place ? to_text(*place) : id.substr(0, 8)); }

std::filesystem::path written_folder(const DoctorSession& session) { return session.folder() / received_folder / "written"; }

std::string media_type_of_record(const std::filesystem::path& file, const SecretKey* key) {
  const auto first = CopyReader(file, key).next();
  const std::string_view beginning = first ? as_text(first->expose()).substr(0, 4096) : "";
  const std::string type = fhir::media_type_of(as_bytes(beginning), file);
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
