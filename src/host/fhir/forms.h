// Makes FHIR R4 records of what a doctor types, and reads them back for a correction (docs/reference/chart.md, "Notes and forms").
// The same input gives the same bytes, so a repeated call writes nothing twice. No code is guessed from a name.
#pragma once

#include "core/base/bytes.h"
#include "core/clinical/merge/chart.h"
#include "core/clinical/merge/stops.h"

namespace caduceus::fhir {

struct FormContext {
  std::string patient_id;
  std::string author;
  std::string time;  // an instant, with its zone
};

struct AllergyForm {
  std::string substance;
  std::string reaction;     // may be empty
  std::string criticality;  // "high", "low", or empty if it is not known
  bool is_suspected = false;
};

// What a doctor has typed into a record, with this release or an earlier one.
struct TypedRecord {
  enum class Form : std::uint8_t { note, allergy, prescribe, stop, resolve };

  Form form = Form::note;
  std::string time;
  // By the options of the form's command. A flag is "yes", and an empty field is left out.
  std::map<std::string, std::string> fields;
  std::string resource;

  [[nodiscard]] std::string field(const std::string& name) const { return fields.contains(name) ? fields.at(name) : std::string(); }
};
// REQUIRES: a form has made the resource.
[[nodiscard]] TypedRecord read_typed(std::string resource);

// Each returns the JSON of one resource. A title or a reason may be empty, and an order for 0 days has no end.
[[nodiscard]] std::string note_resource(const FormContext& context, const std::string& title, const std::string& text);
[[nodiscard]] std::string allergy_resource(const FormContext& context, const AllergyForm& form);
[[nodiscard]] std::string order_resource(const FormContext& context, const std::string& medicine, const std::string& dosage,
                                         const std::string& reason, unsigned days);
// Ends a line. REQUIRES: it is_endable(), or is_rejectable() for the wrong patient, and an allergy has a reason.
[[nodiscard]] std::string ending_resource(const FormContext& context, const clinical::Chart& chart, const clinical::Line& line,
                                          const std::string& reason, clinical::Ending ending = clinical::Ending::over);
// Returns such an ending with another reason. It ends the same entries.
[[nodiscard]] std::string corrected_ending(const FormContext& context, const TypedRecord& ending, const std::string& reason);
// Adds the security label "restricted" to one of those resources.
[[nodiscard]] std::string labelled_as_sensitive(const std::string& resource);

}  // namespace caduceus::fhir
