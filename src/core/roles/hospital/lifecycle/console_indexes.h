// Brings the indexes that the admin console searches up to date (docs/reference/formats.md, "The admin console"). Each request does a bounded
// amount of that work, so the data of any earlier release is covered without a migration.
#pragma once

#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {

// Works on the indexes that `waits` names, and says whether they are complete. Either way, the caller writes the step.
[[nodiscard]] bool catch_up_indexes(const RequestContext& context, unsigned waits);
// Does the same for one chain of the audit log alone.
[[nodiscard]] bool catch_up_log(const RequestContext& context, LogChain chain);

// Counts the changes to emergencies, their reviews and invitations, after which open consoles redraw.
[[nodiscard]] std::uint64_t console_revision(const WriteSet& step);
std::uint64_t raise_console_revision(WriteSet& step);

}  // namespace caduceus::roles
