#include "core/clinical/lines/medicine_history.h"

#include <algorithm>

#include "core/clinical/merge/stops.h"
#include "core/clinical/merge/versions.h"

namespace caduceus::clinical {

MedicineHistory::MedicineHistory(const Chart& chart) : chart_(chart) {
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    if (at(i).kind == Kind::medicine && chart.newest[i] != i) earlier_versions_[chart.newest[i]].push_back(i);
    if (!at(i).is_discharge_list) continue;
    for (const Link& link : at(i).links) {
      if (link.role == Link::Role::item && link.entry) discharges_[*link.entry] = std::max(discharges_[*link.entry], chart.time_of(at(i)));
    }
  }
}

const Entry& MedicineHistory::first_version(std::size_t i) const {
  const auto found = earlier_versions_.find(i);
  if (found == earlier_versions_.end()) return at(i);
  return at(std::ranges::min(found->second, {}, [&](std::size_t one) { return chart_.time_of(at(one)); }));
}

// Returns since when a statement's sender has given it its present status. Every later document repeats a stop with a date of its own.
std::optional<Seconds> MedicineHistory::first_stated(std::size_t i) const {
  std::optional<Seconds> first = at(i).lineage.asserted, last_other;
  const auto found = earlier_versions_.find(i);
  if (found == earlier_versions_.end()) return first;
  for (const std::size_t one : found->second) {
    if (at(one).status != at(i).status) last_other = std::max(last_other, at(one).lineage.asserted);
  }
  for (const std::size_t one : found->second) {
    if (at(one).lineage.asserted > last_other) first = std::min(first, at(one).lineage.asserted);
  }
  return first;
}

MedicineEvent MedicineHistory::event_of(std::size_t entry) const {
  constexpr std::size_t day_size = 10;
  const Entry &last = at(entry), &first = first_version(entry);
  MedicineEvent event{.entry = entry, .is_of_ward = first.is_of_ward, .reason = stop_reason(last), .system = server_of(last)};
  const bool may_be_routine = last.is_called_off || (event.is_of_ward && is_prescription(last) && last.status != Status::paused);
  event.only_casts_doubt = may_be_routine && !names_harm(last.reason);
  event.has_start = is_prescription(last) || (last.has_clinical_time && !is_supply(last));
  // A message that ends an order has the time of that end, and a list that repeats an undated item has its own.
  const Entry& dated = last.status == Status::current && (event.has_start || last.doses != first.doses) ? last : first;
  event.began = event.since = chart_.time_of(dated);
  if (dated.time.size() == day_size) event.since += one_day - 1;
  if (dated.time.size() < day_size) event.since = end_of(dated.time).value_or(event.since + one_day) - one_day;
  event.is_course = last.status == Status::past;
  if (const auto listed = discharges_.find(entry); listed != discharges_.end()) {
    event.since = std::max(event.since, listed->second);
    event.has_start = true;
    // Many systems call a medicine completed that was stopped at the discharge.
    if (last.end <= listed->second && last.end > listed->second - (2 * one_day)) event.is_course = false;
  }
  event.mentioned = std::max({event.since, chart_.time_of(last), last.lineage.asserted.value_or(INT64_MIN)});
  if (event.system.empty() && !last.lineage.identifiers.empty())
    event.system = last.lineage.identifiers.front().substr(0, last.lineage.identifiers.front().find('|'));
  date_end(event);
  return event;
}

