#include "client/patient/emergency_index.h"

#include <thread>

#include "client/patient/emergency_choices.h"
#include "client/patient/record_readings.h"
#include "client/patient/wallet.h"
#include "core/med/emr_index.h"
#include "core/med/mempool.h"
#include "core/roles/patient/index_conflicts.h"
#include "core/roles/patient/patient_accesses.h"
#include "core/roles/patient/patient_devices.h"
#include "core/roles/patient/patient_index.h"
#include "core/roles/patient/patient_locks.h"
#include "core/roles/patient/patient_matching.h"
#include "core/roles/patient/patient_records.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

// Fetches the slot that a recovered wallet lacks.
Result<roles::EncodedSlot> bytes_of_slot(Wallet& wallet, const Bytes32& slot, std::span<const Identity> places) {
  roles::WriteSet step = wallet.step();
  if (auto own = step.get(pat::own_slots, Byte{0}); own && roles::hash_of_slot(*own) == slot) return *std::move(own);
  for (const Identity& hospital : places) {
    auto response = wallet.hospitals().exchange(hospital, roles::about_slot(roles::AskSlot{wallet.self().identity(), slot, {}}));
    auto* const given = response ? std::get_if<roles::HolderAnswer>(&*response) : nullptr;
    if (given == nullptr) continue;
    roles::EncodedSlot fetched{std::move(given->message.value)};
    if (roles::hash_of_slot(fetched) != slot) continue;
    step.put(pat::own_slots, Byte{0}, fetched);
    TRY_VOID(wallet.commit(step));
    return fetched;
  }
  return wallet.fail(Phrase::slot_is_lost);
}

// The slot's bytes go only to a hospital that lacks them, and `had_it` becomes false then.
Result<void> leave_slot_at(Wallet& wallet, const Identity& hospital, roles::KeepSlot keep, std::span<const Identity> places, bool& had_it) {
  TRY(const auto answer, wallet.hospitals().try_ask<roles::Done>(hospital, roles::about_slot(keep)));
  wallet.hospitals().bind_key(hospital, wallet.self().ppub, wallet.self().keys.signing, wallet.rng());
  const auto* const refusal = std::get_if<Refusal>(&answer);
  if (refusal == nullptr) return {};
  if (refusal->reason.value != name(Reject::keyslot_unknown)) return RecordsClient::unexpected(hospital, *refusal);
  had_it = false;
  TRY(keep.slot, bytes_of_slot(wallet, keep.hash, places));
  TRY_VOID(wallet.hospitals().ask<roles::Done>(hospital, roles::about_slot(keep)));
  return {};
}

using Clock = std::chrono::steady_clock;

constexpr std::size_t calls_at_once = med::PoolLimits{}.account_calls;

// Reads a value of her index on MED.
template <class T>
Result<std::optional<T>> stored(Wallet& wallet, const Bytes& key) {
  TRY(const std::optional<Bytes> bytes, stored_on_med(wallet, key));
  if (!bytes) return std::nullopt;
  auto value = decode<T>(*bytes);
  if (!value) return wallet.refused(Phrase::not_published, value.error());
  return std::optional<T>(*std::move(value));
}

// IndexRoom says how many operations one round may add to the calls that wait.
struct IndexRoom {
  std::size_t operations = 0;
  bool is_extended = false;
};
// Asks MED whether a call may have several operations only if several are due, or if the index needs the higher limit.
Result<IndexRoom> room_for(Wallet& wallet, std::size_t due) {
  constexpr std::size_t most_full_calls = 4;
  const std::size_t calls = calls_at_once - std::min(calls_at_once, pat::calls_to_submit(wallet.step()).size());
  if (due == 0 || calls == 0 || (due == 1 && pat::room_in_index(wallet.step(), false) > 0)) return IndexRoom{calls, false};
  TRY(const auto since, wallet.med().state(med::StateKey::extended()));
  return IndexRoom{since ? std::min(calls, most_full_calls) * med::IndexLimits::operations : calls, since.has_value()};
}

