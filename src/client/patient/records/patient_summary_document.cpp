#include "client/operation/file_names.h"
#include "client/patient/records/own_records.h"
#include "client/patient/records/patient_summary.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/records/document_copies.h"
#include "host/fhir/ips.h"

namespace caduceus {
namespace {

// "2026-11-30 12:11:00 UTC" as FHIR writes it: "2026-11-30T12:11:00Z".
std::string instant_of(Time time) {
  const std::string text = to_text(time);
  return text.substr(0, 10) + "T" + text.substr(11, 8) + "Z";
}

fhir::Ips document_of(Wallet& wallet, const roles::WriteSet& step, const PatientSummary& summary, std::size_t most_bytes = 0,
                      bool is_offline = false) {
  const auto bundle = [&](std::size_t source) { return summary.json_of(step, source); };
  const auto record = [&](std::size_t source) -> fhir::IpsRecord {
    const roles::patient::HeldRecord& one = summary.records[source];
    const RecordTerms& terms = one.notice.terms;
    const bool has_author = summary.chart.sources[source].origin == clinical::RecordOrigin::doctor;
    return {short_name(one.name().hospital) + ":" + saved_number(step, one),
            has_author ? wallet.display_name(terms.doctor) : std::string(),
            wallet.display_name(terms.hospital),
            instant_of(terms.written),
            one.notice.media_type.value,
            one.notice.size};
  };
  const auto file = [&](std::size_t source) -> std::string {
    const roles::patient::HeldRecord& one = summary.records[source];
    if (const auto bytes = roles::patient::bytes_on_device(step, one.htxm())) return std::string(as_text(*bytes));
    if (is_offline) return {};
    const RecordsClient::Sparing sparing(wallet.hospitals());  // A hospital that is down costs one wait, and not one for each file.
    const auto content = content_of(wallet, to_string(one.name()));
    return content ? std::string(as_text(content->bytes)) : std::string();
  };
  return fhir::ips_of({summary.chart, bundle, record, instant_of(wall_clock()), most_bytes, file, harmless_file_name}, wallet.rng());
}

}  // namespace

[[gnu::noinline]] std::string summary_ips(Wallet& wallet, const PatientSummary& summary, std::vector<Message>& troubles,
                                          std::size_t most_bytes, bool is_offline) {
  constexpr std::size_t longest_list = 2000;  // bytes
  fhir::Ips made = document_of(wallet, wallet.step(), summary, most_bytes, is_offline);
  if (most_bytes > 0 && !made.lacking.empty()) {
    troubles.push_back(
        Message("Documents that are too large or could not be retrieved are not included ({0}). Give them to the doctor separately: {1}"_t,
                {std::to_string(made.lacking.size()), shown_text(clinical::joined(made.lacking, "; "), longest_list)}));
  }
  for (const clinical::Entry* const one : made.in_words) {
    troubles.push_back(Message("{0} ({1}) appears in the file as text only: its record is not valid FHIR"_t,
                               {one_line(one->name), to_string(summary.records[one->source].name())}));
  }
  return std::move(made.text);
}

[[gnu::noinline]] Result<RecordContent> summary_content(Wallet& wallet) {
  std::vector<Message> troubles;  // the document names the records that it lacks
  LongRecords long_records = fetch_long_records(wallet, troubles);
  const roles::WriteSet step = wallet.step();
  const PatientSummary summary = summary_of(step, std::move(long_records), wallet.language(), wall_clock());
  const fhir::Ips made = document_of(wallet, step, summary);
  const std::string day = to_text(wall_clock()).substr(0, 10);
  return RecordContent{
      "application/fhir+json", day + " " + wallet.say("Patient summary"_t) + ".json", {made.text.begin(), made.text.end()}};
}

}  // namespace caduceus
