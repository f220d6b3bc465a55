// Does for a hospital before 0.3.0 what later ones do themselves when a patient replaces their keys.
#pragma once

#include "client/patient/emergency_choices.h"
#include "core/roles/patient/patient_locks.h"

namespace caduceus {

[[nodiscard]] inline Result<void> end_card_and_lookup(Wallet& old, const Identity& hospital) {
  namespace pat = roles::patient;
  roles::WriteSet step = old.step();
  if (!step.get(pat::emergency_setups, pat::only)) return {};
  threshold::Locks none;
  pat::cancel_cards(step, none);
  pat::choose_handles(step, {}, {}, wall_clock());
  TRY_VOID(old.commit(step));
  return tell_choices_to(old, hospital);
}

}  // namespace caduceus
