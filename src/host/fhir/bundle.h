// Import of FHIR R4 as JSON: one patient's resources, however a file holds them, become medical records. docs/reference/commands.md
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/bytes.h"
#include "core/base/result.h"
#include "core/clinical/read/person.h"
#include "host/files/data_file.h"

namespace caduceus::fhir {

// A medical record as it is imported, before it is salted, hashed and signed (docs/protocol.md §5).
struct Emr {
  std::string title;       // one line, for people: "2012-03-01 Encounter for problem (procedure)"
  std::string date;        // as FHIR writes it; empty when it is not known
  std::string media_type;
  std::vector<std::string> keywords;  // at most 64, each of 1 to 64 bytes of UTF-8, none twice: those of an index entry
  std::string encounter;   // its id; empty when there is none
  std::string patient;     // her name; empty when the file does not say it
  Message advice;          // what would make more of the file; mostly empty
  // Its bytes, or the file that holds them: an image may be larger than memory.
  std::variant<Bytes, DataFile> content;
};

// What is wrong with a resource, as FHIR says it: https://hl7.org/fhir/R4/operationoutcome.html.
struct Issue {
  std::string code;         // of FHIR's IssueType: structure, value, required, duplicate, …
  Message diagnostics;      // for people
  // FHIRPath of what is at fault: Observation.component[2].valueQuantity; empty when the text is no JSON.
  std::string expression;
  // Whether the resource can be read all the same: R4 is broken beside the point.
  bool is_minor = false;
};

// There is at least one issue. Minor ones are warnings, the others errors.
struct OperationOutcome {
  std::vector<Issue> issues;

  // The resource, as JSON.
  [[nodiscard]] std::string to_json() const;
};

inline constexpr std::size_t most_bundle_size = std::size_t{64} << 20;
inline constexpr std::size_t most_entries = 50'000;
inline constexpr std::size_t most_records_size = std::size_t{256} << 20;  // all records of a bundle

struct RefusedResource {
  std::size_t entry;     // its place in the bundle, from 0
  std::string resource;  // "Condition/8a2f…", as far as it says so
  OperationOutcome outcome;
};

struct ImportedBundle {
  std::size_t resources = 0;  // accepted and refused; each accepted one is in at least one record
  // Oldest first: one for each visit, one for what belongs to none, one for each document (application/fhir+json).
  std::vector<Emr> records;
  std::vector<RefusedResource> refused;   // in the bundle's order
  std::vector<RefusedResource> warnings;  // accepted, though R4 is broken beside the point
  // Why the file as a whole is not to be kept, and what to do: another version of FHIR, one page of a search, a patient
  // who was refused. The records are then a part at best. Mostly empty.
  Message refusal;
};

// done and all: entries.
using Progress = std::function<void(std::size_t done, std::size_t all)>;

// Compares somebody whom a file names with the patient for whom it is imported. Of several, the file's patient is the
// one who matches best; without it, the first.
using Recognise = std::function<clinical::Match(const clinical::Person&)>;

// A bundle, a single resource, several of them in a list or one a line (NDJSON), or what another program wraps around
// them. Each resource is looked at by itself; one that is refused takes nothing with it, unless it is the patient.
// Refused as well: a second resource of one id or fullUrl, a second patient, what refers to a name of several medicines,
// and what is about another patient than the file's. The same bytes make the same records. Reject::json_structure, json_depth, fhir_size, fhir_resource,
// fhir_resources, fhir_records.
[[nodiscard]] Checked<ImportedBundle> import_bundle(ByteView bytes, const Progress& progress = {}, const Recognise& recognise = {});

// Says why import_bundle() refused a file, and what to do.
[[nodiscard]] Failure import_failure(Reject reason);

// Imports a JSON file as somebody brings it: FHIR or not. REQUIRES: it is not UTF-16.
// Nothing when there is no FHIR in it. Failure: there is, and no record comes of it; the message says why and what to
// do, and follows "cannot import FILE: ".
[[nodiscard]] Result<std::optional<ImportedBundle>> import_json(ByteView bytes, const Progress& progress = {},
                                                                const Recognise& recognise = {});

}  // namespace caduceus::fhir
