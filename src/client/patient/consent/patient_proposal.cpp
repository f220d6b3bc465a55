#include "client/patient/consent/patient_proposal.h"

#include "client/patient/records/record_pages.h"
#include "client/patient/session/wallet_names.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/original.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/show/record_heading.h"
#include "core/roles/consent_request.h"
#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/records/desk_notice.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

struct SourceMarks {
  std::set<std::size_t> sensitive, partly_read;
};
SourceMarks source_marks(const roles::WriteSet& step, const PatientSummary& summary) {
  const std::set<TransactionHash> excluded = pat::excluded_records(step);
  SourceMarks all;
  for (std::size_t i = 0; i < summary.records.size(); ++i) {
    const std::string json = summary.chart.sources[i].content == clinical::Content::fhir ? summary.json_of(step, i) : "";
    if (excluded.contains(summary.records[i].htxm()) || clinical::is_sensitive_record(json)) all.sensitive.insert(i);
    if (clinical::is_partly_read(json)) all.partly_read.insert(i);
  }
  return all;
}

// Finds the records that the patient left out for a reader or took back, and has not shared with them since.
class EarlierChoices {
 public:
  EarlierChoices(const roles::WriteSet& step, const PatientSummary& summary) : step_(step), summary_(summary) {
    for (const pat::HeldRecord& record : summary.records) {
      const auto versions = pat::versions_up_to(step, record.htxm());
      const auto first = versions.size() > 1 ? step.get(pat::records_by_hash, versions.back()) : std::nullopt;
      if (first) first_versions_.emplace(record.name(), *first);
    }
  }

  std::set<std::size_t> withheld_sources(const Identity& reader) {
    const pat::EarlierConsent earlier = step_.get(pat::earlier_consents, reader).value_or(pat::EarlierConsent{});
    for (const auto& half : earlier.left_out.items) {
      step_.for_each_under(pat::records_by_hash, half, [&](const TransactionHash& /*htxm*/, const pat::RecordName& name) {
        withheld_.insert(first_version_of(name));
        return false;
      });
    }
    std::map<Time, std::vector<pat::GrantView>> decisions;
    for (pat::HeldGrant& held : pat::grants_of(step_)) {
      if (held.policy.doctor != reader && held.policy.doctor != care_team()) continue;
      const pat::GrantView grant = pat::view_of(step_, std::move(held));
      if (grant.reader() == reader && !grant.lacks_terms()) decisions[grant.held.made].push_back(grant);
    }
    for (const auto& [made, given] : decisions) {
      for (const pat::GrantView& grant : given) add_left_out(grant);
      for (const pat::GrantView& grant : given) remove_shared(grant);
    }
    std::set<std::size_t> all;
    for (std::size_t i = 0; i < summary_.records.size(); ++i) {
      if (withheld_.contains(first_version_of(summary_.records[i].name())) || pat::is_taken_back(step_, reader, summary_.records[i]))
        all.insert(i);
    }
    return all;
  }

 private:
  // A choice about one version is a choice about the record.
  [[nodiscard]] pat::RecordName first_version_of(const pat::RecordName& name) const {
    const auto found = first_versions_.find(name);
    return found == first_versions_.end() ? name : found->second;
  }

  [[nodiscard]] pat::RecordName record_of(const pat::GrantView& grant, const RecordPlace& place) const {
    const pat::RecordName then{grant.hospital(), place};
    const auto htxm = has_renumbered_ ? step_.get(pat::renumbered_records, then) : std::nullopt;
    return first_version_of(htxm ? step_.get(pat::records_by_hash, *htxm).value_or(then) : then);
  }

  void add_left_out(const pat::GrantView& grant) {
    const Withheld named = pat::withheld_by(step_, grant).value_or(Withheld{});
    for (const WithheldRecord& one : named.records.items) withheld_.insert(record_of(grant, one.place));
    // A hospital where everything was left out has no grant, so the proposal is made again.
    roles::RequestScope scope{clinical::topics_to_propose(grant.topics()), {}, {}};
    if (grant.reader().role == Role::hospital) scope.topics = clinical::topics_to_follow(0);
    if (const auto request = step_.get(pat::questions, grant.held.question)) scope = request->scoped.value.value_or(pat::HeldScope{}).scope;
    if (scope.topics == 0 || !answered_.insert(pat::consent_id(grant.held)).second) return;
    auto& offered = by_scope_[encode(scope)];
    if (offered.empty()) offered = propose(summary_.chart, clinical_scope(scope), {});
    for (std::size_t i = 0; i < offered.size(); ++i) {
      if (offered[i].is_proposed && summary_.records[i].notice.terms.written < grant.held.made)
        withheld_.insert(first_version_of(summary_.records[i].name()));
    }
  }

