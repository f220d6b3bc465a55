// Keeps the records in which this device has found a name that is hidden from emergencies (docs/protocol.md §7, "Exclusions"). Lists and
// the emergency index read these rows, so that they need no chart.
#pragma once

#include "core/roles/patient/session/patient_tables.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles::patient {

struct FoundRepeat {
  using Names = List<Text<0, UINT32_MAX>, UINT32_MAX>;

  std::optional<TransactionHash> cause{};  // the first version of the hidden record that introduced the name
  Names names{};  // the hidden ones that it has
  Names dangers{};  // the medicines and alerts that doctors would miss with it
  bool needs_answer = false;  // The wallet hides it only if the patient agrees.
  bool is_left_out = false;  // Its hospital leaves it out even if it is not excluded.

  static auto fields(auto& self, auto visit) { return visit(self.cause, self.names, self.dangers, self.needs_answer, self.is_left_out); }
};
inline constexpr Table<TransactionHash, FoundRepeat> found_repeats{patient_table::found_repeats};  // by first version

}  // namespace caduceus::roles::patient
