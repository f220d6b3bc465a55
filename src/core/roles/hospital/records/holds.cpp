#include "core/roles/hospital/records/holds.h"

#include <ranges>

#include "core/clinical/text/dates.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/hospital/records/opaque_log.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/records/service_records.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/known_rights.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/roles/hospital/state/tables.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles {
namespace {

constexpr std::uint64_t hold_day = 86'400'000;  // ms
constexpr Time no_deadline(UINT64_MAX / 2);

constexpr Table<TransactionHash, RecordHold> record_holds{hospital_table::record_holds};
constexpr Table<std::pair<Identity, TransactionHash>, Byte> hold_lists{hospital_table::hold_lists};  // by patient, and by author
constexpr Table<std::pair<Time, TransactionHash>, Byte> hold_deadlines{hospital_table::hold_deadlines};

// Authors keep their records when they replace their keys.
Identity hold_list_of(const Identity& person) { return person.role == Role::doctor ? Identity{person.role, person.name, 1} : person; }

std::optional<TransactionHash> version_before(const HeldRecord& record) {
  return record.note.value ? record.note.value->replaces : std::nullopt;
}

// Returns whether this releases the record.
bool store_hold(WriteSet& step, const TransactionHash& htxm, RecordHold hold, Time now) {
  const HoldMark before = hold_of(step, htxm).mark;
  const bool is_released = before.is_held() && !hold.mark.is_held();
  if (is_released || hold.mark.is_held()) hold.released = is_released ? now : Time(0);
  step.put(record_holds, htxm, hold);
  if (before.until) step.erase(hold_deadlines, {*before.until, htxm});
  if (hold.mark.until) step.put(hold_deadlines, {*hold.mark.until, htxm}, Byte{1});
  const auto record = step.get(held_records, htxm);
  if (!record || !hold.was_held_at(Time(0))) return is_released;
  step.put(hold_lists, {record->patient, htxm}, Byte{1});
  const std::pair of_author(hold_list_of(record->terms.doctor), htxm);
  hold.mark.until.value_or(no_deadline) != no_deadline && !hold.is_replaced ? step.put(hold_lists, of_author, Byte{1})
                                                                            : step.erase(hold_lists, of_author);
  note_file_change(step, record->patient, record->place);
  return is_released;
}

void store_and_deliver(WriteSet& step, const TransactionHash& htxm, const RecordHold& hold, Time now) {
  const auto record = store_hold(step, htxm, hold, now) ? step.get(held_records, htxm) : std::nullopt;
  if (!record || !active_visit_of(step, record->patient)) return;
  for (const Notice& notice : notices_about(step, record->patient, htxm))
    std::holds_alternative<NewRecord>(notice.what) ? announce(step, notice, NotificationKind::record) : notify(step, notice);
}

// What is withdrawn before the patient got any version of it may be somebody else's bad news, so no deadline delivers it.
void drop_deadlines(WriteSet& step, const TransactionHash& withdrawal, Time now) {
  const std::vector<TransactionHash> versions = held_versions(step, withdrawal);
  const auto first = step.get(held_records, versions.back());
  if (!first || version_before(*first) || !hold_of(step, versions.back()).mark.until) return;
  for (const TransactionHash& htxm : versions) {
    RecordHold hold = hold_of(step, htxm);
    hold.mark.until = no_deadline;
    store_hold(step, htxm, hold, now);
  }
}

// A system's record has no author, so it is listed for each doctor who has shown a right to its patient.
std::map<TransactionHash, RecordHold> holds_for_doctor(const WriteSet& step, const Identity& doctor) {
  auto all = holds_of(step, doctor);
  const auto feeds = find_service_signer(step, RecordOrigin::system);
  if (!feeds) return all;
  for (const auto& one : holds_of(step, *feeds)) {
    if (step.has_under(rights_by_reader, encode(std::pair(doctor, step.get(held_records, one.first).value().patient)))) all.insert(one);
  }
  return all;
}

// A mere contradiction counts only between medicines: marking "No known problems" would announce a diagnosis.
void add_outdated_by(const WriteSet& step, const HeldRecord& held, std::set<std::pair<RecordPlace, std::uint32_t>>& all) {
  static_assert(HoldNews::whole_record == clinical::RecordUpdate::no_position);
  if (const auto before = version_before(held); before && !is_held(step, *before)) {
    if (const auto record = step.get(held_records, *before)) all.emplace(record->place, HoldNews::whole_record);
  }
  if (hold_of(step, hash_of(held.terms)).is_replaced) return;
  const auto facts_at = [&](const RecordPlace& place) {
    return step.get(record_facts, {held.patient, place}).value_or(clinical::RecordFacts{});
  };
  const clinical::RecordFacts facts = facts_at(held.place);
  for (const clinical::RecordUpdate& update : facts.updates.items) {
    const RecordPlace place{static_cast<std::uint32_t>(update.record >> 32U), static_cast<std::uint32_t>(update.record)};
    if (update.by != fact_number(held.place) || !record_for_wallet(step, held.patient, place)) continue;
    if (update.kind != clinical::UpdateKind::content || (!facts.ingredients.items.empty() && !facts_at(place).ingredients.items.empty()))
      all.emplace(place, update.position);
  }
}

}  // namespace

