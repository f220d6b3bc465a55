#include "client/intake/entry_writer.h"

#include <deque>

#include "client/intake/entry_subjects.h"
#include "client/intake/patient_merges.h"
#include "client/intake/versions.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/chart.h"
#include "core/clinical/select/proposal.h"
#include "core/crypto/primitives/hash.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/labels.h"
#include "host/fhir/validate.h"
#include "host/fhir/visits.h"

namespace caduceus::intake {
namespace {

void prefetch_named(const SentEntries& entries, Filing& filing) {
  std::set<std::string> names, aliases;
  for (const SentEntry& entry : entries.all) {
    if (entry.refusal) continue;
    if (!entry.resource().id.empty()) names.insert(name_of(entry.resource()));
    if (!entry.condition.empty()) aliases.insert(entry.condition);
    aliases.insert(entry.aliases.begin(), entry.aliases.end());
    for (const std::string& reference : entry.resource().references) {
      std::string name = relative(reference, entry.sent, filing.source().base);
      if (std::string alias = alias_in(name); !alias.empty()) aliases.insert(std::move(alias));
      if (name.starts_with("Patient/") || name.starts_with("Binary/") || may_name_shared(name)) names.insert(std::move(name));
    }
  }
  filing.prefetch(std::vector(names.begin(), names.end()), std::vector(aliases.begin(), aliases.end()));
}

IntakeOutcome nothing_withdrawn(Language language) {
  const Failure why(
      "it withdraws or ends a resource, but no single earlier version was recognised, so nothing was changed: send a PUT or a DELETE to the location that the earlier version was given"_t);
  return explained(Status::refused, "nothing_withdrawn", why, language);
}

// Says whether resources of this type hold until they are ended, and do not report one event.
bool is_lasting_type(std::string_view type) {
  return clinical::is_among(type,
                            {"AllergyIntolerance", "Condition", "Flag", "MedicationRequest", "MedicationStatement", "ServiceRequest"});
}

bool is_ending(const fhir::Resource& resource) {
  if (!is_lasting_type(resource.type)) return is_in_error(resource);
  return std::ranges::any_of(clinical::record_entries(resource.text, Language::english, 0).entries, [&](const clinical::Entry& one) {
    return one.type == resource.type && one.status != clinical::Status::current && one.status != clinical::Status::planned;
  });
}

// An entry's record has its visit, its files and its shared resources, but only links to the patient's other entries.
// A Patient's record has nothing else, and EntrySubjects decides about the entries of a refused Patient.
bool needs_referenced(const std::string& from, const std::string& to) {
  return from != "Patient" && to != "Patient" && (to == "Encounter" || !fhir::is_in_patient_compartment(to));
}

// A member's Patient keeps its link for good, so refusing it would stop all transactions that have it.
void add_merge_news(IntakeOutcome& outcome, const MergeNews& news, Language language) {
  if (!news.refusal.empty()) {
    if (outcome.status == Status::not_member || outcome.status == Status::unresolved) outcome.status = Status::refused;
    outcome.code = "merge_refused";
    outcome.why = news.refusal;
  } else if (news.lacks_records && outcome.status <= Status::outdated) {
    const Failure why("the patients were merged, but what was sent under the unknown number was not kept: send it again"_t);
    const IntakeOutcome warning = explained(outcome.status, "send_again", why, language);
    std::tie(outcome.code, outcome.why) = std::tie(warning.code, warning.why);
  }
}

class EntryWriter {
 public:
  EntryWriter(const SentEntries& entries, const EntrySubjects& subjects, NodeRows& rows, Filing& filing)
      : entries_(entries), subjects_(subjects), rows_(rows), filing_(filing), versions_(rows, filing), plans_(entries.all.size()) {}