// Makes calls for these, and for the slot, as far as there is room.
Result<void> add_calls(Wallet& wallet, std::uint64_t next, std::span<const pat::RecordToIndex> records, bool is_extended = false) {
  TRY(const PatientAccount* const account, wallet.account());
  roles::WriteSet step = wallet.step();
  const auto added = pat::add_calls(step, {wallet.net(), account->key, is_extended}, next, records, calls_at_once, wallet.rng());
  if (!added) return wallet.refused(Phrase::not_published, added.error());
  TRY_VOID(wallet.commit(step));
  return submit_calls(wallet);
}

Result<std::optional<SealedEntry>> stored_entry(Wallet& wallet, const roles::EntryId& id) {
  TRY(const PatientAccount* const account, wallet.account());
  return stored<SealedEntry>(wallet, med::index_entry_key(account->key.identity.name.value, id));
}

// Writes, deletes or confirms the hospitals' own entries, as far as there is room for calls.
Result<void> settle_hospital_entries(Wallet& wallet, std::uint64_t next) {
  TRY(const PatientAccount* const account, wallet.account());
  roles::WriteSet step = wallet.step();
  for (const Identity& hospital : pat::hospital_entries_due(step)) {
    if (pat::calls_to_submit(step).size() >= calls_at_once) break;
    TRY(const auto there, stored_entry(wallet, roles::hospital_entry_id(pat::vault_of(step)->key, hospital)));
    pat::settle_hospital_entry(step, {wallet.net(), account->key}, next, hospital, there, wallet.rng());
  }
  return wallet.commit(step);
}

bool has_several_devices(const Wallet& wallet) { return pat::devices_of(wallet.step()).size() > 1; }

// Takes over entries that another device wrote, or that a restored wallet has forgotten: MED never takes one that is
// there already, nor any call after it.
Result<void> adopt_entries(Wallet& wallet) {
  roles::WriteSet step = wallet.step();
  const auto vault = pat::vault_of(step);
  const bool is_searching = has_several_devices(wallet) && pat::calls_to_submit(step).empty();
  if (!vault || (!is_searching && pat::records_to_index(step).empty())) return {};
  TRY(const PatientAccount* const account, wallet.account());
  const std::uint32_t longest_gap = is_searching ? 8 : 0;  // of entries that were deleted again
  for (std::uint32_t next = step.get(pat::next_entry, pat::only).value_or(0), n = next; n <= next + longest_gap; ++n) {
    TRY(const auto there, stored_entry(wallet, roles::entry_id(vault->key, n)));
    if (!there) continue;
    pat::adopt_entry(step, {wallet.net(), account->key}, n, *there);
    next = n + 1;
    step.put(pat::next_entry, pat::only, next);
  }
  return wallet.commit(step);
}

Result<bool> is_operation_overtaken(Wallet& wallet, const med::IndexOperation& operation, bool is_number_used) {
  if (const auto id = pat::entry_changed_by(operation)) {
    TRY(const auto there, stored_entry(wallet, *id));
    return pat::is_overtaken(operation, is_number_used, there);
  }
  const auto* const named = std::get_if<med::SetSlot>(&operation);
  if (named == nullptr || !is_number_used) return false;
  TRY(const PatientAccount* const account, wallet.account());
  TRY(const auto index, stored<med::IndexRecord>(wallet, med::index_record_key(account->key.identity.name.value)));
  return !index || !index->slot || index->slot->slot != named->slot;
}

Result<bool> is_call_overtaken(Wallet& wallet, const Call& call, bool is_number_used) {
  for (const med::IndexOperation& operation : pat::operations_in(call)) {
    TRY(const bool is_lost, is_operation_overtaken(wallet, operation, is_number_used));
    if (is_lost) return true;
  }
  return false;
}

// Finds out which hospitals of these records may run release 0.1.0, which takes tokens of no keyslot (R20). One that
// does not answer may: every hospital takes the older tokens until it has said otherwise. None can after the hand-over.
std::set<Identity> older_hospitals(Wallet& wallet, std::span<const pat::HeldRecord> missing, std::span<const pat::HeldRecord> written) {
  if (missing.empty() && written.empty()) return {};
  look_for_custody(wallet);
  if (pat::has_matching_slot(wallet.step()) || pat::should_enrol_again(wallet.step())) return {};
  std::set<Identity> all;
  for (const pat::HeldRecord& record : missing) all.insert(record.name().hospital);
  for (const pat::HeldRecord& record : written) all.insert(record.name().hospital);
  std::erase_if(all, [&](const Identity& hospital) {
    return pat::has_retired_tokens(wallet.step(), hospital) || protocol_of(wallet, hospital).value_or(1) > 1;
  });
  return all;
}

