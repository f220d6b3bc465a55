// caduceus doctor grants: what patients granted, denied, or have not answered yet (docs/protocol.md §6).
#include "client/doctor/consent/doctor_grants.h"

#include "client/doctor/chart/chart_coverage.h"
#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/chart/grant_givers.h"
#include "client/doctor/consent/request_notifications.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/operation/report.h"
#include "core/base/shown_text.h"
#include "core/base/sort_by.h"
#include "core/roles/consent_request.h"
#include "core/roles/doctor/records/catalogue_grants.h"
#include "core/roles/doctor/records/chart_looks.h"
#include "core/roles/doctor/records/doctor_referrals.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus {
namespace {

bool is_ended_by_hospital(const roles::WriteSet& view, const Policy& policy) {
  const auto right = view.get(roles::agent::reader_rights, roles::agent::key_of(policy));
  return right && right->may_resume(policy.not_before);
}

std::string worth_in_words(Language language, const roles::WriteSet& view, const roles::GrantStanding& standing, const Policy& policy) {
  const std::string end = to_text(policy.expires);
  switch (standing.state) {
    case roles::GrantState::not_yet: return say(language, "in force from {0} until {1}"_t, {to_text(policy.not_before), end});
    case roles::GrantState::in_force:
      return say(language, "in force until {0}, {1} of {2} uses left"_t,
                 {end, std::to_string(standing.uses_left), std::to_string(policy.uses)});
    case roles::GrantState::expired: return say(language, "grant\4ended {0}"_t, {end});
    case roles::GrantState::used_up: return say(language, "used up"_t);
    case roles::GrantState::revoked:
      return say(language, is_ended_by_hospital(view, policy) ? "ended by the hospital"_t : "revoked by the patient"_t);
  }
  return "";
}

Wording phrase_of(roles::AnswerState state) {
  switch (state) {
    case roles::AnswerState::waits: return "no answer yet: {0}, for records at {1}, for {2}, asked {3}"_t;
    case roles::AnswerState::granted: return "granted by the patient: {0}, for records at {1}, for {2}, asked {3}"_t;
    case roles::AnswerState::denied: return "denied by the patient: {0}, for records at {1}, for {2}, asked {3}"_t;
  }
  return "no answer yet: {0}, for records at {1}, for {2}, asked {3}"_t;
}

struct DoctorGrantRow {
  std::string grant;
  std::string patient;
  std::optional<std::string> patient_name;
  std::string hospital;
  std::vector<std::string> records;
  std::vector<std::string> titles;
  std::string purpose;
  Time expires;
  std::uint32_t uses = 0;
  std::uint32_t uses_left = 0;
  OneOf<"not_yet", "in_force", "expired", "used_up", "revoked"> state;
  std::string question;
  std::string sentence;
  std::optional<RepresentativeName> given_by{};  // null: the hospital has named no representative
  std::vector<std::string> follows{};  // topics
  std::optional<std::string> team{};  // the hospital to whose care team it was given
  bool spends_uses = true;
  bool seen = false;  // the doctor has looked at the chart since it came
  std::uint64_t chosen = 0;  // the records that the patient named in it
  bool ended_by_hospital = false;  // with the patient's keys or their representation; the state is then "revoked"
  CADUCEUS_KEYS(DoctorGrantRow, grant, patient, patient_name, hospital, records, titles, purpose, expires, uses, uses_left, state, question,
                sentence, given_by, follows, team, spends_uses, seen, chosen, ended_by_hospital);
};
struct DoctorRequestRow {
  std::string question;
  std::string patient;
  std::optional<std::string> patient_name;
  std::string hospital;  // empty: all
  std::optional<std::string> scope;  // topics and period, in words
  std::optional<std::string> passed_by;
  std::string purpose;
  std::string wanted;
  std::uint32_t uses = 0;
  Time until;
  Time asked;
  AnswerStateName state;
  std::string words;
  std::optional<std::string> grant;  // one of those that answer it
  std::string gap;
  std::string sentence;
  std::optional<OneOf<"waiting", "sent", "failed", "off">> notification{};  // while the request is open
  CADUCEUS_KEYS(DoctorRequestRow, question, patient, patient_name, hospital, scope, passed_by, purpose, wanted, uses, until, asked, state,
                words, grant, gap, sentence, notification);
};
struct ReferralRow {
  std::string question;
  std::string patient;
  std::string colleague;
  std::string scope;
  std::string purpose;
  Time asked;
  bool received = false;
  std::string sentence;
  CADUCEUS_KEYS(ReferralRow, question, patient, colleague, scope, purpose, asked, received, sentence);
};
struct DoctorGrants {
  std::vector<DoctorGrantRow> grants;
  std::vector<DoctorRequestRow> questions;
  std::vector<DoctorRequestRow> requests;  // the questions without a grant
  std::vector<ReferralRow> passed_on;
  std::optional<Time> as_of;
  CADUCEUS_KEYS(DoctorGrants, grants, questions, requests, passed_on, as_of);
};

std::string asked_in_words(Language language, const roles::RequestScope& scope) {
  return scope_in_words(clinical::Formatter(language), clinical_scope(scope));
}

struct GrantListInput : OfflineInput {
  bool is_brief = false;

