// Keeps what holders say about doctors who have read an excerpt of the patient's urgent records (docs/protocol.md §7, "Excerpts").
// Nobody signs such a read, so it counts only under an unlock of that doctor which the wallet has found on SUP.
#pragma once

#include <utility>
#include <vector>

#include "core/roles/messages/emergency.h"
#include "core/roles/patient/session/patient_tables.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles::patient {

struct HeldExcerptRead {
  Identity holder;
  ExcerptRead read;

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.read); }
};
// By htxU and the hospital whose records were read. An agent asks both holders, and the earlier answer stands for both.
inline constexpr Table<std::pair<TransactionHash, Identity>, HeldExcerptRead> held_excerpt_reads{patient_table::held_excerpt_reads};

void take_excerpt_read(WriteSet& step, const Identity& holder, const ExcerptRead& read);
[[nodiscard]] std::vector<HeldExcerptRead> excerpt_reads_of(const WriteSet& step);

// Says whether a doctor has ever asked to unlock the patient's records, without which nobody can have read an excerpt.
[[nodiscard]] bool has_unlock_request(const WriteSet& step);

}  // namespace caduceus::roles::patient
