// Translates prescriptions (RXO, RXE), dispenses (RXD), and administrations and vaccinations (RXA).
#include <algorithm>
#include <utility>

#include "core/base/shown_text.h"
#include "host/formats/hl7v2/hl7v2_timing.h"

namespace caduceus::formats::v2 {
namespace {

// An order that another one replaces has that as its reason, so that a chart sees no conflict between the two.
Json status_reason(const Translation& to, const Segment& orc) {
  const bool is_replaced = clinical::is_among(orc[1].code(), {"RP", "RU", "RQ"}) || orc[5].code() == "RP";
  return orc[16].empty() && is_replaced ? Json{{"text", to.in_own_language("Replaced/已替换")}} : concept_of(orc[16]);
}

// Has the numbers of the fields that an RXO and an RXE both have.
struct OrderFields {
  std::size_t product, least, most, unit, form, instructions, remarks, quantity, per, rate, strength, volume, indication, limit;
};
OrderFields fields_of(const Segment& rx) {
  return rx.name() == "RXE" ? OrderFields{2, 3, 4, 5, 6, 7, 21, 10, 22, 23, 25, 33, 27, 19}
                            : OrderFields{1, 2, 3, 4, 5, 7, 6, 11, 17, 21, 18, 25, 20, 23};
}

// Returns the first segment and those that belong to it, such as its route.
Segments segments_of_first(Segments from) {
  const auto is_next = [](const Segment& one) { return clinical::is_among(one.name(), {"RXO", "RXE", "RXD", "RXG", "RXA", "OBR"}); };
  return {from.begin(), std::find_if(from.begin() + 1, from.end(), is_next)};
}

Json concepts_of(const Field& field) {
  Json all = Json::array();
  for (const Field& one : field.repetitions()) all.push_back(concept_of(one));
  return all;
}

// Systems write a zero for a limit that they lack.
bool is_zero_amount(const Field& total) { return !total[1].empty() && total.code().find_first_not_of("0.") == std::string::npos; }

// Converts a total daily dose to a Ratio. Null if it has no number.
Json daily_limit(const Field& total) {
  const Json most = is_zero_amount(total) ? Json() : quantity_of(total.code(), unit_in(total[2]));
  if (most.is_null()) return {};
  return {{"numerator", most}, {"denominator", {{"value", 1}, {"unit", "day"}, {"system", "http://unitsofmeasure.org"}, {"code", "d"}}}};
}
bool is_read_limit(const Field& total) { return is_zero_amount(total) || !daily_limit(total).is_null(); }

// Says whether a name has these words, whatever their case and spacing.
bool is_in_name(const std::string& name, const std::string& words) {
  const auto plain = [](std::string text) {
    std::erase(text, ' ');
    return clinical::lower_case(std::move(text));
  };
  const std::string whole = plain(name);
  const std::size_t at = whole.find(plain(words));
  // "25 mg" does not say "5 mg".
  return at != std::string::npos && (at == 0 || whole.find_first_of("0123456789.", at - 1) != at - 1);
}

// Returns a field of the prescription, or else of the request that it encodes.
Field encoded_or_requested(Segments order, const Segment& rx, std::size_t OrderFields::* field) {
  const Segment& rxo = first_named(order, "RXO");
  return rx[fields_of(rx).*field].otherwise(rxo[fields_of(rxo).*field]);
}

// Returns what all dosages of an RXE or RXO share. The form is no part of the name, by which stops know a medicine.
Json dose_of(Segments order, Segments from, const std::string& name) {
  const Segment &rx = from.front(), &rxr = first_named(from, "RXR");
  const OrderFields at = fields_of(rx);
  const Json least = quantity_of(rx[at.least].code(), unit_in(rx[at.unit])), most = quantity_of(rx[at.most].code(), unit_in(rx[at.unit]));
  Json dose = most.is_null() || most == least ? Json{{"doseQuantity", least}} : Json{{"doseRange", {{"low", least}, {"high", most}}}};
  const std::string per = rx[at.per].text(), form = words_of(rx[at.form]), remarks = instructions_in(rx[at.remarks]);
  const clinical::Texts words{least.is_null() ? amount_in(rx[at.least], rx[at.unit]) : "", per.empty() ? "" : "per " + per,
                              amount_in(rx[at.rate], rx[at.rate + 1]), instructions_in(rx[at.instructions]),
                              remarks == name ? "" : remarks};
  return {{"additionalInstruction", list_of("text", is_in_name(name, form) ? "" : form)},
          {"patientInstruction", clinical::joined(words, "; ")},
          {"site", concept_of(rxr[2])},
          {"route", concept_of(rxr[1])},
          {"method", concept_of(rxr[4])},
          {"doseAndRate", list_of(std::move(dose))},
          {"maxDosePerPeriod", daily_limit(encoded_or_requested(order, rx, &OrderFields::limit))}};
}

// The strength of a liquid means nothing without its volume.
std::string strength_in(const Segment& rx) {
  const std::size_t amount = fields_of(rx).strength, volume = fields_of(rx).volume;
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

bool is_ended(const Json& request) { return request["status"] == "stopped" || request["status"] == "cancelled"; }

// Returns the schedules that it has translated.
std::vector<Schedule> add_dosages(Translation& to, Json& request, Segments order, Segments from, const std::string& name) {
  std::vector<Schedule> schedules = schedules_in(from, from.front().name() == "RXE" ? from.front()[1] : Field());
  if (schedules.empty()) schedules = schedules_in(order, first_named(order, "ORC")[7]);
  if (schedules.size() > most_schedules) to.leave_unread(Unread::Topic::medicines, from.front());
  schedules.resize(std::clamp<std::size_t>(schedules.size(), 1, most_schedules));
  Json dose = dose_of(order, from, name);
  const std::string unit = unit_in(from.front()[fields_of(from.front()).unit]);
  int step = 1;
  for (const Schedule& schedule : schedules) {
    Json dosage = scheduled_dosage(to, schedule);
    // Dates alone are no new schedule, and must not replace that of the order which is stopped.
    if (Json& repeat = dosage["timing"]["repeat"];
        is_ended(request) && schedules.size() == 1 && schedule.pattern.empty() && schedule.interval.empty())
      request["dispenseRequest"]["validityPeriod"].swap(repeat["boundsPeriod"]);
    dosage.update(dose);
    // The steps of a taper have their own amounts.
    if (schedules.size() > 1 && !unit.empty() && unit_in(schedule.quantity[2]) == unit) dosage.erase("doseAndRate");
    dosage["sequence"] = schedule.conjunction.code() == "S" ? step++ : step;
    request["dosageInstruction"].push_back(std::move(dosage));
    dose = {{"doseAndRate", dose["doseAndRate"]}};
  }
  return schedules;
}

// `is_in_product` says that the medicine's name has the component and its amount.
void quote_component(EntryNotes& notes, const Segment& rxc, bool is_in_product) {
  if (!is_in_product) notes.quote("Component/成分", one_line(words_of(rxc[2]) + " " + amount_in(rxc[3], rxc[4])));
  notes.quote_fields(rxc, {2, 3}, words_of(rxc[2]));
}

// Returns the fields of an RXO or RXE that its MedicationRequest has.
FieldNumbers translated_fields(const Segment& rx, const std::string& name) {
  const OrderFields at = fields_of(rx);
  FieldNumbers used{1, at.product, at.least, at.form, at.instructions, at.remarks, at.per, at.rate, at.indication};
  if (!quantity_of(rx[at.most].code(), {}).is_null()) used.insert(at.most);
  if (!quantity_of(rx[at.quantity].code(), {}).is_null()) used.insert(at.quantity);
  if (is_read_limit(rx[at.limit])) used.insert(at.limit);
  if (const std::string strength = strength_in(rx); !strength.empty() && is_in_name(name, strength)) used.insert({at.strength, at.volume});
  return used;
}

// The pharmacy's product and dose replace those that were requested, but not the prescriber's instructions.
void quote_request(EntryNotes& notes, const Translation& to, const Segment& rxo, const Segment& rxe) {
  const OrderFields at = fields_of(rxo), encoded = fields_of(rxe);
  FieldNumbers used{at.product, at.quantity};
  if (!rxe[encoded.least].empty()) used.insert({at.least, at.most, at.strength, at.volume});
  if (!rxe[encoded.rate].empty() || !rxe[encoded.per].empty()) used.insert({at.rate, at.per});
  if (rxe[encoded.indication].empty()) used.insert(at.indication);
  if (rxe[encoded.limit].empty() ? is_read_limit(rxo[at.limit]) : is_zero_amount(rxo[at.limit])) used.insert(at.limit);
  notes.quote_fields(rxo, used, to.in_own_language("as requested/原医嘱"));
}

// Quotes the routes and components that the prescription lacks. Those of an encoded order replace the requested ones.
void quote_prescribed_parts(EntryNotes& notes, Segments order, Segments from) {
  const Segment& route = first_named(from, "RXR");
  const bool has_components = !first_named(from, "RXC").text.empty();
  const std::string product = from.front()[fields_of(from.front()).product].code();
  bool is_administered = false;
  for (const Segment& one : order) {
    const bool is_requested = &one < from.data();
    is_administered = is_administered || one.name() == "RXA";
    if (&one == &route) {
      notes.quote_fields(one, {1, 2, 4});
    } else if (one.name() == "RXR" && (is_requested ? route.text.empty() : !is_administered)) {
      notes.quote_fields(one, {});
    } else if (one.name() == "RXC" && (!is_requested || !has_components)) {
      quote_component(notes, one, !is_requested && (product.empty() || one[2].code() != product || one[3].empty()));
    }
  }
}

// A chart shows a prescription and its dispenses as one line, which has the notes of the prescription.
void quote_order(EntryNotes& notes, Translation& to, Segments order, Segments from, const std::string& name) {
  const Segment& rx = from.front();
  notes.quote_fields(rx, translated_fields(rx, name));
  quote_prescribed_parts(notes, order, from);
  for (; !order.empty(); order = order.subspan(1)) {
    const Segment& one = order.front();
    if (clinical::is_among(one.name(), {"ORC", "RXO", "TQ1", "RXR", "RXC", "RXG"})) notes.add(to.take_notes(order));
    if (one.name() == "RXO" && &one != &rx) quote_request(notes, to, one, rx);
    if (one.name() == "RXG") notes.quote_fields(one, {3}, to.in_own_language("to give/待执行"));
    if (one.name() == "RXD")
      notes.quote_fields(one, is_zero_amount(one[12]) ? FieldNumbers{2, 3, 4, 12} : FieldNumbers{2, 3, 4},
                         to.in_own_language("as dispensed/发药"));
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

// ORC-15 says when an order, or its stop, takes effect. A stop gets no note for it, since a chart would take that for its reason.
void add_effective_day(Json& request, EntryNotes& notes, const Translation& to, const Segment& orc) {
  constexpr std::size_t day = 10;
  const std::string effective = to.time(orc[15]);
  if (!effective.empty() && effective.substr(0, day) == request.value("authoredOn", "").substr(0, day)) return;
  if (!is_ended(request)) {
    notes.quote("Effective from/生效时间", written_time(to, orc[15]));
  } else if (!effective.empty()) {
    request["dispenseRequest"]["validityPeriod"]["end"] = effective;
  }
}

void translate_prescription(Translation& to, Segments order, Segments from) {
  const Segment& orc = first_named(order, "ORC");
  Json request{{"resourceType", "MedicationRequest"},
               {"status", prescription_status(orc)},
               {"statusReason", status_reason(to, orc)},
               {"intent", "order"},
               {"identifier", order_numbers(to, orc)},
               {"category", list_of(standard_concept("medicationrequest-category", order_category(to, order, from)))},
               {"encounter", to.visit.reference},
               {"medicationCodeableConcept", product_of(from)},
               {"authoredOn", clinical::first_of({to.time(orc[9]), to.sent})},
               {"requester", {{"display", clinician_in(orc[12])}}}};
  EntryNotes notes(to);
  notes.add(to.take_notes(from));
  if (const Segment& rx = from.front(); rx.name() == "ORC") {
    quote_timing_words(notes, order);
  } else {
    const std::string name = request["medicationCodeableConcept"].value("text", "");
    const OrderFields at = fields_of(rx);
    request["reasonCode"] = concepts_of(encoded_or_requested(order, rx, &OrderFields::indication));
    request["dispenseRequest"]["quantity"] = quantity_of(rx[at.quantity].code(), unit_in(rx[at.quantity + 1]));
    const std::vector<Schedule> schedules = add_dosages(to, request, order, from, name);
    quote_order(notes, to, order, from, name);
    quote_timing(notes, to, order, schedules);
    // Without a namespace, only the product shows that another system quotes the placer's number.
    const Field product = rx[at.product];
    if (!orc[2][1].empty() && issuer_of(orc[2]).empty() && !product.empty())
      request["identifier"].push_back(
          issued_identifier("order/" + orc[2].code() + "/" + clinical::first_of({product.code(), product.code(2)}), to.facility()));
  }
  add_effective_day(request, notes, to, orc);
  request["note"] = notes.json();
  to.add(from.front(), std::move(request));
}

// Quotes the routes and components of a dispense or an administration. `used_route` may be null.
void quote_routes_and_components(EntryNotes& notes, Segments own, const Segment* used_route) {
  for (const Segment& one : own) {
    if (one.name() == "RXR") notes.quote_fields(one, &one == used_route ? FieldNumbers{1, 2} : FieldNumbers());
    if (one.name() == "RXC") quote_component(notes, one, false);
  }
}

// `notes` has what the order says, if no prescription does.
void translate_administration(Translation& to, Segments from, EntryNotes notes) {
  const Segments own = segments_of_first(from);
  const Segment &rxa = from.front(), &rxr = first_named(own, "RXR");
  const bool is_vaccine = to.type == "VXU" || rxa[5].code(3) == "CVX";
  if (is_vaccine && rxa[5].code() == "998") return;  // CVX's "no vaccine administered" only carries observations
  const std::string outcome = translated(rxa[20].code(), {{"RE NA", "not-done"}}, rxa[18].empty() ? "completed" : "not-done");
  const std::string partly = rxa[20].code() == "PA" ? "Partially administered" : "";
  const bool is_unknown_dose = is_vaccine && rxa[6].code() == "999";
  const Json dose = is_unknown_dose ? Json() : quantity_of(rxa[6].code(), unit_in(rxa[7]));
  notes.add(clinical::joined({partly, instructions_in(rxa[9]), to.take_notes(from)}, "\n"));
  FieldNumbers used{3, 5, 9, 18, 19, 20, 21};
  if (is_unknown_dose || !dose.is_null()) used.insert(6);
  if (rxa[3].code().starts_with(rxa[4].code())) used.insert(4);
  notes.quote_fields(rxa, used);
  quote_routes_and_components(notes, own, &rxr);
  Json given{{"resourceType", is_vaccine ? "Immunization" : "MedicationAdministration"},
             {"identifier", to.identifiers(rxa[5].code() + "/" + rxa[3].code())},
             {"status", rxa[21].code() == "D" ? "entered-in-error" : outcome},
             {"statusReason", is_vaccine ? concept_of(rxa[18]) : list_of(concept_of(rxa[18]))},
             {is_vaccine ? "vaccineCode" : "medicationCodeableConcept", concept_of(rxa[5])},
             {is_vaccine ? "occurrenceDateTime" : "effectiveDateTime", to.time(rxa[3])},
             {"reasonCode", concepts_of(rxa[19])}};
  // The chart shows no reason for a vaccination.
  if (is_vaccine) notes.quote("Indication/用药指征", instructions_in(rxa[19]));
  given["note"] = notes.json();
  const Json how{{"site", concept_of(rxr[2])}, {"route", concept_of(rxr[1])}, {is_vaccine ? "doseQuantity" : "dose", dose}};
  (is_vaccine ? given : given["dosage"]).update(how);
  if (is_vaccine) given["lotNumber"] = rxa[15].code();
  to.add(rxa, std::move(given));
}

// What the dispenses and administrations of an order take from it.
struct SuppliedOrder {
  Json numbers;
  bool is_cancelled = false, has_prescription = false;
};

// The chart would take a dosage beside that of the prescription for a different one, so the prescription quotes it instead.
void translate_dispense(Translation& to, Segments from, const SuppliedOrder& order, EntryNotes notes) {
  const Segment& rxd = from.front();
  const Json quantity = quantity_of(rxd[4].code(), unit_in(rxd[5]));
  Json dosage;
  FieldNumbers used{2, 3, 9};
  if (!quantity.is_null()) used.insert(4);
  if (!order.has_prescription) {
    dosage = {{"patientInstruction", instructions_in(rxd[15])}, {"maxDosePerPeriod", daily_limit(rxd[12])}};
    used.insert(15);
  }
  if (order.has_prescription ? is_zero_amount(rxd[12]) : is_read_limit(rxd[12])) used.insert(12);
  notes.add(clinical::joined({rxd[9].text(), to.take_notes(from)}, "\n"));
  notes.quote_fields(rxd, used);
  quote_routes_and_components(notes, segments_of_first(from), nullptr);
  to.add(rxd, {{"resourceType", "MedicationDispense"},
               {"authorizingPrescription", list_of("identifier", order.numbers.empty() ? Json() : order.numbers.front())},
               {"identifier", to.identifiers(rxd[7].code() + "/" + rxd[3].code())},
               {"status", order.is_cancelled ? "cancelled" : "completed"},
               {"medicationCodeableConcept", concept_of(rxd[2])},
               {"quantity", quantity},
               {"whenHandedOver", to.time(rxd[3])},
               {"dosageInstruction", list_of(std::move(dosage))},
               {"note", notes.json()}});
}

void translate_supplies(Translation& to, Segments order, const SuppliedOrder& supplied) {
  bool is_timing_said = supplied.has_prescription;
  for (Segments rest = order; !rest.empty(); rest = rest.subspan(1)) {
    const Segment& one = rest.front();
    if (one.name() == "RXG" && !supplied.has_prescription) to.leave_unread(Unread::Topic::medicines, one);
    if (!clinical::is_among(one.name(), {"RXA", "RXD"})) continue;
    const bool is_first = !std::exchange(is_timing_said, true);
    EntryNotes notes(to);
    if (one.name() == "RXA") {
      if (is_first) quote_timing_words(notes, order);
      translate_administration(to, rest, std::move(notes));
    } else {
      if (is_first) quote_timing(notes, to, order, {});
      translate_dispense(to, rest, supplied, std::move(notes));
    }
  }
}

}  // namespace

// A request to stop or hold counts at once, but the answer that it cannot be done (UC, UD, UH) does not.
std::string prescription_status(const Segment& orc) {
  return clinical::first_of(
      {translated(orc[1].code(), {{"CA OC CR UA", "cancelled"}, {"DC OD DR RP RU RQ", "stopped"}, {"HD OH HR", "on-hold"}}),
       translated(orc[5].code(), {{"CA", "cancelled"}, {"DC RP", "stopped"}, {"HD", "on-hold"}, {"CM", "completed"}}),
       translated(orc[1].code(), {{"NW OK XO XX XR RO RL OE OR RE SC RF AF OF FU UC UD UH PA CH", "active"}}, "unknown")});
}

void translate_medicines(Translation& to, Segments order) {
  const std::string status = prescription_status(first_named(order, "ORC"));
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
  translate_supplies(to, order, {order_numbers(to, first_named(order, "ORC")), status == "cancelled", prescription != order.end()});
}

}  // namespace caduceus::formats::v2
