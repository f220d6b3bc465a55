#include "client/operation/chart_report.h"

#include <algorithm>
#include <array>
#include <utility>

#include "client/operation/file_names.h"
#include "core/base/shown_text.h"
#include "core/clinical/lines/series.h"
#include "core/clinical/merge/patient_statements.h"
#include "core/clinical/merge/reports.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/show/plain_names.h"
#include "core/clinical/show/record_heading.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/charset.h"
#include "core/clinical/text/rtf.h"

namespace caduceus {
namespace {

using clinical::ChartPresenter;
using clinical::Entry;
using clinical::Fate;
using clinical::Section;
using clinical::ShownEntry;

FactPairs fact_pairs(const clinical::Facts& facts) {
  FactPairs all;
  for (const clinical::Fact& fact : facts) all.push_back({fact.label, fact.value});
  return all;
}

ChartLine entry_line(const clinical::Formatter& format, ShownEntry shown, const clinical::Source& source) {
  const Entry& entry = *shown.entry;
  ChartLine line;
  line.record = source.name;
  line.hospital = source.hospital;
  line.place = source.name.substr(source.name.rfind(':') + 1);
  line.title = readable_title(format, source.title);
  line.text = std::move(shown.text);
  line.headline = std::move(shown.headline);
  line.detail = std::move(shown.detail);
  line.name = std::move(shown.name);
  line.plain_name = format.say(plain_name(entry));
  line.type = entry.type;
  for (const clinical::Code& code : entry.codes) line.codes.push_back({code.system, code.code});
  line.status = entry.status;
  line.certainty = entry.certainty;
  line.criticality = shown.criticality;
  line.flag = entry.flag;
  line.tone = shown.tone;
  line.value = entry.value;
  line.unit = entry.unit;
  line.range = entry.range;
  line.specimen = entry.specimen;
  line.labels = std::move(shown.labels);
  line.warnings = std::move(shown.warnings);
  for (const clinical::Facts& dose : entry.doses) line.doses.push_back(fact_pairs(dose));
  line.facts = fact_pairs(shown.facts);
  if (entry.is_from_patient) line.from_patient.emplace(true);
  line.notes = entry.notes;
  line.date = entry.time;
  line.when = clinical::shown_time(entry.time);
  line.is_normal = entry.assessment == clinical::Assessment::normal && !stands_out(entry);
  return line;
}

ChartLine chart_line(const ChartPresenter& presenter, const clinical::Line& line, ChartExtent extent) {
  const clinical::Chart& chart = presenter.chart();
  const Entry& entry = chart.entries[line.entry];
  ChartLine made = entry_line(presenter.format(), presenter.shown(line), chart.sources[entry.source]);
  made.when = presenter.when_of(entry);
  made.is_on_summary = line.is_on_summary;
  made.is_running_text = line.is_running_text;
  made.is_in_banner = line.is_in_banner;
  if (is_endable(chart, line)) made.id = handle_of(chart, entry);
  if (is_rejectable(chart, line)) made.wrong_patient_id = handle_of(chart, entry);
  // Beside "stopped", the bare date of an order would read as that of its end. An HL7 v2 message that stops one has its own date.
  const bool is_ended_order = is_prescription(entry) && entry.status != clinical::Status::current && entry.stopped_on.empty();
  if (!entry.stopped_on.empty()) made.date = entry.stopped_on;
  if (is_ended_order && !entry.is_derived && entry.lineage.asserted && entry.lineage.asserted == clinical::seconds_of(entry.time))
    made.when = presenter.format().say("ordered {0}"_t, {clinical::shown_time(entry.time)});
  // The last laboratory may have named a test in another language.
  const auto renamed = std::ranges::find_if(line.merged, [&](std::size_t i) {
    return chart.entries[i].is_named && !chart.entries[i].is_quoted && chart.entries[i].name != made.name;
  });
  if (!entry.value.empty() && renamed != line.merged.end())
    made.facts.push_back({presenter.format().say("Also named"_t), chart.entries[*renamed].name});
  constexpr std::size_t brief_history = 8;
  const bool is_brief = extent == ChartExtent::brief;
  if (is_brief && entry.kind != clinical::Kind::medicine) return made;
  for (const std::size_t i : earlier_entries(chart, line)) {
    const Entry& other = chart.entries[i];
    if (is_brief && (is_supply(other) || made.earlier.size() == brief_history)) continue;
    made.earlier.push_back({shown_entry(presenter.format(), other).text, presenter.when_of(other), chart.sources[other.source].name});
  }
  return made;
}

std::vector<ChartLine> section_lines(const ChartPresenter& presenter, Section section, ChartExtent extent) {
  const bool is_cut = extent == ChartExtent::brief && section > Section::vital_signs;
  std::vector<ChartLine> all;
  for (const clinical::Line& line : presenter.chart().lines(section)) {
    if (!is_cut || line.is_on_summary || presenter.shown(line).tone == clinical::Tone::danger)
      all.push_back(chart_line(presenter, line, extent));
  }
  return all;
}

ChartPatient chart_patient(const ChartPresenter& presenter) {
  const clinical::Person& patient = presenter.chart().patient;
  return {patient.name(),
          patient.birth_date,
          age_until(presenter.format(), patient.birth_date, presenter.chart().died, presenter.chart().now),
          presenter.format().code(patient.sex),
          presenter.patient_line(),
          presenter.patient_warnings(),
          fact_pairs(record_numbers(presenter.chart()))};
}

Time moment_at(clinical::Seconds seconds) { return Time(static_cast<std::uint64_t>(seconds) * 1000); }

ChartSources chart_sources(const ChartPresenter& presenter) {
  static_assert(SourceReasonName::choices.size() == static_cast<std::size_t>(clinical::SourceReason::none) + 1);
  const clinical::WordedSources& worded = presenter.sources();
  ChartSources all{worded.line, {}, {}, presenter.notes()};
  if (!worded.alert.empty()) all.alert = ChartAlert{clinical::joined(worded.alert, " "), worded.action, worded.advice};
  for (const auto& [one, text] : worded.hospitals) {
    all.hospitals.push_back({one.hospital, one.name, state_of(one.reason), one.reason, {}, text});
    if (one.time) all.hospitals.back().time = moment_at(*one.time);
  }
  return all;
}

// Names the records in which entries were set aside, by reason and type. The entries' words stay out: they do not hold.
std::vector<SetAsideEntries> set_aside_in(const clinical::Chart& chart) {
  std::map<std::tuple<std::string, Fate, std::string>, std::size_t> counts;
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    const Fate fate = chart.fates[i];
    const bool is_set_aside = fate > Fate::merged && fate != Fate::not_clinical && chart.entries[i].kind <= clinical::Kind::other;
    if (is_set_aside) ++counts[{chart.sources[chart.entries[i].source].name, fate, chart.entries[i].type}];
  }
  std::vector<SetAsideEntries> all;
  for (const auto& [key, count] : counts) {
    const auto& [record, fate, type] = key;
    all.push_back({record, type, count, "superseded"});
    if (fate == Fate::in_error) all.back().reason = "entered-in-error";
    if (fate == Fate::outweighed) all.back().reason = "outweighed";
  }
  return all;
}

// Returns the text of an entry for a terminal: one line, or a report's title and then its lines.
clinical::Texts printed_lines(const clinical::Formatter& format, const ShownEntry& shown) {
  if (!is_headed_by_title(*shown.entry)) return {shown.text};
  const std::string labels = shown.labels.empty() ? "" : format.say(" ({0})"_t, {format.clauses(shown.labels)});
  clinical::Texts all{clinical::joined({shown.headline + labels, clinical::joined(shown.warnings, " ")}, " — "), ""};
  for (const char c : shown.entry->value) c == '\n' ? void(all.emplace_back()) : all.back().push_back(c);
  return all;
}

void say_line(const ChartPresenter& presenter, const clinical::Line& line, std::vector<std::vector<std::string>>& rows) {
  constexpr std::size_t most_earlier = 3;
  const clinical::Chart& chart = presenter.chart();
  const auto add_row = [&](const Entry& entry, const std::string& text) {
    const std::string date =
        entry.value.empty() ? clinical::first_of({entry.stopped_on, entry.time.substr(0, 10)}) : clinical::shown_time(entry.time);
    rows.push_back({"", date.empty() ? presenter.format().say("undated"_t) : date, chart.sources[entry.source].name, one_line(text)});
  };
  const Entry& entry = chart.entries[line.entry];
  const ShownEntry shown = presenter.shown(line);
  const clinical::Texts printed = printed_lines(presenter.format(), shown);
  add_row(entry, printed.front());
  for (std::size_t i = 1; i < printed.size(); ++i) rows.push_back({"", "", "", "  " + printed[i]});
  // The strength of an insulin, that an implant forbids an MRI, or what a result's report says.
  const bool needs_facts = entry.kind == clinical::Kind::implant || entry.kind == clinical::Kind::medicine || is_observed(entry);
  clinical::Facts facts = needs_facts ? shown.facts : clinical::Facts();
  presenter.format().add(facts, "Range"_t, stands_out(entry) ? entry.range : "");
  for (const clinical::Fact& fact : facts)
    rows.push_back({"", "", "", "  " + one_line(presenter.format().labelled(fact.label, fact.value))});
  for (const std::string& note : entry.kind <= clinical::Kind::result ? entry.notes : clinical::Texts())
    rows.push_back({"", "", "", "  " + one_line(note)});
  if (!is_result(entry)) return;
  const std::size_t most = entry.kind == clinical::Kind::result ? most_earlier : 0;
  std::size_t count = 0;
  for (const std::size_t i : earlier_entries(chart, line)) {
    const Entry& other = chart.entries[i];
    if (count++ < most) add_row(other, "↳ " + shown_entry(presenter.format(), other).text);
  }
  if (count > most)
    rows.push_back({"", "", "", "↳ " + presenter.format().say("Earlier values not shown: {0}"_t, {std::to_string(count - most)})});
}

void say_section(const ChartPresenter& presenter, Section section, ChartExtent extent, Report& report) {
  const std::vector<clinical::Line>& lines = presenter.chart().lines(section);
  const std::string none = presenter.empty_text(section), title = presenter.format().say(heading_of(section).title);
  if (lines.empty() && none.empty()) return;
    // Hundreds of orders and notes would push the allergies off the screen.
  const bool is_cut =
      extent == ChartExtent::brief && section >= Section::planned_medicines && std::ranges::none_of(lines, &clinical::Line::is_on_summary);
  const bool is_counted = is_cut || section >= Section::documents;
  std::vector<std::vector<std::string>> rows;
  for (const clinical::Line& line : lines) {
    const Entry& entry = presenter.chart().entries[line.entry];
    if (!is_counted || entry.status == clinical::Status::not_done || is_active_order(entry) || entry.is_narrative)
      say_line(presenter, line, rows);
  }
  if (is_counted) {
    report.say(presenter.format().labelled(title, std::to_string(lines.size()))).say_in_columns(rows);
    return;
  }
  if (rows.empty()) rows.push_back({"", none});
  report.say(title).say_in_columns(rows);
}

ChartStay chart_stay(const clinical::Chart& chart, const clinical::Visit& visit, const clinical::VisitRow& row, ChartExtent extent) {
  constexpr std::size_t most_letters = 5;
  const Entry& head = chart.entries[visit.entry];
  const clinical::Source& source = chart.sources[head.source];
  ChartStay made{source.name, source.hospital, row.title, visit.start, visit.end, row.when, row.id, head.is_admission, row.diagnoses, {}};
  for (const clinical::VisitRow::Letter& letter : row.letters) {
    if (extent == ChartExtent::whole || made.letters.size() < most_letters)
      made.letters.push_back({chart.sources[letter.source].name, letter.title});
  }
  return made;
}

std::vector<ChartStay> recent_visits(const clinical::Chart& chart, std::span<const clinical::VisitRow> rows, ChartExtent extent) {
  std::vector<ChartStay> all;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (rows[i].is_on_summary) all.push_back(chart_stay(chart, chart.visits[i], rows[i], extent));
  }
  return all;
}

