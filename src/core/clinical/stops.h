// Names the entries that a doctor ends, and finds them again in any reader's chart (docs/chart.md, "Stops").
#pragma once

#include "core/clinical/chart.h"

namespace caduceus::clinical {

// Returns the code by which update_tag and ending_tag name an entry. Empty if they cannot.
[[nodiscard]] std::string handle_of(const Chart& chart, const Entry& entry);

// Says whether a doctor can end a line: it is one medicine, problem, pregnancy or allergy that has not ended.
[[nodiscard]] bool is_endable(const Chart& chart, const Line& line);
// Returns the tags that end a line. They name its entries' older versions too: another reader may have only these.
[[nodiscard]] std::vector<Code> tags_to_end(const Chart& chart, const Line& line);
// Returns every code by which a stop may name an entry, or none if it cannot be ended.
[[nodiscard]] Texts ending_codes(const Chart& chart, const Entry& entry);

// Says whether an entry speaks against others like it. A finished course or a single dose says nothing about them.
[[nodiscard]] bool is_ending(const Entry& entry);

// Marks the entries that a stop names, and their later versions. REQUIRES: versions are reconciled.
void apply_stops(Chart& chart);

}  // namespace caduceus::clinical
