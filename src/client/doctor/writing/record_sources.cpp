// Reads what a doctor's records come from: files, and what was imported of them. `doctor check` says what `doctor write`
// would do with these, and whose they seem to be, and writes nothing.
#include <map>
#include <nlohmann/json.hpp>

#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/import/emr_import.h"
#include "client/doctor/writing/doctor_writing.h"
#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/records/patient_names.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

using nlohmann::json;

// Shortens a text to so many bytes, and not within a character.
std::string shortened(std::string text, std::size_t most) {
  if (text.size() <= most) return text;
  while (most > 0 && (static_cast<unsigned char>(text[most]) & 0xc0U) == 0x80U) --most;
  text.resize(most);
  return text;
}

std::string text_in(const json& record, const char* key) {
  return record.is_object() && record.contains(key) && record[key].is_string() ? record[key].get<std::string>() : std::string();
}

// Only what the patient's index can take.
roles::RecordNote note_in(const json& record) {
  roles::RecordNote note;
  if (!record.contains("keywords") || !record["keywords"].is_array()) return note;
  for (const json& keyword : record["keywords"]) {
    const std::string text = keyword.is_string() ? shortened(keyword.get<std::string>(), 64) : std::string();
    if (!text.empty() && note.keywords.items.size() < 64) note.keywords.items.push_back({text});
  }
  return note;
}

// Reads what the index says of resources and files that gave no record.
std::vector<LeftOut> left_out_in(const Session& session, const json& index) {
  const auto reason = [&](const json& row, const std::string& english) {
    const auto message = reason_in_index(row);
    return message ? session.say(*message) : english;
  };
  std::vector<LeftOut> all;
  for (const json& one : index.value("refused", json::array())) {
    const json outcome = one.is_object() ? one.value("outcome", json()) : json();
    const json issues = outcome.is_object() ? outcome.value("issue", json()) : json();
    const std::string why = issues.is_array() && !issues.empty() ? text_in(issues.front(), "diagnostics") : "";
    const json entry = one.is_object() ? one.value("entry", json()) : json();
    all.push_back({text_in(one, "source"), entry.is_number_unsigned() ? entry.get<std::uint64_t>() : 0, text_in(one, "resource"),
                   reason(one, why), !why.empty() && text_in(issues.front(), "code") == "business-rule"});
  }
  for (const json& one : index.value("failed", json::array())) {
    all.push_back({text_in(one, "source"), std::nullopt, "", reason(one, text_in(one, "why"))});
  }
  return all;
}

// Takes the text of an import's index. `files` has the file of each record, or is empty if they are in the import's folder.
Result<Sources> sources_in_index(const Session& session, const std::filesystem::path& emr, std::string_view text,
                                 std::span<const DataFile> files, const std::vector<std::uint64_t>& only, Purpose purpose) {
  const auto path = emr / "index.json";
  const auto index = parse_json(text, most_record_values);
  const auto wrong = failure("{0} was not created by caduceus emr import"_t, {path.string()});
  if (!index.is_object() || !index.contains("records") || !index["records"].is_array()) return wrong;
  std::vector<RecordSource> all;
  std::map<std::filesystem::path, std::string> charsets;
  for (const json& record : index["records"]) {
    const std::string file = text_in(record, "file"), media_type = text_in(record, "media_type");
    if (file.empty() || media_type.empty()) return wrong;
    // The file's name alone counts: an index does not reach into other folders.
    all.push_back({files.empty() ? DataFile(emr / std::filesystem::path(file).filename()) : files[all.size()],
                   shortened(text_in(record, "title"), 256), text_in(record, "date"), media_type,
                   shortened(one_line(text_in(record, "patient")), 256), note_in(record)});
    charsets[all.back().file.location()] = text_in(record, "charset");
  }
  Sources sources{{}, left_out_in(session, index)};
  for (const std::uint64_t number : only) {
    if (number >= all.size()) {
      return failure("{0} has no record {2}: its last one is number {1}"_t,
                     {path.string(), std::to_string(all.size()), std::to_string(number)});
    }
    sources.records.push_back(all[number]);
  }
  if (only.empty()) sources.records = std::move(all);
  if (purpose == Purpose::write && sources.records.empty()) return failure("{0} has no records"_t, {emr.string()});
  if (sources.records.size() > 4096) return failure("at most 4,096 records at once: choose with --only"_t);
  for (RecordSource& source : sources.records) {
    source.subjects = subjects_in(source.file, source.media_type, charsets[source.file.location()]);
    if (source.subjects.empty() && !source.patient.empty()) source.subjects.push_back({{source.patient}, {}, {}, {}, {}});
  }
  return sources;
}

