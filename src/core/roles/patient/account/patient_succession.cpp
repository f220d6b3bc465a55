#include "core/roles/patient/account/patient_succession.h"

#include <algorithm>

#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/audit/grant_audit.h"
#include "core/roles/patient/audit/patient_bars.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/session/own_standings.h"
#include "core/roles/records/record_origin.h"

namespace caduceus::roles::patient {
namespace {

// Copies the rows under a prefix that the new wallet does not have.
void carry_rows(WriteSet& step, const WriteSet& old, TableId table, ByteView prefix = {}) {
  old.for_each_bytes(table, prefix, prefix, [&](ByteView key, ByteView value) {
    const Bytes own(key.begin(), key.end());
    if (!step.get_bytes(table, own)) step.put_bytes(table, own, SecretBytes(value));
    return true;
  });
}

bool is_copied_to_new_keys(const TableDeclaration& table, bool is_first_attempt) {
  if (table.after_new_keys == AfterNewKeys::by_scope) return table.scope == DeviceScope::shared;
  return table.after_new_keys == AfterNewKeys::copied || (table.after_new_keys == AfterNewKeys::copied_once && is_first_attempt);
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
    carry_rows(step, old, departures.id, encode(hospital));
    carry_rows(step, old, visits.id, encode(hospital));
    carry_rows(step, old, batch_sizes.id, encode(hospital));
    carry_rows(step, old, record_bytes.id, record.htxm());
    carry_rows(step, old, record_notes.id, record.htxm());
    step.put(records_by_hash, record.htxm(), record.name());
    step.put(held_records, record.name(), record);
  }
}

// A hospital cancels such a choice when it moves the records, because a thief may have made it.
bool has_pending_own_leave(const std::pair<Identity, HeldStanding>& at) {
  const auto is_own = [](const Leaving& one) { return one.state == LeaveState::pending && !one.is_by_desk; };
  const HeldStanding& held = at.second;
  return is_own(held.standing.hospital) || is_own(held.standing.account) ||
         std::ranges::any_of(held.unconfirmed.items, &LeaveChoice::leaves);
}

// Says whether the patient has anything that this ending takes. REQUIRES: `found` has its readers and links.
bool is_lost_with_keys(AfterNewKeys ending, const WriteSet& old, const WhatEnds& found) {
  const auto is_card = [](const threshold::LockName& lock) { return lock.kind == threshold::ScanKind::card; };
  switch (ending) {
    case AfterNewKeys::consents_end: return !found.readers.empty();
    case AfterNewKeys::links_end: return !found.links.empty();
    case AfterNewKeys::card_ends: return std::ranges::any_of(own_locks(old), is_card);
    case AfterNewKeys::fingers_end: return !std::ranges::all_of(own_locks(old), is_card);
    case AfterNewKeys::lookup_ends: {
      const EmergencyChoices choices = setup_of(old).choices;
      return choices.by_name || choices.by_number;
    }
    case AfterNewKeys::emergencies_end: return !own_locks(old).empty();
    case AfterNewKeys::leaving_ends: return std::ranges::any_of(all_standings(old), has_pending_own_leave);
    default: return ending >= AfterNewKeys::consents_end;
  }
}

}  // namespace

WhatEnds what_ends(const WriteSet& old, Time now) {
  WhatEnds found;
  auto uses = uses_of_grants(old);
  for (const GrantView& grant : open_grants(old, now)) {
    const bool is_in_force = standing_of(grant.held, uses[grant.held.policy.id], now) == GrantStanding::in_force;
    if (is_in_force && std::ranges::count(found.readers, grant.reader()) == 0) found.readers.push_back(grant.reader());
  }
  old.for_each_under(own_links, {}, [&](const LinkHandle& /*handle*/, OwnLink link) {
    if (!link.is_over && link.revocation == LinkRevocation::none && now < link.expires) found.links.push_back(std::move(link));
  });
  for (const TableDeclaration& table : patient_table::all) {
    if (is_lost_with_keys(table.after_new_keys, old, found)) found.endings.insert(table.after_new_keys);
  }
  return found;
}

void carry_over(WriteSet& step, const WriteSet& old, const Identity& before, std::span<const EarlierAccess> accesses) {
  const bool is_first_attempt = !step.has_under(key_replacements, encode(before));
  for (const TableDeclaration& table : patient_table::all) {
    if (is_copied_to_new_keys(table, is_first_attempt)) carry_rows(step, old, table.id);
  }
  carry_accesses(step, before, accesses);
  carry_disputes(step, old);
  old.for_each_under(doctor_bars, {}, [&](const auto& /*doctor*/, const Bar& bar) { keep_later_bar(step, bar); });
  carry_orphaned_records(step, old);
  carry_withdrawn_documents(step, old);
}

}  // namespace caduceus::roles::patient
