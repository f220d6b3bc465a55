#include "core/roles/hospital/lifecycle/standings.h"

#include "core/base/result.h"
#include "core/base/wording.h"
#include "core/clinical/read/person.h"
#include "core/clinical/read/resources.h"
#include "core/clinical/text/dates.h"
#include "core/roles/hospital/consent/health_links.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/emergency/lookup.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr std::array leave_scopes{LeaveScope::hospital, LeaveScope::account};

// A row may outlast its leave, so the standing decides.
constexpr Table<std::pair<Time, Identity>, Byte> due_leaves{hospital_table::due_leaves};
// Has the source and the intake row that reported the death.
constexpr Table<Identity, std::pair<Text<1, 64>, Bytes32>> stated_deaths{hospital_table::stated_deaths};

// Released agents learn of an end only from these rows.
void end_known_grants(WriteSet& step, const Identity& patient) {
  std::vector<PolicyKey> all;
  step.for_each_under(grant_memories, encode(patient), [&](const PolicyKey& key, const GrantMemory& memory) {
    if (!memory.revoked) all.push_back(key);
  });
  for (const PolicyKey& key : all) end_grant(step, key);
}

void store_standing(WriteSet& step, const Identity& patient, const PatientStanding& standing) {
  const PatientStanding before = patient_standing(step, patient);
  step.put(patient_standings, patient, standing);
  note_file_change(step, patient);
  for (const LeaveScope scope : leave_scopes) {
    if (standing.leaving(scope).state == LeaveState::pending) step.put(due_leaves, {standing.leaving(scope).due, patient}, Byte{1});
  }
  if (standing.has_left() && !before.has_left()) {
    end_known_grants(step, patient);
    end_links(step, patient);
  }
  if (before.has_left() && !standing.has_left()) announce_return(step, patient, standing.changed);
  if (!standing.is_closed() || before.is_closed()) return;
  erase_keyslots(step, patient);
  erase_handles(step, patient);
  end_notifications(step, patient);
}

// Does nothing unless the patient has just returned. A choice that they have made since leaving has another time, and stays.
void end_absence(WriteSet& step, const Identity& hospital, const Identity& patient, PatientStanding& standing, Time now) {
  const bool was_absent = standing.note.absent_from != Time(0) && standing.note.absent_until == Time(0);
  if (!was_absent || standing.has_left()) return;
  standing.note.absent_until = std::max(now, standing.note.absent_from);
  const Time made = std::exchange(standing.excluded, Time(0));
  const auto chosen = step.get(excluded_subjects, {patient, subject_of(hospital)});
  if (made != Time(0) && chosen && chosen->time == made)
    CHECK(set_exclusion(step, patient, {chosen->subject, false, made + 1}).has_value());
}

void change_standing(WriteSet& step, const Identity& patient, PatientStanding standing, Time now) {
  const PatientStanding before = patient_standing(step, patient);
  if (standing == before) return;
  standing.changed = std::max({now, before.changed + 1, standing.changed + 1});
  store_standing(step, patient, standing);
  queue_ending(step, StandingChanged{patient, standing});
  if (!step.get(untold_standings, patient)) step.put(untold_standings, patient, before);
}

// Choosing to leave again does not move the day.
void decide_leaving(Leaving& leaving, bool leaves, Time decided, bool is_by_desk, Time now) {
  if (!leaves) {
    leaving = {};
  } else if (leaving.state == LeaveState::none) {
    leaving = {LeaveState::pending, {}, now + leave_wait, true};
  }
  leaving.is_by_desk = leaving.is_by_desk && is_by_desk;
  leaving.decided = decided;
}

void begin_absence(WriteSet& step, const Identity& hospital, const Identity& patient, PatientStanding& standing, Time now) {
  // A wallet backdates its grants by one window, and its clock may be slow by another.
  standing.grants_from = Time(now.value() - (2 * request_window));
  if (standing.note.absent_from == Time(0)) standing.note.absent_from = now;
  standing.note.absent_until = {};
  const auto chosen = step.get(excluded_subjects, {patient, subject_of(hospital)});
  if ((chosen && chosen->is_excluded) || !has_link_or_records(step, patient)) return;
  const Exclusion whole{subject_of(hospital), true, chosen ? std::max(now, chosen->time + 1) : now};
  if (set_exclusion(step, patient, whole)) standing.excluded = whole.time;
}

