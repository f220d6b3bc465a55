#include "client/patient/consent/chosen_summary.h"

#include "client/patient/records/record_pages.h"
#include "client/patient/session/own_entry.h"
#include "core/clinical/merge/patient_statements.h"
#include "core/clinical/merge/updates.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/show/plain_names.h"
#include "core/roles/patient/records/patient_error_reports.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

void mark_outdated_entries(const PatientSummary& whole, const pat::RecordNames& chosen, PatientSummary& part) {
  std::set<std::pair<pat::RecordName, std::size_t>> outdated;
  for (const clinical::EntryUpdate& update : entry_updates(whole.chart)) {
    const clinical::Entry &entry = whole.chart.entries[update.entry], &later = whole.chart.entries[update.by];
    if (!chosen.contains(whole.records[later.source].name())) outdated.emplace(whole.records[entry.source].name(), entry.position);
  }
  const std::string caution = say(part.chart.language, "May be out of date: a record that is not included changes this."_t);
  for (clinical::Entry& entry : part.chart.entries) {
    if (!outdated.contains({part.records[entry.source].name(), entry.position})) continue;
    entry.cautions.push_back(caution);
    // An IPS then has it only in words, since a program would take the resource without the caution. An allergy is safer kept.
    if (entry.kind != clinical::Kind::allergy) entry.is_whole_resource = false;
  }
}

void add_open_error_reports(const roles::WriteSet& step, PatientSummary& part) {
  for (const pat::OwnErrorReport& one : pat::error_reports_of(step)) {
    const auto source = std::ranges::find(part.chart.sources, to_hex(one.report.said.htxm), &clinical::Source::id);
    if (source != part.chart.sources.end() && !one.report.answer)
      source->reports.push_back(one.report.said.is_for_readers() ? one.report.said.text() : "");
  }
  show_error_reports(part.chart);
}

Time time_of(const clinical::Chart& chart) { return Time(static_cast<std::uint64_t>(chart.now) * 1000); }

// The wallet's own findings name hospitals and the titles of damaged records, which the patient has not chosen.
void replace_wallet_findings(const roles::WriteSet& step, const PatientSummary& whole, clinical::Chart& chart) {
  using enum clinical::SourceReason;
  const clinical::Formatter format(chart.language);
  clinical::Coverage coverage{{{.reason = chosen, .detail = clinical::day_at(chart.now)}}};
  for (const clinical::SourceFinding& one : whole.chart.coverage.findings) {
    if (one.reason == not_synced) {
      coverage.findings.push_back(one);
    } else if (state_of(one.reason) != clinical::SourceState::current) {
      coverage.findings.push_back({.reason = unavailable, .detail = format.say("when the patient made this summary"_t)});
    }
  }
  if (own_representation(step).ends_at_majority)
    coverage.remarks.push_back(format.say("A minor's confidential records are left out: ask in private."_t));
  chart.coverage = std::move(coverage);
}

}  // namespace

PatientSummary part_of_summary(const roles::WriteSet& step, const PatientSummary& whole, const pat::RecordNames& chosen,
                               const Session* names) {
  std::set<TransactionHash> others;
  for (const pat::HeldRecord& one : whole.records) {
    if (!chosen.contains(one.name())) others.insert(one.htxm());
  }
  PatientSummary part = summary_of(step, whole.long_records, whole.chart.language, time_of(whole.chart), others, names);
  mark_outdated_entries(whole, chosen, part);
  add_open_error_reports(step, part);
  replace_wallet_findings(step, whole, part.chart);
  use_plain_names(clinical::Formatter(part.chart.language), part.chart.entries);
  return part;
}

[[gnu::noinline]] Result<std::shared_ptr<const PatientSummary>> chosen_summary(Wallet& wallet, const RecordChoice& input,
                                                                               LongRecords long_records, std::vector<Message>& troubles) {
  if (pat::is_loading(wallet.step())) return failure(loading_notice(wallet.step()));
  const ProposalScope scope{.wanted = {clinical::all_topics}};
  const auto offered = proposal_for(wallet.step(), scope, long_records, wallet.language(), wall_clock());
  pat::ConsentChoice choice;
  choice.reader = wallet.self().identity();
  TRY_VOID(choose_records(wallet, scope, offered, input, {}, choice, troubles));
  if (choice.chosen.empty()) return failure("Choose at least one record."_t);
  const auto whole = shown_summary(wallet, std::move(long_records));
  // The summary itself does not say what was unavailable.
  for (std::string& gap : word_sources(clinical::Formatter(wallet.language()), whole->chart.coverage.findings, {}).gaps)
    troubles.emplace_back(std::move(gap));
  return std::make_shared<PatientSummary>(part_of_summary(wallet.step(), *whole, choice.chosen, &wallet));
}

[[gnu::noinline]] void warn_of_sensitive_records(const Wallet& wallet, const PatientSummary& summary, std::vector<Message>& troubles) {
  const roles::WriteSet step = wallet.step();
  const std::set<TransactionHash> hidden = pat::excluded_records(step);
  clinical::Texts names;
  for (std::size_t i = 0; i < summary.records.size(); ++i) {
    const clinical::Source& source = summary.chart.sources[i];
    if (source.feeds_chart() && is_sensitive_source(summary, i, source.is_parsed() ? summary.json_of(step, i) : "", hidden))
      names.push_back(source.name);
  }
  if (names.empty()) return;
  troubles.push_back(
      Failure("The file includes sensitive records: {0}. Leave them out with --proposed."_t, {clinical::joined(names, ",")}));
}

}  // namespace caduceus
