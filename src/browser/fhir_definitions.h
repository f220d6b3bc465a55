// Replaces host/fhir/validate.cpp for the International Patient Summary. R4's definitions are large, so the page fetches
// them only when a summary file is made.
#pragma once

#include "core/base/bytes.h"

namespace caduceus::browser {

// Takes {"schema": …, "tables": …}, the two outputs of tools/fhir_schema.mjs. It has to be called before a summary is made.
void take_fhir_definitions(ByteView text);

}  // namespace caduceus::browser
