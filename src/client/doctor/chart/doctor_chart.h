// Makes the chart of what a doctor may read of a patient (core/clinical/merge/chart.h): by consent, or in an emergency.
#pragma once

#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/session/readable_records.h"
#include "client/operation/chart_report.h"
#include "core/clinical/merge/chart.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "host/fhir/forms.h"

namespace caduceus {

// Holds the entries of records, by language, file and its time of change.
using ParsedRecords = std::map<std::string, std::shared_ptr<const clinical::RecordEntries>>;

struct DoctorChart {
  // A large chart parses its further records again at each change, since their entries would double its memory.
  static constexpr std::size_t most_kept_entries = 16'384;

  std::vector<ReadableRecord> records;  // the chart's sources, in their order
  clinical::Chart chart;
  ParsedRecords read{};
  Identity patient{};
  roles::agent::ChartBasis basis{};  // without its records
  std::string entries_key{};  // describes all that its entries were made of

  // Returns a record's JSON; empty if its file is gone or was changed.
  [[nodiscard]] std::string json_of(std::size_t source) const;
};

[[nodiscard]] clinical::Source source_of(const ReadableRecord& record, bool is_known_as_fhir = false);

// Returns what the doctor has typed, if this is a record of theirs that a form has made.
[[nodiscard]] std::optional<fhir::TypedRecord> own_typed_record(const ReadableRecord& record);

// Returns "Reason: …" for a record that a doctor has withdrawn, if the withdrawal is among `all` that may be read, and else nothing.
[[nodiscard]] std::string withdrawal_reason(const ReadableRecord& record, std::span<const ReadableRecord> all, Language language);

// Each thread's allocator keeps what a page or a report has freed, which would add to a large chart's memory.
void return_free_memory(std::size_t records);

// Describes all that a chart takes from a record, without reading its file.
[[nodiscard]] std::string cache_key(const ReadableRecord& one);

// Files that an `earlier` chart has read are not read again. REQUIRES: the records are one patient's.
[[nodiscard]] DoctorChart chart_of(std::vector<ReadableRecord> records, Language language, Time now, const ParsedRecords& earlier = {});
// Covers all that the doctor may read of a patient now, for commands, pages and FHIR. It says what the hospitals of this
// emergency have listed, or else those of the newest one. By default it has the session's language, which another thread may change.
[[nodiscard]] std::shared_ptr<const DoctorChart> chart_of(DoctorSession& session, const Identity& patient,
                                                          const std::optional<TransactionHash>& emergency = {},
                                                          std::optional<Language> asked = {});

// The input of the operations that show a chart, or a part of one.
struct ChartScopeInput : OfflineInput {
  CardInput patient;
  std::string of_case;

  void declare(const Command& command);
  // Unless it is offline, refreshes the chart first. Errors: as check_may_read().
  [[nodiscard]] Result<std::shared_ptr<const DoctorChart>> read(DoctorSession& session, Report& report) const;
};

struct ChartHospital {
  std::string hospital;
  std::optional<Time> as_of;
  bool is_behind = false;  // it has not answered lately, or its grant has not arrived
  std::vector<std::string> follows;  // topics
  std::optional<Time> cutoff;
  CADUCEUS_KEYS(ChartHospital, hospital, as_of, is_behind, follows, cutoff);
};
struct DoctorSummary {
  Flattened<ChartSummary> chart;
  std::uint64_t read = 0;  // FHIR records that it sums up
  std::uint64_t other = 0;  // records that have to be read by themselves
  std::uint64_t own = 0;  // of those that it sums up, the doctor wrote so many
  std::vector<ChartHospital> hospitals{};
  std::string following{};  // says which topics and hospitals it follows; may be empty
  std::uint64_t retrievable = 0;  // records that `doctor refresh --documents` would fetch
  std::uint64_t version = 0;  // for `doctor seen`
  std::vector<std::string> new_records{};  // that came or changed since the last look
  std::vector<std::string> corrections{};  // the records that correct an earlier one
  std::uint64_t waiting = 0;  // records that further pages would add
  CADUCEUS_KEYS(DoctorSummary, chart, read, other, own, hospitals, following, retrievable, version, new_records, corrections, waiting);
};
// Returns the chart for programs, and adds it to the report for people.
[[nodiscard]] DoctorSummary add_chart(const DoctorSession& session, const DoctorChart& chart, Report& report,
                                      ChartExtent extent = ChartExtent::whole);

}  // namespace caduceus