// The hospital's day may be ahead of UTC.
bool is_possible_death(const WriteSet& step, const Identity& patient, const std::string& day, Time now) {
  const auto moment = clinical::seconds_of(day);
  const std::string born = step.get(names_of_patients, patient).value_or(PatientName{}).born.value;
  return moment && clinical::day_at(*moment).starts_with(day) && day >= born.substr(0, day.size()) &&
         *moment <= static_cast<clinical::Seconds>(now.value() / 1000) + clinical::one_day;
}

// Returns the day of death, or an empty text for "alive". A record about several people, such as of a birth, says nothing.
std::optional<std::string> death_stated_in(std::string_view content) {
  if (content.find("\"deceased") == std::string_view::npos) return std::nullopt;
  const clinical::Resources record(content);
  const clinical::Value* patient = nullptr;
  for (const clinical::Resource& one : record.all()) {
    if (one.value != one.container || one.within || (*one.value)["resourceType"].raw() != "Patient") continue;
    if (std::exchange(patient, one.value) != nullptr) return std::nullopt;
  }
  if (patient == nullptr) return std::nullopt;
  if ((*patient)["deceasedBoolean"].raw() == "false") return "";
  const std::string day = clinical::death_of(*patient).substr(0, 10);
  return day.empty() ? std::nullopt : std::optional(day);
}

Wording leaving_news(LeaveScope scope, const Leaving& leaving) {
  constexpr std::array of_hospital{
      "This hospital is part of your account again."_t,
      "This hospital will be removed from your account on {0} (UTC). Sharing of your records here has stopped. If you did not ask for this, undo it in the app and go to the front desk."_t,
      "This hospital was removed from your account. It adds no new records, and gives none in an emergency."_t};
  constexpr std::array of_account{
      "Your account is open."_t,
      "Your account will close on {0} (UTC). Sharing has stopped. If you did not ask for this, undo it in the app and go to the front desk."_t,
      "Your account is closed. Your emergency card no longer works."_t};
  return (scope == LeaveScope::account ? of_account : of_hospital).at(static_cast<std::size_t>(leaving.state));
}

}  // namespace

Checked<void> choose_leave(WriteSet& step, const Identity& hospital, const Identity& patient, const LeaveChoice& choice, Time now) {
  PatientStanding standing = patient_standing(step, patient);
  Leaving& leaving = standing.leaving(choice.scope);
  if (choice.decided <= leaving.decided) return {};
  // The next number is always in reach, so nobody can make a choice that cannot be undone.
  if (choice.decided > std::max(now + leave_wait, leaving.decided + 1)) return reject(Reject::request_time);
  if (choice.leaves && step.get(representations, patient).value_or(Representation{}).appointment())
    return reject(Reject::leave_represented);
  if (choice.scope == LeaveScope::hospital && !has_link_or_records(step, patient)) return reject(Reject::visit_unknown);
  decide_leaving(leaving, choice.leaves, choice.decided, false, now);
  end_absence(step, hospital, patient, standing, now);
  change_standing(step, patient, standing, now);
  return {};
}

Checked<void> remove_patient(WriteSet& step, const Identity& hospital, const RemovePatient& order, Time now) {
  if (!is_in_register(step, order.patient) && paper_state_of(step, order.patient) != PaperState::lost)
    return reject(Reject::patient_unregistered);
  PatientStanding standing = patient_standing(step, order.patient);
  Leaving& leaving = standing.hospital;
  const bool is_leaving = leaving.state != LeaveState::none;
  if (!order.leaves && (is_leaving ? !leaving.is_by_desk : standing.state() != LeaveState::none)) return reject(Reject::leave_own);
  if (order.leaves != is_leaving) decide_leaving(leaving, order.leaves, std::max(now, leaving.decided + 1), true, now);
  end_absence(step, hospital, order.patient, standing, now);
  change_standing(step, order.patient, standing, now);
  return {};
}

