// The copies that a hospital keeps of all licences it gave, in DIR/licences. They say who its doctors are, and until
// when a revocation has to last (docs/protocol.md R24).
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <vector>

#include "client/words/messages.h"
#include "core/base/result.h"
#include "core/crypto/registration.h"

namespace caduceus {

// Keeps the copy of a licence that the hospital gives. Returns its file.
[[nodiscard]] Result<std::filesystem::path> keep_licence(const std::filesystem::path& folder, const SignedLicence& given);

// A doctor's licences: for each of his devices the one that ends last.
using DoctorsLicences = std::map<std::uint8_t, SignedLicence>;
// Returns the one of them that ends last. REQUIRES: there is one.
[[nodiscard]] const SignedLicence& last_of(const DoctorsLicences& licences);

struct KeptLicences {
  std::map<Identity, DoctorsLicences> doctors;
  std::vector<std::filesystem::path> odd;  // files in the folder that are no licence of this hospital's
};
[[nodiscard]] KeptLicences kept_licences(const std::filesystem::path& folder, const Identity& hospital);
// Returns the end of each doctor's last licence.
[[nodiscard]] std::map<Identity, Time> licence_ends_of(const KeptLicences& kept);

// Finds a doctor by name, as plain_name() and to_string() write it. Errors: the hospital gave nobody of this name a
// licence, or several.
[[nodiscard]] Result<Identity> doctor_named(const KeptLicences& kept, const std::string& name, Language language);

// Chooses the licence by which a doctor is revoked: the last to end of his copies and of the one that the operator has
// `given`. A revocation that ended before another licence would let the doctor in again.
// Errors: there is none; `name` and `given` are of two doctors, or the licence is given for this doctor by name and
// another one ends later.
[[nodiscard]] Result<SignedLicence> licence_to_revoke(const KeptLicences& kept, const std::string& name,
                                                      const std::optional<SignedLicence>& given, Language language);

}  // namespace caduceus
