// Says in words who read what, and what stands behind it: the doctor's own request, as a hospital's log has it.
#pragma once

#include <map>

#include "client/operation/report.h"
#include "client/patient/session/askers.h"
#include "client/words/messages.h"
#include "core/roles/patient/audit/patient_access_list.h"

namespace caduceus {

// Returns one sentence: who read what, where and why, and what is wrong with it.
[[nodiscard]] std::string access_in_words(Language language, const roles::WriteSet& step, const roles::patient::Access& access,
                                          const Asker& asker);
// Returns the records' titles, in their order. An erased record that the wallet never had is described instead, and the
// title of any other record that the wallet does not know is empty.
[[nodiscard]] std::vector<std::string> titles_of(const roles::WriteSet& step, const roles::patient::Access& access,
                                                 Language language = Language::english);

class Wallet;
// Returns the report of caduceus patient accesses.
[[nodiscard]] Result<Report> access_history(Wallet& wallet);

}  // namespace caduceus
