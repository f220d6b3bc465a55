#include "client/hospital/session/patient_numbers.h"

#include <algorithm>
#include <set>

#include "client/hospital/session/record_search.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

std::string systems_stated_by(const clinical::Person& seen) {
  std::set<std::string> systems;
  for (const clinical::Identifier& one : seen.identifiers) systems.insert(one.system.empty() ? "(none)" : one.system);
  std::string text;
  for (const std::string& one : systems) text.append(text.empty() ? "" : ", ").append(one);
  return shown_text(text, 300);
}

}  // namespace

Result<std::vector<roles::NumberMatch>> NumbersClient::match(std::span<const clinical::Person> people) const {
  std::vector<roles::NumberMatch> matches;
  while (!people.empty()) {
    roles::MatchPeople question;
    auto& some = question.people.items;
    for (std::size_t bytes = 0;
         some.size() < std::min(people.size(), roles::MatchPeople::most) && bytes < roles::most_number_request / 2;) {
      some.push_back(roles::StatedPerson::of(people[some.size()]));
      bytes += encode(some.back()).size();
    }
    TRY(auto answer, node_.ask(question));
    if (answer.items.size() != some.size()) return tl::unexpected(Failure::of(Reject::reply_kind));
    std::ranges::move(answer.items, std::back_inserter(matches));
    people = people.subspan(some.size());
  }
  return matches;
}

Result<roles::NumberMatch> NumbersClient::merge(const clinical::Person& surviving, const clinical::Person& prior, Renumbering kind) const {
  const roles::MergeNumbers numbers{roles::StatedPerson::of(surviving), roles::StatedPerson::of(prior)};
  return kind == Renumbering::merge ? node_.ask(numbers) : node_.ask(roles::ChangeNumber{numbers});
}

Result<bool> NumbersClient::lacks_merged_records(const roles::NumberMatch& merged) const {
  if (!merged.member) return false;
  TRY(const auto listed, node_.ask(roles::ListMissingCare{merged.member->patient}));
  return !listed.rows.items.empty() && listed.rows.items.front().care.follows_merge;
}

Result<roles::JoinedPage> NumbersClient::joined_since(std::uint64_t cursor, std::size_t most) const {
  return node_.ask(roles::ListJoined{cursor, static_cast<std::uint16_t>(std::min(most, roles::JoinedPage::most))});
}

Result<roles::NumberedPatient> NumbersClient::bind(const Identity& patient, const roles::MedicalRecordNumber& number) const {
  return node_.ask(roles::BindNumber{patient, number}).and_then(changed_patient);
}

Result<std::vector<std::string>> NumbersClient::systems() const {
  TRY(const roles::Register known, node_.ask(roles::AskRegister{}));
  return roles::system_declarations(known.systems);
}

Result<roles::MedicalRecordNumber> NumbersClient::number_in(std::string_view text) const {
  const std::size_t bar = text.find('|');
  const bool has_system = bar != std::string_view::npos;
  roles::MedicalRecordNumber number{{one_line(text.substr(0, has_system ? bar : 0))}, {one_line(text.substr(has_system ? bar + 1 : 0))}};
  if (!decode<roles::MedicalRecordNumber>(encode(number)))
    return failure("write a medical record number as VALUE or SYSTEM|VALUE, with a value of 1 to 256 bytes"_t);
  if (has_system) return number;
  TRY(const auto declared, systems());
  if (!declared.empty()) number.system.value = clinical::spellings_of(declared.front()).front();
  return number;
}

Result<roles::NumberedPatient> changed_patient(const roles::NumberChange& change) {
  using enum roles::NumberOutcome;
  roles::NumberedPatient patient = change.patient.value_or(roles::NumberedPatient{});
  switch (change.outcome) {
    case done: break;
    case unknown_system:
      return failure("this number's system is not declared: an operator declares it with caduceus hospital identifiers"_t);
    case unregistered:
      return failure("this patient has not joined and has no valid invitation, or has a new id: look them up in the list of patients"_t);
    case unnamed: return failure("register the patient's name and date of birth first: incoming records are checked against them"_t);
    case taken:
      return failure("this number belongs to {0} ({1}): check it, or readmit that patient if it is the same person"_t,
                     {one_line(patient.name.value + " " + patient.born.value), plain_name(patient.patient)});
    case too_many: return failure("this patient has too many medical record numbers: remove one first"_t);
    case not_bound: return failure("this patient has no such medical record number"_t);
  }
  return patient;
}

tl::unexpected<Failure> verdict_as_failure(roles::NumberVerdict verdict, const clinical::Person& seen) {
  using enum roles::NumberVerdict;
  if (verdict == member) return failure("this patient has joined already"_t);
  if (verdict == not_member) return failure("no patient with this medical record number has joined"_t);
  if (verdict == left) return failure("the patient has left this hospital, which stores only corrections"_t);
  if (verdict == two_members) return failure("the numbers belong to two different registered patients: the front desk must check them"_t);
  if (verdict == other_birth_date) return failure("the birth date differs from the registered patient's: the front desk must check it"_t);
  if (verdict == other_name)
    return failure(
        "the name differs from the registered patient's: check the number, which may be a twin's, or record a new name with caduceus hospital name-patient"_t);
  if (verdict == other_number) return failure("the registered patient has other medical record numbers: the front desk must check them"_t);
  if (seen.identifiers.empty()) return failure("the patient has no identifier: send the medical record number with its system"_t);
  return failure("no patient identifier is of a known system (received: {0}): declare the system with caduceus hospital identifiers"_t,
                 {systems_stated_by(seen)});
}

std::string explain_verdict(roles::NumberVerdict verdict, const clinical::Person& seen, Language language) {
  return in_words(language, verdict_as_failure(verdict, seen).value());
}

}  // namespace caduceus
