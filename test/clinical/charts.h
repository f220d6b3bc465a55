// Makes charts and record views for tests, from the files beside this header or from resources written in place.
// Everybody in them is invented.
#pragma once

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "core/clinical/show/presentation.h"

namespace caduceus::clinical {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

inline constexpr Seconds today = 1'798'329'600;  // 2026-12-27

inline std::string file_text(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

// Returns the input whose file name begins so: "a01", "retry.2".
std::string input(std::string_view name);

// Returns JSON for a text that has ' in place of ".
inline std::string quoted_json(std::string text) {
  std::ranges::replace(text, '\'', '"');
  return text;
}
inline std::string resource(const std::string& type, const std::string& members) {
  return quoted_json("{'resourceType':'" + type + "'," + members + "}");
}
inline std::string allergy(const std::string& members) { return resource("AllergyIntolerance", members); }
inline std::string condition(const std::string& members) { return resource("Condition", members); }
inline std::string observation(const std::string& members) { return resource("Observation", members); }
inline std::string medicine(const std::string& type, const std::string& name, const std::string& members) {
  return resource("Medication" + type, "'medicationCodeableConcept':{'text':'" + name + "'}," + members);
}
// Returns a member with a CodeableConcept that has one code, and a comma.
inline std::string coded(const std::string& member, const std::string& code, const std::string& text = "",
                         const std::string& system = "http://snomed.info/sct") {
  return "'" + member + "':{'text':'" + text + "','coding':[{'system':'" + system + "','code':'" + code + "'}]},";
}
inline std::string status(const std::string& member, const std::string& code) {
  return "'" + member + "':{'coding':[{'code':'" + code + "'}]}";
}
inline std::string bundle(const Texts& resources) {
  std::string entries;
  for (const std::string& one : resources) entries.append(entries.empty() ? "" : ",").append(R"({"resource":)").append(one).append("}");
  return R"({"resourceType":"Bundle","entry":[)" + entries + "]}";
}

struct Written {
  // NOLINTNEXTLINE(google-explicit-constructor): a record of the first hospital is written as its JSON
  Written(std::string text, std::string at = "h1") : json(std::move(text)), hospital(std::move(at)) {}
  std::string json;
  std::string hospital;
};

// Returns the input of a chart whose records were written yesterday, in this order.
inline ChartInput chart_input(const std::vector<Written>& records) {
  ChartInput made;
  for (const Written& one : records) {
    Source& source = made.sources.emplace_back();
    source.name = one.hospital + ":" + std::to_string(made.sources.size());
    source.hospital = one.hospital;
    source.written = today - one_day + std::ssize(made.sources);
    source.sequence = std::uint64_t{made.sources.size()} << 32U;
  }
  made.json_of = [records](std::size_t i) { return records[i].json; };
  made.now = today;
  return made;
}
inline Chart chart_from(const std::vector<Written>& records) { return chart_of(chart_input(records)); }
inline Chart chart_of_inputs(std::initializer_list<std::string_view> names) {
  std::vector<Written> records;
  for (const std::string_view name : names) records.emplace_back(input(name));
  return chart_from(records);
}

// Returns the text of each line of a section.
inline Texts texts(const Chart& chart, Section section) {
  const ChartPresenter presenter(chart);
  Texts all;
  for (const Line& line : chart.lines(section)) all.push_back(presenter.shown(line).text);
  return all;
}
// Returns "section key: text" for each line of a chart.
inline Texts all_texts(const Chart& chart) {
  Texts all;
  for (std::size_t i = 0; i < section_count; ++i) {
    const auto section = static_cast<Section>(i);
    for (const std::string& text : texts(chart, section)) all.push_back(std::string(heading_of(section).key) + ": " + text);
  }
  return all;
}
// Does the same for the lines of the Summary.
inline Texts summary_texts(Chart chart) {
  for (std::vector<Line>& lines : chart.sections) std::erase_if(lines, [](const Line& line) { return !line.is_on_summary; });
  return all_texts(chart);
}
// Returns the lines of the chart that these records make.
inline Texts charted(const std::vector<Written>& records) { return all_texts(chart_from(records)); }

// Returns the entries of one section in a record's view. Their attachments have no data any more.
inline std::vector<Entry> viewed(const std::string& json, std::string_view key) {
  const Resources record(json);
  for (ViewSection& section : view_of(record, Formatter(Language::english), today).sections) {
    if (section.key == key) return std::move(section.entries);
  }
  return {};
}
inline Texts viewed_texts(const std::string& json, std::string_view key) {
  Texts all;
  for (const Entry& entry : viewed(json, key)) all.push_back(shown_entry(Formatter(Language::english), entry).text);
  return all;
}

}  // namespace caduceus::clinical
