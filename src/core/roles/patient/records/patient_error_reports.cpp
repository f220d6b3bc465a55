#include "core/roles/patient/records/patient_error_reports.h"

#include "core/base/sort_by.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus::roles::patient {
namespace {

// A hospital often erases the record that a patient has reported, and a new device then has only its number.
std::optional<RecordName> reported_record(const WriteSet& step, const TransactionHash& htxm) {
  std::optional<RecordName> name = step.get(records_by_hash, htxm);
  if (name) return name;
  step.for_each_under(listed_erasures, {}, [&](const auto& key, const ErasedRecord& one) {
    if (one.htxm == htxm) name = RecordName{key.first, one.place};
  });
  return name;
}

}  // namespace

std::vector<OwnErrorReport> error_reports_of(const WriteSet& step) {
  std::vector<ErrorReport> kept;
  step.for_each_under(own_error_reports, {},
                      [&](const Bytes32& /*id*/, const std::pair<ReportError, Time>& one) { kept.push_back({one.first, one.second}); });
  sort_by(kept, &ErrorReport::time);
  std::vector<OwnErrorReport> all;
  for (const ErrorReport& report : kept) {
    const auto record = reported_record(step, report.said.htxm);
    if (!record) continue;
    OwnErrorReport& own = all.emplace_back(OwnErrorReport{report, *record});
    const Bytes32 id = report.said.id();
    own.report.answer = step.get(error_answers, id);
    if (own.report.answer) {
      own.state = ReportState::answered;
    } else if (const auto outcome = step.get(error_report_outcomes, id)) {
      own.refusal = *outcome;
      own.state = own.refusal ? ReportState::refused : ReportState::sent;
    }
  }
  return all;
}

void keep_error_report(WriteSet& step, const ReportError& said, Time now) {
  if (!step.get(own_error_reports, said.id())) step.put(own_error_reports, said.id(), {said, now});
}

bool take_report_copy(WriteSet& step, const Identity& hospital, const ErrorReport& report) {
  const auto record = reported_record(step, report.said.htxm);
  if (!record || record->hospital != hospital) return false;
  const Bytes32 id = report.said.id();
  keep_error_report(step, report.said, report.time);
  if (const auto outcome = step.get(error_report_outcomes, id); !outcome || *outcome) step.put(error_report_outcomes, id, {});
  if (!report.answer || step.get(error_answers, id)) return false;
  step.put(error_answers, id, *report.answer);
  return true;
}

AskErrorReports ask_error_reports(const WriteSet& step, const Identity& hospital) {
  AskErrorReports ask;
  for (const OwnErrorReport& one : error_reports_of(step)) {
    const bool has_room = ask.answered.items.size() < ErrorReports::most;
    if (has_room && one.record.hospital == hospital && one.report.answer) ask.answered.items.push_back(one.report.said.id());
  }
  return ask;
}

std::size_t compare_error_reports(WriteSet& step, const Identity& hospital, const ErrorReports& held) {
  std::size_t answers = 0;
  std::set<Bytes32> there;
  for (const ErrorReport& report : held.reports.items) {
    there.insert(report.said.id());
    if (take_report_copy(step, hospital, report)) ++answers;
  }
  for (const OwnErrorReport& one : error_reports_of(step)) {
    const Bytes32 id = one.report.said.id();
    if (one.record.hospital == hospital && !one.report.answer && !there.contains(id)) step.erase(error_report_outcomes, id);
  }
  return answers;
}

}  // namespace caduceus::roles::patient
