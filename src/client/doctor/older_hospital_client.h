// Asks a hospital without catalogues by the three requests that they replace (core/roles/doctor/older_hospitals.h).
#pragma once

#include "client/doctor/catalogue_client.h"

namespace caduceus {

// Adds the answers to the step. In the background, it asks for statuses once a day, since mail brings them, too.
// REQUIRES: there is a right, and all are at one hospital. Errors: it does not answer, or its answer does not verify.
[[nodiscard]] Result<void> ask_older_hospital(DoctorSession& session, roles::WriteSet& step, std::span<const roles::agent::Right> rights,
                                              const ListingOptions& options);

}  // namespace caduceus