  std::vector<IntakeOutcome> write(Intake::Atomicity atomicity) {
    for (std::size_t i = 0; i < plans_.size(); ++i) name_as_asked(i);
    std::vector<Bytes32> labels;
    for (const Plan& one : plans_) {
      if (one.version.name.starts_with("Binary/") && one.version.subject != nullptr)
        labels.push_back(filing_.labels_key(one.version.name, *one.version.subject));
    }
    rows_.prefetch(std::move(labels));
    find_endable();
    std::vector<std::string> names;
    std::vector<const Version*> stored;
    for (std::size_t i = 0; i < plans_.size(); ++i) {
      prepare(i, 0);
      if (!plans_[i].version.name.empty()) names.push_back(plans_[i].version.name);
      if (is_stored(i)) stored.push_back(&plans_[i].version);
    }
    for (const std::string& name : names) rows_.prefetch_later(rows_.key_of(name));
    versions_.labels().expect(stored);
    filing_.prefetch(names);
    for (std::size_t i = 0; i < plans_.size(); ++i) refuse_if_nothing_is_withdrawn(i);
    if (atomicity == Intake::Atomicity::each) refuse_dependents();
    std::vector<IntakeOutcome> outcomes(plans_.size());
    for (const bool takes_shared : {true, false}) {
      for (std::size_t i = 0; i < plans_.size(); ++i) {
        if (is_shared(entries_.all[i].resource()) == takes_shared) outcomes[i] = file(i);
      }
    }
    return outcomes;
  }

  // An id that has come for somebody else must not lead to its earlier member, even if nothing else is written.
  void dispute_ids(Filing& filing) const {
    for (std::size_t i = 0; i < plans_.size(); ++i) {
      const SentEntry& entry = entries_.all[i];
      const Subject* const subject = subjects_.of(i);
      if (!entry.is_written() || subject == nullptr || entry.resource().id.empty()) continue;
      const std::string name = name_of(entry.resource());
      if (subject->member && filing.is_about(name, subject)) continue;
      if (entry.resource().type == "Patient") {
        Versions(rows_, filing).dispute(name, entry.stamp);
      } else if (!entry.has_trusted_id && (subject->member || subject->verdict.status == Status::not_member)) {
        if (filing.known(name).subject != Bytes32{}) filing.set_disputed(name, true);
      }
    }
  }

  void finish() {
    filing_.finish();
    versions_.labels().finish();
  }

 private:
  struct Plan {
    Version version{};
    bool is_begun = false;
    std::optional<IntakeOutcome> refusal{};
    std::optional<std::vector<std::string>> endable{};  // of an ending with only a short id
  };

  [[nodiscard]] IntakeOutcome refused(std::string code, const Failure& why) const {
    return explained(Status::refused, std::move(code), why, filing_.source().language);
  }

  void name_as_asked(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    Plan& plan = plans_[i];
    plan.refusal = entry.refusal;
    if (plan.refusal) return;
    plan.version.subject = subjects_.of(i);
    plan.version.stamp = entry.stamp;
    // A created resource gets a name that it may write to.
    plan.version.action = entry.action == IntakeAction::create ? IntakeAction::write : entry.action;
    // A Patient keeps the sender's id, which later references have.
    const bool keeps_id = entry.resource().type == "Patient" && !entry.resource().id.empty();
    const auto matches = entry.condition.empty() || keeps_id ? std::vector<std::string>() : filing_.names_of(entry.condition);
    // Versions keeps an imported medicine apart from the first match if that is another one.
    if (matches.size() > 1 && !(filing_.source().is_back_catalogue && names_medicine(matches.front()))) {
      plan.refusal = refused("multiple_matches", Failure("several resources have this identifier: name the resource by its id"_t));
    } else if (!matches.empty()) {
      plan.version.name = matches.front();
      plan.version.is_found_by_condition = true;
    } else if (entry.has_trusted_id) {
      plan.version.name = name_of(entry.resource());
    }
  }

  // A live POST with only a short id gets an alias of its id, patient and code, by which the POST that ends it finds it.
  void find_endable() {
    std::vector<std::string> aliases;
    std::vector<std::size_t> endings;
    for (std::size_t i = 0; i < plans_.size() && !filing_.source().is_back_catalogue; ++i) {
      const SentEntry& entry = entries_.all[i];
      const fhir::Resource& resource = entry.resource();
      const bool is_vague = !resource.id.empty() && entry.aliases.empty() && (resource.date.empty() || is_lasting_type(resource.type));
      if (!is_vague || !is_stored(i) || subjects_.of(i) == nullptr || !plans_[i].version.name.empty()) continue;
      const std::string what = fhir::with_references(
          subject_matter(resource.text), [&](const std::string& reference, bool is_url) { return renamed(i, reference, is_url, 0); });
      if (what.empty()) continue;
      const std::string_view contained = what.find("\"#") == std::string::npos ? "" : fhir::member_json(resource.text, "contained");
      aliases.push_back(name_of(resource) + " " + to_hex(hash({subjects_.of(i)->digest, as_bytes(what), as_bytes(contained)})));
      plans_[i].version.aliases = {aliases.back()};
      if (is_ending(resource)) endings.push_back(i);
    }
    filing_.prefetch({}, aliases);
    for (const std::size_t i : endings) plans_[i].endable = filing_.names_of(plans_[i].version.aliases.front());
  }

