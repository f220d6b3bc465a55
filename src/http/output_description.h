// Writes the outputs that operations declare (client/operation/output.h) as JSON Schema and as TypeScript.
#pragma once

#include "client/operation/output.h"

namespace caduceus {

// Collects outputs with all that are nested in them. Each is defined once, under its name.
class NamedOutputs {
 public:
  // REQUIRES: no other type has the name of one of these.
  void add(const OutputType& type);

  // Returns the `components.schemas` of an OpenAPI document.
  [[nodiscard]] nlohmann::json schemas() const;
  // Returns one exported type for each, in alphabetical order.
  [[nodiscard]] std::string typescript() const;

 private:
  std::map<std::string, const OutputType*> by_name_;
};

}  // namespace caduceus
