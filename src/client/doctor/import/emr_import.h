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
#include "host/files/data_file.h"

namespace caduceus {

struct TextSample {
  std::string source;
  std::string text;
  CADUCEUS_KEYS(TextSample, source, text);
};

// The folder of records that an import makes of files, and that `doctor write` reads.
class EmrFolder {
 public:
  // A lasting folder has a plain file for each record, and an index. A temporary one serves a single operation: it encrypts what it has to
  // write, copies none of the imported files, and is never finished.
  enum class Kind : std::uint8_t { lasting, temporary };

  // REQUIRES: make() succeeded before anything is added. An empty path is no folder: then records are only looked at.
  explicit EmrFolder(std::filesystem::path folder, Kind kind = Kind::lasting) : folder_(std::move(folder)), kind_(kind) {}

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

  // Returns a file with this ending for the next record; an empty one without a folder.
  [[nodiscard]] DataFile next_file(const std::string& ending) const;
  // Returns what finish() writes as index.json.
  [[nodiscard]] std::string index() const;
  // Returns the file of each record.
  [[nodiscard]] const std::vector<DataFile>& files() const { return files_; }
  [[nodiscard]] const nlohmann::json& records() const { return records_; }
  [[nodiscard]] const nlohmann::json& refused() const { return refused_; }
  [[nodiscard]] const nlohmann::json& warnings() const { return warnings_; }
  [[nodiscard]] const nlohmann::json& failed() const { return failed_; }
  [[nodiscard]] const std::vector<TextSample>& samples() const { return samples_; }

 private:
  std::filesystem::path folder_;
  Kind kind_;
  std::vector<DataFile> files_;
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
  std::vector<DataFile> files;
  bool is_export = false;

  // Returns the path by which messages name it.
  [[nodiscard]] std::filesystem::path path() const {
    return is_export ? std::filesystem::absolute(files.front().path()).parent_path() : files.front().path();
  }
};
[[nodiscard]] std::vector<ImportUnit> import_units(std::vector<DataFile> files);

// Lists the files, with those in a folder in its place, in the order of their names. What a system keeps in a folder
// for itself is left out. The key opens those that it has encrypted. Errors: a folder cannot be read, or is empty.
[[nodiscard]] Result<std::vector<DataFile>> files_in(const std::vector<std::filesystem::path>& paths, const SecretKey* key = nullptr);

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