  // An import, a PUT or an earlier release has left no alias, so nothing tells whether an ending means what is stored under its id.
  [[nodiscard]] bool may_miss_its_resource(std::size_t i) {
    const Plan& plan = plans_[i];
    if (!plan.endable || !plan.endable->empty() || filing_.known(plan.version.name).digest == plan.version.digest) return false;
    const std::string own = name_of(entries_.all[i].resource());
    const Known row = filing_.known(own);
    return row.state == Known::State::current && row.aliases.items.empty() && row.essence == row.digest &&
           filing_.is_about(own, plan.version.subject);
  }

  // The version that the sender means may be in the chart under another name. An export also has what was withdrawn long ago.
  void refuse_if_nothing_is_withdrawn(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    const Version& version = plans_[i].version;
    if (!is_stored(i) || version.subject == nullptr || version.subject->has_left) return;
    if (may_miss_its_resource(i)) plans_[i].refusal = nothing_withdrawn(filing_.source().language);
    if (!version.withdraws) return;
    const Known row = filing_.known(version.name);
    const bool is_ignored =
        entry.action == IntakeAction::create_if_absent && row.state == Known::State::current && row.digest != version.digest;
    const auto is_earlier = [&](const Plan& other) { return !other.refusal && other.version.name == version.name; };
    const bool is_history = entry.has_trusted_id && filing_.source().is_back_catalogue;
    if (!is_ignored && (is_history || row.state != Known::State::absent || std::ranges::any_of(std::span(plans_).first(i), is_earlier)))
      return;
    plans_[i].refusal = nothing_withdrawn(filing_.source().language);
  }

  // Maps each entry to those that need it. A file needs its document, without which it would count as current and lack its labels.
  [[nodiscard]] std::multimap<std::size_t, std::size_t> dependents() const {
    std::multimap<std::size_t, std::size_t> all;
    for (std::size_t i = 0; i < plans_.size(); ++i) {
      const SentEntry& entry = entries_.all[i];
      for (const std::string& reference : entry.resource().references) {
        const auto other = entries_.find(reference, entry);
        if (other && needs_referenced(entry.resource().type, entries_.all[*other].resource().type)) all.emplace(*other, i);
      }
      for (const std::string& link : entry.enclosed.links) {
        if (const auto file = entries_.find(link, entry)) all.emplace(i, *file);
      }
    }
    return all;
  }

  // Refuses what needs a refused entry, directly or through others, and gives it that entry's cause.
  void refuse_dependents() {
    std::vector<std::pair<std::size_t, IntakeOutcome>> open;
    for (std::size_t i = 0; i < plans_.size(); ++i) {
      const IntakeOutcome own = plans_[i].refusal.value_or(subjects_.of(i) == nullptr ? IntakeOutcome{} : subjects_.of(i)->verdict);
      if (own.status != Status::refused) continue;
      const fhir::Resource& resource = entries_.all[i].resource();
      const std::string name = shown_text(clinical::joined({resource.type, resource.id}, "/"), 100);
      open.emplace_back(i, refused("reference_refused", Failure("it needs {0}, which was refused: {1}"_t, {name, own.why})));
    }
    if (open.empty()) return;
    const auto needing = dependents();
    while (!open.empty()) {
      const auto [i, outcome] = std::move(open.back());
      open.pop_back();
      for (auto [one, end] = needing.equal_range(i); one != end; ++one) {
        if (!is_stored(one->second)) continue;
        plans_[one->second].refusal = outcome;
        open.emplace_back(one->second, outcome);
      }
    }
  }

