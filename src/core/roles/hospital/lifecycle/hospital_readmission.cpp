#include "core/roles/hospital/lifecycle/hospital_readmission.h"

#include <algorithm>

#include "core/roles/hospital/consent/erased_stops.h"
#include "core/roles/hospital/consent/health_links.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/rights.h"
#include "core/roles/hospital/consent/stop_keys.h"
#include "core/roles/hospital/consent/team_grants.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/mail/notifications.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/patients/paper_entries.h"
#include "core/roles/hospital/records/damaged_records.h"
#include "core/roles/hospital/records/error_reports.h"
#include "core/roles/hospital/records/hidden_names.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/due_excerpts.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/records/desk_notice.h"

namespace caduceus::roles {
namespace {

// Patients' names are random, so the orders behind one are a random sample.
void forget_expired_readmissions(WriteSet& step, const Identity& first, Time now) {
  constexpr std::size_t sample = 16;
  ConsoleCursor next;
  for (const auto& [before, order] : read_page(step, readmissions, {}, {encode(first)}, next, sample)) {
    if (order.until <= now) erase_readmission(step, before);
  }
}

// The order by which a patient who keeps her name may visit anew.
std::optional<Readmission> order_for(const WriteSet& step, const Identity& patient) {
  auto order = step.get(readmissions, patient);
  if (order && order->patient != patient) return std::nullopt;
  return order;
}

bool is_of_pinned(const Visit& visit, const std::optional<Visit>& pinned) {
  return !pinned || !pinned->agreement.is_active() || pinned->agreement.reply() == visit.agreement.reply();
}

// The desk's notice stays with whom it told, too: the patient gets one of her own, of the same bytes.
HeldRecord copy_of_notice(HeldRecord notice) {
  notice.terms.written = notice.terms.written + 1;
  return notice;
}

void add_records_of(const WriteSet& step, const Identity& before, bool is_other, std::vector<TransactionHash>& records) {
  std::vector<TransactionHash> all;
  step.for_each_under(records_by_place, encode(before), [&](const auto& /*place*/, const TransactionHash& htxm) { all.push_back(htxm); });
  const auto has_copy = [&](const TransactionHash& htxm) {
    auto held = step.get(held_records, htxm);
    CHECK(held.has_value());
    return is_notice(*held) && step.get(held_records, hash_of(copy_of_notice(*std::move(held)).terms));
  };
  std::ranges::copy_if(all, std::back_inserter(records), [&](const TransactionHash& htxm) { return !is_other || !has_copy(htxm); });
}

void add_inherited(const WriteSet& step, const Identity& patient, std::vector<TransactionHash>& records) {
  step.for_each_under(inherited_by_patient, encode(patient), [&](const auto& key, Byte /*one*/) { records.push_back(key.second); });
}

// Takes a record out of those that wait, if it is among them.
std::optional<HeldRecord> take_inherited(WriteSet& step, const TransactionHash& htxm) {
  auto held = step.get(inherited_records, htxm);
  if (!held) return held;
  step.erase(inherited_records, htxm);
  step.erase(inherited_by_patient, {held->patient, htxm});
  return held;
}

void end_grants(WriteSet& step, const Identity& patient) {
  std::vector<std::pair<PolicyKey, GrantMemory>> ended;
  step.for_each_under(grant_memories, encode(patient), [&](const PolicyKey& key, GrantMemory memory) {
    memory.revoked = true;
    ended.emplace_back(key, std::move(memory));
  });
  for (const auto& [key, memory] : ended) step.put(grant_memories, key, memory);
  end_emergencies(step, patient);
  drop_team_grants(step, patient);
  drop_all_hidden_names(step, patient);
  drop_stop_key(step, patient);
}

void move(WriteSet& step, const TransactionHash& htxm, const Identity& patient, const RecordPlace& place, std::uint32_t n,
          Secret<Scalar> factor) {
  auto held = take_inherited(step, htxm);
  const bool had_place = !held;
  if (had_place) held = step.get(held_records, htxm);
  CHECK(held.has_value());
  TransactionHash name = htxm;
  if (had_place && held->patient != patient && is_notice(*held)) {
    held = copy_of_notice(*std::move(held));
    name = hash_of(held->terms);
    count(step, [&](HospitalCounts& counts) {
      ++counts.records;
      counts.bytes += held->size;
    });
  } else if (had_place) {
    step.put(former_places, {held->patient, held->place}, htxm);
    release_record(step, *held);
  }
  const std::pair mark(held->patient, name);
  held->patient = patient;
  held->place = place;
  held->batch_size = n;
  if (!held->is_erased) held->factor = std::move(factor);
  hold_record(step, name, *held);
  if (!step.get(damaged_records, mark)) return;
  step.erase(damaged_records, mark);
  mark_damaged(step, name);
}

// Letters that wait for whom the patient was before, about what is hers now, go to her.
void redirect_notices(WriteSet& step, std::span<const Identity> before, const Identity& patient) {
  std::vector<std::pair<std::uint64_t, Notice>> waiting;
  step.for_each_under(notices, {}, [&](std::uint64_t number, Notice notice) {
    const bool is_hers = std::ranges::find(before, notice.patient) != before.end();
    if (is_hers && std::holds_alternative<NewRecord>(notice.what)) waiting.emplace_back(number, std::move(notice));
  });
  for (auto& [number, notice] : waiting) {
    const auto held = step.get(held_records, std::get<NewRecord>(notice.what).htxm);
    if (!held || held->patient != patient) continue;
    notice.patient = patient;
    step.put(notices, number, notice);
  }
}

}  // namespace

Checked<void> check_readmission(const WriteSet& step, const Readmit& order) {
  if (order.patient.role != Role::patient || order.before.role != Role::patient) return reject(Reject::readmission);
  if (!active_visit_of(step, order.before)) return reject(Reject::readmission);
  // Such a name would leave its file, and take its log along.
  if (order.patient == order.before && file_name_of(step, order.before) != order.before) return reject(Reject::name_replaced);
  return {};
}

Checked<void> check_own_order(const WriteSet& step, const Readmit& order, Time now) {
  constexpr std::uint64_t pause = 60'000;  // ms between two orders, each of which writes a notice
  const auto there = step.get(readmissions, order.before);
  const bool yields = there && there->until > now && !is_ordered(step, order, now) &&
                      (there->reason.value != own_order || there->until + pause > now + readmission_life);
  const auto replaced = step.get(replaced_patients, order.before);
  const bool is_own = order.patient != order.before && order.reason.value == own_order && !step.get(replaced_patients, order.patient);
  const std::vector<Identity> successors = successors_of(step, order.before);
  if (retirement_of(step, order.patient) || (!successors.empty() && successors.back() != order.patient)) return reject(Reject::readmission);
  return is_own && !yields && replaced.value_or(order.patient) == order.patient ? Checked<void>() : reject(Reject::readmission);
}

bool is_ordered(const WriteSet& step, const Readmit& order, Time now) {
  const auto there = step.get(readmissions, order.before);
  return there && there->patient == order.patient && there->reason.value == order.reason.value && there->until > now;
}

std::string readmission_notice(const Identity& hospital, const Readmit& order) {
  const std::string who = to_string(order.patient), before = to_string(order.before), where = to_string(hospital);
  if (order.reason.value == own_order) {
    return "Your other devices were signed out at this hospital. Your records here have moved to new keys, and all sharing has ended.\n"
           "If this was not you, go to the hospital's front desk at once.\n\n"
           "您的其他设备已在本院停用。您在本院的病历已改用新密钥，此前的授权均已终止。\n"
           "如果这不是您本人的操作，请立即到医院服务台。\n";
  }
  return "The front desk of " + where + " re-admits the patient " + before + " as " + who + ".\nReason: " + order.reason.value +
         "\nWhen the patient next links to this hospital, all their records here get new numbers and keys, and all grants for them end.\nIf it was not you at the front desk, tell the hospital at once.\n\n" +
         where + " 的服务台为患者 " + before + " 重新办理接诊，新的身份为 " + who + "。\n原因：" + order.reason.value +
         "\n下次就诊后，该患者在本院的全部病历将获得新的编号和密钥，此前的授权随之失效。\n如果当时到服务台的不是您本人，请立即联系医院。\n";
}

void order_readmission(WriteSet& step, const Identity& hospital, const Readmit& order, const UploadedRecord& notice, Time now) {
  forget_expired_readmissions(step, order.before, now);
  put_readmission(step, order.before, Readmission{order.patient, order.reason, now + readmission_life, {}});
  const std::string_view title = order.reason.value == own_order ? "Other devices were signed out / 其他设备已停用" : readmission_title;
  give_desk_notice(step, hospital, order.before, title, notice, NotificationKind::record, now);
}

void give_desk_notice(WriteSet& step, const Identity& hospital, const Identity& patient, std::string_view title,
                      const UploadedRecord& notice, NotificationKind kind, Time now) {
  const auto visit = active_visit_of(step, patient);
  CHECK(visit.has_value());
  HeldRecord held;
  held.patient = patient;
  held.place = {next_batch(step, patient), 1};
  held.terms = {desk(), hospital, notice.hash, now};
  held.body = notice.body;
  held.title = {std::string(title)};
  held.media_type = {"text/plain"};
  held.size = notice.size;
  held.factor = std::move(new_factors(visit->agreement.factors(), held.place.batch, 1).front());
  const TransactionHash htxm = hash_of(held.terms);
  hold_record(step, htxm, held);
  step.put(batches_of_patients, patient, held.place.batch);
  step.erase(bodies_in_doubt, notice.body);
  count(step, [&](HospitalCounts& counts) {
    ++counts.records;
    counts.bytes += notice.size;
  });
  announce(step, {patient, NewRecord{htxm}}, kind);
}

bool awaits_new_visit(const WriteSet& step, const Identity& patient, Time now) {
  const auto order = order_for(step, patient);
  return order && order->until > now;
}

bool is_shut_out(const WriteSet& step, const Identity& patient, Time now) {
  if (!step.get(replaced_patients, patient) && !retirement_of(step, patient)) return false;
  const auto is_by_desk = [&](const Identity& one) { return step.get(readmissions, one).value().reason.value != own_order; };
  return !awaits_new_visit(step, patient, now) && std::ranges::none_of(others_before(step, patient, now), is_by_desk);
}

Checked<bool> is_next_meeting(const WriteSet& step, const Meet& meet, Time now) {
  if (is_shut_out(step, meet.card.patient.identity, now)) return reject(Reject::name_replaced);
  const auto is_first = is_first_meeting(step, meet);
  if (is_first || is_first.error() != Reject::agreement_pinned) return is_first;
  const auto order = order_for(step, meet.card.patient.identity);
  if (!order || order->until <= now) return is_first;
  return !(order->visit && order->visit->agreement.receive(meet.hello));
}

Checked<Reply> take_meeting(WriteSet& step, const Meet& meet, std::optional<Responder> fresh) {
  const Identity& patient = meet.card.patient.identity;
  const auto pinned = step.get(visits, patient);
  // A thief must not take away the hospital's right to retire the name by choosing another mailbox host.
  if (pinned && pinned->card.relay == meet.hello.responder && meet.card.relay != pinned->card.relay)
    step.put(home_cards, patient, pinned->card);
  if (!pinned || !pinned->agreement.is_active() || pinned->agreement.receive(meet.hello)) {
    return roles::meet(step, meet, std::move(fresh));
  }
  auto order = order_for(step, patient);
  if (!order || (!fresh && !order->visit)) return reject(Reject::agreement_pinned);
  order->visit = Visit{meet.card, fresh ? *std::move(fresh) : std::move(order->visit->agreement)};
  put_readmission(step, patient, *order);
  return order->visit->agreement.reply();
}

Checked<std::vector<Visit>> visits_to_confirm(const WriteSet& step, const Identity& patient) {
  std::vector<Visit> found;
  if (auto order = order_for(step, patient); order && order->visit) found.push_back(*std::move(order->visit));
  if (auto visit = step.get(visits, patient)) found.push_back(*std::move(visit));
  if (found.empty()) return reject(Reject::visit_unknown);
  return found;
}

std::vector<TransactionHash> records_to_move(const WriteSet& step, const Visit& visit, Time now) {
  const Identity& patient = visit.card.patient.identity;
  std::vector<TransactionHash> records;
  if (!is_of_pinned(visit, step.get(visits, patient))) add_records_of(step, patient, false, records);
  for (const Identity& before : others_before(step, patient, now)) {
    add_records_of(step, before, true, records);
    add_inherited(step, before, records);
  }
  add_inherited(step, patient, records);
  return records;
}

Checked<void> keep_visit(WriteSet& step, const Identity& hospital, Visit visit, std::span<const TransactionHash> records,
                         std::vector<Secret<Scalar>> factors, Time now) {
  CHECK(records.size() == factors.size());
  const Identity patient = visit.card.patient.identity;
  if (!std::ranges::equal(records_to_move(step, visit, now), records)) return reject(Reject::hospital_busy);
  if (!is_of_pinned(visit, step.get(visits, patient))) {
    if (!awaits_new_visit(step, patient, now)) return reject(Reject::agreement_pinned);
    end_grants(step, patient);
    end_notifications(step, patient);
    end_links(step, patient);
    queue_ending(step, AgreementReplaced{patient, agreement_hash(visit_of(step, patient).value())});
    step.erase(ended_agreements, patient);
    erase_readmission(step, patient);
    record_move(step, {patient, patient}, now);
    pass_standing_on(step, hospital, patient, patient, true, now);
  }
  const std::vector<Identity> before = others_before(step, patient, now);
  bool is_desks_order = false;
  for (const Identity& one : before) {
    move_error_reports(step, one, patient);
    if (loads_pages(step, one)) set_loads_pages(step, patient);
    end_grants(step, one);
    end_notifications(step, one);
    end_links(step, one);
    const bool is_own = step.get(readmissions, one).value().reason.value == own_order;
    for (const Exclusion& exclusion : exclusions_of(step, one)) static_cast<void>(keep_exclusion(step, patient, exclusion));
    pass_entry_on(step, one, patient, !is_own, now);
    pass_standing_on(step, hospital, one, patient, !is_own, now);
    pass_key_holder_on(step, one, patient, !is_own, now);
    pass_holds_on(step, one, patient);
    pass_missing_care_on(step, one, patient);
    is_desks_order = is_desks_order || !is_own;
    erase_readmission(step, one);
    step.erase(wanted_records, patient);
    if (step.get(replaced_patients, one) == patient) continue;
    queue_ending(step, NameReplaced{one, patient});
    // After a restore, the order is only the journal's.
    record_move(step, {one, patient, is_own && !step.get(ended_agreements, one)}, now);
  }
  if (!active_visit_of(step, patient)) {
    journal_paper_entry(step, patient, now);
    note_care_before_link(step, hospital, patient, now);
  }
  step.put(visits, patient, visit);
  queue_excerpt(step, patient);
  bind_reserved_numbers(step, patient, now);
  review_record_number(step, patient, now);
  const ErasedFacts erased(step, records);
  std::uint32_t batch = next_batch(step, patient);
  for (std::size_t begin = 0; begin < records.size(); begin += most_records_in_batch, ++batch) {
    const auto n = static_cast<std::uint32_t>(std::min<std::size_t>(records.size() - begin, most_records_in_batch));
    for (std::uint32_t i = 0; i < n; ++i) move(step, records[begin + i], patient, {batch, i + 1}, n, std::move(factors[begin + i]));
    step.put(batches_of_patients, patient, batch);
    step.put(moved_batches, {patient, batch}, Byte{1});
  }
  erased.keep(step);
  for (const TransactionHash& htxm : records) move_hold(step, htxm, patient, is_desks_order, now);
  if (records.empty()) return {};
  if (!before.empty()) redirect_notices(step, before, patient);
  tell_again(step, patient);
  return {};
}

void bring_waiting_records(WriteSet& step, const Identity& hospital, const Identity& patient, Time now) {
  auto visit = active_visit_of(step, patient);
  if (!visit) return;
  const auto records = records_to_move(step, *visit, now);
  auto factors = new_factors(visit->agreement.factors(), next_batch(step, patient), records.size());
  CHECK(keep_visit(step, hospital, *std::move(visit), records, std::move(factors), now));
}

void end_agreement(WriteSet& step, const Identity& patient) {
  end_grants(step, patient);
  end_notifications(step, patient);
  end_links(step, patient);
  if (paper_state_of(step, patient)) set_paper_state(step, patient, PaperState::needs_card);
  step.put(ended_agreements, patient, Byte{1});
  queue_excerpt(step, patient);
  erase_readmission(step, patient);
}

void replace_name(WriteSet& step, const Identity& hospital, const Identity& before, const Identity& successor, Time now, bool is_own) {
  constexpr Time never(UINT64_MAX / 2);
  if (step.get(replaced_patients, before) == successor) return;
  forget_lost_paper_entry(step, before);
  // The records that were on their way to the old name follow it.
  std::vector<Identity> owners = others_before(step, before, now);
  std::erase_if(owners, [&](const Identity& one) { return !step.get(ended_agreements, one); });
  if (active_visit_of(step, before)) owners.push_back(before);
  for (const Identity& one : owners) {
    end_agreement(step, one);
    if (one != successor) put_readmission(step, one, Readmission{successor, {std::string(own_order)}, never, {}});
  }
  record_move(step, {before, successor, is_own}, now);
  if (!owners.empty()) bring_waiting_records(step, hospital, successor, now);
}

}  // namespace caduceus::roles
