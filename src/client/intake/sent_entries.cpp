#include "client/intake/sent_entries.h"

#include <charconv>

#include "core/base/shown_text.h"
#include "host/fhir/bundle_reader.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"
#include "host/fhir/labels.h"
#include "host/fhir/preconditions.h"
#include "host/fhir/validate.h"
#include "host/formats/common/strict_reading.h"
#include "host/formats/common/text_decoding.h"
#include "host/formats/payloads.h"

namespace caduceus {
namespace intake {
namespace {

using Action = IntakeEntry::Action;

bool has_own_address(const fhir::Accepted& one) {
  return one.full_url.starts_with("http") && one.full_url.ends_with("/" + name_of(one.resource));
}

Result<void> read_target(const std::string& target, SentEntry& entry) {
  fhir::Resource& resource = entry.sent.resource;
  const std::size_t end = std::min(target.size(), target.find_first_of("/?"));
  const std::string type = target.substr(0, end), rest = target.substr(end);
  if (entry.action == Action::remove) resource.type = type;
  if (!fhir::is_resource_type(resource.type)) return failure("this is no resource of FHIR R4: check its resourceType and its URL"_t);
  if (!target.empty() && type != resource.type) return failure("a {0} was sent to {1}"_t, {resource.type, shown_text(type, 80)});
  if (rest.starts_with('/') || rest.starts_with("?_id=")) {
    const std::string id = rest.substr(rest.find_first_of("/=") + 1);
    if (!resource.id.empty() && resource.id != id) return failure("the resource's id differs from the id in its URL"_t);
    resource.id = id;
    entry.has_trusted_id = true;
  } else if (!rest.empty() || entry.action == Action::remove) {
    entry.condition = alias_in(target);
    if (entry.condition.empty()) return failure("name the resource as TYPE/ID, or by one condition: TYPE?identifier=SYSTEM|VALUE"_t);
  }
  if ((entry.has_trusted_id || !resource.id.empty()) && !is_resource_id(resource.id))
    return failure("an id has 1 to 256 letters, digits, hyphens, underscores or dots"_t);
  const bool is_trusted = entry.action == Action::write || has_own_address(entry.sent) || entry.has_unique_id();
  entry.has_trusted_id = entry.has_trusted_id || (is_trusted && !resource.id.empty());
  return {};
}

void read_labels(std::string_view json, SentEntry& entry) {
  const auto meta = clinical::Value::parse(fhir::member_json(json, "meta"));
  entry.stamp.updated = static_cast<std::uint64_t>(std::max<clinical::Seconds>(0, fhir::seconds_of(meta["lastUpdated"].raw()).value_or(0)));
  const std::string& version = meta["versionId"].raw();
  const char* const end = version.data() + version.size();
  if (std::from_chars(version.data(), end, entry.stamp.version).ptr != end) entry.stamp.version = 0;
  const auto add = [&](std::string alias) {
    const bool has_room = entry.aliases.size() < Known::most_aliases;
    if (has_room && !alias.empty() && std::ranges::count(entry.aliases, alias) == 0) entry.aliases.push_back(std::move(alias));
  };
  add(entry.condition);
  const std::string& type = entry.resource().type;
  if (has_own_address(entry.sent) && (type == "Patient" || is_shared(entry.resource()))) add(entry.sent.full_url);
  for (const std::string_view member : {"masterIdentifier", "identifier"}) {
    const auto identifiers = clinical::Value::parse(fhir::member_json(json, member));
    for (const clinical::Value& one : identifiers.list()) {
      if (!one["value"].raw().empty()) add((type + "?").append(one["system"].raw()).append("|").append(one["value"].raw()));
    }
  }
}

Failure failure_of(const fhir::Issue& issue) {
  return issue.diagnostics.message.starts_with(issue.expression) ? Failure("{0}", {issue.diagnostics.message})
                                                                 : Failure("{0}: {1}"_t, {issue.expression, issue.diagnostics.message});
}

Result<void> read_document_bundle(const std::string& json, SentEntry& entry) {
  if (fhir::text_member(json, "type") != "document") return failure("a bundle within a bundle must be a document: send it by itself"_t);
  TRY_VOID(formats::check_whole_file(json));
  auto imported = fhir::import_bundle(as_bytes(json));
  if (!imported) return tl::unexpected(Failure::of(imported.error()));
  if (!imported->refused.empty()) return tl::unexpected(failure_of(imported->refused.front().outcome.issues.front()));
  if (!imported->refusal.empty()) return tl::unexpected(Failure("{0}", {imported->refusal.message}));
  if (imported->records.size() != 1) return tl::unexpected(Failure::of(Reject::fhir_resource));
  entry.whole = std::move(imported->records.front());
  entry.sent.resource.text = as_text(std::get<Bytes>(entry.whole->content));
  for (clinical::Person& one : subjects_of(clinical::Resources(entry.resource().text))) entry.people.push_back({std::move(one)});
  entry.has_subject = true;
  return {};
}

void read_people(const nlohmann::json& json, SentEntry& entry) {
  fhir::Resource& resource = entry.sent.resource;
  entry.has_subject = json.contains("subject") || json.contains("patient");
  if (resource.type == "Patient") {
    entry.people.push_back({clinical::person_of(clinical::Value::parse(resource.text)), resource.text});
    resource.patients.clear();
  }
  if (const std::string whose = fhir::text_at(json, "/securityContext/reference"); !whose.empty())
    resource.patients.push_back({whose, {}, true});
  if (!json.contains("contained")) return;
  const auto contained = clinical::Value::parse(fhir::member_json(resource.text, "contained"));
  for (const clinical::Value& one : contained.list()) {
    const auto is_subject = [&](const fhir::PatientLink& link) { return link.is_about && link.reference == "#" + one["id"].raw(); };
    if (one["resourceType"].raw() != "Patient" || std::ranges::none_of(resource.patients, is_subject)) continue;
    entry.people.push_back({clinical::person_of(one)});
    entry.people.back().person.id.clear();
  }
}

Result<void> read_entry(const IntakeEntry& given, SentEntry& entry, fhir::VersionGuess& version, formats::Expansion& expansion) {
  if (given.action == Action::unsupported) {
    return failure("this address only takes POST, PUT and DELETE. Reading needs the patient's consent: use a doctor's FHIR API"_t);
  }
  fhir::Resource& resource = entry.sent.resource;
  if (given.action == Action::remove) return read_target(given.target, entry);
  resource.type = fhir::type_of(given.resource);
  resource.id = fhir::text_member(given.resource, "id");
  if (given.action == Action::unsupported_precondition) return tl::unexpected(fhir::unsupported_precondition());
  TRY_VOID(read_target(given.target, entry));
  if (given.action == Action::unresolvable) return tl::unexpected(unresolvable_reference());
  if (resource.type == "Bundle") {
    TRY_VOID(read_document_bundle(given.resource, entry));
  } else {
    const fhir::Examined examined = fhir::examine_resource(given.resource);
    if (examined.resource.is_object()) version.add(examined.resource);
    if (!examined.is_readable()) return tl::unexpected(failure_of(examined.issues.front()));
    TRY_VOID(formats::check_labels(given.resource));
    if (!examined.issues.empty()) entry.flaw = failure_of(examined.issues.front()).message;
    const std::string id = resource.id;
    resource = fhir::read_resource(examined.resource, given.resource);
    resource.id = id;
    resource.text = formats::with_charsets(resource.text, expansion);
    read_people(examined.resource, entry);
  }
  TRY(entry.enclosed, entry.whole ? formats::unwrap(*entry.whole, expansion) : formats::enclosed_in(resource.text, expansion));
  read_labels(given.resource, entry);
  return {};
}

std::string refusal_code(Action action, const Failure& why) {
  if (action == Action::unsupported_precondition) return fhir::precondition_reason;
  if (formats::is_undecodable(why)) return "charset";
  if (action == Action::unresolvable) return "reference_ambiguous";
  return action == Action::unsupported ? "write_only" : formats::is_about_another(why) ? "patient_other" : "invalid";
}

IntakeEntry entry_in_bundle(std::string_view json, const std::string& labels) {
  const std::string_view request = fhir::member_json(json, "request");
  const std::string method = fhir::text_member(request, "method"), unless = fhir::text_member(request, "ifNoneExist");
  IntakeEntry entry{std::string(fhir::member_json(json, "resource")), fhir::text_member(json, "fullUrl"), Action::create};
  // A label on a shared resource would reach other patients' records.
  const bool is_personal = !may_name_shared(fhir::type_of(entry.resource)) || !fhir::member_json(entry.resource, "patient").empty();
  if (is_personal && !entry.resource.empty()) entry.resource = fhir::with_labels_of(labels, entry.resource);
  const bool changes = method == "PUT" || method == "DELETE";
  if (fhir::has_version_precondition(request) || (changes && !unless.empty())) {
    entry.action = Action::unsupported_precondition;
  } else if (changes) {
    entry.action = method == "PUT" ? Action::write : Action::remove;
    entry.target = fhir::text_member(request, "url");
    // An absolute URL counts from its type on.
    const std::size_t query = entry.target.find('?');
    std::size_t slash = entry.target.rfind('/', query);
    if (query == std::string::npos && slash != std::string::npos && slash > 0) slash = entry.target.rfind('/', slash - 1);
    entry.target.erase(0, slash + 1);
  } else if (!method.empty() && method != "POST") {
    entry.action = Action::unsupported;
  } else if (!unless.empty()) {
    entry.action = Action::create_if_absent;
    entry.target = fhir::type_of(entry.resource) + "?" + unless.substr(unless.find('?') + 1);
  }
  return entry;
}

// A resource without an id may have it under a misspelt key.
bool has_unread_id(const std::string& json, const std::string& type) {
  if (!clinical::is_among(fhir::member_json(json, "id"), {"", "null", R"("")"})) return true;
  return std::ranges::any_of(fhir::examine_resource(json).issues,
                             [&](const fhir::Issue& one) { return one.code == "structure" && one.expression == type; });
}

void mark_unresolvable(std::vector<IntakeEntry>& all) {
  UnreadNames unread;
  std::vector<fhir::Accepted> named;
  std::set<std::string> untyped;  // by fullUrl
  for (const IntakeEntry& one : all) {
    if (!one.full_url.empty() && !one.resource.empty() && !fhir::is_resource_type(fhir::type_of(one.resource)))
      untyped.insert(one.full_url);
    if (auto name = unread.add(one)) named.push_back(*std::move(name));
  }
  if (unread.empty()) return;
  fhir::References inside;
  for (const fhir::Accepted& one : named) inside.add(one, 0);
  for (IntakeEntry& one : all) {
    if (one.action >= Action::unsupported || one.resource.empty() || fhir::type_of(one.resource) == "Bundle") continue;
    std::ignore = fhir::with_references(fhir::without_white_space(one.resource), [&](const std::string& reference, bool is_url) {
      const bool is_doubtful = untyped.contains(reference) || (!is_url && unread.may_have(reference));
      if (is_doubtful && !inside.find(reference, one.full_url)) one.action = Action::unresolvable;
      return std::optional<std::string>();
    });
  }
}

}  // namespace

Failure unresolvable_reference() {
  return Failure("it may refer to an entry whose resourceType or id cannot be read: correct that entry, and send both again"_t);
}

std::optional<fhir::Accepted> UnreadNames::add(const IntakeEntry& given) {
  if (given.action == Action::remove || given.action == Action::unsupported) return std::nullopt;
  SentEntry entry{given.action};
  entry.sent.full_url = given.full_url;
  fhir::Resource& resource = entry.sent.resource;
  resource.type = fhir::type_of(given.resource);
  const bool has_type = fhir::is_resource_type(resource.type);
  if (has_type && resource.type != "Patient" && !may_name_shared(resource.type)) return std::nullopt;
  resource.id = fhir::text_member(given.resource, "id");
  if (read_target(given.target, entry) && (!resource.id.empty() || !has_unread_id(given.resource, resource.type))) return entry.sent;
  types_.insert(has_type ? resource.type : "");
  return std::nullopt;
}

bool UnreadNames::may_have(std::string_view reference) const {
  reference = reference.substr(0, reference.find("/_history/"));
  if (empty() || reference.find('?') != std::string_view::npos || reference.find('/') == std::string_view::npos) return false;
  reference = reference.substr(0, reference.rfind('/'));
  const std::string type(reference.substr(reference.rfind('/') + 1));
  return (type == "Patient" || may_name_shared(type)) && (types_.contains("") || types_.contains(type));
}

bool is_resource_id(std::string_view id) {
  constexpr std::size_t longest = 256;  // R4 allows 64, which large EHRs exceed
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._";
  return !id.empty() && id.size() <= longest && id.find_first_not_of(allowed) == std::string_view::npos;
}

std::string alias_in(const std::string& reference) {
  const std::size_t query = reference.find('?');
  if (query == std::string::npos) return reference.starts_with("http") ? reference : "";
  const std::string lower = clinical::lower_case(reference);
  const bool has_system = lower.find('|') != std::string::npos || lower.find("%7c") != std::string::npos;
  const auto asked = clinical::person_behind("Patient" + reference.substr(query), {}).identifiers;
  if (!has_system || reference.find_first_of("&,") != std::string::npos || asked.empty() || asked.front().value.empty()) return {};
  return reference.substr(0, query + 1) + asked.front().system + "|" + asked.front().value;
}

SentEntries::SentEntries(std::span<const IntakeEntry> entries, Language language, const std::string& charset) : all(entries.size()) {
  fhir::VersionGuess version;
  formats::Expansion expansion({charset});
  for (std::size_t i = 0; i < all.size(); ++i) {
    SentEntry& entry = all[i];
    entry.action = entries[i].action;
    entry.sent.full_url = entries[i].full_url;
    if (const auto read = read_entry(entries[i], entry, version, expansion); !read) {
      entry.refusal = explained(Status::refused, refusal_code(entry.action, read.error()), read.error(), language);
      if (may_name_shared(entry.resource().type)) read_labels(entries[i].resource, entry);  // so that conditional references find it
    } else if (entry.is_written() && entry.resource().type == "Patient" && !entry.resource().id.empty()) {
      entry.people.front().person.id = entry.resource().id;
      entry.people.front().has_lasting_id = entry.has_trusted_id || all.size() == 1;
    }
    if (entry.action == Action::remove) continue;
    for (const std::string& alias : entry.aliases) by_alias.emplace(alias, i);
    if (references.add(entry.sent, i)) continue;
    // References lead to the first entry of a name, so that one is about the people of all.
    const auto first = references.find(entry.sent.full_url).value_or(references.find(name_of(entry.resource())).value_or(i));
    const bool is_other = entry.resource().type == "Patient" && entry.resource().text != all[first].resource().text;
    if (is_other) std::ranges::copy(entry.people, std::back_inserter(all[first].people));
    references.add({{}, entry.sent.full_url, i}, i);
  }
  const std::string other(version.other_than_r4());
  for (SentEntry& entry : all) {
    if (const Failure doubt = references.doubt_about(entry.sent); !doubt.empty() && !entry.refusal)
      entry.refusal = explained(Status::refused, "reference_ambiguous", doubt, language);
    if (other.empty() || entry.flaw.empty()) continue;
    entry.refusal = explained(Status::refused, "invalid", Failure("this is FHIR {0}: send FHIR R4 ({1})"_t, {other, entry.flaw}), language);
  }
}

std::optional<std::size_t> SentEntries::find(const std::string& reference, const SentEntry& from) const {
  if (reference.find('?') == std::string::npos) return references.find(reference, from.sent.full_url);
  const auto [first, last] = by_alias.equal_range(alias_in(reference));
  return first != last && std::next(first) == last ? std::optional(first->second) : std::nullopt;
}

}  // namespace intake

Result<std::vector<IntakeEntry>> intake_entries(std::string_view json) {
  TRY(const auto resources, formats::read_strictly(json));
  std::vector<IntakeEntry> all;
  for (const auto& [one, entries] : resources) {
    const bool is_bundle = fhir::type_of(one) == "Bundle";
    if (!is_bundle || fhir::text_member(one, "type") == "document") {
      all.push_back({std::string(one), {}, is_bundle ? IntakeEntry::Action::create : IntakeEntry::Action::write});
      continue;
    }
    const std::string labels = fhir::wrapper_labels(one);
    for (const std::string_view entry : entries) all.push_back(intake::entry_in_bundle(entry, labels));
  }
  intake::mark_unresolvable(all);
  return all;
}

}  // namespace caduceus
