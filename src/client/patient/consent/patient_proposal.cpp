#include "client/patient/consent/patient_proposal.h"

#include "client/patient/records/record_pages.h"
#include "client/patient/session/wallet_names.h"
#include "core/base/shown_text.h"
#include "core/clinical/select/proposal.h"
#include "core/clinical/show/record_heading.h"
#include "core/roles/consent_request.h"
#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/records/desk_notice.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// Finds the records that the patient left out for a reader or took back, and has not shared with them since.
class EarlierChoices {
 public:
  EarlierChoices(const roles::WriteSet& step, const JudgedRecords& judged) : step_(step), judged_(judged), summary_(judged.summary()) {
    for (const pat::HeldRecord& record : summary_.records) {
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
    std::set<std::size_t> all;
    for (std::size_t i = 0; i < summary_.records.size(); ++i) {
      if (pat::is_taken_back(step_, reader, summary_.records[i])) all.insert(i);
    }
    for (const auto& [made, given] : decisions) {
      pat::RecordNames unticked;
      for (const pat::GrantView& grant : given) add_left_out(grant, unticked);
      remove_repeats(unticked, all);
      withheld_.merge(unticked);
      for (const pat::GrantView& grant : given) remove_shared(grant);
      add_ticked(given);
    }
    for (std::size_t i = 0; i < summary_.records.size(); ++i) {
      if (withheld_.contains(first_version_of(summary_.records[i].name()))) all.insert(i);
    }
    return all;
  }

 private:
  void add_ticked(std::span<const pat::GrantView> given) {
    const pat::RecordNames for_safety = pat::chosen_for_safety(step_, given);
    for (const pat::GrantView& grant : given) {
      for (const RecordPlace& place : grant.chosen()) {
        if (!for_safety.contains({grant.hospital(), place})) ticked_.insert(record_of(grant, place));
      }
    }
  }

  // The app had unticked the repeats itself. If they counted as left out, each consent would hide more names than the one before.
  void remove_repeats(pat::RecordNames& unticked, const std::set<std::size_t>& taken_back) const {
    if (unticked.empty() || (withheld_.empty() && taken_back.empty() && judged_.sensitive().empty())) return;
    clinical::Standings standings;
    for (std::size_t i = 0; i < summary_.records.size(); ++i) {
      const pat::RecordName first = first_version_of(summary_.records[i].name());
      if (ticked_.contains(first)) standings[i] = clinical::Standing::ticked;
      if (withheld_.contains(first) || taken_back.contains(i) || (judged_.sensitive().contains(i) && !ticked_.contains(first)))
        standings[i] = clinical::Standing::withheld;
    }
    const clinical::DisclosureJudge judge = judged_.judge(standings);
    for (std::size_t i = 0; i < summary_.records.size(); ++i) {
      if (judge.verdict(i).is_repeat && !judge.verdict(i).is_withheld) unticked.erase(first_version_of(summary_.records[i].name()));
    }
  }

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

  void add_left_out(const pat::GrantView& grant, pat::RecordNames& unticked) {
    const Withheld named = pat::withheld_by(step_, grant).value_or(Withheld{});
    for (const WithheldRecord& one : named.records.items) {
      if (one.place != catalogue_place) unticked.insert(record_of(grant, one.place));
    }
    // Such a grant has no topics to say what was proposed.
    if (grant.is_without_records()) return;
    // A hospital where everything was left out has no grant, so the proposal is made again.
    roles::RequestScope scope{clinical::topics_to_propose(grant.topics()), {}, {}};
    if (grant.reader().role == Role::hospital) scope.topics = clinical::topics_to_follow(0);
    if (const auto request = step_.get(pat::questions, grant.held.question)) scope = request->scoped.value.value_or(pat::HeldScope{}).scope;
    if (scope.topics == 0 || !answered_.insert(pat::consent_id(grant.held)).second) return;
    auto& offered = by_scope_[encode(scope)];
    if (offered.empty()) offered = propose(summary_.chart, judged_.facts(), clinical_scope(scope), {});
    for (std::size_t i = 0; i < offered.size(); ++i) {
      if (offered[i].is_proposed && summary_.records[i].notice.terms.written < grant.held.made)
        unticked.insert(first_version_of(summary_.records[i].name()));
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
  const JudgedRecords& judged_;
  const PatientSummary& summary_;
  bool has_renumbered_ = step_.has_under(pat::renumbered_records, {});
  pat::RecordNames withheld_, ticked_;  // by their first versions
  std::map<pat::RecordName, pat::RecordName> first_versions_;  // of corrections
  std::map<Bytes, std::vector<clinical::SourceProposal>> by_scope_;
  std::set<pat::QuestionId> answered_;
};

// Says which withheld record a repeat gives away.
std::string repeat_reason(const JudgedRecords& judged, const clinical::SourceProposal& one) {
  const clinical::Chart& chart = judged.summary().chart;
  const std::size_t cause = one.disclosure.cause.value_or(one.disclosure.updates.value_or(0));
  const std::string& day = chart.sources.at(cause).date;
  if (one.hidden_names.empty()) return say(chart.language, "it updates a record of {0} that is not shared."_t, {day});
  const Wording reason = judged.sensitive().contains(cause) ? "it names {0}, from a sensitive record of {1}."_t
                                                            : "it names {0}, from a record of {1} that you left out."_t;
  return say(chart.language, reason, {one_line(clinical::Formatter(chart.language).list(one.hidden_names)), day});
}

std::string proposal_note(const JudgedRecords& judged, const ProposedRecord& row, const clinical::SourceProposal& one, bool was_withheld) {
  const Language language = judged.summary().chart.language;
  if (was_withheld) return say(language, "You did not share it with this doctor last time."_t);
  if (row.repeat) return say(language, row.fits ? "Not selected: {0}"_t : "Sensitive: {0}"_t, {repeat_reason(judged, one)});
  if (row.sensitive) return say(language, "Sensitive: shared only if you choose it."_t);
  if (row.for_safety)
    return say(language, "It has a new allergy or a stop, which matters for your safety. But {0}"_t, {repeat_reason(judged, one)});
  if (row.unread) return say(language, "Its contents could not be read: please decide yourself."_t);
  return row.proposed && !row.fits ? say(language, "Updates another suggested record."_t) : "";
}

// A record that the reader has been given opens its names. Any other may be proposed, unless it is sensitive or was `left_out`.
clinical::Standings proposal_standings(const roles::WriteSet& step, const JudgedRecords& judged, const std::optional<Identity>& reader,
                                       const std::set<std::size_t>& left_out) {
  if (!reader) return clinical::as_withheld(judged.sensitive());
  clinical::Standings all = judged.for_reader(step, {*reader});
  std::erase_if(all, [](const auto& one) { return one.second == clinical::Standing::unshared; });
  for (const std::size_t source : left_out) all[source] = clinical::Standing::withheld;
  return all;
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

std::vector<ProposedRecord> proposal_for(const roles::WriteSet& step, const JudgedRecords& judged, const ProposalScope& scope) {
  const PatientSummary& summary = judged.summary();
  const Language language = summary.chart.language;
  const std::set<std::size_t> left_out =
      scope.reader ? EarlierChoices(step, judged).withheld_sources(*scope.reader) : std::set<std::size_t>();
  auto proposals = propose(summary.chart, judged.facts(), scope.wanted, proposal_standings(step, judged, scope.reader, left_out));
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
    // Each consent needs its own tick for a sensitive record, even if another one has it.
    const bool is_sensitive = judged.sensitive().contains(i);
    ProposedRecord row{source.name,
                       short_name(record.hospital),
                       record_heading(clinical::Formatter(language), source, entries[i]).title,
                       source.date,
                       std::move(one.contents),
                       one.fits,
                       one.is_proposed && !is_sensitive,
                       one.is_sensitive || is_sensitive,
                       is_unread,
                       {},
                       {}};
    row.repeat = one.disclosure.is_repeat && !one.disclosure.is_withheld;
    row.for_safety = one.disclosure.is_for_safety;
    row.note = clinical::joined({proposal_note(judged, row, one, left_out.contains(i) && !is_sensitive),
                                 content_note(language, judged.is_partly_read(i), one.has_text)},
                                " ");
    if (!caution.empty()) row.caution = caution;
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

std::vector<ProposedRecord> proposal_for(const roles::WriteSet& step, const ProposalScope& scope, LongRecords long_records,
                                         Language language, Time now) {
  return proposal_for(step, JudgedRecords(step, std::move(long_records), language, now), scope);
}

std::vector<TransactionHash> records_kept_from(const roles::WriteSet& step, const JudgedRecords& judged, const Identity& reader) {
  const std::set<std::size_t> sources = EarlierChoices(step, judged).withheld_sources(reader);
  std::vector<TransactionHash> all;
  all.reserve(sources.size());
  for (const std::size_t source : sources) all.push_back(judged.summary().records[source].htxm());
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
  note_verdicts(offered, choice);
  return read_seen(wallet, input.seen, choice);
}

void note_verdicts(const std::vector<ProposedRecord>& offered, pat::ConsentChoice& choice) {
  std::set<std::string> chosen, for_safety, repeats;
  for (const pat::RecordName& one : choice.chosen) chosen.insert(to_string(one));
  for (const ProposedRecord& row : offered) {
    if (row.for_safety) for_safety.insert(row.record);
    if (row.repeat) repeats.insert(row.record);
  }
  // A hospital marks what an old record updates only if the terms name that record.
  for (const ProposedRecord& row : offered) {
    if (row.sensitive && !chosen.contains(row.record)) continue;
    for (const std::string& update : row.updated_by) repeats.erase(update);
  }
  for (const pat::RecordName& one : choice.chosen) {
    if (for_safety.contains(to_string(one))) choice.for_safety.insert(one);
  }
  for (const pat::RecordName& one : choice.withheld) {
    if (repeats.contains(to_string(one))) choice.repeats.insert(one);
  }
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
  for (const Identity& one : pat::earlier_keys_of(step).waiting) {
    const std::string name = held_names(step).display_name(one, language);
    if (std::ranges::count(hospitals, name) == 0) hospitals.push_back(name);
  }
  if (hospitals.empty()) return "";
  return say(
      language,
      "Your records at {0} are not all on this device. Another record, even a new one, may name a condition that you hid there: check each one before you share it."_t,
      {clinical::Formatter(language).list(hospitals)});
}

}  // namespace caduceus
