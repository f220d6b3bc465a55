// Reads just enough of a resource to sort it. Most of an export is about non-members, and is never parsed whole.
#pragma once

#include "host/fhir/json_text.h"
#include "host/fhir/resource.h"

namespace caduceus::importing {

class Outline {
 public:
  // REQUIRES: the text outlives this.
  explicit Outline(std::string_view text);

  // Is empty if the text is not one JSON object with a resourceType.
  [[nodiscard]] const std::string& type() const { return type_; }
  // Returns the first string at a dotted path, or an empty one.
  [[nodiscard]] std::string text(std::string_view path) const;
  // Returns the references that may name the patient, beginning with those that the resource is about.
  [[nodiscard]] std::vector<fhir::PatientLink> patient_links() const;
  [[nodiscard]] std::string encounter() const;
  // Returns "Type?identifier=system|value" for each identifier.
  [[nodiscard]] std::vector<std::string> conditional_names() const;

 private:
  void for_each(std::string_view path, const std::function<void(const nlohmann::json&)>& take) const;

  std::vector<fhir::Member> members_;
  std::string type_;
};

// Returns the references in a resource, and the URLs of its attachments that name a Binary.
[[nodiscard]] std::vector<std::string> references_in(std::string_view resource);

}  // namespace caduceus::importing
