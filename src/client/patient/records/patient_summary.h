// Makes the chart of a patient's own records (core/clinical/merge/chart.h), and the document that the patient hands over.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "client/operation/report.h"
#include "client/patient/session/wallet.h"
#include "core/clinical/merge/chart.h"
#include "core/roles/patient/records/patient_records.h"

namespace caduceus {

// The FHIR records that are too long to lie in the wallet, by htxM.
using LongRecords = std::map<TransactionHash, std::string>;
[[nodiscard]] bool is_long_fhir(const roles::patient::HeldRecord& record);
// Finishes loading, and fetches those that hold from their hospitals. One that does not come is counted as missing by the chart.
[[nodiscard]] LongRecords fetch_long_records(Wallet& wallet, std::vector<Message>& troubles);
// Returns a record's current reading (record_readings.h), or else its bytes. Empty if they are not here.
[[nodiscard]] std::string held_text(const roles::WriteSet& step, const LongRecords& long_records, const TransactionHash& htxm);

struct PatientSummary {
  std::vector<roles::patient::HeldRecord> records;  // the chart's sources, in their order
  LongRecords long_records;
  clinical::Chart chart;
  std::set<std::pair<std::size_t, Identity>> erased_stops{};  // each entry that an erased record updated, with that record's hospital

  [[nodiscard]] std::string json_of(const roles::WriteSet& step, std::size_t source) const;
};
// What was erased, corrected or withdrawn does not feed the chart. Without `names` its texts have short names.
[[nodiscard]] PatientSummary summary_of(const roles::WriteSet& step, LongRecords long_records, Language language, Time now,
                                        const std::set<TransactionHash>& hidden = {}, const Session* names = nullptr);

// Returns the wallet's summary, which is kept until something that it depends on changes.
[[nodiscard]] std::shared_ptr<const PatientSummary> shown_summary(Wallet& wallet, LongRecords long_records,
                                                                  const std::set<TransactionHash>& hidden = {});

// Prepares a summary for choosing what to share or hide: it gets plain names, and the text of its letters.
[[nodiscard]] PatientSummary for_choosing(const roles::WriteSet& step, PatientSummary summary);

// Returns HL7's International Patient Summary (host/fhir/ips.h), for doctors outside the network. Each entry that it has only
// in words is a trouble. With `most_bytes` it carries the records' documents up to that size, and a trouble names the others.
[[nodiscard]] std::string summary_ips(Wallet& wallet, const PatientSummary& summary, std::vector<Message>& troubles,
                                      std::size_t most_bytes = 0, bool is_offline = false);

// Under this name a page gets the document as it is now. It lies in no file.
inline constexpr std::string_view summary_document = "summary";
[[nodiscard]] Result<RecordContent> summary_content(Wallet& wallet);

// Says whether the record is stored as FHIR.
[[nodiscard]] bool is_fhir(const roles::patient::HeldRecord& record);

// Adds one record to `all`. Errors: those of content_of().
[[nodiscard]] Result<void> fetch_long_record(Wallet& wallet, const roles::patient::HeldRecord& record, LongRecords& all);

[[nodiscard]] clinical::Source source_of(const roles::WriteSet& step, const roles::patient::HeldRecord& record,
                                         const roles::Revisions& revisions);

}  // namespace caduceus
