#include "host/fhir/bundle_reader.h"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <optional>
#include <ranges>

#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"
#include "host/fhir/labels.h"
#include "host/fhir/preconditions.h"
#include "host/fhir/resource.h"
#include "host/fhir/validate.h"

namespace caduceus::fhir {
namespace {

using nlohmann::json;

constexpr std::array<std::string_view, 3> version_names{"DSTU2", "STU3", "R5"};

void for_each_word(std::string_view words, const auto& take) {
  while (!words.empty()) {
    const std::size_t end = std::min(words.find(' '), words.size());
    if (end > 0) take(words.substr(0, end));
    words.remove_prefix(std::min(end + 1, words.size()));
  }
}

bool has_shape(const json& value, std::string_view shape) {
  if (shape == "text") return value.is_string();
  if (shape == "one") return value.is_object();
  return shape.empty() || value.is_array();
}

// How many of these it has: "comment context interpretation:one", where a member that R4 has too is told by its shape.
std::ptrdiff_t count(const json& resource, std::string_view members) {
  std::ptrdiff_t found = 0;
  for_each_word(members, [&](std::string_view word) {
    const std::size_t colon = std::min(word.find(':'), word.size()), dot = std::min(word.rfind('.', colon), colon);
    const std::string_view shape = word.substr(std::min(colon + 1, word.size()));
    const std::string_view name = dot == colon ? word.substr(0, colon) : word.substr(dot + 1, colon - dot - 1);
    bool has_one = false;
    for_each_at(resource, word.substr(0, dot == colon ? 0 : dot), [&](const json& parent) {
      const auto member = parent.find(name);
      has_one = has_one || (member != parent.end() && has_shape(*member, shape));
    });
    if (has_one) ++found;
  });
  return found;
}

bool has_type(const json& version, std::string_view name) {
  bool is_there = false;
  for_each_word(version.at("types").get_ref<const std::string&>(), [&](std::string_view word) { is_there = is_there || word == name; });
  return is_there;
}

constexpr std::size_t most_members = 1000;

// The value of a member, if there is one.
std::optional<std::string_view> find_member(const std::vector<Member>& members, std::string_view name) {
  const auto found = std::ranges::find(members, name, &Member::name);
  return found == members.end() ? std::nullopt : std::optional(found->value);
}

std::optional<std::string> string_of(std::string_view object, std::string_view name) {
  const auto members = members_named(object, {&name, 1});
  return members ? unquoted_json(find_member(*members, name).value_or("")) : std::nullopt;
}

// R4's uri; an empty one stands for none.
bool is_uri(std::string_view text) {
  return text.size() <= most_string_size && text.find_first_of(" \t\n\v\f\r") == std::string_view::npos;
}

// What a document's bundle says of itself, each member with a comma behind it; nothing when that is no R4.
std::string members_of_document(std::string_view bundle) {
  const auto members = members_of(bundle, most_members);
  std::string kept;
  for (const Member& one : members ? *members : std::vector<Member>()) {
    constexpr std::array<std::string_view, 4> others{"resourceType", "type", "entry", "link"};
    if (std::ranges::find(others, one.name) != others.end()) continue;
    kept.append("\"").append(one.name).append("\":").append(without_white_space(one.value)).append(",");
  }
  return parse_resource(R"({"resourceType":"Bundle",)" + kept + R"("type":"document"})") ? kept : "";
}

void inherit_labels(Part& part, std::string_view wrapper) {
  const std::string labels = with_labels_of(wrapper, part.labels);
  if (labels == part.labels) return;
  part.labels = labels;
  const std::string bundle = with_labels_of(labels, "{" + part.members + R"("resourceType":"Bundle"})");
  part.members = (members_without(bundle, {"resourceType"}) + ",").substr(1);
}

// Says whether a reference leads to a type that FHIR does not have, or to an entry of such a type. `untyped` has those as Patients.
bool is_unreadable(const std::string& reference, const Accepted& from, const References& typed, const References& untyped) {
  if (typed.find(reference, from.full_url)) return false;
  if (untyped.find(reference, from.full_url)) return true;
  const std::string type = reference.substr(0, reference.find_first_of("/?"));
  const bool is_relative = type != reference && !type.empty() && type.find_first_of(":#.") == std::string::npos;
  return is_relative && !is_resource_type(type) && !is_type_elsewhere(type);
}

}  // namespace

bool is_type_elsewhere(std::string_view name) {
  return std::ranges::any_of(other_versions(), [&](const json& version) { return has_type(version, name); });
}

void VersionGuess::add(const json& resource) {
  const auto type = resource.find("resourceType");
  if (type == resource.end() || !type->is_string()) return;
  const auto& name = type->get_ref<const std::string&>();
  for (std::size_t i = 0; i < version_names.size(); ++i) {
    const json& version = other_versions().at(version_names[i]);
    if (has_type(version, name)) ++lead_[i];
    const auto members = version.find(name);
    if (name == "types" || members == version.end()) continue;
    lead_[i] += count(resource, members->at(0).get_ref<const std::string&>());
    lead_[i] -= count(resource, members->at(1).get_ref<const std::string&>());
  }
}

std::string_view VersionGuess::other_than_r4() const {
  const auto most = std::ranges::max_element(lead_);
  return *most > 0 ? version_names[static_cast<std::size_t>(most - lead_.begin())] : std::string_view();
}

std::string name_of(const std::string& type, const std::string& id) {
  std::string name = shown_text(type, 64);
  if (!id.empty()) name.append("/").append(shown_text(id, 64));
  return name;
}

std::string type_of(std::string_view resource) { return string_of(resource, "resourceType").value_or(""); }

Checked<void> BundleReader::take_file(std::string_view text) {
  if (type_of(text) == "Bundle") return take_bundle(text, 0, nullptr);
  return take(text, 0, "", 0);
}

Checked<void> BundleReader::take_all(std::span<const std::string_view> resources) {
  for (std::size_t i = 0; i < resources.size(); ++i) {
    TRY_VOID(take(resources[i], i, "", 0));
    if (progress_) progress_(i + 1, resources.size());
  }
  return {};
}

// Entries of a bundle within another one are told by that one's.
Checked<void> BundleReader::take_bundle(std::string_view text, std::size_t part, const std::size_t* outer_entry) {
  constexpr std::array<std::string_view, 6> wanted{"type", "entry", "link", "total", "timestamp", "meta"};
  TRY(const std::vector<Member> members, members_named(text, wanted));
  const auto entries = elements_of(find_member(members, "entry").value_or("[]"), most_entries);
  if (!entries) return reject(entries.error() == Reject::too_long ? Reject::fhir_resources : entries.error());
  entries_ += entries->size();
  if (entries_ > most_entries) return reject(Reject::fhir_resources);

  const std::string type = unquoted_json(find_member(members, "type").value_or("")).value_or("");
  if (type == "document") {
    const std::string outer = parts_[part].labels;
    part = parts_.size();
    parts_.emplace_back();
    parts_.back().is_document = true;
    parts_.back().members = members_of_document(text);
    parts_.back().timestamp = unquoted_json(find_member(members, "timestamp").value_or("")).value_or("");
    inherit_labels(parts_.back(), outer);
  }
  // Its records stay sensitive when a bundle is split by visit.
  inherit_labels(parts_[part], R"({"meta":)" + std::string(find_member(members, "meta").value_or("{}")) + "}");
  look_for_more_pages(find_member(members, "link").value_or(""), type == "searchset" ? find_member(members, "total").value_or("") : "",
                      entries->size());
  for (std::size_t i = 0; i < entries->size(); ++i) {
    TRY_VOID(take_entry((*entries)[i], outer_entry == nullptr ? i : *outer_entry, part));
    if (progress_ && outer_entry == nullptr) progress_(i + 1, entries->size());
  }
  return {};
}

void BundleReader::look_for_more_pages(std::string_view link, std::string_view total, std::size_t entries) {
  std::size_t all = 0;
  std::from_chars(total.data(), total.data() + total.size(), all);
  bool is_page = all > entries;
  const json links = link.size() <= most_string_size ? parse_json(link) : json();
  for (const json& one : links.is_array() ? links : json::array()) {
    const std::string relation = text_at(one, "/relation");
    is_page = is_page || relation == "next" || relation == "previous" || relation == "prev";
  }
  if (!is_page || !imported_.refusal.empty()) return;
  const Wording page =
      all > entries
          ? "it is one page of a search, with {0} of {1} entries: ask for all in one bundle (_count), or put the entries of all pages into one without its links and total"_t
          : "it is one page of a search, with {0} entries: ask for all in one bundle (_count), or put the entries of all pages into one without its links and total"_t;
  imported_.refusal = Message(page, {std::to_string(entries), std::to_string(all)});
}

Checked<void> BundleReader::take_entry(std::string_view text, std::size_t entry, std::size_t part) {
  constexpr std::array<std::string_view, 5> wanted{"fullUrl", "resource", "search", "request", "response"};
  const auto members = members_named(text, wanted);
  const std::string place = "Bundle.entry[" + std::to_string(entry) + "]";
  if (!members) {
    ++imported_.resources;
    refuse("", entry, "", part, {{"structure", "an entry must be a JSON object"_t, place}});
    return {};
  }
  const auto resource = find_member(*members, "resource");
  const std::string status = string_of(find_member(*members, "response").value_or("{}"), "status").value_or("");
  if (status.starts_with('4') || status.starts_with('5')) {
    warn(entry, "", Message("the server did not give what was asked for here: {0}"_t, {shown_text(status, 64)}));
  }
  // A request with a response has been carried out already.
  const std::string_view request = status.empty() ? find_member(*members, "request").value_or("{}") : "{}";
  if (string_of(request, "method") == "DELETE")
    warn(entry, shown_text(text_member(request, "url"), 130),
         "an import deletes nothing: send this DELETE to the hospital's FHIR interface"_t);
  if (!resource) return {};  // it asks for something, or answers
  if (string_of(find_member(*members, "search").value_or("{}"), "mode") == "outcome") {
    warn(entry, "OperationOutcome", "the server's remarks on the search were not imported"_t);
    return {};
  }
  const auto full_url = unquoted_json(find_member(*members, "fullUrl").value_or(R"("")"));
  if (!full_url || !is_uri(*full_url)) {
    ++imported_.resources;
    refuse(*resource, entry, "", part, {{"value", "its fullUrl is not a URI"_t, place + ".fullUrl"}});
    return {};
  }
  if (has_version_precondition(request)) {
    ++imported_.resources;
    refuse(*resource, entry, *full_url, part, {{"not-supported", unsupported_precondition(), place + ".request"}});
    return {};
  }
  return take(*resource, entry, *full_url, part);
}

Checked<void> BundleReader::take(std::string_view text, std::size_t entry, const std::string& full_url, std::size_t part) {
  if (type_of(text) == "Bundle") {
    const auto taken = take_bundle(text, part, &entry);
    if (taken || taken.error() != Reject::json_structure) return taken;
    ++imported_.resources;
    refuse(text, entry, full_url, part, {{"structure", "the entries of a bundle must be a list"_t, "Bundle.entry"}});
    return {};
  }
  ++imported_.resources;
  Examined examined = examine_resource(text);
  if (examined.resource.is_object()) version_.add(examined.resource);
  if (!examined.is_readable()) {
    refuse(text, entry, full_url, part, std::move(examined.issues));
    return {};
  }
  Accepted accepted{read_resource(examined.resource, text), full_url, entry};
  const std::string name = name_of(accepted.resource.type, accepted.resource.id);
  Part& into = parts_[part];
  if (!into.references.add(accepted, into.accepted.size())) {
    const Message why = "there is another resource with this id or fullUrl before it"_t;
    imported_.refused.push_back({entry, name, {{{"duplicate", why, accepted.resource.type + ".id"}}}});
    return {};
  }
  into.accepted.push_back(std::move(accepted));
  if (!examined.issues.empty()) imported_.warnings.push_back({entry, name, {std::move(examined.issues)}});
  for_each_at(examined.resource, "meta.tag", [&](const json& tag) {
    if (text_at(tag, "/code") == "SUBSETTED")
      warn(entry, name, "the server left out parts of it: ask for it without _summary and _elements"_t);
  });
  return {};
}

void BundleReader::refuse(std::string_view text, std::size_t entry, const std::string& full_url, std::size_t part,
                          std::vector<Issue> issues) {
  Resource resource;
  resource.type = type_of(text);
  resource.id = string_of(text, "id").value_or("");
  imported_.refused.push_back({entry, name_of(resource.type, resource.id), {std::move(issues)}});
  if (is_resource_type(resource.type)) {
    refused_.push_back({{std::move(resource), full_url, entry, true}, part});
  } else {
    resource.type = "Patient";
    parts_[part].untyped.add({std::move(resource), full_url, entry, true}, 0);
  }
}

// Such a resource would count as nobody's, and so go to the file's patient.
void BundleReader::refuse_those_of_unreadable_patients(Part& part) {
  for (Accepted& one : part.accepted) {
    const auto link = std::ranges::find_if(one.resource.patients, [&](const PatientLink& to) {
      return to.is_about && is_unreadable(to.reference, one, part.references, part.untyped);
    });
    if (link == one.resource.patients.end() || one.resource.type == "Patient") continue;
    const Message why("its patient could not be read: correct the reference {0}, or the entry that it names"_t,
                      {shown_text(link->reference, 100)});
    imported_.refused.push_back({one.entry, name_of(one.resource.type, one.resource.id), {{{"invalid", why, one.resource.type}}}});
    one.is_refused = true;
    one.resource.patients.clear();
  }
}

void BundleReader::warn(std::size_t entry, std::string resource, Message what) {
  imported_.warnings.push_back({entry, std::move(resource), {{{"incomplete", std::move(what), "", true}}}});
}

// What was refused is known to references only where nothing that was accepted has its name.
ReadBundle BundleReader::finish() && {
  for (auto& [accepted, part] : refused_) {
    Part& of = parts_[part];
    if (of.references.add(accepted, of.accepted.size())) of.accepted.push_back(std::move(accepted));
  }
  for (Part& part : parts_) refuse_those_of_unreadable_patients(part);
  return {std::move(imported_), std::move(parts_), version_.other_than_r4()};
}

}  // namespace caduceus::fhir
