#include "host/formats/common/strict_reading.h"

#include <algorithm>
#include <map>
#include <optional>
#include <span>

#include "core/base/shown_text.h"
#include "core/clinical/text/format.h"
#include "host/fhir/bundle_reader.h"
#include "host/fhir/json_edit.h"
#include "host/fhir/json_text.h"
#include "host/formats/common/json_syntax.h"
#include "host/formats/common/text_decoding.h"

namespace caduceus::formats {
namespace {

using WordsByName = std::map<std::string_view, std::vector<std::string_view>>;

const WordsByName& envelope_members() {
  static const WordsByName all{
      {"Bundle",
       {"resourceType", "id", "meta", "implicitRules", "language", "identifier", "type", "timestamp", "total", "link", "entry",
        "signature"}},
      {"Binary", {"resourceType", "id", "meta", "implicitRules", "language", "contentType", "securityContext", "data"}},
      {"entry", {"id", "extension", "modifierExtension", "link", "fullUrl", "resource", "search", "request", "response"}},
      {"request", {"id", "extension", "modifierExtension", "method", "url", "ifNoneMatch", "ifModifiedSince", "ifMatch", "ifNoneExist"}},
      {"meta", {"id", "extension", "versionId", "lastUpdated", "source", "profile", "security", "tag"}},
      {"label", {"id", "extension", "system", "version", "code", "display", "userSelected", "coding", "text"}},
      {"securityContext", {"id", "extension", "reference", "type", "identifier", "display"}}};
  return all;
}

const WordsByName& envelope_codes() {
  static const WordsByName all{
      {"type",
       {"document", "message", "transaction", "transaction-response", "batch", "batch-response", "history", "searchset", "collection"}},
      {"method", {"GET", "HEAD", "POST", "PUT", "DELETE", "PATCH"}}};
  return all;
}

// Returns the characters with which a member's value may begin, if anything depends on it. Serialisers write null for what is absent.
std::string_view value_openings(std::string_view name) {
  if (name == "entry") return "[";
  if (clinical::is_among(name, {"meta", "resource", "request", "securityContext"})) return "{n";
  return clinical::is_among(name, {"type", "fullUrl", "method", "url", "ifNoneExist", "contentType", "data", "reference", "code"}) ? "\"n"
                                                                                                                                   : "";
}

tl::unexpected<Failure> wrong_type_at(const std::string& place, std::string_view value) {
  const char* const kind = value.starts_with('{') ? "{…}" : value.starts_with('[') ? "[…]" : value.starts_with('"') ? "\"…\"" : nullptr;
  return failure("{0}: {1} is of a type that R4 does not have here"_t, {place, kind != nullptr ? kind : shown_text(value, 20)});
}

Result<void> check_envelope(std::string_view object, std::string_view part, const std::string& place);

// Takes all that clinical::security_labels() understands: codes, Codings and CodeableConcepts, with or without their list.
Result<void> check_label_list(std::string_view list, const std::string& place) {
  for (const std::string_view one : fhir::elements_of(list, SIZE_MAX).value_or(std::vector{list})) {
    if (one != "null" && !one.starts_with('"')) TRY_VOID(check_envelope(one, "label", place));
  }
  return {};
}

Result<void> check_envelope_value(const fhir::Member& member, std::string_view part, const std::string& place) {
  const std::string_view openings = value_openings(member.name);
  if (!openings.empty() && openings.find(member.value.front()) == std::string_view::npos) return wrong_type_at(place, member.value);
  if (member.name == "security" || member.name == "coding") return check_label_list(member.value, place);
  const auto codes = part == "securityContext" ? envelope_codes().end() : envelope_codes().find(member.name);
  const auto code = codes == envelope_codes().end() ? std::nullopt : fhir::unquoted_json(member.value);
  if (code && std::ranges::count(codes->second, *code) == 0)
    return failure("{0}: {1} is not among the values that R4 has here"_t, {place, shown_text(member.value, 64)});
  return {};
}

Result<void> check_envelope(std::string_view object, std::string_view part, const std::string& place) {
  constexpr std::size_t most_members = 1000;
  if (!object.starts_with('{')) return wrong_type_at(place, object);
  const auto members = fhir::members_of(object, most_members);
  if (!members) return failure("{0}: {1}"_t, {place, Failure::of(members.error())});
  for (const fhir::Member& one : *members) {
    const std::string name = shown_text(one.name, 64);
    // "_type" has the extensions of "type".
    const bool is_extension = one.name.starts_with('_') && one.name != "_entry" && one.name != "_resource";
    if (std::ranges::count(envelope_members().at(part), one.name.substr(is_extension ? 1 : 0)) == 0)
      return failure("{0}: R4 has no '{1}' here"_t, {place, name});
    if (std::ranges::count(*members, one.name, &fhir::Member::name) > 1)
      return failure("{0}: {1}"_t, {place, Failure("an object with two members '{0}'"_t, {name})});
    const std::string inner = clinical::joined({place, name}, ".");
    TRY_VOID(check_envelope_value(one, part, inner));
    if (one.value.starts_with('{') && envelope_members().contains(one.name)) TRY_VOID(check_envelope(one.value, one.name, inner));
  }
  if (part == "request" && !members->empty() && fhir::text_member(object, "method").empty())
    return failure("{0}: '{1}' is missing"_t, {place, "method"});
  return {};
}

Result<std::vector<std::string_view>> checked_entries(std::string_view bundle, const std::string& place) {
  TRY_VOID(check_envelope(bundle, "Bundle", place));
  const std::string_view list = fhir::member_json(bundle, "entry");
  auto entries = fhir::elements_of(list.empty() ? "[]" : list, fhir::most_entries);
  if (!entries) return failure(Failure::of(entries.error() == Reject::too_long ? Reject::fhir_resources : entries.error()));
  for (std::size_t i = 0; i < entries->size(); ++i) {
    const std::string inner = place + ".entry[" + std::to_string(i) + "]";
    TRY_VOID(check_envelope((*entries)[i], "entry", inner));
    const std::string_view resource = fhir::member_json((*entries)[i], "resource");
    if (fhir::type_of(resource) == "Bundle") TRY_VOID(checked_entries(resource, inner + ".resource"));
  }
  return *std::move(entries);
}

// Returns where an object touches a resource of the same list without being one, or is a bundle in all but its resourceType.
std::optional<std::size_t> untyped_object_in(std::string_view text, std::span<const std::string_view> resources) {
  constexpr std::string_view between = " \t\r\n,";
  if (resources.front().data() > &text[text.find('{')] && fhir::member_json(text, "entry").starts_with('[')) return 0;
  std::size_t end = 0;
  for (std::size_t i = 0; i <= resources.size(); ++i) {
    const std::size_t next = i < resources.size() ? static_cast<std::size_t>(resources[i].data() - text.data()) : text.size();
    const std::string_view gap = text.substr(end, next - end);
    if (const std::size_t first = gap.find_first_not_of(between), last = gap.find_last_not_of(between); first != std::string_view::npos) {
      if (i > 0 && gap[first] == '{') return end + first;
      if (i < resources.size() && gap[last] == '}') return end + last;
    }
    if (i < resources.size()) end = next + resources[i].size();
  }
  return std::nullopt;
}

}  // namespace

Result<std::vector<SentResource>> read_strictly(std::string_view text) {
  if (text.starts_with("\xef\xbb\xbf")) text.remove_prefix(3);
  const auto resources = fhir::resources_in(text, fhir::most_entries);
  if (!resources || resources->empty()) return failure(Failure::of(resources ? Reject::fhir_resource : resources.error()));
  if (const auto at = untyped_object_in(text, *resources))
    return failure("the object at line {0} has no resourceType: correct it, or export the file again"_t, {line_at(text, *at)});
  std::vector<SentResource> all;
  for (const std::string_view one : *resources) {
    SentResource& resource = all.emplace_back(SentResource{one});
    // A resource has no type here if its own members are broken.
    if (!clinical::is_among(fhir::type_of(one), {"Bundle", ""})) continue;
    TRY_VOID(check_fhir_syntax(one));
    TRY(resource.entries, checked_entries(one, "Bundle"));
  }
  return all;
}

Result<void> check_labels(std::string_view resource) {
  const auto members = [](std::string_view object) { return fhir::members_of(object, SIZE_MAX).value_or(std::vector<fhir::Member>()); };
  for (const bool is_meta : {false, true}) {
    for (const fhir::Member& one : members(is_meta ? fhir::member_json(resource, "meta") : resource)) {
      const std::string name = shown_text(one.name, 64);
      // Servers add members of their own to meta, but those have no codes.
      const bool may_be_labels =
          clinical::lower_case(name).starts_with("secur") || (is_meta && one.value.find(R"("code")") != std::string_view::npos);
      if (!may_be_labels || clinical::is_among(name, {"securityContext", "tag", "extension"}) || name.starts_with('_')) continue;
      const std::string place = shown_text(fhir::type_of(resource), 64) + (is_meta ? ".meta" : "");
      if (name != "security" && name != "securityLabel") return failure("{0}: R4 has no '{1}' here"_t, {place, name});
      TRY_VOID(check_label_list(one.value, clinical::joined({place, name}, ".")));
    }
  }
  return {};
}

Result<void> check_whole_file(std::string_view text) {
  TRY(const auto resources, read_strictly(text));
  for (const SentResource& one : resources) {
    if (one.entries.empty()) TRY_VOID(check_labels(one.text));
    for (const std::string_view entry : one.entries) TRY_VOID(check_labels(fhir::member_json(entry, "resource")));
  }
  return {};
}

Result<void> check_binary(std::string_view binary) {
  TRY_VOID(check_fhir_syntax(binary));
  return check_envelope(binary.substr(std::min(binary.size(), binary.find('{'))), "Binary", "Binary");
}

}  // namespace caduceus::formats
