#include "client/patient/emergency/emergency_index.h"

#include <thread>

#include "client/patient/emergency/emergency_choices.h"
#include "client/patient/emergency/index_order.h"
#include "client/patient/emergency/slot_holders.h"
#include "client/patient/records/earlier_keys.h"
#include "client/patient/records/record_readings.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/wallet.h"
#include "core/med/emr_index.h"
#include "core/med/mempool.h"
#include "core/roles/emergency/index_entries.h"
#include "core/roles/patient/audit/patient_accesses.h"
#include "core/roles/patient/emergency/index_conflicts.h"
#include "core/roles/patient/emergency/patient_index.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/emergency/patient_matching.h"
#include "core/roles/patient/emergency/retired_vaults.h"
#include "core/roles/patient/patient_devices.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/patient/records/record_queue.h"
#include "core/roles/patient/session/own_standings.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

using Clock = std::chrono::steady_clock;

constexpr std::size_t calls_at_once = med::PoolLimits{}.account_calls;

constexpr std::size_t operations_of_round = 4 * med::IndexLimits::operations;

template <class T>
Result<std::optional<T>> index_value(const std::optional<Bytes>& bytes) {
  if (!bytes) return std::nullopt;
  auto value = decode<T>(*bytes);
  if (!value) return failure("your emergency index was not brought up to date"_t, value.error());
  return std::optional<T>(*std::move(value));
}

Result<std::optional<med::IndexRecord>> stored_index(Wallet& wallet) {
  TRY(const PatientAccount* const account, wallet.account());
  TRY(const auto bytes, stored_on_med(wallet, med::index_record_key(account->key.identity.name.value)));
  return index_value<med::IndexRecord>(bytes);
}

Result<std::vector<std::optional<SealedEntry>>> stored_entries(Wallet& wallet, std::span<const roles::EntryId> ids) {
  std::vector<std::optional<SealedEntry>> entries;
  if (ids.empty()) return entries;
  TRY(const PatientAccount* const account, wallet.account());
  std::vector<Bytes> keys;
  for (const roles::EntryId& id : ids)
    keys.push_back(med::StateKey::storage(med::emr_index_name, med::index_entry_key(account->key.identity.name.value, id)));
  TRY(const auto values, wallet.med().states(keys));
  for (const auto& bytes : values) {
    TRY(entries.emplace_back(), index_value<SealedEntry>(bytes));
  }
  return entries;
}

struct IndexHead {
  std::optional<med::IndexRecord> record;
  pat::IndexSize size;
};
Result<IndexHead> index_head(Wallet& wallet) {
  TRY(const PatientAccount* const account, wallet.account());
  const std::array keys{med::StateKey::storage(med::emr_index_name, med::index_record_key(account->key.identity.name.value)),
                        med::StateKey::extended()};
  TRY(const auto values, wallet.med().states(keys));
  TRY(const auto record, index_value<med::IndexRecord>(values.front()));
  return IndexHead{record, {record ? record->entries : 0, values.back().has_value()}};
}

Result<void> check_named_slot(Wallet& wallet, const std::optional<med::IndexRecord>& index) {
  roles::WriteSet step = wallet.step();
  const auto vault = pat::vault_of(step);
  if (!vault->is_on_med || !index || !index->slot || index->slot->slot == vault->slot.hash()) return {};
  pat::remember_token_slot(step, index->slot->slot);
  TRY_VOID(wallet.commit(step));
  return failure(
      "your emergency index is newer than this wallet, so the card shown here may be cancelled: use the device that changed it, or make a new card or enrol your biometrics again"_t);
}

bool has_several_devices(const Wallet& wallet) { return pat::devices_of(wallet.step()).size() > 1; }

Result<bool> is_call_overtaken(Wallet& wallet, const Call& call, bool is_number_used) {
  const std::vector<med::IndexOperation> operations = pat::operations_in(call);
  std::vector<roles::EntryId> ids;
  for (const med::IndexOperation& operation : operations) {
    if (const auto id = pat::entry_changed_by(operation)) ids.push_back(*id);
  }
  TRY(const auto entries, stored_entries(wallet, ids));
  auto there = entries.begin();
  for (const med::IndexOperation& operation : operations) {
    const auto* const named = std::get_if<med::SetSlot>(&operation);
    if (named == nullptr && pat::is_overtaken(operation, is_number_used, *there++)) return true;
    // A later call of this wallet may have replaced an earlier slot.
    if (named == nullptr || !is_number_used || pat::vault_of(wallet.step())->call != call.number) continue;
    TRY(const auto index, stored_index(wallet));
    if (!index || !index->slot || index->slot->slot != named->slot) return true;
  }
  return false;
}

