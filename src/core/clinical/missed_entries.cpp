#include "core/clinical/missed_entries.h"

#include <algorithm>
#include <set>

#include "core/clinical/versions.h"

namespace caduceus::clinical {

void warn_of_missed_entries(Chart& chart, std::vector<Entry> missed) {
  constexpr std::size_t enough_names = 16;  // No allergy or medicine is cut off.
  std::erase_if(missed, [](const Entry& one) { return one.kind > Kind::immunization || one.is_denial; });
  if (missed.empty()) return;
  std::ranges::stable_sort(missed, {}, &Entry::kind);
  std::set<std::string> keys, seen;
  Texts names;
  for (const Entry& one : missed) {
    for (std::string& key : merge_keys(chart, one)) keys.insert(std::move(key));
    const std::string name = one.kind <= Kind::medicine || names.size() < enough_names ? one.name : "…";
    if (seen.insert(name).second) names.push_back(name);
  }
  const Formatter format(chart.language);
  chart.patient_warnings.push_back(format.say(
      "Missing or outdated here: {0}. The hospital has corrected their record. Ask for the correction."_t, {format.clauses(names)}));
  for (Entry& entry : chart.entries) {
    if (entry.kind > Kind::problem) continue;
    if (std::ranges::none_of(merge_keys(chart, entry), [&](const std::string& key) { return keys.contains(key); })) continue;
    entry.assessment = Assessment::doubtful;
    entry.labels.push_back(format.say("may be outdated: a correction is missing"_t));
  }
}

}  // namespace caduceus::clinical
