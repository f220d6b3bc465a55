// Shows the elements of a resource that no rule interprets, by their names in FHIR.
#include "core/base/shown_text.h"
#include "core/clinical/read/entry_reader.h"

namespace caduceus::clinical {
namespace {

// Returns "occurrence" for occurrenceDateTime, and "do not perform" for doNotPerform.
std::string element_name(std::string key) {
  for (const std::string_view type : {"DateTime", "CodeableConcept", "Quantity", "Period", "Reference", "String", "Boolean"}) {
    if (key.ends_with(type)) key.resize(key.size() - type.size());
  }
  std::string words;
  for (const char c : key) words += c >= 'A' && c <= 'Z' && !words.empty() ? std::string{' ', c} : std::string{c};
  return lower_case(one_line(words));
}

bool is_for_programs(const std::string& key) {
  return key.starts_with('_') || is_among(key, {"resourceType", "id", "meta", "identifier", "extension", "modifierExtension", "contained",
                                                "implicitRules", "language", "reference", "sequence", "data", "linkId"});
}

// Says whether rules put all of an element into other words, or name what they do not understand of it.
bool is_reworded_element(const std::string& path, const std::string& key) {
  if (path.empty() && is_among(key, {"text", "status", "docStatus"})) return true;
  if (is_among(path, {"", "component"}) && key.starts_with("value")) return true;
  return key.starts_with("dosage") ||
         is_among(key, {"subject", "patient", "encounter", "clinicalStatus", "verificationStatus", "intent", "doNotPerform",
                        "interpretation", "referenceRange", "result", "hasMember", "section", "note", "contentType"});
}

// A reference without an address has a name, and says of which type the named resource is.
bool is_reference_value(const Value& value) {
  return !value["reference"].raw().empty() || (!value["display"].raw().empty() && !value["type"].raw().empty());
}

// Says whether any_value() shows an object as one thing, such as a concept, a quantity or a reference.
bool is_one_value(const Value& value) {
  return !value["coding"].is_null() || is_reference_value(value) || value["value"].is_number() ||
         (!value["system"].is_null() && !value["code"].raw().empty());
}

// Says whether the text of a value is among those that are shown. A number or a short text would be found by chance.
bool is_shown_value(const Value& value, const std::string& text, std::string_view shown) {
  constexpr std::size_t shortest = 3;
  const bool is_plain = value.is_number() || is_among(value.raw(), {"true", "false"}) || text.size() < shortest;
  return !is_plain && shown.find(text) != std::string_view::npos;
}

}  // namespace

// Shows a value by what it looks like. Elements of an object keep their names, so that a nested status or doNotPerform is seen.
std::string EntryReader::any_value(const Value& value) const {
  if (value.is_number()) return shown_number(value);
  if (is_among(value.raw(), {"true", "false"})) return value.is_true() ? format_.say("yes"_t) : format_.say("no"_t);
  if (!value.is_object() && !value.is_array()) {
    const std::string text = value.text();
    return text.starts_with("urn:") || text.starts_with("http") || text.starts_with("caduceus:") ? std::string()
                                                                                                 : format_.code(shown_time(text));
  }
  Texts parts;
  if (value.is_array()) {
    for (const Value& one : value.list()) parts.push_back(any_value(one));
    return format_.clauses(parts);
  }
  if (!value["currency"].is_null()) return shown_number(value["value"]) + " " + value["currency"].text();
  if (is_reference_value(value)) return referenced_name(value);
  if (value["value"].is_number()) return shown_quantity(value);
  if (!value["coding"].is_null() || (!value["system"].is_null() && !value["code"].raw().empty())) return format_.name(value);
  if (value.members().size() == 1 && !value["text"].raw().empty()) return value["text"].text();
  for (const Value& member : value.members()) {
    const std::string shown = is_for_programs(member.key()) ? "" : any_value(member);
    if (!shown.empty()) parts.push_back(element_name(member.key()) + " " + shown);
  }
  return format_.list(parts);
}

void EntryReader::read_elements() {
  const bool is_bill = entry_.kind == Kind::billing;
  for (const Value& member : resource_.members()) {
    const bool is_said =
        is_for_programs(member.key()) || is_among(member.key(), {"subject", "patient", "encounter", "note", "text", "status"});
    if (is_said || (is_bill && member.key() != "total")) continue;
    if (std::string shown = any_value(member); !shown.empty() && shown != entry_.name)
      entry_.facts.push_back({element_name(member.key()), std::move(shown)});
  }
  if (std::string text = entry_.facts.empty() && !is_bill ? narrative_text(resource_["text"]) : ""; !text.empty())
    entry_.notes.push_back(std::move(text));
}

// No rule reads all extensions, so they are looked for in used elements, too.
void EntryReader::add_unused(const Value& value, const std::string& path, bool is_used, std::string_view shown, Facts& unused) const {
  constexpr std::size_t longest = 200;
  if (value.is_array()) {
    for (const Value& one : value.list()) add_unused(one, path, is_used, shown, unused);
    return;
  }
  const bool is_whole = !value.is_object() || is_one_value(value);
  if (std::string text = is_whole && !is_used ? any_value(value) : ""; !text.empty()) {
    if (!is_shown_value(value, text.substr(0, longest), shown)) unused.push_back({path, std::move(text)});
  }
  const auto below = [&](const std::string& key) {
    const bool is_its_value = is_among(element_name(key), {"text", "display"}) || (key.starts_with("value") && !value["url"].is_null());
    return is_its_value ? path : shown_text(joined({path, element_name(key)}, " "), longest);
  };
  for (const Value& one : value["extension"].list()) {
    const std::string& url = one["url"].raw();
    const bool says_nothing = url.starts_with("caduceus:") || url.ends_with("/data-absent-reason") || url.ends_with("-nullFlavor");
    if (!says_nothing) add_unused(one, below(url.substr(url.rfind('/') + 1)), false, shown, unused);
  }
  for (const Value& member : value.members()) {
    const std::string key = member.key().substr(member.key().starts_with('_') ? 1 : 0);
    if (is_for_programs(key) || key == "url") continue;
    add_unused(member, below(key), is_used || is_whole || is_reworded_element(path, key), shown, unused);
  }
}

Facts EntryReader::unused_elements(std::string_view shown) const {
  constexpr std::size_t most_searched = 8192;  // Whatever comes later is shown twice.
  Facts unused;
  add_unused(resource_, "", false, shown.substr(0, most_searched), unused);
  // Only a generated narrative says nothing that the elements do not.
  const std::string text = resource_["text"]["status"].raw() == "generated" ? "" : narrative_text(resource_["text"]);
  if (shown.find(text.substr(0, most_searched)) == std::string_view::npos) unused.push_back({"text", text});
  return unused;
}

}  // namespace caduceus::clinical
