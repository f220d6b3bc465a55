// Makes the resources that say what a doctor may read, and what he did read.
//
// A Consent is what patients granted, denied, or have not answered yet. An AuditEvent is what this doctor read, as
// IHE's Basic Audit Log Patterns have a successful read of a patient's data.
#include <map>

#include "client/doctor/consent/doctor_grants.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/emergency/emergency_reasons.h"
#include "host/fhir/narrative.h"
#include "host/net/certificate.h"
#include "servers/fhir_service/agent_resources.h"
#include "servers/fhir_service/fhir_answer.h"

namespace caduceus {
namespace {

struct Terms {
  std::string id;
  std::string_view status;
  Identity patient, hospital;
  std::string purpose;
  std::uint32_t uses = 1;
  Time given, from, until;
  std::string words;  // a sentence for people
};

FhirJson purpose_of(const std::string& purpose) {
  if (purpose == "treatment") return coding_of(act_reasons, "TREAT", "treatment");
  return {{"display", purpose}};
}

FhirJson consent_of(const AgentView& view, const Terms& terms, FhirJson data) {
  FhirJson provision{{"type", "permit"},
                     {"period", {{"start", instant_of(terms.from)}, {"end", instant_of(terms.until)}}},
                     {"actor", list_of({{"role", concept_of(coding_of("http://terminology.hl7.org/CodeSystem/v3-ParticipationType", "IRCP",
                                                                      "information recipient"))},
                                        {"reference", party_reference(view.doctor)}})},
                     {"purpose", list_of(purpose_of(terms.purpose))}};
  if (!data.empty()) provision["data"] = std::move(data);
  const std::string patient = patient_id(terms.patient);
  return {{"resourceType", "Consent"},
          {"id", terms.id},
          {"text", {{"status", "generated"}, {"div", fhir::narrative_div(one_line(terms.words))}}},
          {"extension", list_of({{"url", "caduceus:uses"}, {"valuePositiveInt", terms.uses}})},
          {"status", terms.status},
          {"scope", concept_of(coding_of("http://terminology.hl7.org/CodeSystem/consentscope", "patient-privacy"))},
          {"category", list_of(concept_of(coding_of("http://loinc.org", "59284-0", "Consent")))},
          {"patient", reference_to("Patient", patient)},
          {"dateTime", instant_of(terms.given)},
          {"performer", list_of(reference_to("Patient", patient))},
          {"organization", list_of(party_reference(terms.hospital))},
          {"sourceAttachment", {{"title", "caduceus:grant:" + terms.id}}},
          {"policy", list_of({{"uri", "caduceus:grant"}})},
          {"provision", std::move(provision)}};
}

std::string_view status_of_grant(const AgentView& view, const Policy& policy, const roles::GrantStanding& standing) {
  const bool is_over = standing.state == roles::GrantState::revoked || view.now >= policy.expires;
  return is_over ? "inactive" : "active";
}

ServedResource granted(const AgentView& view, const roles::GrantOutline& grant, const std::string& id) {
  const Policy& policy = grant.policy;
  const roles::GrantStanding standing = roles::standing_of(view.tables, policy, view.now);
  FhirJson data = FhirJson::array();
  std::map<RecordPlace, std::string> readable;
  for (const ReadableRecord& one : view.records) {
    if (one.patient == policy.patient && one.hospital == policy.hospital && one.place) readable.emplace(*one.place, one.id);
  }
  for (const roles::agent::GrantedRecord& one : roles::agent::granted_records(view.tables, policy.id)) {
    const bool is_readable = readable.contains(one.place);
    const std::string record = is_readable ? readable.at(one.place) : roles::served_record_id(policy.patient, policy.hospital, one.place);
    // A title can name a diagnosis.
    const std::string title = is_readable ? one.title : "";
    data.push_back({{"meaning", "instance"}, {"reference", reference_to("DocumentReference", record, title)}});
  }
  const Terms terms{id,
                    status_of_grant(view, policy, standing),
                    policy.patient,
                    policy.hospital,
                    policy.purpose.value,
                    policy.uses,
                    grant.received,
                    policy.not_before,
                    policy.expires,
                    sentence_of(view.language, view.tables, policy, standing)};
  return served(consent_of(view, terms, std::move(data)), patient_id(policy.patient), grant.received);
}

ServedResource asked(const AgentView& view, const roles::QuestionId& id, const roles::AskedQuestion& asked) {
  const bool waits = asked.state == roles::AnswerState::waits && view.now < asked.question.until;
  std::string words = sentence_of(view.language, view.tables, asked);
  if (!asked.words.value.empty()) words += " \"" + asked.words.value + "\"";
  const Terms terms{to_hex(id),
                    waits                                       ? "proposed"
                    : asked.state == roles::AnswerState::denied ? "rejected"
                                                                : "inactive",
                    asked.patient,
                    asked.question.hospital,
                    asked.question.purpose.value,
                    asked.question.uses,
                    asked.asked,
                    asked.asked,
                    asked.question.until,
                    std::move(words)};
  FhirJson consent = consent_of(view, terms, FhirJson::array());
  if (asked.scoped.value) consent.erase("organization");
  return served(std::move(consent), patient_id(asked.patient), asked.asked);
}

using roles::AccessKind;

constexpr std::string_view dicom = "http://dicom.nema.org/resources/ontology/DCM";
constexpr std::string_view entity_types = "http://terminology.hl7.org/CodeSystem/audit-entity-type";
constexpr std::string_view object_roles = "http://terminology.hl7.org/CodeSystem/object-role";

// A party at an end of the connection is known by its certificate, wherever it is.
FhirJson end_of_connection(std::string_view role, std::string_view display, const Identity& who) {
  return {{"type", concept_of(coding_of(dicom, role, display))},
          {"who", party_reference(who)},
          {"requestor", false},
          {"network", {{"address", certificate_name(who)}, {"type", "5"}}}};
}

FhirJson doctor_of(const AgentView& view, const roles::DoctorAccess& access) {
  const bool is_emergency = access.kind != AccessKind::granted;
  FhirJson purpose = is_emergency                          ? concept_of(coding_of(act_reasons, "ETREAT", "Emergency Treatment"))
                     : access.purpose.value == "treatment" ? concept_of(coding_of(act_reasons, "TREAT", "treatment"))
                                                           : FhirJson{{"text", access.purpose.value}};
  return {{"type", concept_of(coding_of("http://terminology.hl7.org/CodeSystem/v3-ParticipationType", "IRCP", "information recipient"))},
          {"who", party_reference(view.doctor)},
          {"name", view.doctor.name.value},
          {"requestor", true},
          {"policy", list_of((is_emergency ? "caduceus:emergency:" : "caduceus:grant:") + access.right.value)},
          {"purposeOfUse", list_of(std::move(purpose))}};
}

FhirJson event_of(const AgentView& view, Time when, const roles::DoctorAccess& access, const std::string& id) {
  FhirJson agents = list_of(end_of_connection("110153", "Source Role ID", access.hospital));
  agents.push_back(end_of_connection("110152", "Destination Role ID", view.doctor));
  agents.push_back(doctor_of(view, access));
  FhirJson event{{"resourceType", "AuditEvent"},
                 {"id", id},
                 {"type", coding_of("http://terminology.hl7.org/CodeSystem/audit-event-type", "rest", "Restful Operation")},
                 {"subtype", list_of(coding_of("http://hl7.org/fhir/restful-interaction", "read", "read"))},
                 {"action", "R"},
                 {"recorded", instant_of(when)},
                 {"outcome", "0"}};
  if (access.kind != AccessKind::granted) {
    event["purposeOfEvent"] = list_of(concept_of(coding_of(act_reasons, "BTG", "break the glass")));
    const roles::EmergencyReason* const reason = roles::reason_of(access.reason);
    if (reason != nullptr) event["outcomeDesc"] = reason->name.in(view.language);
  }
  event["agent"] = std::move(agents);
  event["source"] = {{"observer", party_reference(view.doctor)}};
  event["entity"] = list_of({{"what", reference_to("Patient", patient_id(access.patient))},
                             {"type", coding_of(entity_types, "1", "Person")},
                             {"role", coding_of(object_roles, "1", "Patient")}});
  return event;
}

}  // namespace

std::vector<ServedResource> consents(const AgentView& view) {
  std::vector<ServedResource> all;
  const auto questions = roles::requests_to(view.tables, view.token.patients.items);
  std::map<roles::QuestionId, bool> is_open;  // whether no grant has a question's id yet
  for (const auto& [id, question] : questions) is_open[id] = true;
  for (const roles::GrantOutline& grant : roles::grants_from(view.tables, view.token.patients.items)) {
    const Policy& policy = grant.policy;
    if (roles::is_empty_grant(view.tables, policy.id)) continue;
    const auto question = is_open.find(grant.question);
    const bool answers = question != is_open.end() && std::exchange(question->second, false);
    all.push_back(granted(view, grant, to_hex(answers ? grant.question : policy.id)));
  }
  for (const auto& [id, question] : questions) {
    if (is_open[id]) all.push_back(asked(view, id, question));
  }
  return all;
}

std::vector<ServedResource> audit_events(const AgentView& view) {
  std::vector<ServedResource> all;
  std::map<std::string, std::string> own;  // The doctor's own records are served under their htxM.
  for (const ReadableRecord& one : view.records) {
    if (one.is_own && one.place) own.emplace(roles::served_record_id(one.patient, one.hospital, *one.place), one.id);
  }
  for (const auto& [when, access] : roles::accesses_to(view.tables, view.token.patients.items, Time(0))) {
    const std::string patient = patient_id(access.patient), id = std::to_string(when.value());
    // Opening an index reads none of her records.
    if (access.records.items.empty()) all.push_back(served(event_of(view, when, access, id), patient, when));
    for (const RecordPlace& place : access.records.items) {
      FhirJson event = event_of(view, when, access, id + "-" + std::to_string(place.batch) + "." + std::to_string(place.index));
      std::string record = roles::served_record_id(access.patient, access.hospital, place);
      if (own.contains(record)) record = own.at(record);
      event["entity"].push_back({{"what", reference_to("DocumentReference", record)},
                                 {"type", coding_of(entity_types, "2", "System Object")},
                                 {"role", coding_of(object_roles, "4", "Domain Resource")}});
      all.push_back(served(std::move(event), patient, when));
    }
  }
  return all;
}

}  // namespace caduceus
