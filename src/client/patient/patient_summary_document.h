// Makes a patient's summary into a document for doctors who are in no network of hers: HL7's International Patient
// Summary (host/fhir/ips.h).
#pragma once

#include "client/operation/record_content.h"
#include "client/operation/report.h"
#include "client/patient/patient_summary.h"
#include "client/patient/wallet.h"

namespace caduceus {

// Writes the document in the wallet's language, and says what in it no program reads. REQUIRES: the summary was made of
// the same step.
[[nodiscard]] Result<void> write_document(Wallet& wallet, const roles::WriteSet& step, const PatientSummary& found,
                                          const std::filesystem::path& out, Report& report);

// Under this name a page gets the document as it is now. It lies in no file.
inline constexpr std::string_view summary_document = "summary";
[[nodiscard]] Result<RecordContent> summary_content(Wallet& wallet);

}  // namespace caduceus
