#include "core/roles/hospital/file_analysis.h"

#include "core/roles/hospital/hospital_readmission.h"

namespace caduceus::roles {
namespace {

constexpr std::uint64_t most_analysed_bytes = 128U << 20U;  // of one record

bool is_picture(std::string_view media_type) {
  return media_type.starts_with("image/") || media_type.starts_with("video/") ||
         clinical::is_among(media_type, {"application/pdf", "application/dicom"});
}

clinical::AnalysedRecord to_analyse(const WriteSet& step, const HeldRecord& record) {
  using enum clinical::Content;
  clinical::AnalysedRecord one{{}, record.place.batch, record.media_type.value.starts_with("text/")};
  clinical::Source& source = one.source;
  source.id = to_hex(hash_of(record.terms));
  source.hospital = record.terms.hospital.name.value;
  source.title = record.title.value;
  source.written = static_cast<clinical::Seconds>(record.terms.written.value() / 1000);
  source.sequence = fact_number(record.place);
  source.content = record.media_type.value.starts_with("application/fhir+json") ? fhir : document;
  if (record.size > most_analysed_bytes && (one.is_text || source.content == fhir)) source.content = unreadable;
  if (const auto& note = record.note.value; note && note->replaces) {
    one.replaces = to_hex(*note->replaces);
    if (note->withdraws) source.content = notice;
  }
  one.facts = facts_of(step, record);
  return one;
}

std::vector<clinical::AnalysedRecord> to_analyse(const WriteSet& step, const PatientFile& file) {
  std::vector<clinical::AnalysedRecord> all;
  all.reserve(file.records().size());
  for (const HeldRecord& record : file.records()) all.push_back(to_analyse(step, record));
  return all;
}

}  // namespace

std::optional<clinical::RecordFacts> facts_of(const WriteSet& step, const HeldRecord& record) {
  auto facts = step.get(record_facts, {record.patient, record.place});
  if (!facts && (record.is_erased || record.terms.doctor == desk())) facts.emplace();
  return facts;
}

void reduce_erased_facts(WriteSet& step, const Identity& patient) {
  std::map<RecordPlace, clinical::RecordFacts> all;
  step.for_each_under(record_facts, encode(patient), [&](const auto& key, clinical::RecordFacts facts) {
    all.emplace(key.second, std::move(facts));
    return true;
  });
  std::set<clinical::RecordFacts::Name> still_named;
  std::vector<RecordPlace> erased;
  for (const auto& [place, facts] : all) record_at(step, patient, place) ? add_names(still_named, facts) : erased.push_back(place);
  for (const RecordPlace& place : erased) step.put(record_facts, {patient, place}, after_erasure(all.at(place), still_named));
}

FileAnalysis::FileAnalysis(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now)
    : file_(step, hospital, patient), finder_(to_analyse(step, file_), static_cast<clinical::Seconds>(now.value() / 1000)) {}

Checked<void> FileAnalysis::advance(const ReadRecord& read, const CurrentReading& reading) {
  return finder_.advance([&](std::size_t i) -> Checked<SecretBytes> {
    const HeldRecord& record = file_.records()[i];
    const clinical::AnalysedRecord& one = finder_.records()[i];
    const bool is_read = !record.is_erased && !is_picture(record.media_type.value) && record.size <= most_analysed_bytes;
    Checked<SecretBytes> bytes = is_read ? read(record) : Checked<SecretBytes>();
    if (!bytes && bytes.error() == Reject::record_erased) bytes = SecretBytes();
    if (bytes && !one.facts) described_.insert(i);
    if (!bytes || bytes->size() == 0) return bytes;
    return SecretBytes(as_bytes(reading(std::string(as_text(bytes->expose())))));
  });
}

void FileAnalysis::keep(WriteSet& step) const {
  for (const std::size_t i : described_) {
    const HeldRecord& record = file_.records()[i];
    if (record_at(step, record.patient, record.place)) step.put(record_facts, {record.patient, record.place}, *finder_.records()[i].facts);
  }
}

Checked<void> analyse_file(WriteSet& step, const Identity& hospital, const Identity& patient, const ReadRecord& read, Time now) {
  FileAnalysis analysis(step, hospital, patient, now);
  while (!analysis.is_done()) TRY_VOID(analysis.advance(read, [](std::string stored) { return stored; }));
  analysis.keep(step);
  return {};
}

}  // namespace caduceus::roles
