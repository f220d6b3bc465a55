#include "core/roles/hospital/patients/missing_care.h"

#include <algorithm>

#include "core/roles/access_log.h"
#include "core/roles/emergency/lookup.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/feeds.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

constexpr Table<Identity, MissingCare> missing_care{hospital_table::missing_care};

bool is_open_period(const MissingCare& care) { return care.until == Time(0); }

// A patient has one row, which spans all periods that are not settled.
void add_missing_care(WriteSet& step, const Identity& patient, MissingCare care) {
  if (const auto known = step.get(missing_care, patient)) {
    const Time until = is_open_period(care) || is_open_period(*known) ? Time(0) : std::max(care.until, known->until);
    care = {std::min(care.from, known->from), until, care.follows_emergency || known->follows_emergency,
            care.follows_merge || known->follows_merge};
  }
  step.put(missing_care, patient, care);
  note_file_change(step, patient);
}

void erase_missing_care(WriteSet& step, const Identity& patient) {
  step.erase(missing_care, patient);
  note_file_change(step, patient);
}

bool may_have_discarded(const WriteSet& step, Time since) {
  const Feeds feeds = all_feeds(step);
  return std::ranges::any_of(feeds.items,
                             [&](const Feed& one) { return one.counts.last >= since && one.counts.not_member + one.state.unresolved > 0; });
}

void review_number_since(WriteSet& step, const NumberTable& table, const Identity& patient, Time since, Time now) {
  const bool lacks_number = !table.systems().empty() && declared_numbers(table.held_by(patient).all(), table.systems()).items.empty() &&
                            !step.get(replaced_patients, patient);
  const auto known = step.get(missing_care, patient);
  if (lacks_number == (known && is_open_period(*known))) return;
  if (lacks_number) {
    // The link is checked last, since decoding it takes as long as a pairing.
    if (active_visit_of(step, patient)) add_missing_care(step, patient, {since, Time(0)});
    return;
  }
  const auto ended = missing_care_so_far(step, patient, now);
  erase_missing_care(step, patient);
  if (ended) step.put(missing_care, patient, *ended);
}

// A lookup finds namesakes, too, so it says nothing about who was treated.
std::optional<Time> first_endorsed_unlock(WriteSet& step, const Identity& hospital, const Identity& patient) {
  constexpr std::size_t entries_at_once = 16;
  const AccessLog log(step);
  for (auto entries = log.entries_of(patient, 0, entries_at_once); !entries.empty();
       entries = log.entries_of(patient, entries.back().of_patient, entries_at_once)) {
    for (const LogEntry& entry : entries) {
      const auto* const request = std::get_if<EmergencyRequest>(&entry.request);
      const bool is_unlock = request != nullptr && request->kind == EmergencyKind::open && !is_lookup(request->scope);
      if (is_unlock && request->licence.licence.hospital == hospital) return entry.time;
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<MissingCare> missing_care_of(const WriteSet& step, const Identity& patient) { return step.get(missing_care, patient); }

std::optional<MissingCare> missing_care_so_far(const WriteSet& step, const Identity& patient, Time now) {
  auto care = missing_care_of(step, patient);
  if (!care || !is_open_period(*care)) return care;
  care->until = std::max(care->from, now);
  return care->follows_emergency || care->follows_merge || may_have_discarded(step, care->from) ? care : std::nullopt;
}

PatientStanding shown_standing(const WriteSet& step, const Identity& patient) {
  PatientStanding standing = patient_standing(step, patient);
  if (const auto care = missing_care_of(step, patient)) {
    standing.note.widen_absence(care->from, care->until);
    if (is_open_period(*care)) standing.note.absent_until = Time(0);
  }
  return standing;
}

void note_care_before_link(WriteSet& step, const Identity& hospital, const Identity& patient, Time now) {
  std::optional<Time> first = first_endorsed_unlock(step, hospital, patient);
  for (const EarlierName& earlier : earlier_names_of(step, patient)) {
    if (active_visit_of(step, earlier.name)) return;
    const auto unlocked = first_endorsed_unlock(step, hospital, earlier.name);
    if (unlocked && (!first || *unlocked < *first)) first = unlocked;
  }
  if (first) add_missing_care(step, patient, {std::min(*first, now), now, true, false});
}

void note_care_before_merge(WriteSet& step, const Identity& patient, Time now) {
  // A note whose period begins at 0 has none.
  const Time from(now.value() > care_before_merge ? now.value() - care_before_merge : 1);
  add_missing_care(step, patient, {from, now, false, true});
}

void review_record_number(WriteSet& step, const Identity& patient, Time now) {
  review_number_since(step, NumberTable(step), patient, now, now);
}

ConsoleCursor review_record_numbers(WriteSet& step, const ConsoleCursor& cursor, Time since, Time now) {
  constexpr std::size_t at_once = 512;
  ConsoleCursor next;
  std::vector<Identity> patients;
  step.for_each_bytes(visits.id, {}, cursor.value, [&](ByteView key, ByteView /*visit*/) {
    if (patients.size() == at_once) {
      next.value = Bytes(key.begin(), key.end());
      return false;
    }
    patients.push_back(decode<Identity>(key).value());
    return true;
  });
  const NumberTable table(step);
  // A note whose period begins at 0 has none.
  for (const Identity& patient : patients) review_number_since(step, table, patient, std::max(since, Time(1)), now);
  return next;
}

void pass_missing_care_on(WriteSet& step, const Identity& before, const Identity& patient) {
  const auto care = missing_care_of(step, before);
  if (!care || before == patient) return;
  erase_missing_care(step, before);
  add_missing_care(step, patient, *care);
}

Checked<ConsolePage<PatientWithMissingCare>> handle(const RequestContext& context, const ListMissingCare& request) {
  ConsolePage<PatientWithMissingCare> page;
  const auto add = [&](const Identity& patient, const MissingCare& care) {
    const PatientStanding standing = patient_standing(context.step, patient);
    // Nobody is to ask for the number of a person who has died or left.
    if (is_open_period(care) && (standing.has_left() || standing.has_desk_death())) return;
    page.rows.items.push_back({patient, care, context.step.get(names_of_patients, patient)});
  };
  if (!request.patient) {
    for (const auto& row : read_page(context.step, missing_care, {}, request.cursor, page.next)) add(row.first, row.second);
  } else if (const auto known = missing_care_of(context.step, *request.patient)) {
    add(*request.patient, *known);
  }
  return page;
}

Checked<Done> handle(const RequestContext& context, const SettleMissingCare& request) {
  for (const Identity& patient : request.patients.items) {
    const auto care = missing_care_of(context.step, patient);
    if (care && !is_open_period(*care) && care->until <= request.sending_began) erase_missing_care(context.step, patient);
  }
  // Open consoles load their lists again when the revision rises.
  prepare_number_table(context.step, context.rng);
  next_number_revision(context.step, context.now);
  return Done{};
}

}  // namespace caduceus::roles
