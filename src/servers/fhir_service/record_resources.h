// Takes a record that is a bundle apart into resources: each is served by itself, under an id of its own.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/number.h"
#include "core/roles/records/record_hold.h"
#include "host/fhir/json_edit.h"
#include "servers/fhir_service/fhir_answer.h"

namespace caduceus {

// The system of the tags that warn of a served resource. A read by id has no OperationOutcome that could.
inline constexpr std::string_view caution_tag = "caduceus:caution";

// A resource as it is served. What came in a record keeps its text, since FHIR's numbers have the precision that they
// are written with; only its id, meta, references and narratives are put in anew.
struct ServedResource {
  std::string type;
  std::string id;
  std::string patient;  // the id of the Patient whom it is about; empty: nobody
  Time since;  // when the agent got to know of it; 0: nobody knows
  std::string meta;  // meta's members beside version and time, as JSON with a comma before each
  std::string members;  // all others, in the same way
  std::string origin;  // of what came in a record: origin_of() it
  std::size_t position = 0;  // of its entry in that record
  std::string stored_as{};  // names record and position for every reader, as clinical::update_tag does
  std::string newest{};  // the id of its newest version
  bool is_own = false;  // this doctor wrote its record
  // Each adds a tag. As in FHIR, that makes no new version.
  bool is_from_system = false, may_not_be_current = false;

  [[nodiscard]] std::string address() const { return type + "/" + id; }
  // Returns what changes whenever the resource does.
  [[nodiscard]] std::string version() const;
  [[nodiscard]] std::string text() const;
};

// Takes a resource apart that was made here. It has resourceType and id.
[[nodiscard]] ServedResource served(FhirJson resource, const std::string& patient, Time since);

using fhir::members_without;
using fhir::text_member;

// Tells a resource of a bundle again: by its address and its text.
[[nodiscard]] std::string origin_of(std::string_view full_url, std::string_view text);

// An entry of a bundle, as it stands in its text.
struct BundleEntry {
  std::string full_url;
  std::string_view resource;  // empty: it has none
  std::string type, id;  // the resource's
  std::string method, url;  // what it asks for, in a batch
  std::size_t position = 0;
  std::string if_none_exist{};
  std::string_view text{};  // of the whole entry

  [[nodiscard]] bool reads() const { return method == "GET" || method == "HEAD"; }
  [[nodiscard]] bool writes() const { return method.empty() || method == "POST" || method == "PUT"; }
  // The import refuses such an entry by name. Its tree could take gigabytes.
  [[nodiscard]] bool is_too_large() const;
};

// Reads the texts of a bundle's entries. REQUIRES: the bundle outlives them.
[[nodiscard]] std::vector<BundleEntry> bundle_entries(const std::vector<std::string_view>& texts);

// Where a record's resources belong.
struct RecordOrigin {
  std::string record;  // the record's id
  std::string patient;  // the id of its patient
  Time since;
  std::string base;  // the service's address
};

// Returns what the ids of all resources in a patient's records begin with.
[[nodiscard]] std::string id_prefix(const std::string& patient);

// Reads a record's bundle. An id follows from what the resource says and where it came from: a resource that is in many
// records, as a doctor or a hospital is, has one id; and no two that differ share one, however their writers numbered
// them. References lead to these ids. Every Patient in it is the record's patient, and has her id. A text that is no
// bundle has no resources.
[[nodiscard]] std::vector<ServedResource> resources_in(std::string_view bundle, const RecordOrigin& origin);

// Labels a resource of a held record, so that an EHR which copies it does not show it to the patient or a parent.
[[nodiscard]] ServedResource with_hold_labels(ServedResource resource, const roles::HoldMark& hold);

}  // namespace caduceus
