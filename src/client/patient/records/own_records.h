// Shows a patient her own records. Words say which record it is, where it stands, and whether another one took its
// place; its content goes to a page or a file.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "client/operation/report.h"
#include "client/patient/session/wallet.h"
#include "core/roles/patient/records/patient_records.h"

namespace caduceus {

// Returns the day that a record is about, "2016-03-11": the one that its title names, or else that on which it was
// written.
[[nodiscard]] std::string day_of(const roles::RecordNotice& notice);
// Returns the title on one line, without the day where it begins with that.
[[nodiscard]] std::string title_after_day(const roles::RecordNotice& notice);
// Puts the newest first, by the days that the records are about.
void put_newest_first(std::vector<roles::patient::HeldRecord>& records);

// Returns what a FHIR record is about, as FHIR calls it: "Encounter" of a visit, "Composition" of a document, or else
// its first resource that is no person, place or thing, such as "Immunization". Empty: the text has none. The text is
// searched, not read as JSON, so a long list of records does not take long.
[[nodiscard]] std::string kind_in(std::string_view text);

// Returns where a record stands, by the names that programs know.
using OwnRecordState = OneOf<"not on chain", "in a block", "anchored", "erased">;
[[nodiscard]] OwnRecordState state_name(const roles::patient::HeldRecord& record);
// Returns the same for a person. A record that is on its way for long is named with the hospital to ask.
[[nodiscard]] std::string state_in_words(Language language, const roles::patient::HeldRecord& record, Time now);

// What a later record says of an earlier one.
struct Correction {
  std::string by;  // "h1:3.1"
  bool withdraws = false;
};
using Corrections = std::map<TransactionHash, Correction>;  // by the htxM of the earlier one
// Lists what was corrected or withdrawn. No hospital has a say in another one's records.
[[nodiscard]] Corrections corrections_of(const roles::WriteSet& step);
// Returns "replaced by h1:3.1", "withdrawn by the doctor or hospital", or nothing.
[[nodiscard]] std::string correction_in_words(Language language, const Corrections& all, const TransactionHash& htxm);

// Names a record's file so that a person recognises it, and a double click opens it.
// Returns "2026-11-30 h1 1.25 wound photo.png", by harmless_file_name().
[[nodiscard]] std::string record_file_name(std::string_view date, std::string_view hospital, std::string_view place, std::string_view title,
                                           std::string_view media_type);

// Fetches a patient's own record that was too long for a letter from the hospital that keeps it, in constant memory.
// Gives the record's bytes to `take`, piece by piece. They are genuine only once this returns without an error. Errors:
// the hospital does not answer, or refuses; it sent another record; those of `take`.
[[nodiscard]] Result<void> receive_own(Wallet& wallet, const roles::patient::HeldRecord& record,
                                       const std::function<Result<void>(ByteView)>& take);

// Whatever record is longer is for a file: caduceus patient read.
inline constexpr std::uint64_t longest_shown = std::uint64_t{64} << 20U;

// Returns what a page shows or saves: a record, or a file that an operation made for a page.
// Finds a record by its name, "h2:1.2", a file of DIR/received by its plain name, or the document of her summary
// (patient_summary.h). A record that is too long for a letter comes from the hospital, and lies in memory
// alone. Errors: there is no such record or file; the record was erased, or is longer than longest_shown; the hospital
// does not answer, or refuses.
[[nodiscard]] Result<RecordContent> content_of(Wallet& wallet, const std::string& what);

// Returns a record's number for downloads. A parent gets the beginning of its hash, since a skipped number suggests a confidential record.
[[nodiscard]] std::string saved_number(const roles::WriteSet& step, const roles::patient::HeldRecord& record);
// Returns the name of a record's file.
[[nodiscard]] std::string file_name_of(const roles::patient::HeldRecord& record, std::string_view number);

}  // namespace caduceus
