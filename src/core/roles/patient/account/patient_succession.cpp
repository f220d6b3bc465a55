#include "core/roles/patient/account/patient_succession.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/audit/grant_audit.h"
#include "core/roles/patient/audit/patient_bars.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/records/patient_error_reports.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles::patient {
namespace {

// Copies the rows under a prefix that the new wallet does not have.
template <class K, class V>
void carry_rows(WriteSet& step, const WriteSet& old, const Table<K, V>& table, ByteView prefix = {}) {
  old.for_each_under(table, prefix, [&](const K& key, const V& value) {
    if (!step.has_under(table, encode(key))) step.put(table, key, value);
  });
}

void carry_accesses(WriteSet& step, const Identity& before, std::span<const EarlierAccess> accesses) {
  std::set<Bytes32> outdated, current;
  step.for_each_under(earlier_accesses, encode(before),
                      [&](const auto& key, const EarlierAccess& /*access*/) { outdated.insert(key.second); });
  for (const EarlierAccess& one : accesses) {
    const Bytes32 id = sha256(encode(one));
    if (current.insert(id).second && outdated.erase(id) == 0) step.put(earlier_accesses, {before, id}, one);
  }
  for (const Bytes32& id : outdated) step.erase(earlier_accesses, {before, id});
}

void carry_disputes(WriteSet& step, const WriteSet& old) {
  // Earlier emergencies can still be disputed. Their old record numbers would name other records now.
  old.for_each_under(found_emergencies, {}, [&](const TransactionHash& htxu, const FoundEmergency& found) {
    if (!step.get(found_emergencies, htxu)) step.put(found_emergencies, htxu, FoundEmergency{found.record, {}});
  });
  for (HeldDispute& dispute : patient::disputes_of(old)) {
    const TransactionHash htxu = dispute.transaction.terms.htxu;
    if (!dispute.is_told || step.get(disputes, htxu)) continue;
    dispute.is_told = dispute.reply.has_value();  // sending it again tells the hospital where to answer
    step.put(disputes, htxu, dispute);
    step.put(disputes_by_hash, dispute.hash(), htxu);
  }
}

// No hospital sends these again. Their old numbers would name other records now.
void carry_withdrawn_documents(WriteSet& step, const WriteSet& old) {
  old.for_each_under(withdrawn_documents, {}, [&](const TransactionHash& htxm, const WithdrawnDocument& document) {
    step.put(withdrawn_documents, htxm, WithdrawnDocument{{}, document.title});
  });
  // Releases up to 0.4.0 kept only the record.
  for (const HeldRecord& record : records_of(old)) {
    if (record.erased && origin_of(record.notice.terms.doctor) == RecordOrigin::patient)
      step.put(withdrawn_documents, record.htxm(), WithdrawnDocument{{}, record.notice.title});
  }
}

// The wallet may have the last copy of these.
void carry_orphaned_records(WriteSet& step, const WriteSet& old) {
  for (const HeldRecord& record : records_of(old)) {
    const Identity hospital = record.name().hospital;
    const auto gone = old.get(departures, hospital);
    if (!gone || gone->successor || step.get(held_records, record.name())) continue;
    carry_rows(step, old, departures, encode(hospital));
    carry_rows(step, old, visits, encode(hospital));
    carry_rows(step, old, batch_sizes, encode(hospital));
    carry_rows(step, old, record_bytes, record.htxm());
    carry_rows(step, old, record_notes, record.htxm());
    step.put(records_by_hash, record.htxm(), record.name());
    step.put(held_records, record.name(), record);
  }
}

}  // namespace

void note_what_ends(KeyReplacement& replacement, const WriteSet& old, Time now) {
  auto uses = uses_of_grants(old);
  std::vector<Identity>& ended = replacement.doctors.items;
  for (const GrantView& grant : open_grants(old, now)) {
    const bool is_in_force = standing_of(grant.held, uses[grant.held.policy.id], now) == GrantStanding::in_force;
    if (is_in_force && std::ranges::count(ended, grant.reader()) == 0) ended.push_back(grant.reader());
  }
  for (const threshold::LockName& lock : own_locks(old)) {
    (lock.kind == threshold::ScanKind::card ? replacement.had_card : replacement.had_fingers) = true;
  }
}

void carry_over(WriteSet& step, const WriteSet& old, const Identity& before, std::span<const EarlierAccess> accesses) {
  carry_accesses(step, before, accesses);
  for (const SeenTable& seen : {seen_records, seen_emergencies, seen_answers}) carry_rows(step, old, seen);
  carry_rows(step, old, own_names);
  carry_disputes(step, old);
  old.for_each_under(doctor_bars, {}, [&](const auto& /*doctor*/, const Bar& bar) { keep_later_bar(step, bar); });
  carry_rows(step, old, held_excerpt_reads);
  carry_orphaned_records(step, old);
  carry_withdrawn_documents(step, old);
  carry_rows(step, old, held_exclusions);
  carry_rows(step, old, own_choices);
  carry_rows(step, old, own_error_reports);
  carry_rows(step, old, seen_error_answers);
}

}  // namespace caduceus::roles::patient
