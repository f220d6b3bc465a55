#include "client/patient/patient_summary.h"
#include "core/base/shown_text.h"
#include "host/fhir/ips.h"

namespace caduceus {
namespace {

// "2026-11-30 12:11:00 UTC" as FHIR writes it: "2026-11-30T12:11:00Z".
std::string instant_of(Time time) {
  const std::string text = to_text(time);
  return text.substr(0, 10) + "T" + text.substr(11, 8) + "Z";
}

fhir::IpsWords words_of(const Wallet& wallet) {
  return {.language = wallet.language() == Language::chinese ? "zh" : "en",
          .title = wallet.say(Phrase::summary_title),
          .allergies = wallet.say(Phrase::allergies),
          .medicines = wallet.say(Phrase::medicines),
          .problems = wallet.say(Phrase::problems),
          .immunizations = wallet.say(Phrase::immunizations),
          .results = wallet.say(Phrase::results),
          .procedures = wallet.say(Phrase::procedures),
          .none = wallet.say(Phrase::none_found),
          .others = wallet.say(Phrase::summary_others)};
}

fhir::Ips document_of(Wallet& wallet, const roles::WriteSet& step, const PatientSummary& summary) {
  const auto bundle = [&](std::size_t source) {
    const auto bytes = step.get(roles::patient::record_bytes, summary.records[source].htxm());
    return bytes ? std::string(as_text(bytes->value)) : std::string();
  };
  const auto record = [&](std::size_t source) -> fhir::IpsRecord {
    const roles::patient::HeldRecord& one = summary.records[source];
    const RecordTerms& terms = one.notice.terms;
    return {to_string(one.name()), short_name(terms.doctor), short_name(terms.hospital), instant_of(terms.written)};
  };
  std::vector<std::string> others;
  others.reserve(summary.left_out.size());
  for (const SummaryEntry& one : summary.left_out) others.push_back(one.date + " " + one.text + " (" + one.record + ")");
  return fhir::ips_of({summary.lines, bundle, record, std::move(others), words_of(wallet), instant_of(wall_clock())}, wallet.rng());
}

}  // namespace

Result<void> write_document(Wallet& wallet, const roles::WriteSet& step, const PatientSummary& found, const std::filesystem::path& out,
                            Report& report) {
  const fhir::Ips made = document_of(wallet, step, found);
  TRY_VOID(write_durably(out, as_bytes(made.text), IfExists::fail));
  report.add({"ips", wallet.say(Phrase::file), out.string()});
  for (const fhir::SummaryLine& one : made.in_words) {
    report.troubles.push_back(wallet.say(Phrase::summary_in_words, {one_line(one.text), to_string(found.records[one.source].name())}));
  }
  return {};
}

Result<RecordContent> summary_content(Wallet& wallet) {
  const roles::WriteSet step = wallet.step();
  const fhir::Ips made = document_of(wallet, step, summary_of(step));
  const std::string day = to_text(wall_clock()).substr(0, 10);
  return RecordContent{
      "application/fhir+json", day + " " + wallet.say(Phrase::summary_title) + ".json", {made.text.begin(), made.text.end()}};
}

}  // namespace caduceus