  std::optional<std::string> renamed(std::size_t i, const std::string& reference, bool is_url, unsigned depth) {
    constexpr unsigned deepest = 16;
    const SentEntry& from = entries_.all[i];
    if (subjects_.is_subject(i, reference)) return std::string(subject_reference);
    if (const auto other = entries_.find(reference, from)) {
      const std::string& type = entries_.all[*other].resource().type;
      if (is_url && type != "Binary" && !reference.starts_with("urn:")) return std::nullopt;
      const std::string& name = plans_[*other].version.name;
      // The name of a shared resource depends on what it stands for.
      if ((name.empty() || subjects_.of(*other) == nullptr) && depth < deepest) prepare(*other, depth + 1);
      return name.empty() ? stand_in(*other) : name;
    }
    if (is_url) return std::nullopt;
    std::string name = relative(reference, from.sent, filing_.source().base);
    const std::string alias = alias_in(name);
    const auto matches = alias.empty() ? std::vector<std::string>() : filing_.names_of(alias);
    const bool is_conditional = name.find('?') != std::string::npos;
    if (matches.size() == 1) name = matches.front();
    if (names_medicine(name) && (is_conditional ? matches.size() > 1 : may_name_shared(name) && filing_.known(name).is_disputed))
      plans_[i].refusal = refused("reference_ambiguous", fhir::ambiguous_medicine(reference));
    return name;
  }

  // Names an entry whose own references cannot be waited for, since they lead in a circle, or that is not stored.
  std::string stand_in(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    const auto without_uuids = [](const std::string& text, bool /*is_url*/) { return text.starts_with("urn:uuid:") ? "" : text; };
    const Bytes32 content = resource_digest(fhir::with_references(entry.resource().text, without_uuids));
    std::string name = derived_name(entry.resource(), subjects_.of(i), hash({content, encode(std::uint64_t{i})}));
    if (is_stored(i)) plans_[i].version.name = name;
    return name;
  }

  [[nodiscard]] bool is_stored(std::size_t i) const {
    return entries_.all[i].is_written() && !plans_[i].refusal && (subjects_.of(i) == nullptr || subjects_.of(i)->member);
  }

  void prepare(std::size_t i, unsigned depth) {
    if (std::exchange(plans_[i].is_begun, true) || !is_stored(i)) return;
    const SentEntry& entry = entries_.all[i];
    Version& version = plans_[i].version;
    version.withdraws = is_in_error(entry.resource());
    version.encloses = !entry.enclosed.people.empty() || std::ranges::any_of(entry.enclosed.links, [&](const std::string& link) {
      const auto file = entries_.find(link, entry);
      return file && !entries_.all[*file].enclosed.people.empty();
    });
    version.aliases.insert(version.aliases.end(), entry.aliases.begin(), entry.aliases.end());
    version.threads.insert(entry.enclosed.threads.begin(), entry.enclosed.threads.end());
    version.other_labels = entry.enclosed.labels;
    version.resource = entry.sent;
    fhir::Resource& resource = version.resource.resource;
    if (entry.whole) {
      version.whole = &*entry.whole;
    } else {
      std::set<std::string> references;
      resource.text = fhir::with_references(resource.text, [&](const std::string& reference, bool is_url) {
        auto name = renamed(i, reference, is_url, depth);
        references.insert(name.value_or(reference));
        return name;
      });
      resource.references.assign(references.begin(), references.end());
      for (std::string& one : resource.encounters) one = renamed(i, one, false, depth).value_or(one);
    }
    if (!versions_.identify(entry, version, plans_[i].endable.value_or(clinical::Texts())))
      plans_[i].refusal = nothing_withdrawn(filing_.source().language);
    resource.id = version.name.substr(resource.type.size() + 1);
    resource.text = R"({"resourceType":")" + resource.type + R"(","id":")" + resource.id + "\"" +
                    fhir::members_without(resource.text, {"resourceType", "id"}) + "}";
    if (resource.type == "Binary" && entry.has_trusted_id && version.subject != nullptr)
      resource.text = fhir::with_labels_of(filing_.labels_for(version.name, *version.subject), resource.text);
    if (!version.resource.full_url.ends_with("/" + version.name)) version.resource.full_url.clear();
    if (resource.type == "Patient") version.whole = &patients_.emplace_back(fhir::record_of({version.resource}));
    if (version.subject == nullptr && resource.text.size() > Known::most_text)
      plans_[i].refusal = refused("invalid", Failure("a resource that is about no patient may have 900 kB: leave out its attachments"_t));
  }