void complete_leaves(WriteSet& step, const Identity& hospital, Time now) {
  constexpr std::size_t at_once = 16;
  std::vector<std::pair<Time, Identity>> due;
  step.for_each_under(due_leaves, {}, [&](const std::pair<Time, Identity>& key, Byte /*unused*/) {
    if (key.first <= now) due.push_back(key);
    return key.first <= now && due.size() < at_once;
  });
  for (const auto& [time, patient] : due) {
    step.erase(due_leaves, {time, patient});
    PatientStanding standing = patient_standing(step, patient);
    const bool had_left = standing.has_left();
    // Keys that were replaced may have been a thief's, whose choice must not end the patient's emergency access.
    const bool is_replaced = step.get(replaced_patients, patient).has_value(), is_retired = retirement_of(step, patient).has_value();
    for (const LeaveScope scope : leave_scopes) {
      Leaving& one = standing.leaving(scope);
      const bool is_void = is_replaced || (is_retired && !one.is_by_desk);
      if (one.state == LeaveState::pending && one.due <= now) one.state = is_void ? LeaveState::none : LeaveState::done;
    }
    if (standing.has_left() && !had_left) begin_absence(step, hospital, patient, standing, now);
    change_standing(step, patient, standing, now);
  }
}

Checked<void> record_death(WriteSet& step, const RecordDeath& order, Time now) {
  if (!is_in_register(step, order.patient)) return reject(Reject::patient_unregistered);
  const std::string& day = order.day.value;
  if (!day.empty() && day != Death::undated && !is_possible_death(step, order.patient, day, now)) return reject(Reject::death_date);
  PatientStanding standing = patient_standing(step, order.patient);
  Death& death = standing.note.death;
  // A death may stand only in a record, as one that came before this table existed.
  if (death.day.value.empty()) death.day.value = Death::undated;
  if (!day.empty()) death.day = order.day;
  death.is_withdrawn = day.empty();
  standing.is_death_by_desk = true;
  change_standing(step, order.patient, standing, now);
  return {};
}

void take_fed_death(WriteSet& step, const FedRecord& record, Time now) {
  std::optional<std::string> day = death_stated_in(record.content);
  PatientStanding standing = patient_standing(step, record.patient);
  Death& death = standing.note.death;
  if (!day || day->empty()) {
    const auto reporter = death.holds() && !standing.is_death_by_desk ? step.get(stated_deaths, record.patient) : std::nullopt;
    // Other systems quote a copy of the register, which may be older than the death.
    const bool is_corrected =
        reporter && (reporter->second == record.row || (day && !record.is_import && reporter->first == record.source));
    if (!is_corrected) return;
    death.is_withdrawn = true;
  } else {
    if (!is_possible_death(step, record.patient, *day, now)) day = Death::undated;
    const bool is_repeat = *day == Death::undated || death.day.value.starts_with(*day);
    const bool is_settled = death.holds() || standing.is_death_by_desk || (death.is_withdrawn && record.is_import);
    if ((is_repeat && is_settled) || (death.holds() && standing.is_death_by_desk)) return;
    death = {{*day}};
    standing.is_death_by_desk = false;
    step.put(stated_deaths, record.patient, {record.source, record.row});
  }
  change_standing(step, record.patient, standing, now);
}

