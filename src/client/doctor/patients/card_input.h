// Which patient an operation is about: by her card, or as one whose card the agent was shown before.
#pragma once

#include "client/doctor/session/doctor_session.h"
#include "client/operation/command.h"
#include "core/roles/letter.h"

namespace caduceus {

struct CardInput {
  std::filesystem::path card;
  std::string known;

  void declare(const Command& command);

  // Returns her card. Errors: there is no card there; nobody known is called so, or several are.
  [[nodiscard]] Result<roles::Card> read(const DoctorSession& session) const;
  // Returns who she is. In an emergency what is printed on the card will do, "patient:4f…#1", or the name in it.
  [[nodiscard]] Result<Identity> read_identity(const DoctorSession& session) const;
  // Both of those follow a patient to new keys. These do not, since an emergency may need the earlier index.
  [[nodiscard]] Result<roles::Card> given_card(const DoctorSession& session) const;
  [[nodiscard]] Result<Identity> given_identity(const DoctorSession& session) const;
  // Refuses a typed id under which the doctor has nothing. A mistyped one would otherwise read as a patient without records.
  [[nodiscard]] Result<void> check_known(const DoctorSession& session, const Identity& patient) const;
};

}  // namespace caduceus
