// caduceus patient proposal: the records that fit a consent request.
#include "client/patient/patient_proposal.h"

#include "client/patient/patient_grants.h"
#include "client/patient/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/clinical/proposal.h"
#include "core/clinical/record_heading.h"
#include "core/roles/consent_request.h"
#include "core/roles/patient/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct ProposalInput : ListInput {
  std::string question;
  bool is_all = false;

  void declare(const Command& command) {
    ListInput::declare(command);
    const Option asked =
        command.add_option("--question,question", question, "The request's id, or its number in caduceus patient requests");
    command.add_flag("--all", is_all, "Without a request: show what each of your records contains").excludes(asked);
  }
};
struct RecordProposal {
  std::vector<ProposedRecord> records;
  CADUCEUS_KEYS(RecordProposal, records);
};

std::set<std::size_t> sensitive_sources(const roles::WriteSet& step, const PatientSummary& summary) {
  const std::set<TransactionHash> excluded = pat::excluded_records(step);
  std::set<std::size_t> all;
  for (std::size_t i = 0; i < summary.records.size(); ++i) {
    const bool is_read = summary.chart.sources[i].content == clinical::Content::fhir;
    if (excluded.contains(summary.records[i].htxm()) || (is_read && clinical::has_security_label(summary.json_of(step, i)))) all.insert(i);
  }
  return all;
}

// Returns the sources that the patient left out of an answer to this doctor, and has not shared with them since.
std::set<std::size_t> withheld_sources(const roles::WriteSet& step, const PatientSummary& summary, const Identity& doctor) {
  std::map<std::string, std::size_t> withheld;  // by the record's name
  std::map<Bytes, std::vector<clinical::SourceProposal>> by_scope;
  std::set<pat::QuestionId> answered;
  for (const pat::HeldGrant& grant : pat::grants_of(step)) {
    if (grant.policy.doctor != doctor) continue;
    const auto request = step.get(pat::questions, grant.question);
    if (request && request->scoped.value && answered.insert(grant.question).second) {
      const roles::RequestScope& scope = request->scoped.value->scope;
      auto& offered = by_scope[encode(scope)];
      if (offered.empty()) offered = propose(summary.chart, clinical_scope(scope), {});
      for (std::size_t i = 0; i < offered.size(); ++i) {
        if (offered[i].is_proposed && summary.records[i].notice.terms.written < grant.made) withheld[summary.chart.sources[i].name] = i;
      }
    }
    for (const RecordPlace& place : grant.policy.records.items) withheld.erase(to_string(pat::RecordName{grant.policy.hospital, place}));
  }
  std::set<std::size_t> all;
  for (const auto& [name, source] : withheld) all.insert(source);
  return all;
}

std::string proposal_note(Language language, const ProposedRecord& row, const clinical::Texts& hidden, bool was_withheld) {
  if (was_withheld) return say(language, Phrase::proposal_withheld);
  if (!hidden.empty()) return say(language, Phrase::proposal_mentions, {clinical::Formatter(language).list(hidden)});
  if (row.sensitive) return say(language, Phrase::proposal_sensitive);
  if (row.unread) return say(language, Phrase::proposal_unread);
  return row.proposed && !row.fits ? say(language, Phrase::proposal_update) : "";
}

// Reads records' names. In a request for one hospital, a bare number means that hospital's.
Result<std::vector<pat::RecordName>> records_named(const Wallet& wallet, const pat::HeldQuestion& request, const std::string& text) {
  std::vector<pat::RecordName> all;
  if (text.empty()) return all;
  if (!request.scoped.value) {
    TRY(const auto places, parse_places(wallet, request.question.hospital, text));
    for (const RecordPlace& place : places) all.push_back({request.question.hospital, place});
    return all;
  }
  const auto parsed = parse_records(text);
  if (!parsed) return wallet.fail(Phrase::bad_place, {parsed.error()});
  for (const ChosenRecord& one : *parsed) {
    TRY(const pat::HeldRecord record, find_record(wallet, (one.hospital.empty() ? "" : one.hospital + ":") + to_string(one.place)));
    all.push_back(record.name());
  }
  return all;
}

std::vector<std::string> lacking_updates(const std::vector<ProposedRecord>& offered, const std::set<std::string>& chosen) {
  std::set<std::string> lacking;
  for (const ProposedRecord& one : offered) {
    for (const std::string& update : one.updated_by) {
      if (chosen.contains(one.record) && !chosen.contains(update)) lacking.insert(update);
    }
  }
  return {lacking.begin(), lacking.end()};
}

// Returns the allergies, alerts and medicines in force that the doctor asked for, and that no chosen record has.
clinical::Texts omitted_dangers(const std::vector<ProposedRecord>& offered, const std::set<std::string>& chosen) {
  std::set<std::string> wanted, shared;
  for (const ProposedRecord& one : offered) {
    if (one.fits) wanted.insert(one.dangers.begin(), one.dangers.end());
    if (chosen.contains(one.record)) shared.insert(one.dangers.begin(), one.dangers.end());
  }
  std::erase_if(wanted, [&](const std::string& name) { return shared.contains(name); });
  return {wanted.begin(), wanted.end()};
}

