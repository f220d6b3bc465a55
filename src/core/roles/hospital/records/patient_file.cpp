#include "core/roles/hospital/records/patient_file.h"

#include "core/clinical/text/rtf.h"
#include "core/roles/grant_messages.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/intake.h"

namespace caduceus::roles {
namespace {

using OutlineKey = std::pair<Identity, std::uint32_t>;  // has the complement of the row's number, so the last row comes first
template <class T>
using OutlineRow = std::array<T, outline_row_records>;
using FoundFacts = std::optional<clinical::RecordFacts>;
constexpr Table<OutlineKey, OutlineRow<FileRecord>> outlined_records{hospital_table::outlined_records};
using OutlinedKeys = OutlineRow<std::pair<clinical::RecordFacts::Keys, clinical::RecordFacts::Keys>>;
constexpr Table<OutlineKey, std::pair<OutlineRow<FoundFacts>, OutlinedKeys>> outlined_facts{hospital_table::outlined_facts};

struct OutlineEnd {
  std::uint32_t rows = 0;
  std::optional<RecordPlace> place{};
};

OutlineEnd outline_end(const WriteSet& step, const Identity& patient) {
  OutlineEnd end;
  step.for_each_under(outlined_records, encode(patient), [&](const OutlineKey& key, const OutlineRow<FileRecord>& row) {
    if (row.back().derivation == clinical::derivation_version) end = {~key.second + 1, row.back().place};
    return false;
  });
  // A release that keeps no outline may have given the records other numbers.
  return end.place && step.get(records_by_place, {patient, *end.place}) ? end : OutlineEnd{};
}

// Decodes in place, since moving the values would take as long again.
template <class T>
void read_each(Reader& reader, std::span<T> row) {
  for (T& one : row) CHECK(caduceus::read(reader, one).has_value());
}

void read_whole_facts(Reader& reader, std::span<FoundFacts> row) {
  read_each(reader, row);
  for (FoundFacts& one : row) CHECK(caduceus::read(reader, one.value().offers) && caduceus::read(reader, one.value().seeks));
}

template <class T>
void read_outline(const WriteSet& step, TableId table, const Identity& patient, std::span<T> into,
                  void (*read_row)(Reader&, std::span<T>)) {
  if (into.empty()) return;
  const Bytes prefix = encode(patient);
  step.for_each_bytes(table, prefix, prefix, [&](ByteView /*key*/, ByteView row) {
    Reader reader(row);
    read_row(reader, into.last(outline_row_records));
    into = into.first(into.size() - outline_row_records);
    return !into.empty();
  });
}

std::vector<TransactionHash> after_outline(const WriteSet& step, const Identity& patient, const OutlineEnd& end, std::size_t most) {
  std::vector<TransactionHash> all;
  const Bytes first = end.place ? encode(std::pair(patient, *end.place)) : encode(patient);
  step.for_each_from(records_by_place, encode(patient), first, [&](const auto& key, const TransactionHash& htxm) {
    if (end.place != key.second) all.push_back(htxm);
    return all.size() < most;
  });
  return all;
}

Medium medium_of(std::string_view media_type) {
  if (media_type.starts_with("application/fhir+json")) return Medium::fhir;
  if (clinical::has_readable_text(media_type)) return Medium::text;
  const bool is_picture = media_type.starts_with("image/") || media_type.starts_with("video/") ||
                          clinical::is_among(media_type, {"application/pdf", "application/dicom"});
  return is_picture ? Medium::picture : Medium::other;
}

clinical::RankedEntry keyword_entry_of(const HeldRecord& held, const RecordNote& note) {
  if (note.withdraws) return {};
  clinical::Texts keywords{held.title.value};
  for (const auto& word : note.keywords.items) keywords.push_back(word.value);
  return clinical::entry_of_keywords(keywords);
}

FileRecord file_record_of(const WriteSet& step, const TransactionHash& htxm) {
  const HeldRecord held = step.get(held_records, htxm).value();
  const RecordNote note = held.note.value.value_or(RecordNote{});
  return {held.place,
          htxm,
          held.terms,
          held.body,
          held.title,
          medium_of(held.media_type.value),
          held.size,
          held.is_erased,
          is_hidden(step, htxm),
          is_notice(held),
          step.get(imported_records, htxm).has_value(),
          step.get(record_digests, htxm),
          note.replaces,
          note.withdraws,
          keyword_entry_of(held, note)};
}

FoundFacts found_facts(const WriteSet& step, const Identity& patient, const FileRecord& record) {
  auto facts = step.get(record_facts, {patient, record.place});
  if (facts && facts->derivation != clinical::derivation_version && !record.is_erased) facts.reset();
  if (!facts && (record.is_erased || record.is_notice)) facts.emplace();
  return facts;
}

// Release 0.4.0 noted no batch, so an inherited record is also known by its terms.
bool is_inherited_by(const Identity& hospital, const RecordTerms& terms) { return terms.hospital.name != hospital.name; }

}  // namespace

bool was_moved(const WriteSet& step, const Identity& hospital, const HeldRecord& record) {
  return is_inherited_by(hospital, record.terms) || step.get(moved_batches, {record.patient, record.place.batch}).has_value();
}

PatientFile::PatientFile(const WriteSet& step, Identity hospital, const Identity& patient, Facts wanted)
    : hospital_(std::move(hospital)), patient_(patient) {
  const OutlineEnd end = outline_end(step, patient);
  const std::size_t outlined = end.rows * outline_row_records;
  const std::vector<TransactionHash> rest = after_outline(step, patient, end, SIZE_MAX);
  records_.resize(outlined + rest.size());
  read_outline(step, outlined_records.id, patient, std::span(records_).first(outlined), read_each<FileRecord>);
  for (std::size_t i = outlined; i < records_.size(); ++i) records_[i] = file_record_of(step, rest[i - outlined]);
  if (wanted != Facts::skipped) {
    facts_.resize(records_.size());
    read_outline(step, outlined_facts.id, patient, std::span(facts_).first(outlined),
                 wanted == Facts::whole ? &read_whole_facts : &read_each<FoundFacts>);
    for (std::size_t i = outlined; i < records_.size(); ++i) facts_[i] = found_facts(step, patient, records_[i]);
  }
  if (outlined > 0) apply_erasures(step, patient);
  const auto damage = damage_of(step, patient);
  const auto holds = holds_of(step, patient);
  std::set<std::uint32_t> moved;
  step.for_each_under(moved_batches, encode(patient), [&](const auto& key, Byte /*value*/) { moved.insert(key.second); });
  for (FileRecord& record : records_) {
    record.is_moved = is_inherited_by(hospital_, record.terms) || moved.contains(record.place.batch);
    if (const auto found = damage.find(record.htxm); found != damage.end()) record.damage = found->second;
    if (const auto found = holds.find(record.htxm); found != holds.end()) record.hold = found->second;
  }
  find_states();
  for (const Exclusion& one : exclusions_of(step, patient)) {
    if (one.is_excluded) choices_.emplace(one.subject, one.time);
  }
  if (!has_choices()) return;
  exclude_copies();
  find_exclusions();
}

// A release that keeps no outline may have erased one of its records.
void PatientFile::apply_erasures(const WriteSet& step, const Identity& patient) {
  const std::set<TransactionHash> erased = erasures_of(step, patient);
  for (FileRecord& record : records_) {
    if (!record.is_erased && erased.contains(record.htxm)) record = file_record_of(step, record.htxm);
  }
}

void PatientFile::find_states() {
  for (const FileRecord& record : records_) {
    if (!record.replaces) continue;
    revisions_.add(record.htxm, *record.replaces, record.withdraws);
    replaced_.try_emplace(*record.replaces);
  }
  for (std::size_t i = 0; i < records_.size(); ++i) {
    FileRecord& record = records_[i];
    const auto replaced = replaced_.find(record.htxm);
    if (replaced != replaced_.end()) replaced->second = i;
    if (replaced != replaced_.end() || record.withdraws) record.state = revisions_.status_of(record.terms).state;
  }
}

// After a restore, a hidden record comes again under another htxM. A duplicate that the patient had, and did not hide, stays.
void PatientFile::exclude_copies() {
  for (const FileRecord& record : records_) {
    const auto choice = record.digest ? choices_.find(excluded_content_subject(*record.digest)) : choices_.end();
    if (choice != choices_.end() && choice->second < record.terms.written)
      choices_.emplace(revisions_.first_version(record.htxm), choice->second);
  }
}

// These are the subjects_of() each record. The exclusion of a repeat is the wallet's, and not the patient's.
void PatientFile::find_exclusions() {
  const Bytes32 keeper = subject_of(hospital_);
  for (FileRecord& record : records_) {
    const Bytes32 origin = record.terms.hospital == hospital_ ? keeper : subject_of(record.terms.hospital);
    const TransactionHash first = revisions_.first_version(record.htxm);
    record.is_hidden_as_repeat = is_set(hidden_as_repeat_subject(first));
    record.is_shown_in_emergencies = is_set(shown_in_emergencies_subject(first));
    for (const Bytes32& subject : {first, keeper, origin}) {
      if (record.is_hidden_as_repeat && subject == first) continue;
      if (const auto found = choices_.find(subject); found != choices_.end())
        record.excluded_since = std::min(found->second, record.excluded_since.value_or(found->second));
    }
  }
}

std::optional<Time> PatientFile::set_since(const Bytes32& subject) const {
  const auto found = choices_.find(subject);
  return found == choices_.end() ? std::nullopt : std::optional(found->second);
}

std::set<std::uint32_t> PatientFile::outdated_entries(const FileRecord& record) const {
  if (!has_choices() || !is_set(outdated_subject(record.htxm))) return {};
  constexpr std::uint64_t least_entry_bytes = 8;
  std::set<std::uint32_t> positions;
  for (std::uint32_t i = 0; i < most_outdated_positions && i <= record.size / least_entry_bytes; ++i) {
    if (is_set(outdated_subject(record.htxm, i))) positions.insert(i);
  }
  return positions;
}

std::optional<std::size_t> PatientFile::index_of(std::uint64_t number) const {
  const auto found = std::ranges::lower_bound(records_, number, {}, [](const FileRecord& one) { return fact_number(one.place); });
  if (found == records_.end() || fact_number(found->place) != number) return std::nullopt;
  return static_cast<std::size_t>(found - records_.begin());
}

std::optional<std::size_t> PatientFile::replaced_by(const FileRecord& record) const {
  return record.replaces ? replaced_.at(*record.replaces) : std::nullopt;
}

std::set<TransactionHash> erasures_of(const WriteSet& step, const Identity& patient) {
  std::set<TransactionHash> erased;
  step.for_each_under(erased_records, encode(patient), [&](const auto& key, Byte /*value*/) { return erased.insert(key.second).second; });
  return erased;
}

bool has_outline(const WriteSet& step, const Identity& patient) {
  return step.get_bytes(outlined_records.id, encode(OutlineKey(patient, ~0U))).has_value();
}

bool outgrows_outline(const WriteSet& step, const Identity& patient) {
  return after_outline(step, patient, outline_end(step, patient), outline_row_records).size() == outline_row_records;
}

OutlineState extend_outline(WriteSet& step, const Identity& patient) {
  constexpr std::size_t records_at_once = 16 * outline_row_records;
  OutlineEnd end = outline_end(step, patient);
  if (end.rows == 0) drop_outline(step, patient);
  const std::vector<TransactionHash> rest = after_outline(step, patient, end, records_at_once);
  if (end.rows == 0 && rest.size() < outline_row_records) return OutlineState::complete;
  OutlineRow<FileRecord> records;
  std::pair<OutlineRow<FoundFacts>, OutlinedKeys> row;
  for (std::size_t n = 0; n < rest.size(); ++n) {
    const std::size_t i = n % outline_row_records;
    records.at(i) = file_record_of(step, rest[n]);
    FoundFacts facts = found_facts(step, patient, records.at(i));
    if (!facts) return OutlineState::awaits_analysis;
    row.second.at(i) = {std::exchange(facts->offers, {}), std::exchange(facts->seeks, {})};
    row.first.at(i) = std::move(facts);
    if (i + 1 < outline_row_records) continue;
    step.put(outlined_records, {patient, ~end.rows}, records);
    step.put(outlined_facts, {patient, ~end.rows}, row);
    ++end.rows;
  }
  return rest.size() == records_at_once ? OutlineState::growing : OutlineState::complete;
}

void drop_outline(WriteSet& step, const Identity& patient) {
  for (std::uint32_t row = 0; step.get(outlined_records, {patient, ~row}); ++row) {
    step.erase(outlined_records, {patient, ~row});
    step.erase(outlined_facts, {patient, ~row});
    step.put(changed_files, patient, Byte{1});
  }
}

void drop_stale_outline(WriteSet& step, const Identity& patient) {
  const std::set<TransactionHash> erased = erasures_of(step, patient);
  if (erased.empty()) return;
  bool is_stale = false;
  step.for_each_under(outlined_records, encode(patient), [&](const OutlineKey& /*key*/, const OutlineRow<FileRecord>& row) {
    is_stale = std::ranges::any_of(row, [&](const FileRecord& one) { return !one.is_erased && erased.contains(one.htxm); });
    return !is_stale;
  });
  if (!is_stale) return;
  drop_outline(step, patient);
  note_file_change(step, patient);
}

}  // namespace caduceus::roles
