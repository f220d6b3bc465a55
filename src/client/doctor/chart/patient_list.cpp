// caduceus doctor patients, meet
#include "client/doctor/chart/patient_list.h"

#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/patients/care_team.h"
#include "client/doctor/patients/known_patient.h"
#include "client/doctor/patients/renamed_patients.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/records/chart_looks.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"
#include "core/roles/people/patient_search.h"

namespace caduceus {
namespace {

struct MetPatient {
  std::string patient;
  std::optional<std::string> name;
  std::string birth_date;  // empty if it is not known
  std::uint64_t records = 0;  // that the doctor wrote
  bool changed = false;  // the chart, since the last look
  std::optional<Time> team_until{};  // the end of the patient's grant to the care team
  bool deceased = false;
  CADUCEUS_KEYS(MetPatient, patient, name, birth_date, records, changed, team_until, deceased);
};
struct MetPatients {
  std::vector<MetPatient> patients;
  Omittable<std::string> number{};  // the searched text, if it may be a record number
  CADUCEUS_KEYS(MetPatients, patients, number);
};

MetPatient met_patient(const roles::WriteSet& view, const Identity& patient) {
  const std::string born = clinical::first_of({view.get(roles::patient_labels, patient).value_or(roles::PatientLabel{}).birth_date.value,
                                               view.get(roles::registered_births, patient).value_or(Text<0, 10>{}).value});
  return {to_string(patient), shown_name(view, patient), born, roles::written_for(view, patient).size(),
          roles::agent::has_changed_since_look(view, patient)};
}

// Only a right in force counts, since no other learns that a death was withdrawn.
bool is_listed_as_dead(const roles::WriteSet& view, const Identity& patient, Time now) {
  std::map<Identity, std::pair<Time, bool>> newest;
  for (const roles::agent::Right& right : roles::agent::rights_of(view, patient)) {
    auto& known = newest[right.key.hospital];
    if (right.is_in_force(now) && right.listing.noted > known.first) known = {right.listing.noted, right.listing.note.death.holds()};
  }
  return std::ranges::any_of(newest, [](const auto& one) { return one.second.second; });
}

std::vector<std::string> patient_columns(const Session& session, const MetPatient& one) {
  const std::string marks =
      clinical::Formatter(session.language())
          .clauses({one.deceased ? session.say("death recorded"_t) : "", one.changed ? session.say("changed since you last looked"_t) : "",
                    one.team_until ? session.say("shared with your care team until {0}"_t, {to_text(*one.team_until)}) : ""});
  return {one_line(one.name.value_or(session.say("no name is known"_t))), one.patient,
          session.say("records written"_t) + ": " + std::to_string(one.records) + (marks.empty() ? "" : "  " + marks)};
}

struct PatientListInput : OfflineInput {
  std::string name;