// Writes as many entries as there is room for calls: of records that have none, and then of those whose entry is out
// of date.
Result<void> write_entries(Wallet& wallet, std::uint64_t next) {
  const roles::WriteSet step = wallet.step();
  std::vector<pat::HeldRecord> missing = pat::records_to_index(step);
  std::vector<pat::HeldRecord> written = pat::records_to_write_anew(step);
  TRY(const IndexRoom room, room_for(wallet, missing.size() + written.size()));
  if (room.operations == 0 || !pat::has_room_for_entries(step)) return add_calls(wallet, next, {});
  missing.resize(std::min({missing.size(), room.operations, pat::room_in_index(step, room.is_extended)}));
  const std::set<Identity> older = older_hospitals(wallet, missing, written);
  written = pat::records_to_write_anew(step, older);
  written.resize(std::min(written.size(), room.operations - missing.size()));

  std::vector<pat::RecordToIndex> records;
  const auto add = [&](pat::HeldRecord& record, std::uint32_t version) {
    auto words = record_keywords(step, record);
    const bool has_slot_token = !older.contains(record.name().hospital);
    records.push_back({std::move(record), std::move(words), version, has_slot_token});
  };
  for (pat::HeldRecord& record : missing) add(record, 1);
  for (pat::HeldRecord& record : written) {
    const std::uint32_t n = step.get(pat::indexed_records, record.htxm())->n;
    TRY(const auto there, stored_entry(wallet, roles::entry_id(pat::vault_of(step)->key, n)));
    add(record, there ? there->version + 1 : 1);
  }
  return add_calls(wallet, next, records, room.is_extended);
}

// Tells hospitals that they are to take no older tokens any more. One that does not answer, or runs release 0.1.0, is
// told the next time.
Result<void> retire_tokens(Wallet& wallet) {
  const pat::PatientSelf& self = wallet.self();
  for (const Identity& hospital : pat::hospitals_to_tell(wallet.step())) {
    const Bytes32 slot = pat::vault_of(wallet.step())->slot.hash();
    const auto told = wallet.hospitals().ask<roles::Done>(
        hospital, roles::sign_retirement(self.ppub, self.keys.signing, hospital, slot, wall_clock(), wallet.rng()));
    if (!told) continue;
    roles::WriteSet step = wallet.step();
    pat::tokens_are_retired(step, hospital);
    TRY_VOID(wallet.commit(step));
  }
  return {};
}

// Gives the new keyslot to the hospitals that are to hold it.
Result<void> hand_out_slot(Wallet& wallet) {
  const auto vault = pat::vault_of(wallet.step());
  if (!vault->slot.keyslot) return leave_slot(wallet);
  for (const Identity& holder : vault->holders.items) {
    TRY_VOID(wallet.hospitals().ask<roles::Done>(holder, roles::StoreKeyslot{*vault->slot.keyslot}));
  }
  roles::WriteSet step = wallet.step();
  pat::slot_is_held(step);
  return wallet.commit(step);
}

// Deletes as many old entries as there is room for calls.
Result<void> delete_old_entries(Wallet& wallet, std::uint64_t next) {
  TRY(const PatientAccount* const account, wallet.account());
  roles::WriteSet step = wallet.step();
  pat::leave_out_replaced(step);
  TRY(const IndexRoom room, room_for(wallet, pat::entries_to_delete(step).size()));
  std::vector<roles::EntryId> ids;
  for (const roles::EntryId& id : pat::entries_to_delete(step, room.is_extended)) {
    if (ids.size() == room.operations) break;
    TRY(const auto there, stored_entry(wallet, id));
    if (there) {
      ids.push_back(id);
    } else {
      step.erase(pat::old_entries, id);  // a wallet that was restored has forgotten that it went
    }
  }
  pat::delete_entries(step, {wallet.net(), account->key, room.is_extended}, next, ids, wallet.rng());
  return wallet.commit(step);
}

