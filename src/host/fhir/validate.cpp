#include "host/fhir/validate.h"

#include <algorithm>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <regex>
#include <set>

#define VALIJSON_USE_EXCEPTIONS 1
#include <valijson/adapters/nlohmann_json_adapter.hpp>
#include <valijson/constraint_builder.hpp>
#include <valijson/schema.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validator.hpp>

#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "host/fhir/json_text.h"
#include "host/fhir/resource.h"

// schema.S
extern "C" const char caduceus_fhir_schema[], caduceus_fhir_schema_end[], caduceus_fhir_tables[], caduceus_fhir_tables_end[];

namespace caduceus::fhir {
namespace {

using nlohmann::json;
using Adapter = valijson::adapters::NlohmannJsonAdapter;

constexpr std::size_t most_issues = 20;
constexpr std::string_view not_lexical = "not a valid ";

// Matches a whole text. The usual engine is many times as quick, but it recurses for each character, and a string of 100 KB overflows
// the stack. The other one takes time in proportion to the text.
class LexicalForm {
 public:
  explicit LexicalForm(const std::string& pattern)
      : for_short_(pattern), for_long_(pattern, std::regex::ECMAScript | std::regex_constants::__polynomial) {}

  [[nodiscard]] bool matches(const std::string& text) const {
    constexpr std::size_t longest_short = 128;
    return std::regex_match(text, text.size() <= longest_short ? for_short_ : for_long_);
  }

 private:
  std::regex for_short_, for_long_;
};

// How a primitive type is written: tools/fhir_schema.mjs.
class Lexical final : public valijson::constraints::PolyConstraint {
 public:
  Lexical(std::string type, std::shared_ptr<const LexicalForm> form) : type_(std::move(type)), form_(std::move(form)) {}

  bool validate(const valijson::adapters::Adapter& target, const std::vector<std::string>& context,
                valijson::ValidationResults* results) const override {
    if (!target.isString()) return true;
    const std::string text = target.asString();
    if (text.size() <= most_string_size && form_->matches(text)) return true;
    if (results != nullptr) results->pushError(context, std::string(not_lexical) + type_);
    return false;
  }

 private:
  // NOLINTNEXTLINE(cppcoreguidelines-owning-memory): valijson owns the place
  Constraint* cloneInto(void* place) const override { return new (place) Lexical(*this); }
  [[nodiscard]] std::size_t sizeOf() const override { return sizeof *this; }

  std::string type_;
  std::shared_ptr<const LexicalForm> form_;
};

class LexicalBuilder final : public valijson::ConstraintBuilder {
 public:
  valijson::constraints::Constraint* make(const valijson::adapters::Adapter& value) const override {
    const std::string text = value.asString();
    const std::size_t space = text.find(' ');
    auto& form = forms_[text];
    if (!form) form = std::make_shared<const LexicalForm>(text.substr(space + 1));
    return std::make_unique<Lexical>(text.substr(0, space), form).release();  // valijson deletes it
  }

 private:
  mutable std::map<std::string, std::shared_ptr<const LexicalForm>> forms_;
};

struct R4 {
  valijson::Schema schema;
  std::set<std::string, std::less<>> types;

