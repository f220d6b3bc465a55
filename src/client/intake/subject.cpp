#include "client/intake/subject.h"

#include <nlohmann/json.hpp>

#include "client/hospital/patient_numbers.h"
#include "client/words/refusals.h"
#include "core/base/shown_text.h"
#include "core/crypto/hash.h"
#include "host/fhir/json_edit.h"

namespace caduceus::intake {
namespace {

std::string heading_patient(const std::string& sent, const roles::NumberedPatient& member) {
  constexpr std::size_t longest_member = 16U << 10U;  // bytes
  nlohmann::json known;
  for (const auto& one : member.numbers.items) known["identifier"].push_back({{"system", one.system.value}, {"value", one.value.value}});
  if (!member.name.value.empty()) known["name"][0]["text"] = member.name.value;
  if (!member.born.value.empty()) known["birthDate"] = member.born.value;
  const std::string registered = known.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  std::string json = R"({"resourceType":"Patient","id":"subject")";
  for (const std::string_view name : {"identifier", "name", "gender", "birthDate"}) {
    std::string_view value = fhir::member_json(sent, name);
    if (value.empty() || value.size() > longest_member) value = fhir::member_json(registered, name);
    if (!value.empty()) json.append(",\"").append(name).append("\":").append(value);
  }
  return json + "}";
}

IntakeOutcome verdict_on(const clinical::Person& person, roles::NumberVerdict verdict, Language language) {
  if (!is_conflict(verdict) && person.identifiers.empty() && person.names.empty() && !person.id.empty()) {
    const Failure why("Patient/{0} has not joined, or this system has not sent that Patient resource since they joined",
                      {shown_text(person.id, 80)});
    return explained(Status::not_member, "not_member", why, language);
  }
  std::string why = explain_verdict(verdict, person, language);
  if (verdict == roles::NumberVerdict::not_member) return {Status::not_member, "not_member", std::move(why)};
  return {Status::refused, is_conflict(verdict) ? "patient_other" : "patient_unclear", std::move(why)};
}

Subject subject_of(const StatedSubject& stated, const roles::NumberMatch& match, Language language) {
  if (stated.is_disputed) {
    const Failure why("this Patient id was sent for different people: PUT the right Patient resource first");
    return {{}, explained(Status::refused, "patient_other", why, language)};
  }
  if (!match.member) return {{}, verdict_on(stated.person, match.verdict, language)};
  const auto& numbers = match.member->numbers.items;
  Subject subject{match.member->patient,
                  {},
                  sha256(numbers.empty() ? encode(match.member->patient) : encode(numbers.front())),
                  heading_patient(stated.patient_json, *match.member)};
  if (match.is_other_spelling) {
    const Failure why("number and birth date are the registered patient's, but the name is spelt differently");
    subject.verdict = explained(Status::written, "patient_spelling", why, language);
  }
  return subject;
}

}  // namespace

IntakeOutcome explained(Status status, std::string code, const Failure& why, Language language) {
  return {status, std::move(code), in_words(language, why)};
}

Result<std::vector<Subject>> match_subjects(RecordsClient& node, const Identity& hospital, std::span<const StatedSubject> stated,
                                            Language language) {
  std::vector<clinical::Person> people;
  std::ranges::transform(stated, std::back_inserter(people), &StatedSubject::person);
  TRY(const auto matches, NumbersClient(node, hospital).match(people));
  std::vector<Subject> all;
  all.reserve(stated.size());
  for (std::size_t i = 0; i < stated.size(); ++i) all.push_back(subject_of(stated[i], matches[i], language));
  return all;
}

}  // namespace caduceus::intake