void say_visits(Wording title, std::span<const ChartStay> visits, const clinical::Formatter& format, Report& report) {
  std::vector<std::vector<std::string>> rows;
  for (const ChartStay& one : visits) {
    rows.push_back({"", one_line(one.when), one.record, one_line(clinical::joined({one.title, format.clauses(one.diagnoses)}, " — "))});
    for (const StayLetter& letter : one.letters) rows.push_back({"", "", letter.record, "  " + one_line(letter.title)});
  }
  if (!rows.empty()) report.say(format.say(title)).say_in_columns(rows);
}

using Remarks = std::map<std::size_t, clinical::Remark>;

ShownEntry remarked(const clinical::Formatter& format, const Entry& entry, const Remarks& remarks) {
  ShownEntry shown = shown_entry(format, entry);
  const auto found = remarks.find(entry.position);
  if (found == remarks.end() || found->second.type != entry.type || !entry.is_whole_resource) return shown;
  shown.warnings.push_back(found->second.text);
  shown.text += " — " + found->second.text;
  shown.tone = clinical::Tone::ended;
  return shown;
}

// A line of a report's text is shown by itself only if a later record has changed it.
bool is_only_quoted(const Entry& part, const Remarks& remarks) { return part.is_quoted && !remarks.contains(part.position); }

