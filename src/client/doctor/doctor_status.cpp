// caduceus doctor status, sync: his licence, what waits, and what he should do now.
#include "client/doctor/doctor_status.h"

#include <nlohmann/json.hpp>

#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/consent/request_notifications.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/delivery/emergency_routes.h"
#include "client/doctor/delivery/hospital_renewals.h"
#include "client/doctor/emergency/doctor_backing.h"
#include "client/doctor/emergency/index_reader.h"
#include "client/doctor/emergency/prepared_unlock.h"
#include "client/operation/report.h"
#include "client/words/messages.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/records/doctor_cases.h"
#include "core/roles/doctor/records/doctor_deliveries.h"
#include "core/roles/doctor/records/doctor_grants.h"
#include "core/roles/doctor/records/doctor_restore.h"
#include "core/roles/doctor/records/doctor_rights.h"
#include "core/roles/doctor/records/patient_index.h"
#include "core/roles/doctor/records/patient_names.h"
#include "core/roles/doctor/records/rights_overview.h"

namespace caduceus {
namespace {

constexpr std::uint64_t renewal_time = 30ULL * 86'400'000;  // ms: enough to get a new licence

// Names a delivery that no hospital took before its emergency ended.
struct UndeliveredRow {
  std::string patient;
  std::optional<std::string> name;
  std::string htxm;  // of its first record
  std::vector<std::string> titles{};
  CADUCEUS_KEYS(UndeliveredRow, patient, name, htxm, titles);
};

UndeliveredRow undelivered_row(const DoctorSession& session, const roles::PendingDelivery& pending) {
  const Identity& patient = pending.deliver.patient;
  UndeliveredRow row{to_string(patient), roles::shown_name(session.step(), patient), to_hex(pending.hashes(session.self()).front())};
  for (const roles::RecordDraft& draft : pending.drafts.items) row.titles.push_back(one_line(draft.title.value));
  return row;
}

struct DoctorStatus {
  std::string identity;
  std::string hospital;
  Time expires;
  std::optional<bool> revoked;  // null: nobody was asked
  std::optional<std::uint64_t> sup;
  std::uint64_t patients = 0;
  std::uint64_t questions = 0;
  std::uint64_t grants = 0;
  std::uint64_t cases = 0;
  std::uint64_t deliveries = 0;
  std::uint64_t letters = 0;
  std::vector<std::string> hospitals;
  bool has_pin = false;
  std::vector<Message> warnings;
  std::vector<UndeliveredRow> undelivered;
  CADUCEUS_KEYS(DoctorStatus, identity, hospital, expires, revoked, sup, patients, questions, grants, cases, deliveries, letters, hospitals,
                has_pin, warnings, undelivered);
};

template <class K, class V>
std::size_t count(const roles::WriteSet& view, const roles::Table<K, V>& table, const auto& counts) {
  std::size_t number = 0;
  view.for_each_under(table, {}, [&](const K& /*key*/, const V& value) {
    if (counts(value)) ++number;
  });
  return number;
}

// A page asks again when a round has another report than the one before.
std::size_t count_ended(const roles::WriteSet& view) {
  const roles::agent::Progress progress = roles::agent::progress_of(view);
  return progress.erased + (view.has_under(roles::known_dismissal, {}) ? 1U : 0U) + progress.revoked;
}

void add_counts(const DoctorSession& session, const roles::WriteSet& view, const DoctorStanding& standing, Reported<DoctorStatus>& report) {
  const auto waits = [](const roles::AskedQuestion& asked) { return asked.state == roles::AnswerState::waits; };
  const auto any = [](const auto& /*value*/) { return true; };
  report.output.patients = roles::met_among(view, {}).size();
  report.output.questions = count(view, roles::doctor_questions, waits);
  report.output.grants = roles::grants_in_force(view, session.now());
  report.output.cases = count(view, roles::doctor_cases, any);
  report.output.deliveries = standing.deliveries;
  report.output.letters = standing.letters;
  report.say(session.say("patients met"_t), report.output.patients);
  report.say(session.say("requests without an answer"_t), report.output.questions);
  report.say(session.say("grants in force"_t), report.output.grants);
  report.say(session.say("emergencies"_t), report.output.cases);
  report.say(session.say("deliveries that the hospital has not accepted yet"_t), report.output.deliveries);
  report.say(session.say("messages waiting to be sent"_t), report.output.letters);
}

// Adds whether SUP has his hospital's word that he works there no more. What is not known is null.
void add_revocation(DoctorSession& session, const OfflineInput& input, DoctorStanding& standing, Reported<DoctorStatus>& report) {
  standing.is_revoked = session.step().get(roles::known_dismissal, Byte{0}).has_value();
  if (!input.is_offline) {
    const auto found = session.chains().sup().revocation(standing.licence.hospital, standing.licence.doctor);
    if (found) {
      standing.has_hospital_gone = session.chains().sup().client().committees().departure_of(standing.licence.hospital) != nullptr;
      standing.is_revoked = found->value || standing.has_hospital_gone;
      report.output.revoked = standing.is_revoked;
      report.output.sup = found->height.value();
      report.say(session.say("in block of the hospitals' chain"_t), found->height.value());
    } else {
      report.missing = found.error();
    }
  }
}

Result<Reported<DoctorStatus>> doctor_status(DoctorSession& session, const OfflineInput& input) {
  Reported<DoctorStatus> report;
  if (!input.is_offline) static_cast<void>(take_renewals(session));  // `sync` reports what goes wrong with that
  input.deliver_first(session, report);
  const roles::WriteSet view = session.step();
  DoctorStanding standing;
  standing.licence = session.self().licence.licence;
  standing.wants_pin = is_pin_wanted(view);
  standing.is_restored_without_pin = roles::is_restored_without_pin(view);
  standing.restored_by_hospital = view.get(roles::restore_time, roles::restored_by_hospital);
  for (const roles::PendingDelivery& one : roles::pending_deliveries(view)) {
    if (is_undelivered(session, one)) {
      report.output.undelivered.push_back(undelivered_row(session, one));
    } else {
      ++standing.deliveries;
    }
  }
  standing.letters = roles::doctor_letters(view).size();
  report.output.identity = to_string(standing.licence.doctor);
  report.output.hospital = to_string(standing.licence.hospital);
  report.output.expires = standing.licence.expires;
  report.say(session.say("doctor"_t), report.output.identity);
  report.say(session.say("hospital"_t), report.output.hospital);
  report.say(session.say("the licence expires"_t), report.output.expires);
  add_revocation(session, input, standing, report);
  add_counts(session, view, standing, report);
  const std::vector<Message> warnings = warnings_of(standing, session.now());
  std::vector<std::string> hospitals;
  for (const Identity& one : session.chains().hospitals()) hospitals.push_back(one.name.value);
  report.output.hospitals = hospitals;
  report.output.has_pin = roles::has_pin(view);
  report.output.warnings = warnings;
  for (const Message& warning : warnings) report.say(session.say(warning));
  for (const UndeliveredRow& one : report.output.undelivered) {
    report.say(one.name ? one_line(*one.name) : one.patient,
               one.titles.front() + "  " + session.say("not delivered: the emergency access ended first"_t));
  }
  return report;
}

// Mail only prompts a refresh, and may be lost.
std::vector<Message> ask_for_news(DoctorSession& session, bool is_hospital_there, roles::agent::Extent extent) {
  constexpr std::uint64_t short_pause = 10'000, long_pause = 600'000;  // ms
  const Time now = session.now();
  if (distance(session.rights_asked, now) < short_pause) return {};
  std::vector<Message> troubles;
  if (const auto renewed = is_hospital_there ? take_renewals(session) : Result<void>(); !renewed) troubles.push_back(renewed.error());
  if (distance(session.thoroughly_asked, now) < long_pause) {
    refresh_all(session, troubles, extent);
  } else {
    session.thoroughly_asked = now;
    refresh_thoroughly(session, troubles, extent);
  }
  session.rights_asked = session.now();
  return troubles;
}

Result<Reported<DoctorRound>> sync(DoctorSession& session, const PageInput& input) {
  session.rights_asked = {};
  session.hospitals().silent().clear();
  return sync_round(session, input.extent(), Polling::now);
}

}  // namespace

std::vector<Message> warnings_of(const DoctorStanding& standing, Time now) {
  std::vector<Message> all;
  const auto warn = [&](Wording phrase, std::initializer_list<Message::Value> with) { all.emplace_back(phrase, with); };
  const std::string hospital = standing.licence.hospital.name.value;
  const Time end = standing.licence.expires;
  if (standing.has_hospital_gone) {
    warn("{0} is no longer a member of the consortium, so your licence has ended: ask the hospital where you work now for an invitation"_t,
         {hospital});
  } else if (standing.is_revoked) {
    warn("{0} has revoked your licence, so no hospital will release records to you. Contact {0}"_t, {hospital});
  } else if (now >= end) {
    warn("your licence ended {0}: no hospital will release records to you until {1} renews it"_t, {to_text(end), hospital});
  } else if (distance(now, end) < renewal_time) {
    warn("your licence ends {0}: ask {1} for a new one"_t, {to_text(end), hospital});
  }
  constexpr std::uint64_t restore_shown_for = 14ULL * 86'400'000;  // ms
  const bool names_restore = standing.restored_by_hospital && distance(*standing.restored_by_hospital, now) < restore_shown_for;
  if (standing.is_restored_without_pin && !names_restore) {
    warn(
        "your backup had no PIN for emergency access. If you had set one, {0} must reset it (caduceus hospital reset-pin --doctor {1}). Then choose a PIN (caduceus doctor pin)"_t,
        {hospital, standing.licence.doctor.name.value});
  } else if (standing.wants_pin) {
    warn("you have no PIN registered with {0}, which requires one for emergency access: choose one now (caduceus doctor pin)"_t,
         {hospital});
  }
  if (const auto& restored = standing.restored_by_hospital; restored && names_restore) {
    all.push_back(Failure(
        "The hospital restored your account on {0}. Drafts and records that were still waiting to be sent are lost: write them again. Recent requests and consents may be missing: ask again. If your PIN is refused, ask the front desk to reset it."_t,
        {to_text(*restored)}));
  }
  if (standing.deliveries > 0)
    warn(
        standing.is_revoked || now >= end
            ? "records that you signed are not in the chart (deliveries: {0}). They will be sent once you are licensed again. If you will not be, or if they cannot wait, ask a colleague to record them"_t
            : "records that you signed are not in the chart yet (deliveries: {0}). They will be sent with the next sync: do not write them again"_t,
        {std::to_string(standing.deliveries)});
  if (standing.letters > 0) warn("messages not sent yet: {0}. They will be sent with the next sync"_t, {std::to_string(standing.letters)});
  return all;
}

Result<Reported<DoctorRound>> sync_round(DoctorSession& session, roles::agent::Extent extent, Polling polling) {
  expire_prepared_unlock(session);
  session.pin_keys().expire(session.now());
  TRY_VOID(read_overdue_indexes(session, extent));
  // Rights end at other hospitals even while the one that keeps the mail is down.
  const RecordsClient::Sparing sparing(session.hospitals());
  const Identity& home = session.self().hospital();
  auto collected = session.collect(polling);
  if (collected) session.directory().keep_current(session.hospitals(), session.chains().sup(), collected->host);
  const std::size_t letters = collected ? collected->letters : 0;
  if (letters > 0) session.rights_asked = {};
  const std::vector<Message> troubles = ask_for_news(session, collected && collected->host == home, extent);
  DoctorSession::Posted outcome;
  const Result<void> posted = session.post(&outcome);
  if (!collected) return tl::unexpected(collected.error());
  session.hospitals().bind_key(home, session.self().ppub, session.self().keys.signing, session.random());
  const Result<void> delivered = deliver_waiting(session);
  TRY(const std::size_t notifications, check_notifications(session));
  roles::WriteSet view = session.step();
  const roles::agent::RightsOverview overview = roles::agent::overview_of(view, session.now());
  if (!view.writes().empty()) TRY_VOID(session.write(view));
  Reported report(DoctorRound{letters, overview.grants, roles::pending_deliveries(view).size(), roles::doctor_letters(view).size(),
                              count_ended(view), session.self().licence.licence.expires, session.directory().names()->version(),
                              notifications, roles::agent::progress_of(view).version});
  report.say(session.say("messages read"_t), letters).say(session.say("grants in force"_t), report.output.grants);
  for (const auto& some : {collected->troubles, troubles, outcome.troubles}) std::ranges::copy(some, std::back_inserter(report.troubles));
  for (const Result<void>& one : {delivered, posted}) {
    if (!one) report.missing += (report.missing.empty() ? "" : "; ") + one.error();
  }
  return report;
}

void add_doctor_status(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::writes, "sync", "Receive messages, and send pending messages and signed records"_t,
                            "doctor sync --dir dr-lee", sync));
  table.push_back(operation(Effect::reads, "status", "Show your licence, pending work and any warnings"_t,
                            "doctor status --dir dr-lee --json", doctor_status));
}

}  // namespace caduceus
