// Tells from a search which patients it can be about, so that no other patient's records are read for it.
#pragma once

#include "core/roles/messages/consent.h"
#include "servers/fhir_service/agent_resources.h"
#include "servers/fhir_service/fhir_search.h"

namespace caduceus {

// Returns the patients whom filters on this type leave, as far as the tables tell. Nothing: it may be anybody.
[[nodiscard]] PatientScope scope_of(const AgentView& view, const std::string& type, const std::vector<SearchFilter>& filters);

// Returns the patients whose resource may have this id.
[[nodiscard]] PatientScope scope_of_id(const AgentView& view, const std::string& type, const std::string& id);

// Says whether a filter refers to a patient by an id that the view does not know.
[[nodiscard]] bool names_unknown_patient(const AgentView& view, const std::vector<SearchFilter>& filters);

// Returns a search for each record number in filters on a Patient.
[[nodiscard]] std::vector<roles::SearchByNumber> number_searches(const std::vector<SearchFilter>& filters);

// Lets filters on a Patient find a number under every spelling that the hospital has declared for its system.
void add_system_spellings(const AgentView& view, std::vector<SearchFilter>& filters);

}  // namespace caduceus
