#include "core/clinical/summary.h"

#include <map>
#include <set>

namespace caduceus::clinical {
namespace {

// Takes all that stand out, and the newest few. Many findings have no flag, so those in words have places of their own,
// which no single report can fill, and bring their tests' earlier ones.
void choose_results(const Chart& chart, std::vector<Line>& lines, bool of_patient) {
  constexpr std::size_t few = 6, of_one_report = 2;
  std::set<std::string> tests;
  std::map<std::size_t, std::size_t> by_report;
  std::size_t newest = 0, findings = 0, earlier = 0;
  for (Line& line : lines) {
    const Entry& result = chart.entries[line.entry];
    if (result.is_from_patient != of_patient) continue;
    const std::string test = result.type_name + "\n" + result.name;
    const bool warns = stands_out(result) || !line.conflicts.empty() || !result.cautions.empty() || !result.not_understood.empty();
    const bool is_brought = result.assessment != Assessment::normal && tests.contains(test);
    const bool is_finding =
        result.kind == Kind::result && !result.is_measurement && !result.value.empty() && result.assessment != Assessment::normal;
    const bool has_place = !warns && is_finding && by_report[result.report.value_or(line.entry)]++ < of_one_report && findings++ < few;
    line.is_on_summary = warns || newest++ < few || has_place || (is_brought && earlier++ < few);
    if (line.is_on_summary && !result.is_measurement) tests.insert(test);
  }
}

}  // namespace

void choose_summary(Chart& chart) {
  using enum Section;
  constexpr std::size_t most_notes = 3;
  for (std::size_t i = 0; i < section_count; ++i) {
    const auto section = static_cast<Section>(i);
    std::size_t count = 0;
    for (Line& line : chart.sections.at(i)) {
      const Entry& entry = chart.entries[line.entry];
      // A message that the chart has read in full is no note.
      const bool is_note = section == documents && !entry.is_from_patient && (!entry.is_derived || entry.has_unread_text);
      const bool is_withheld = section == other && entry.status == Status::not_done && !entry.reason.empty();
      // An allergy that a doctor has ended stays in view, with the reason.
      const bool is_overruled = section == past_allergies && !entry.lineage.ends.empty();
      line.is_on_summary = section <= not_understood || section == past_problems || section == procedures || is_overruled || is_withheld ||
                           (is_note && count++ < most_notes) || entry.is_allergen;
    }
    if (section != results && section != vital_signs) continue;
    choose_results(chart, chart.sections.at(i), false);
    choose_results(chart, chart.sections.at(i), true);
  }
}

}  // namespace caduceus::clinical