// Tells hospitals that they are to take no older tokens any more. One that does not answer is told the next time.
Result<void> retire_tokens(Wallet& wallet) {
  const pat::PatientSelf& self = wallet.self();
  for (const Identity& hospital : pat::hospitals_to_tell(wallet.step())) {
    const Bytes32 slot = pat::vault_of(wallet.step())->slot.hash();
    const auto told =
        wallet.hospitals().ask(hospital, roles::sign_retirement(self.ppub, self.keys.signing, hospital, slot, wall_clock(), wallet.rng()));
    if (!told) continue;
    roles::WriteSet step = wallet.step();
    pat::tokens_are_retired(step, hospital);
    TRY_VOID(wallet.commit(step));
  }
  return {};
}

// Makes the calls that can follow one final state of MED.
class IndexRound {
 public:
  static Result<IndexRound> begin(Wallet& wallet) {
    TRY(const std::uint64_t next, next_call(wallet));
    TRY(const IndexHead head, index_head(wallet));
    TRY_VOID(check_named_slot(wallet, head.record));
    TRY(const PatientAccount* const account, wallet.account());
    return IndexRound(wallet, {wallet.net(), account->key, head.size.is_extended}, next, head.size);
  }

  // Takes a pending slot as far as it can go without a block.
  Result<void> switch_slot() {
    const bool is_matching = pat::has_matching_slot(wallet_.step());
    if (!is_matching) TRY_VOID(settle_hospital_entries());
    if (pat::is_slot_due(wallet_.step())) TRY_VOID(hand_out_slot(wallet_));
    const auto vault = pat::vault_of(wallet_.step());
    if (vault->is_on_med || !vault->is_held) return {};
    if (!vault->call) TRY_VOID(add_slot_calls());
    return is_matching ? hand_over_calls(wallet_) : Result<void>();
  }

  // Writes, deletes or confirms the hospitals' own entries, as far as there is room for calls.
  Result<void> settle_hospital_entries() {
    TRY(const auto due, hospital_entries_due());
    roles::WriteSet step = wallet_.step();
    for (const pat::StoredHospitalEntry& one : due) {
      if (pat::calls_to_submit(step).size() >= calls_at_once) break;
      pat::settle_hospital_entry(step, account_, next_, one.hospital, one.stored, wallet_.rng());
    }
    return wallet_.commit(step);
  }

  // Deletes a page of old entries, and writes a page of new ones.
  Result<void> update_entries() {
    if (room_for_operations() == 0 || !pat::has_room_for_entries(wallet_.step())) return {};
    TRY(const bool knows_all, adopt_entries());
    if (!knows_all) return {};
    roles::WriteSet step = wallet_.step();
    pat::sweep_retired_vaults(step, size_);
    pat::leave_out_replaced(step);
    std::vector<pat::HeldRecord> missing = pat::records_to_index(step);
    const std::size_t room = pat::room_in_index(step, size_);
    const bool is_idle = !step.has_under(pat::calls, {});
    if (is_idle && (missing.size() > room || (missing.size() < room && step.has_under(pat::index_overflow, {})))) {
      std::vector<pat::HeldRecord> all = pat::indexable_records(step);
      put_best_first(step, all, wall_clock());
      pat::keep_best(step, all, size_);
      missing = pat::records_to_index(step);
    }
    TRY_VOID(wallet_.commit(step));
    // A slot of version 1 or 2 waits for all entries, so its predecessor's have to make room.
    TRY_VOID(delete_old_entries(is_idle ? missing.size() - std::min(missing.size(), room) : 0));
    return write_entries(std::move(missing));
  }

 private:
  IndexRound(Wallet& wallet, pat::MedAccount account, std::uint64_t next, pat::IndexSize size)
      : wallet_(wallet), account_(account), next_(next), size_(size) {}

  [[nodiscard]] std::size_t room_for_operations() const {
    const std::size_t calls = calls_at_once - std::min(calls_at_once, pat::calls_to_submit(wallet_.step()).size());
    return size_.is_extended ? std::min(calls * med::IndexLimits::operations, operations_of_round) : calls;
  }