  void declare(const Command& command) {
    command.add_flag("--brief", is_brief, "Leave out the lists of records"_t);
    OfflineInput::declare(command);
  }
};

void add_grants(const DoctorSession& session, const roles::WriteSet& view, bool is_brief, Reported<DoctorGrants>& report) {
  for (const roles::GrantOutline& grant : roles::grants_from(view, {})) {
    const Policy& policy = grant.policy;
    if (roles::is_empty_grant(view, policy.id)) continue;
    const roles::GrantStanding standing = roles::standing_of(view, policy, session.now());
    DoctorGrantRow row{to_hex(policy.id),
                       to_string(policy.patient),
                       shown_name(view, policy.patient),
                       policy.hospital.name.value,
                       {},
                       {},
                       policy.purpose.value,
                       policy.expires,
                       policy.uses,
                       standing.uses_left,
                       standing.state,
                       to_hex(grant.question),
                       sentence_of(session.language(), view, policy, standing)};
    report.say(row.grant.substr(0, 8) + "  " + row.sentence);
    row.given_by = known_giver(view, policy);
    if (row.given_by) report.say("    " + session.say("Given by {0}"_t, {in_words(session.language(), *row.given_by)}));
    row.ended_by_hospital = is_ended_by_hospital(view, policy);
    row.chosen = policy.records.items.size();
    if (const auto held = view.get(roles::catalogue_grants, policy.id)) {
      row.chosen = held->terms.chosen.items.size();
      row.follows = followed_topics(held->terms.topics);
      if (held->terms.team) row.team = held->terms.team->name.value;
      row.spends_uses = held->terms.spends_uses();
      if (held->terms.follows())
        report.say("    " +
                   session.say("also covers later records of: {0}"_t, {asked_in_words(session.language(), {held->terms.topics, {}, {}})}));
      if (row.team) report.say("    " + session.say("shared with your care team until {0}"_t, {to_text(policy.expires)}));
    }
    row.seen = view.get(roles::agent::chart_looks, policy.patient).value_or(roles::agent::ChartLook{}).time >= grant.received;
    for (const roles::agent::GrantedRecord& one :
         is_brief ? std::vector<roles::agent::GrantedRecord>() : roles::agent::granted_records(view, policy.id)) {
      row.records.push_back(to_text(one.place));
      row.titles.push_back(one.title);
      report.say("    " + row.records.back() + "  " + one_line(row.titles.back()));
    }
    report.output.grants.push_back(std::move(row));
  }
}

// REQUIRES: the report has the grants.
void add_questions(const DoctorSession& session, const roles::WriteSet& view, Reported<DoctorGrants>& report) {
  std::map<std::string, std::vector<std::string>> granted;
  for (const DoctorGrantRow& one : report.output.grants) granted[one.question].push_back(one.grant);
  const auto notifications = notifications_by_request(view);
  for (const auto& [id, asked] : roles::asked_questions(view)) {
    const roles::GrantQuestion& question = asked.question;
    const auto& scoped = asked.scoped.value;
    const std::vector<std::string>& answers = granted[to_hex(id)];
    DoctorRequestRow row{to_hex(id),
                         to_string(asked.patient),
                         shown_name(view, asked.patient),
                         scoped ? "" : question.hospital.name.value,
                         {},
                         {},
                         question.purpose.value,
                         question.words.value,
                         question.uses,
                         question.until,
                         asked.asked,
                         name_of(asked.state),
                         asked.words.value,
                         {},
                         gap_in_answer(session, asked, answers.size()),
                         sentence_of(session.language(), view, asked)};
    if (scoped) row.scope = asked_in_words(session.language(), scoped->scope);
    if (scoped && scoped->passed_by) row.passed_by = scoped->passed_by->name.value;
    if (!answers.empty()) row.grant = answers.back();
    if (asked.state == roles::AnswerState::waits && notifications.contains(id)) row.notification.emplace(notifications.at(id));
    report.output.questions.push_back(row);
    if (!row.gap.empty()) report.say(row.sentence).say("    " + row.gap);
    if (asked.state == roles::AnswerState::granted) continue;
    report.say(row.sentence);
    if (row.notification) report.say("    " + session.say(notification_phrase(notifications.at(id))));
    if (row.passed_by) report.say("    " + session.say("Passed on by {0}."_t, {session.display_name(*scoped->passed_by)}));
    if (!row.words.empty()) report.say("    " + one_line(row.words));
    report.output.requests.push_back(std::move(row));
  }
}

// Adds the requests that were passed on, the newest first. One that was received goes when it expires.
void add_referrals(const DoctorSession& session, const roles::WriteSet& view, Reported<DoctorGrants>& report) {
  std::vector<roles::SentReferral> all;
  view.for_each_under(roles::sent_referrals, {}, [&](const roles::QuestionId& /*id*/, roles::SentReferral sent) {
    if (session.now() < sent.request.question.until || !sent.is_taken) all.push_back(std::move(sent));
  });
  sort_by(all, [](const roles::SentReferral& one) { return one.request.referrer->time; }, std::greater());
  for (const auto& [patient, colleague, request, is_taken] : all) {
    const Identity& to = colleague.key.identity;
    const std::string sentence =
        session.say(is_taken ? "{0} has received the request, and will get the patient's answer."_t
                             : "{0} has not received the request yet. Their program has to be running and up to date."_t,
                    {session.display_name(to)});
    report.output.passed_on.push_back({to_hex(request.question.id), to_string(patient), to.name.value,
                                       asked_in_words(session.language(), request.scope), request.question.purpose.value,
                                       request.referrer->time, is_taken, sentence});
    report.say(patient_in_words(view, patient) + ": " + sentence);
  }
}

Result<Reported<DoctorGrants>> grants(DoctorSession& session, const GrantListInput& input) {
  Reported<DoctorGrants> report;
  input.deliver_first(session, report);
  if (!input.is_offline) {
    const auto mail = exchange_mail(session);
    const auto before = session.step().get(roles::doctor_mail_read, Byte{0});
    const std::string when = before ? to_text(*before) : session.say("your last sync"_t);
    if (!mail)
      report.troubles.push_back(
          Message("your hospital does not answer, so this list is as of {0}; later answers are missing ({1})"_t, {when, mail.error()}));
    if (mail) report.troubles.insert(report.troubles.end(), mail->begin(), mail->end());
    if (mail) refresh_all(session, report.troubles);
    if (mail) TRY_VOID(check_notifications(session));
  }
  const roles::WriteSet view = session.step();
  add_grants(session, view, input.is_brief, report);
  add_questions(session, view, report);
  add_referrals(session, view, report);
  const bool is_empty = std::ranges::none_of(report.shown, &Shown::is_for_people);
  if (is_empty) report.say(session.say("nothing"_t));
  report.output.as_of = view.get(roles::doctor_mail_read, Byte{0});
  return report;
}

}  // namespace

