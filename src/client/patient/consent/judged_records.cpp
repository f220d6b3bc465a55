#include "client/patient/consent/judged_records.h"

#include <algorithm>

#include "client/patient/session/wallet_names.h"
#include "core/clinical/read/mentions.h"
#include "core/clinical/read/original.h"
#include "core/clinical/read/security_labels.h"
#include "core/clinical/select/ingredients.h"
#include "core/roles/patient/consent/shared_records.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// Two hospitals may code one ingredient differently, so any of its keys stands for all.
bool is_among_names(const clinical::HiddenName& one, const clinical::RecordFacts& source,
                    const std::set<clinical::RecordFacts::Name>& names) {
  const auto is_known = [&](const clinical::RecordFacts::Name& name) { return names.contains(name); };
  return is_known(one.name) || std::ranges::any_of(source.ingredients.items, [&](const clinical::RecordFacts::Ingredient& ingredient) {
           return std::ranges::count(ingredient.keys.items, one.name) > 0 && std::ranges::any_of(ingredient.keys.items, is_known);
         });
}

void add_forms_of(const clinical::HiddenName& hidden, const TransactionHash& source, std::vector<pat::SensitiveName>& all) {
  const std::string& name = hidden.name.value;
  const bool is_medicine = hidden.kind == clinical::NameKind::medicine;
  const clinical::SoughtWords words(is_medicine ? clinical::mentionable_substance(name) : name);
  if (is_medicine) all.push_back({roles::NameTagKind::ingredient, name, source});
  if (is_medicine && !words.shorter.empty())
    all.push_back({roles::NameTagKind::ingredient, name.substr(0, name.size() - words.whole.size()) + words.shorter, source});
  for (const std::string& form : {words.whole, words.shorter}) {
    if (std::string run = clinical::name_in_words(form); !run.empty()) all.push_back({roles::NameTagKind::words, std::move(run), source});
  }
}

// A sender may drop the label when it corrects a record, which keeps its protection all the same.
std::set<TransactionHash> labelled_earlier_versions(const roles::WriteSet& step, const PatientSummary& summary) {
  std::set<TransactionHash> all;
  for (std::size_t i = 0; i < summary.records.size(); ++i) {
    if (!summary.chart.sources[i].feeds_chart() && clinical::is_sensitive_record(summary.json_of(step, i)))
      all.insert(summary.records[i].htxm());
  }
  return all;
}

}  // namespace

bool is_sensitive_source(const PatientSummary& summary, std::size_t source, std::string_view text,
                         const std::set<TransactionHash>& hidden) {
  return hidden.contains(summary.records[source].htxm()) ||
         (summary.chart.sources[source].content == clinical::Content::fhir && clinical::is_sensitive_record(text));
}

bool is_readers_own(const roles::WriteSet& step, const pat::HeldRecord& record, const Identity& reader) {
  return reader.role == Role::doctor && record.notice.terms.doctor.name == reader.name && !outside_employer(step, record.notice.terms);
}

JudgedRecords::JudgedRecords(const roles::WriteSet& step, LongRecords long_records, Language language, Time now)
    : summary_(std::make_unique<PatientSummary>(for_choosing(step, summary_of(step, std::move(long_records), language, now)))),
      facts_(summary_->chart),
      now_(now) {
  const std::set<TransactionHash> hidden = pat::hidden_by_patient(step);
  const std::set<TransactionHash> labelled = labelled_earlier_versions(step, *summary_);
  const auto was_labelled = [&](const TransactionHash& htxm) {
    const auto is_labelled = [&](const TransactionHash& version) { return labelled.contains(version); };
    return !labelled.empty() && std::ranges::any_of(pat::versions_up_to(step, htxm), is_labelled);
  };
  for (std::size_t i = 0; i < summary_->records.size(); ++i) {
    const clinical::Source& source = summary_->chart.sources[i];
    if (!source.feeds_chart() || source.content != clinical::Content::not_fetched) read_.insert(summary_->records[i].htxm());
    if (!source.feeds_chart()) continue;
    const std::string json = source.content == clinical::Content::fhir ? summary_->json_of(step, i) : "";
    if (is_sensitive_source(*summary_, i, json, hidden) || was_labelled(summary_->records[i].htxm())) sensitive_.insert(i);
    if (clinical::is_partly_read(json)) partly_read_.insert(i);
  }
}

