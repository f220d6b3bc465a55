// Arranges the entries of one record for reading (presentation.h).
#include <algorithm>

#include "core/clinical/presentation.h"

namespace caduceus::clinical {
namespace {

struct ViewHeading {
  std::string_view key;
  Wording title;
  Kind first, last;
};
constexpr auto view_headings = std::to_array<ViewHeading>({
    {"alerts", "Alerts"_t, Kind::alert, Kind::pregnancy},
    {"allergies", "Allergies"_t, Kind::allergy, Kind::allergy},
    {"problems", "Diagnoses"_t, Kind::problem, Kind::problem},
    {"medicines", "Medicines"_t, Kind::medicine, Kind::medicine},
    {"results", "Results"_t, Kind::result, Kind::result},
    {"vital_signs", "Vital signs and other observations"_t, Kind::vital_sign, Kind::vital_sign},
    {"procedures", "Procedures"_t, Kind::procedure, Kind::procedure},
    {"immunizations", "Vaccinations"_t, Kind::immunization, Kind::immunization},
    {"documents", "Letters and reports"_t, Kind::document, Kind::document},
    {"other", "Other entries"_t, Kind::other, Kind::other},
    {"billing", "Billing"_t, Kind::billing, Kind::billing},
});

// Moves a report's results under it, and a panel's under the same report. `is_moved` marks them.
void gather_results(std::vector<Entry>& entries, std::size_t report, std::vector<bool>& is_moved) {
  std::vector<std::size_t> waiting = entries[report].members;
  // NOLINTNEXTLINE(modernize-loop-convert): panels add to the list
  for (std::size_t next = 0; next < waiting.size(); ++next) {
    const std::size_t i = waiting[next];
    if (i == report || is_moved[i] || entries[i].type != "Observation" || entries[i].kind < Kind::result) continue;
    is_moved[i] = true;
    waiting.insert(waiting.end(), entries[i].members.begin(), entries[i].members.end());
    if (entries[i].kind != Kind::panel || !entries[i].parts.empty() || !entries[i].not_understood.empty())
      entries[report].parts.push_back(entries[i]);
  }
}

// A series of one test reads from its first value to its last; tests keep the order in which they first appear.
void order_series(std::vector<Entry>& entries) {
  std::map<std::string, std::size_t> places;
  for (const Entry& entry : entries) places.emplace(entry.name, places.size());
  std::ranges::stable_sort(entries, {}, [&](const Entry& entry) { return std::pair(places[entry.name], seconds_of(entry.time)); });
}

Facts heading_facts(const Resources& record, const std::vector<Entry>& entries, const Formatter& format, Seconds now) {
  Facts facts;
  const auto patient = std::ranges::find_if(entries, [](const Entry& entry) { return entry.type == "Patient"; });
  if (patient != entries.end()) {
    const Value& resource = *record.all()[static_cast<std::size_t>(patient - entries.begin())].value;
    const Person person = person_of(resource);
    format.add(facts, "Patient"_t, person.name());
    format.add(facts, "Born"_t, person.birth_date);
    format.add(facts, "Age today"_t, age_of(format, person.birth_date, now));
    format.add(facts, "Sex"_t, format.code(person.sex));
    format.add(facts, "Note"_t, joined(warnings_about(format, resource), " "));
  }
  // A document mentions visits; any other record is one.
  if (std::ranges::any_of(entries, [](const Entry& entry) { return entry.type == "Composition"; })) return facts;
  for (const Entry& entry : entries) {
    if (entry.kind == Kind::encounter) facts.insert(facts.end(), entry.facts.begin(), entry.facts.end());
  }
  return facts;
}

}  // namespace

RecordView view_of(const Resources& record, const Formatter& format, Seconds now) {
  std::vector<Entry> entries = entries_of(record, format, now);
  RecordView view{heading_facts(record, entries, format, now), {}};
  std::vector<bool> is_moved(entries.size());
  for (const std::string_view type : {"DiagnosticReport", "Observation"}) {
    for (std::size_t i = 0; i < entries.size(); ++i) {
      if (entries[i].type != type || is_moved[i] || entries[i].members.empty()) continue;
      gather_results(entries, i, is_moved);
      order_series(entries[i].parts);
      entries[i].kind = Kind::result;
    }
  }
  for (Entry& entry : entries) {
    if (entry.kind > Kind::other && !entry.not_understood.empty()) entry.kind = Kind::other;
  }
  for (const ViewHeading& heading : view_headings) {
    ViewSection section{heading.key, format.say(heading.title), heading.first == Kind::billing, {}};
    for (std::size_t i = 0; i < entries.size(); ++i) {
      if (!is_moved[i] && entries[i].kind >= heading.first && entries[i].kind <= heading.last) section.entries.push_back(entries[i]);
    }
    if (heading.first == Kind::result || heading.first == Kind::vital_sign) order_series(section.entries);
    if (!section.entries.empty()) view.sections.push_back(std::move(section));
  }
  return view;
}

}  // namespace caduceus::clinical
