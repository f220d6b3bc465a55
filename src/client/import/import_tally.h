// Counts what became of each item of an import: a resource, a document, a message or a study.
#pragma once

#include <chrono>

#include "client/intake/intake.h"
#include "client/operation/operation.h"
#include "core/roles/people/record_numbers.h"

namespace caduceus::importing {

// The reasons from `no_patient` on need the operator's attention.
enum class Skip : std::uint8_t { not_member, unresolved, unused, outdated, no_patient, conflict, unreadable, refused };

struct ImportRemark {
  std::string where;  // "Observation.ndjson:17"
  std::string why;
  CADUCEUS_KEYS(ImportRemark, where, why);
};

struct ImportRemarks {
  std::uint64_t count = 0;
  std::vector<ImportRemark> examples{};  // the first ten
  CADUCEUS_KEYS(ImportRemarks, count, examples);
};

struct FolderImportOutput {
  std::uint64_t files = 0;
  std::uint64_t patients = 0;  // members
  std::uint64_t records = 0;   // stored by this run
  std::uint64_t written = 0;   // items
  std::uint64_t repeated = 0;  // items that were there already
  std::map<std::string, ImportRemarks> skipped{};  // by the name of a Skip
  ImportRemarks warnings{};
  // These count the imported patients whose care was missing: those who are off that list now, and those who stay on it.
  Omittable<std::uint64_t> care_settled{}, care_unsettled{};
  CADUCEUS_KEYS(FolderImportOutput, files, patients, records, written, repeated, skipped, warnings, care_settled, care_unsettled);
};

class Tally {
 public:
  using Listener = std::function<void(const std::string& line)>;

  // `progress` gets a sentence about once a second. `details` gets every remark as JSON. Either may be empty.
  explicit Tally(Language language, Listener progress = {}, Listener details = {})
      : language_(language), progress_(std::move(progress)), details_(std::move(details)) {}

  FolderImportOutput totals;

  // Items about non-members are only counted, since even a file's name may tell who they are.
  void skip(Skip reason, const ImportRemark& remark, std::uint64_t count = 1);
  void skip(Skip reason, const std::string& where, const Failure& why) { skip(reason, {where, in_words(language_, why)}); }
  // REQUIRES: the verdict is not `member`.
  void skip(roles::NumberVerdict verdict, const clinical::Person& person, const std::string& where, std::uint64_t count = 1);
  void warn(const std::string& where, const Failure& why);
  // REQUIRES: the status is not `try_again`.
  void count(const IntakeOutcome& outcome, const std::string& where);
  [[nodiscard]] bool has_skipped(Skip reason) const;

  // Is the only function that other threads may call.
  void tell(Wording phrase, std::initializer_list<std::string> with = {});
  [[nodiscard]] Reported<FolderImportOutput> report() const;

 private:
  void note(std::string_view kind, ImportRemarks& remarks, const ImportRemark& remark, std::uint64_t count);

  Language language_;
  Listener progress_;
  Listener details_;
  Wording last_phrase_{};
  std::chrono::steady_clock::time_point last_told_;
};

}  // namespace caduceus::importing