clinical::Standings JudgedRecords::for_reader(const roles::WriteSet& step, const pat::ConsentChoice& choice) const {
  using enum clinical::Standing;
  const std::vector<pat::GrantView> given = pat::open_grants_by_reader(step, now_)[choice.reader];
  const pat::SharedRecords shared = pat::shared_records(step, given);
  const pat::RecordNames for_safety = pat::chosen_for_safety(step, given);
  clinical::Standings all;
  for (std::size_t i = 0; i < summary_->records.size(); ++i) {
    const pat::RecordName name = summary_->records[i].name();
    const auto found = shared.find(name);
    const bool is_covered = choice.chosen.contains(name) || (found != shared.end() && found->second.is_covered());
    const bool is_chosen = choice.chosen.contains(name) || (is_covered && found->second.state == pat::SharedState::chosen);
    if (sensitive_.contains(i) && !is_covered) {
      all[i] = withheld;
    } else if (is_readers_own(step, summary_->records[i], choice.reader)) {
      all[i] = absent;
    } else if (for_safety.contains(name) || choice.for_safety.contains(name)) {
      all[i] = is_covered ? shown : unshared;
    } else if (is_chosen || sensitive_.contains(i)) {
      // A hospital adds a sensitive record only as the correction of a chosen one.
      all[i] = ticked;
    } else {
      all[i] = is_covered ? ordinary : unshared;
    }
  }
  return all;
}

clinical::Standings JudgedRecords::for_emergencies(const roles::WriteSet& step) const {
  const std::set<TransactionHash> hidden = pat::hidden_by_patient(step);
  clinical::Standings all;
  for (std::size_t i = 0; i < summary_->records.size(); ++i) {
    if (hidden.contains(summary_->records[i].htxm())) {
      all[i] = clinical::Standing::withheld;
    } else if (pat::is_shown_in_emergencies(step, summary_->records[i])) {
      all[i] = clinical::Standing::ticked;
    }
  }
  return all;
}

clinical::DisclosureJudge JudgedRecords::judge(const clinical::Standings& standings, clinical::JudgedFor purpose) const {
  return clinical::DisclosureJudge(facts_.judged(standings), {.purpose = purpose, .looks_back = true});
}

std::set<clinical::RecordFacts::Name> JudgedRecords::names_hidden_at(clinical::Standings standings, clinical::JudgedFor purpose,
                                                                     const Identity& hospital) const {
  for (std::size_t i = 0; i < summary_->records.size(); ++i) {
    if (summary_->records[i].name().hospital != hospital) standings[i] = clinical::Standing::absent;
  }
  std::vector<clinical::JudgedRecord> records = facts_.judged(standings);
  for (std::size_t i = 0; i < records.size(); ++i) records[i].batch = summary_->records[i].notice.place.batch;
  std::set<clinical::RecordFacts::Name> all;
  for (clinical::HiddenName& one : clinical::DisclosureJudge(std::move(records), {.purpose = purpose}).hidden_names())
    all.insert(std::move(one.name));
  return all;
}

std::vector<pat::SensitiveName> JudgedRecords::names_to_tell(const clinical::Standings& standings, clinical::JudgedFor purpose,
                                                             const Identity& hospital) const {
  std::vector<pat::SensitiveName> all;
  if (sensitive_.empty()) return all;
  const auto is_there = [&](std::size_t source) { return summary_->records[source].name().hospital == hospital; };
  const std::set<clinical::RecordFacts::Name> known = names_hidden_at(standings, purpose, hospital);
  const clinical::DisclosureJudge whole = judge(standings, purpose);
  for (const clinical::HiddenName& one : whole.hidden_names()) {
    const std::size_t source = one.source.value(), cause = one.cause.value_or(source);
    if ((is_there(source) && is_there(cause)) || is_among_names(one, facts_.of(source), known)) continue;
    const TransactionHash htxm = summary_->records[cause].htxm();
    add_forms_of(one, htxm, all);
  }
  // The hospital would take an allergy that the reader has from elsewhere for a new one, and so let its record pass with the secret.
  for (std::size_t i = 0; i < summary_->records.size() && !all.empty(); ++i) {
    if (is_there(i) || !whole.reader_has(i)) continue;
    for (const clinical::RecordFacts::Names& allergy : facts_.of(i).allergies.items) {
      for (const clinical::RecordFacts::Name& key : allergy.items)
        all.push_back({roles::NameTagKind::ingredient, clinical::known_allergy_name(key).value, summary_->records[i].htxm()});
    }
  }
  return all;
}

clinical::Texts JudgedRecords::hidden_conditions(const pat::ConsentChoice& choice) const {
  clinical::Standings standings;
  for (std::size_t i = 0; i < summary_->records.size(); ++i) {
    const pat::RecordName name = summary_->records[i].name();
    if (choice.chosen.contains(name)) {
      standings[i] = choice.for_safety.contains(name) ? clinical::Standing::shown : clinical::Standing::ticked;
    } else {
      const bool hides = choice.withheld.contains(name) && !choice.repeats.contains(name);
      standings[i] = hides ? clinical::Standing::withheld : clinical::Standing::unshared;
    }
  }
  std::vector<clinical::HiddenName> names = judge(standings).hidden_names();
  std::erase_if(names, [](const clinical::HiddenName& one) { return one.kind == clinical::NameKind::medicine; });
  return facts_.shown(names);
}

}  // namespace caduceus
