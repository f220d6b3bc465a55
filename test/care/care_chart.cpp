// Prints the chart that a doctor gets of files that several hospitals have stored (docs/reference/testing.md, "Years of care").
// `caduceus emr chart` cannot do that, because it knows neither a file's hospital nor the time of its arrival.
//   care_chart FILE HOSPITAL ARRIVAL [FILE HOSPITAL ARRIVAL]…
#include <algorithm>
#include <ctime>
#include <iostream>
#include <span>

#include "client/operation/chart_report.h"
#include "host/formats/any_file.h"

namespace caduceus {
namespace {

int print_chart(std::span<char*> args) {
  clinical::ChartInput input;
  input.now = std::time(nullptr);
  std::vector<std::string> records;
  for (; args.size() >= 3; args = args.subspan(3)) {
    const std::string file = args[0], hospital = args[1];
    const auto arrival = clinical::seconds_of(args[2]);
    const auto reading = formats::read_any(formats::FileGroup{std::filesystem::path(file)});
    if (!arrival || !reading || !reading->imported.refused.empty() || reading->unread > 0) {
      std::cerr << file << " was not read whole\n";
      return 1;
    }
    for (const fhir::Emr& record : reading->imported.records) {
      records.emplace_back(as_text(std::get<Bytes>(record.content)));
      const std::string name = file + ":" + std::to_string(records.size());
      input.sources.push_back({name, hospital, record.title, record.date.substr(0, 10), std::min(*arrival, input.now), records.size()});
    }
  }
  input.json_of = [&](std::size_t i) { return records[i]; };
  const clinical::Chart chart = clinical::chart_of(std::move(input));
  std::cout << nlohmann::json{{"summary", output_json(chart_summary(clinical::ChartPresenter(chart)))}} << "\n";
  return 0;
}

}  // namespace
}  // namespace caduceus

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test, as it should
int main(int count, char** args) { return caduceus::print_chart(std::span(args, static_cast<std::size_t>(count)).subspan(1)); }
