#include "client/intake/entry_writer.h"

#include <deque>

#include "client/intake/entry_subjects.h"
#include "core/crypto/hash.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"
#include "host/fhir/visits.h"

namespace caduceus::intake {
namespace {

// Leaves out what changes whenever a server stores or exports the resource.
Bytes32 resource_digest(std::string_view json) {
  return hash({as_bytes(fhir::members_without(json, {"id", "meta"})),
               as_bytes(fhir::members_without(fhir::member_json(json, "meta"), {"versionId", "lastUpdated", "source"}))});
}

// All results of an order may share its number, and all bundles of a sender the id "1". What was observed or given,
// and when, tells them apart. A resource that says neither has only its content.
Bytes32 essence_of(const SentEntry& entry, const Version& version) {
  const fhir::Resource& resource = version.resource.resource;
  if (resource.type == "Patient") return sha256(as_bytes(resource.type));
  if (entry.resource().id.empty() && entry.aliases.empty()) return version.digest;
  static constexpr auto names =
      std::to_array<std::string_view>({"code", "medicationCodeableConcept", "medicationReference", "vaccineCode", "name", "class"});
  std::string what;
  for (const fhir::Member& one : fhir::members_named(resource.text, names).value_or(std::vector<fhir::Member>())) what += one.value;
  if (what.empty() || (entry.aliases.empty() && resource.date.empty())) return version.digest;
  return hash({as_bytes(what), as_bytes(resource.date), as_bytes(fhir::member_json(resource.text, "identifier"))});
}

void prefetch_named(const SentEntries& entries, Filing& filing) {
  std::set<std::string> names, aliases;
  for (const SentEntry& entry : entries.all) {
    if (entry.refusal) continue;
    if (!entry.resource().id.empty()) names.insert(name_of(entry.resource()));
    if (!entry.condition.empty()) aliases.insert(entry.condition);
    aliases.insert(entry.aliases.begin(), entry.aliases.end());
    for (const std::string& reference : entry.resource().references) {
      std::string name = relative(reference, entry, filing.source());
      if (std::string alias = alias_in(name); !alias.empty()) aliases.insert(std::move(alias));
      if (name.starts_with("Patient/") || may_name_shared(name)) names.insert(std::move(name));
    }
  }
  filing.prefetch(std::vector(names.begin(), names.end()), std::vector(aliases.begin(), aliases.end()));
}

class EntryWriter {
 public:
  EntryWriter(const SentEntries& entries, const EntrySubjects& subjects, Filing& filing)
      : entries_(entries), subjects_(subjects), filing_(filing), plans_(entries.all.size()) {}

  std::vector<IntakeOutcome> write() {
    for (std::size_t i = 0; i < plans_.size(); ++i) name_as_asked(i);
    std::vector<std::string> names;
    for (std::size_t i = 0; i < plans_.size(); ++i) {
      prepare(i, 0);
      if (!plans_[i].version.name.empty()) names.push_back(plans_[i].version.name);
    }
    filing_.prefetch(names);
    std::vector<IntakeOutcome> outcomes(plans_.size());
    for (const bool takes_shared : {true, false}) {
      for (std::size_t i = 0; i < plans_.size(); ++i) {
        if (is_shared(entries_.all[i].resource()) == takes_shared) outcomes[i] = file(i);
      }
    }
    return outcomes;
  }

  // A Patient id that has come for somebody else must not lead to its earlier member, even if nothing else is written.
  void dispute_patients(Filing& filing) const {
    for (std::size_t i = 0; i < plans_.size(); ++i) {
      const SentEntry& entry = entries_.all[i];
      if (!entry.is_written() || entry.resource().type != "Patient" || entry.resource().id.empty()) continue;
      const std::string name = name_of(entry.resource());
      if (!subjects_.of(i)->member || !filing.is_about(name, subjects_.of(i))) filing.dispute(name, entry.stamp);
    }
  }

 private:
  struct Plan {
    Version version{};
    bool is_begun = false;
    std::optional<IntakeOutcome> refusal{};
  };

  [[nodiscard]] IntakeOutcome refused(std::string code, const Failure& why) const {
    return explained(Status::refused, std::move(code), why, filing_.source().language);
  }

  void name_as_asked(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    Plan& plan = plans_[i];
    plan.refusal = entry.refusal;
    if (plan.refusal) return;
    // A Patient keeps the sender's id, which later references have.
    const bool keeps_id = entry.resource().type == "Patient" && !entry.resource().id.empty();
    const auto matches = entry.condition.empty() || keeps_id ? std::vector<std::string>() : filing_.names_of(entry.condition);
    if (matches.size() > 1) {
      plan.refusal = refused("multiple_matches", Failure("several resources have this identifier: name the resource by its id"));
    } else if (!matches.empty()) {
      plan.version.name = matches.front();
    } else if (entry.has_trusted_id) {
      plan.version.name = name_of(entry.resource());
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
      if (name.empty() && depth < deepest) prepare(*other, depth + 1);
      return name.empty() ? stand_in(*other) : name;
    }
    if (is_url) return std::nullopt;
    std::string name = relative(reference, from, filing_.source());
    const std::string alias = alias_in(name);
    const auto matches = alias.empty() ? std::vector<std::string>() : filing_.names_of(alias);
    return matches.size() == 1 ? matches.front() : name;
  }

