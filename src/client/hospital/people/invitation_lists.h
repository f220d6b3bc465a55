// caduceus hospital invitations, namesakes: who was invited and has not come, and who may be registered already.
#pragma once

#include "client/hospital/session/desk.h"
#include "client/hospital/session/own_node.h"

namespace caduceus {

struct NamesakeRow {
  std::string patient, known_as, born;
  CADUCEUS_KEYS(NamesakeRow, patient, known_as, born);
};

// Returns the registered patients who may be this person.
[[nodiscard]] Result<std::vector<NamesakeRow>> find_namesakes(const OwnNode& node, const roles::PatientName& person);
// Returns "Ann Lee, born 1950-03-02, is already registered as …".
[[nodiscard]] Message namesake_warning(const NamesakeRow& namesake);

}  // namespace caduceus