  R4() {
    const json text = json::parse(caduceus_fhir_schema, caduceus_fhir_schema_end);
    for (const auto& [type, ignored] : text.at("properties").items()) types.insert(type);
    valijson::SchemaParser parser(valijson::SchemaParser::kDraft7);
    parser.addConstraintBuilder("lexical", std::make_unique<LexicalBuilder>().release());  // the parser deletes it
    parser.populateSchema(Adapter(text), schema);
  }
};

const R4& r4() {
  static const R4 instance;
  return instance;
}

// valijson's ["<root>", "[Condition]", "[category]", "[0]"]: Condition.category[0], or what is below `base` in place of
// Condition.
std::string path_of(const std::string& base, const std::vector<std::string>& context) {
  std::string path = base;
  for (std::size_t i = 2; i < context.size(); ++i) {
    const std::string_view name = std::string_view(context[i]).substr(1, context[i].size() - 2);
    const bool is_index = name.find_first_not_of("0123456789") == std::string_view::npos;
    path.append(is_index ? "[" : ".").append(name).append(is_index ? "]" : "");
  }
  return path;
}

// What is in quotation marks at the end of a message of valijson's.
std::string quoted_in(std::string_view message) {
  const std::size_t end = message.rfind('\''), begin = message.rfind(" '", end);
  if (end == std::string_view::npos || begin == std::string_view::npos || begin + 2 > end) return {};
  return shown_text(message.substr(begin + 2, end - begin - 2), 64);
}

// The value at fault; `wrapped` is what was validated.
const json& value_at(const json& wrapped, const std::vector<std::string>& context) {
  const json* value = &wrapped;
  for (std::size_t i = 1; i < context.size(); ++i) {
    const std::string name = context[i].substr(1, context[i].size() - 2);
    value = value->is_array() ? &value->at(std::stoul(name)) : &value->at(name);
  }
  return *value;
}

std::string shown(const json& value) {
  if (value.is_structured()) return value.is_array() ? "an array" : "an object";
  return shown_text(value.dump(-1, ' ', false, json::error_handler_t::replace), 80);
}

// Whether a resource of this type says there whom it is about.
bool is_about(const std::string& type, std::string_view member) {
  return std::ranges::any_of(patient_paths(type).about, [&](const std::string& path) { return path.substr(0, path.find('.')) == member; });
}

// Whether a value of a wrong type is minor: a number or a truth value written as a text or the other way round, or none
// at all.
bool is_minor_type(const json& value) {
  if (!value.is_string()) return !value.is_structured();
  const auto parsed = parse_json(value.get_ref<const std::string&>());
  return parsed.is_number() || parsed.is_boolean();
}

// Says whether a resource is of a type that is about a patient, and names none.
bool lacks_patient(const std::string& type, const json& resource) {
  if (type == "Patient" || (type != "Device" && !is_in_patient_compartment(type))) return false;
  return std::ranges::none_of(read_resource(resource, {}).patients, &PatientLink::is_about);
}

// An unknown key is minor, unless it may be a misspelling of the patient. `member` is the resource's own
// member within which it stands, if any.
Issue unknown_key(const json& wrapped, const std::string& path, const std::string& member, const std::string& key) {
  const std::string& type = wrapped.begin().key();
  const Message what("{0}: R4 has no '{1}' here"_t, {path, key});
  if ((member.empty() || is_about(type, member)) && lacks_patient(type, wrapped.front()))
    return {"structure", Message("{0}, and the resource names no patient: correct that key, or name the patient"_t, {what}), path};
  return {"structure", what, path, true};
}

// Nothing for what only repeats that something further down is wrong.
std::optional<Issue> issue_of(const json& wrapped, const std::string& base, const valijson::ValidationResults::Error& error) {
  const std::string_view said = error.description;
  std::string path = path_of(base, error.context);
  if (said.starts_with("Failed to validate") || said.starts_with("Target value and comparison value")) return {};
  const std::string& type = wrapped.begin().key();
  const auto name_at = [&](std::size_t i) {
    return i < error.context.size() ? error.context[i].substr(1, error.context[i].size() - 2) : "";
  };
  if (said.starts_with("Missing required")) {
    const std::string name = quoted_in(said);
    return Issue{"required", Message("{0}: '{1}' is missing"_t, {path, name}), path, error.context.size() > 2 || !is_about(type, name)};
  }
  if (said.starts_with("Object contains a property")) return unknown_key(wrapped, path, name_at(2), quoted_in(said));
  const json& at_fault = value_at(wrapped, error.context);
  const std::string value = shown(at_fault);
  if (said.starts_with("Value type")) {
    return Issue{"structure", Message("{0}: {1} is of a type that R4 does not have here"_t, {path, value}), path,
                 is_minor_type(at_fault) && !is_about(type, name_at(2))};
  }
  const bool is_long = at_fault.is_string() && at_fault.get_ref<const std::string&>().size() > most_string_size;
  if (said.starts_with(not_lexical)) {
    const bool is_result = error.context.size() == 3 && name_at(2).starts_with("value");
    return Issue{"value", Message("{0}: {1} is not a valid {2}"_t, {path, value, std::string(said.substr(not_lexical.size()))}), path,
                 !is_long && !is_result};
  }
  return Issue{"value", Message("{0}: {1} is not among the values that R4 has here"_t, {path, value}), path, !is_long};
}

class Validation {
 public:
  // A resource and those within it; `path` is empty for the outermost.
  void resource(json& node, std::string path) {
    const auto type = node.find("resourceType");
    if (type == node.end() || !type->is_string()) return add({"structure", "a resource must have a resourceType"_t, path});
    const std::string name = type->get<std::string>();
    if (!r4().types.contains(name)) return add({"not-supported", Message("R4 has no resource '{0}'"_t, {shown_text(name, 64)}), path});
    if (path.empty()) path = name;
    json wrapped = json::object();
    json& inside = wrapped[name];
    inside.swap(node);
    valijson::Validator validator;
    const bool is_valid = validator.validate(r4().schema, Adapter(wrapped), nullptr);
    if (!is_valid) add_issues(validator, wrapped, path);
    inside.swap(node);
    if (is_valid || !has_fault_) below(node, path);
  }
  [[nodiscard]] std::vector<Issue>& issues() { return issues_; }

 private:
  // The schema has looked at all of this but resources.
  void below(json& node, const std::string& path) {
    for (auto& [name, child] : node.items()) {
      if (!child.is_structured() || is_full()) continue;
      std::string place = path;
      place.append(node.is_array() ? "[" : ".").append(name).append(node.is_array() ? "]" : "");
      child.contains("resourceType") ? resource(child, std::move(place)) : below(child, place);
    }
  }
  void add_issues(valijson::Validator& validator, const json& wrapped, const std::string& base) {
    valijson::ValidationResults results;
    validator.validate(r4().schema, Adapter(wrapped), &results);
    bool has_one = false;
    for (const auto& error : results) {
      if (is_full()) return;
      auto issue = issue_of(wrapped, base, error);
      has_one = has_one || issue;
      if (issue) add(*std::move(issue));
    }
    if (!has_one) add({"invalid", Message("{0}: not what R4's schema says"_t, {base}), base});
  }
  // Minor ones take no place from one that is not.
  void add(Issue issue) {
    issue.is_minor = issue.is_minor || issue.expression.find(".contained[") != std::string::npos;
    const bool is_first_fault = !issue.is_minor && !has_fault_;
    has_fault_ = has_fault_ || !issue.is_minor;
    if (issues_.size() < most_issues) {
      issues_.push_back(std::move(issue));
    } else if (is_first_fault) {
      issues_.back() = std::move(issue);
    }
  }
  [[nodiscard]] bool is_full() const { return has_fault_ && issues_.size() >= most_issues; }