  // Passes a stored entry's labels on to the Binaries that come apart from it. Returns what the sender should know about the entry.
  IntakeOutcome follow_links(const SentEntry& entry, const std::string& own_name, const Subject* subject) {
    const Language language = filing_.source().language;
    IntakeOutcome warning{Status::written, entry.flaw.empty() ? "" : "invalid", entry.flaw};
    if (entry.enclosed.unread > 0) warning = partly_unread(language);
    if (subject == nullptr || entry.enclosed.links.empty()) return warning;
    const std::string labels = fhir::wrapper_labels(entry.resource().text);
    for (const std::string& link : std::set(entry.enclosed.links.begin(), entry.enclosed.links.end())) {
      const auto beside = entries_.find(link, entry);
      const bool is_beside = beside && is_stored(*beside);
      if (is_beside && !entries_.all[*beside].has_trusted_id) continue;
      const std::string name = is_beside ? name_of(entries_.all[*beside].resource()) : relative(link, entry.sent, filing_.source().base);
      const bool is_labelled = name.starts_with("Binary/") && clinical::has_security_label(labels);
      if (is_labelled) filing_.keep_labels(name, *subject, labels);
      if (is_beside) continue;
      const Known row = name.starts_with("Binary/") ? filing_.known(name) : Known{};
      if (row.state != Known::State::current || !filing_.is_about(name, subject)) {
        warning = explained(Status::written, "link_only", formats::link_only_warning(), language);
      } else if (is_labelled && row.record != filing_.known(own_name).record && !filing_.label(name, *subject)) {
        warning = label_not_inherited(language);
      }
    }
    return warning;
  }

  IntakeOutcome file(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    if (plans_[i].refusal) return *plans_[i].refusal;
    IntakeOutcome outcome = versions_.take(std::move(plans_[i].version));
    if (outcome.status > Status::repeat) return outcome;
    const IntakeOutcome warning = follow_links(entry, outcome.location, subjects_.of(i));
    if (outcome.code.empty() || !clinical::is_among(warning.code, {"", "invalid"}))
      std::tie(outcome.code, outcome.why) = std::tie(warning.code, warning.why);
    return outcome;
  }

  const SentEntries& entries_;
  const EntrySubjects& subjects_;
  NodeRows& rows_;
  Filing& filing_;
  Versions versions_;
  std::vector<Plan> plans_;
  std::deque<fhir::Emr> patients_;  // A Patient is a record of its own, so that a new address corrects no clinical one.
};

}  // namespace

Result<std::vector<IntakeOutcome>> write_entries(NodeRows& rows, const IntakeSource& source, const SentEntries& entries,
                                                 Intake::Atomicity atomicity) {
  Filing filing(rows, source);
  prefetch_named(entries, filing);
  TRY(const auto merges, follow_merges(rows, filing, entries));
  EntrySubjects subjects(entries, filing);
  TRY_VOID(subjects.match(rows));
  EntryWriter writer(entries, subjects, rows, filing);
  std::vector<IntakeOutcome> outcomes = writer.write(atomicity);
  for (const auto& [i, news] : merges) add_merge_news(outcomes[i], news, source.language);
  const auto has_failed = [&](const IntakeOutcome& one) {
    return one.status >= (source.retries_unresolved ? Status::unresolved : Status::refused);
  };
  if (atomicity == Intake::Atomicity::each || std::ranges::none_of(outcomes, has_failed)) {
    writer.dispute_ids(filing);
    writer.finish();
    return outcomes;
  }
  rows.roll_back();
  Filing disputes(rows, source);
  writer.dispute_ids(disputes);
  const Failure why("another entry of the transaction was refused"_t);
  const Status status = std::ranges::count(outcomes, Status::refused, &IntakeOutcome::status) > 0 ? Status::refused : Status::try_again;
  std::ranges::replace_if(outcomes, std::not_fn(has_failed), explained(status, "transaction_failed", why, source.language));
  return outcomes;
}

}  // namespace caduceus::intake