  void remove_shared(const pat::GrantView& grant) {
    for (const RecordPlace& place : grant.chosen()) withheld_.erase(record_of(grant, place));
    if (!grant.terms) return;
    const auto said = step_.get(pat::reported_coverage, grant.held.policy.id).value_or(pat::ReportedCoverage{});
    for (const RecordPlace& place : said.answer.added.items) withheld_.erase(record_of(grant, place));
    const Bytes32 policy = policy_hash(grant.held.policy);
    const auto is_released = [&](const pat::RecordName& name) {
      const auto record = has_renumbered_ || name.hospital == grant.hospital() ? step_.get(pat::held_records, name) : std::nullopt;
      return record && pat::is_released(step_, policy, *record);
    };
    std::erase_if(withheld_, is_released);
    for (const auto& [name, first] : first_versions_) {
      if (withheld_.contains(first) && is_released(name)) withheld_.erase(first);
    }
  }

  const roles::WriteSet& step_;
  const PatientSummary& summary_;
  bool has_renumbered_ = step_.has_under(pat::renumbered_records, {});
  pat::RecordNames withheld_;  // by their first versions
  std::map<pat::RecordName, pat::RecordName> first_versions_;  // of corrections
  std::map<Bytes, std::vector<clinical::SourceProposal>> by_scope_;
  std::set<pat::QuestionId> answered_;
};

std::string proposal_note(Language language, const ProposedRecord& row, const clinical::Texts& hidden, bool was_withheld) {
  if (was_withheld) return say(language, "You did not share it with this doctor last time."_t);
  if (!hidden.empty())
    return say(language, "Sensitive: it mentions {0}, which you have kept private."_t, {clinical::Formatter(language).list(hidden)});
  if (row.sensitive) return say(language, "Sensitive: shared only if you choose it."_t);
  if (row.unread) return say(language, "Its contents could not be read: please decide yourself."_t);
  return row.proposed && !row.fits ? say(language, "Updates another suggested record."_t) : "";
}

std::string content_note(Language language, bool is_partly_read, bool has_text) {
  if (is_partly_read)
    return say(language,
               "Only partly read here: it may contain more, even an allergy or something sensitive. Open it before you decide."_t);
  return has_text ? say(language, "It also has a letter or note: open it to see what that says."_t) : "";
}

// A wallet without records has seen "none".
constexpr std::string_view no_records = "none";

std::string omitted_dangers(const Wallet& wallet, const std::vector<ProposedRecord>& offered, const std::set<std::string>& chosen) {
  std::set<std::string> wanted, shared;
  for (const ProposedRecord& one : offered) {
    if (one.fits) wanted.insert(one.dangers.begin(), one.dangers.end());
    if (chosen.contains(one.record)) shared.insert(one.dangers.begin(), one.dangers.end());
  }
  std::erase_if(wanted, [&](const std::string& name) { return shared.contains(name); });
  return clinical::Formatter(wallet.language()).list(clinical::Texts(wanted.begin(), wanted.end()));
}

Result<void> read_seen(const Wallet& wallet, const std::string& text, pat::ConsentChoice& choice) {
  if (text.empty()) return {};
  TRY(const pat::RecordNames newest, records_named(wallet, {}, text));
  choice.seen.emplace();
  for (const pat::RecordName& one : newest) (*choice.seen)[one.hospital] = one.place;
  return {};
}

// Returns the offered records that are meant, and those that `more` names.
Result<pat::RecordNames> records_among(const Wallet& wallet, const ProposalScope& scope, const std::vector<ProposedRecord>& offered,
                                       const std::function<bool(const ProposedRecord&)>& is_meant, const std::string& more) {
  std::vector<std::string> all;
  if (!more.empty()) all.push_back(more);
  for (const ProposedRecord& one : offered) {
    if (is_meant(one)) all.push_back(one.record);
  }
  return records_named(wallet, scope.hospital, clinical::joined(all, ","));
}

}  // namespace

bool is_readers_own(const roles::WriteSet& step, const pat::HeldRecord& record, const Identity& reader) {
  return reader.role == Role::doctor && record.notice.terms.doctor.name == reader.name && !outside_employer(step, record.notice.terms);
}

