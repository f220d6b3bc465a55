// Measures a chart with its JSON, of many records against a tenth of them. chart.mjs does the same as WebAssembly.
#include <array>
#include <memory>
#include <nlohmann/json.hpp>

#include "client/operation/chart_report.h"
#include "core/base/result.h"

#ifndef __wasm__
#include "bench/benchmarks.h"
#endif

namespace caduceus::bench {
namespace {

constexpr clinical::Seconds last_visit = 1'798'329'600;  // 2026-12-27

constexpr std::string_view visit_start = R"({"resourceType":"Bundle","type":"collection","entry":[
{"resource":{"resourceType":"Patient","id":"p","name":[{"family":"Brennholt","given":["Ida"]}],"gender":"female","birthDate":"1948-01-01"}},
{"resource":{"resourceType":"Encounter","id":"e{0}","status":"finished","class":{"code":"AMB"},"period":{"start":"{1}"}}})";

// In these patterns {0} is the resource's id, {1} the day, {2} the number of its code, and {3} its status or value.
constexpr std::string_view visit_entry = R"(,{"fullUrl":"https://ehr.example/fhir/{4}/{0}","resource":{"resourceType":"{4}","id":"{0}",
"identifier":[{"system":"urn:example:ehr","value":"{0}"}],"meta":{"lastUpdated":"{1}T10:00:00Z"},"subject":{"reference":"Patient/p"},)";
constexpr std::string_view visit_result = R"("status":"final","category":[{"coding":[{"code":"laboratory"}]}],
"code":{"coding":[{"system":"http://loinc.org","code":"2{2}-7","display":"Analyte {2} [Moles/volume] in Serum or Plasma"}]},
"effectiveDateTime":"{1}T08:00:00Z","valueQuantity":{"value":{3}.40,"unit":"mmol/L"},
"referenceRange":[{"low":{"value":2,"unit":"mmol/L"},"high":{"value":8,"unit":"mmol/L"}}]}})";
constexpr std::string_view visit_order = R"("status":"{3}","intent":"order","authoredOn":"{1}","medicationCodeableConcept":{"coding":[
{"system":"http://www.nlm.nih.gov/research/umls/rxnorm","code":"85{2}","display":"Medicine {2}, 5 mg oral tablet"}]},
"dosageInstruction":[{"timing":{"repeat":{"frequency":2,"period":1,"periodUnit":"d","when":["PC"]}},"route":{"text":"oral"},
"doseAndRate":[{"doseQuantity":{"value":5,"unit":"mg"}}]}]}})";
constexpr std::string_view visit_finding = R"("clinicalStatus":{"coding":[{"code":"{3}"}]},"recordedDate":"{1}",
"code":{"coding":[{"system":"http://snomed.info/sct","code":"195{2}","display":"Finding {2}"}]}}})";

// Returns a visit of an invented patient, with eight results, a problem and a prescription. It stops an earlier
// prescription, and every twentieth visit has an allergy.
std::string visit_record(std::size_t visit, const std::string& day) {
  std::string json = fill_places(visit_start, std::array{std::to_string(visit), day});
  const auto add = [&](const char* type, std::string_view pattern, std::size_t id, std::size_t code, const std::string& said) {
    const std::array<std::string, 5> values{std::to_string(id), day, std::to_string(code), said, type};
    json.append(fill_places(visit_entry, values)).append(fill_places(pattern, values));
  };
  for (std::size_t id = 8 * visit; id < 8 * (visit + 1); ++id) add("Observation", visit_result, id, id % 60, std::to_string(id % 11));
  add("Condition", visit_finding, visit, visit % 40, visit % 3 == 0 ? "resolved" : "active");
  add("MedicationRequest", visit_order, visit, visit % 30, "active");
  if (visit >= 8) add("MedicationRequest", visit_order, visit - 8, (visit - 8) % 30, "stopped");
  if (visit % 20 == 0) add("AllergyIntolerance", visit_finding, visit, 100 + visit % 7, "active");
  return json + "]}";
}

// Returns records of four hospitals, one every third day.
clinical::ChartInput visits_input(std::size_t count) {
  clinical::ChartInput input;
  const auto records = std::make_shared<std::vector<std::string>>();
  for (std::size_t visit = 0; visit < count; ++visit) {
    clinical::Source& source = input.sources.emplace_back();
    source.hospital = "h" + std::to_string(1 + visit % 4);
    source.name = source.hospital + ":" + std::to_string(visit);
    source.written = last_visit - 3 * clinical::one_day * static_cast<clinical::Seconds>(count - visit);
    source.date = clinical::day_at(source.written);
    records->push_back(visit_record(visit, source.date));
  }
  input.json_of = [records](std::size_t i) { return (*records)[i]; };
  input.now = last_visit;
  return input;
}

// Returns the size of the chart's JSON, or 0 if a record was not understood.
std::size_t charted_size(const clinical::ChartInput& input) {
  const clinical::Chart chart = chart_of(input);
  const clinical::ChartPresenter presenter(chart);
  return presenter.is_complete() ? output_json(chart_summary(presenter)).dump().size() : 0;
}

}  // namespace

#ifdef __wasm__
// The first call for a count also makes the records.
extern "C" [[clang::export_name("chart")]] std::size_t exported_chart(std::size_t count) {
  static std::map<std::size_t, clinical::ChartInput> inputs;
  if (!inputs.contains(count)) inputs[count] = visits_input(count);
  return charted_size(inputs[count]);
}
#else
std::vector<Row> chart_rows() {
  const auto charting = [](std::size_t count) -> Work { return [input = visits_input(count)] { return charted_size(input) > 0; }; };
  return {{"chart.1000", [=] { return Case{charting(1000), charting(100), charted_size(visits_input(1000))}; }, ""}};
}
#endif

}  // namespace caduceus::bench