std::string patient_in_words(const roles::WriteSet& view, const Identity& patient) {
  constexpr std::size_t enough = 8;  // characters of a name that was drawn at random
  const auto name = shown_name(view, patient);
  return name ? one_line(*name) + " (" + patient.name.value.substr(0, enough) + ")" : to_string(patient);
}

std::string sentence_of(Language language, const roles::WriteSet& view, const Policy& policy, const roles::GrantStanding& standing) {
  const auto held = view.get(roles::catalogue_grants, policy.id);
  const bool is_unlimited = held && !held->terms.spends_uses() && standing.state == roles::GrantState::in_force;
  return say(
      language, "{0} let you read records at {1}, for {2}: {3}"_t,
      {patient_in_words(view, policy.patient), policy.hospital.name.value, one_line(policy.purpose.value),
       is_unlimited ? say(language, "in force until {0}"_t, {to_text(policy.expires)}) : worth_in_words(language, view, standing, policy)});
}

std::string sentence_of(Language language, const roles::WriteSet& view, const roles::AskedQuestion& asked) {
  const auto& scoped = asked.scoped.value;
  const std::string where =
      scoped ? say(language, "all hospitals ({0})"_t, {asked_in_words(language, scoped->scope)}) : asked.question.hospital.name.value;
  return say(language, phrase_of(asked.state),
             {patient_in_words(view, asked.patient), where, one_line(asked.question.purpose.value), to_text(asked.asked)});
}

std::string gap_in_answer(const Session& session, const roles::AskedQuestion& asked, std::size_t grants) {
  const auto& scoped = asked.scoped.value;
  if (!scoped || asked.state != roles::AnswerState::granted) return "";
  if (scoped->grants == 0)
    return session.say("The patient's app is an older version and answered for {0} only. Ask for other hospitals one at a time."_t,
                       {session.display_name(asked.question.hospital)});
  return grants < scoped->grants ? session.say("Part of the patient's answer has not arrived yet."_t) : "";
}

AnswerStateName name_of(roles::AnswerState state) {
  if (state == roles::AnswerState::granted) return "granted";
  if (state == roles::AnswerState::denied) return "denied";
  return "waits";
}

void add_doctor_grants(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "grants", "List your granted, declined and unanswered consent requests"_t,
                            "doctor grants --dir dr-lee", grants));
}

}  // namespace caduceus
