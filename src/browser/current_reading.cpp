// The readers of CDA, HL7 v2 and ZIP are not in the browser's download. It shows what was derived when a record was stored,
// and the chart warns where that is older than today's readers.
#include "host/formats/current_reading.h"

namespace caduceus::formats {

std::string current_reading(std::string record) { return record; }

}  // namespace caduceus::formats
