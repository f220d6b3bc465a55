// Keeps the errors that the patient has reported, and the hospitals' answers (docs/protocol.md §5, "Error reports").
// Each fact has a row of its own under the report's id, so that two devices never overwrite each other's.
#pragma once

#include "core/base/refusal.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/patient/session/patient_tables.h"

namespace caduceus::roles::patient {

inline constexpr Table<Bytes32, std::pair<ReportError, Time>> own_error_reports{patient_table::own_error_reports};
// Says that the hospital has the report, or why it refused. A report without a row waits to be sent.
inline constexpr Table<Bytes32, std::optional<Refusal>> error_report_outcomes{patient_table::error_report_outcomes};
inline constexpr Table<Bytes32, ErrorAnswer> error_answers{patient_table::error_answers};
inline constexpr Table<Bytes32, Byte> seen_error_answers{patient_table::seen_error_answers};

enum class ReportState : std::uint8_t { unsent, refused, sent, answered };

struct OwnErrorReport {
  ErrorReport report;
  RecordName record;  // where it is stored now
  ReportState state = ReportState::unsent;
  std::optional<Refusal> refusal{};
};

// Returns the reports on the records that this device has or knows to be erased, the oldest first.
[[nodiscard]] std::vector<OwnErrorReport> error_reports_of(const WriteSet& step);

// Keeps a report to be sent, unless it is there already.
void keep_error_report(WriteSet& step, const ReportError& said, Time now);

// Takes a hospital's copy of a report, and returns whether it brought an answer. It is ignored unless that hospital is
// known to store the record; the next comparison brings it again.
bool take_report_copy(WriteSet& step, const Identity& hospital, const ErrorReport& report);

[[nodiscard]] AskErrorReports ask_error_reports(const WriteSet& step, const Identity& hospital);
// Takes the answer to that request, and returns the number of new answers. An open report that the hospital lacks, as
// after its restore from a backup, waits to be sent again.
std::size_t compare_error_reports(WriteSet& step, const Identity& hospital, const ErrorReports& held);

}  // namespace caduceus::roles::patient
