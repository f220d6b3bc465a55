// Says whom an entry or a document is about, from what the sender stated (docs/hospital-fhir.md, "Patients").
#pragma once

#include "client/intake/intake.h"
#include "client/intake/node_rows.h"
#include "core/roles/number_request.h"

namespace caduceus::intake {

using Status = IntakeOutcome::Status;

[[nodiscard]] IntakeOutcome explained(Status status, std::string code, const Failure& why, Language language);

struct StatedSubject {
  clinical::Person person{};
  std::string patient_json{};  // the sender's Patient, if there is one
  bool is_disputed = false;    // its id has been sent for different people
};

struct Subject {
  std::optional<Identity> member{};
  IntakeOutcome verdict{};     // why there is no member; with a member, a warning or nothing
  Bytes32 digest{};            // of the number by which this source first knew the member; it outlasts keys and merges
  std::string patient_json{};  // heads the member's records: only numbers, name, sex and birth date
  std::string numbers_json{};  // a Patient with only the identifiers that the register has as well
};

// Failure: the node does not answer.
[[nodiscard]] Result<std::vector<Subject>> match_subjects(RecordsClient& node, const Identity& hospital, NodeRows& rows,
                                                          std::span<const StatedSubject> stated, Language language);

}  // namespace caduceus::intake
