// valijson needs exceptions, which the module lacks. This evaluates the few keywords that tools/fhir_schema.mjs writes.
#include "browser/fhir_definitions.h"

#include "browser/worker.h"
#include "core/base/bounded_json.h"
#include "host/fhir/json_text.h"
#include "host/fhir/validate.h"

namespace caduceus {
namespace {

using nlohmann::json;

json r4_definitions;

// Returns null if there is no such member.
const json& member_of(const json& object, const std::string& name) {
  static const json none;
  const auto found = object.find(name);
  return found == object.end() ? none : *found;
}

const std::string& string_in(const json& value) { return value.get_ref<const std::string&>(); }

bool conforms(const json& value, const json& schema);

bool is_valid_resource(const json& value) {
  const json& type = member_of(value, "resourceType");
  if (!type.is_string()) return false;
  const json& schema = member_of(member_of(member_of(r4_definitions, "schema"), "properties"), string_in(type));
  return !schema.is_null() && conforms(value, schema);
}

bool object_conforms(const json& value, const json& schema) {
  const json& properties = member_of(schema, "properties");
  if (properties.is_null()) return is_valid_resource(value);  // a resource within a resource
  for (auto at = value.begin(); at != value.end(); ++at) {
    const json& property = member_of(properties, at.key());
    if (property.is_null() || !conforms(*at, property)) return false;
  }
  return std::ranges::all_of(member_of(schema, "required"), [&](const json& name) { return value.contains(string_in(name)); });
}

bool string_conforms(const std::string& text, const json& schema) {
  const json& lexical = member_of(schema, "lexical");
  if (lexical.is_null()) return !text.empty() || member_of(schema, "minLength").is_null();
  const std::string pattern = string_in(lexical).substr(string_in(lexical).find(' ') + 1);
  return text.size() <= fhir::most_string_size && worker::matches(pattern.data(), pattern.size(), text.data(), text.size());
}

bool conforms(const json& value, const json& schema) {
  if (const json& reference = member_of(schema, "$ref"); !reference.is_null()) {
    const std::string name = string_in(reference).substr(string_in(reference).rfind('/') + 1);
    return conforms(value, member_of(member_of(member_of(r4_definitions, "schema"), "definitions"), name));
  }
  // A keyword has one value or a list of them, and both can be iterated.
  const auto allows = [&](const char* keyword, const auto& fits) {
    const json& choices = member_of(schema, keyword);
    return choices.is_null() || std::ranges::any_of(choices, fits);
  };
  const auto is_value = [&](const json& choice) { return choice == value; };
  const auto is_type = [&](const json& type) {
    return string_in(type) == value.type_name() || (string_in(type) == "integer" && value.is_number_integer());
  };
  if (!allows("type", is_type) || !allows("enum", is_value) || !allows("const", is_value)) return false;
  if (value.is_object()) return object_conforms(value, schema);
  if (value.is_string()) return string_conforms(string_in(value), schema);
  if (value.is_array()) return std::ranges::all_of(value, [&](const json& item) { return conforms(item, member_of(schema, "items")); });
  return !value.is_number() || (allows("minimum", [&](const json& least) { return value.get<double>() >= least.get<double>(); }) &&
                                allows("maximum", [&](const json& most) { return value.get<double>() <= most.get<double>(); }));
}

}  // namespace

void browser::take_fhir_definitions(ByteView text) { r4_definitions = parse_json(as_text(text)); }

json fhir::definition_tables() {
  CHECK(r4_definitions.is_object());
  return member_of(r4_definitions, "tables");
}

// The summary asks only whether a resource is valid, so the outcome names no issues.
tl::expected<json, fhir::OperationOutcome> fhir::parse_resource(std::string_view text) {
  const std::size_t values = count_values(text);
  json resource = values <= most_resource_values ? parse_json(text) : json();
  // The parser keeps only one of two members with the same name.
  if (is_valid_resource(resource) && count_values(resource.dump()) == values) return resource;
  return tl::unexpected(OperationOutcome{});
}

}  // namespace caduceus
