#include "servers/http/api_description.h"

#include <limits>
#include <nlohmann/json.hpp>

#include "servers/http/output_description.h"

namespace caduceus {
namespace {

using nlohmann::json;
using Numbers = OptionDescription::Numbers;

template <class T>
struct Element {
  using Type = T;
  static constexpr bool is_list = false;
};
template <class T>
struct Element<std::optional<T>> : Element<T> {};
template <class T>
struct Element<std::vector<T>> : Element<T> {
  static constexpr bool is_list = true;
};

// Returns the JSON schema of one value of an option.
template <class T>
json schema_of_one(const OptionDescription& option) {
  if constexpr (std::is_same_v<T, bool>) {
    return {{"type", "boolean"}};
  } else if constexpr (std::is_integral_v<T>) {
    json schema{{"type", "integer"}};
    if (std::is_unsigned_v<T> || option.numbers != Numbers::any) schema["minimum"] = option.numbers == Numbers::positive ? 1 : 0;
    if (option.range) {
      schema["minimum"] = option.range->first;
      if (option.range->second < std::numeric_limits<T>::max()) schema["maximum"] = option.range->second;
    }
    return schema;
  } else {
    json schema{{"type", "string"}};
    if (!option.choices.empty()) schema["enum"] = option.choices;
    return schema;
  }
}

json schema_of(const OptionDescription& option) {
  return std::visit(
      [&]<class T>(const T* value) {
        json schema = schema_of_one<typename Element<T>::Type>(option);
        if constexpr (Element<T>::is_list) {
          schema = {{"type", "array"}, {"items", std::move(schema)}, {"minItems", 1}};
          if (option.expected) schema["minItems"] = option.expected->first, schema["maxItems"] = option.expected->second;
        } else if constexpr (std::is_integral_v<T> && !std::is_same_v<T, bool>) {
          if (option.shows_default) schema["default"] = *value;
        }
        std::string description(option.description.english());
        if constexpr (std::is_same_v<typename Element<T>::Type, std::filesystem::path>) {
          description += option.is_made ? " (a plain name: it is made in the folder \"received\")" : " (the id of a file that was sent)";
        }
        schema["description"] = std::move(description);
        return schema;
      },
      option.value);
}

json schema_of(const CommandDescription& command) {
  json properties = json::object(), required = json::array(), needs = json::object(), excluded = json::array();
  for (const OptionDescription& option : command.options) {
    properties[option.key()] = schema_of(option);
    if (option.is_required) required.push_back(option.key());
    for (const OptionDescription* const other : option.needs) needs[option.key()].push_back(other->key());
    for (const OptionDescription* const other : option.excludes) {
      excluded.push_back({{"not", {{"required", {option.key(), other->key()}}}}});
    }
  }
  json schema{{"type", "object"}, {"properties", std::move(properties)}, {"additionalProperties", false}};
  if (!required.empty()) schema["required"] = std::move(required);
  if (!needs.empty()) schema["dependentRequired"] = std::move(needs);
  if (!excluded.empty()) schema["allOf"] = std::move(excluded);
  return schema;
}

json reference(const std::string& name) { return {{"$ref", "#/components/" + name}}; }

json messages_schema() {
  return {{"type", "object"}, {"description", "by the text of an error or warning: its kind, code, pattern and values"}};
}

json answer_with(const OutputType& output) {
  const json text{{"type", "string"}}, texts{{"type", "array"}, {"items", text}};
  const json answer{{"type", "object"},
                    {"required", {"report", "lines", "troubles", "missing"}},
                    {"properties",
                     {{"report", reference("schemas/" + std::string(output.name))},
                      {"lines", texts},
                      {"troubles", texts},
                      {"missing", text},
                      {"messages", messages_schema()}}}};
  return {{"description", "done; \"report\" is what the command prints with --json"},
          {"content", {{"application/json", {{"schema", answer}}}}}};
}

json operation_of(const std::string& party, const ApiOperation& operation) {
  const CommandDescription& command = operation.command.description();
  return {{"operationId", command.name},
          {"summary", command.description.english()},
          {"description", "On the command line: caduceus " + command.example},
          {"tags", {party}},
          {"x-writes", operation.effect == Effect::writes},
          {"requestBody", {{"required", true}, {"content", {{"application/json", {{"schema", schema_of(command)}}}}}}},
          {"responses", {{"200", answer_with(*operation.output)}, {"default", reference("responses/Problem")}}}};
}

// What is beside the operations.
void add_others(json& paths) {
  const json problem = reference("responses/Problem");
  const auto answers = [&](const std::string& type, json schema) -> json {
    return {{"200", {{"description", "done"}, {"content", {{type, {{"schema", std::move(schema)}}}}}}}, {"default", problem}};
  };
  const json text{{"type", "string"}};
  paths["/api/v1/me"]["get"] = {{"operationId", "me"},
                                {"summary", "whose folder the program has open"},
                                {"responses", answers("application/json", {{"type", "object"},
                                                                           {"properties",
                                                                            {{"party", text},
                                                                             {"identity", text},
                                                                             {"name", text},
                                                                             {"version", text},
                                                                             {"account", text},
                                                                             {"role", text},
                                                                             {"draft_key", text},
                                                                             {"operations", {{"type", "array"}, {"items", text}}}}}})}};
  paths["/api/v1/events"]["get"] = {{"operationId", "events"},
                                    {"summary", "\"news\": something came or changed, ask again; \"progress\": how far long work is"},
                                    {"responses", answers("text/event-stream", text)}};
  const json name{{"name", "name"}, {"in", "query"}, {"required", true}, {"schema", text}};
  const json record{{"name", "record"},
                    {"in", "query"},
                    {"description", "the file is for a doctor's check, write or correct, and is encrypted on the disk"},
                    {"schema", {{"type", "boolean"}}}};
  paths["/api/v1/files"]["post"] = {{"operationId", "files"},
                                    {"summary", "sends a file, whose id an operation's input may have for an hour"},
                                    {"parameters", {name, record}},
                                    {"requestBody", {{"required", true}, {"content", {{"application/octet-stream", json::object()}}}}},
                                    {"responses", answers("application/json", {{"type", "object"}, {"properties", {{"file", text}}}})}};
}

json components(NamedOutputs outputs) {
  const json text{{"type", "string"}};
  const OutputType& any = OutputTypeOf<NoOutput>::value;
  outputs.add(any);
  const json problem{
      {"type", "object"},
      {"properties",
       {{"type", text}, {"title", text}, {"status", {{"type", "integer"}}}, {"detail", text}, {"messages", messages_schema()}}}};
  return {{"schemas", outputs.schemas()},
          {"responses",
           {{"Answer", answer_with(any)},
            {"Problem",
             {{"description", "not done; \"detail\" says why, for people"},
              {"content", {{"application/problem+json", {{"schema", problem}}}}}}}}}};
}

std::string type_of(const OptionDescription& option) {
  return std::visit(
      [&]<class T>(const T* /*value*/) -> std::string {
        using One = typename Element<T>::Type;
        std::string type = std::is_same_v<One, bool> ? "boolean" : std::is_integral_v<One> ? "number" : "string";
        if (!option.choices.empty()) {
          type.clear();
          for (const std::string& one : option.choices) type += (type.empty() ? "" : " | ") + json(one).dump();
          if (Element<T>::is_list) type = "(" + type + ")";
        }
        return Element<T>::is_list ? type + "[]" : type;
      },
      option.value);
}

// A description may end a comment by accident.
std::string comment_of(Wording description) {
  std::string text(description.english());
  for (std::size_t at = text.find("*/"); at != std::string::npos; at = text.find("*/", at)) text.replace(at, 2, "* /");
  return "/** " + text + " */\n";
}

}  // namespace

json openapi(const PartyApi& api, const std::string& version) {
  json paths = json::object();
  const std::string& name = api.party;
  NamedOutputs outputs;
  for (const ApiOperation& one : api.operations) {
    paths["/api/v1/" + name + "/" + one.command.description().name]["post"] = operation_of(name, one);
    outputs.add(*one.output);
  }
  add_others(paths);
  return {{"openapi", "3.1.0"},
          {"info", {{"title", "Caduceus: " + name}, {"version", version}}},
          {"paths", std::move(paths)},
          {"components", components(std::move(outputs))}};
}

std::string typescript(const std::vector<PartyApi>& parties) {
  std::string text = "// Made by `caduceus api types`: what the operations take and return (POST /api/v1/PARTY/OPERATION).\n";
  NamedOutputs outputs;
  for (const PartyApi& api : parties) {
    std::string name = api.party;
    name.front() = static_cast<char>(name.front() - 'a' + 'A');
    text += "\nexport type " + name + "Inputs = {\n";
    for (const ApiOperation& one : api.operations) {
      const CommandDescription& command = one.command.description();
      text += "  " + comment_of(command.description) + "  " + json(command.name).dump() + ": {";
      for (const OptionDescription& option : command.options) {
        text += "\n    " + comment_of(option.description) + "    " + json(option.key()).dump() + (option.is_required ? ": " : "?: ") +
                type_of(option) + ";";
      }
      text += command.options.empty() ? "};\n" : "\n  };\n";
    }
    text += "};\n\nexport type " + name + "Operations = {\n";
    for (const ApiOperation& one : api.operations) {
      const std::string key = json(one.command.description().name).dump();
      text += "  " + key + ": { input: " + name + "Inputs[" + key + "]; report: " + std::string(one.output->name) +
              "; writes: " + (one.effect == Effect::writes ? "true" : "false") + " };\n";
      outputs.add(*one.output);
    }
    text += "};\n";
  }
  return text + outputs.typescript();
}

}  // namespace caduceus
