// Evaluates the conditional creates and conditional references in what is posted to a doctor's agent (docs/connect/fhir.md).
#pragma once

#include "servers/fhir_service/fhir_writer.h"

namespace caduceus {

struct PlannedEntry {
  std::string resource;  // to be written, with its references resolved; empty: nothing is written
  std::optional<PostedResource> answer{};  // if a condition has decided it
  std::optional<std::size_t> same_as{};  // an earlier entry with the same condition
  std::vector<FhirRefusal> warnings{};
};

// Returns a plan for each entry, followed by the Medications that resolved references need in the record. Conditions see
// only what this doctor has written for the patient. REQUIRES: the chart has not looked at another patient.
[[nodiscard]] std::vector<PlannedEntry> plan_entries(FhirChart& chart, const Identity& patient, const std::vector<BundleEntry>& entries,
                                                     const std::set<std::string>& lost_ids = {});

}  // namespace caduceus