// Says whether all is handed in. What is in a block is waited for until that is anchored; what is in none is not, nor
// is what is only written anew.
bool is_published(const roles::WriteSet& step) {
  const auto vault = pat::vault_of(step);
  const bool is_awaited = std::ranges::any_of(
      pat::records_of(step), [](const pat::HeldRecord& one) { return one.on_med && !one.on_med->is_final && !one.erased; });
  return !is_awaited && vault->call && pat::records_to_index(step).empty() && pat::entries_to_delete(step).empty() &&
         pat::hospital_entries_due(step).empty();
}

// Says whether nothing is left to do, as far as the wallet knows by itself.
bool is_up_to_date(roles::WriteSet step) {
  pat::leave_out_replaced(step);  // the step is dropped
  return pat::count_outside_index(step) == 0 && pat::vault_of(step)->is_on_med && pat::calls_to_submit(step).empty() &&
         pat::records_to_write_anew(step).empty() && pat::entries_to_delete(step).empty() && pat::hospitals_to_tell(step).empty() &&
         pat::hospital_entries_due(step).empty();
}

Result<void> make_round(Wallet& wallet) {
  TRY_VOID(look_at_records(wallet));
  TRY(const std::uint64_t next, next_call(wallet));
  TRY_VOID(check_slot(wallet));
  // A new keyslot waits for these calls, as it does for the entries of records.
  TRY_VOID(settle_hospital_entries(wallet, next));
  if (pat::is_slot_due(wallet.step())) TRY_VOID(hand_out_slot(wallet));
  TRY_VOID(adopt_entries(wallet));
  TRY_VOID(delete_old_entries(wallet, next));
  auto kept = is_slot_upkeep_due(wallet) ? leave_slot(wallet) : Result<void>();
  TRY_VOID(write_entries(wallet, next));
  TRY_VOID(retire_tokens(wallet));
  return kept;
}

}  // namespace

Result<void> undo_overtaken_calls(Wallet& wallet, std::uint64_t next) {
  roles::WriteSet step = wallet.step();
  const auto vault = pat::vault_of(step);
  if (!vault || !has_several_devices(wallet)) return {};
  // A keyslot that may have been replaced since must not be named on MED again.
  if (pat::lacks_keyslot_of_other_device(step) || (!vault->is_on_med && vault->slot.hash() != pat::setup_of(step).slot)) return {};
  for (const med::SignedCall& one : pat::calls_to_submit(step)) {
    if (one.call.number > next) break;
    TRY(const bool is_lost, is_call_overtaken(wallet, one.call, one.call.number < next));
    if (!is_lost) continue;
    pat::undo_calls(step, one.call.number);
    return wallet.commit(step);
  }
  return {};
}

Result<void> leave_slot(Wallet& wallet) {
  TRY(const roles::Card card, wallet.card());
  const pat::SlotSetting setting{wallet.chains().hospitals(), card.relay};
  const auto vault = pat::vault_of(wallet.step());
  const std::vector<Identity> places = pat::places_for_slot(*vault, setting);
  std::vector<Identity> keepers;
  std::string troubles;
  for (const Identity& hospital : places) {
    if (keepers.size() == med::IndexLimits::holders) break;
    bool had_it = vault->is_held && std::ranges::count(vault->holders.items, hospital) > 0;
    const auto left = leave_slot_at(wallet, hospital, {card, vault->slot.matching, {}}, places, had_it);
    if (left || had_it) keepers.push_back(hospital);
    if (!left) troubles += "\n  " + wallet.say(left.error());
  }
  roles::WriteSet step = wallet.step();
  const auto kept = pat::slot_is_kept(step, setting, keepers, troubles.empty(), wall_clock());
  TRY_VOID(wallet.commit(step));
  if (!kept)
    return wallet.fail(Phrase::too_few_keepers, {std::to_string(keepers.size()), std::to_string(setting.least_keepers()), troubles});
  return {};
}

