// Makes the answers by which a wallet loads its records (core/roles/own_pages.h).
#pragma once

#include "core/roles/own_pages.h"
#include "host/records/record_context.h"

namespace caduceus {

[[nodiscard]] roles::OwnOrder ranked_own_records(const roles::WriteSet& step, const Identity& hospital, const Identity& patient,
                                                 const roles::AskOwnOrder& ask);

struct PagedRecord {
  std::optional<roles::HeldRecord> held;  // nothing: the patient has no record with this number
  std::optional<roles::ErasureReceipt> erased;
};
// Finds as many of the records as fit into a page, and logs those whose content is to leave.
[[nodiscard]] std::vector<PagedRecord> plan_own_page(roles::WriteSet& step, const Identity& patient, const roles::AskOwnPage& ask,
                                                     Time now);
// Reads them on a worker. A slow blob store gives a shorter page.
[[nodiscard]] roles::OwnPage read_own_page(RecordContext& context, std::span<const PagedRecord> records);

// Reads a record for its patient, on a worker. Errors: Reject::record_erased, hospital_busy.
[[nodiscard]] Checked<roles::RecordNotice> read_notice(RecordContext& context, const roles::HeldRecord& record);

}  // namespace caduceus