ViewEntry view_entry(const clinical::Formatter& format, const Entry& entry, const clinical::Source& source, const Remarks& remarks) {
  ViewEntry made{entry_line(format, remarked(format, entry, remarks), source), {}, {}, fact_pairs(entry.elements)};
  for (const Entry& part : entry.parts) {
    if (!is_only_quoted(part, remarks)) made.parts.push_back(view_entry(format, part, source, remarks));
  }
  for (const clinical::Attachment& file : entry.attachments) {
    const std::string data = file.data == nullptr ? "" : file.data->raw();
    const bool is_rtf = file.media_type == clinical::rtf_media_type;
    const Bytes text = is_rtf || clinical::is_text_type(file.media_type) ? from_base64(data).value_or(Bytes()) : Bytes();
    if (const std::string words = is_rtf ? clinical::rtf_text(as_text(text)) : ""; !words.empty())
      made.attachments.push_back(
          {file.title, "text/plain; charset=utf-8", to_base64(as_bytes(words)), harmless_file_name(file.title, "text/plain")});
    made.attachments.push_back(
        {file.title, clinical::shown_media_type(file.media_type, as_text(text)), data, harmless_file_name(file.title, file.media_type)});
  }
  return made;
}

void say_entry(const clinical::Formatter& format, const Entry& entry, const Remarks& remarks, const std::string& indent, Report& report) {
  const clinical::Texts printed = printed_lines(format, remarked(format, entry, remarks));
  report.say(indent + one_line(clinical::joined({clinical::shown_time(entry.time), printed.front()}, " ")));
  for (std::size_t i = 1; i < printed.size(); ++i) report.say(indent + "  " + printed[i]);
  clinical::Facts facts = entry.facts;
  format.add(facts, "Range"_t, entry.range);
  facts.insert(facts.end(), entry.elements.begin(), entry.elements.end());
  for (const clinical::Fact& fact : facts) report.say(indent + "  " + one_line(format.labelled(fact.label, fact.value)));
  for (const std::string& note : entry.notes) report.say(indent + "  " + one_line(note));
  for (const clinical::Attachment& file : entry.attachments) report.say(indent + "  " + one_line(file.title + " " + file.media_type));
  for (const Entry& part : entry.parts) {
    if (!is_only_quoted(part, remarks)) say_entry(format, part, remarks, indent + "  ", report);
  }
}

}  // namespace

