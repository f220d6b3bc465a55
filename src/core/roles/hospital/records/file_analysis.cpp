#include "core/roles/hospital/records/file_analysis.h"

#include "core/roles/hospital/records/history.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles {
namespace {

constexpr std::uint64_t most_analysed_bytes = 128U << 20U;  // of one record

clinical::AnalysedRecord to_analyse(const FileRecord& record, const clinical::RecordFacts* facts) {
  using enum clinical::Content;
  clinical::AnalysedRecord one{{}, record.place.batch, record.medium == Medium::text};
  clinical::Source& source = one.source;
  source.id = to_hex(record.htxm);
  source.hospital = record.terms.hospital.name.value;
  source.origin = origin_of(record.terms.doctor);
  source.title = record.title.value;
  source.written = static_cast<clinical::Seconds>(record.terms.written.value() / 1000);
  source.sequence = fact_number(record.place);
  source.content = record.medium == Medium::fhir ? fhir : document;
  if (record.size > most_analysed_bytes && (one.is_text || source.content == fhir)) source.content = unreadable;
  if (record.replaces) one.replaces = to_hex(*record.replaces);
  if (record.replaces && record.withdraws) source.content = notice;
  if (facts != nullptr) one.facts = *facts;
  return one;
}

std::vector<clinical::AnalysedRecord> to_analyse(const PatientFile& file) {
  std::vector<clinical::AnalysedRecord> all;
  all.reserve(file.records().size());
  for (const FileRecord& record : file.records()) all.push_back(to_analyse(record, file.facts(all.size())));
  return all;
}

}  // namespace

Bytes extend_older_facts(WriteSet& step, const Bytes& from) {
  constexpr std::size_t facts_at_once = 1024;
  const Bytes empty_lists = encode(std::array<clinical::RecordFacts::Names, 4>{});
  std::vector<std::pair<Bytes, Bytes>> rows;
  Bytes next;
  step.for_each_bytes(record_facts.id, {}, from, [&](ByteView key, ByteView value) {
    if (rows.size() == facts_at_once) next.assign(key.begin(), key.end());
    if (next.empty()) rows.emplace_back(Bytes(key.begin(), key.end()), Bytes(value.begin(), value.end()));
    return next.empty();
  });
  for (auto& [key, value] : rows) {
    if (decode<clinical::RecordFacts>(value)) continue;
    value.insert(value.end(), empty_lists.begin(), empty_lists.end());
    step.put_bytes(record_facts.id, key, SecretBytes(ByteView(value)));
  }
  return next;
}

FileAnalysis::FileAnalysis(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now)
    : patient_(patient), now_(now), file_(step, hospital, patient, PatientFile::Facts::whole), search_(step, file_) {}

Checked<void> FileAnalysis::advance(const ReadRecord& read, const CurrentReading& reading) {
  if (!finder_) {
    finder_.emplace(to_analyse(file_), static_cast<clinical::Seconds>(now_.value() / 1000));
    look_ahead();
    if (is_done() || reads_export_next_) return {};
  }
  const auto read_as_chart = [&](std::size_t i) -> Checked<SecretBytes> {
    const FileRecord& record = file_.records()[i];
    const clinical::AnalysedRecord& one = finder_->records()[i];
    const bool is_read = !record.is_erased && record.medium != Medium::picture && record.size <= most_analysed_bytes;
    Checked<SecretBytes> bytes = is_read ? read(record) : Checked<SecretBytes>();
    if (!bytes && bytes.error() != Reject::hospital_busy) {
      if (bytes.error() == Reject::record_damaged || record.damage) damaged_.insert(i);
      bytes = SecretBytes();
    }
    if (bytes && !one.facts) described_.insert(i);
    if (!bytes || bytes->size() == 0) return bytes;
    return SecretBytes(as_bytes(reading(std::string(as_text(bytes->expose())))));
  };
  for (std::size_t n = finder_->is_done() ? next_searched().size() : 0; n > 0; --n) {
    const std::size_t i = search_.pending().back();
    TRY(const SecretBytes bytes, read_as_chart(i));
    const clinical::AnalysedRecord& record = finder_->records()[i];
    const auto seconds = static_cast<clinical::Seconds>(now_.value() / 1000);
    search_.search_next(record.facts.value(), clinical::words_of_record(record, as_text(bytes.expose()), seconds));
  }
  if (!finder_->is_done()) TRY_VOID(finder_->advance(read_as_chart));
  look_ahead();
  return {};
}

std::span<const std::size_t> FileAnalysis::next_searched() const {
  constexpr std::size_t records_at_once = 16;
  return std::span(search_.pending()).last(std::min(search_.pending().size(), records_at_once));
}

// A short export, such as a list of allergies, takes no longer than a clinician's record, and should not queue behind long ones.
void FileAnalysis::look_ahead() {
  constexpr std::uint64_t most_quick_bytes = 32U << 10U;
  std::uint64_t bytes = 0;
  const std::vector<std::size_t> described = finder_->upcoming();
  for (const std::size_t i : finder_->is_done() ? next_searched() : std::span(described)) {
    const FileRecord& record = file_.records()[i];
    if (!record.is_erased && record.medium == Medium::other && origin_of(record.terms.doctor) == RecordOrigin::patient)
      bytes += record.size;
  }
  reads_export_next_ = bytes > most_quick_bytes;
}

void FileAnalysis::keep(WriteSet& step) const {
  search_.keep(step, file_);
  const auto is_erased = [&](std::uint64_t number) {
    const auto found = file_.index_of(number);
    return found && file_.records()[*found].is_erased;
  };
  for (const std::size_t i : described_) {
    const FileRecord& record = file_.records()[i];
    if (!record_at(step, patient_, record.place)) continue;
    clinical::RecordFacts facts = *finder_->records()[i].facts;
    // A record that is analysed again keeps its links to erased ones, which may hold it back and cannot be found anew.
    const auto earlier = step.get(record_facts, {patient_, record.place}).value_or(clinical::RecordFacts{});
    std::ranges::copy_if(earlier.updates.items, std::back_inserter(facts.updates.items),
                         [&](const clinical::RecordUpdate& one) { return is_erased(one.record) || is_erased(one.by); });
    if (damaged_.contains(i)) {
      facts.is_unreadable = true;
      facts = step.get(record_facts, {patient_, record.place}).value_or(facts);
      facts.derivation = clinical::derivation_version;
    }
    step.put(record_facts, {patient_, record.place}, facts);
  }
  if (described_.empty()) return;
  const RecordPlace& first = file_.records()[*described_.begin()].place;
  for (const std::size_t i : damaged_) {
    const FileRecord& record = file_.records()[i];
    const RecordPlace before = record.damage.value_or(RecordDamage{}).blind_from.value_or(first);
    step.put(damaged_records, {patient_, record.htxm}, RecordDamage{std::min(before, first)});
  }
  note_file_change(step, patient_, damaged_.empty() ? std::optional(first) : std::nullopt);
}

Checked<void> analyse_file(WriteSet& step, const Identity& hospital, const Identity& patient, const ReadRecord& read, Time now) {
  FileAnalysis analysis(step, hospital, patient, now);
  while (!analysis.is_done()) TRY_VOID(analysis.advance(read, [](std::string stored) { return stored; }));
  analysis.keep(step);
  while (extend_outline(step, patient) == OutlineState::growing) {
  }
  return {};
}

}  // namespace caduceus::roles
