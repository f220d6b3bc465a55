// caduceus doctor linked: which hospital can store a patient's records, so that a form can say so beforehand.
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/delivery/emergency_routes.h"
#include "client/doctor/patients/card_input.h"

namespace caduceus {
namespace {

struct PatientLinkInput {
  CardInput patient;

  void declare(const Command& command) { patient.declare(command); }
};
struct PatientLinkOutput {
  std::string hospital;
  bool linked = false;
  std::optional<std::string> stored_at{};  // the hospital that would be offered a record first
  CADUCEUS_KEYS(PatientLinkOutput, hospital, linked, stored_at);
};

Result<Reported<PatientLinkOutput>> show_patient_link(DoctorSession& session, const PatientLinkInput& input) {
  TRY(const Identity patient, input.patient.read_identity(session));
  TRY(const bool is_linked, ask_if_linked(session, patient));
  const Identity& home = session.self().hospital();
  Reported report(PatientLinkOutput{home.name.value, is_linked});
  const auto rights = rights_to_write(session, {patient});
  const bool has_code = session.step().has_under(roles::doctor_patients, encode(patient));
  if (!rights.empty() && !(is_linked && has_code)) {
    const Identity& hospital = rights.front().key.hospital;
    report.output.stored_at = hospital.name.value;
    report.say(session.say("During this emergency access, what you sign is stored at {0}."_t, {session.display_name(hospital)}));
    return report;
  }
  if (is_linked && has_code) report.output.stored_at = home.name.value;
  report.say(session.say(is_linked ? Message("The patient has added {0}."_t, {session.display_name(home)}) : not_linked_in_words(session)));
  return report;
}

}  // namespace

void add_patient_link(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "linked",
                            "Check whether a patient has added your hospital, and where your records would be stored"_t,
                            "doctor linked --dir dr-lee --patient card", show_patient_link));
}

}  // namespace caduceus