void MedicineHistory::date_end(MedicineEvent& event) const {
  const Entry &last = at(event.entry), &first = first_version(event.entry);
  const Seconds written = chart_.sources[last.source].written, time = chart_.time_of(last);
  const std::optional<Seconds> stated = is_prescription(last) ? std::nullopt : first_stated(event.entry);
  const std::optional<Seconds> recorded = stated ? stated : last.lineage.updated;
  event.ended = event.ended_by = time;
  if (last.end) {
    event.ended = event.ended_by = is_ending(last) ? std::min(*last.end, std::max(time, recorded.value_or(*last.end))) : *last.end;
  } else if (!is_ending(last)) {
    return;
  } else if (recorded) {
    event.ended_by = std::max(time, *recorded);
    // A document repeats the stops of many years.
    if (!last.is_derived || discharges_.contains(event.entry)) event.ended = event.ended_by;
  } else if (is_prescription(last) && !last.is_derived && !last.ends_earlier_version) {
    constexpr Seconds longest_order = 366 * one_day;
    event.ended_by = std::clamp(written, time, time + longest_order);
  } else if (last.ends_earlier_version && time == event.began) {
    event.ended_by = std::max(time, written);
    // A feed sends a stop when it happens. An import brings it together with its order.
    if (written > chart_.sources[first.source].written + one_day) event.ended = event.ended_by;
  }
}

std::string MedicineHistory::day_of_stop(const MedicineEvent& event) const {
  constexpr std::size_t day_size = 10;
  const Entry& entry = at(event.entry);
  const bool has_ended = is_ending(entry) || (speaks_of_product(event) && !is_prescription(entry));
  if (!has_ended || event.ended != event.ended_by || event.ended == event.began) return {};
  return event.ended == seconds_of(entry.time) ? entry.time.substr(0, day_size) : day_at(event.ended);
}

bool MedicineHistory::speaks_of_product(const MedicineEvent& event) const {
  const Entry& entry = at(event.entry);
  if (event.reason == StopReason::clerical || is_supply(entry) || !entry.not_understood.empty()) return false;
  if (entry.status == Status::past) return (entry.end || !is_prescription(entry)) && !entry.changed_by && !event.is_of_ward;
  const bool is_ward_routine = event.is_of_ward && is_prescription(entry) && event.reason != StopReason::clinical;
  return is_ending(entry) && (!is_ward_routine || entry.status == Status::paused);
}

bool MedicineHistory::have_one_sender(const MedicineEvent& one, const MedicineEvent& other) const {
  const Entry &ours = at(one.entry), &theirs = at(other.entry);
  return chart_.sources[ours.source].scope() == chart_.sources[theirs.source].scope() && ours.is_derived == theirs.is_derived &&
         (one.system == other.system || one.system.empty() || other.system.empty());
}

// A short course ends only what repeats it, because the patient may take the same product for the long term.
Verdict MedicineHistory::verdict_of_course(const MedicineEvent& use, const MedicineEvent& course) const {
  const bool repeats = !is_prescription(at(use.entry)) && use.since >= course.began && use.began < course.ended;
  if (repeats) return use.mentioned <= course.ended ? Verdict::ends : Verdict::doubt;
  return !is_prescription(at(course.entry)) && use.mentioned < course.ended ? Verdict::doubt : Verdict::nothing;
}

Verdict MedicineHistory::verdict_on(const MedicineEvent& use, const MedicineEvent& ending) const {
  const Entry &used = at(use.entry), &ended = at(ending.entry);
  const bool is_own = have_one_sender(use, ending), are_own_orders = is_own && is_prescription(used) && is_prescription(ended);
  // A sender that has just stated both, or that closes an order after its successor has begun, means both.
  if ((used.source == ended.source && !is_supply(used) && !are_own_orders) || (are_own_orders && use.began > ending.began))
    return Verdict::nothing;
  if (ending.is_course) return verdict_of_course(use, ending);
  // Whoever takes a prescription over may do so a few hours before the old one is closed.
  const Seconds since = use.since + (ending.reason == StopReason::clinical || is_own || use.since != use.began ? 0 : one_day);
  if (since < ending.ended)
    return ending.only_casts_doubt || (are_own_orders && used.doses != ended.doses) ? Verdict::doubt : Verdict::ends;
  if (use.since < ending.ended_by) return Verdict::doubt;
  // What follows a stop is a new start only if it says so.
  const bool is_new_start = use.has_start && (use.began + one_day > ending.ended || ending.is_of_ward);
  return is_own || is_new_start || use.since < ending.ended + one_day ? Verdict::nothing : Verdict::doubt;
}

}  // namespace caduceus::clinical
