// Runs the judge (core/clinical/select/disclosure.h) over the patient's records at all hospitals. The chart and its facts are made once,
// and can be judged for any number of readers.
#pragma once

#include <memory>
#include <set>
#include <string_view>
#include <vector>

#include "client/patient/records/patient_summary.h"
#include "core/clinical/select/chart_facts.h"
#include "core/roles/patient/consent/name_lists.h"

namespace caduceus {

// Says whether a source with this text is labelled sensitive, or is among the records that are `hidden` from emergencies.
[[nodiscard]] bool is_sensitive_source(const PatientSummary& summary, std::size_t source, std::string_view text,
                                       const std::set<TransactionHash>& hidden);
// Says whether the reader wrote the record, and so reads it without a consent. A care team has no records of its own, and
// another hospital than the author's gives nothing to an author.
[[nodiscard]] bool is_readers_own(const roles::WriteSet& step, const roles::patient::HeldRecord& record, const Identity& reader);

// Records are named by their indexes among the chart's sources.
class JudgedRecords {
 public:
  JudgedRecords(const roles::WriteSet& step, LongRecords long_records, Language language, Time now);

  [[nodiscard]] const PatientSummary& summary() const { return *summary_; }
  [[nodiscard]] const clinical::ChartFacts& facts() const { return facts_; }
  // Returns the current records that are labelled, or that the patient has hidden from emergencies.
  [[nodiscard]] const std::set<std::size_t>& sensitive() const { return sensitive_; }
  [[nodiscard]] bool is_partly_read(std::size_t source) const { return partly_read_.contains(source); }
  // Says whether the wallet has the record, and knows what it adds to the chart.
  [[nodiscard]] bool has_read(const TransactionHash& htxm) const { return read_.contains(htxm); }

  // Returns what the reader has under open grants and would have by this choice. Only sensitive records count as withheld.
  [[nodiscard]] clinical::Standings for_reader(const roles::WriteSet& step, const roles::patient::ConsentChoice& choice) const;
  [[nodiscard]] clinical::Standings for_emergencies(const roles::WriteSet& step) const;
  [[nodiscard]] clinical::DisclosureJudge judge(const clinical::Standings& standings,
                                                clinical::JudgedFor purpose = clinical::JudgedFor::consent) const;

  // Returns the hidden names that the hospital would not find hidden by its own records.
  [[nodiscard]] std::vector<roles::patient::SensitiveName> names_to_tell(const clinical::Standings& standings, clinical::JudgedFor purpose,
                                                                         const Identity& hospital) const;
  // Returns the diagnoses and reasons that this choice hides, as users read them.
  [[nodiscard]] clinical::Texts hidden_conditions(const roles::patient::ConsentChoice& choice) const;

 private:
  [[nodiscard]] std::set<clinical::RecordFacts::Name> names_hidden_at(clinical::Standings standings, clinical::JudgedFor purpose,
                                                                      const Identity& hospital) const;

  std::unique_ptr<const PatientSummary> summary_;  // The facts point into it.
  clinical::ChartFacts facts_;
  Time now_;
  std::set<std::size_t> sensitive_, partly_read_;
  std::set<TransactionHash> read_;
};

}  // namespace caduceus
