// Publishes what people call the hospital and its doctors: `profile`, `name-doctor` and `directory`, and the name that
// goes with a new licence (docs/protocol.md §2, "Directories").
#pragma once

#include "client/consortium/speaker.h"
#include "client/hospital/session/desk.h"

namespace caduceus {

struct DoctorProfileInput {
  roles::DoctorProfile profile;
  std::string profession;  // empty: as before

  void declare(const Command& command);
  [[nodiscard]] bool is_given() const { return !profile.name.empty() || !profile.speciality.empty(); }
  // Errors: a text is too long; there is a speciality without a name.
  [[nodiscard]] Result<void> check() const;
};

// Has the node enforce the profession, if one is given. It precedes the licence, so that a nurse never holds a doctor's.
[[nodiscard]] Result<void> register_profession(const HospitalFolder& folder, const MemberSecrets& hospital, const Identity& doctor,
                                               const DoctorProfileInput& given);

// Has the node publish who holds a licence now, and this doctor's profile if one is given. Licences are given without a
// node, too, and each call lists them all: so only a profile that does not arrive is a trouble. REQUIRES: it was checked.
void publish_licences(const HospitalFolder& folder, const MemberSecrets& hospital, const Identity& doctor, const DoctorProfileInput& given,
                      std::vector<Message>& troubles);

// Returns ListedDoctor::licensed_until for each doctor in the hospital's own directory, or nothing if its node gives none.
[[nodiscard]] std::optional<std::map<Identity, Time>> published_doctors(Desk& desk);

}  // namespace caduceus