std::optional<ChartCutoff> chart_cutoff(const ChartPresenter& presenter) {
  const clinical::WordedSources& sources = presenter.sources();
  return sources.cutoff ? std::optional(ChartCutoff{moment_at(*sources.cutoff), sources.cutoff_text}) : std::nullopt;
}

void say_sources(const ChartPresenter& presenter, Report& report) {
  const clinical::WordedSources& sources = presenter.sources();
  if (!sources.alert.empty()) report.say("! " + one_line(clinical::joined(sources.alert, " ") + " " + sources.advice));
  for (const std::string& sentence : presenter.source_sentences()) {
    const bool is_said = sentence == sources.advice || std::ranges::count(sources.alert, sentence) > 0;
    if (!is_said) report.say("  " + one_line(sentence));
  }
}

std::vector<ChartStay> chart_stays(const clinical::Chart& chart, std::span<const clinical::VisitRow> rows) {
  std::vector<ChartStay> all;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (chart.entries[chart.visits[i].entry].is_admission) all.push_back(chart_stay(chart, chart.visits[i], rows[i], ChartExtent::whole));
  }
  return all;
}

void say_stays(std::span<const ChartStay> stays, Language language, Report& report) {
  say_visits("Hospital stays"_t, stays, clinical::Formatter(language), report);
}