struct CheckInput {
  ChartInput chart;
  SourceInput sources;

  void declare(const Command& command) {
    chart.declare(command);
    sources.declare(command);
  }
};

// Counts the resources of a record; 0 for what is no FHIR.
std::size_t resources_in(const RecordSource& source) {
  if (source.media_type != "application/fhir+json") return 0;
  const auto bytes = read_data_file(source.file, fhir::most_records_size);
  if (!bytes) return 0;
  const json bundle = parse_json(as_text(bytes->expose()), most_record_values);
  return bundle.is_object() && bundle.contains("entry") ? bundle["entry"].size() : 0;
}

// Says what a record is, for people.
std::string kind_of(const Session& session, const std::string& media_type, std::size_t resources) {
  if (resources > 0) return session.say("medical data, {0} entries"_t, {std::to_string(resources)});
  if (media_type == "application/dicom") return session.say("medical image"_t);
  if (media_type == "application/pdf") return "PDF";
  if (media_type.starts_with("image/")) return session.say("picture"_t);
  if (media_type.starts_with("text/")) return session.say("text"_t);
  return media_type;
}

struct PlannedRow {
  std::string title;
  std::string date;
  std::string media_type;
  std::uint64_t size = 0;
  std::string patient;
  std::uint64_t resources = 0;  // 0: it is not FHIR
  bool before = false;
  Omittable<std::optional<std::string>> place{};
  CADUCEUS_KEYS(PlannedRow, title, date, media_type, size, patient, resources, before, place);
};
struct UnusedSource {
  std::string source;
  std::string why;
  Omittable<std::uint64_t> entry{};
  Omittable<std::string> resource{};
  CADUCEUS_KEYS(UnusedSource, source, why, entry, resource);
};
struct CheckedFiles {
  std::string patient;
  std::string name;
  std::vector<std::string> names;
  std::string person;
  bool fits = false;
  Message why;
  std::vector<Message> warnings;
  std::vector<PlannedRow> records;
  std::vector<UnusedSource> refused;  // resources that are left out
  std::vector<UnusedSource> failed;  // files that give no record: nothing is written with one of them
  std::vector<Message> hold_warnings{};  // those of the warnings that are about held records
  std::vector<TextSample> samples{};  // of the texts that were read in the stated character set
  CADUCEUS_KEYS(CheckedFiles, patient, name, names, person, fits, why, warnings, records, refused, failed, hold_warnings, samples);
};

void add_planned(const Session& session, const std::vector<PlannedRecord>& planned, Reported<CheckedFiles>& report) {
  std::vector<std::vector<std::string>> rows;
  for (const PlannedRecord& one : planned) {
    const RecordSource& source = *one.source;
    const std::size_t resources = resources_in(source);
    PlannedRow record{source.title, source.date, source.media_type, one.draft.size, source.patient, resources, one.before.has_value()};
    const bool is_study = source.media_type == "application/x-tar" && !source.subjects.empty();
    std::string kind = kind_of(session, is_study ? "application/dicom" : source.media_type, resources);
    if (one.before) {
      const auto& place = one.before->record.place;
      record.place.emplace(place ? std::optional(to_text(*place)) : std::nullopt);
      kind = session.say("{0}  {1} (written before)"_t, {kind, place ? to_text(*place) : session.say("waits"_t)});
    }
    report.output.records.push_back(std::move(record));
    rows.push_back({one_line(source.title), kind});
  }
  report.say_in_columns(rows);
}

void add_left_out(const Session& session, const std::vector<LeftOut>& all, Reported<CheckedFiles>& report) {
  for (const LeftOut& one : all) {
    if (one.entry) report.output.refused.push_back({one.source, one.why, *one.entry, one.resource});
    if (!one.entry) report.output.failed.push_back({one.source, one.why});
    report.say(
        session.say(one.entry ? "left out: {0}"_t : "doctor write would write nothing until this file can be read, or is left out: {0}"_t,
                    {one.in_words(session)}));
  }
}

