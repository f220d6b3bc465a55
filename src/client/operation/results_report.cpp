#include "client/operation/results_report.h"

#include <set>

#include "core/base/shown_text.h"
#include "core/clinical/plain_names.h"

namespace caduceus {
namespace {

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
  const Wording plain = plain_name(head);
  made.plain_name = plain.english.empty() ? name : presenter.format().list({presenter.format().say(plain), head.specimen});
  std::set<std::string> names, words{name, std::string(plain.english), std::string(plain.chinese)};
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

}  // namespace

ChartResults say_results(const clinical::ChartPresenter& presenter, std::string_view test, Report& report) {
  ChartResults all{{}, chart_cutoff(presenter.chart())};
  const std::u32string wanted = clinical::folded_text(test);
  std::map<std::string, std::size_t> namesakes;
  report.say(one_line(presenter.patient_line()));
  for (const std::string& gap : presenter.gaps()) report.say("! " + one_line(gap));
  for (const clinical::Section section : {clinical::Section::results, clinical::Section::vital_signs}) {
    for (const clinical::Line& line : presenter.chart().lines(section)) {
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
      all.series.push_back(std::move(series));
    }
  }
  if (all.series.empty()) report.say(say(presenter.chart().language, Phrase::nothing_here));
  return all;
}

}  // namespace caduceus
