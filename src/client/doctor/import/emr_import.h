// Makes medical records of files, whatever they are: FHIR, documents, pictures (docs/reference/commands.md, "Import").
#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "client/operation/command.h"
#include "client/operation/operation.h"
#include "client/words/messages.h"
#include "host/fhir/bundle.h"

namespace caduceus {

struct TextSample {
  std::string source;
  std::string text;
  CADUCEUS_KEYS(TextSample, source, text);
};

// The folder of records that an import makes of files, and that `doctor write` reads.
class EmrFolder {
 public:
  // Of a file that is no FHIR, the folder has a copy, or a link for who only looks at it.
  enum class Files : std::uint8_t { copied, linked };

  // REQUIRES: make() succeeded before anything is added. An empty path is no folder: then records are only looked at.
  explicit EmrFolder(std::filesystem::path folder, Files files = Files::copied) : folder_(std::move(folder)), files_(files) {}

  // Makes the folder. Errors: there are records in it already.
  [[nodiscard]] Result<void> make() const;
  [[nodiscard]] Result<void> add(const fhir::Emr& emr, const std::filesystem::path& source, const std::string& charset = {});
  [[nodiscard]] Result<void> add(const fhir::RefusedResource& refused, const std::filesystem::path& source);
  void warn(const std::filesystem::path& source, const std::string& resource, const Message& text);
  // Notes a few words of a text that was read in the stated character set. They are not stored.
  void add_sample(const std::filesystem::path& source, std::string text) { samples_.push_back({source.string(), std::move(text)}); }
  // Notes a file that gave no record.
  void fail(const std::filesystem::path& source, const Message& why);
  // Puts all on disk, and then the index: a folder that has one is whole.
  [[nodiscard]] Result<void> finish() const;

  [[nodiscard]] const std::filesystem::path& path() const { return folder_; }
  [[nodiscard]] const nlohmann::json& records() const { return records_; }
  [[nodiscard]] const nlohmann::json& refused() const { return refused_; }
  [[nodiscard]] const nlohmann::json& warnings() const { return warnings_; }
  [[nodiscard]] const nlohmann::json& failed() const { return failed_; }
  [[nodiscard]] const std::vector<TextSample>& samples() const { return samples_; }

 private:
  std::filesystem::path folder_;
  Files files_;
  nlohmann::json records_ = nlohmann::json::array();
  nlohmann::json refused_ = nlohmann::json::array();
  nlohmann::json warnings_ = nlohmann::json::array();
  nlohmann::json failed_ = nlohmann::json::array();
  std::vector<Message> why_refused_, why_failed_;  // one for each row of refused_ and failed_
  std::vector<TextSample> samples_;
};

// Returns the reason that a row of an index's `refused` or `failed` has, for a reader of any language. Nothing: the release that
// wrote the index stored only the English, or worded it differently.
[[nodiscard]] std::optional<Message> reason_in_index(const nlohmann::json& row);

// What a person says of a text, an image or another file that does not say it itself.
struct EmrWords {
  std::string title;
  std::string date;
  std::vector<std::string> keywords;
  std::string charset;  // also counts for attachments, so FHIR may have it

  void declare(const Command& command);
  // Errors: no date, a keyword that is too long for the patient's index, or one title for several files.
  [[nodiscard]] Result<void> check(std::size_t files) const;
  [[nodiscard]] bool is_empty() const { return title.empty() && date.empty() && keywords.empty(); }
};

// Declares --charset.
void declare_charset(const Command& command, std::string& charset);

// Whether it is a year, a month or a day, as FHIR writes it.
[[nodiscard]] bool is_date(std::string_view text);

// What is imported at once: a file, the files of a DICOM study, or those of a Bulk Data export.
struct ImportUnit {
  std::vector<std::filesystem::path> files;
  bool is_export = false;

  // Returns the path by which messages name it.
  [[nodiscard]] std::filesystem::path path() const {
    return is_export ? std::filesystem::absolute(files.front()).parent_path() : files.front();
  }
};
[[nodiscard]] std::vector<ImportUnit> import_units(std::vector<std::filesystem::path> files);

// Lists the files, with those in a folder in its place, in the order of their names. What a system keeps in a folder
// for itself is left out. Errors: a folder cannot be read, or is empty.
[[nodiscard]] Result<std::vector<std::filesystem::path>> files_in(const std::vector<std::filesystem::path>& paths);

namespace formats {
struct Reading;
}
// Reads a unit without storing anything but a study's archive.
[[nodiscard]] Result<formats::Reading> read_unit(const Session& session, const ImportUnit& unit, const EmrFolder& folder,
                                                 const std::string& charset, const fhir::Recognise& recognise = {});
// Says what a reading leaves to people: unread parts, and attachments that did not come.
[[nodiscard]] std::vector<Message> unread_warnings(const formats::Reading& reading);

// What came of a file.
struct Imported {
  std::size_t resources = 0;  // of FHIR
  std::vector<std::string> lines;  // for people
};
// Adds a file's records to the folder. Errors: the file gives no record, and nothing
// was added; or the words are for a file that has its own.
[[nodiscard]] Result<Imported> import_file(const Session& session, const ImportUnit& unit, const EmrWords& words, EmrFolder& folder,
                                           const fhir::Recognise& recognise = {});

// "1 record", "2 records"
[[nodiscard]] std::string counted_records(const Session& session, std::size_t count);

}  // namespace caduceus
