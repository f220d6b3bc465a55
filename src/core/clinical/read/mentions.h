// Reads the letters that are attached to entries, and finds the names and allergies that a text mentions.
#pragma once

#include <functional>

#include "core/clinical/read/entry.h"

namespace caduceus::clinical {

// Says whether a text has a name as whole words, or its plural: "flu" is not in "fluid". Chinese has no spaces, and matches
// anywhere. REQUIRES: both are in lower case.
[[nodiscard]] bool has_whole_words(std::string_view text, std::string_view name);

// Returns the shorter form in which a text often gives a diagnosis or a substance, such as "hepatitis c" for "chronic hepatitis c" and
// "valproate" for "sodium valproate". Empty if there is none, or if it would be a common word. REQUIRES: the name is in lower case.
[[nodiscard]] std::string shorter_form(std::string_view name);

// Returns the first six words of a name, with one space between them. A number and a Chinese character each count as a word, and
// punctuation does not count. Name tags depend on this form, so it must never change. REQUIRES: the name is in lower case.
[[nodiscard]] std::string name_in_words(std::string_view name);
// Visits every run of up to six words of a text, in that form. A run that ends in "s" is also visited without it, so "seizures" has the
// name "seizure", and "hearing aid" does not have "aids". REQUIRES: the text is in lower case.
void for_each_word_run(std::string_view text, const std::function<void(std::string_view run)>& visit);

// Returns the text of the letters that are attached to an entry and its parts.
[[nodiscard]] std::string attached_text(const Entry& entry);

// Returns the text of a letter that the chart does not interpret, without the original from which it was derived.
[[nodiscard]] std::string letter_text(const Entry& entry);
// Says whether a sentence of a letter mentions an allergy, other than by a known denial such as "NKDA".
[[nodiscard]] bool letter_mentions_allergy(std::string_view text);

}  // namespace caduceus::clinical
