#include "client/import/resource_outline.h"

#include <algorithm>

#include "core/base/bounded_json.h"
#include "host/fhir/json_edit.h"

namespace caduceus::importing {
namespace {

using nlohmann::json;

std::string string_member(const json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

std::string token_of(const json& identifier) {
  const std::string value = string_member(identifier, "value");
  return value.empty() ? "" : string_member(identifier, "system") + "|" + value;
}

}  // namespace

Outline::Outline(std::string_view text)
    : members_(fhir::members_of(text, 1000).value_or(std::vector<fhir::Member>())), type_(this->text("resourceType")) {}

void Outline::for_each(std::string_view path, const std::function<void(const json&)>& take) const {
  const std::size_t dot = path.find('.');
  const auto member = std::ranges::find(members_, path.substr(0, dot), &fhir::Member::name);
  if (member != members_.end())
    fhir::for_each_at(parse_json(member->value), dot == std::string_view::npos ? "" : path.substr(dot + 1), take);
}

std::string Outline::text(std::string_view path) const {
  std::string first;
  for_each(path, [&](const json& value) {
    if (first.empty() && value.is_string()) first = value.get<std::string>();
  });
  return first;
}

std::vector<fhir::PatientLink> Outline::patient_links() const {
  std::vector<fhir::PatientLink> links;
  const auto add = [&](const std::string& path, bool is_about) {
    for_each(path, [&](const json& reference) {
      fhir::PatientLink link{string_member(reference, "reference"), {}, is_about};
      fhir::for_each_at(reference, "identifier", [&](const json& identifier) { link.identifier = token_of(identifier); });
      if (!link.reference.empty() || !link.identifier.empty()) links.push_back(std::move(link));
    });
  };
  const fhir::PatientPaths& paths = fhir::patient_paths(type_);
  for (const std::string& path : paths.about) add(path, true);
  for (const std::string& path : paths.beside) add(path, false);
  return links;
}

std::string Outline::encounter() const {
  for (const char* const path : {"encounter.reference", "context.reference", "context.encounter.reference", "item.encounter.reference"}) {
    if (std::string reference = text(path); !reference.empty()) return reference;
  }
  return {};
}

std::vector<std::string> Outline::conditional_names() const {
  std::vector<std::string> names;
  for_each("identifier", [&](const json& identifier) { names.push_back(type_ + "?identifier=" + token_of(identifier)); });
  return names;
}

std::vector<std::string> references_in(std::string_view resource) {
  std::vector<std::string> references;
  std::string_view previous;
  for (std::size_t at = resource.find('"'); at < resource.size();) {
    const std::size_t end = std::min(fhir::end_of_scalar(resource, at), resource.size());
    const std::string_view string = resource.substr(at, end - at);
    const bool is_attachment = previous == R"("url")" && (string.starts_with("\"urn:") || string.find("Binary") != std::string_view::npos);
    if (previous == R"("reference")" || is_attachment) {
      if (auto reference = fhir::unquoted_json(string)) references.push_back(*std::move(reference));
    }
    previous = string;
    at = resource.find('"', end);
  }
  return references;
}

}  // namespace caduceus::importing