  Result<std::vector<std::optional<SealedEntry>>> numbered_entries(std::span<const std::uint32_t> numbers) {
    const auto vault = pat::vault_of(wallet_.step());
    std::vector<roles::EntryId> ids;
    for (const std::uint32_t n : numbers) ids.push_back(roles::entry_id(vault->key, n));
    return stored_entries(wallet_, ids);
  }

  Result<std::vector<pat::StoredHospitalEntry>> hospital_entries_due() {
    std::vector<pat::StoredHospitalEntry> due;
    std::vector<roles::EntryId> ids;
    for (const Identity& hospital : pat::hospital_entries_due(wallet_.step())) {
      due.push_back({hospital, {}});
      ids.push_back(roles::hospital_entry_id(pat::vault_of(wallet_.step())->key, hospital));
    }
    TRY(auto entries, stored_entries(wallet_, ids));
    for (std::size_t i = 0; i < due.size(); ++i) due[i].stored = std::move(entries[i]);
    return due;
  }

  // Takes over entries that another device wrote, or that a restored wallet has forgotten: MED never takes one that is
  // there already, nor any call after it. Returns false if that has to go on in the next round.
  Result<bool> adopt_entries() {
    constexpr std::size_t page = 256, most_pages = 8, longest_gap = 9;
    const std::size_t ahead =
        std::min(pat::records_to_index(wallet_.step()).size(), operations_of_round) + (has_several_devices(wallet_) ? longest_gap : 0);
    if (ahead == 0 || size_.entries == 0) return true;
    for (std::size_t pages = 0; pages < most_pages; ++pages) {
      roles::WriteSet step = wallet_.step();
      const std::vector<std::uint32_t> numbers = pat::entries_to_compare(step, ahead, page);
      TRY(const auto entries, numbered_entries(numbers));
      const bool has_found = pat::take_compared(step, account_, numbers, entries);
      TRY_VOID(wallet_.commit(step));
      if (!has_found && numbers.size() < page) return true;
    }
    return false;
  }

  // Keeps the best `most` of these records, as far as the index has room. A few that all fit need no ranking.
  void choose(roles::WriteSet& step, std::vector<pat::HeldRecord>& missing, std::size_t most) const {
    most = std::min(most, pat::room_in_index(step, size_));
    if (most > 0 && missing.size() > std::min(most, calls_at_once / 2)) put_best_first(step, missing, wall_clock());
    missing.resize(std::min(missing.size(), most));
  }

  Result<void> add_slot_calls() {
    std::vector<pat::HeldRecord> page;
    // A first slot replaces no index, so its entries may follow it.
    if (wallet_.step().has_under(pat::old_entries, {})) {
      TRY_VOID(delete_old_entries(pat::shortage_in_index(wallet_.step(), size_)));
      TRY(const bool knows_all, adopt_entries());
      if (knows_all && pat::has_matching_slot(wallet_.step())) page = pat::records_to_index(wallet_.step());
    }
    TRY(const auto hospitals, hospital_entries_due());
    roles::WriteSet step = wallet_.step();
    choose(step, page, pat::first_index_page);
    std::vector<pat::RecordToIndex> records;
    const std::vector<Identity> linked = pat::visited(step);
    for (const pat::HeldRecord& record : page) {
      // A hospital that has lost the link must not hold up the card.
      if (std::ranges::count(linked, record.name().hospital) > 0) records.push_back({record, record_topics(step, record)});
    }
    const auto added = pat::add_slot_calls(step, account_, next_, records, hospitals, wallet_.rng());
    if (!added) return failure("your emergency index was not brought up to date"_t, added.error());
    wallet_.calls_offered = {};
    return wallet_.commit(step);
  }

  Result<void> delete_old_entries(std::size_t shortage) {
    roles::WriteSet step = wallet_.step();
    std::vector<roles::EntryId> old = pat::entries_to_delete(step, shortage), ids;
    old.resize(std::min(old.size(), room_for_operations()));
    TRY(const auto entries, stored_entries(wallet_, old));
    for (std::size_t i = 0; i < old.size(); ++i) {
      if (entries[i]) ids.push_back(old[i]);
      step.erase(pat::old_entries, old[i]);
    }
    pat::delete_entries(step, account_, next_, ids, wallet_.rng());
    return wallet_.commit(step);
  }

  // A recovered wallet doubts the entry of each record that it loads again.
  void confirm_unchanged(roles::WriteSet& step, std::span<const std::optional<SealedEntry>> stored) const {
    const auto vault = pat::vault_of(step);
    std::vector<IndexEntry> same;
    for (const std::optional<SealedEntry>& one : stored) {
      if (!one) continue;
      if (auto entry = open_entry(vault->key, account_.index_key(), *one)) same.push_back(*std::move(entry));
    }
    pat::confirm_entries(step, std::move(same));
  }

