// Says in words what a doctor's chart covers, and what it lacks (docs/chart.md, "What a consented chart covers").
#pragma once

#include <functional>

#include "core/roles/doctor/chart_basis.h"

namespace caduceus {

using HospitalNames = std::function<std::string(const Identity& hospital)>;

// Returns the cutoff first, if there is one. What an emergency's hospitals have listed is left to standings_of().
[[nodiscard]] std::vector<clinical::Coverage> coverage_of(const roles::agent::ChartBasis& basis, Language language,
                                                          const HospitalNames& name);
// Says which topics and hospitals the chart follows; empty if it follows none.
[[nodiscard]] std::string following_in_words(const roles::agent::ChartBasis& basis, Language language, const HospitalNames& name);
// Labels the entries that may be outdated, and names them in a gap. Any may be while urgent records wait.
// REQUIRES: as roles::agent::outdated_entries().
void warn_of_outdated(clinical::Chart& chart, const roles::agent::ChartBasis& basis);
// Names the records that are hidden or damaged, the most important first. REQUIRES: the chart's sources are the basis's records.
void warn_of_unserved(clinical::Chart& chart, const roles::agent::ChartBasis& basis);
// Heads the chart with a death, and with the hospitals that have suspended the consent.
void warn_of_standings(clinical::Chart& chart, const roles::agent::ChartBasis& basis, const HospitalNames& name);

[[nodiscard]] std::vector<std::string> followed_topics(std::uint16_t topics);

}  // namespace caduceus
