// Sums up a patient's records as a doctor would see them in an emergency: allergies, medicines and problems, out of all
// records that are FHIR (host/fhir/summary.h). The document that she hands over herself has more.
#pragma once

#include <string>
#include <vector>

#include "client/operation/report.h"
#include "client/patient/wallet.h"
#include "core/roles/patient/patient_records.h"
#include "host/fhir/summary.h"

namespace caduceus {

struct SummaryEntry {
  std::string text;
  std::string date;    // as the record has it, or else the day that the record is about
  std::string record;  // "h2:1.2"
  friend bool operator==(const SummaryEntry&, const SummaryEntry&) = default;
};

// Each list has the newest first.
struct PatientSummary {
  std::vector<SummaryEntry> allergies;
  std::vector<SummaryEntry> medicines;
  std::vector<SummaryEntry> problems;
  std::vector<SummaryEntry> immunizations;
  std::vector<SummaryEntry> results;
  std::vector<SummaryEntry> procedures;
  std::vector<SummaryEntry> left_out;  // records that a doctor has to read himself, by their titles: letters, pictures

  // What it was made of: the records, and the lines that have their places among these.
  std::vector<roles::patient::HeldRecord> records;
  fhir::Summary lines;
};

// Reads the records that lie in the wallet. What was erased, corrected or withdrawn does not count.
[[nodiscard]] PatientSummary summary_of(const roles::WriteSet& step);

// Makes a patient's summary into a document for doctors who are in no network of hers: HL7's International Patient
// Summary (host/fhir/ips.h).
// Writes the document in the wallet's language, and says what in it no program reads. REQUIRES: the summary was made of
// the same step.
[[nodiscard]] Result<void> write_document(Wallet& wallet, const roles::WriteSet& step, const PatientSummary& found,
                                          const std::filesystem::path& out, Report& report);

// Under this name a page gets the document as it is now. It lies in no file.
inline constexpr std::string_view summary_document = "summary";
[[nodiscard]] Result<RecordContent> summary_content(Wallet& wallet);

}  // namespace caduceus
