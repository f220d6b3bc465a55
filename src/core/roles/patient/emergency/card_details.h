// Keeps what the patient has chosen to print on the emergency card beside its code.
#pragma once

#include "core/roles/messages/emergency.h"
#include "core/roles/patient/session/patient_tables.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles::patient {

struct CardDetails {
  static constexpr std::size_t most_allergies = 1024;

  CardChoices choices{};
  std::optional<List<Bytes32, most_allergies>> printed{};  // a hash of each allergy, when the card was last printed with them

  static auto fields(auto& self, auto visit) { return visit(self.choices, self.printed); }
};
inline constexpr Table<Byte, CardDetails> card_details{patient_table::card_details};  // one, under 0
// One, under 0: what a hospital had from earlier keys. It has a table of its own, so that it never replaces the patient's own row on
// another device.
inline constexpr Table<Byte, CardChoices> adopted_card_choices{patient_table::adopted_card_choices};

// Returns the choices that the patient has saved, or else the adopted ones.
[[nodiscard]] inline std::optional<CardChoices> card_choices_of(const WriteSet& step) {
  const auto own = step.get(card_details, Byte{0});
  return own ? std::optional(own->choices) : step.get(adopted_card_choices, Byte{0});
}

// Takes a hospital's answer to KeepCardDetails, unless the wallet has choices already.
inline void adopt_card_choices(WriteSet& step, const CardChoices& kept) {
  if (!kept.prints_nothing() && !card_choices_of(step)) step.put(adopted_card_choices, Byte{0}, kept);
}

}  // namespace caduceus::roles::patient
