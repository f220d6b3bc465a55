// What a doctor's agent knows, as FHIR's resources: its patients, the records that he may read, with their proofs, what
// he was granted, and what he read.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>

#include "client/doctor/session/readable_records.h"
#include "client/words/messages.h"
#include "core/base/result.h"
#include "core/roles/doctor/records/doctor_grants.h"
#include "servers/fhir_service/record_resources.h"

namespace caduceus {

using PatientScope = std::optional<std::set<Identity>>;  // nothing: everybody

// Says whether the agent makes resources of this type itself, which uses no grant.
[[nodiscard]] bool is_made_by_agent(std::string_view type);

// What a request sees of the agent.
struct AgentView {
  const roles::WriteSet& tables;
  Identity doctor;
  std::string base;  // the service's address
  Language language;
  Time now;
  const TokenTerms& token;
  std::vector<ReadableRecord> records;  // that may be read
};

// Make a record's DocumentReference, and its Provenance, which has the proof that nobody changed it. Nothing: its bytes
// were not here yet.
[[nodiscard]] ServedResource document_reference(const AgentView& view, const ReadableRecord& record);
[[nodiscard]] std::optional<ServedResource> provenance(const AgentView& view, const ReadableRecord& record);

// Returns what patients granted, as IHE's PCF has it, and what he asked them for: a request is a Consent that is
// proposed, and keeps its id when she answers.
[[nodiscard]] std::vector<ServedResource> consents(const AgentView& view);

// Returns what he read, an AuditEvent a record, as IHE's BALP has it.
[[nodiscard]] std::vector<ServedResource> audit_events(const AgentView& view);

// Returns whose card the doctor was shown, whose emergency the doctor has open, and the care team's patients, as far as
// the token is for them.
[[nodiscard]] std::set<Identity> known_patients(const AgentView& view);
[[nodiscard]] std::set<Identity> emergency_patients(const AgentView& view);
// Returns the one of known_patients() who has this id.
[[nodiscard]] std::optional<Identity> patient_with_id(const AgentView& view, const std::string& id);
// Returns a Patient for each of known_patients(). `found`: Patients out of their records; the newest has what is known
// of a person.
[[nodiscard]] std::vector<ServedResource> patients(const AgentView& view, const std::vector<ServedResource>& found);

}  // namespace caduceus
