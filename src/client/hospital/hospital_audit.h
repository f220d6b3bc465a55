// A hospital's access log, checked against what stands elsewhere: nothing was left out of its chain, every doctor
// signed what he asked, and every emergency is committed on SUP, with the same content.
#pragma once

#include <span>

#include "client/hospital/desk.h"
#include "core/roles/access_log.h"

namespace caduceus {

struct Audited {
  std::uint64_t consented = 0;
  std::uint64_t emergencies = 0;
  std::uint64_t handed_over = 0;
};

// What shows without SUP, of all entries from the first on: none was left out, and no request stands among them twice,
// which would be one use counted twice. Failure: which entry does not hold, and why.
[[nodiscard]] Result<void> check_chains(std::span<const roles::LogEntry> entries, Language language);

// That, and each entry's right, for which SUP is asked. Failure: also when nobody of SUP answers. REQUIRES: the desk has
// a node.
[[nodiscard]] Result<Audited> audit_log(Desk& desk, const std::vector<roles::LogEntry>& entries);

}  // namespace caduceus
