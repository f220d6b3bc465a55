// Translates the results and vital signs of C-CDA.
#include "host/formats/ccda_section.h"

namespace caduceus::formats::cda {
namespace {

std::string_view result_status(const std::string& code) {
  if (code == "completed") return "final";
  if (is_among(code, {"aborted", "cancelled"})) return "cancelled";
  return is_among(code, {"active", "new", "held", "suspended"}) ? "preliminary" : "unknown";
}

// An interval with one end is a value such as "<5".
void add_interval(Node value, Json& result) {
  Json low = quantity_of(value.child("low")), high = quantity_of(value.child("high"));
  if (low.is_null() == high.is_null()) {
    result["valueRange"] = {{"low", std::move(low)}, {"high", std::move(high)}};
    return;
  }
  const bool is_upper = low.is_null(), is_strict = attribute_of(value.child(is_upper ? "high" : "low"), "inclusive") == "false";
  result["valueQuantity"] = is_upper ? high : low;
  result["valueQuantity"]["comparator"] = std::string(is_upper ? "<" : ">") + (is_strict ? "" : "=");
}

}  // namespace

void SectionReader::add_value(Node value, Json& result) {
  const std::string written = attribute_of(value, "value");
  if (attribute_of(value, "xsi:type").ends_with("TS") && !time_of(value).empty()) {
    result["valueDateTime"] = time_of(value);
  } else if (Json quantity = quantity_of(value); !quantity.is_null()) {
    result["valueQuantity"] = std::move(quantity);
  } else if (!written.empty()) {
    result["valueString"] = joined({written, attribute_of(value, "unit")}, " ");
  } else if (!value.child("low").empty() || !value.child("high").empty()) {
    add_interval(value, result);
  } else if (!value.child("numerator").empty()) {
    result["valueRatio"] = {{"numerator", quantity_of(value.child("numerator"))}, {"denominator", quantity_of(value.child("denominator"))}};
  } else if (const Concept what = document_.concept_of(value); !what.codings.empty()) {
    result["valueCodeableConcept"] = what.json();
  } else if (const std::string words = first_of({document_.words_of(value), what.text}); !words.empty()) {
    result["valueString"] = words;
  } else {
    result["dataAbsentReason"] = coded("data-absent-reason", "unknown");
  }
}

void SectionReader::read_result(Node observation, const std::string& concern, const std::string& time) {
  const Node value = observation.child("value"), effective = observation.child("effectiveTime");
  const Concept what = document_.concept_of(observation.child("code"));
  if (what.empty() || is_negated(observation) || !value.next_sibling("value").empty() || attribute_of(value, "representation") == "B64")
    return leave_unread(observation);
  const std::string when = first_of({time_of(effective), time});
  Json result{{"resourceType", "Observation"},
              {"status", concern == "nullified" ? "entered-in-error" : result_status(lower_case(code_in(observation, "statusCode")))},
              {"code", what.json()},
              {"effectiveDateTime", when}};
  if (listing_ == Listing::vital_signs) result["category"].push_back(coded("observation-category", "vital-signs"));
  add_value(value, result);
  result["bodySite"] = document_.concept_of(observation.child("targetSiteCode")).json();
  for (const Node flag : observation.children("interpretationCode")) result["interpretation"].push_back(document_.concept_of(flag).json());
  for (const Node reference : observation.children("referenceRange")) {
    const Node range = reference.child("observationRange"), limits = range.child("value");
    if (!is_among(code_in(range, "interpretationCode"), {"", "N"})) continue;
    result["referenceRange"].push_back({{"low", quantity_of(limits.child("low"))},
                                        {"high", quantity_of(limits.child("high"))},
                                        {"text", first_of({document_.words_of(range.child("text")), flat_text(limits)})}});
  }
  // FHIR cannot hold a time of day without its zone, but it tells two results of one day apart.
  if (const std::string local = time_of(effective, "+0000"); local.size() > when.size() && local.substr(11, 5) != "00:00")
    add_note(result, when + " " + local.substr(11, 5));
  if (result.contains("dataAbsentReason")) add_note(result, document_.words_of(observation.child("text")));
  // The narrative is what the author saw, and may have another value.
  const Row* const row = text_.row_of(document_.target_of(observation.child("text")), {});
  if (const std::string words = row == nullptr ? "" : document_.quote(row->text);
      words.find(attribute_of(value, "value")) == std::string::npos)
    add_note(result, words);
  add(std::move(result), observation, nullptr, what, false);
  for (const Node one : acts_below(observation)) {
    if (!is_named(one, "act") && attribute_of(one.parent(), "typeCode") == "COMP") leave_unread(one);
  }
}

}  // namespace caduceus::formats::cda