  // Writes entries of records that have none, and then of those whose entry is out of date.
  Result<void> write_entries(std::vector<pat::HeldRecord> missing) {
    const std::size_t room = room_for_operations();
    std::vector<pat::HeldRecord> written = pat::records_to_write_anew(wallet_.step());
    roles::WriteSet step = wallet_.step();
    choose(step, missing, room);
    written.resize(std::min(written.size(), room - missing.size()));
    std::vector<std::uint32_t> numbers;
    for (const pat::HeldRecord& record : written) numbers.push_back(step.get(pat::indexed_records, record.htxm())->n);
    TRY(const auto entries, numbered_entries(numbers));

    std::vector<pat::RecordToIndex> records;
    const auto add = [&](const pat::HeldRecord& record, std::uint32_t version) {
      records.push_back({record, record_topics(step, record), version});
    };
    for (const pat::HeldRecord& record : missing) add(record, 1);
    confirm_unchanged(step, entries);
    for (std::size_t i = 0; i < written.size(); ++i) {
      if (pat::is_entry_outdated(step, written[i].htxm())) add(written[i], entries[i] ? entries[i]->version + 1 : 1);
    }
    const auto added = pat::add_calls(step, account_, next_, records, calls_at_once, wallet_.rng());
    if (!added) return failure("your emergency index was not brought up to date"_t, added.error());
    return wallet_.commit(step);
  }

  Wallet& wallet_;
  pat::MedAccount account_;
  std::uint64_t next_;
  pat::IndexSize size_;
};

// Says whether all is handed in. What is in a block is waited for until that is anchored; what is in none is not, nor
// is what is only written anew.
bool is_published(const roles::WriteSet& step) {
  const auto vault = pat::vault_of(step);
  const bool is_awaited = std::ranges::any_of(
      pat::records_of(step), [](const pat::HeldRecord& one) { return one.on_med && !one.on_med->is_final && !one.erased; });
  return !is_awaited && vault->call && pat::records_to_index(step).empty() && !step.has_under(pat::old_entries, {}) &&
         pat::hospital_entries_due(step).empty();
}

// Says whether nothing is left to do, as far as the wallet knows by itself.
bool is_up_to_date(roles::WriteSet step) {
  if (!pat::vault_of(step)->is_on_med || step.has_under(pat::calls, {}) || step.has_under(pat::retired_vaults, {})) return false;
  if (pat::is_loading(step)) return true;
  pat::leave_out_replaced(step);  // the step is dropped
  return pat::count_outside_index(step) == 0 && pat::records_to_write_anew(step).empty() && pat::entries_to_delete(step).empty() &&
         pat::hospitals_to_tell(step).empty() && pat::hospital_entries_due(step).empty();
}

bool has_reached(const roles::WriteSet& step, Until until) {
  const bool is_active = pat::vault_of(step)->is_on_med;
  const bool is_long =
      pat::is_loading(step) || pat::records_to_index(step).size() + pat::entries_to_delete(step).size() > operations_of_round;
  if (until != Until::handed_in && is_active && is_long) return true;
  return is_published(step) && (until != Until::active || (is_active && !step.has_under(pat::calls, {})));
}

