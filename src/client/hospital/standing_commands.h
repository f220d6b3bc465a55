// Lets the front desk record a death, remove a patient who cannot do so in an app, and undo either.
#pragma once

#include "client/directory/standing_text.h"
#include "client/hospital/desk.h"

namespace caduceus {

// Returns the standings of those patients who are leaving, have left or have died.
[[nodiscard]] Result<std::map<Identity, roles::PatientStanding>> notable_standings(Desk& desk, std::span<const Identity> patients);

void add_standing_commands(std::vector<Operation<Desk>>& table);

}  // namespace caduceus
