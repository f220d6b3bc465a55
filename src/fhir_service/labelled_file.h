// A file has no place for a security label, so a labelled Binary is stored inside a DocumentReference.
#pragma once

#include "core/clinical/base64.h"
#include "fhir_service/fhir_answer.h"
#include "host/fhir/labels.h"

namespace caduceus {

// Returns the DocumentReference, with the wrapper's labels. `subject` is a reference, or empty.
[[nodiscard]] inline std::string labelled_file(std::string_view wrapper, const std::string& title, const std::string& media_type,
                                               ByteView bytes, const std::string& subject) {
  FhirJson document{{"resourceType", "DocumentReference"}, {"status", "current"}, {"description", title}};
  if (!subject.empty()) document["subject"]["reference"] = subject;
  document["content"][0]["attachment"] = {{"contentType", media_type}, {"title", title}, {"data", to_base64(bytes)}};
  return fhir::with_labels_of(wrapper, text_of(document));
}

}  // namespace caduceus
