// Knows a patient as the doctor's agent does, and judges whether records are that patient's (docs/reference/chart.md, "The right
// patient"). Commands, web apps and FHIR all write through judge().
#pragma once

#include <functional>
#include <set>

#include "client/doctor/session/doctor_session.h"
#include "core/clinical/read/person.h"
#include "core/roles/doctor/records/patient_names.h"
#include "host/files/data_file.h"

namespace caduceus {

// Returns the id of a patient's Patient resource at the agent.
[[nodiscard]] std::string patient_id(const Identity& patient);

// Asks the doctor's hospital for its identifier systems, and for the name and birth date in its register. If it does not answer,
// what it said before counts. Returns whether it answered.
bool ask_register(DoctorSession& session, std::optional<Identity> patient);
// Does that for every patient whom these people name, so that a number which the hospital has unbound finds nobody.
void ask_register_about(DoctorSession& session, std::span<const clinical::Person> people);

// Returns whom a file is about: the subjects of a FHIR record, or the patient in the header of a CDA document.
[[nodiscard]] std::vector<clinical::Person> subjects_in(const DataFile& file, const std::string& media_type, const std::string& charset);

// Finds the patients of the agent whom a person's id or numbers name.
[[nodiscard]] std::vector<Identity> patients_named_by(const roles::WriteSet& view, const clinical::Person& person);
// Finds the patients whose current records by this doctor state a number that the agent has on file for somebody else. Nobody
// shares a number that the hospital has bound.
[[nodiscard]] std::vector<Identity> sharers_of(const roles::WriteSet& view, const clinical::Identifier& number);

// Identification says which patient some records belong to, when no person has chosen the patient.
struct Identification {
  std::set<Identity> patients;  // Records can be filed only if there is exactly one.
  std::optional<clinical::Identifier> shared;      // A number that was ignored, because it fits several patients.
  std::optional<clinical::Identifier> undeclared;  // A number that was ignored, because the hospital has not declared its system.
};
// Finds the allowed patients whom these people name. A patient whom the records contradict is returned only if nobody fits.
[[nodiscard]] Identification identify_patient(const roles::WriteSet& view, std::span<const clinical::Person> people,
                                              const std::function<bool(const Identity&)>& is_allowed);

struct ExpectedPatient {
  Identity identity;
  clinical::Person person;
  std::vector<std::string> systems;  // that the hospital has named

  // Says how somebody whom a record names compares. Another patient's id or number refuses, too.
  [[nodiscard]] clinical::Match match(const roles::WriteSet& view, const clinical::Person& seen) const;
};
// Gathers what the hospital's register and the doctor's current records say.
[[nodiscard]] ExpectedPatient known_patient(const roles::WriteSet& view, const Identity& patient);

struct Judgement {
  std::vector<std::string> names;  // in the records, each person's once
  std::string person;              // whom they are about, in words
  Message refusal;             // why they may not be this patient's; empty if nothing speaks against it
  std::vector<Message> warnings;
  bool is_recognised = false;  // a number or a name agrees
};
// Compares everybody whom the records name with the patient, and with each other.
[[nodiscard]] Judgement judge(const roles::WriteSet& view, ExpectedPatient known, std::span<const clinical::Person> subjects,
                              Language language);

// Returns what the agent is to remember of a record with these subjects. Nothing: it names nobody.
[[nodiscard]] std::optional<roles::PatientFacts> facts_in(std::span<const clinical::Person> subjects);

}  // namespace caduceus
