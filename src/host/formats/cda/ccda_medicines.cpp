// Translates the medicines, dispenses and vaccinations of CDA.
#include <algorithm>

#include "core/clinical/text/dates.h"
#include "host/formats/cda/ccda_section.h"
#include "host/formats/cda/cda_medicine_row.h"
#include "host/formats/cda/cda_products.h"

namespace caduceus::formats::cda {
namespace {

// Returns the ids of the prescriptions or planned treatments that an act of IHE Pharmacy is about.
Json referenced_items(Node act) {
  Json all = Json::array();
  for (const Node one : acts_below(act)) {
    if (!is_among(code_in(one), {"MTPItem", "PREItem"})) continue;
    for (const Json& id : identifiers_of(one)) all.push_back(id);
  }
  return all;
}

Json reasons_for(Document& document, Node act) {
  Json all = Json::array();
  for (const Node one : acts_below(act)) {
    if (attribute_of(one.parent(), "typeCode") != "RSON" || is_negated(one) || is_negated(one.parent())) continue;
    Concept why = document.concept_of(one.child(has_template(one, {"4.53"}) ? "code" : "value"));
    if (why.empty()) why.text = document.words_of(one.child("text"));
    all.push_back(why.json());
  }
  return all;
}

// Some systems fill in a missing end with the start, or with the day of the document.
bool is_own_end(const std::string& start, const std::string& end, const std::string& written) {
  return end != start && end.substr(0, 10) != written.substr(0, 10);
}

// An end that repeats an earlier start is filled in, but what is ordered on the document's day may be meant for that day alone.
bool is_short_course(const std::string& start, const std::string& end, const std::string& written) {
  const auto from = clinical::seconds_of(start), to = clinical::seconds_of(end);
  return from && to && (*from < *to || start.substr(0, 10) == written.substr(0, 10)) && *to - *from <= 31 * clinical::one_day;
}

}  // namespace

// Most systems mark every activity "completed", also those that the patient takes today.
std::string SectionReader::medicine_status(Node activity, Stated stated, const Setting& setting) const {
  if (setting.concern == "nullified") return "entered-in-error";
  const std::string end = time_of(course_of(activity).child("high"));
  const std::string code = lower_case(code_in(activity, "statusCode"));
  const bool is_stopped = is_among(code, {"aborted", "cancelled"}), is_held = is_among(code, {"suspended", "held"});
  if (is_negated(activity)) return "not-taken";
  if (code == "new" || is_among(attribute_of(activity, "moodCode"), {"PRP", "PRMS"})) return "intended";
  const bool is_of_procedure = (setting.is_of_procedure || listing_ == Listing::procedures) && has_happened(activity) && code != "active";
  if (listing_ == Listing::given_medicines || is_of_procedure) return "completed";
  if (stated == Stated::unclear || (stated == Stated::active && (is_stopped || is_held))) return "unknown";
  if (is_stopped || stated == Stated::ended) return "stopped";
  if (is_held || stated == Stated::paused) return "on-hold";
  const bool ends_before_start = end.substr(0, 10) < time_of(course_of(activity)).substr(0, std::min<std::size_t>(end.size(), 10));
  if (is_over(end)) return stated == Stated::active || ends_before_start ? "unknown" : "completed";
  if (listing_ == Listing::plans && !has_happened(activity)) return "intended";
  const bool is_active = stated == Stated::active || code == "active" || !end.empty();
  return is_active && listing_ != Listing::earlier_medicines ? "active" : "unknown";
}

void SectionReader::read_medicine(Node activity, const Setting& setting) {
  const Node material = material_of(activity);
  Concept what = product_of(document_, activity);
  // A negation without a product may mean "none", "none given here" or "not known". Its words say which.
  if (what.is_placeholder() || !activity.attribute("nullFlavor").empty() ||
      (is_negated(activity) && (what.codings.empty() || what.is_denial())))
    return leave_unread(activity);
  const Row* const row = row_of(activity, material.child("code"), what);
  what = with_ingredients(document_, material, std::move(what));
  const Node course = course_of(activity);
  const std::string end = time_of(course.child("high"));
  const std::string words = row == nullptr ? "" : " " + lower_case(document_.quote(row->text));
  const auto says = [&](std::string_view word) { return words.find(word) != std::string::npos; };
  Stated stated = stated_status(activity, row);
  // Systems leave the coded status as it was when a course runs out. Only the narrative can contradict such an end.
  if (stated == Stated::active && is_over(end) && is_own_end(time_of(course), end, document_.date()) && !says(" active"))
    stated = Stated::nothing;
  const std::string status = medicine_status(activity, stated, setting);
  Json medicine{{"resourceType", "MedicationStatement"},
                {"status", status},
                {"medicationCodeableConcept", what.json()},
                {"dateAsserted", document_.date()}};
  // An end that the same document contradicts must not take the medicine off the list.
  medicine["effectivePeriod"] = {{"start", time_of(course)}, {"end", status == "unknown" && is_over(end) ? "" : end}};
  // Some systems end every medicine on the day of the export, but a short course probably does end then. The chart warns of such a period.
  if (status == "unknown" && is_over(end) && is_short_course(time_of(course), end, document_.date()))
    medicine["extension"].push_back({{"url", "caduceus:doubted-period"}, {"valuePeriod", {{"start", time_of(course)}, {"end", end}}}});
  // What was taken at admission or given on the ward may have the id of the long-term prescription, and must not end it.
  if (listing_ == Listing::medicines || (listing_ == Listing::none && !setting.is_of_procedure))
    medicine["identifier"] = identifiers_of(activity);
  if (listing_ == Listing::earlier_medicines) medicine["context"] = setting.visit;
  if (!what.is_denial()) medicine["dosage"] = dosages_of(document_, activity);
  medicine["reasonCode"] = reasons_for(document_, activity);
  // A coded rhythm would read as a standing order if only the narrative says "as needed".
  if (says(" prn") || says("as needed")) medicine["dosage"][0]["text"] = first_of({as_needed_cells(*row), row->text});
  for (const std::string& more :
       {flat_text(material.child("name")), flat_text(material.child("desc")), document_.concept_of(material.child("formCode")).name()}) {
    if (lower_case(what.name()).find(lower_case(more)) == std::string::npos) add_note(medicine, more);
  }
  // Another hospital may know the product only by its brand.
  if (const Concept brand{{}, flat_text(material.child("name"))}; what.has_specific_code() && !brand.empty() && !brand.is_placeholder())
    medicine["medicationCodeableConcept"]["coding"].push_back({{"display", brand.text}});
  if (row == nullptr) add_note(medicine, document_.words_of(activity.child("text")));
  text_.cover(row, what);
  Json reference = add(std::move(medicine), activity, row, what, true);
  // A list of which nothing is known omits no medicine.
  if (std::ranges::count(what.codings, "no-medication-info", &Concept::Coding::code) == 0) medicines_.push_back(std::move(reference));
}

bool SectionReader::read_prohibition(Node act, const Setting& setting) {
  if (!is_negated(act) || has_happened(act) || !act.attribute("nullFlavor").empty() || listing_ == Listing::given_medicines) return false;
  const bool is_procedure = kind_of(act) == Listing::procedures;
  const Node code = (is_procedure ? act : material_of(act)).child("code");
  const Concept what = is_procedure ? document_.concept_of(code) : product_of(document_, act);
  // Systems also negate an entry that only fills an empty section, such as "Procedure".
  if (!what.has_specific_code() || code_in(act) == "71388002" || what.is_denial() || lower_case(what.name()).starts_with("no "))
    return false;
  const Json period{{"start", time_of(course_of(act))}, {"end", time_of(course_of(act).child("high"))}};
  const bool is_lifted = is_among(code_in(act, "statusCode"), {"aborted", "cancelled"});
  const char* const lifted = is_procedure ? "revoked" : "cancelled";
  Json order{{"resourceType", is_procedure ? "ServiceRequest" : "MedicationRequest"},
             {"identifier", identifiers_of(act)},
             {"status", is_lifted ? lifted : "active"},
             {"intent", "order"},
             {"doNotPerform", true},
             {is_procedure ? "code" : "medicationCodeableConcept", what.json()},
             {"authoredOn", document_.date()},
             {"reasonCode", reasons_for(document_, act)}};
  (is_procedure ? order["occurrencePeriod"] : order["dosageInstruction"][0]["timing"]["repeat"]["boundsPeriod"]) = period;
  if (setting.concern == "nullified") order["status"] = "entered-in-error";
  add(std::move(order), act, row_of(act, code, what), what, true);
  return true;
}

void SectionReader::read_dispense(Node supply, const Setting& setting) {
  const Concept what = product_of(document_, supply);
  if (what.is_placeholder()) return leave_unread(supply);
  const bool is_cancelled = is_negated(supply) || is_among(code_in(supply, "statusCode"), {"aborted", "cancelled"});
  const char* const status = is_cancelled ? "cancelled" : "completed";
  Json dispense{{"resourceType", "MedicationDispense"},
                {"identifier", identifiers_of(supply)},
                {"status", setting.concern == "nullified" ? "entered-in-error" : status},
                {"medicationCodeableConcept", with_ingredients(document_, material_of(supply), what).json()},
                {"quantity", quantity_of(supply.child("quantity"))},
                // IHE Pharmacy dates a dispense by its author, who may be the document's.
                {"whenHandedOver",
                 first_of({time_of(supply.child("effectiveTime")), time_of(supply.child("author").child("time")), document_.date()})},
                {"dosageInstruction", dosages_of(document_, supply)}};
  medicines_.push_back(add(std::move(dispense), supply, row_of(supply, material_of(supply).child("code"), what), what, true));
}

// A pharmacist's advice names a prescription by its id. Only a final one that ends or suspends it can be applied.
void SectionReader::read_advice(Node advice, const Setting& setting) {
  const std::string code = code_in(advice);
  const Json items = referenced_items(advice);
  const bool is_final = code_in(advice, "statusCode") == "completed" && setting.concern != "nullified" && !is_negated(advice);
  if (is_final && !items.empty() && is_among(code, {"CANCEL", "SUSPEND"})) {
    add({{"resourceType", "MedicationStatement"},
         {"identifier", items},
         {"status", code == "CANCEL" ? "stopped" : "on-hold"},
         {"statusReason", Json::array({Concept{{}, document_.words_of(advice.child("text"))}.json()})},
         {"dateAsserted", first_of({time_of(advice.child("effectiveTime")), document_.date()})}},
        advice, row_of(advice, {}, {}), {}, true);
    return;
  }
  leave_unread(advice);
  if (!is_final || code != "CHANGE") return;
  for (const Node one : acts_below(advice)) {
    if (is_named(one, "organizer") || !product_of(document_, one).empty()) read_act(one, setting);
  }
}

void SectionReader::read_vaccination(Node activity, const Setting& setting) {
  const Node material = material_of(activity);
  const Concept what = product_of(document_, activity);
  if (what.is_placeholder() || (is_negated(activity) && what.is_denial()) || !activity.attribute("nullFlavor").empty())
    return leave_unread(activity);
  const bool is_omitted =
      is_negated(activity) || is_among(lower_case(code_in(activity, "statusCode")), {"aborted", "cancelled", "held", "suspended"});
  const std::string time = first_of({time_of(activity.child("effectiveTime")), time_of(activity.child("effectiveTime").child("high"))});
  Json made;
  if (has_happened(activity) || is_omitted) {
    const Json reasons = reasons_for(document_, activity);
    made = {{"resourceType", "Immunization"},
            {"status", is_omitted ? "not-done" : "completed"},
            {"statusReason", is_omitted && !reasons.empty() ? reasons.front() : Json()},
            {"vaccineCode", what.json()},
            {"lotNumber", flat_text(material.child("lotNumberText"))},
            {"route", document_.concept_of(activity.child("routeCode")).json()},
            {"doseQuantity", quantity_of(activity.child("doseQuantity"))}};
  } else {
    made = {{"resourceType", "ServiceRequest"}, {"status", "active"}, {"intent", "plan"}, {"code", what.json()}};
  }
  made["occurrenceDateTime"] = time;
  if (setting.concern == "nullified") made["status"] = "entered-in-error";
  add(std::move(made), activity, row_of(activity, material.child("code"), what), what, false);
}

}  // namespace caduceus::formats::cda