std::vector<ProposedRecord> proposal_for(const roles::WriteSet& step, const ProposalScope& scope, LongRecords long_records,
                                         Language language, Time now) {
  PatientSummary summary = for_choosing(step, summary_of(step, std::move(long_records), language, now));
  for (std::size_t i = 0; scope.reader && i < summary.records.size(); ++i)
    summary.chart.sources[i].is_own = is_readers_own(step, summary.records[i], *scope.reader);
  auto [sensitive, partly_read] = source_marks(step, summary);
  std::set<std::size_t> withheld;
  if (scope.reader) withheld = EarlierChoices(step, summary).withheld_sources(*scope.reader);
  for (const std::size_t source : sensitive) withheld.erase(source);
  sensitive.insert(withheld.begin(), withheld.end());
  auto proposals = propose(summary.chart, scope.wanted, sensitive);
  const auto entries = entries_by_source(summary.chart);
  const std::string caution = unloaded_warning(step, language);
  std::vector<ProposedRecord> all;
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    const clinical::Source& source = summary.chart.sources[i];
    const pat::RecordName record = summary.records[i].name();
    if (!source.feeds_chart() || (scope.hospital && record.hospital != scope.hospital)) continue;
    if (roles::is_desk_notice(summary.records[i].notice.terms.doctor)) continue;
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
                                 content_note(language, partly_read.contains(i), one.has_text)},
                                " ");
    if ((row.proposed || scope.hospital) && !caution.empty()) row.caution = caution;
    const std::string instant = record_instant(summary.records[i].notice.title.value, source.date, source.written, entries[i]);
    if (!instant.empty()) row.instant.emplace(instant);
    row.topics = clinical::topic_keys_of(one.topics);
    row.problems = std::move(one.problems);
    row.dangers = std::move(one.dangers);
    for (const std::size_t update : one.updated_by) row.updated_by.push_back(summary.chart.sources[update].name);
    all.push_back(std::move(row));
  }
  return all;
}

std::vector<TransactionHash> records_kept_from(const roles::WriteSet& step, const PatientSummary& summary, const Identity& reader) {
  const std::set<std::size_t> sources = EarlierChoices(step, summary).withheld_sources(reader);
  std::vector<TransactionHash> all;
  all.reserve(sources.size());
  for (const std::size_t source : sources) all.push_back(summary.records[source].htxm());
  return all;
}

ProposalScope proposal_scope(const pat::HeldQuestion& request) {
  if (!request.scoped.value) return {request.doctor, request.question.hospital};
  return {request.doctor, {}, clinical_scope(request.scoped.value->scope)};
}

void declare_topics(const Command& command, std::vector<std::string>& keys) {
  Option option = command.add_option("--topics", keys, "The topics to propose and to follow; by default those requested"_t).delimiter(',');
  std::apply([&](auto... each) { option.one_of({"summary", "all", std::string(each)...}); }, clinical::topic_keys);
}

Result<pat::RecordNames> records_named(const Wallet& wallet, const std::optional<Identity>& hospital, const std::string& text) {
  pat::RecordNames all;
  if (text.empty() || text == no_records) return all;
  if (hospital) {
    TRY(const auto places, parse_places(*hospital, text));
    for (const RecordPlace& place : places) all.insert(pat::RecordName{*hospital, place});
    return all;
  }
  const auto parsed = parse_records(text);
  if (!parsed) return failure("\"{0}\" is not a record number: write 1.2, or h2:1.2"_t, {parsed.error()});
  for (const ChosenRecord& one : *parsed) {
    TRY(const pat::HeldRecord record, find_record(wallet, (one.hospital.empty() ? "" : one.hospital + ":") + to_string(one.place)));
    all.insert(record.name());
  }
  return all;
}

std::set<std::string> covered_names(const pat::SharedRecords& shared) {
  std::set<std::string> all;
  for (const auto& [name, one] : shared) {
    if (one.is_covered()) all.insert(to_string(name));
  }
  return all;
}

