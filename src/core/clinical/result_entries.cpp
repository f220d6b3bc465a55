// Reads observations, and the reports that group them.
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/clinical/entry_reader.h"

namespace caduceus::clinical {
namespace {

// Returns the range of normal values. One that is for certain people, or is therapeutic, counts only without another.
const Value& normal_range(const Value& measurement) {
  const Value& ranges = measurement["referenceRange"];
  for (const Value& one : ranges.list()) {
    if (one["appliesTo"].is_null() && one["age"].is_null() && is_among(status_code(one["type"]), {"", "normal"})) return one;
  }
  return ranges.list().size() == 1 ? ranges.list().front() : measurement[""];
}

Flag stated_flag(const Value& interpretation) {
  if (has_code(interpretation, {"LL"})) return Flag::critical_low;
  if (has_code(interpretation, {"HH"})) return Flag::critical_high;
  const auto says_critical = [](const Value& one) {
    const std::string words = lower_case(written_name(one));
    return words.starts_with("critical") || words.starts_with("panic") || words.starts_with("危急");
  };
  if (has_code(interpretation, {"AA"}) || std::ranges::any_of(interpretation.list(), says_critical)) return Flag::critical;
  if (has_code(interpretation, {"L", "LU", "LX", "<"})) return Flag::low;
  if (has_code(interpretation, {"H", "HU", "HX", ">"})) return Flag::high;
  return has_code(interpretation, {"A"}) ? Flag::abnormal : Flag::none;
}

// Returns one end of a range, if that is normal for everybody and has the quantity's unit.
std::optional<double> limit_of(const Value& quantity, const Value& range, std::string_view end) {
  const bool is_general = range["appliesTo"].is_null() && range["age"].is_null() && is_among(status_code(range["type"]), {"", "normal"});
  return is_general && is_among(unit_of(range[end]), {"", unit_of(quantity)}) ? number_of(range[end]["value"]) : std::nullopt;
}

Flag computed_flag(const Value& quantity, const Value& range) {
  const auto amount = number_of(quantity["value"]);
  if (!amount) return Flag::none;
  const std::string& comparator = quantity["comparator"].raw();
  if (*amount > limit_of(quantity, range, "high").value_or(*amount) && !comparator.starts_with('<')) return Flag::high;
  return *amount < limit_of(quantity, range, "low").value_or(*amount) && !comparator.starts_with('>') ? Flag::low : Flag::none;
}

Wording wording_of(Flag flag) {
  switch (flag) {
    case Flag::low: return "low"_t;
    case Flag::high: return "high"_t;
    case Flag::abnormal: return "abnormal"_t;
    case Flag::critical_low: return "critically low"_t;
    case Flag::critical_high: return "critically high"_t;
    case Flag::critical: return "critical"_t;
    case Flag::none: break;
  }
  return {};
}

// Returns "124/72 mmHg" for the two components of a blood pressure, if they have one unit.
std::string blood_pressure(const Value& components) {
  const auto part = [&](std::string_view code) -> const Value& {
    const auto found = std::ranges::find_if(components.list(), [&](const Value& one) { return has_code(one["code"], {code}); });
    return found == components.list().end() ? components[""] : (*found)["valueQuantity"];
  };
  const Value &systolic = part("8480-6"), &diastolic = part("8462-4");
  const bool is_plain = components.list().size() == 2 && !systolic["value"].is_null() && !diastolic["value"].is_null();
  if (!is_plain || unit_of(systolic) != unit_of(diastolic)) return {};
  return systolic["comparator"].text() + shown_number(systolic["value"]) + "/" + shown_quantity(diastolic);
}

}  // namespace

void EntryReader::read_result_status() {
  obey(resource_["status"], {"final"},
       {{"preliminary", Status::current},
        {"partial", Status::current},
        {"amended", Status::current},
        {"appended", Status::current},
        {"corrected", Status::current},
        {"registered", Status::planned},
        {"cancelled", Status::cancelled}});
  const std::string code = status_code(resource_["status"]);
  if (is_among(code, {"registered", "preliminary", "partial"})) entry_.certainty = Certainty::preliminary;
  if (code == "final") entry_.certainty = Certainty::confirmed;
  if (is_among(code, {"amended", "appended", "corrected"})) entry_.certainty = Certainty::corrected;
  time_by({"effectiveDateTime", "effectiveInstant", "effectivePeriod", "issued"});
}

void EntryReader::read_measurement(const Value& measurement, Entry& entry) const {
  const Value &range = normal_range(measurement), &interpretation = measurement["interpretation"];
  entry.value = format_.choice(measurement, "value");
  entry.unit = unit_of(measurement["valueQuantity"]);
  entry.range = first_of({shown_range(range), range["text"].text()});
  const Value& quantity = measurement["valueQuantity"];
  const auto amount = number_of(quantity.is_null() ? measurement["valueInteger"] : quantity["value"]);
  if (amount && std::isfinite(*amount))
    entry.measures.push_back(
        {"", *amount, entry.unit, limit_of(quantity, range, "low"), limit_of(quantity, range, "high"), quantity["comparator"].text()});
  entry.flag = interpretation.list().empty() ? computed_flag(quantity, range) : stated_flag(interpretation);
  entry.labels.push_back(format_.say(wording_of(entry.flag)));
  for (const Value& one : interpretation.list()) {
    if (stated_flag(one) == Flag::none && !has_code(one, {"N"})) entry.labels.push_back(format_.name(one));
  }
  for (const Value& member : entry.value.empty() ? measurement.members() : std::span<const Value>()) {
    if (is_among(member.key(), {"value", "valueAttachment", "valueReference"})) entry.not_understood.push_back(member.key());
  }
  if (entry.value.empty() && !measurement["dataAbsentReason"].is_null()) {
    entry.labels.push_back(format_.labelled(format_.say("no value"_t), format_.name(measurement["dataAbsentReason"])));
  }
  std::erase(entry.labels, "");
}

void EntryReader::read_components() {
  Texts values{entry_.value};
  for (const Value& component : resource_["component"].list()) {
    Entry& part = entry_.parts.emplace_back();
    part.kind = Kind::result;
    part.name = first_of({format_.name(component["code"]), "?"});
    read_measurement(component, part);
    for (const Measure& one : part.measures) entry_.measures.emplace_back(one).part = part.name;
    const std::string labels = format_.list(part.labels);
    values.push_back(joined({part.name, part.value}, " ") + (labels.empty() ? "" : format_.say(" ({0})"_t, {labels})));
    entry_.flag = std::max(entry_.flag, part.flag);
    entry_.not_understood.insert(entry_.not_understood.end(), part.not_understood.begin(), part.not_understood.end());
  }
  const std::string pressure = entry_.value.empty() ? blood_pressure(resource_["component"]) : "";
  entry_.value = pressure.empty() ? format_.list(values) : pressure;
  if (pressure.empty()) return;
  for (const Entry& part : std::exchange(entry_.parts, {})) {
    if (!part.labels.empty()) entry_.labels.push_back(format_.labelled(part.name, format_.list(part.labels)));
  }
}

// A report without findings of its own only groups its results, if the record has all of them.
void EntryReader::read_members(const Value& references) {
  Texts elsewhere;
  for (const Value& reference : references.list()) {
    if (const auto member = record_.index_of(reference, from_)) {
      entry_.members.push_back(*member);
    } else {
      elsewhere.push_back(first_of({reference["display"].text(), format_.say("a result"_t)}));
    }
  }
  fact("Not in this record"_t, format_.list(elsewhere));
  const bool says_more = !entry_.value.empty() || !entry_.attachments.empty() || !entry_.notes.empty() || entry_.flag != Flag::none;
  if (!entry_.members.empty() && elsewhere.empty() && !says_more) entry_.kind = Kind::panel;
}

void EntryReader::read_observation() {
  const Value& code = resource_["code"];
  const bool is_routine = has_code(resource_["category"], {"vital-signs", "social-history", "survey", "exam", "activity", "therapy"});
  entry_.kind = is_directive(code) ? Kind::directive : is_routine ? Kind::vital_sign : Kind::result;
  name_by(code);
  read_result_status();
  read_measurement(resource_, entry_);
  read_components();
  const std::string focus =
      resource_["focus"].is_null() ? "" : first_of({referenced_names(resource_["focus"]), format_.say("somebody or something else"_t)});
  entry_.specimen = format_.list(
      {referenced_name(resource_["specimen"]), format_.name(resource_["bodySite"]), focus.empty() ? "" : format_.say("of {0}"_t, {focus})});
  fact("Method"_t, format_.name(resource_["method"]));
  if (is_directive(resource_["valueCodeableConcept"])) entry_.kind = Kind::directive;
  const bool is_positive =
      has_code(resource_["valueCodeableConcept"], {"10828004"}) || is_among(lower_case(entry_.value), {"positive", "阳性"});
  const bool is_positive_test = is_positive && has_code(code, {"2106-3", "2110-5", "2118-8", "80384-1"});
  if (focus.empty() && (is_pregnancy(code) || is_positive_test || has_code(resource_["valueCodeableConcept"], {"77386006"})))
    expire_pregnancy();
  read_members(resource_["hasMember"]);
}

void EntryReader::read_report() {
  name_by(resource_["code"]);
  if (entry_.name.empty()) name_by(resource_["category"]);
  read_result_status();
  entry_.value = format_.clauses({resource_["conclusion"].text(), format_.names(resource_["conclusionCode"])});
  for (const Value& form : resource_["presentedForm"].list()) attach(form);
  entry_.kind = entry_.value.empty() && !entry_.attachments.empty() ? Kind::document : Kind::result;
  read_members(resource_["result"]);
}

}  // namespace caduceus::clinical
