#include "host/formats/cda/cda_document.h"

#include <algorithm>
#include <iterator>

#include "core/base/shown_text.h"
#include "core/clinical/text/charset.h"
#include "core/clinical/text/terminology.h"
#include "host/formats/cda/cda_narrative.h"
#include "host/formats/common/text_decoding.h"

namespace caduceus::formats::cda {
namespace {

constexpr std::size_t deepest_element = 100;
constexpr std::ptrdiff_t most_markup = 2'000'000;

std::string system_of(const std::string& root) {
  constexpr std::size_t uuid_size = 36;
  if (root.empty() || root.find(':') != std::string::npos) return root;
  return root.size() == uuid_size && root[8] == '-' ? "urn:uuid:" + lower_case(root) : "urn:oid:" + root;
}

// European prescriptions write SNOMED CT's units of presentation in place of UCUM's.
std::string unit_name(const std::string& unit) {
  static const std::map<std::string, std::string> names{{"732936001", "tablet"},     {"732937005", "capsule"}, {"732994000", "drop"},
                                                        {"732981002", "actuation"},  {"733005001", "patch"},   {"733013000", "sachet"},
                                                        {"733019001", "suppository"}};
  if (unit.size() < 6 || unit.find_first_not_of("0123456789") != std::string::npos) return unit;
  const auto known = names.find(unit);
  return known == names.end() ? "[code " + unit + "]" : known->second;
}

// A name that refers to a whole row does not include the row's codes.
std::string without_leading_codes(std::string_view words) {
  while (!words.empty()) {
    const std::string_view first = words.substr(0, words.find(' '));
    if (first != "UNK" && (first.size() < 8 || first.find_first_not_of("0123456789") != std::string_view::npos)) break;
    words.remove_prefix(std::min(words.size(), first.size() + 1));
  }
  return std::string(words);
}

}  // namespace

Texts Concept::names() const {
  Texts all{text};
  for (const Coding& one : codings) all.push_back(one.display);
  std::erase(all, "");
  return all;
}

std::string Concept::name() const {
  const Texts all = names();
  return all.empty() ? std::string() : all.front();
}

bool Concept::has_specific_code() const {
  // These two are "adverse reaction to substance" and "drug treatment unknown".
  return std::ranges::any_of(codings, [](const Coding& one) {
    return clinical::is_specific({one.system, one.code}) && !is_among(one.code, {"282100009", "182904002"});
  });
}

bool Concept::is_legible() const {
  // HL7 registers its own vocabularies and the external ones under these two arcs.
  const auto is_private = [](const Coding& one) {
    return one.system.starts_with("urn:") && !one.system.starts_with("urn:oid:2.16.840.1.113883.5.") &&
           !one.system.starts_with("urn:oid:2.16.840.1.113883.6.");
  };
  return !name().empty() || !std::ranges::all_of(codings, is_private);
}

bool Concept::is_placeholder() const {
  const std::string words = lower_case(text);
  if (has_specific_code() || clinical::is_denial_phrase(text)) return false;
  return is_among(words, {"", "unknown", "other", "unk", "na", "n/a"}) || words.starts_with("no ") || words.ends_with("not documented") ||
         words.ends_with("not available");
}

bool Concept::is_denial() const {
  return !empty() && clinical::is_denial(clinical::Value::parse(json().dump(-1, ' ', false, Json::error_handler_t::replace)));
}

Json Concept::json() const {
  Json made{{"text", text}};
  for (const Coding& one : codings) made["coding"].push_back({{"system", one.system}, {"code", one.code}, {"display", one.display}});
  return made;
}

Result<void> Document::parse(std::string_view bytes, const Decoding& decoding) {
  TRY(text_, decoded_text(bytes, clinical::markup_charset(bytes), decoding));
  if (std::ranges::count(text_, '<') + std::ranges::count(text_, '=') > most_markup)
    return failure("it has more entries or text than one record can hold: export it in several parts"_t);
  most_quoted_ = 2 * text_.size() + (std::size_t{1} << 20U);
  const auto parsed = xml_.load_buffer_inplace(text_.data(), text_.size(),
                                               pugi::parse_default | pugi::parse_ws_pcdata | pugi::parse_doctype, pugi::encoding_utf8);
  if (!parsed) {
    // The parser has changed its buffer.
    TRY(const std::string text, decoded_text(bytes, clinical::markup_charset(bytes), decoding));
    return failure("its XML is broken at line {0} ({1}): export or copy it again"_t,
                   {line_at(text, static_cast<std::size_t>(parsed.offset)), parsed.description()});
  }
  for (const Node top : xml_.children()) {
    if (top.type() == pugi::node_doctype && std::string_view(top.value()).find("<!ENTITY") != std::string_view::npos)
      return failure("it declares XML entities, which are never expanded: export it without a DOCTYPE"_t);
    if (top.type() == pugi::node_element && top != root())
      return failure("it holds several XML documents: save each as a file of its own"_t);
  }
  if (!index(root(), 1)) return failure("its XML is nested more than {0} levels deep"_t, {std::to_string(deepest_element)});
  date_ = first_of({time_of(root().child("effectiveTime")), time_of(root().child("author").child("time"))});
  return {};
}

bool Document::index(Node node, std::size_t depth) {
  if (depth > deepest_element) return false;
  if (const std::string name = node.name(); name.find(':') != std::string::npos) node.set_name(name.substr(name.find(':') + 1).c_str());
  if (const std::string id = attribute_of(node, "ID"); !id.empty()) {
    // An ID that occurs twice could lend an entry another entry's words.
    if (!by_id_.emplace(id, node).second) by_id_[id] = {};
  }
  return std::all_of(node.begin(), node.end(), [&](Node child) { return child.type() != pugi::node_element || index(child, depth + 1); });
}

Node Document::target_of(Node element) const {
  const std::string name = attribute_of(element.child("reference"), "value");
  const auto found = by_id_.find(name.substr(name.starts_with('#') ? 1 : 0));
  return found == by_id_.end() ? Node() : found->second;
}

std::string Document::quote(const std::string& text) {
  quoted_ += text.size();
  return quotes_too_much() ? std::string() : text;
}

std::string Document::words_of(Node element) {
  std::string own = flat_text(element);
  if (!own.empty() || quotes_too_much()) return own;
  const auto [known, is_new] = words_.try_emplace(target_of(element));
  if (is_new) known->second = flat_text(known->first);
  return quote(known->second);
}

Concept Document::concept_of(Node code) {
  constexpr std::size_t most_codings = 16;
  Concept made;
  const auto add = [&](Node one) {
    const std::string value = attribute_of(one, "code"), system = attribute_of(one, "codeSystem"),
                      display = attribute_of(one, "displayName") == "null" ? "" : attribute_of(one, "displayName");
    const bool is_absent = value.empty() || system == "2.16.840.1.113883.5.1008" || is_among(value, {"UNK", "NI", "OTH"});
    if (is_among(lower_case(display), {"unknown", "other"}) && (is_absent || !is_named(code, "value"))) return;
    if (is_absent && made.text.empty()) made.text = display;
    if (!is_absent && made.codings.size() < most_codings)
      made.codings.push_back({clinical::canonical_system(system_of(system)), value, display});
  };
  add(code);
  for (const Node one : code.children("translation")) add(one);
  // Many references lead to a whole row, or to the wrong cell, so the name of a specific code comes first.
  const bool has_name = made.has_specific_code() && !made.codings.front().display.empty();
  made.text = has_name ? "" : first_of({words_of(code.child("originalText")), made.text, one_line(code.child_value())});
  if (is_named(target_of(code.child("originalText")), "tr")) made.text = without_leading_codes(made.text);
  return made;
}

std::string Document::statement_of(Node observation) {
  const Node value = observation.child("value");
  const std::string said =
      first_of({joined({attribute_of(value, "value"), attribute_of(value, "unit")}, " "), concept_of(value).name(), words_of(value)});
  if (said.empty()) return {};
  return joined(
      {concept_of(observation.child("code")).name(), said, is_negated(observation) || is_negated(observation.parent()) ? "false" : ""},
      ": ");
}

std::string attribute_of(Node node, const char* name) { return one_line(node.attribute(name).value()); }

bool is_negated(Node act) { return is_among(lower_case(attribute_of(act, "negationInd")), {"true", "1"}); }

bool has_template(Node node, std::initializer_list<std::string_view> endings) {
  const auto all = node.children("templateId");
  return std::any_of(all.begin(), all.end(), [&](Node one) {
    const std::string_view root = one.attribute("root").value();
    const auto is_of = [&](std::string_view family, std::string name) {
      return root.starts_with(family) && is_among(name.append(root.substr(family.size())), endings);
    };
    return is_of("2.16.840.1.113883.10.20.22.", "") || is_of("2.16.840.1.113883.10.20.1.", "CCD ") || is_of("1.3.6.1.4.1.19376.1.", "IHE ");
  });
}

namespace {

bool is_act(Node node) {
  return is_among(node.name(),
                  {"act", "observation", "organizer", "substanceAdministration", "supply", "procedure", "encounter", "observationMedia"});
}

bool is_link_to_acts(Node node) { return is_among(node.name(), {"entry", "entryRelationship", "component"}); }

}  // namespace

Node act_in(Node link) { return link.find_child(is_act); }

bool is_misplaced_act(Node node) {
  const Node link = node.parent(), owner = link.parent();
  const bool is_in_place = is_link_to_acts(link) && (is_act(owner) || is_named(owner, "section"));
  if (is_act(node)) return !is_in_place;
  return is_in_place && !node.attribute("moodCode").empty() && !is_among(node.name(), {"regionOfInterest", "section"});
}

std::vector<Node> acts_below(Node act) {
  std::vector<Node> all;
  for (const Node link : act.children()) {
    if (is_link_to_acts(link)) std::copy_if(link.begin(), link.end(), std::back_inserter(all), is_act);
  }
  return all;
}

std::string time_of(Node time, std::string_view zone) {
  std::string text = with_iso_date(
      first_of({attribute_of(time, "value"), attribute_of(time.child("low"), "value"), attribute_of(time.child("center"), "value")}));
  // Some systems write the separators of ISO 8601.
  if (text.size() >= 10 && text[4] == '-' && text[7] == '-') text.erase(7, 1).erase(4, 1);
  std::erase_if(text, [](char c) { return c == 'T' || c == ':' || c == ' '; });
  if (text.ends_with('Z')) text.replace(text.size() - 1, 1, "+0000");
  return fhir_time(text.find_first_of("+-") == std::string::npos ? text.append(zone) : text);
}

clinical::Identifier identifier_of(Node id) {
  const std::string system = system_of(attribute_of(id, "root")), value = attribute_of(id, "extension");
  if (!id.attribute("nullFlavor").empty() || (system.empty() && value.empty())) return {};
  return value.empty() ? clinical::Identifier{"urn:ietf:rfc:3986", system, {}} : clinical::Identifier{system, value, {}};
}

Json identifiers_of(Node act) {
  const clinical::Identifier id = identifier_of(act.child("id"));
  return id.system.empty() ? Json::array() : Json::array({derived_identifier(id)});
}

Json quantity_of(Node quantity) {
  // A unit that UCUM lacks is in a translation.
  const Node other = quantity.child("translation");
  const bool is_translated = quantity.attribute("value").empty();
  Json number = decimal(attribute_of(is_translated ? other : quantity, "value"));
  if (number.is_null()) return {};
  const std::string unit = is_translated ? first_of({flat_text(other), attribute_of(other, "displayName"), attribute_of(other, "code")})
                                         : attribute_of(quantity, "unit");
  return {{"value", std::move(number)}, {"unit", unit_name(unit)}};
}

Json coded(std::string_view system, std::string_view code) {
  return Concept{{{"http://terminology.hl7.org/CodeSystem/" + std::string(system), std::string(code), {}}}}.json();
}

void add_note(Json& resource, const std::string& text) {
  const Json::json_pointer directions("/dosage/0/text");
  const bool is_shown = resource.contains(directions) && resource[directions] == text;
  if (!text.empty() && !is_shown) resource["note"].push_back(Json{{"text", text}});
}

}  // namespace caduceus::formats::cda