  // Names an entry whose own references cannot be waited for, since they lead in a circle, or that is not stored.
  std::string stand_in(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    const auto without_uuids = [](const std::string& text, bool /*is_url*/) { return text.starts_with("urn:uuid:") ? "" : text; };
    const Bytes32 content = resource_digest(fhir::with_references(entry.resource().text, without_uuids));
    std::string name = derived_name(i, hash({content, encode(std::uint64_t{i})}));
    if (is_stored(i)) plans_[i].version.name = name;
    return name;
  }

  [[nodiscard]] bool is_stored(std::size_t i) const {
    return entries_.all[i].is_written() && !plans_[i].refusal && (subjects_.of(i) == nullptr || subjects_.of(i)->member);
  }

  [[nodiscard]] std::string derived_name(std::size_t i, const Bytes32& from) const {
    const fhir::Resource& resource = entries_.all[i].resource();
    const Bytes32 whose = subjects_.of(i) == nullptr ? Bytes32{} : subjects_.of(i)->digest;
    return resource.type + "/" + to_hex(hash({whose, as_bytes(resource.id), from})).substr(0, 32);
  }

  // Two entries of one call are never versions of each other by their essence: they may be the steps of a taper.
  std::string chosen_name(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    const Version& version = plans_[i].version;
    const auto claim = [&](const std::string& name) {
      const Bytes32 content = hash({version.digest, version.subject == nullptr ? Bytes32{} : version.subject->digest});
      return claimed_.emplace(name, content).first->second == content;
    };
    if (std::string own = name_of(entry.resource()); !entry.resource().id.empty() && filing_.may_have(own, version) && claim(own))
      return own;
    if (!entry.condition.empty()) return derived_name(i, sha256(as_bytes(entry.condition)));
    std::string name = derived_name(i, version.essence);
    return claim(name) ? name : derived_name(i, version.digest);
  }

  void prepare(std::size_t i, unsigned depth) {
    if (std::exchange(plans_[i].is_begun, true) || !is_stored(i)) return;
    const SentEntry& entry = entries_.all[i];
    Version& version = plans_[i].version;
    version.subject = subjects_.of(i);
    version.stamp = entry.stamp;
    version.aliases = entry.aliases;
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
    version.digest = resource_digest(resource.text);
    version.essence = essence_of(entry, version);
    if (version.name.empty()) version.name = chosen_name(i);
    resource.id = version.name.substr(resource.type.size() + 1);
    resource.text = R"({"resourceType":")" + resource.type + R"(","id":")" + resource.id + "\"" +
                    fhir::members_without(resource.text, {"resourceType", "id"}) + "}";
    if (!version.resource.full_url.ends_with("/" + version.name)) version.resource.full_url.clear();
    if (resource.type == "Patient") version.whole = &patients_.emplace_back(fhir::record_of({version.resource}));
    if (version.subject == nullptr && resource.text.size() > Known::most_text)
      plans_[i].refusal = refused("invalid", Failure("a resource that is about no patient may have 900 kB: leave out its attachments"));
  }

  IntakeOutcome file(std::size_t i) {
    const SentEntry& entry = entries_.all[i];
    Plan& plan = plans_[i];
    const std::string& name = plan.version.name;
    if (plan.refusal) return *plan.refusal;
    if (entry.action == IntakeEntry::Action::remove) return name.empty() ? IntakeOutcome{Status::repeat} : filing_.remove(name);
    const bool only_creates = entry.action == IntakeEntry::Action::create_if_absent;
    if (!is_stored(i)) {
      const IntakeOutcome& verdict = subjects_.of(i)->verdict;
      return verdict.status != Status::not_member || name.empty() || only_creates ? verdict : filing_.disown(name, entry.stamp, verdict);
    }
    if (only_creates && filing_.known(name).state == Known::State::current) {
      if (filing_.is_about(name, subjects_.of(i))) return {Status::repeat, {}, {}, name};
      return refused("patient_other", Failure("another patient's resource has this identifier: use PUT to move it"));
    }
    IntakeOutcome outcome = filing_.write(std::move(plan.version));
    if (outcome.code.empty() && !entry.flaw.empty()) {
      outcome.code = "invalid";
      outcome.why = entry.flaw;
    }
    return outcome;
  }

  const SentEntries& entries_;
  const EntrySubjects& subjects_;
  Filing& filing_;
  std::vector<Plan> plans_;
  std::map<std::string, Bytes32> claimed_;
  std::deque<fhir::Emr> patients_;  // A Patient is a record of its own, so that a new address corrects no clinical one.
};

}  // namespace

Result<std::vector<IntakeOutcome>> write_entries(RecordsClient& node, const Identity& hospital, NodeRows& rows, const IntakeSource& source,
                                                 const SentEntries& entries, Intake::Atomicity atomicity) {
  Filing filing(rows, source);
  prefetch_named(entries, filing);
  EntrySubjects subjects(entries, filing);
  TRY_VOID(subjects.match(node, hospital, rows));
  EntryWriter writer(entries, subjects, filing);
  std::vector<IntakeOutcome> outcomes = writer.write();
  const auto has_failed = [](const IntakeOutcome& one) { return one.status >= Status::refused; };
  if (atomicity == Intake::Atomicity::each || std::ranges::none_of(outcomes, has_failed)) {
    writer.dispute_patients(filing);
    filing.finish();
    return outcomes;
  }
  rows.roll_back();
  Filing disputes(rows, source);
  writer.dispute_patients(disputes);
  const Failure why("another entry of the transaction was refused");
  std::ranges::replace_if(outcomes, std::not_fn(has_failed), explained(Status::refused, "transaction_failed", why, source.language));
  return outcomes;
}

}  // namespace caduceus::intake
