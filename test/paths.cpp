#include "test/paths.h"

namespace caduceus {

std::string checkout_path(const std::string& relative) { return CADUCEUS_CHECKOUT "/" + relative; }

std::string program_path(const std::string& name) { return CADUCEUS_BUILD "/" + name; }

std::string sample_patients() { return checkout_path("tools/node_modules/cql-exec-fhir/test/fixtures/r4"); }

}  // namespace caduceus