Result<std::optional<threshold::Locks>> newest_locks(Wallet& wallet) {
  TRY_VOID(next_call(wallet));
  TRY(const PatientAccount* const account, wallet.account());
  TRY(const auto index, stored<med::IndexRecord>(wallet, med::index_record_key(account->key.identity.name.value)));
  const auto vault = pat::vault_of(wallet.step());
  const bool is_named = index && index->slot;
  if (!vault && !is_named) return threshold::Locks();
  const bool is_own = vault && (!vault->is_on_med || !is_named);
  const std::vector<Identity> members = wallet.chains().hospitals();
  auto slot = bytes_of_slot(wallet, is_own ? vault->slot.hash() : index->slot->slot, members);
  // Another device began that change, and may be lost with its slot.
  if (!slot && is_own && is_named && !vault->slot.keyslot) slot = bytes_of_slot(wallet, index->slot->slot, members);
  auto locks = slot ? roles::locks_of(*slot) : reject(Reject::keyslot_unknown);
  if (!locks) return std::nullopt;
  return *std::move(locks);
}

Result<void> check_slot(Wallet& wallet) {
  const auto vault = pat::vault_of(wallet.step());
  if (!vault || !vault->is_on_med) return {};
  TRY(const PatientAccount* const account, wallet.account());
  TRY(const auto index, stored<med::IndexRecord>(wallet, med::index_record_key(account->key.identity.name.value)));
  if (!index || !index->slot || index->slot->slot == vault->slot.hash()) return {};
  roles::WriteSet step = wallet.step();
  pat::remember_token_slot(step, index->slot->slot);
  TRY_VOID(wallet.commit(step));
  return wallet.fail(Phrase::newer_slot);
}

void deposit_slot(Wallet& wallet) {
  const auto card = wallet.card();
  const auto vault = pat::vault_of(wallet.step());
  bool had_it = false;
  for (const Identity& hospital : vault->holders.items) {
    if (!card || leave_slot_at(wallet, hospital, {*card, vault->slot.matching, {}}, {}, had_it)) return;
  }
}

bool is_slot_upkeep_due(Wallet& wallet) {
  if (!pat::has_matching_slot(wallet.step())) return false;
  const auto card = wallet.card();
  return card && pat::is_upkeep_due(wallet.step(), {wallet.chains().hospitals(), card->relay}, wall_clock());
}

void look_for_custody(Wallet& wallet) {
  roles::WriteSet step = wallet.step();
  if (!pat::vault_of(step) || pat::has_matching_slot(step) || pat::should_enrol_again(step)) return;
  const auto proven = wallet.chains().sup().client().prove({sup::SnapshotTrie::state, {sup::StateKey::custody()}}, Height(0));
  if (!proven || !proven->value) return;
  step.put(pat::custody_seen, Byte{0}, true);
  static_cast<void>(wallet.commit(step));  // SUP is asked again otherwise
}

Result<unsigned> protocol_of(Wallet& wallet, const Identity& hospital) {
  TRY(const std::string address, wallet.chains().network().records_of(hospital));
  return NodeClient(wallet.chains().member().credentials(), {{hospital, address}}, roles::most_record_response).protocol();
}

Result<void> publish_slot(Wallet& wallet) {
  TRY_VOID(hand_out_slot(wallet));
  TRY(const std::uint64_t next, next_call(wallet));
  TRY_VOID(settle_hospital_entries(wallet, next));
  return add_calls(wallet, next, {});
}

// A round leaves open what it began before a block of MED was final, so rounds follow each other.
Result<void> bring_index_up_to_date(Wallet& wallet, std::chrono::seconds patience, Until until) {
  if (!pat::vault_of(wallet.step())) return {};
  TRY_VOID(tell_choices(wallet));
  const bool is_once = patience == std::chrono::seconds(0);
  if (is_once && is_up_to_date(wallet.step()) && !is_slot_upkeep_due(wallet)) return {};
  const auto end = Clock::now() + patience;
  std::optional<std::size_t> told;
  while (true) {
    TRY_VOID(make_round(wallet));
    const bool is_active = pat::vault_of(wallet.step())->is_on_med && pat::calls_to_submit(wallet.step()).empty();
    if (is_once || (is_published(wallet.step()) && (is_active || until == Until::handed_in))) return {};
    if (Clock::now() > end) return wallet.fail(Phrase::publish_slow);
    const std::size_t missing = pat::count_outside_index(wallet.step());
    if (told != missing)
      wallet.tell(wallet.say(missing == 0 ? Phrase::chain_confirms : Phrase::index_is_written, {std::to_string(missing)}));
    told = missing;
    wallet.med().leave();
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  }
}

}  // namespace caduceus
