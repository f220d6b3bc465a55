#include "host/fhir/forms.h"

#include <nlohmann/json.hpp>

#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/read/security_labels.h"
#include "core/clinical/text/base64.h"
#include "host/fhir/resource.h"

namespace caduceus::fhir {
namespace {

using nlohmann::json;

json just(json one) { return json::array({std::move(one)}); }
json in_text(const std::string& text) { return {{"text", text}}; }
json hl7_code(const std::string& system, const std::string& code) {
  return {{"coding", just({{"system", "http://terminology.hl7.org/CodeSystem/" + system}, {"code", code}})}};
}
json form_author(const FormContext& context) { return {{"type", "Practitioner"}, {"display", context.author}}; }
json form_subject(const FormContext& context) { return {{"reference", "Patient/" + context.patient_id}}; }

std::string resource_text(const json& resource) { return resource.dump(-1, ' ', false, json::error_handler_t::replace); }

// A code without a system means something only at its own hospital.
json concept_of(const clinical::Entry& entry) {
  json coded = in_text(entry.name);
  for (const clinical::Code& one : entry.codes) {
    if (!one.system.empty() && one.system.find(' ') == std::string::npos)
      coded["coding"].push_back({{"system", one.system}, {"code", one.code}});
  }
  return coded;
}

json stopped_medicine(const FormContext& context, const clinical::Entry& entry) {
  json made{{"resourceType", "MedicationStatement"},      {"status", "stopped"},          {"medicationCodeableConcept", concept_of(entry)},
            {"effectivePeriod", {{"end", context.time}}}, {"dateAsserted", context.time}, {"informationSource", form_author(context)}};
  if (!entry.route.empty()) made["dosage"] = just({{"route", in_text(entry.route)}});
  return made;
}

json resolved_problem(const FormContext& context, const clinical::Entry& entry) {
  json made{{"resourceType", "Condition"},  {"clinicalStatus", hl7_code("condition-clinical", "resolved")},
            {"code", concept_of(entry)},    {"abatementDateTime", context.time},
            {"recordedDate", context.time}, {"recorder", form_author(context)}};
  // A suspicion that ends must not become an illness that the patient had.
  using enum clinical::Certainty;
  if (entry.certainty >= unconfirmed && entry.certainty <= differential)
    made["verificationStatus"] = hl7_code("condition-ver-status", "unconfirmed");
  if (!entry.specimen.empty()) made["bodySite"] = just(in_text(entry.specimen));
  return made;
}

json ended_allergy(const FormContext& context, const clinical::Entry& entry) {
  return {{"resourceType", "AllergyIntolerance"},
          {"clinicalStatus", hl7_code("allergyintolerance-clinical", "inactive")},
          {"code", concept_of(entry)},
          {"recordedDate", context.time},
          {"recorder", form_author(context)}};
}

json ended_flag(const FormContext& context, const clinical::Entry& entry) {
  // The ending of a result that is another patient's must not repeat its value.
  const bool is_stated_by_value = entry.kind <= clinical::Kind::directive && !entry.value.empty();
  return {{"resourceType", "Flag"},
          {"status", "inactive"},
          {"code", in_text(is_stated_by_value ? entry.name + ": " + entry.value : entry.name)},
          {"period", {{"end", context.time}}},
          {"author", form_author(context)}};
}

// Adds the patient and the reason to an ending. A Flag has no element for a reason.
std::string finished_ending(const FormContext& context, json made, const std::string& reason) {
  const std::string type = text_at(made, "/resourceType");
  const char* const element = type == "Flag" ? "extension" : type == "MedicationStatement" ? "statusReason" : "note";
  made.erase(element);
  if (!reason.empty())
    made[element] = just(type == "Flag" ? json{{"url", clinical::reason_extension}, {"valueString", reason}} : in_text(reason));
  made[type == "AllergyIntolerance" ? "patient" : "subject"] = form_subject(context);
  return resource_text(made);
}

// A note without a title is listed by its beginning.
std::string beginning_of_note(const std::string& text) {
  const std::string beginning = shown_text(text, 100);
  return beginning + (beginning == one_line(text) ? "" : "…");
}

std::string form_flag(bool is_set) { return is_set ? "yes" : ""; }

TypedRecord typed_note(const clinical::Value& note) {
  const std::string text(as_text(from_base64(note["content"]["attachment"]["data"].raw()).value_or(Bytes())));
  const std::string& title = note["description"].raw();
  return {TypedRecord::Form::note, note["date"].raw(), {{"text", text}, {"title", title == beginning_of_note(text) ? "" : title}}, {}};
}

TypedRecord typed_allergy(const clinical::Value& allergy) {
  return {TypedRecord::Form::allergy,
          allergy["recordedDate"].raw(),
          {{"substance", allergy["code"]["text"].raw()},
           {"reaction", allergy["reaction"]["manifestation"]["text"].raw()},
           {"criticality", allergy["criticality"].raw()},
           {"suspected", form_flag(!allergy["verificationStatus"].is_null())}},
          {}};
}

TypedRecord typed_order(const clinical::Value& order) {
  return {TypedRecord::Form::prescribe,
          order["authoredOn"].raw(),
          {{"medicine", order["medicationCodeableConcept"]["text"].raw()},
           {"dosage", order["dosageInstruction"]["text"].raw()},
           {"days", order["dosageInstruction"]["timing"]["repeat"]["boundsDuration"]["value"].raw()},
           {"reason", order["reasonCode"]["text"].raw()}},
          {}};
}

// It also has the field `name`, for what has ended.
TypedRecord typed_ending(const clinical::Value& ending) {
  using clinical::first_of;
  const std::string& type = ending["resourceType"].raw();
  const auto is_rejection = [](const clinical::Value& tag) { return tag["code"].raw() == clinical::wrong_patient_code; };
  const bool rejects = std::ranges::any_of(ending["meta"]["tag"].list(), is_rejection);
  return {
      type == "MedicationStatement" && !rejects ? TypedRecord::Form::stop : TypedRecord::Form::resolve,
      first_of({ending["dateAsserted"].raw(), ending["recordedDate"].raw(), ending["period"]["end"].raw()}),
      {{"name", first_of({ending["medicationCodeableConcept"]["text"].raw(), ending["code"]["text"].raw()})},
       {"reason", first_of({ending["statusReason"]["text"].raw(), ending["note"]["text"].raw(), ending["extension"]["valueString"].raw()})},
       {"allergy", form_flag(type == "AllergyIntolerance" && !rejects)},
       {"wrong-patient", form_flag(rejects)}},
      {}};
}

}  // namespace

TypedRecord read_typed(std::string resource) {
  const clinical::Value root = clinical::Value::parse(resource);
  const std::string& type = root["resourceType"].raw();
  const bool is_allergy = type == "AllergyIntolerance" && root["clinicalStatus"]["coding"]["code"].raw() == "active";
  const auto read = is_allergy                    ? typed_allergy
                    : type == "DocumentReference" ? typed_note
                    : type == "MedicationRequest" ? typed_order
                                                  : typed_ending;
  TypedRecord typed = read(root);
  typed.fields["sensitive"] = form_flag(clinical::is_sensitive_record(resource));
  std::erase_if(typed.fields, [](const auto& one) { return one.second.empty(); });
  typed.resource = std::move(resource);
  return typed;
}

std::string note_resource(const FormContext& context, const std::string& title, const std::string& text) {
  const std::string description = title.empty() ? beginning_of_note(text) : title;
  const json attachment{{"contentType", "text/plain;charset=utf-8"}, {"title", description}, {"data", to_base64(as_bytes(text))}};
  const json type{{"coding", just({{"system", "http://loinc.org"}, {"code", clinical::note_code}, {"display", "Note"}})}};
  return resource_text({{"resourceType", "DocumentReference"},
                        {"status", "current"},
                        {"docStatus", "final"},
                        {"type", type},
                        {"description", description},
                        {"subject", form_subject(context)},
                        {"date", context.time},
                        {"author", just(form_author(context))},
                        {"content", just({{"attachment", attachment}})}});
}

std::string allergy_resource(const FormContext& context, const AllergyForm& form) {
  json made{{"resourceType", "AllergyIntolerance"}, {"clinicalStatus", hl7_code("allergyintolerance-clinical", "active")},
            {"code", in_text(form.substance)},      {"patient", form_subject(context)},
            {"recordedDate", context.time},         {"recorder", form_author(context)}};
  if (form.is_suspected) made["verificationStatus"] = hl7_code("allergyintolerance-verification", "unconfirmed");
  if (!form.criticality.empty()) made["criticality"] = form.criticality;
  if (!form.reaction.empty()) made["reaction"] = just({{"manifestation", just(in_text(form.reaction))}});
  return resource_text(made);
}

std::string order_resource(const FormContext& context, const std::string& medicine, const std::string& dosage, const std::string& reason,
                           unsigned days) {
  json made{{"resourceType", "MedicationRequest"},
            {"status", "active"},
            {"intent", "order"},
            {"medicationCodeableConcept", in_text(medicine)},
            {"subject", form_subject(context)},
            {"authoredOn", context.time},
            {"requester", form_author(context)},
            {"dosageInstruction", just(in_text(dosage))}};
  if (days > 0) {
    made["dosageInstruction"][0]["timing"]["repeat"]["boundsDuration"] = {
        {"value", days}, {"unit", "d"}, {"system", "http://unitsofmeasure.org"}, {"code", "d"}};
  }
  if (!reason.empty()) made["reasonCode"] = just(in_text(reason));
  return resource_text(made);
}

std::string ending_resource(const FormContext& context, const clinical::Chart& chart, const clinical::Line& line, const std::string& reason,
                            clinical::Ending ending) {
  const clinical::Entry& entry = chart.entries[line.entry];
  const clinical::Kind kind = ended_kind(entry);
  const auto make = kind == clinical::Kind::allergy    ? ended_allergy
                    : kind == clinical::Kind::medicine ? stopped_medicine
                    : kind == clinical::Kind::problem  ? resolved_problem
                                                       : ended_flag;
  json made = make(context, entry);
  for (const clinical::Code& tag : tags_to_end(chart, line, ending))
    made["meta"]["tag"].push_back({{"system", tag.system}, {"code", tag.code}});
  return finished_ending(context, std::move(made), reason);
}

std::string corrected_ending(const FormContext& context, const TypedRecord& ending, const std::string& reason) {
  json made = parse_json(ending.resource);
  made["meta"].erase("security");  // The caller labels every form.
  return finished_ending(context, std::move(made), reason);
}

std::string labelled_as_sensitive(const std::string& resource) {
  json made = parse_json(resource);
  made["meta"]["security"] = hl7_code("v3-Confidentiality", "R")["coding"];
  return resource_text(made);
}

}  // namespace caduceus::fhir