  bool has_fault_ = false;
  std::vector<Issue> issues_;
};

Examined unreadable(std::string code, Message diagnostics) { return {{}, {{std::move(code), std::move(diagnostics), ""}}}; }

// Looks for an object with two members of one name, of which readers differ in which they take. The parser's own callback could do it while it
// makes the value, but then it looks at a whole list again after each of its items.
class MemberNames : public json::json_sax_t {
 public:
  // The last name that stands twice in one object; nothing when there is none.
  [[nodiscard]] const std::optional<std::string>& twice() const { return twice_; }
  // The parser's message: no JSON, not UTF-8, a number that no double holds.
  [[nodiscard]] const std::optional<std::string>& error() const { return error_; }

  bool start_object(std::size_t /*members*/) override {
    open_.emplace_back();
    return true;
  }
  bool key(std::string& name) override {
    if (!open_.back().insert(name).second) twice_ = name;
    return true;
  }
  bool end_object() override {
    open_.pop_back();
    return true;
  }
  bool start_array(std::size_t /*items*/) override { return true; }
  bool end_array() override { return true; }
  bool null() override { return true; }
  bool boolean(bool /*value*/) override { return true; }
  bool number_integer(json::number_integer_t /*value*/) override { return true; }
  bool number_unsigned(json::number_unsigned_t /*value*/) override { return true; }
  bool number_float(json::number_float_t /*value*/, const std::string& /*text*/) override { return true; }
  bool string(std::string& /*value*/) override { return true; }
  bool binary(json::binary_t& /*value*/) override { return true; }
  bool parse_error(std::size_t /*place*/, const std::string& /*token*/, const json::exception& error) override {
    error_ = error.what();
    return false;
  }

 private:
  std::vector<std::set<std::string>> open_;
  std::optional<std::string> twice_, error_;
};

// Takes the text of a library's exception. The JSON parser gives the line and the column only there.
Examined malformed(std::string_view said) {
  const std::string text = shown_text(said.substr(said.find("] ") == std::string_view::npos ? 0 : said.find("] ") + 2), 200);
  static const std::regex located(R"(parse error at line (\d+), column (\d+): (.*))");
  std::smatch parts;
  if (!std::regex_match(text, parts, located)) return unreadable("structure", Message(text));
  return unreadable("structure", Message(syntax_error, {parts.str(1), parts.str(2), parts.str(3)}));
}

// Counts a tree as count_values() counts a text, in which the name of a member is a string.
std::size_t count_parsed_values(const json& value) {
  if (!value.is_structured()) return 1;
  std::size_t count = 1 + (value.is_object() ? value.size() : 0);
  for (const json& child : value) count += count_parsed_values(child);
  return count;
}

Examined examine(std::string_view text) {
  const std::size_t values = count_values(text);
  if (values > most_resource_values) {
    return unreadable("too-costly", Message("more than {0} values in one resource"_t, {std::to_string(most_resource_values)}));
  }
  try {
    json resource = parse_json(text);
    // A tree keeps only one of two members of one name. A second pass is needed only to say what is wrong.
    if (resource.is_discarded() || count_parsed_values(resource) != values) {
      MemberNames names;
      if (const auto read = parse_json_events(text, names); !read)
        return malformed(names.error().value_or(std::string(explain(read.error()))));
      if (names.twice()) return unreadable("structure", Message("an object with two members '{0}'"_t, {shown_text(*names.twice(), 64)}));
    }
    if (!resource.is_object()) return unreadable("structure", "a resource must be a JSON object"_t);
    Validation validation;
    validation.resource(resource, "");
    return {std::move(resource), std::move(validation.issues())};
  } catch (const std::exception& error) {  // of libraries
    return malformed(error.what());
  }
}

}  // namespace

tl::expected<json, OperationOutcome> parse_resource(std::string_view text) {
  Examined examined = examine(text);
  if (!examined.issues.empty()) return tl::unexpected(OperationOutcome{std::move(examined.issues)});
  return std::move(examined.resource);
}

Examined examine_resource(std::string_view text) {
  Examined examined = examine(text);
  std::ranges::stable_partition(examined.issues, [](const Issue& issue) { return !issue.is_minor; });
  return examined;
}

json definition_tables() { return json::parse(caduceus_fhir_tables, caduceus_fhir_tables_end); }

bool is_resource_type(std::string_view name) { return r4().types.contains(name); }

}  // namespace caduceus::fhir
