// Words what a restore, a silent feed or a hospital's departure may have cost, for doctors' charts and patients' summaries alike.
#pragma once

#include "client/operation/report.h"
#include "client/words/refusals.h"
#include "core/clinical/chart.h"
#include "core/roles/hospital_condition.h"
#include "core/roles/lost_period.h"

namespace caduceus {

// `hospital` is the name of the one that had the records.
[[nodiscard]] inline clinical::Coverage lost_period_coverage(const roles::LostPeriod& period, const std::string& hospital,
                                                             Language language) {
  const Failure ever("{0} was restored from a backup. Records, corrections and withdrawals from before {1} may be missing.",
                     {hospital, to_text(period.until)});
  const Failure between("{0} was restored from a backup. Records, corrections and withdrawals from {1} to {2} may be missing.",
                        {hospital, to_text(period.from), to_text(period.until)});
  return {in_words(language, period.from == Time(0) ? ever : between), true};
}

inline void add_condition_coverage(std::vector<clinical::Coverage>& all, const std::map<Identity, roles::HospitalCondition>& conditions,
                                   Language language, const std::function<std::string(const Identity&)>& name) {
  clinical::Texts unjournalled;
  for (const auto& [hospital, one] : conditions) {
    if (one.lacks_journal) unjournalled.push_back(name(hospital));
    if (!one.silence) continue;
    const Failure silent(
        "One of the computer systems at {0} has sent no records since {1}. Newer results, medicines or allergies may be missing.",
        {name(hospital), to_text(one.silence->since)});
    all.push_back({.text = in_words(language, silent), .is_gap = one.silence->is_outage, .is_footnote = !one.silence->is_outage});
  }
  // Without a journal, a node cannot tell that it was put back to a recent snapshot.
  if (unjournalled.empty()) return;
  const Failure note("No continuous remote backup at {0}: after a computer failure there, the latest changes could disappear unnoticed.",
                     {clinical::Formatter(language).list(unjournalled)});
  all.push_back({.text = in_words(language, note), .is_footnote = true});
}

// A successor has the records of a feed, and not the rows by which that feed changed them.
[[nodiscard]] inline clinical::Coverage inherited_feed_coverage(Language language) {
  const Failure gap(
      "Some records come from the systems of a hospital that has left the network. Its later stops, corrections and deletions do not reach them.");
  return {in_words(language, gap), true};
}

}  // namespace caduceus
