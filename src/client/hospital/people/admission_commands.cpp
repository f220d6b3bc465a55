// Implements the operations that invite a person, name a patient in the register, and re-admit a patient.
#include <set>

#include "client/hospital/people/hospital_invite.h"
#include "client/hospital/session/patient_numbers.h"
#include "core/base/shown_text.h"
#include "core/roles/hospital/lifecycle/console_indexes.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/people/profession.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

Result<Reported<MadeInvitation>> invite_at_desk(Desk& desk, const InviteInput& input) {
  const Speaker speaker(desk.language());
  const bool is_account = !desk.actor().account.value.empty();
  if (!is_account || input.role != "doctor") return invite(desk.folder(), desk.member(), input, speaker, is_account ? &desk : nullptr);
  TRY_VOID(input.check(desk.folder()));
  roles::InviteDoctor change{{Role::doctor, {input.name}, input.version}, input.days, input.doctor.profile};
  if (const auto is_name = decode<Identity>(encode(change.doctor)); !is_name)
    return failure("{0}: {1}"_t, {input.name, Failure::of(is_name.error())});
  if (const auto* const key = std::ranges::find(roles::profession_keys, input.doctor.profession); key != roles::profession_keys.end())
    change.profession = static_cast<roles::Profession>(key - roles::profession_keys.begin());
  Reported<MadeInvitation> report;
  TRY(report.output.order, place_order(desk, change, report));
  if (!report.output.order) return invite(desk.folder(), desk.member(), input, speaker);
  report.output.identity = to_string(change.doctor);
  report.output.expires = report.output.order->expires;
  return report;
}

struct NameInput {
  std::string patient;
  roles::PatientName name;

  void declare(const Command& command) {
    command.add_option("--patient", patient, "The full patient id, as on the patient's card"_t).required();
    command.add_option("--known-as", name.known_as.value, "The patient's name, for this hospital's staff"_t).required();
    command.add_option("--born", name.born.value, "The patient's date of birth: 1950-03-02"_t).is_date();
  }
};

std::string in_words(const Session& session, const roles::PatientName& name) {
  const std::string known_as = one_line(name.known_as.value);
  return name.born.value.empty() ? known_as : session.say("{0}, born {1}"_t, {known_as, one_line(name.born.value)});
}

struct RegisteredPatientName {
  std::string patient, known_as, born;
  Omittable<OrderRow> order{};
  CADUCEUS_KEYS(RegisteredPatientName, patient, known_as, born, order);
};

Result<Reported<RegisteredPatientName>> name_patient(Desk& desk, const NameInput& input) {
  TRY(const Identity patient, whole_patient_id(input.patient));
  TRY_VOID(check_for_register(input.name, wall_clock()));
  Reported report(RegisteredPatientName{to_string(patient), input.name.known_as.value, input.name.born.value});
  const roles::NamePatient change{patient, input.name};
  if (desk.actor().acts_alone()) {
    TRY_VOID(desk.ask(change));
  } else {
    TRY(report.output.order, place_order(desk, change, report));
  }
  if (!report.output.order) report.say(desk.say("{0} is known here as {1}"_t, {to_string(patient), in_words(desk, input.name)}));
  return report;
}

struct ReadmitInput {
  std::string patient;
  std::string reason;

  void declare(const Command& command) {
    command.add_option("--patient", patient, "The patient's current id, as on their card"_t).required();
    command.add_option("--reason", reason, "How you identified the patient, and what happened: it appears in their notice"_t).required();
  }
};

// Finds a patient who has records here by the beginning of her name. A whole name need not have any.
Result<Identity> known_patient(Desk& desk, const std::string& text) {
  constexpr std::uint64_t too_many = 256;
  TRY(const auto all, patients_named(desk, text, too_many));
  if (all.size() == too_many) return failure("\"{0}\" does not match exactly one patient: give more of the name"_t, {text});
  std::set<Identity> found;
  for (const roles::FoundPatient& one : all) {
    if (one.last) found.insert(one.patient);
  }
  if (found.size() == 1) return *found.begin();
  // Two versions of her keys have one name: the text has to say which.
  const auto whole = patient_in(text);
  if (whole && (found.empty() || (found.contains(*whole) && text.find('#') != std::string::npos))) return *whole;
  return failure("\"{0}\" does not match exactly one patient: give more of the name"_t, {text});
}

struct ReadmittedPatient {
  std::string patient, before;
  bool readmitted = false;
  CADUCEUS_KEYS(ReadmittedPatient, patient, before, readmitted);
};

Result<Reported<ReadmittedPatient>> readmit(Desk& desk, const ReadmitInput& input) {
  using Reason = Text<1, 256>;
  TRY(Reason reason, (words_in<1, 256>("--reason", input.reason)));
  if (!patient_in(input.patient)) return failure("\"{0}\" is not a patient's name: copy the full name from the card"_t, {input.patient});
  TRY(const Identity patient, known_patient(desk, input.patient));
  TRY_VOID(desk.ask(roles::Readmit{patient, patient, std::move(reason)}));
  Reported report(ReadmittedPatient{to_string(patient), to_string(patient), true});
  report.say(desk.say("{0} is re-admitted. Within 7 days the patient runs, on their own computer:"_t, {plain_name(patient)}))
      .say("  caduceus patient visit --dir FOLDER --hospital " + desk.self().name.value)
      .say("  caduceus patient sync --dir FOLDER")
      .say(desk.say("Then all their records here are sent to them again, and their grants for these end."_t));
  return report;
}

}  // namespace

void add_invite(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::writes, "invite", "Create an invitation for a patient or a doctor"_t,
                            "hospital invite --dir h1 --role patient --known-as \"Ann Lee\" --born 1950-03-02", invite_at_desk)
                      .open_to(LeastRole::clerk));
}

void add_invitations(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::writes, "name-patient", "Set a patient's name and date of birth in this hospital's register"_t,
                            "hospital name-patient --dir h1 --patient d077e5ce11a4b0c95f3e --known-as \"Ann Lee\" --born 1950-03-02",
                            name_patient)
                      .open_to(LeastRole::clerk));
}

void add_readmission(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::writes, "readmit", "Let a patient whose wallet is an old copy link to this hospital again"_t,
                            "hospital readmit --dir h1 --patient d077e5ce11a4b0c95f3e --reason \"passport shown; old backup\"", readmit));
}

}  // namespace caduceus