RecordHold hold_of(const WriteSet& step, const TransactionHash& htxm) { return step.get(record_holds, htxm).value_or(RecordHold{}); }

bool is_withdrawn_unseen(const WriteSet& step, const TransactionHash& htxm) { return hold_of(step, htxm).mark == HoldMark{no_deadline}; }

bool was_released_by_deadline(const WriteSet& step, const TransactionHash& htxm) { return step.get(deadline_releases, htxm).has_value(); }

Checked<std::pair<TransactionHash, HeldRecord>> record_for_wallet(const WriteSet& step, const Identity& patient, const RecordPlace& place) {
  const auto htxm = step.get(records_by_place, {patient, place});
  if (!htxm || is_held(step, *htxm)) return reject(Reject::record_unknown);
  if (is_hidden(step, *htxm)) return reject(Reject::record_hidden);
  return record_at(step, patient, place);
}

std::map<TransactionHash, RecordHold> holds_of(const WriteSet& step, const Identity& person) {
  std::map<TransactionHash, RecordHold> all;
  step.for_each_under(hold_lists, encode(hold_list_of(person)),
                      [&](const auto& key, Byte /*value*/) { return all.try_emplace(key.second).second; });
  for (auto& [htxm, hold] : all) hold = hold_of(step, htxm);
  return all;
}

AskedHold hold_for(std::string_view json, Time now, std::uint64_t days) {
  const clinical::SecurityLabels labels = clinical::security_labels(json);
  AskedHold asked{{.is_restricted = labels.is_restricted}};
  if (labels.awaits_release && days > 0) asked.hold.mark.until = now + (std::min(days, most_hold_days) * hold_day);
  if (labels.is_restricted) asked.born = birth_date_in(json);
  return asked;
}

Text<0, 256> title_for_staff(const WriteSet& step, const TransactionHash& htxm, const HeldRecord& record) {
  const HoldMark mark = hold_of(step, htxm).mark;
  if (!mark.is_held() || record.is_erased) return record.title;
  return {mark.is_confidential ? confidential_title : "Not yet released by a doctor / 医生尚未发布"};
}

RecordHold backdated(RecordHold hold, std::string_view title, Time now) {
  const auto day = hold.mark.until ? clinical::seconds_of(title.substr(0, 10)) : std::nullopt;
  if (!day) return hold;
  const Time dated = std::min(now, Time(static_cast<std::uint64_t>(std::max<clinical::Seconds>(*day, 0)) * 1000));
  hold.mark.until = dated + distance(now, *hold.mark.until);
  if (*hold.mark.until <= now) hold.mark.until.reset();
  return hold;
}

