#include "client/intake/versions.h"

#include "client/intake/changed_results.h"
#include "client/intake/moves.h"
#include "core/clinical/original.h"
#include "core/clinical/proposal.h"
#include "core/crypto/hash.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"

namespace caduceus::intake {
namespace {

Bytes32 subject_digest(const Subject* subject) { return subject == nullptr ? Bytes32{} : subject->digest; }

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

std::string binary_name(const Bytes32& digest) { return "Binary/" + to_hex(digest).substr(0, 32); }

std::string document_name(const std::string& key) {
  constexpr std::string_view binary = "Binary/";
  if (key.empty() || (key.starts_with(binary) && is_resource_id(key.substr(binary.size())))) return key;
  return binary_name(sha256(as_bytes(key)));
}

Version version_of(const IntakeDocument& document, const Bytes32& digest, const Subject& subject) {
  Version version{document_name(document.key), &subject, digest, digest};
  version.whole = &document.record;
  version.action = document.action;
  version.replaces = document_name(document.replaces);
  if (document.action == IntakeAction::add) version.name = binary_name(hash({subject.digest, as_bytes(document.key)}));
  if (document.key.empty()) version.name = binary_name(hash({subject.digest, digest}));
  return version;
}

// Returns nothing for a record that was not derived from an original.
std::string_view derived_text(const fhir::Emr& record) {
  const auto* const bytes = std::get_if<Bytes>(&record.content);
  return bytes != nullptr && as_text(*bytes).starts_with(clinical::derived_beginning) ? as_text(*bytes) : std::string_view();
}

}  // namespace

Bytes32 resource_digest(std::string_view json) {
  return hash({as_bytes(fhir::members_without(json, {"id", "meta"})),
               as_bytes(fhir::members_without(fhir::member_json(json, "meta"), {"versionId", "lastUpdated", "source"}))});
}

Result<Bytes32> document_digest(const fhir::Emr& record) {
  const auto original = clinical::original_in(derived_text(record));
  if (!original) return content_digest(record);
  return hash({sha256(original->bytes), encode(clinical::has_security_label(derived_text(record)))});
}

std::string derived_name(const fhir::Resource& sent, const Subject* subject, const Bytes32& from) {
  return sent.type + "/" + to_hex(hash({subject_digest(subject), as_bytes(sent.id), from})).substr(0, 32);
}

bool Versions::is_outdated(const Known& row, const Stamp& stamp) const {
  using enum Known::State;
  if (row.state == absent || row.state == superseded) return row.state == superseded;
  return filing_.source().is_back_catalogue ? row.state == deleted || !row.stamp.is_before(stamp) : stamp.is_before(row.stamp);
}

// A name that senders reuse has to be free, or to have the same patient and essence.
bool Versions::may_have(const std::string& name, const Version& version) {
  const Known row = filing_.known(name);
  const bool has_patient =
      filing_.is_about(name, version.subject) || (version.subject != nullptr && filing_.is_misfiled(name, *version.subject));
  if (row.state == Known::State::superseded) return has_patient;
  return row.essence == Bytes32{} || (has_patient && row.essence == version.essence);
}

// Two entries of one call are never versions of each other by their essence: they may be the steps of a taper.
std::string Versions::chosen_name(const SentEntry& entry, const Version& version) {
  const Bytes32 content = hash({version.digest, subject_digest(version.subject)});
  const auto claim = [&](const std::string& name) { return claimed_.emplace(name, content).first->second == content; };
  const auto derived = [&](const Bytes32& from) { return derived_name(entry.resource(), version.subject, from); };
  if (std::string own = name_of(entry.resource()); !entry.resource().id.empty() && may_have(own, version) && claim(own)) return own;
  if (!entry.condition.empty()) return derived(sha256(as_bytes(entry.condition)));
  return derived(claim(derived(version.essence)) ? version.essence : version.digest);
}

void Versions::identify(const SentEntry& entry, Version& version) {
  version.digest = resource_digest(version.resource.resource.text);
  version.essence = essence_of(entry, version);
  if (version.name.empty()) version.name = chosen_name(entry, version);
}

// A version about somebody who is no member withdraws what a member had under its name.
IntakeOutcome Versions::disown(const Version& version) {
  const IntakeOutcome& verdict = version.subject->verdict;
  const bool is_final =
      verdict.status == Status::not_member || (verdict.status == Status::unresolved && !filing_.source().retries_unresolved);
  if (!is_final || version.action != IntakeAction::write || version.name.empty()) return verdict;
  const Known row = filing_.known(version.name);
  if (row.state != Known::State::current || is_outdated(row, version.stamp) || filing_.is_likely_about(version.name, *version.subject))
    return verdict;
  if (IntakeOutcome removed = filing_.remove(version.name); removed.status == Status::try_again) return removed;
  const Failure why("{0}; the earlier version was withdrawn from the chart that had it", {verdict.why});
  IntakeOutcome outcome = explained(verdict.status, verdict.code, why, filing_.source().language);
  outcome.is_update = true;
  return outcome;
}

IntakeOutcome Versions::take(Version version) {
  const Language language = filing_.source().language;
  const std::string name = version.name;
  if (version.action == IntakeAction::remove) return name.empty() ? IntakeOutcome{Status::repeat} : filing_.remove(name);
  if (version.subject != nullptr && !version.subject->member) return disown(version);
  const Known row = filing_.known(name);
  const bool is_there = row.state == Known::State::current;
  if (is_there && version.action == IntakeAction::create_if_absent) {
    if (filing_.is_about(name, version.subject)) return {Status::repeat, {}, {}, name};
    return explained(Status::refused, "patient_other", Failure("another patient's resource has this identifier: use PUT to move it"),
                     language);
  }
  const bool has_content = is_there && row.digest == version.digest;
  const bool is_repeat = has_content && filing_.is_about(name, version.subject);
  const bool is_rebound = has_content && row.subject == subject_digest(version.subject);
  const bool is_old = version.action != IntakeAction::add && is_outdated(row, version.stamp);
  if (is_old && !is_repeat && !is_rebound) {
    const bool is_undecided = is_there && !version.stamp.is_before(row.stamp);
    const Failure why =
        is_undecided
            ? Failure(
                  "it differs from the stored version, and their meta does not show which is newer: if this one is, PUT it to the hospital's FHIR interface")
            : Failure("a later version or a deletion has come already");
    IntakeOutcome outdated = explained(Status::outdated, "outdated", why, language);
    outdated.location = name;
    return outdated;
  }
  IntakeOutcome outcome = filing_.write(std::move(version), is_repeat);
  if (row.is_disputed && !is_old && outcome.status != Status::try_again) filing_.set_disputed(name, false);
  return outcome;
}

Version Versions::against_earlier(const IntakeDocument& document, Version version) {
  if (!version.subject->member) return version;
  const Known row = filing_.known(version.name);
  // Live messages count in the order in which they come, since their clocks go back in autumn. Only imported ones have a time,
  // so an import replaces no live one.
  if (filing_.source().is_back_catalogue && document.orders.sent != 0 && (row.state == Known::State::absent || row.stamp.updated != 0))
    version.stamp = {document.orders.sent, row.stamp.version + 1};
  if (version.action == IntakeAction::add || may_have(version.name, version)) return version;
  // The row of a stored original may have the digest of its whole record.
  const bool may_be_same = !derived_text(document.record).empty() && row.is_whole && filing_.can_correct(version.name, *version.subject);
  if (may_be_same && document_digest(filing_.read_whole(version.name)).value_or(Bytes32{}) == version.digest) {
    version.digest = version.essence = row.digest;
  } else if (version.action == IntakeAction::create) {
    version.name = binary_name(hash({version.subject->digest, version.digest}));
  }
  return version;
}

std::vector<IntakeOutcome> Versions::take(std::span<const IntakeDocument> documents, std::span<const Bytes32> digests,
                                          std::span<const Subject> subjects) {
  std::vector<Version> versions;
  std::vector<std::string> names;
  std::vector<Bytes32> messages, keys;
  for (std::size_t i = 0; i < documents.size(); ++i) {
    const IntakeDocument& document = documents[i];
    names.push_back(versions.emplace_back(version_of(document, digests[i], subjects[i])).name);
    keys.push_back(messages.emplace_back(hash({rows_.key_of(document.message), subjects[i].digest, as_bytes(document.key)})));
    for (const SentOrder& one : document.orders.all) keys.push_back(rows_.key_of(one.numbers.front()));
    for (const auto& one : document.orders.reported) keys.push_back(rows_.key_of(one.first));
  }
  rows_.prefetch(std::move(keys));
  filing_.prefetch(names);
  std::vector<IntakeOutcome> outcomes;
  for (std::size_t i = 0; i < documents.size(); ++i) {
    const IntakeDocument& document = documents[i];
    IntakeOutcome& outcome = outcomes.emplace_back(IntakeOutcome{Status::repeat, {}, {}, names[i]});
    if (rows_.get<bool>(messages[i]) && !filing_.is_misfiled(names[i], subjects[i])) continue;
    outcome = take(against_earlier(document, versions[i]));
    if (outcome.status == Status::written || outcome.status == Status::not_member || outcome.status == Status::unresolved)
      outcome = follow_moves(rows_, filing_, document, versions[i], outcome);
    if (outcome.status == Status::written && !document.orders.reported.empty())
      correct_changed_results(rows_, filing_, document.orders, outcome.location, subjects[i]);
    if (!document.message.empty() && outcome.status <= Status::repeat) rows_.put(messages[i], true);
  }
  return outcomes;
}

void Versions::dispute(const std::string& name, const Stamp& stamp) {
  const Known row = filing_.known(name);
  if (row.state == Known::State::current && !is_outdated(row, stamp)) filing_.set_disputed(name, true);
}

}  // namespace caduceus::intake
