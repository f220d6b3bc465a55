// caduceus doctor grants: what patients granted, denied, or have not answered yet (docs/protocol.md §6).
#include "client/doctor/doctor_grants.h"

#include <nlohmann/json.hpp>

#include "client/doctor/doctor_delivery.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/ended_rights.h"
#include "client/operation/report.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/patient_names.h"

namespace caduceus {
namespace {

std::string worth_in_words(Language language, const roles::GrantStanding& standing, const Policy& policy) {
  const std::string end = to_text(policy.expires);
  switch (standing.state) {
    case roles::GrantState::not_yet: return say(language, Phrase::grant_not_yet, {to_text(policy.not_before), end});
    case roles::GrantState::in_force:
      return say(language, Phrase::grant_in_force, {end, std::to_string(standing.uses_left), std::to_string(policy.uses)});
    case roles::GrantState::expired: return say(language, Phrase::grant_expired, {end});
    case roles::GrantState::used_up: return say(language, Phrase::grant_used_up);
    case roles::GrantState::revoked: return say(language, Phrase::grant_revoked);
  }
  return "";
}

Phrase phrase_of(roles::AnswerState state) {
  switch (state) {
    case roles::AnswerState::waits: return Phrase::waiting_line;
    case roles::AnswerState::granted: return Phrase::granted_line;
    case roles::AnswerState::denied: return Phrase::denied_line;
  }
  return Phrase::waiting_line;
}

using nlohmann::json;

json name_or_null(const roles::WriteSet& view, const Identity& patient) {
  const auto name = name_of_patient(view, patient);
  return name ? json(*name) : json();
}

json to_json(const roles::WriteSet& view, const roles::ReceivedGrant& grant, const roles::GrantStanding& standing,
             const std::string& sentence) {
  const Policy& policy = grant.content.grant.policy;
  json records = json::array(), titles = json::array();
  for (const RecordPlace& place : policy.records.items) records.push_back(to_text(place));
  for (const auto& title : grant.content.titles.items) titles.push_back(title.value);
  return {{"grant", to_hex(policy.id)},
          {"patient", to_string(policy.patient)},
          {"patient_name", name_or_null(view, policy.patient)},
          {"hospital", policy.hospital.name.value},
          {"records", std::move(records)},
          {"titles", std::move(titles)},
          {"purpose", policy.purpose.value},
          {"expires", policy.expires.value()},
          {"uses", policy.uses},
          {"uses_left", standing.uses_left},
          {"state", name_of(standing.state)},
          {"question", to_hex(grant.content.question)},
          {"sentence", sentence}};
}

// `grant`: what the patient answered, if she said yes.
json to_json(const roles::WriteSet& view, const roles::QuestionId& id, const roles::AskedQuestion& asked, const std::string& sentence,
             const json& grant) {
  return {{"question", to_hex(id)},
          {"patient", to_string(asked.patient)},
          {"patient_name", name_or_null(view, asked.patient)},
          {"hospital", asked.question.hospital.name.value},
          {"purpose", asked.question.purpose.value},
          {"wanted", asked.question.words.value},
          {"uses", asked.question.uses},
          {"until", asked.question.until.value()},
          {"asked", asked.asked.value()},
          {"state", name_of(asked.state)},
          {"words", asked.words.value},
          {"grant", grant},
          {"sentence", sentence}};
}

void add_grants(const DoctorSession& session, const roles::WriteSet& view, const std::vector<roles::ReceivedGrant>& held, Report& report) {
  json grants = json::array();
  for (const roles::ReceivedGrant& grant : held) {
    const Policy& policy = grant.content.grant.policy;
    const roles::GrantStanding standing = roles::standing_of(view, policy, session.now());
    const std::string sentence = sentence_of(session.language(), view, policy, standing);
    grants.push_back(to_json(view, grant, standing, sentence));
    report.say(to_hex(policy.id).substr(0, 8) + "  " + sentence);
    for (std::size_t i = 0; i < policy.records.items.size(); ++i) {
      report.say("    " + to_text(policy.records.items[i]) + "  " + one_line(grant.content.titles.items.at(i).value));
    }
  }
  report.add({"grants", "", std::move(grants)});
}

// Adds all that he asked as `questions`, and as `requests` what has no grant.
void add_questions(const DoctorSession& session, const roles::WriteSet& view, const std::vector<roles::ReceivedGrant>& held,
                   Report& report) {
  std::map<roles::QuestionId, json> granted;
  for (const roles::ReceivedGrant& grant : held) granted[grant.content.question] = to_hex(grant.content.grant.policy.id);
  json questions = json::array(), requests = json::array();
  for (const auto& [id, asked] : roles::asked_questions(view)) {
    const std::string sentence = sentence_of(session.language(), view, asked);
    questions.push_back(to_json(view, id, asked, sentence, granted[id]));
    if (asked.state == roles::AnswerState::granted) continue;
    requests.push_back(questions.back());
    report.say(sentence);
    if (!asked.words.value.empty()) report.say("    " + one_line(asked.words.value));
  }
  report.add({"requests", "", std::move(requests)}).add({"questions", "", std::move(questions)});
}

Result<Report> grants(DoctorSession& session, const OfflineInput& input) {
  Report report;
  input.deliver_first(session, report);
  if (!input.is_offline) {
    const auto mail = exchange_mail(session);
    const auto before = session.step().get(roles::doctor_mail_read, Byte{0});
    const std::string when = before ? to_text(*before) : session.say(Phrase::unknown_time);
    if (!mail) report.troubles.push_back(session.say(Phrase::list_as_of, {when, session.say(mail.error())}));
    if (mail) check_rights(session, std::nullopt, report.troubles);
  }
  const roles::WriteSet view = session.step();
  const std::vector<roles::ReceivedGrant> held = roles::received_grants(view);
  add_grants(session, view, held, report);
  add_questions(session, view, held, report);
  const bool is_empty = std::ranges::none_of(report.shown, &Shown::is_for_people);
  if (is_empty) report.say(session.say(Phrase::nothing_here));
  return report.add({"as_of", "", view.get(roles::doctor_mail_read, Byte{0})});
}

}  // namespace

std::optional<std::string> name_of_patient(const roles::WriteSet& view, const Identity& patient) {
  const auto name = view.get(roles::patient_names, patient);
  return name ? std::optional(name->value) : std::nullopt;
}

std::string patient_in_words(const roles::WriteSet& view, const Identity& patient) {
  constexpr std::size_t enough = 8;  // characters of a name that was drawn at random
  const auto name = name_of_patient(view, patient);
  return name ? one_line(*name) + " (" + patient.name.value.substr(0, enough) + ")" : to_string(patient);
}

std::string sentence_of(Language language, const roles::WriteSet& view, const Policy& policy, const roles::GrantStanding& standing) {
  return say(language, Phrase::grant_line,
             {patient_in_words(view, policy.patient), policy.hospital.name.value, one_line(policy.purpose.value),
              worth_in_words(language, standing, policy)});
}

std::string sentence_of(Language language, const roles::WriteSet& view, const roles::AskedQuestion& asked) {
  return say(language, phrase_of(asked.state),
             {patient_in_words(view, asked.patient), asked.question.hospital.name.value, one_line(asked.question.purpose.value),
              to_text(asked.asked)});
}

std::string name_of(roles::GrantState state) {
  switch (state) {
    case roles::GrantState::not_yet: return "not_yet";
    case roles::GrantState::in_force: return "in_force";
    case roles::GrantState::expired: return "expired";
    case roles::GrantState::used_up: return "used_up";
    case roles::GrantState::revoked: return "revoked";
  }
  return "";
}

std::string name_of(roles::AnswerState state) {
  switch (state) {
    case roles::AnswerState::waits: return "waits";
    case roles::AnswerState::granted: return "granted";
    case roles::AnswerState::denied: return "denied";
  }
  return "";
}

void add_doctor_grants(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation("grants", "what patients granted you, denied, or have not answered yet", "doctor grants --dir dr-lee", grants));
}

}  // namespace caduceus