Result<Reported<CheckedFiles>> check_files(DoctorSession& session, const CheckInput& input) {
  TRY(Chart chart, find_chart(session, input.chart));
  const ImportedFiles files(session);
  TRY(const Sources sources, read_sources(session, input.sources, Purpose::check, recogniser(session, chart)));
  TRY(const auto planned, plan_records(session, chart.patient(), sources.records, Repeats::left_out));
  judge_sources(session, chart, sources);
  warn_of_unlabelled(session, chart, sources);
  const Judgement& judged = chart.judged;
  Reported report(CheckedFiles{to_string(chart.patient()),
                               chart.name,
                               judged.names,
                               judged.person,
                               judged.refusal.empty(),
                               judged.refusal,
                               judged.warnings,
                               {},
                               {},
                               {}});
  report.output.hold_warnings = chart.hold_warnings;
  report.say(whom(session, chart));
  report.say(judged.person.empty() ? session.say("no patient is named in them"_t) : session.say("named in them: {0}"_t, {judged.person}));
  if (!judged.refusal.empty())
    report.say(
        session.say("{0} — --yes writes them anyway, --only chooses some of an import's records, --patient-name sets the patient's name"_t,
                    {session.say(judged.refusal)}));
  for (const Message& warning : judged.warnings) report.say(session.say(warning));
  add_planned(session, planned, report);
  add_left_out(session, sources.left_out, report);
  report.output.samples = sources.samples;
  for (const TextSample& one : sources.samples)
    report.say(session.say("check that {0} reads correctly: {1}"_t, {shown_text(one.source, 200), one.text}));
  report.say(session.say("nothing was written"_t));
  return report;
}

}  // namespace

ImportedFiles::~ImportedFiles() { drop_unsent(session_); }

std::string LeftOut::in_words(const Session& session) const {
  if (!entry) return why;
  return shown_text(source, 200) + ": " + session.say("refused entry {0} ({1}): {2}"_t, {std::to_string(*entry), resource, why});
}

void SourceInput::declare(const Command& command) {
  command.add_option("files", files, "The files to import and write: text, images, documents or FHIR"_t);
  words.declare(command);
  command.add_option("--emr", emr, "Instead of files: a directory created by caduceus emr import"_t);
  command.add_option("--only", only, "Only these records, by position in index.json, counting from 0: 0,3,4"_t).delimiter(',');
}

Result<void> SourceInput::check() const {
  if (files.empty() && emr.empty())
    return failure("nothing to write: name files, or use --emr with a folder created by caduceus emr import"_t);
  if (!files.empty() && !emr.empty()) return failure("name files, or a folder with --emr: not both"_t);
  if (!emr.empty() && !words.is_empty()) return failure("--title, --date and --keyword go with files, not with --emr"_t);
  return words.check(1);
}

Result<Sources> read_sources(DoctorSession& session, const SourceInput& input, Purpose purpose, const fhir::Recognise& recognise) {
  TRY_VOID(input.check());
  if (input.emr.empty()) {
    TRY(auto files, files_in(input.files, &session.copies_key()));  // A page's uploads are encrypted.
    return import_sources(session, std::move(files), input.words, purpose, recognise, input.only);
  }
  TRY(const SecretBytes index, read_whole(input.emr / "index.json", std::size_t{64} << 20U));
  return sources_in_index(session, input.emr, as_text(index.expose()), {}, input.only, purpose);
}

Result<Sources> import_sources(DoctorSession& session, std::vector<DataFile> files, const EmrWords& words, Purpose purpose,
                               const fhir::Recognise& recognise, const std::vector<std::uint64_t>& only) {
  const std::vector<ImportUnit> units = import_units(std::move(files));
  TRY_VOID(words.check(units.size()));
  TRY(const auto folder, make_scratch(session));
  EmrFolder import(folder, EmrFolder::Kind::temporary);
  for (const ImportUnit& unit : units) {
    const auto imported = import_file(session, unit, words, import, recognise);
    if (imported) continue;
    if (purpose == Purpose::write) return failure(imported.error());
    import.fail(unit.path(), imported.error());
  }
  TRY(Sources sources, sources_in_index(session, folder, import.index(), import.files(), only, purpose));
  sources.samples = import.samples();
  return sources;
}

void add_checking(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "check",
                            "Preview the records that files would produce, and check the patient match; nothing is written"_t,
                            "doctor check --dir dr-lee --patient card bundle.json letter.pdf", check_files));
}

}  // namespace caduceus
