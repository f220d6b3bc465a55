#include "core/clinical/summary.h"

#include <set>

namespace caduceus::clinical {
namespace {

// Takes all that stand out, and the newest few. Many findings have no flag, so one in words brings its test's earlier ones.
void choose_results(const Chart& chart, std::vector<Line>& lines) {
  constexpr std::size_t few = 6;
  std::set<std::string> tests;
  std::size_t newest = 0, earlier = 0;
  for (Line& line : lines) {
    const Entry& result = chart.entries[line.entry];
    const std::string test = result.type_name + "\n" + result.name;
    const bool warns = stands_out(result) || !line.conflicts.empty() || !result.cautions.empty() || !result.not_understood.empty();
    const bool is_brought = result.assessment != Assessment::normal && tests.contains(test);
    line.is_on_summary = warns || newest++ < few || (is_brought && earlier++ < few);
    if (line.is_on_summary && !result.is_measurement) tests.insert(test);
  }
}

}  // namespace

void choose_summary(Chart& chart) {
  using enum Section;
  constexpr std::size_t most_documents = 3;
  for (std::size_t i = 0; i < section_count; ++i) {
    const auto section = static_cast<Section>(i);
    std::size_t count = 0;
    for (Line& line : chart.sections.at(i)) {
      // An allergy that a doctor has ended stays in view, with the reason.
      const bool is_overruled = section == past_allergies && !chart.entries[line.entry].lineage.ends.empty();
      line.is_on_summary = section <= not_understood || section == past_problems || section == procedures || is_overruled ||
                           (section == documents && count++ < most_documents) || chart.entries[line.entry].is_allergen;
    }
    if (section == results || section == vital_signs) choose_results(chart, chart.sections.at(i));
  }
}

}  // namespace caduceus::clinical