Result<Reported<RecordProposal>> proposal(Wallet& wallet, const ProposalInput& input) {
  if (input.question.empty() && !input.is_all) return wallet.fail(Phrase::which_request);
  Reported<RecordProposal> report;
  report.troubles = look_first(wallet, input.is_offline).troubles;
  std::optional<pat::HeldQuestion> request;
  if (!input.is_all) {
    TRY(request, find_open_question(wallet, input.question, Phrase::question));
  }
  LongRecords long_records = input.is_offline ? LongRecords() : fetch_long_records(wallet, report.troubles);
  report.output.records = proposal_for(wallet.step(), request, std::move(long_records), wallet.language(), wall_clock());
  for (const ProposedRecord& one : report.output.records) {
    report.say((one.proposed ? "[x] " : "[ ] ") + one.record + "  " + one.date + "  " + one.title);
    for (const std::string& line : {one.contents, one.note}) {
      if (!line.empty()) report.say("    " + one_line(line));
    }
  }
  if (request) report.say(wallet.say(Phrase::how_to_accept, {trimmed_id(input.question)}));
  return report;
}

}  // namespace

std::vector<ProposedRecord> proposal_for(const roles::WriteSet& step, const std::optional<pat::HeldQuestion>& request,
                                         LongRecords long_records, Language language, Time now) {
  const PatientSummary summary = for_choosing(step, summary_of(step, std::move(long_records), language, now));
  const auto* const scoped = request && request->scoped.value ? &*request->scoped.value : nullptr;
  std::set<std::size_t> sensitive = sensitive_sources(step, summary), withheld;
  if (request) withheld = withheld_sources(step, summary, request->doctor);
  std::erase_if(withheld, [&](std::size_t source) { return sensitive.contains(source); });
  sensitive.insert(withheld.begin(), withheld.end());
  auto proposals = propose(summary.chart, scoped != nullptr ? clinical_scope(scoped->scope) : clinical::Scope{0}, sensitive);
  const auto entries = entries_by_source(summary.chart);
  std::vector<ProposedRecord> all;
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    const clinical::Source& source = summary.chart.sources[i];
    const pat::RecordName record = summary.records[i].name();
    if (!source.feeds_chart() || (request && scoped == nullptr && record.hospital != request->question.hospital)) continue;
    clinical::SourceProposal& one = proposals[i];
    const bool is_unread = source.is_left_out() && source.content != clinical::Content::document;
    ProposedRecord row{source.name,
                       short_name(record.hospital),
                       record_heading(clinical::Formatter(language), source, entries[i]).title,
                       source.date,
                       std::move(one.contents),
                       one.fits,
                       one.is_proposed,
                       one.is_sensitive,
                       is_unread,
                       {},
                       {}};
    row.note = clinical::joined({proposal_note(language, row, one.hidden_problems, withheld.contains(i)),
                                 one.has_text ? say(language, Phrase::proposal_has_text) : ""},
                                " ");
    for (const clinical::Topic topic : clinical::topics_in(one.topics))
      row.topics.emplace_back(clinical::topic_keys.at(static_cast<std::size_t>(topic)));
    row.problems = std::move(one.problems);
    row.dangers = std::move(one.dangers);
    for (const std::size_t update : one.updated_by) row.updated_by.push_back(summary.chart.sources[update].name);
    all.push_back(std::move(row));
  }
  return all;
}

Result<std::vector<pat::RecordName>> chosen_records(Wallet& wallet, const pat::HeldQuestion& request, const RecordChoice& choice,
                                                    std::vector<std::string>& troubles) {
  TRY(const auto unwanted, records_named(wallet, request, choice.without));
  const bool takes_proposal = choice.records.empty();
  std::vector<ProposedRecord> offered;
  if (request.scoped.value) {
    LongRecords long_records = fetch_long_records(wallet, troubles);
    offered = proposal_for(wallet.step(), request, std::move(long_records), wallet.language(), wall_clock());
  }
  std::vector<std::string> wanted{choice.records, choice.add};
  for (const ProposedRecord& one : offered) {
    if (takes_proposal && one.proposed) wanted.push_back(one.record);
  }
  std::erase(wanted, "");
  TRY(auto chosen, records_named(wallet, request, clinical::joined(wanted, ",")));
  std::erase_if(chosen, [&](const pat::RecordName& one) { return std::ranges::find(unwanted, one) != unwanted.end(); });
  if (chosen.empty()) return wallet.fail(Phrase::nothing_chosen);

  std::set<std::string> names;
  for (const pat::RecordName& one : chosen) names.insert(to_string(one));
  const std::vector<std::string> lacking = lacking_updates(offered, names);
  if (!lacking.empty() && !choice.may_lack_updates) return wallet.fail(Phrase::updates_left_out, {clinical::joined(lacking, ",")});
  for (const ProposedRecord& one : offered) {
    if (takes_proposal && one.unread && !names.contains(one.record))
      troubles.push_back(wallet.say(Phrase::unread_not_shared, {one.record}));
  }
  const std::string omitted = clinical::Formatter(wallet.language()).list(omitted_dangers(offered, names));
  if (!omitted.empty()) troubles.push_back(wallet.say(Phrase::dangers_not_shared, {one_line(omitted)}));
  return chosen;
}

void add_proposal(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "proposal", "Show which records match a consent request, and what each contains",
                            "patient proposal 1 --dir pat-a", proposal));
}

}  // namespace caduceus