  void declare(const Command& command) {
    command.add_option("--name", name, "Search by name, date of birth or medical record number: lee ann 1950-03"_t);
    OfflineInput::declare(command);
  }
};

// The hospital is asked, because it may have given the number to somebody else. If it does not answer, what it said before counts.
std::set<Identity> listed_holders(DoctorSession& session, const std::string& number, bool asks_hospital) {
  const auto has_number = [&](const Identity& patient) {
    return std::ranges::any_of(session.step().get(roles::registered_numbers, patient).value_or(roles::MedicalRecordNumbers{}).items,
                               [&](const roles::MedicalRecordNumber& one) { return one.value.value == number; });
  };
  std::set<Identity> holders;
  for (const Identity& one : roles::possible_holders(session.step(), number)) {
    if (asks_hospital && has_number(one)) ask_register(session, one);
    if (has_number(one)) holders.insert(one);
  }
  if (!asks_hospital) return holders;
  const auto team = session.hospitals().ask(session.self().hospital(), roles::AskTeamHolders{{number}});
  if (team) holders.insert(team->items.begin(), team->items.end());
  return holders;
}

Result<Reported<MetPatients>> list_patients(DoctorSession& session, const PatientListInput& input) {
  Reported<MetPatients> report;
  const roles::PatientSearch search(input.name);
  if (search.number().size() > 256) return failure("{0} can have at most {1} bytes"_t, {"--name", "256"});
  std::set<Identity> numbered;
  if (input.name.empty()) {
    input.deliver_first(session, report);
    if (!input.is_offline) refresh_all(session, report.troubles);
  } else {
    numbered = listed_holders(session, search.number(), !input.is_offline && search.may_be_number());
    if (search.may_be_number()) report.output.number = search.number();
  }
  const roles::WriteSet view = session.step();
  std::vector<std::vector<std::string>> rows;
  std::map<Identity, Time> all = team_patients_at(view, session.now());
  for (const Identity& patient : roles::met_among(view, {})) all.try_emplace(patient);
  for (const auto& [patient, until] : all) {
    if (is_former_entry(view, patient, session.now())) continue;
    MetPatient row = met_patient(view, patient);
    if (!input.name.empty() && !search.finds(patient, {{row.name.value_or("")}, {row.birth_date}}, numbered.contains(patient))) continue;
    if (until != Time(0)) row.team_until = until;
    row.deceased = is_listed_as_dead(view, patient, session.now());
    rows.push_back(patient_columns(session, row));
    report.output.patients.push_back(std::move(row));
  }
  report.say_in_columns(rows);
  if (rows.empty()) report.say(session.say("nothing"_t));
  return report;
}

struct MeetInput : OfflineInput {
  CardInput patient;
  std::string name;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--name", name, "The name to show until the patient's records provide one"_t);
    OfflineInput::declare(command);
  }
};

Result<Reported<MetPatient>> meet_patient(DoctorSession& session, const MeetInput& input) {
  TRY(const roles::Card card, input.patient.read(session));
  const Identity& patient = card.patient.identity;
  const std::string name = one_line(input.name);
  if (name.size() > 256) return failure("{0} can have at most {1} bytes"_t, {"--name", "256"});
  roles::WriteSet step = session.step();
  if (const auto good = roles::meet(step, session.self(), card); !good) return failure("the card"_t, good.error());
  if (!name.empty() && !step.get(roles::patient_labels, patient).value_or(roles::PatientLabel{}).is_from_records)
    step.put(roles::patient_labels, patient, {{name}, {}, false});
  TRY_VOID(session.write(step));
  if (!input.is_offline) ask_register(session, patient);
  Reported report(met_patient(session.step(), chart_name_of(session.step(), patient, session.now())));
  report.say_in_columns({patient_columns(session, report.output)});
  return report;
}

}  // namespace

void label_by_chart(DoctorSession& session, const Identity& patient, const clinical::Chart& chart) {
  roles::WriteSet step = session.step();
  const roles::PatientLabel before = step.get(roles::patient_labels, patient).value_or(roles::PatientLabel{});
  const roles::PatientLabel now{{shown_text(chart.patient.name(), 256)}, {shown_text(chart.patient.birth_date, 10)}, true};
  if (!now.name.value.empty()) {
    if (now != before) step.put(roles::patient_labels, patient, now);
  } else if (before.is_from_records && !std::ranges::all_of(chart.sources, &clinical::Source::feeds_chart)) {
    step.erase(roles::patient_labels, patient);
  }
  // A disk that fails is noticed by whatever is written next.
  if (!step.writes().empty()) static_cast<void>(session.write(step));
}

void name_as_listed(const roles::WriteSet& view, const Identity& patient, clinical::Person& person) {
  const MetPatient listed = met_patient(view, patient);
  if (listed.name) person.names = {*listed.name};
  if (person.birth_date.empty()) person.birth_date = listed.birth_date;
}

void add_patient_list(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "patients", "List the patients whose cards you have seen, and those of your care team"_t,
                            "doctor patients --dir dr-lee", list_patients));
  table.push_back(operation(Effect::writes, "meet", "Add a patient to your list from their card"_t,
                            "doctor meet --dir dr-lee --patient card --name 'Ann Lee'", meet_patient));
}

}  // namespace caduceus
