// Translates the medication activities of C-CDA.
#include <algorithm>

#include "core/clinical/terminology.h"
#include "host/formats/ccda_section.h"

namespace caduceus::formats::cda {
namespace {

// Returns the time during which a medicine is taken. The other effectiveTime elements say how often.
Node course_of(Node activity) {
  return activity.find_child(
      [](Node one) { return is_named(one, "effectiveTime") && !(time_of(one) + time_of(one.child("high"))).empty(); });
}

Json repeat_of(Node time) {
  const Node period = time.child("period"), least = period.child("low").empty() ? period : period.child("low"), most = period.child("high");
  const std::string length = attribute_of(least, "value"), unit = attribute_of(least, "unit");
  const bool is_read = is_among(unit, {"s", "min", "h", "d", "wk", "mo", "a"}) && (most.empty() || attribute_of(most, "unit") == unit);
  if (!is_read || decimal(length).is_null() || length.find_first_not_of("0.") == std::string::npos) return {};
  // CDA writes "three times a day" as every 8 hours, at times that the institution chooses.
  if (attribute_of(time, "institutionSpecified") == "true" && most.empty() && unit == "h" && is_among(length, {"6", "8", "12", "24"}))
    return {{"frequency", 24 / least.attribute("value").as_int()}, {"period", 1}, {"periodUnit", "d"}};
  return {{"frequency", 1}, {"period", decimal(length)}, {"periodMax", decimal(attribute_of(most, "value"))}, {"periodUnit", unit}};
}

Json timing_of(Node activity) {
  Json timing;
  Texts events;
  for (const Node time : activity.children("effectiveTime")) {
    Json repeat = repeat_of(time);
    // One rhythm of several would be a wrong dose. The entry's row has the words.
    if (attribute_of(time, "operator") == "E" || !time.child("comp").empty() || (!repeat.is_null() && !timing.is_null())) return {};
    if (!repeat.is_null()) timing["repeat"] = std::move(repeat);
    events.push_back(code_in(time, "event"));
  }
  for (const std::string& event : events) {
    if (is_among(event, {"HS", "WAKE", "C", "CM", "CD", "CV", "AC", "ACM", "ACD", "ACV", "PC", "PCM", "PCD", "PCV"}))
      timing["repeat"]["when"].push_back(event);
  }
  return timing;
}

Node material_of(Node activity) {
  const Node product = activity.child("consumable").child("manufacturedProduct");
  return product.child(product.child("manufacturedMaterial").empty() ? "manufacturedLabeledDrug" : "manufacturedMaterial");
}

Concept product_named(Document& document, Node material) {
  Concept what = document.concept_of(material.child("code"));
  if (!what.has_specific_code()) what.codings.clear();
  if (what.name().empty() || what.is_placeholder()) what.text = document.words_of(material.child("name"));
  return what;
}

}  // namespace

Json SectionReader::dosage_of(Node activity) {
  const Node dose = activity.child("doseQuantity"), limit = activity.child("maxDoseQuantity");
  Json amount = quantity_of(dose.child("center").empty() ? dose : dose.child("center"));
  if (!amount.is_null() && is_among(amount.value("unit", ""), {"", "1"}))
    amount["unit"] = attribute_of(activity.child("administrationUnitCode"), "displayName");
  Json dosage{{"timing", timing_of(activity)}, {"route", document_.concept_of(activity.child("routeCode")).json()}};
  dosage["doseAndRate"].push_back({{"doseQuantity", std::move(amount)},
                                   {"doseRange", {{"low", quantity_of(dose.child("low"))}, {"high", quantity_of(dose.child("high"))}}},
                                   {"rateQuantity", quantity_of(activity.child("rateQuantity"))}});
  dosage["maxDosePerPeriod"] = {{"numerator", quantity_of(limit.child("numerator"))},
                                {"denominator", quantity_of(limit.child("denominator"))}};
  const Node criterion = activity.child("precondition").child("criterion");
  Concept need = document_.concept_of(criterion.child("value"));
  if (need.empty()) need.text = document_.words_of(criterion.child("text"));
  dosage["asNeededCodeableConcept"] = need.json();
  if (need.empty() && code_in(criterion) == "ASSERTION") dosage["asNeededBoolean"] = true;
  return dosage;
}

// Most systems mark every activity "completed", also those that the patient takes today.
std::string SectionReader::medicine_status(Node activity, Stated stated, const std::string& end) const {
  const std::string code = lower_case(code_in(activity, "statusCode"));
  const bool is_stopped = is_among(code, {"aborted", "cancelled"}), is_held = is_among(code, {"suspended", "held"});
  if (is_negated(activity)) return "not-taken";
  if (code == "new" || is_among(attribute_of(activity, "moodCode"), {"PRP", "PRMS"})) return "intended";
  if (listing_ == Listing::given_medicines) return "completed";
  if (stated == Stated::unclear || (stated == Stated::active && (is_stopped || is_held))) return "unknown";
  if (is_stopped || stated == Stated::ended) return "stopped";
  if (is_held || stated == Stated::paused) return "on-hold";
  if (is_over(end)) return stated == Stated::active ? "unknown" : "completed";
  const bool is_active = stated == Stated::active || code == "active" || !end.empty();
  return is_active && listing_ == Listing::medicines ? "active" : "unknown";
}

void SectionReader::read_medicine(Node activity, const std::string& concern) {
  const Node material = material_of(activity);
  Concept what = product_named(document_, material);
  // A negation without a product may mean "none", "none given here" or "not known". Its words say which.
  if (what.is_placeholder() || !activity.attribute("nullFlavor").empty() || (is_negated(activity) && what.codings.empty()))
    return leave_unread(activity);
  const Row* const row = row_of(activity, material.child("code"), what);
  const Node course = course_of(activity);
  const std::string end = time_of(course.child("high"));
  const std::string words = row == nullptr ? "" : " " + lower_case(document_.quote(row->text));
  const auto says = [&](std::string_view word) { return words.find(word) != std::string::npos; };
  Stated stated = stated_status(activity, row);
  // Systems leave the coded status as it was when a course runs out. Only the narrative can contradict such an end.
  const bool has_run_out = is_over(end) && end != time_of(course) && end.substr(0, 10) != document_.date().substr(0, 10);
  if (stated == Stated::active && has_run_out && !says(" active")) stated = Stated::nothing;
  const std::string status = concern == "nullified" ? "entered-in-error" : medicine_status(activity, stated, end);
  Json medicine{{"resourceType", "MedicationStatement"},
                {"status", status},
                {"medicationCodeableConcept", what.json()},
                {"dateAsserted", document_.date()}};
  // An end that the same document contradicts must not take the medicine off the list.
  medicine["effectivePeriod"] = {{"start", time_of(course)}, {"end", status == "unknown" && is_over(end) ? "" : end}};
  if (const clinical::Identifier id = identifier_of(activity.child("id")); listing_ == Listing::medicines && !id.system.empty())
    medicine["identifier"].push_back({{"system", id.system}, {"value", id.value}});
  medicine["dosage"].push_back(dosage_of(activity));
  // A coded rhythm would read as a standing order if only the narrative says "as needed".
  const bool is_in_dosage = row != nullptr && (says(" prn") || says("as needed"));
  if (is_in_dosage) medicine["dosage"][0]["text"] = row->text;
  for (const Node one : acts_below(activity)) {
    if (is_negated(one) || is_negated(one.parent())) continue;
    if (attribute_of(one.parent(), "typeCode") == "RSON") medicine["reasonCode"].push_back(document_.concept_of(one.child("value")).json());
    if (!is_named(one, "substanceAdministration")) continue;
    // The directions in words, or a step of a taper.
    Json step = dosage_of(one);
    step["text"] = document_.words_of(one.child("text"));
    step["timing"]["repeat"]["boundsPeriod"] = {{"start", time_of(course_of(one))}, {"end", time_of(course_of(one).child("high"))}};
    medicine["dosage"].push_back(std::move(step));
  }
  if (row == nullptr) add_note(medicine, document_.words_of(activity.child("text")));
  text_.cover(row, what);
  add(std::move(medicine), activity, is_in_dosage ? nullptr : row, what, true);
}

}  // namespace caduceus::formats::cda
