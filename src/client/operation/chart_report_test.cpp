#include "client/operation/chart_report.h"

#include "client/operation/results_report.h"
#include "test/clinical/charts.h"

namespace caduceus::clinical {
namespace {

TEST(chart_report, a_printed_result_warns_of_misfiling_only_if_a_system_sent_it) {
  const std::string potassium = observation("'code':{'text':'Potassium'},'valueInteger':7");
  const auto warns = [](const Report& report) { return report.shown.back().value.text().find("wrong patient") != std::string::npos; };
  for (const RecordOrigin origin : {RecordOrigin::doctor, RecordOrigin::patient, RecordOrigin::system}) {
    ChartInput made = chart_input({potassium});
    made.sources[0].origin = origin;
    const Chart chart = chart_of(std::move(made));
    const auto record = record_report(Resources(potassium), chart.sources[0], chart);
    EXPECT_EQ(warns(record), origin == RecordOrigin::system);
    EXPECT_EQ(record.output.footnotes.empty(), origin != RecordOrigin::system);
    Report results;
    const ChartResults output = say_results(ChartPresenter(chart), "", results);
    EXPECT_EQ(warns(results), origin == RecordOrigin::system);
    EXPECT_EQ(output.footnotes.empty(), origin != RecordOrigin::system);
  }
}

}  // namespace
}  // namespace caduceus::clinical
