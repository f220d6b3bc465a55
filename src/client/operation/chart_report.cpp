#include "client/operation/chart_report.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "core/base/shown_text.h"

namespace caduceus {
namespace {

using clinical::ChartPresenter;
using clinical::Entry;
using clinical::Fate;
using clinical::Section;
using clinical::ShownEntry;
using nlohmann::json;

// Returns the name that programs know an enumerator by.
template <class Enum>
std::string_view name_among(Enum value, std::initializer_list<std::string_view> names) {
  return std::span(names.begin(), names.size())[static_cast<std::size_t>(value)];
}

json facts_json(const clinical::Facts& facts) {
  json all = json::array();
  for (const clinical::Fact& fact : facts) all.push_back(json::array({fact.label, fact.value}));
  return all;
}

json source_json(const clinical::Source& source) {
  return {{"record", source.name},
          {"hospital", source.hospital},
          {"place", source.name.substr(source.name.rfind(':') + 1)},
          {"title", source.title}};
}

json entry_json(const ShownEntry& shown, const clinical::Source& source, const std::string& date) {
  const Entry& entry = *shown.entry;
  json doses = json::array(), codes = json::array();
  for (const clinical::Facts& dose : entry.doses) doses.push_back(facts_json(dose));
  for (const clinical::Code& code : entry.codes) codes.push_back({{"system", code.system}, {"code", code.code}});
  json all = source_json(source);
  all["text"] = shown.text;
  all["headline"] = shown.headline;
  all["name"] = shown.name;
  all["type"] = entry.type;
  all["codes"] = std::move(codes);
  all["status"] = name_among(entry.status, {"current", "paused", "planned", "stopped", "past", "forbidden", "not-done", "refuted",
                                            "cancelled", "entered-in-error"});
  all["certainty"] =
      name_among(entry.certainty, {"", "confirmed", "unconfirmed", "provisional", "differential", "preliminary", "corrected"});
  all["criticality"] = name_among(shown.criticality, {"low", "", "high"});
  all["flag"] = name_among(entry.flag, {"", "low", "high", "abnormal", "critical-low", "critical-high", "critical"});
  all["tone"] = name_among(shown.tone, {"", "warning", "danger", "ended"});
  all["value"] = entry.value;
  all["unit"] = entry.unit;
  all["range"] = entry.range;
  all["labels"] = shown.labels;
  all["warnings"] = shown.warnings;
  all["doses"] = std::move(doses);
  all["facts"] = facts_json(shown.facts);
  all["notes"] = entry.notes;
  all["date"] = date;
  all["when"] = clinical::shown_time(date);
  all["earlier"] = json::array();
  return all;
}

json line_json(const ChartPresenter& presenter, const clinical::Line& line) {
  const clinical::Chart& chart = presenter.chart();
  const Entry& entry = chart.entries[line.entry];
  json all = entry_json(presenter.shown(line), chart.sources[entry.source], presenter.date_of(entry));
  // Beside "stopped", the bare date of an order would read as that of its end.
  const bool is_ended_order = entry.type == "MedicationRequest" && entry.status != clinical::Status::current;
  if (is_ended_order && entry.lineage.asserted && entry.lineage.asserted == clinical::seconds_of(entry.time))
    all["when"] = presenter.format().say({"ordered {0}", "{0} 开具"}, {clinical::shown_time(entry.time)});
  for (const std::size_t i : line.merged) {
    const Entry& other = chart.entries[i];
    all["earlier"].push_back({{"text", shown_entry(presenter.format(), other).text},
                              {"when", clinical::shown_time(presenter.date_of(other))},
                              {"record", chart.sources[other.source].name}});
  }
  return all;
}

json patient_json(const ChartPresenter& presenter) {
  const clinical::Person& patient = presenter.chart().patient;
  return {{"name", patient.name()},
          {"birth_date", patient.birth_date},
          {"age", age_of(presenter.format(), patient.birth_date, presenter.chart().now)},
          {"sex", presenter.format().code(patient.sex)},
          {"line", presenter.patient_line()},
          {"warnings", presenter.patient_warnings()}};
}

// Names the records in which entries were set aside, by reason and type. The entries' words stay out: they do not hold.
json set_aside_json(const clinical::Chart& chart) {
  std::map<std::tuple<std::string, Fate, std::string>, std::size_t> counts;
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    const Fate fate = chart.fates[i];
    const bool is_set_aside = fate > Fate::merged && fate != Fate::not_clinical && chart.entries[i].kind <= clinical::Kind::other;
    if (is_set_aside) ++counts[{chart.sources[chart.entries[i].source].name, fate, chart.entries[i].type}];
  }
  json all = json::array();
  for (const auto& [key, count] : counts) {
    const auto& [record, fate, type] = key;
    all.push_back({{"record", record},
                   {"type", type},
                   {"count", count},
                   {"reason", name_among(fate, {"", "", "superseded", "entered-in-error", "outweighed"})}});
  }
  return all;
}

void say_line(const ChartPresenter& presenter, const clinical::Line& line, std::vector<std::vector<std::string>>& rows) {
  constexpr std::size_t most_earlier = 3;
  const clinical::Chart& chart = presenter.chart();
  const auto add_row = [&](const Entry& entry, const std::string& text) {
    const std::string date = presenter.date_of(entry);
    rows.push_back(
        {"", entry.value.empty() ? date.substr(0, 10) : clinical::shown_time(date), chart.sources[entry.source].name, one_line(text)});
  };
  const Entry& entry = chart.entries[line.entry];
  add_row(entry, presenter.shown(line).text);
  // The strength of an insulin, or that an implant forbids an MRI.
  const bool needs_facts = entry.kind == clinical::Kind::implant || entry.kind == clinical::Kind::medicine;
  for (const clinical::Fact& fact : needs_facts ? entry.facts : clinical::Facts())
    rows.push_back({"", "", "", "  " + one_line(presenter.format().labelled(fact.label, fact.value))});
  for (const std::string& note : entry.kind < clinical::Kind::result ? entry.notes : clinical::Texts())
    rows.push_back({"", "", "", "  " + one_line(note)});
  for (std::size_t i = 0; entry.kind == clinical::Kind::result && i < std::min(most_earlier, line.merged.size()); ++i) {
    const Entry& other = chart.entries[line.merged[i]];
    add_row(other, "↳ " + shown_entry(presenter.format(), other).text);
  }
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

json view_json(const clinical::Formatter& format, const Entry& entry, const clinical::Source& source, const Remarks& remarks) {
  json all = entry_json(remarked(format, entry, remarks), source, entry.time);
  all["parts"] = json::array();
  all["attachments"] = json::array();
  for (const Entry& part : entry.parts) all["parts"].push_back(view_json(format, part, source, remarks));
  for (const clinical::Attachment& file : entry.attachments) {
    all["attachments"].push_back(
        {{"title", file.title}, {"type", file.media_type}, {"data", file.data == nullptr ? "" : file.data->raw()}});
  }
  return all;
}

void say_entry(const clinical::Formatter& format, const Entry& entry, const Remarks& remarks, const std::string& indent, Report& report) {
  report.say(indent + one_line(clinical::joined({clinical::shown_time(entry.time), remarked(format, entry, remarks).text}, " ")));
  for (const clinical::Fact& fact : entry.facts) report.say(indent + "  " + one_line(format.labelled(fact.label, fact.value)));
  for (const std::string& note : entry.notes) report.say(indent + "  " + one_line(note));
  for (const clinical::Attachment& file : entry.attachments) report.say(indent + "  " + one_line(file.title + " " + file.media_type));
  for (const Entry& part : entry.parts) say_entry(format, part, remarks, indent + "  ", report);
}

}  // namespace

json to_json(const ChartPresenter& presenter) {
  const clinical::Chart& chart = presenter.chart();
  json all{{"patient", patient_json(presenter)}, {"completeness", presenter.completeness()},
           {"gaps", presenter.gaps()},           {"is_complete", presenter.is_complete()},
           {"set_aside", set_aside_json(chart)}, {"sections", json::array()},
           {"left_out", json::array()},          {"unread_keywords", presenter.unread_keywords()}};
  for (std::size_t i = 0; i < clinical::section_count; ++i) {
    const auto section = static_cast<Section>(i);
    const clinical::SectionHeading heading = heading_of(section);
    const std::string_view rank = section < Section::allergies ? "urgent" : section <= Section::not_understood ? "main" : "more";
    all["sections"].push_back(
        {{"key", heading.key}, {"title", presenter.format().say(heading.title)}, {"rank", rank}, {"empty", presenter.empty_text(section)}});
    json lines = json::array();
    for (const clinical::Line& line : chart.lines(section)) lines.push_back(line_json(presenter, line));
    all[std::string(heading.key)] = std::move(lines);
  }
  for (const clinical::Source& one : chart.sources) {
    if (!one.is_left_out()) continue;
    all["left_out"].push_back({{"text", one.title},
                               {"date", one.date},
                               {"record", one.name},
                               {"reason", name_among(one.content, {"", "document", "", "not_fetched", "unreadable"})}});
  }
  return all;
}

void say_chart(const ChartPresenter& presenter, Report& report) {
  report.say(one_line(presenter.patient_line()));
  for (const std::string& warning : presenter.patient_warnings()) report.say("! " + one_line(warning));
  for (const std::string& sentence : presenter.completeness()) report.say("  " + one_line(sentence));
  for (std::size_t i = 0; i < clinical::section_count; ++i) {
    const auto section = static_cast<Section>(i);
    const std::vector<clinical::Line>& lines = presenter.chart().lines(section);
    const std::string none = presenter.empty_text(section), title = presenter.format().say(heading_of(section).title);
    if (lines.empty() && none.empty()) continue;
    // Hundreds of orders and notes would push the allergies off the screen.
    if (section >= Section::documents) {
      report.say(presenter.format().labelled(title, std::to_string(lines.size())));
      continue;
    }
    std::vector<std::vector<std::string>> rows;
    for (const clinical::Line& line : lines) say_line(presenter, line, rows);
    if (rows.empty()) rows.push_back({"", none});
    report.say(title).say_in_columns(rows);
  }
}

std::string_view name_of(clinical::RecordStatus status) { return name_among(status, {"current", "corrected", "withdrawn", "unknown"}); }

Report record_report(const clinical::Resources& record, const clinical::Source& source, const clinical::Chart& chart) {
  const clinical::Formatter format(chart.language);
  const Remarks remarks = ChartPresenter(chart).remarks_on(source.name);
  const clinical::RecordView view = view_of(record, format, chart.now);
  const std::string status = status_text(format, source.status);
  Report report{{"record", "", source.name}, {"status", "", name_of(source.status)}, {"status_text", "", status}};
  if (!status.empty()) report.say("! " + status);
  for (const clinical::Fact& fact : view.facts) report.say(one_line(format.labelled(fact.label, fact.value)));
  json sections = json::array();
  for (const clinical::ViewSection& section : view.sections) {
    json entries = json::array();
    report.say(section.title);
    for (const Entry& entry : section.entries) {
      entries.push_back(view_json(format, entry, source, remarks));
      say_entry(format, entry, remarks, "  ", report);
    }
    sections.push_back({{"key", section.key}, {"title", section.title}, {"is_folded", section.is_folded}, {"entries", std::move(entries)}});
  }
  return report.add({"view", "", json{{"facts", facts_json(view.facts)}, {"sections", std::move(sections)}}});
}

}  // namespace caduceus
