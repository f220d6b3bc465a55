#include "client/doctor/patients/known_patient.h"

#include "client/doctor/patients/renamed_patients.h"
#include "client/operation/report.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/people/record_numbers.h"
#include "host/files/data_file_io.h"
#include "host/formats/any_file.h"
#include "host/net/certificate.h"

namespace caduceus {
namespace {

using clinical::Match;
using clinical::Person;

constexpr std::string_view network_system = roles::member_uri_system;

std::vector<std::string> named_systems_in(const roles::WriteSet& view) {
  return roles::system_declarations(view.get(roles::named_systems, Byte{0}).value_or(roles::IdentifierSystems{}));
}

// A number that the hospital has unbound no longer finds the patient, even if a record had it.
void keep_registered_numbers(roles::WriteSet& step, const Identity& patient, const roles::MedicalRecordNumbers& bound) {
  const auto before = step.get(roles::registered_numbers, patient).value_or(roles::MedicalRecordNumbers{});
  if (before == bound) return;
  step.put(roles::registered_numbers, patient, bound);
  for (const roles::MedicalRecordNumber& one : bound.items) roles::index_number(step, one.value.value, patient);
  auto learnt = step.get(roles::patient_numbers, patient).value_or(roles::PatientNumbers{});
  const std::vector<std::string> systems = named_systems_in(step);
  std::erase_if(learnt.items, [&](const roles::PatientNumber& one) {
    const roles::MedicalRecordNumber number{{clinical::declared_system(one.system.value, systems).value_or("")}, one.value};
    return std::ranges::count(before.items, number) > std::ranges::count(bound.items, number);
  });
  step.put(roles::patient_numbers, patient, learnt);
}

std::vector<Identity> registered_holders(const roles::WriteSet& view, const roles::MedicalRecordNumber& number) {
  std::vector<Identity> holders = roles::possible_holders(view, number.value.value);
  std::erase_if(holders, [&](const Identity& patient) {
    return std::ranges::count(view.get(roles::registered_numbers, patient).value_or(roles::MedicalRecordNumbers{}).items, number) == 0;
  });
  return holders;
}

bool has_only_undeclared_numbers(const Person& person, std::span<const std::string> systems) {
  const auto counts = [&](const clinical::Identifier& one) { return identifies(one, systems); };
  const auto is_declared = [&](const clinical::Identifier& one) { return clinical::declared_system(one.system, systems).has_value(); };
  return std::ranges::any_of(person.identifiers, counts) && std::ranges::none_of(person.identifiers, is_declared);
}

// Adds what is not known yet.
void complete(Person& known, const Person& more) {
  constexpr std::size_t most_names = 16;
  if (more.birth_date.size() > known.birth_date.size()) known.birth_date = more.birth_date;
  if (known.sex.empty()) known.sex = more.sex;
  for (const std::string& name : more.names) {
    if (known.names.size() < most_names && std::ranges::count(known.names, name) == 0) known.names.push_back(name);
  }
  for (const clinical::Identifier& one : more.identifiers) {
    if (known.identifiers.size() <= 2 * roles::most_numbers && std::ranges::count(known.identifiers, one) == 0)
      known.identifiers.push_back(one);
  }
}

Wording difference_of(Match match) {
  if (match == Match::other_birth_date) return "another birth date"_t;
  if (match == Match::other_number) return "another patient number"_t;
  return match == Match::other_sex ? "another sex"_t : "another name"_t;
}

std::string in_words(const clinical::Formatter& format, const Person& person) {
  return clinical::first_of({described(format, person), person.identifiers.empty() ? "" : person.identifiers.back().value, person.id});
}

}  // namespace

std::string patient_id(const Identity& patient) {
  // Of a patient's name nobody makes a dot: it is hexadecimal.
  return patient.name.value + (patient.version == 1 ? "" : "." + std::to_string(patient.version));
}

bool ask_register(DoctorSession& session, std::optional<Identity> patient) {
  std::vector<RecordsClient::Call> calls;
  calls.push_back({session.self().hospital(), roles::AskRegister{patient}});
  if (patient) calls.push_back(ask_person_names(session, *patient));
  session.hospitals().exchange_each(calls);
  if (patient) {
    take_person_names(session, *patient, calls.back());
    const Identity present = name_history_of(session.step(), *patient).present;
    if (std::exchange(*patient, present) != present && calls.front().response)
      calls.front().response = session.hospitals().exchange(session.self().hospital(), roles::AskRegister{present});
  }
  const auto* const known = calls.front().answer<roles::Register>();
  if (known == nullptr) return calls.front().response.has_value();
  roles::WriteSet step = session.step();
  if (step.get(roles::named_systems, Byte{0}).value_or(roles::IdentifierSystems{}) != known->systems)
    step.put(roles::named_systems, Byte{0}, known->systems);
  if (patient && step.get(roles::registered_births, *patient).value_or(Text<0, 10>{}) != known->born)
    step.put(roles::registered_births, *patient, known->born);
  if (patient && !known->name.value.empty() && !shown_name(step, *patient))
    step.put(roles::patient_labels, *patient, {known->name, {}, false});
  if (patient) keep_registered_numbers(step, *patient, known->numbers);
  // A disk that fails is noticed by whatever is written next.
  if (!step.writes().empty()) static_cast<void>(session.write(step));
  return true;
}

std::vector<Person> subjects_in(const DataFile& file, const std::string& media_type, const std::string& charset) {
  if (const auto heading = formats::heading_of_record(file, media_type, {charset, true})) return {heading->patient};
  if (media_type != "application/fhir+json") return {};
  const auto bytes = read_data_file(file, fhir::most_records_size);
  if (!bytes) return {};
  return subjects_of(clinical::Resources(as_text(bytes->expose())));
}

std::vector<Identity> patients_named_by(const roles::WriteSet& view, const Person& person) {
  std::set<Identity> all;
  const auto add_if_met = [&](const Identity& who) {
    if (view.has_under(roles::doctor_patients, encode(who))) all.insert(name_history_of(view, who).present);
  };
  std::ranges::for_each(roles::identities_named_by(person), add_if_met);
  const std::vector<std::string> systems = named_systems_in(view);
  for (const clinical::Identifier& one : person.identifiers) {
    if (!identifies(one, systems)) continue;
    const auto system = clinical::declared_system(one.system, systems);
    const std::vector<Identity> holders = system ? registered_holders(view, {{*system}, {one.value}}) : std::vector<Identity>();
    std::ranges::for_each(holders, add_if_met);
    if (!holders.empty()) continue;
    if (const auto owner = roles::patient_of(view, {{one.system}, {one.value}})) all.insert(*owner);
  }
  return {all.begin(), all.end()};
}

std::vector<Identity> sharers_of(const roles::WriteSet& view, const clinical::Identifier& number) {
  const std::vector<std::string> systems = named_systems_in(view);
  const roles::PatientNumber stated{{number.system}, {number.value}};
  const auto holder = identifies(number, systems) ? roles::patient_of(view, stated) : std::nullopt;
  const auto system = clinical::declared_system(number.system, systems);
  if (!holder || (system && !registered_holders(view, {{*system}, {number.value}}).empty())) return {};
  const auto states_it = [&](const roles::PatientFacts& facts) { return std::ranges::count(facts.numbers.items, stated) > 0; };
  std::set<Identity> all;
  for (const Identity& one : roles::possible_holders(view, number.value)) {
    const Identity present = name_history_of(view, one).present;
    if (present != *holder && std::ranges::any_of(roles::facts_of(view, present), states_it)) all.insert(present);
  }
  return {all.begin(), all.end()};
}

Identification identify_patient(const roles::WriteSet& view, std::span<const Person> people,
                                const std::function<bool(const Identity&)>& is_allowed) {
  const std::vector<std::string> systems = named_systems_in(view);
  Identification choice;
  std::set<Identity> contradicted;
  for (const Person& person : people) {
    const auto may_be_meant = [&](const Identity& who) { return !refuses(compare(known_patient(view, who).person, person, systems)); };
    Person unambiguous = person;
    unambiguous.identifiers.clear();
    for (const clinical::Identifier& one : person.identifiers) {
      if (identifies(one, {}) && !identifies(one, systems)) choice.undeclared = one;
      if (std::ranges::any_of(sharers_of(view, one), may_be_meant)) {
        choice.shared = one;
      } else {
        unambiguous.identifiers.push_back(one);
      }
    }
    for (const Identity& named : patients_named_by(view, unambiguous)) {
      if (is_allowed(named)) (refuses(known_patient(view, named).match(view, person)) ? contradicted : choice.patients).insert(named);
    }
  }
  // A number that a relative shares names a second patient, whom the rest contradicts. With only such a one, writing says why not.
  if (choice.patients.empty()) choice.patients = std::move(contradicted);
  return choice;
}

void ask_register_about(DoctorSession& session, std::span<const Person> people) {
  ask_register(session, std::nullopt);
  std::set<Identity> named;
  for (const Person& one : people) std::ranges::copy(patients_named_by(session.step(), one), std::inserter(named, named.end()));
  for (const Identity& one : named) ask_register(session, one);
}

Match ExpectedPatient::match(const roles::WriteSet& view, const Person& seen) const {
  const Match compared = compare(person, seen, systems);
  if (compared <= Match::other_spelling || refuses(compared)) return compared;
  // A number of an undeclared system may be shared. It yields to a name and a birth date that rule its other holder out.
  const bool is_certain = has_only_undeclared_numbers(seen, systems) && compared == Match::same_name && seen.birth_date.size() == 10 &&
                          seen.birth_date == person.birth_date;
  const auto may_be_meant = [&](const Identity& who) {
    if (who == identity) return false;
    return !is_certain || std::ranges::count(roles::identities_named_by(seen), who) > 0 ||
           compare(known_patient(view, who).person, seen, systems) != Match::other_birth_date;
  };
  return std::ranges::any_of(patients_named_by(view, seen), may_be_meant) ? Match::other_number : compared;
}

ExpectedPatient known_patient(const roles::WriteSet& view, const Identity& patient) {
  ExpectedPatient known{patient, {}, named_systems_in(view)};
  Person& person = known.person;
  person.id = patient_id(patient);
  person.identifiers.push_back({std::string(network_system), certificate_name(patient), {}});
  const roles::NameHistory history = name_history_of(view, patient);
  for (const Identity& one : history.earlier.items) person.identifiers.push_back({std::string(network_system), certificate_name(one), {}});
  person.birth_date = view.get(roles::registered_births, patient).value_or(Text<0, 10>{}).value;
  if (const auto name = view.get(roles::patient_names, patient)) person.names.push_back(name->value);
  const roles::PatientNumbers numbers = view.get(roles::patient_numbers, patient).value_or(roles::PatientNumbers{});
  const auto bound = roles::identifiers_of(view.get(roles::registered_numbers, patient).value_or(roles::MedicalRecordNumbers{}));
  person.identifiers.insert(person.identifiers.end(), bound.begin(), bound.end());
  for (const roles::PatientNumber& one : numbers.items) {
    const std::string system = clinical::declared_system(one.system.value, known.systems).value_or(one.system.value);
    if (std::ranges::count(bound, system, &clinical::Identifier::system) == 0)
      person.identifiers.push_back({one.system.value, one.value.value, {}});
  }
  for (const roles::PatientFacts& facts : roles::facts_of(view, patient)) {
    complete(person, {facts.name.value.empty() ? clinical::Texts() : clinical::Texts{facts.name.value},
                      facts.birth_date.value,
                      facts.sex.value,
                      {},
                      {}});
  }
  return known;
}

Judgement judge(const roles::WriteSet& view, ExpectedPatient known, std::span<const Person> subjects, Language language) {
  const clinical::Formatter format(language);
  const ExpectedPatient before = known;
  Judgement judged;
  clinical::Texts people;
  for (const Person& seen : subjects) {
    const auto is_seen = [&](const std::string& name) { return clinical::is_same_name(name, seen.name()); };
    const bool is_new_name = !seen.names.empty() && std::ranges::none_of(judged.names, is_seen);
    if (is_new_name) judged.names.push_back(seen.name());
    people.push_back(described(format, seen));
    const Match match = known.match(view, seen);
    judged.is_recognised = judged.is_recognised || before.match(view, seen) < Match::unknown;
    if (match == Match::other_spelling) {
      const Message warning = Message("the records name {0}, and this patient is known as {1}; patient number and birth date agree"_t,
                                      {in_words(format, seen), in_words(format, known.person)});
      if (std::ranges::count(judged.warnings, warning) == 0) judged.warnings.push_back(warning);
    }
    if (match == Match::same_name && !patients_named_by(view, seen).empty()) {
      judged.warnings.emplace_back(
          "a patient number in these records is also on file for another patient. The name and the birth date are this patient's"_t);
    }
    if (!refuses(match)) {
      complete(known.person, seen);
    } else if (judged.refusal.empty() && refuses(before.match(view, seen))) {
      judged.refusal = Message("the records belong to {0}, but this card belongs to {1} ({2}): is it the right card?"_t,
                               {in_words(format, seen), in_words(format, before.person), difference_of(match)});
    } else if (judged.refusal.empty()) {
      judged.refusal = Message("the records belong to several patients: {0}"_t,
                               {format.clauses({in_words(format, known.person), in_words(format, seen)})});
    }
  }
  judged.person = format.clauses(people);
  return judged;
}

std::optional<roles::PatientFacts> facts_in(std::span<const Person> subjects) {
  constexpr std::size_t longest_system = 512, longest_value = 256;
  Person person;
  for (const Person& one : subjects) {
    // A reference alone vouches for no number: nothing beside it could be compared.
    if (!one.names.empty() || !one.birth_date.empty() || one.identifiers.size() > 1 || !one.id.empty()) complete(person, one);
  }
  roles::PatientFacts facts{{person.name()}, {person.birth_date}, {person.sex}, {}, false};
  for (const clinical::Identifier& one : person.identifiers) {
    const bool fits = !one.system.empty() && one.system.size() <= longest_system && !one.value.empty() && one.value.size() <= longest_value;
    if (fits && one.system != network_system && facts.numbers.items.size() < roles::most_numbers)
      facts.numbers.items.push_back({{one.system}, {one.value}});
  }
  const bool is_empty = person.names.empty() && person.birth_date.empty() && person.sex.empty() && facts.numbers.items.empty();
  return is_empty ? std::nullopt : std::optional(facts);
}

}  // namespace caduceus
