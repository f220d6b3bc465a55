// Finds the medicines that have an allergy's code or whole name. It knows no drug classes or brands, so a medicine without
// a mark is not known to be safe.
#pragma once

#include "core/clinical/merge/chart.h"

namespace caduceus::clinical {

// Warns on the lines of current, paused and planned medicines. REQUIRES: the sections are filled.
void mark_allergens(Chart& chart);

// Says whether an ended allergy was dangerous, and only its sender's status has ended it. It still marks medicines, and is in the banner.
[[nodiscard]] bool is_ended_danger(const Chart& chart, const Line& line);

// Returns the keys of the substance of an allergy in force, and nothing for any other entry. Two substances are the same if they share a key.
[[nodiscard]] Texts allergen_keys(const Entry& entry);

// Returns a key that all plain denials of the same allergens have, such as "NKDA" and "No known drug allergy". Empty for any other
// entry, also for a denial with a note, which may be its exception.
[[nodiscard]] std::string denied_allergens(const Entry& entry);

}  // namespace caduceus::clinical
