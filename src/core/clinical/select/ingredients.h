// Recognises a medicine in another prescription, whatever its strength (docs/protocol.md §17, "What a grant covers").
#pragma once

#include "core/clinical/read/entry.h"

namespace caduceus::clinical {

// Returns the keys of each ingredient that a medicine's name lists, and nothing for any other entry. Two ingredients are the
// same if they share a key. One that is applied locally, as a cream is, shares none with one that acts on the whole body. An ingredient's
// first key has its substance, and the others have the medicine's codes.
[[nodiscard]] std::vector<Texts> ingredient_keys(const Entry& entry);
// Tells such a key from the name of a diagnosis or a reason.
[[nodiscard]] bool is_ingredient_key(std::string_view name);
// Returns the part of a key by which a text mentions its substance. Empty for the key of a code, and for a substance or word that
// records have for everyday reasons, such as potassium.
[[nodiscard]] std::string_view mentionable_substance(std::string_view key);

}  // namespace caduceus::clinical