Result<void> make_round(Wallet& wallet) {
  const bool has_all_records = !pat::is_loading(wallet.step());
  if (has_all_records) TRY_VOID(look_at_records(wallet));
  TRY(IndexRound round, IndexRound::begin(wallet));
  auto kept = is_slot_upkeep_due(wallet) ? leave_slot(wallet) : Result<void>();
  TRY_VOID(round.switch_slot());
  TRY_VOID(round.settle_hospital_entries());
  const auto updated = has_all_records && wallet.has_changed(wallet.last_round.indexed) ? round.update_entries() : Result<void>();
  if (!updated) wallet.last_round.indexed = 0;
  TRY_VOID(submit_calls(wallet));
  TRY_VOID(updated);
  if (has_all_records) TRY_VOID(retire_tokens(wallet));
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

Result<std::optional<threshold::Locks>> newest_locks(Wallet& wallet) {
  TRY_VOID(next_call(wallet));
  TRY(const auto index, stored_index(wallet));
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
  TRY(const auto index, stored_index(wallet));
  return check_named_slot(wallet, index);
}

void look_for_custody(Wallet& wallet) {
  roles::WriteSet step = wallet.step();
  if (!pat::vault_of(step) || pat::has_matching_slot(step) || pat::should_enrol_again(step)) return;
  const auto proven = wallet.chains().sup().client().prove({sup::SnapshotTrie::state, {sup::StateKey::custody()}}, Height(0));
  if (!proven || !proven->value) return;
  step.put(pat::custody_seen, Byte{0}, true);
  static_cast<void>(wallet.commit(step));  // SUP is asked again otherwise
}

Result<void> prepare_new_vault(Wallet& wallet, roles::WriteSet& step) {
  if (!pat::vault_of(step)) return {};
  static_cast<void>(look_at_records(wallet));  // Otherwise the newest records follow in a later round.
  TRY(const IndexHead head, index_head(wallet));
  pat::retire_vault(step, head.size);
  std::vector<pat::HeldRecord> all = pat::indexable_records(step);
  put_best_first(step, all, wall_clock());
  return {};
}

Result<void> publish_slot(Wallet& wallet) {
  // The first keyslot ends the card of earlier keys, so its index has to name what is still under them.
  if (!wallet.step().has_under(pat::old_entries, {})) look_for_earlier_keys(wallet);
  TRY(IndexRound round, IndexRound::begin(wallet));
  TRY_VOID(round.switch_slot());
  return submit_calls(wallet);
}

// A round leaves open what it began before a block of MED was final, so rounds follow each other.
Result<void> bring_index_up_to_date(Wallet& wallet, std::chrono::seconds patience, Until until) {
  if (!pat::vault_of(wallet.step())) return {};
  if (pat::is_account_closed(wallet.step())) return failure("emergency index"_t, Reject::patient_left);
  TRY_VOID(tell_choices(wallet));
  // The patient's card reads this index, so a former representative leaves it as it is.
  if (own_representation(wallet.step()).has_ended(wall_clock())) return {};
  const bool is_once = patience == std::chrono::seconds(0);
  RoundMemory& known = wallet.last_round;
  if (is_once && wallet.has_changed(known.index_at)) known.is_index_current = is_up_to_date(wallet.step());
  if (is_once && known.is_index_current && !is_slot_upkeep_due(wallet)) return {};
  const auto end = Clock::now() + patience;
  std::optional<std::size_t> told;
  WalletVersion examined = 0;
  bool is_stall_told = false;
  while (true) {
    TRY_VOID(make_round(wallet));
    const bool has_moved = wallet.has_changed(examined);
    if (is_once || (has_moved && has_reached(wallet.step(), until))) return {};
    const std::optional<Time> stalled = wallet.med().stalled_since();
    if (stalled && !std::exchange(is_stall_told, true))
      wallet.tell(Message(
          "The hospitals have confirmed no changes since {0}. Until they do, a new card or finger does not work in an emergency. Tell your hospital."_t,
          {to_text(*stalled)}));
    if (Clock::now() > end) return failure("not all records are on the chain yet: the next sync will continue"_t);
    const std::size_t missing = has_moved ? pat::count_outside_index(wallet.step()) : told.value_or(0);
    if (told != missing)
      wallet.tell(Message(missing == 0 ? "waiting for the chain to confirm it"_t
                                       : "waiting for the chain: {0} of your records are not in your emergency index yet"_t,
                          {std::to_string(missing)}));
    told = missing;
    wallet.med().leave();
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  }
}

Result<std::uint64_t> next_call(Wallet& wallet) {
  TRY(const PatientAccount* const account, wallet.account());
  TRY(const auto value, wallet.med().state(med::StateKey::calls(account->terms.account)));
  std::uint64_t next = 0;
  if (value) {
    const auto number = decode<std::uint64_t>(*value);
    if (!number) return failure("your emergency index was not brought up to date"_t, number.error());
    next = *number;
  }
  TRY_VOID(undo_overtaken_calls(wallet, next));
  roles::WriteSet step = wallet.step();
  pat::calls_are_final(step, next);
  if (const auto vault = pat::vault_of(step); vault && vault->is_on_med) pat::note_handed_over(step);
  TRY_VOID(wallet.commit(step));
  return next;
}

Result<void> look_at_calls(Wallet& wallet) {
  if (pat::calls_to_submit(wallet.step()).empty()) return {};
  TRY_VOID(next_call(wallet));
  return submit_calls(wallet);
}

}  // namespace caduceus