std::set<std::string> names_shared_with(const roles::WriteSet& step, const Identity& reader) {
  std::vector<pat::GrantView> all = pat::open_grants(step, wall_clock());
  std::erase_if(all, [&](const pat::GrantView& one) { return one.reader() != reader; });
  return covered_names(pat::shared_records(step, all));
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

void warn_of_omitted_dangers(const Wallet& wallet, const std::vector<ProposedRecord>& offered, const std::set<std::string>& chosen,
                             std::vector<Message>& troubles) {
  const std::string omitted = omitted_dangers(wallet, offered, chosen);
  if (!omitted.empty())
    troubles.push_back(Message("The doctor will not see these allergies, alerts or medicines, which could make treatment unsafe: {0}."_t,
                               {one_line(omitted)}));
}

void RecordChoice::declare(const Command& command) {
  command.add_option("--records", records,
                     "The records to share, such as h1:1.1,h2:1.2; by default those from caduceus patient proposal"_t);
  command.add_option("--add", add, "Share these records as well"_t);
  command.add_option("--without", without, "Do not share these records"_t);
  command.add_flag("--without-updates", may_lack_updates, "Share records even without the later ones that stop or correct them"_t);
  command.add_option("--seen", seen, "The value of 'seen' in the proposal that you chose from; newer records count as later ones"_t);
}

Result<void> choose_records(const Wallet& wallet, const ProposalScope& scope, const std::vector<ProposedRecord>& offered,
                            const RecordChoice& input, const std::set<std::string>& shared, pat::ConsentChoice& choice,
                            std::vector<Message>& troubles) {
  const bool takes_proposal = input.records.empty();
  const auto doubtful = std::ranges::find_if(offered, [](const ProposedRecord& one) { return one.proposed && one.caution.has_value(); });
  if (takes_proposal && input.seen.empty() && doubtful != offered.end())
    return failure("{0} Name the records with --records."_t, {*doubtful->caution});
  TRY(const pat::RecordNames unwanted, records_named(wallet, scope.hospital, input.without));
  TRY(const pat::RecordNames named, records_named(wallet, scope.hospital, input.records));
  TRY(choice.chosen,
      records_among(wallet, scope, offered, [&](const ProposedRecord& one) { return takes_proposal && one.proposed; }, input.add));
  choice.chosen.insert(named.begin(), named.end());
  for (const pat::RecordName& one : unwanted) choice.chosen.erase(one);

  std::set<std::string> names;
  for (const pat::RecordName& one : choice.chosen) names.insert(to_string(one));
  std::vector<std::string> lacking = lacking_updates(offered, names);
  std::erase_if(lacking, [&](const std::string& name) { return shared.contains(name); });
  if (!lacking.empty() && !input.may_lack_updates)
    return failure(
        "Without {0} the doctor would see outdated information, such as a medicine that was stopped. Include them with --add, or confirm with --without-updates."_t,
        {clinical::joined(lacking, ",")});
  names.insert(shared.begin(), shared.end());
  for (const ProposedRecord& one : offered) {
    if (takes_proposal && one.unread && !names.contains(one.record))
      troubles.push_back(Message("{0} could not be read, and was not shared"_t, {one.record}));
  }
  if (choice.reader.role != Role::hospital) {
    warn_of_omitted_dangers(wallet, offered, names, troubles);
  } else if (const std::string omitted = omitted_dangers(wallet, offered, names); !omitted.empty()) {
    troubles.push_back(Failure("The care team will not see these allergies, alerts or medicines, which could make treatment unsafe: {0}."_t,
                               {one_line(omitted)}));
  }
  const auto is_withheld = [&](const ProposedRecord& one) { return one.is_at_stake() && !names.contains(one.record); };
  TRY(choice.withheld, records_among(wallet, scope, offered, is_withheld, input.without));
  return read_seen(wallet, input.seen, choice);
}

std::string seen_text(const roles::WriteSet& step) {
  std::vector<std::string> all;
  for (const auto& [hospital, place] : pat::newest_records(step)) all.push_back(to_string(pat::RecordName{hospital, place}));
  return all.empty() ? std::string(no_records) : clinical::joined(all, ",");
}

std::string unloaded_warning(const roles::WriteSet& step, Language language) {
  clinical::Texts hospitals;
  for (const Identity& one : pat::visited(step)) {
    if (is_unloaded(step, one) || pat::is_partly_loaded(step, one)) hospitals.push_back(held_names(step).display_name(one, language));
  }
  if (hospitals.empty()) return "";
  return say(
      language,
      "Your records at {0} are not all on this device. Another record may name a condition that you hid there: check each one before you share it."_t,
      {clinical::Formatter(language).list(hospitals)});
}

}  // namespace caduceus
