// Remembers by which name, and by which numbers of other systems, a doctor's agent recognises a patient.
#pragma once

#include "core/base/identity.h"
#include "core/roles/tables.h"

namespace caduceus::roles {

// Whose card it is, in words: a card has no human name, so the agent remembers the one that came with her first
// records.
inline constexpr Table<Identity, Text<1, 256>> patient_names{54};

// Says whether two names can be one person's, as people write them: letters without case and accents, words in any order, Chinese, Japanese
// and Korean characters in any order, too. Digits, which test data appends to names, and apostrophes do not count.
[[nodiscard]] bool is_same_name(std::string_view one, std::string_view other);

// An identifier as FHIR has it. Two systems may both have a patient 123.
struct PatientNumber {
  Text<1, 512> system;  // a URI that says whose number it is
  Text<1, 256> value;

  static auto fields(auto& self, auto visit) { return visit(self.system, self.value); }
  friend bool operator==(const PatientNumber&, const PatientNumber&) = default;
};
inline constexpr std::size_t most_numbers = 64;  // of one patient
using PatientNumbers = List<PatientNumber, most_numbers>;

// The numbers under which other systems know a patient, such as a hospital's own: so that their records find her chart.
inline constexpr Table<Identity, PatientNumbers> patient_numbers{91};

// Returns whose number it is. Nothing: nobody's that is known.
[[nodiscard]] std::optional<Identity> patient_of(const WriteSet& step, const PatientNumber& number);
// Remembers that these numbers are hers, unless one is another patient's.
void learn_numbers(WriteSet& step, const Identity& patient, const std::vector<PatientNumber>& numbers);

}  // namespace caduceus::roles
