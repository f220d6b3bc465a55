// Makes the chart of what a doctor may read of a patient (core/clinical/chart.h): by consent, or in an emergency.
#pragma once

#include "client/doctor/card_input.h"
#include "client/doctor/doctor_delivery.h"
#include "client/doctor/readable_records.h"
#include "client/operation/chart_report.h"
#include "core/clinical/chart.h"
#include "core/roles/doctor/doctor_cases.h"

namespace caduceus {

struct DoctorChart {
  std::vector<ReadableRecord> records;  // the chart's sources, in their order
  clinical::Chart chart;
  std::map<std::string, std::shared_ptr<const clinical::RecordEntries>> read{};  // by file and its time of change

  // Returns a record's JSON; empty if its file is gone or was changed.
  [[nodiscard]] std::string json_of(std::size_t source) const;
};

// Describes all that a chart takes from a record, without reading its file.
[[nodiscard]] std::string cache_key(const ReadableRecord& one);

// Returns what a chart of these records says about its coverage outside an emergency.
[[nodiscard]] std::vector<clinical::Coverage> consent_coverage(std::span<const ReadableRecord> records, Language language);

// Files that an `earlier` chart has read are not read again. REQUIRES: the records are one patient's.
[[nodiscard]] DoctorChart chart_of(std::vector<ReadableRecord> records, Language language, Time now,
                                   std::vector<clinical::Coverage> coverage = {}, const DoctorChart* earlier = nullptr);
// Covers all that the doctor may read of a patient now.
[[nodiscard]] std::shared_ptr<const DoctorChart> chart_of(DoctorSession& session, const Identity& patient);
// Covers every record that the emergency names, and counts those that have not been fetched.
[[nodiscard]] std::shared_ptr<const DoctorChart> chart_of(DoctorSession& session, const roles::EmergencyCase& opened);
// The same of these records, beside the case's entries that are not among them.
[[nodiscard]] DoctorChart chart_of(std::vector<ReadableRecord> records, const roles::WriteSet& view, const roles::EmergencyCase& opened,
                                   Language language, Time now);

// The input of the operations that show a chart, or a part of one.
struct ChartScopeInput : OfflineInput {
  CardInput patient;
  std::string of_case;

  void declare(const Command& command);
  // Unless it is offline, asks the hospitals first whether records or rights have ended. Errors: as check_may_read().
  [[nodiscard]] Result<std::shared_ptr<const DoctorChart>> read(DoctorSession& session, Report& report) const;
};

struct DoctorSummary {
  Flattened<ChartSummary> chart;
  std::uint64_t read = 0;  // FHIR records that it sums up
  std::uint64_t other = 0;  // records that have to be read by themselves
  std::uint64_t own = 0;  // of those that it sums up, the doctor wrote so many
  CADUCEUS_KEYS(DoctorSummary, chart, read, other, own);
};
// Returns the chart for programs, and adds it to the report for people.
[[nodiscard]] DoctorSummary add_chart(const DoctorChart& chart, Report& report, ChartExtent extent = ChartExtent::whole);

}  // namespace caduceus