void inherit_standing(WriteSet& step, const Identity& patient, const PatientStanding& handed, Time now) {
  PatientStanding standing = patient_standing(step, patient);
  if (standing.note.death.day.value.empty()) {
    standing.note.death = handed.note.death;
    standing.is_death_by_desk = handed.has_desk_death();
  }
  if (handed.note.absent_from != Time(0) && standing.note.absent_from == Time(0)) {
    standing.note.absent_from = handed.note.absent_from;
    standing.note.absent_until = handed.note.absent_until == Time(0) ? now : handed.note.absent_until;
  } else if (handed.note.absent_until != Time(0)) {
    standing.note.widen_absence(handed.note.absent_from, handed.note.absent_until);
  }
  const bool has_gone = handed.hospital.state != LeaveState::none || (handed.is_closed() && standing.account == Leaving{});
  if (has_gone && standing.hospital == Leaving{} && !step.has_under(visits, encode(patient)))
    decide_leaving(standing.hospital, true, now, handed.hospital.is_by_desk, now);
  change_standing(step, patient, standing, now);
}

void pass_standing_on(WriteSet& step, const Identity& hospital, const Identity& before, const Identity& successor, bool is_desks_order,
                      Time now) {
  auto standing = step.get(patient_standings, before);
  if (!standing || patient_standing(step, successor).changed > standing->changed) return;
  if (const auto reporter = step.get(stated_deaths, before)) step.put(stated_deaths, successor, *reporter);
  if (!step.get(untold_standings, successor)) step.put(untold_standings, successor, *standing);
  for (const LeaveScope scope : leave_scopes) {
    Leaving& one = standing->leaving(scope);
    const bool is_doubtful = one.state == LeaveState::pending && !one.is_by_desk;
    if (is_doubtful || (is_desks_order && one.state != LeaveState::none)) one = {LeaveState::none, std::max(now, one.decided + 1)};
  }
  end_absence(step, hospital, successor, *standing, now);
  change_standing(step, successor, *standing, now);
}

void restore_standing(WriteSet& step, const Identity& patient, const PatientStanding& standing) {
  if (standing.changed > patient_standing(step, patient).changed) store_standing(step, patient, standing);
}

std::string standing_notice(const PatientStanding& before, const PatientStanding& after) {
  constexpr Wording died =
      "This hospital has recorded the death of the patient, and has paused the sharing of its records. Emergency access still works. If this is a mistake, contact the front desk at once."_t;
  constexpr Wording reported =
      "This hospital's system has reported the death of the patient, and doctors see that on the chart. Sharing goes on. If this is a mistake, contact the front desk at once."_t;
  constexpr Wording alive = "This hospital has withdrawn its entry of the patient's death, which was a mistake."_t;
  constexpr Wording returned =
      "This hospital's records from {0} to {1} (UTC) may be missing from your account, including allergies and medicines. Ask the front desk for them. Your earlier sharing here has ended, so your doctors need new consent. If your account was closed, make a new emergency card to cancel the old one, and turn notifications on again."_t;
  // A leave may have been completed and undone since the last notice.
  const bool has_returned = !after.has_left() && (before.has_left() || after.grants_from != before.grants_from);
  const auto day_of = [](Time time) { return clinical::day_at(static_cast<clinical::Seconds>(time.value() / 1000)); };
  std::string text;
  for (const Language language : {Language::english, Language::chinese}) {
    if (after.has_desk_death() && !before.has_desk_death()) {
      text.append(died.in(language)).append("\n\n");
    } else if (before.note.death.holds() != after.note.death.holds()) {
      text.append((after.note.death.holds() ? reported : alive).in(language)).append("\n\n");
    }
    for (const LeaveScope scope : leave_scopes) {
      const Leaving& one = after.leaving(scope);
      if (one.state == before.leaving(scope).state) continue;
      const std::array day{day_of(one.due)};
      text.append(fill_places(leaving_news(scope, one).in(language), day)).append("\n\n");
    }
    if (!has_returned) continue;
    const std::array absence{day_of(after.note.absent_from), day_of(after.note.absent_until)};
    text.append(fill_places(returned.in(language), absence)).append("\n\n");
  }
  return text;
}

Checked<PatientStandings> handle(const RequestContext& context, const AskStandings& request) {
  PatientStandings all;
  for (const Identity& patient : request.patients.items) {
    if (context.caller != context.self && context.caller != patient) return reject(Reject::caller_other);
    all.items.push_back(shown_standing(context.step, patient));
  }
  return all;
}

}  // namespace caduceus::roles