ChartSummary chart_summary(const ChartPresenter& presenter, ChartExtent extent) {
  static_assert(SectionKey::choices.size() == clinical::section_count);
  const auto lines = [&]<std::size_t... i>(std::index_sequence<i...>) {
    return ChartLines{section_lines(presenter, static_cast<Section>(i), extent)...};
  };
  ChartSummary all{chart_patient(presenter),
                   {presenter.sources().line},
                   presenter.gaps(),
                   presenter.is_complete(),
                   chart_cutoff(presenter),
                   presenter.unread_allergies(),
                   presenter.unread_keywords(),
                   {},
                   {},
                   {},
                   lines(std::make_index_sequence<clinical::section_count>())};
  for (std::size_t i = 0; i < clinical::section_count; ++i) {
    const auto section = static_cast<Section>(i);
    all.sections.push_back({section, presenter.format().say(heading_of(section).title), "main", presenter.empty_text(section)});
    if (section < Section::allergies) all.sections.back().rank = "urgent";
    if (section > Section::not_understood) all.sections.back().rank = "more";
  }
  const bool is_brief = extent == ChartExtent::brief;
  if (!is_brief) all.set_aside = set_aside_in(presenter.chart());
  const std::vector<clinical::VisitRow> visits = visit_rows(presenter.chart());
  if (!is_brief) all.stays = chart_stays(presenter.chart(), visits);
  all.visits = recent_visits(presenter.chart(), visits, extent);
  all.before_prescribing = presenter.before_prescribing();
  all.footnotes = presenter.footnotes();
  all.sources = chart_sources(presenter);
  for (const clinical::Texts* const more : {&presenter.gaps(), &presenter.notes()})
    std::ranges::copy_if(*more, std::back_inserter(all.completeness), [&](const std::string& one) { return one != all.sources.line; });
  for (const clinical::Source& one : presenter.chart().sources) {
    if (!one.is_left_out() || (is_brief && one.content == clinical::Content::not_fetched)) continue;
    all.left_out.push_back({readable_title(presenter.format(), one.title), one.date, one.name, "document", one.origin});
    if (one.content == clinical::Content::not_fetched) all.left_out.back().reason = "not_fetched";
    if (one.content == clinical::Content::unreadable) all.left_out.back().reason = "unreadable";
  }
  return all;
}

void say_chart(const ChartPresenter& presenter, Report& report, ChartExtent extent) {
  report.say(one_line(presenter.patient_line()));
  for (const std::string& warning : presenter.patient_warnings()) report.say("! " + one_line(warning));
  say_sources(presenter, report);
  const clinical::Chart& chart = presenter.chart();
  const std::vector<clinical::VisitRow> rows = visit_rows(chart);
  for (std::size_t i = 0; i < clinical::section_count; ++i) {
    say_section(presenter, static_cast<Section>(i), extent, report);
    if (static_cast<Section>(i) == Section::problems)
      say_visits("Stays and visits of the last 15 months"_t, recent_visits(chart, rows, extent), presenter.format(), report);
  }
  if (extent == ChartExtent::brief) return;
  std::vector<ChartStay> earlier;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!rows[i].is_on_summary && chart.entries[chart.visits[i].entry].is_admission)
      earlier.push_back(chart_stay(chart, chart.visits[i], rows[i], extent));
  }
  say_visits("Earlier hospital stays"_t, earlier, presenter.format(), report);
}

std::string_view name_of(clinical::RecordStatus status) { return RecordStatusName(status).text(); }

Reported<ViewedRecord> record_report(const clinical::Resources& record, const clinical::Source& source, const clinical::Chart& chart) {
  const clinical::Formatter format(chart.language);
  const ChartPresenter presenter(chart);
  const Remarks remarks = presenter.remarks_on(source.name);
  const clinical::RecordView view = view_of(record, format, chart.now);
  const std::string status = status_text(format, source.status);
  Reported report(ViewedRecord{source.name, source.status, status, {fact_pairs(view.facts), {}, fact_pairs(view.elements)}});
  if (!status.empty()) report.say("! " + status);
  if (source.origin != clinical::RecordOrigin::doctor) report.say("! " + author_in_words(chart.language, source.origin));
  for (const std::string& text : error_report_texts(format, source)) report.say("! " + text);
  for (const clinical::Fact& fact : view.facts) report.say(one_line(format.labelled(fact.label, fact.value)));
  for (const clinical::ViewSection& section : view.sections) {
    std::vector<ViewEntry> entries;
    report.say(section.title);
    for (const Entry& entry : section.entries) {
      entries.push_back(view_entry(format, entry, source, remarks));
      say_entry(format, entry, remarks, "  ", report);
    }
    report.output.view.sections.push_back({std::string(section.key), section.title, section.is_folded, std::move(entries)});
  }
  for (const clinical::Fact& fact : view.elements) report.say(one_line(fact.label + " — " + fact.value));
  return report;
}

}  // namespace caduceus
