// Names a record by what is in it, so that twenty visits of one type can be told apart. The stored title stays as it is:
// a hospital's clerks see that one, and need no diagnosis.
#pragma once

#include <span>

#include "core/clinical/chart.h"

namespace caduceus::clinical {

struct RecordHeading {
  std::string title;     // "Encounter for symptom: Viral sinusitis", without the date
  std::string contents;  // the next few things in it
};
[[nodiscard]] RecordHeading record_heading(const Formatter& format, const Source& source, std::span<const Entry> entries);

// Returns the entries of each of a chart's sources.
[[nodiscard]] std::vector<std::span<const Entry>> entries_by_source(const Chart& chart);

}  // namespace caduceus::clinical
