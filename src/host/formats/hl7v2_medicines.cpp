// Translates prescriptions (RXO, RXE), dispenses (RXD), and administrations and vaccinations (RXA).
#include <algorithm>

#include "core/base/shown_text.h"
#include "host/formats/hl7v2_translation.h"

namespace caduceus::formats::v2 {
namespace {

// Systems write instructions in the code's place or in the text's.
std::string instructions_in(const Field& field) {
  clinical::Texts all;
  for (const Field& one : field.repetitions()) all.push_back(words_of(one));
  return clinical::joined(all, "; ");
}

std::string amount_in(const Field& amount, const Field& unit) {
  return amount.empty() ? "" : one_line(amount.text() + " " + unit_in(unit));
}

// A request to stop or hold counts at once, but the answer that it cannot be done (UC, UD, UH) does not.
std::string prescription_status(const Segment& orc) {
  return clinical::first_of(
      {translated(orc[1].code(), {{"CA OC CR UA", "cancelled"}, {"DC OD DR RP RU RQ", "stopped"}, {"HD OH HR", "on-hold"}}),
       translated(orc[5].code(), {{"CA", "cancelled"}, {"DC RP", "stopped"}, {"HD", "on-hold"}, {"CM", "completed"}}),
       translated(orc[1].code(), {{"NW OK XO XX XR RO RL OE OR RE SC RF AF OF FU UC UD UH PA CH", "active"}}, "unknown")});
}

// Has the parts of a TQ1 segment, or of the TQ field of versions before 2.5.
struct Schedule {
  Field quantity, pattern, times, interval, duration, start, end, priority, condition, text, conjunction, occurrences;
};

std::vector<Schedule> schedules_in(Segments segments, const Field& old_form) {
  std::vector<Schedule> all;
  for (const Segment& one : segments) {
    if (one.name() == "TQ1")
      all.push_back({one[2], one[3], one[4], one[5], one[6], one[7], one[8], one[9], one[10], one[11], one[12], one[14]});
  }
  for (const Field& one : all.empty() ? old_form.repetitions() : std::vector<Field>())
    all.push_back({one[1], one[2], one[2][2], {}, one[3], one[4], one[5], one[6], one[7], one[8], one[9], one[12]});
  return all;
}

// Returns a TQ1's duration, or one such as D7 for seven days.
Json length_in(const Field& duration) {
  const std::string code = duration.code();
  const std::string unit = translated(code.substr(0, 1), {{"S", "s"}, {"M", "min"}, {"H", "h"}, {"D", "d"}, {"W", "wk"}, {"L", "mo"}});
  return unit.empty() ? quantity_of(code, duration[2].code()) : quantity_of(code.substr(1), unit);
}

Json scheduled_dosage(const Translation& to, const Schedule& schedule) {
  clinical::Texts patterns;
  for (const Field& one : schedule.pattern.repetitions())
    patterns.push_back(words_of(one[1]) == schedule.times.text() ? one.code() : words_of(one[1]));
  if (!schedule.interval.empty()) patterns.push_back("Q" + amount_in(schedule.interval[1], schedule.interval[2]));
  patterns.push_back(one_line(schedule.times.text()));
  Json repeat{{"count", decimal(schedule.occurrences.code())}};
  const Json length = length_in(schedule.duration);
  if (schedule.end.empty() && !length.is_null()) {
    repeat["boundsDuration"] = length;
  } else {
    repeat["boundsPeriod"] = {{"start", to.time(schedule.start)}, {"end", to.time(schedule.end)}};
  }
  const bool is_one = clinical::is_among(schedule.quantity.text(), {"", "1"});
  const clinical::Texts words{is_one ? "" : "quantity " + amount_in(schedule.quantity[1], schedule.quantity[2]),
                              length.is_null() ? schedule.duration.text() : "", schedule.condition.text(), schedule.text.text()};
  Json dosage{{"text", clinical::joined(words, "; ")},
              {"timing",
               {{"event", list_of(repeat.contains("boundsDuration") ? to.time(schedule.start) : "")},
                {"repeat", repeat},
                {"code", {{"text", clinical::joined(patterns, " ")}}}}}};
  if (schedule.priority.code() == "PRN" || schedule.pattern.code().starts_with("PRN")) dosage["asNeededBoolean"] = true;
  return dosage;
}

// Returns what all dosages of an RXE or RXO share. An RXE has the amount one field later.
Json dose_of(Segments from) {
  const Segment& rx = from.front();
  const bool is_encoded = rx.name() == "RXE";
  const std::size_t at = is_encoded ? 3 : 2;
  const Json least = quantity_of(rx[at].code(), unit_in(rx[at + 2])), most = quantity_of(rx[at + 1].code(), unit_in(rx[at + 2]));
  Json dose = most.is_null() || most == least ? Json{{"doseQuantity", least}} : Json{{"doseRange", {{"low", least}, {"high", most}}}};
  const std::string per = rx[is_encoded ? 22 : 17].text();
  const clinical::Texts words{least.is_null() ? amount_in(rx[at], rx[at + 2]) : "", per.empty() ? "" : "per " + per,
                              is_encoded ? amount_in(rx[23], rx[24]) : amount_in(rx[21], rx[22]), instructions_in(rx[7])};
  return {{"patientInstruction", clinical::joined(words, "; ")},
          {"site", concept_of(first_named(from, "RXR")[2])},
          {"route", concept_of(first_named(from, "RXR")[1])},
          {"doseAndRate", list_of(std::move(dose))}};
}

// The strength of a liquid means nothing without its volume.
std::string strength_in(const Segment& rx) {
  const std::size_t amount = rx.name() == "RXE" ? 25 : 18, volume = rx.name() == "RXE" ? 33 : 25;
  return rx[amount].empty() ? "" : clinical::joined({amount_in(rx[amount], rx[amount + 1]), amount_in(rx[volume], rx[volume + 1])}, " / ");
}

// A mixture is named with its components, since the additive matters more than the bag of saline.
Json product_of(Segments from) {
  const Segment& rx = from.front();
  const bool is_encoded = rx.name() == "RXE";
  const Field product = rx[is_encoded ? 2 : 1];
  const std::string name = words_of(product), code = product.code(), strength = strength_in(rx);
  if (rx.name() == "ORC") return {};
  clinical::Texts names{
      strength.empty() || name.find(strength.substr(0, strength.find(' '))) != std::string::npos ? name : name + " (" + strength + ")"};
  for (const Segment& one : from) {
    if (one.name() == "RXC" && (code.empty() || one[2].code() != code))
      names.push_back(one_line(words_of(one[2]).append(" ").append(amount_in(one[3], one[4]))));
  }
  Json coded = names.size() == 1 ? concept_of(product) : Json();
  coded["text"] = clinical::first_of({clinical::joined(names, " + "), is_encoded ? "" : instructions_in(rx[6])});
  return coded;
}

void add_dosages(Translation& to, Json& request, Segments order, Segments from) {
  constexpr std::size_t most_schedules = 32;
  std::vector<Schedule> schedules = schedules_in(from, from.front().name() == "RXE" ? from.front()[1] : Field());
  if (schedules.empty()) schedules = schedules_in(order, first_named(order, "ORC")[7]);
  if (schedules.size() > most_schedules) to.leave_unread(Unread::Topic::medicines, from.front());
  schedules.resize(std::clamp<std::size_t>(schedules.size(), 1, most_schedules));
  Json dose = dose_of(from);
  const std::string unit = unit_in(from.front()[from.front().name() == "RXE" ? 5 : 4]);
  const bool is_ending = request["status"] == "stopped" || request["status"] == "cancelled";
  int step = 1;
  for (const Schedule& schedule : schedules) {
    Json dosage = scheduled_dosage(to, schedule);
    // Dates alone are no new schedule, and must not replace that of the order which is stopped.
    if (Json& repeat = dosage["timing"]["repeat"];
        is_ending && schedules.size() == 1 && schedule.pattern.empty() && schedule.interval.empty())
      request["dispenseRequest"]["validityPeriod"].swap(repeat["boundsPeriod"]);
    dosage.update(dose);
    // The steps of a taper have their own amounts.
    if (schedules.size() > 1 && !unit.empty() && unit_in(schedule.quantity[2]) == unit) dosage.erase("doseAndRate");
    dosage["sequence"] = schedule.conjunction.code() == "S" ? step++ : step;
    request["dosageInstruction"].push_back(std::move(dosage));
    dose = {{"doseAndRate", dose["doseAndRate"]}};
  }
}

// The ordering system and the pharmacy both report on an order, and quote each other's numbers with their namespaces.
Json order_numbers(const Translation& to, const Segment& orc) {
  Json all = Json::array();
  for (const std::size_t field : {2U, 3U}) {
    const Field number = orc[field];
    if (number[1].empty()) continue;
    const std::string value = (field == 2 ? "placer/" : "filler/") + number.code();
    if (!issuer_of(number).empty()) all.push_back(issued_identifier(value, issuer_of(number)));
    if (to.is_own(number)) all.push_back(issued_identifier(value, to.sender));
  }
  return all;
}

// Only an inpatient order ends with its stay. Unless the sender says so, that is no medicine that could be taken home.
std::string order_category(const Translation& to, Segments order, Segments from) {
  const Segment &orc = first_named(order, "ORC"), &rx = from.front();
  if (!orc[29].empty()) return translated(orc[29].code(), {{"I", "inpatient"}, {"O", "outpatient"}});
  const std::vector<Schedule> schedules = schedules_in(order, rx.name() == "RXE" ? rx[1].otherwise(orc[7]) : orc[7]);
  const bool has_end = std::ranges::any_of(schedules, [](const Schedule& one) { return !one.end.empty() || !one.duration.empty(); });
  const bool has_refills = !clinical::is_among(rx[rx.name() == "RXE" ? 12 : 13].code(), {"", "0"});
  const bool is_once =
      schedules.size() == 1 && clinical::lower_case(schedules[0].pattern.code()) == "once" && schedules[0].priority.code() != "PRN";
  const bool is_of_ward = is_once || first_named(from, "RXR")[1].code().starts_with("IV");
  return clinical::is_among(to.visit.kind, {"IMP", "EMER"}) && is_of_ward && !has_end && !has_refills ? "inpatient" : "";
}

void translate_prescription(Translation& to, Segments order, Segments from) {
  const Segment& orc = first_named(order, "ORC");
  Json request{{"resourceType", "MedicationRequest"},
               {"status", prescription_status(orc)},
               {"statusReason", concept_of(orc[16])},
               {"intent", "order"},
               {"identifier", order_numbers(to, orc)},
               {"category", list_of(standard_concept("medicationrequest-category", order_category(to, order, from)))},
               {"encounter", to.visit.reference},
               {"medicationCodeableConcept", product_of(from)},
               {"authoredOn", clinical::first_of({to.time(orc[9]), to.sent})},
               {"requester", {{"display", clinician_in(orc[12])}}},
               {"note", list_of("text", to.take_notes(from))}};
  if (from.front().name() != "ORC") {
    add_dosages(to, request, order, from);
    // Without a namespace, only the product shows that another system quotes the placer's number.
    const Field product = from.front()[from.front().name() == "RXE" ? 2 : 1];
    if (!orc[2][1].empty() && issuer_of(orc[2]).empty() && !product.empty())
      request["identifier"].push_back(
          issued_identifier("order/" + orc[2].code() + "/" + clinical::first_of({product.code(), product.code(2)}), to.facility()));
  }
  to.add(from.front(), std::move(request));
}

void translate_administration(Translation& to, Segments from) {
  const Segment &rxa = from.front(), &rxr = first_named(from.first(std::min<std::size_t>(from.size(), 2)), "RXR");
  const bool is_vaccine = to.type == "VXU" || rxa[5].code(3) == "CVX";
  if (is_vaccine && rxa[5].code() == "998") return;  // CVX's "no vaccine administered" only carries observations
  const std::string outcome = translated(rxa[20].code(), {{"RE NA", "not-done"}}, rxa[18].empty() ? "completed" : "not-done");
  const std::string partly = rxa[20].code() == "PA" ? "Partially administered" : "";
  const Json dose = is_vaccine && rxa[6].code() == "999" ? Json() : quantity_of(rxa[6].code(), unit_in(rxa[7]));  // 999 is "unknown"
  Json given{{"resourceType", is_vaccine ? "Immunization" : "MedicationAdministration"},
             {"identifier", to.identifiers(rxa[5].code() + "/" + rxa[3].code())},
             {"status", rxa[21].code() == "D" ? "entered-in-error" : outcome},
             {"statusReason", is_vaccine ? concept_of(rxa[18]) : list_of(concept_of(rxa[18]))},
             {is_vaccine ? "vaccineCode" : "medicationCodeableConcept", concept_of(rxa[5])},
             {is_vaccine ? "occurrenceDateTime" : "effectiveDateTime", to.time(rxa[3])},
             {"note", list_of("text", clinical::joined({partly, instructions_in(rxa[9]), to.take_notes(from)}, "\n"))}};
  const Json how{{"site", concept_of(rxr[2])}, {"route", concept_of(rxr[1])}, {is_vaccine ? "doseQuantity" : "dose", dose}};
  (is_vaccine ? given : given["dosage"]).update(how);
  if (is_vaccine) given["lotNumber"] = rxa[15].code();
  to.add(rxa, std::move(given));
}

void translate_dispense(Translation& to, Segments from, const Json& numbers, bool is_cancelled) {
  const Segment& rxd = from.front();
  to.add(rxd, {{"resourceType", "MedicationDispense"},
               {"authorizingPrescription", list_of("identifier", numbers.empty() ? Json() : numbers.front())},
               {"identifier", to.identifiers(rxd[7].code() + "/" + rxd[3].code())},
               {"status", is_cancelled ? "cancelled" : "completed"},
               {"medicationCodeableConcept", concept_of(rxd[2])},
               {"quantity", quantity_of(rxd[4].code(), unit_in(rxd[5]))},
               {"whenHandedOver", to.time(rxd[3])},
               {"note", list_of("text", clinical::joined({rxd[9].text(), to.take_notes(from)}, "\n"))}});
}

}  // namespace

void translate_medicines(Translation& to, Segments order) {
  const std::string status = prescription_status(first_named(order, "ORC"));
  const Json numbers = order_numbers(to, first_named(order, "ORC"));
  // An ORM that ends an order need not say of what kind it was.
  const auto is_detail = [](const Segment& one) { return clinical::is_among(one.name(), {"OBR", "RQD", "ODS", "ODT"}); };
  const bool may_be_medicine = clinical::is_among(to.type, {"RDE", "OMP"}) || (to.type == "ORM" && std::ranges::none_of(order, is_detail));
  // What the pharmacy has encoded replaces what was requested.
  auto prescription = std::ranges::find(order, std::string_view("RXE"), &Segment::name);
  if (prescription == order.end()) prescription = std::ranges::find(order, std::string_view("RXO"), &Segment::name);
  if (prescription != order.end()) {
    translate_prescription(to, order, {prescription, order.end()});
  } else if (order.front().name() == "ORC" && may_be_medicine && !clinical::is_among(status, {"active", "unknown"})) {
    translate_prescription(to, order, order);
  } else if (order.front().name() == "ORC" && order.size() == 1 && to.type != "MDM") {
    to.leave_unread(Unread::Topic::other, order.front());
  }
  for (; !order.empty(); order = order.subspan(1)) {
    if (order.front().name() == "RXA") translate_administration(to, order);
    if (order.front().name() == "RXD") translate_dispense(to, order, numbers, status == "cancelled");
  }
}

}  // namespace caduceus::formats::v2
