// caduceus doctor results: each test and vital sign of a chart with all of its values.
#include "client/doctor/doctor_chart.h"
#include "client/doctor/doctor_operations.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

struct ResultMeasure {
  std::string part;
  double amount = 0;
  std::string unit;
  std::optional<double> low;
  std::optional<double> high;
  std::string comparator;
  CADUCEUS_KEYS(ResultMeasure, part, amount, unit, low, high, comparator);
};
struct ResultValue {
  std::string record;
  std::string hospital;
  std::string date;
  std::string when;
  std::optional<std::int64_t> seconds;  // since 1970; null if the result does not state its time
  std::string value;
  std::string range;
  FlagName flag;
  std::vector<std::string> labels;
  std::vector<std::string> remarks;  // warnings and notes
  std::vector<ResultMeasure> measures;  // empty if it cannot be drawn
  CADUCEUS_KEYS(ResultValue, record, hospital, date, when, seconds, value, range, flag, labels, remarks, measures);
};
struct ResultSeries {
  std::string id;
  std::string name;
  bool is_vital_sign = false;
  std::vector<std::string> warnings;
  ResultValue latest;  // the last that has a value
  std::vector<ResultValue> values;  // the newest first
  std::vector<std::string> other_names{};  // that other values were recorded under
  std::string search_words{};  // all of its names and codes
  CADUCEUS_KEYS(ResultSeries, id, name, is_vital_sign, warnings, latest, values, other_names, search_words);
};
struct ChartResults {
  std::vector<ResultSeries> series;
  CADUCEUS_KEYS(ChartResults, series);
};

struct ResultsInput : ChartScopeInput {
  std::string test;

  void declare(const Command& command) {
    ChartScopeInput::declare(command);
    command.add_option("--test", test, "Only tests whose name contains this text");
  }
};

ResultValue result_value(const clinical::ChartPresenter& presenter, const clinical::Entry& entry) {
  const clinical::Source& source = presenter.chart().sources[entry.source];
  clinical::ShownEntry shown = shown_entry(presenter.format(), entry);
  const std::string date = presenter.date_of(entry);
  ResultValue made{source.name,
                   source.hospital,
                   date,
                   clinical::shown_time(date),
                   clinical::seconds_of(clinical::first_of({entry.time, source.date})),
                   entry.value,
                   entry.range,
                   entry.flag,
                   std::move(shown.labels),
                   std::move(shown.warnings),
                   {}};
  made.remarks.insert(made.remarks.end(), entry.notes.begin(), entry.notes.end());
  if (entry.status != clinical::Status::current || !entry.not_understood.empty() || !made.seconds) return made;
  for (const clinical::Measure& one : entry.measures)
    made.measures.push_back({one.part, one.amount, one.unit, one.low, one.high, one.comparator});
  return made;
}

ResultSeries series_of(const clinical::ChartPresenter& presenter, const clinical::Line& line) {
  const clinical::Chart& chart = presenter.chart();
  const clinical::Entry& head = chart.entries[line.entry];
  clinical::ShownEntry shown = presenter.shown(line);
  const std::string name = presenter.format().list({clinical::without_tag(shown.name), head.specimen});
  ResultSeries made{name, name, head.kind == clinical::Kind::vital_sign, std::move(shown.warnings), result_value(presenter, head), {}};
  made.values.push_back(made.latest);
  for (const std::size_t i : line.merged) made.values.push_back(result_value(presenter, chart.entries[i]));
  std::set<std::string> names, words{name};
  const auto add_names = [&](const clinical::Entry& entry) {
    if (entry.is_named && entry.name != shown.name) names.insert(entry.name);
    words.insert(entry.name);
    words.insert(entry.synonyms.begin(), entry.synonyms.end());
    for (const clinical::Code& one : entry.codes) words.insert(one.code);
  };
  add_names(head);
  for (const std::size_t i : line.merged) add_names(chart.entries[i]);
  made.other_names.assign(names.begin(), names.end());
  made.search_words = clinical::joined({words.begin(), words.end()}, " ");
  std::ranges::stable_sort(made.values, std::greater(), &ResultValue::seconds);
  return made;
}

Result<Reported<ChartResults>> show_results(DoctorSession& session, const ResultsInput& input) {
  Reported<ChartResults> report;
  TRY(const auto chart, input.read(session, report));
  const clinical::ChartPresenter presenter(chart->chart);
  const std::u32string wanted = clinical::folded_text(input.test);
  std::map<std::string, std::size_t> namesakes;
  report.say(one_line(presenter.patient_line()));
  for (const std::string& gap : presenter.gaps()) report.say("! " + one_line(gap));
  for (const clinical::Section section : {clinical::Section::results, clinical::Section::vital_signs}) {
    for (const clinical::Line& line : chart->chart.lines(section)) {
      ResultSeries series = series_of(presenter, line);
      if (const std::size_t count = ++namesakes[series.name]; count > 1) series.id += " " + std::to_string(count);
      if (clinical::folded_text(series.search_words).find(wanted) == std::u32string::npos) continue;
      std::vector<std::vector<std::string>> rows;
      rows.reserve(series.values.size());
      for (const ResultValue& one : series.values) {
        const auto& format = presenter.format();
        rows.push_back({"", one.when, one.record, one_line(one.value), one_line(one.range),
                        one_line(format.clauses({format.clauses(one.labels), format.clauses(one.remarks)}))});
      }
      report.say(one_line(series.name)).say_in_columns(rows);
      report.output.series.push_back(std::move(series));
    }
  }
  if (report.output.series.empty()) report.say(session.say(Phrase::nothing_here));
  return report;
}

}  // namespace

void add_results(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "results", "List a patient's results and vital signs over time, with their ranges",
                            "doctor results --dir dr-lee --patient card --test creatinine", show_results));
}

}  // namespace caduceus
