// Carries to a successor what goes with the records of a hospital that has gone (docs/protocol.md §14): each patient's register
// entry and choices, and the records whose bodies cannot come. Every step can be repeated.
#pragma once

#include "core/roles/hospital/hospital_deliveries.h"
#include "core/roles/hospital/key_holders.h"
#include "core/roles/lost_period.h"
#include "core/roles/patient_standing.h"
#include "core/roles/representation.h"

namespace caduceus::roles {

// Precedes the patient's records. The answer is a bool: whether the numbers are now the patient's.
struct HandedPatient {
  Identity patient{};
  std::optional<PatientName> name{};
  std::optional<Representation> representation{};
  List<Exclusion, Exclusion::most> exclusions{};
  MedicalRecordNumbers numbers{};
  MedicalRecordNumbers former_numbers{};
  bool is_on_paper = false;
  PatientStanding standing{};
  List<std::pair<TransactionHash, RecordHold>, 1U << 20U> holds{};
  KeyHolder key_holder = KeyHolder::unknown;
  std::optional<Time> birth_date_awaited{};

  static auto fields(auto& self, auto visit) {
    return visit(self.patient, self.name, self.representation, self.exclusions, self.numbers, self.former_numbers, self.is_on_paper,
                 self.standing, self.holds, self.key_holder, self.birth_date_awaited);
  }
};

// What it corrects stays corrected. Unless it is erased, charts name it as missing until a HandOver brings its body.
struct AbsentRecord {
  HandedRecord record{};
  bool is_erased = false;

  static auto fields(auto& self, auto visit) { return visit(self.record, self.is_erased); }
};

// The closing hospital's own. The answer has the patient's erased corrections, too.
struct AskHandedPatient {
  static constexpr std::size_t most_erased = 8192;
  using Answer = std::pair<HandedPatient, List<HandedRecord, most_erased>>;

  Identity patient{};

  static auto fields(auto& self, auto visit) { return visit(self.patient); }
};

// Travels in an AskTransfer.
using TransferQuestion = std::variant<AskHandedPatient, HandedPatient, AbsentRecord, LostPeriod>;

[[nodiscard]] HandedRecord handed_record(const HeldRecord& record);
// Describes the person whose records are under this name, by their present name.
[[nodiscard]] HandedPatient handed_patient(const WriteSet& step, const Identity& hospital, const Identity& holder, bool with_numbers,
                                           Time now);
[[nodiscard]] AskHandedPatient::Answer answer_handed_patient(const WriteSet& step, const Identity& hospital, const Identity& patient,
                                                             Time now);
// Returns the next name that has records, whether linked or not.
[[nodiscard]] std::optional<Identity> next_record_holder(const WriteSet& step, const std::optional<Identity>& after);
// Returns a name's records without notices, the newest first. An erased one is among them only if it ends another.
[[nodiscard]] std::vector<HeldRecord> records_to_transfer(const WriteSet& step, const Identity& holder);

// The successor's own entry and later choices stay. Returns false, and takes no number, if one is somebody else's or of a system
// that is not declared here. Errors: Reject::delivery_records if the name is no patient's.
[[nodiscard]] Checked<bool> take_handed_patient(WriteSet& step, const Identity& self, const HandedPatient& handed, Time now, Rng& rng);
// Changes nothing about a record that is here with its body. Errors: as inherit().
[[nodiscard]] Checked<void> take_absent_record(WriteSet& step, const G1& ppub, const SigningKey& self, AbsentRecord absent, Time now,
                                               Rng& rng);

[[nodiscard]] bool awaits_body(const WriteSet& step, const TransactionHash& htxm);
// REQUIRES: awaits_body(). Errors: Reject::record_hash.
[[nodiscard]] Checked<void> supply_body(WriteSet& step, const HandedRecord& record, const UploadedRecord& body);

}  // namespace caduceus::roles