void place_hold(WriteSet& step, const TransactionHash& htxm, const HeldRecord& record, const AskedHold& asked) {
  const Time now = record.terms.written;
  RecordHold hold = asked.hold;
  review_unknown_age(step, record.patient, now);
  // A doctor whose record has no birth date is warned before signing, and decides. A system cannot be asked.
  const bool is_judged = hold.is_restricted && (!asked.born.value.empty() || origin_of(record.terms.doctor) == RecordOrigin::system);
  if (is_judged && fate_of_restricted(step, record.patient, asked.born, now) == RestrictedFate::kept_for_birth_date)
    await_birth_date(step, record.patient, now);
  const auto before = version_before(record);
  if (auto earlier = before ? step.get(record_holds, *before) : std::nullopt) {
    if (earlier->mark.until.value_or(no_deadline) != no_deadline) hold.mark.until = earlier->mark.until;
    hold.mark.is_confidential = earlier->mark.is_confidential;
    hold.is_restricted = hold.is_restricted || earlier->is_restricted;
    earlier->is_replaced = true;
    store_hold(step, *before, *earlier, now);
  }
  if (hold.is_restricted && is_childs_wallet(step, record.patient, now)) hold.mark.is_confidential = true;
  if (hold.mark.is_confidential) review_key_holder(step, record.patient, now);
  if (hold != RecordHold{}) store_hold(step, htxm, hold, now);
  if (hold.mark.until && before && record.note.value->withdraws) drop_deadlines(step, htxm, now);
}

void adopt_hold(WriteSet& step, const TransactionHash& htxm, RecordHold hold, Time now) {
  if (step.get(held_records, htxm) || step.get(record_holds, htxm)) return;
  if (hold.mark.until.value_or(no_deadline) != no_deadline) hold.mark.until = std::min(*hold.mark.until, now + (most_hold_days * hold_day));
  hold.released = {};
  store_hold(step, htxm, hold, now);
}

void pass_holds_on(WriteSet& step, const Identity& before, const Identity& successor) {
  for (const auto& [htxm, hold] : holds_of(step, before)) step.erase(hold_lists, {before, htxm});
  move_opaque_log(step, before, successor);
}

void move_hold(WriteSet& step, const TransactionHash& htxm, const Identity& patient, bool is_desks_order, Time now) {
  auto hold = step.get(record_holds, htxm);
  if (!hold) return;
  if (is_desks_order) hold->mark.is_confidential = hold->is_restricted && is_childs_wallet(step, patient, now);
  store_hold(step, htxm, *hold, now);
}

ListedHolds list_holds(const WriteSet& step, const Identity& doctor, const AskHolds& ask) {
  ListedHolds all;
  if (ask.patient && ask.patient->role != Role::patient) return all;
  for (const auto& [htxm, hold] : ask.patient ? holds_of(step, file_name_of(step, *ask.patient)) : holds_for_doctor(step, doctor)) {
    if (!hold.mark.is_held() || hold.is_replaced || hold.mark.until == no_deadline) continue;
    const HeldRecord record = step.get(held_records, htxm).value();
    const bool is_author = record.terms.doctor.name == doctor.name;
    if (record.is_erased || (hold.mark.is_confidential && !is_author)) continue;
    all.items.push_back({record.patient, record.place, htxm, record.terms.written, is_author ? record.title : Text<0, 256>{}, hold.mark});
  }
  std::ranges::sort(all.items, {}, [](const ListedHold& one) { return std::pair(one.mark.until.value_or(Time(UINT64_MAX)), one.place); });
  all.items.resize(std::min(all.items.size(), AskHolds::most));
  return all;
}

void lift_confidentiality(WriteSet& step, const Identity& patient, Time now) {
  std::map<RecordPlace, TransactionHash> in_order;
  for (const auto& [htxm, hold] : holds_of(step, patient)) {
    if (hold.mark.is_confidential) in_order.emplace(step.get(held_records, htxm).value().place, htxm);
  }
  for (const auto& [place, htxm] : in_order) {
    RecordHold hold = hold_of(step, htxm);
    hold.mark.is_confidential = false;
    store_and_deliver(step, htxm, hold, now);
  }
}

