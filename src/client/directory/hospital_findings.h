// Turns what a hospital says of itself into findings about a chart's sources, for doctors' charts and patients' summaries alike.
#pragma once

#include "client/operation/report.h"
#include "core/clinical/merge/source_state.h"
#include "core/roles/people/patient_standing.h"
#include "core/roles/records/hospital_condition.h"
#include "core/roles/records/lost_period.h"

namespace caduceus {

// Adds findings about one hospital to a list. REQUIRES: the list outlives it.
class HospitalFindings {
 public:
  HospitalFindings(std::vector<clinical::SourceFinding>& all, const Identity& hospital, std::string name, Language language)
      : all_(all), hospital_(hospital.name.value), name_(std::move(name)), format_(language) {}

  clinical::SourceFinding& add(clinical::SourceReason reason, std::optional<Time> time = {}, std::string detail = {}) {
    clinical::SourceFinding& added = all_.emplace_back(clinical::SourceFinding{reason, hospital_, name_, {}, std::move(detail)});
    if (time) added.time = static_cast<clinical::Seconds>(time->value() / 1000);
    return added;
  }

  void add_lost_period(const roles::LostPeriod& period) {
    add(clinical::SourceReason::restored, {}, period_text(period.from, period.until));
  }

  // A missing journal is the operator's alert, since the reader of a chart can do nothing about it.
  void add_condition(const roles::HospitalCondition& condition) {
    if (!condition.silence) return;
    add(condition.silence->is_outage ? clinical::SourceReason::feed_silent : clinical::SourceReason::feed_idle, condition.silence->since);
  }

  // Names the time in which the hospital took no records, because the patient had left it or was not known there. That is a warning
  // only if the time lasts, or has ended, after `recent`.
  void add_absence(const roles::RegisterNote& note, Time recent = Time(UINT64_MAX)) {
    if (note.absent_from == Time(0)) return;
    const Time end = note.absent_until == Time(0) ? Time(UINT64_MAX) : note.absent_until;
    add(clinical::SourceReason::removed, {}, period_text(note.absent_from, note.absent_until)).is_expected = end <= recent;
  }

 private:
  // A time of 0 leaves that end open.
  [[nodiscard]] std::string period_text(Time from, Time until) const {
    if (from == Time(0)) return format_.say("from before {0}"_t, {to_text(until)});
    return until == Time(0) ? format_.say("after {0}"_t, {to_text(from)})
                            : format_.say("from {0} to {1}"_t, {to_text(from), to_text(until)});
  }

  std::vector<clinical::SourceFinding>& all_;
  std::string hospital_;
  std::string name_;
  clinical::Formatter format_;
};

}  // namespace caduceus
