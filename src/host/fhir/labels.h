// Passes the security labels of a wrapper, such as a transaction, on to what it holds.
#pragma once

#include <string>
#include <string_view>

namespace caduceus::fhir {

// Returns a resource or bundle whose meta.security also has the wrapper's meta.security and securityLabel. If these
// restrict nothing, the text is unchanged. For many resources, pass wrapper_labels() in place of the wrapper.
[[nodiscard]] std::string with_labels_of(std::string_view wrapper, std::string_view resource);

// Returns a small object that has only a wrapper's labels.
[[nodiscard]] std::string wrapper_labels(std::string_view wrapper);

// Returns a resource whose list meta.NAME also has this element.
[[nodiscard]] std::string with_meta_element(std::string_view resource, const std::string& name, std::string_view element);

}  // namespace caduceus::fhir