void release_due_holds(WriteSet& step, Time now) {
  constexpr std::size_t at_once = 256;
  std::vector<TransactionHash> due;
  step.for_each_under(hold_deadlines, {}, [&](const auto& key, Byte /*value*/) {
    if (key.first <= now) due.push_back(key.second);
    return key.first <= now && due.size() < at_once;
  });
  for (const TransactionHash& htxm : due) {
    lift_hold(step, htxm, false, now);
    step.put(deadline_releases, htxm, Byte{1});
  }
}

ConsolePage<WaitingRecord> list_waiting(const WriteSet& step, const ListWaiting& list) {
  ConsolePage<WaitingRecord> page;
  const std::size_t most = std::clamp<std::uint64_t>(list.most, 1, console_page_rows);
  for (const auto& row : read_page(step, hold_deadlines, {}, list.cursor, page.next, most)) {
    const auto& [until, htxm] = row.first;
    if (until == no_deadline) return {std::move(page.rows), {}};
    const RecordHold hold = hold_of(step, htxm);
    const auto record = hold.is_replaced ? std::nullopt : unerased_record(step, htxm);
    if (record && (!hold.mark.is_confidential || birth_date_awaited(step, record->patient)))
      page.rows.items.push_back({record->patient, record->terms.doctor, record->place, record->terms.written, until});
  }
  return page;
}

bool holds_await_analysis(const WriteSet& step, const Identity& patient) {
  return std::ranges::any_of(holds_of(step, patient), [&](const auto& one) {
    const auto record = one.second.mark.is_held() ? unerased_record(step, one.first) : std::nullopt;
    return record && !step.has_under(record_facts, encode(std::pair(patient, record->place)));
  });
}

HoldNews hold_news_of(const WriteSet& step, const Identity& patient) {
  HoldNews news{.opaque_entries = opaque_head_of(step, patient).number};
  news.is_unconfirmed = has_unconfirmed_keys(step, patient);
  std::set<std::pair<RecordPlace, std::uint32_t>> outdated;
  for (const auto& [htxm, hold] : holds_of(step, patient)) {
    const HeldRecord record = step.get(held_records, htxm).value();
    if (hold.mark.is_held()) {
      add_outdated_by(step, record, outdated);
    } else {
      news.released.items.emplace_back(record.place, hold.released);
    }
  }
  std::ranges::sort(news.released.items, std::greater());
  news.released.items.resize(std::min(news.released.items.size(), HoldNews::most));
  std::copy_n(outdated.rbegin(), std::min(outdated.size(), HoldNews::most), std::back_inserter(news.outdated.items));
  return news;
}

Checked<ListedHolds> handle(const RequestContext& context, const AskHolds& request) {
  return list_holds(context.step, context.caller, request);
}

Checked<ConsolePage<WaitingRecord>> handle(const RequestContext& context, const ListWaiting& request) {
  return list_waiting(context.step, request);
}

void lift_hold(WriteSet& step, const TransactionHash& htxm, bool is_for_representative, Time now) {
  RecordHold hold = hold_of(step, htxm);
  hold.mark.until.reset();
  if (is_for_representative && hold.mark.is_confidential) hold.mark.is_confidential = hold.is_restricted = false;
  store_and_deliver(step, htxm, hold, now);
}

std::vector<TransactionHash> held_versions(const WriteSet& step, const TransactionHash& newest) {
  std::vector<TransactionHash> versions;
  for (std::optional next = newest; next && is_held(step, *next) && std::ranges::count(versions, *next) == 0;) {
    const auto version = step.get(held_records, versions.emplace_back(*next));
    next = version ? version_before(*version) : std::nullopt;
  }
  return versions;
}

}  // namespace caduceus::roles
