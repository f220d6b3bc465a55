#include "client/doctor/import/emr_import.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "client/words/messages.h"
#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "host/fhir/bundle.h"
#include "host/fhir/resource.h"
#include "host/files/data_file_io.h"
#include "host/formats/bulk_export.h"
#include "host/formats/common/text_decoding.h"
#include "host/store/durable_file.h"
#include "host/store/large_file.h"

namespace caduceus {
namespace {

using nlohmann::json;

// A message that the catalogue lacks is stored as its English.
json stored_message(const Message::Value& value) {
  const auto* const message = std::get_if<Message>(&value);
  if (message == nullptr) return std::get<std::string>(value);
  if (find_translation(message->pattern) == nullptr) return message->message;
  json values = json::array();
  for (const Message::Value& one : message->values) values.push_back(stored_message(one));
  return {{"pattern", message->pattern}, {"values", std::move(values)}};
}

// Takes only patterns of the catalogue, and only so many levels, so that a small index cannot make a huge message.
std::optional<Message> restored_message(const json& stored, unsigned levels) {
  const std::string pattern = fhir::text_at(stored, "/pattern");
  if (levels == 0 || find_translation(pattern) == nullptr || !stored.contains("values")) return std::nullopt;
  std::vector<Message::Value> values;
  for (const json& one : stored["values"]) {
    if (one.is_string()) {
      values.emplace_back(one.get<std::string>());
    } else if (auto part = restored_message(one, levels - 1)) {
      values.emplace_back(*std::move(part));
    } else {
      return std::nullopt;
    }
  }
  return Message(pattern, std::move(values));
}

json with_reasons(json rows, const std::vector<Message>& reasons) {
  for (std::size_t i = 0; i < reasons.size(); ++i) rows[i]["message"] = stored_message(reasons[i]);
  return rows;
}

// "0001", "0002"
std::string numbered(std::size_t number) {
  const std::string digits = std::to_string(number);
  return std::string(digits.size() < 4 ? 4 - digits.size() : 0, '0') + digits;
}

// Copies a file, which need not fit into memory. Mode 0600.
Result<void> copy_unsynced(const std::filesystem::path& from, const std::filesystem::path& to) {
  using std::filesystem::perms;
  std::error_code error;
  std::filesystem::copy_file(from, to, std::filesystem::copy_options::overwrite_existing, error);
  if (!error) std::filesystem::permissions(to, perms::owner_read | perms::owner_write, error);
  if (error) return failure("cannot copy {0} to {1}: {2}"_t, {from.string(), to.string(), Failure(error.message())});
  return {};
}

constexpr std::size_t most_title = 160, most_keyword = 64, most_keywords = 64;

std::string line_of(const Session& session, Wording what, const fhir::RefusedResource& resource) {
  const std::string why = session.say(resource.outcome.issues.front().diagnostics);
  return "  " + session.say(what, {std::to_string(resource.entry), resource.resource, why});
}

// Gives a file's record the words, as FHIR's records have theirs: the date stands before the title.
void describe(fhir::Emr& emr, const EmrWords& words) {
  const std::string day = emr.date.substr(0, 10);
  const std::string title = words.title.empty() ? emr.title.substr(emr.title.starts_with(day) ? day.size() : 0) : words.title;
  if (!words.date.empty()) emr.date = words.date;
  emr.title = shown_text(emr.date.substr(0, 10) + " " + title, most_title);
  const std::vector<std::string> derived = std::exchange(emr.keywords, {});
  for (const std::string& keyword : words.keywords) {
    const std::string shown = one_line(keyword);
    if (!shown.empty() && std::ranges::find(emr.keywords, shown) == emr.keywords.end()) emr.keywords.push_back(shown);
  }
  for (const std::string& keyword : derived) {
    if (emr.keywords.size() < most_keywords && std::ranges::count(emr.keywords, keyword) == 0) emr.keywords.push_back(keyword);
  }
}

// Adds the records of a file that is not FHIR.
Result<Imported> import_documents(const Session& session, const std::filesystem::path& file, formats::Reading reading,
                                  const EmrWords& words, EmrFolder& folder) {
  std::vector<fhir::Emr>& records = reading.imported.records;
  constexpr std::array<const char*, 6> names{"", "FHIR", "CDA", "HL7 v2", "DICOM", "ZIP"};
  const std::string kind = clinical::first_of({names.at(static_cast<std::size_t>(reading.format)), records.front().media_type});
  Imported imported{0,
                    {shown_text(file.string(), 200) + ": " + session.say("{0}; {1}"_t, {kind, counted_records(session, records.size())})}};
  const auto warn = [&](const Message& text) {
    if (text.empty()) return;
    folder.warn(file, "", text);
    imported.lines.push_back("  " + session.say(text));
  };
  for (fhir::Emr& emr : records) {
    describe(emr, words);
    TRY_VOID(folder.add(emr, file, words.charset));
    if (reading.format != formats::Format::other) imported.lines.push_back("  " + clinical::joined({emr.title, emr.patient}, " · "));
    warn(emr.media_type == "application/json" && emr.advice.empty() ? Message("nothing in it was recognised as FHIR: it is kept as it is"_t)
                                                                    : emr.advice);
  }
  for (const auto* const notes : {&reading.imported.refused, &reading.imported.warnings}) {
    for (const fhir::RefusedResource& one : *notes) warn(one.outcome.issues.front().diagnostics);
  }
  std::ranges::for_each(unread_warnings(reading), warn);
  return imported;
}

}  // namespace

std::optional<Message> reason_in_index(const json& row) {
  constexpr unsigned most_levels = 8;
  return row.contains("message") ? restored_message(row["message"], most_levels) : std::nullopt;
}

Result<void> EmrFolder::make() const {
  if (folder_.empty()) return {};
  if (std::error_code ignored; std::filesystem::exists(folder_ / "index.json", ignored)) {
    return failure("{0} has records in it already: give another folder"_t, {folder_.string()});
  }
  return make_folder(folder_);
}

Result<void> EmrFolder::add(const fhir::Emr& emr, const std::filesystem::path& source, const std::string& charset) {
  json shown{{"media_type", emr.media_type}, {"title", emr.title},     {"date", emr.date},         {"keywords", emr.keywords},
             {"encounter", emr.encounter},   {"patient", emr.patient}, {"source", source.string()}};
  if (!charset.empty()) shown["charset"] = charset;
  if (!folder_.empty()) {
    const auto* const bytes = std::get_if<Bytes>(&emr.content);
    const auto* const given = std::get_if<DataFile>(&emr.content);
    const char* const usual_ending = emr.media_type.ends_with("json") ? ".json" : ".bin";  // the latter was in an archive
    const DataFile own = next_file(given != nullptr ? given->path().extension().string() : usual_ending);
    // The archive of a study was made in its place.
    const bool stays = given != nullptr && (kind_ == Kind::temporary || *given == own);
    if (!stays) TRY_VOID(given != nullptr ? copy_unsynced(given->location(), own.location()) : write_data_file(own, *bytes));
    files_.push_back(stays ? *given : own);
    shown["file"] = own.path().filename().string();
  }
  records_.push_back(std::move(shown));
  return {};
}

Result<void> EmrFolder::add(const fhir::RefusedResource& refused, const std::filesystem::path& source) {
  const std::string outcome = refused.outcome.to_json();
  json shown{{"source", source.string()}, {"entry", refused.entry}, {"resource", refused.resource}, {"outcome", parse_json(outcome)}};
  if (!folder_.empty() && kind_ == Kind::lasting) {
    TRY_VOID(make_folder(folder_ / "refused"));
    const std::string name = "refused/" + numbered(refused_.size() + 1) + ".json";
    TRY_VOID(write_unsynced(folder_ / name, as_bytes(outcome)));
    shown["file"] = name;
  }
  refused_.push_back(std::move(shown));
  why_refused_.push_back(refused.outcome.issues.front().diagnostics);
  return {};
}

void EmrFolder::warn(const std::filesystem::path& source, const std::string& resource, const Message& text) {
  warnings_.push_back({{"source", source.string()}, {"resource", resource}, {"text", text.message}});
}

void EmrFolder::fail(const std::filesystem::path& source, const Message& why) {
  failed_.push_back({{"source", source.string()}, {"why", why.message}});
  why_failed_.push_back(why);
}

DataFile EmrFolder::next_file(const std::string& ending) const {
  if (folder_.empty()) return {};
  const std::filesystem::path file = folder_ / (numbered(records_.size() + 1) + ending);
  return kind_ == Kind::temporary ? DataFile::temporary(file) : DataFile(file);
}

std::string EmrFolder::index() const {
  const json all{{"records", records_},
                 {"refused", with_reasons(refused_, why_refused_)},
                 {"warnings", warnings_},
                 {"failed", with_reasons(failed_, why_failed_)}};
  return all.dump(2, ' ', false, json::error_handler_t::replace);
}

Result<void> EmrFolder::finish() const {
  if (folder_.empty()) return {};
  TRY_VOID(sync_file_system(folder_));
  return write_durably(folder_ / "index.json", as_bytes(index()), IfExists::fail);
}

void declare_charset(const Command& command, std::string& charset) {
  command.add_option("--charset", charset,
                     "The character set of text that is not UTF-8 and declares none, such as windows-1252 or GB18030"_t);
}

void EmrWords::declare(const Command& command) {
  command.add_option("--title", title, "The title of a file that is not FHIR, such as a text or an image"_t);
  command.add_option("--date", date, "The date to put before the title: 2023, 2023-05 or 2023-05-17"_t).may_be_date();
  command.add_option("--keyword", keywords, "A keyword by which emergency doctors can find the record, such as an allergy"_t)
      .one_each_time();
  declare_charset(command, charset);
}

Result<void> EmrWords::check(std::size_t files) const {
  TRY_VOID(formats::check_charset(charset));
  if (files > 1 && !title.empty()) return failure("--title applies to a single file, but {0} were given"_t, {std::to_string(files)});
  if (!date.empty() && !is_date(date)) return failure("--date {0} is not a date: write 2023, 2023-05 or 2023-05-17"_t, {one_line(date)});
  if (keywords.size() > most_keywords) return failure("a record can have at most {0} keywords"_t, {std::to_string(most_keywords)});
  for (const std::string& keyword : keywords) {
    if (one_line(keyword).size() > most_keyword) {
      return failure("the keyword \"{0}\" is too long: the limit is {1} bytes"_t, {shown_text(keyword, 80), std::to_string(most_keyword)});
    }
  }
  return {};
}

bool is_date(std::string_view text) {
  const bool has_size = text.size() == 4 || text.size() == 7 || text.size() == 10;
  return has_size && fhir::seconds_of(text) && (text.size() < 5 || text[4] == '-') && (text.size() < 8 || text[7] == '-');
}

Result<std::vector<DataFile>> files_in(const std::vector<std::filesystem::path>& paths, const SecretKey* key) {
  std::vector<std::filesystem::path> files;
  for (const auto& path : paths) {
    std::error_code error;
    if (!std::filesystem::is_directory(path, error)) {
      files.push_back(path);
      continue;
    }
    const std::size_t before = files.size();
    auto entry = std::filesystem::recursive_directory_iterator(path, error);
    for (; !error && entry != std::filesystem::recursive_directory_iterator(); entry.increment(error)) {
      const std::string name = entry->path().filename().string();
      const bool is_kept = !name.starts_with('.') && name != "Thumbs.db" && name != "desktop.ini";
      if (!is_kept && entry->is_directory()) entry.disable_recursion_pending();
      if (is_kept && entry->is_regular_file()) files.push_back(entry->path());
    }
    if (error) return failure("cannot read the folder {0}: {1}"_t, {path.string(), Failure(error.message())});
    if (files.size() == before) return failure("there is no file in the folder {0}"_t, {path.string()});
    std::sort(files.begin() + static_cast<std::ptrdiff_t>(before), files.end());
  }
  std::vector<DataFile> all;
  all.reserve(files.size());
  for (const auto& file : files) all.emplace_back(file, key);
  return all;
}

std::vector<ImportUnit> import_units(std::vector<DataFile> files) {
  std::vector<ImportUnit> units;
  for (formats::FileGroup& group : formats::take_exports(files)) units.push_back({std::move(group), true});
  for (formats::FileGroup& group : formats::group_studies(files)) units.push_back({std::move(group), false});
  return units;
}

Result<formats::Reading> read_unit(const Session& session, const ImportUnit& unit, const EmrFolder& folder, const std::string& charset,
                                   const fhir::Recognise& recognise) {
  constexpr std::size_t every = 500;
  const auto progress = [&](std::size_t done, std::size_t all) {
    if (done % every == 0) session.tell(Message("{0} of {1} resources"_t, {std::to_string(done), std::to_string(all)}));
  };
  auto reading = unit.is_export ? formats::read_export(unit.files, charset)
                                : formats::read_any(unit.files, {folder.next_file(".tar"), progress, recognise, charset});
  if (reading) return reading;
  // The catalogue words an empty file differently for an import than for a hospital's intake.
  const Failure why = reading.error() == "it is empty"_t ? "import\4it is empty"_t : reading.error();
  return failure("cannot import {0}: {1}"_t, {unit.path().string(), why});
}

std::vector<Message> unread_warnings(const formats::Reading& reading) {
  std::vector<Message> all;
  if (reading.unread > 0)
    all.push_back({"parts that could not be interpreted, which the chart shows as unread: {0}"_t, {std::to_string(reading.unread)}});
  if (reading.links > 0)
    all.push_back({"attachments that are only links, so that doctors cannot open them: {0}"_t, {std::to_string(reading.links)}});
  return all;
}

Result<Imported> import_file(const Session& session, const ImportUnit& unit, const EmrWords& words, EmrFolder& folder,
                             const fhir::Recognise& recognise) {
  const std::filesystem::path file = unit.path();
  TRY(formats::Reading reading, read_unit(session, unit, folder, words.charset, recognise));
  for (const std::string& sample : reading.samples) {
    if (!words.charset.empty()) folder.add_sample(file, sample);
  }
  if (reading.format != formats::Format::fhir) return import_documents(session, file, std::move(reading), words, folder);
  const fhir::ImportedBundle* const bundle = &reading.imported;
  const std::string name = shown_text(file.string(), 200) + ": ";
  if (!words.is_empty())
    return failure("{0} is FHIR, which has titles, dates and keywords of its own: leave out --title, --date and --keyword"_t,
                   {file.string()});
  const std::size_t refused = bundle->refused.size();
  const std::string resources =
      bundle->resources == 1 ? session.say("1 resource"_t) : session.say("{0} resources"_t, {std::to_string(bundle->resources)});
  Imported imported{bundle->resources,
                    {name + session.say("{0}: {1} accepted, {2} refused; {3}"_t,
                                        {resources, std::to_string(bundle->resources - refused), std::to_string(refused),
                                         counted_records(session, bundle->records.size())})}};
  for (const fhir::RefusedResource& one : bundle->refused) {
    TRY_VOID(folder.add(one, file));
    imported.lines.push_back(line_of(session, "refused entry {0} ({1}): {2}"_t, one));
  }
  for (const fhir::RefusedResource& warned : bundle->warnings) {
    for (const fhir::Issue& issue : warned.outcome.issues) folder.warn(file, warned.resource, issue.diagnostics);
    imported.lines.push_back(line_of(session, "accepted, with a warning, entry {0} ({1}): {2}"_t, warned));
  }
  for (const Message& warning : unread_warnings(reading)) {
    folder.warn(file, "", warning);
    imported.lines.push_back("  " + session.say(warning));
  }
  for (const fhir::Emr& record : bundle->records) TRY_VOID(folder.add(record, file));
  return imported;
}

std::string counted_records(const Session& session, std::size_t count) {
  return count == 1 ? session.say("1 record"_t) : session.say("{0} records"_t, {std::to_string(count)});
}

}  // namespace caduceus
