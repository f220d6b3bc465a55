#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <optional>

#include "core/base/shown_text.h"
#include "host/fhir/resource.h"

namespace caduceus::fhir {
namespace {

using nlohmann::json;

constexpr std::size_t most_keyword = 64;

// A member of an object; null of anything else.
const json& member(const json& value, const char* name) {
  static const json none;
  const auto found = value.is_object() ? value.find(name) : value.end();
  return value.is_object() && found != value.end() ? *found : none;
}

// The displays of a CodeableConcept, or its text where it has none.
std::vector<std::string> displays_of(const json& concept_, std::size_t most) {
  std::vector<std::string> displays;
  for_each_at(concept_, "coding", [&](const json& coding) { displays.push_back(shown_text(text_at(coding, "/display"), most)); });
  std::erase(displays, "");
  if (displays.empty()) displays.push_back(shown_text(text_at(concept_, "/text"), most));
  std::erase(displays, "");
  return displays;
}

// Whether all of it is written in Han characters, kana or hangul: such names have the family's first, and no space.
bool is_east_asian(std::string_view name) {
  constexpr std::string_view middle_dot = "\xc2\xb7";
  while (!name.empty()) {
    const auto byte = [&](std::size_t i) { return i < name.size() ? static_cast<std::uint8_t>(name[i]) : 0U; };
    const unsigned begin = byte(0) << 8U | byte(1);
    const bool is_one =
        (begin >= 0xe380 && begin <= 0xe9bf) || (begin >= 0xeab0 && begin <= 0xed9e) || (begin >= 0xf0a0 && begin <= 0xf0b3);
    if (!is_one && !name.starts_with(middle_dot)) return false;
    name.remove_prefix(std::min<std::size_t>(name.size(), !is_one ? middle_dot.size() : begin >= 0xf000 ? 4 : 3));
  }
  return true;
}

std::string name_of_patient(const json& patient) {
  const json& names = member(patient, "name");
  if (!names.is_array() || names.empty()) return {};
  const auto official = std::ranges::find_if(names, [](const json& name) { return text_at(name, "/use") == "official"; });
  const json& name = official != names.end() ? *official : names.front();
  if (std::string text = shown_text(text_at(name, "/text"), most_title); !text.empty()) return text;
  const std::string family = shown_text(text_at(name, "/family"), most_title);
  std::string given, joined = family;
  for_each_at(name, "given", [&](const json& one) {
    const std::string text = one.is_string() ? shown_text(one.get<std::string>(), most_title) : "";
    given += text + " ";
    joined += text;
  });
  return is_east_asian(joined) ? shown_text(joined, most_title) : shown_text(given + family, most_title);
}

// The reaction's substance may be the only place that says what an allergy is to.
constexpr std::array named_by{"code", "medicationCodeableConcept", "vaccineCode",
                              "type", "reaction.substance",        "ingredient.itemCodeableConcept"};

std::string title_of(const json& resource, const std::string& type) {
  if (type == "Patient") return name_of_patient(resource);
  std::string title = type == "Composition" ? shown_text(text_at(resource, "/title"), most_title) : "";
  for (const char* path : named_by) {
    for_each_at(resource, path, [&](const json& concept_) {
      if (title.empty()) title = shown_text(text_at(concept_, "/text"), most_title);
      const auto displays = title.empty() ? displays_of(concept_, most_title) : std::vector<std::string>();
      if (!displays.empty()) title = displays.front();
    });
  }
  for (const char* place : {"/medicationReference/display", "/class/display", "/class/code"}) {
    if (title.empty()) title = shown_text(text_at(resource, place), most_title);
  }
  return title;
}

// A code or its display, as codes are written: "Entered in Error" is entered-in-error.
std::string as_code(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c == ' ' || c == '_' ? '-' : c;
  return text;
}

std::string withdrawn(const json& resource, const std::string& type) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 4> never{
      {{"entered-in-error", "withdrawn: entered in error"}, {"refuted", "refuted"}, {"not-done", "not done"}, {"not-taken", "not taken"}}};
  const json& forbids = member(resource, "doNotPerform");
  if (forbids == true || forbids == "true") return "not to be done";
  std::vector<std::string> codes{as_code(text_at(resource, "/status")), as_code(text_at(resource, "/verificationStatus/text"))};
  for_each_at(resource, "verificationStatus.coding", [&](const json& coding) {
    codes.push_back(as_code(text_at(coding, "/code")));
    codes.push_back(as_code(text_at(coding, "/display")));
  });
  for (const auto& [code, words] : never) {
    if (std::ranges::find(codes, code) != codes.end()) return std::string(words);
  }
  // R4: withdrawn before anybody took any of it.
  const bool is_cancelled = type.starts_with("Medication") && (codes[0] == "cancelled" || codes[0] == "declined");
  return is_cancelled ? codes[0] : "";
}

std::optional<KeywordKind> kind_of(const std::string& type) {
  if (type == "AllergyIntolerance") return KeywordKind::allergy;
  if (type == "Condition") return KeywordKind::condition;
  if (type.starts_with("Medication")) return KeywordKind::medication;
  if (type == "Procedure") return KeywordKind::procedure;
  return {};
}

void add_keywords(const json& resource, KeywordKind kind, std::vector<Keyword>& keywords) {
  const auto add = [&](const char* path) {
    for_each_at(resource, path, [&](const json& concept_) {
      for (std::string& text : displays_of(concept_, most_keyword)) keywords.push_back({kind, std::move(text)});
    });
  };
  add("code");
  add("medicationCodeableConcept");
  if (kind == KeywordKind::allergy) add("reaction.substance");
  if (keywords.empty()) add("ingredient.itemCodeableConcept");
}

}  // namespace

std::string text_at(const json& value, const char* pointer) {
  const json::json_pointer place(pointer);
  return value.contains(place) && value.at(place).is_string() ? value.at(place).get<std::string>() : std::string();
}

Names names_of(const json& resource) {
  const std::string type = text_at(resource, "/resourceType");
  Names names{
      .title = title_of(resource, type), .withdrawn = withdrawn(resource, type), .keywords = {}, .medicine = {}, .medicine_display = {}};
  const auto kind = kind_of(type);
  if (kind && names.withdrawn.empty()) add_keywords(resource, *kind, names.keywords);

  names.medicine = text_at(resource, "/medicationReference/reference");
  names.medicine_display = shown_text(text_at(resource, "/medicationReference/display"), most_keyword);
  if (names.medicine.starts_with('#')) {
    for_each_at(resource, "contained", [&](const json& contained) {
      if (text_at(contained, "/id") != std::string_view(names.medicine).substr(1)) return;
      const Names inner = names_of(contained);
      if (names.title.empty()) names.title = inner.title;
      if (names.withdrawn.empty()) names.keywords.insert(names.keywords.end(), inner.keywords.begin(), inner.keywords.end());
    });
    names.medicine.clear();
  }
  const bool is_named = !names.medicine.empty() || !names.keywords.empty() || names.medicine_display.empty();
  if (!is_named && names.withdrawn.empty()) names.keywords.push_back({KeywordKind::medication, names.medicine_display});
  return names;
}

}  // namespace caduceus::fhir
