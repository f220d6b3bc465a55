#include "core/roles/patient/emergency/patient_index.h"

#include <algorithm>
#include <utility>

#include "core/crypto/primitives/hash.h"
#include "core/med/mempool.h"
#include "core/roles/emergency/index_entries.h"
#include "core/roles/patient/emergency/index_conflicts.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/patient_records.h"
#include "core/roles/patient/records/scan_cursor.h"
#include "core/roles/records/desk_notice.h"

namespace caduceus::roles::patient {
namespace {

// Limits the calls that wait, because they share a recovery backup with the wallet's tables.
constexpr std::size_t most_waiting_bytes = 64U << 10U;
// Is kept free for a new keyslot: one half for its first page, and the other for the hospitals' own entries.
constexpr std::size_t index_reserve = 256;

constexpr std::size_t excess_over(std::size_t count, std::size_t limit) { return count - std::min(count, limit); }

struct CallMaker {
  WriteSet& step;
  const MedAccount& account;
  std::uint64_t number;
  Rng& rng;
  std::vector<med::IndexOperation> open{};  // of the call of this number
  std::size_t open_bytes = 0;

  // Closes the open call if the operation does not fit in. Returns the number of the call that would have it.
  std::uint64_t make_room(const med::IndexOperation& operation) {
    constexpr std::size_t list_bytes = 5;
    const bool fits = open.size() < med::IndexLimits::operations && list_bytes + open_bytes + encode(operation).size() <= Call::most_input;
    if (!account.is_extended || !fits) close();
    return number;
  }
  void append(const med::IndexOperation& operation) {
    make_room(operation);
    open.push_back(operation);
    open_bytes += encode(operation).size();
  }
  void close() {
    if (open.empty()) return;
    Call call{account.key.identity, number, {std::string(med::emr_index_name)}, {med::index_input(std::exchange(open, {}))}, {}};
    step.put(calls, number++, med::sign_call(account.net, std::move(call), account.key, rng));
    open_bytes = 0;
  }
  // Makes a call that ends with this operation, and returns its number.
  std::uint64_t add(const med::IndexOperation& operation) {
    append(operation);
    close();
    return number - 1;
  }
};

std::size_t bytes_of_calls(const WriteSet& step) {
  std::size_t bytes = 0;
  for (const med::SignedCall& one : calls_to_submit(step)) bytes += one.call.input.value.size();
  return bytes;
}

// Numbers calls on after those that wait.
CallMaker calls_after(WriteSet& step, const MedAccount& account, std::uint64_t next, Rng& rng) {
  const auto waiting = calls_to_submit(step);
  return {step, account, waiting.empty() ? next : std::max(next, waiting.back().call.number + 1), rng};
}

std::vector<med::IndexOperation> waiting_operations(const WriteSet& step) {
  std::vector<med::IndexOperation> all;
  for (const med::SignedCall& one : calls_to_submit(step)) {
    for (med::IndexOperation& operation : operations_in(one.call)) all.push_back(std::move(operation));
  }
  return all;
}

// A deletion frees its entry only once it is final.
std::size_t free_entries(const WriteSet& step, IndexSize size) {
  for (const med::IndexOperation& operation : waiting_operations(step)) {
    const auto* const written = std::get_if<med::PutEntry>(&operation);
    if (written != nullptr && written->entry.version == 1) ++size.entries;
  }
  return excess_over(size.is_extended ? med::IndexLimits::extended_entries : med::IndexLimits::entries, size.entries);
}

std::vector<Text<1, 64>> topic_keywords(clinical::Topics topics) {
  std::vector<Text<1, 64>> all;
  for (std::string& key : clinical::topic_keys_of(topics)) all.push_back({std::move(key)});
  return all;
}

// Writes entries in calls with numbers below `end`, until `most_bytes` wait.
Checked<void> add_entries(CallMaker& maker, const Vault& vault, std::span<const RecordToIndex> records, std::uint64_t end,
                          std::size_t most_bytes) {
  WriteSet& step = maker.step;
  const Bytes32 slot = vault.slot.hash();
  std::vector<RecordName> names;
  for (const RecordToIndex& one : records) names.push_back(one.record.name());
  TRY(const auto factors, factors_by_name(step, names));
  std::size_t waiting_bytes = bytes_of_calls(step);
  for (std::size_t i = 0; i < records.size() && maker.number < end && waiting_bytes < most_bytes; ++i) {
    const RecordToIndex& one = records[i];
    const TransactionHash htxm = one.record.htxm();
    const auto before = step.get(indexed_records, htxm);
    const std::uint32_t n = before ? before->n : step.get(next_entry, only).value_or(0);
    const IndexEntry plain{
        {topic_keywords(one.topics)}, htxm, one.record.name().hospital, one.record.notice.place, emergency_token(factors[i], slot)};
    const med::IndexOperation entry =
        med::PutEntry{seal_entry(vault.key, maker.account.index_key(), entry_id(vault.key, n), one.version, plain, maker.rng)};
    const std::uint64_t call = maker.make_room(entry);
    if (call >= end) break;
    maker.append(entry);
    if (!maker.account.is_extended) maker.close();
    waiting_bytes += encode(entry).size();
    step.put(indexed_records, htxm, IndexedRecord{n, call, before && before->is_on_med, {EntryForm{}}});
    if (!before) step.put(next_entry, only, n + 1);
    remember_token_slot(step, slot);
  }
  maker.close();
  return {};
}

void name_slot(CallMaker& maker, Vault& vault) {
  vault.call = maker.add(med::SetSlot{vault.slot.hash(), {vault.holders.items}});
  maker.step.put(vaults, only, vault);
}

// Finds what is not to be in the index though MED has it: records that were erased or excluded, or that a later record of their hospital corrects or
// withdraws, once MED has that one; and those that do nothing but withdraw another.
std::set<TransactionHash> replaced_records(const WriteSet& step) {
  std::set<TransactionHash> all = excluded_records(step);
  const bool has_losses = step.has_under(record_losses, {});
  step.for_each_under(held_records, {}, [&](const RecordName& /*name*/, const HeldRecord& record) {
    if (record.erased || is_desk_notice(record.notice.terms.doctor) || (has_losses && is_resent(step, record))) all.insert(record.htxm());
  });
  step.for_each_under(record_notes, {}, [&](const TransactionHash& later, const RecordNote& note) {
    const auto name = step.get(records_by_hash, later);
    const auto record = name ? step.get(held_records, *name) : std::nullopt;
    if (!record || !record->on_med || !record->on_med->is_final) return;
    if (note.withdraws) all.insert(later);
    if (!note.replaces || *note.replaces == later) return;
    const auto before = step.get(records_by_hash, *note.replaces);
    if (before && before->hospital == name->hospital) all.insert(*note.replaces);
  });
  return all;
}

// Whether a final block has the newest form of the entry.
bool is_settled(const WriteSet& step, const IndexedRecord& record) { return record.is_on_med && !step.get(calls, record.call); }

std::vector<std::pair<TransactionHash, IndexedRecord>> all_indexed(const WriteSet& step) {
  std::vector<std::pair<TransactionHash, IndexedRecord>> all;
  step.for_each_under(indexed_records, {},
                      [&](const TransactionHash& htxm, const IndexedRecord& record) { all.emplace_back(htxm, record); });
  return all;
}

void make_old(WriteSet& step, const VaultKey& vault, const TransactionHash& htxm, const IndexedRecord& record) {
  step.put(old_entries, entry_id(vault, record.n), htxm);
  step.erase(indexed_records, htxm);
}

std::vector<Identity> hospitals_with_entries(const WriteSet& step) {
  std::vector<Identity> all;
  step.for_each_under(hospital_entries, {}, [&](const Identity& hospital, const Bytes32& /*token*/) { all.push_back(hospital); });
  return all;
}

// Returns the token that a hospital's entry is to have. Nothing: there is to be no entry.
std::optional<SecretKey> wanted_token(const WriteSet& step, const Vault& vault, const Identity& hospital) {
  const auto visit = visit_at(step, hospital);
  const bool is_uninformed = may_list_excluded(step, hospital);
  if (!visit || step.get(departures, hospital) || is_uninformed || is_excluded(step, hospital, subject_of(hospital))) return std::nullopt;
  return list_token(visit->factors(), vault.slot.hash());
}

// Without a token the entry only names the gap.
std::optional<IndexEntry> wanted_entry(const WriteSet& step, const Vault& vault, const Identity& hospital) {
  auto token = wanted_token(step, vault, hospital);
  const bool is_gap = std::ranges::count(earlier_keys_of(step).gaps, hospital) > 0 && !is_excluded(step, hospital, subject_of(hospital));
  if (!token && !is_gap) return std::nullopt;
  return IndexEntry{{}, {}, hospital, is_gap ? unmoved_place : list_place, token ? *std::move(token) : SecretKey(Bytes32{})};
}

Bytes32 name_of_entry(const std::optional<IndexEntry>& entry) {
  return entry ? mac(entry->token, {as_bytes(entry->place == list_place ? "entry" : "unmoved")}) : hash({as_bytes("no entry")});
}

void add_hospital_entry(CallMaker& maker, const Vault& vault, const Identity& hospital, const std::optional<SealedEntry>& stored) {
  WriteSet& step = maker.step;
  const auto entry = wanted_entry(step, vault, hospital);
  const Bytes32 wanted = name_of_entry(entry);
  if (entry) remember_token_slot(step, vault.slot.hash());
  auto there = stored ? open_entry(vault.key, maker.account.index_key(), *stored) : reject(Reject::record_unknown);
  if (stored ? there && name_of_entry(*std::move(there)) == wanted : !entry) {
    step.put(hospital_entries, hospital, wanted);
    return;
  }
  const EntryId id = hospital_entry_id(vault.key, hospital);
  med::IndexOperation operation = med::DeleteEntry{id};
  if (entry) {
    operation = med::PutEntry{seal_entry(vault.key, maker.account.index_key(), id, stored ? stored->version + 1 : 1, *entry, maker.rng)};
  }
  maker.append(operation);
  step.put(hospital_entries, hospital, Bytes32{});
}

// Makes old entries of all, so that the index begins anew.
void retire_entries(WriteSet& step, const VaultKey& before) {
  for (const auto& [htxm, record] : all_indexed(step)) make_old(step, before, htxm, record);
  for (const Identity& hospital : hospitals_with_entries(step)) {
    step.put(old_entries, hospital_entry_id(before, hospital), TransactionHash{});
    step.erase(hospital_entries, hospital);
  }
  step.erase(next_entry, only);
}

}  // namespace

Bytes32 MedAccount::index_key() const {
  const auto bytes = from_hex(key.identity.name.value);
  Bytes32 found{};
  CHECK(bytes && bytes->size() == found.size());
  std::ranges::copy(*bytes, found.begin());
  return found;
}

Checked<StoreKeyslot> enrol_biometrics(WriteSet& step, const PatientSelf& self, std::span<const Template> scans,
                                       std::vector<Identity> holders, Rng& rng) {
  CHECK(!scans.empty() && !holders.empty());
  std::vector<Extracted> extracted;
  for (const Template& scan : scans) {
    TRY(Extracted one, generate(scan, rng));
    extracted.push_back(std::move(one));
  }
  VaultKey key(rng.bytes<32>());
  const Keyslot slot = make_keyslot(self.ppub, self.keys.signing, key, rng.bytes<16>(), extracted, rng);
  begin_vault(step, std::move(key), {slot, {}}, std::move(holders));
  return StoreKeyslot{slot};
}

void begin_vault(WriteSet& step, VaultKey key, OwnSlot slot, std::vector<Identity> holders) {
  Vault vault;
  if (auto before = vault_of(step)) {
    retire_entries(step, before->key);
    vault.retired = std::move(before->retired);
  }
  vault.key = std::move(key);
  vault.slot = std::move(slot);
  note_fresh_keyslot(step, vault.slot.hash());
  std::ranges::sort(holders);
  holders.erase(std::ranges::unique(holders).begin(), holders.end());
  vault.holders.items = std::move(holders);
  step.put(vaults, only, vault);
}

bool is_slot_due(const WriteSet& step) {
  const auto vault = vault_of(step);
  if (!vault || vault->is_held) return false;
  return !vault->slot.keyslot || !step.has_under(old_entries, {}) || (records_to_index(step).empty() && calls_to_submit(step).empty());
}

void slot_is_held(WriteSet& step) {
  auto vault = vault_of(step);
  CHECK(vault.has_value());
  vault->is_held = true;
  step.put(vaults, only, *vault);
}

void replace_holder(WriteSet& step, const Identity& gone, const Identity& instead) {
  auto vault = vault_of(step);
  if (!vault || !vault->slot.keyslot || std::erase(vault->holders.items, gone) == 0) return;
  auto& holders = vault->holders.items;
  if (const auto place = std::ranges::lower_bound(holders, instead); place == holders.end() || *place != instead)
    holders.insert(place, instead);
  vault->is_held = vault->is_on_med = false;
  vault->call.reset();
  step.put(vaults, only, *vault);
}

std::optional<Vault> vault_of(const WriteSet& step) { return step.get(vaults, only); }

std::vector<HeldRecord> indexable_records(const WriteSet& step) {
  const std::set<TransactionHash> replaced = replaced_records(step);
  std::vector<HeldRecord> all = records_of(step);
  std::erase_if(all, [&](const HeldRecord& one) { return !one.on_med || !one.on_med->is_final || replaced.contains(one.htxm()); });
  if (step.has_under(earlier_logs, {})) std::erase_if(all, [&](const HeldRecord& one) { return awaits_exclusions(step, one); });
  return all;
}

std::vector<HeldRecord> records_to_index(const WriteSet& step) {
  std::vector<HeldRecord> all = indexable_records(step);
  std::erase_if(all, [&](const HeldRecord& one) { return step.get(indexed_records, one.htxm()) || step.get(index_overflow, one.htxm()); });
  return all;
}

std::size_t count_index_rows(const WriteSet& step, TableId table) {
  std::size_t count = 0;
  step.for_each_bytes(table, {}, {}, [&](ByteView /*key*/, ByteView /*value*/) { return ++count > 0; });
  return count;
}

std::size_t room_in_index(const WriteSet& step, IndexSize size) {
  const std::size_t unused = free_entries(step, size);
  const std::size_t of_first_page = excess_over(first_index_page, count_index_rows(step, indexed_records.id));
  return std::max(excess_over(unused, index_reserve), std::min(of_first_page, excess_over(unused, index_reserve / 2)));
}

std::size_t shortage_in_index(const WriteSet& step, IndexSize size) { return excess_over(visited(step).size(), free_entries(step, size)); }

void keep_best(WriteSet& step, std::span<const HeldRecord> ranked, IndexSize size) {
  const auto vault = vault_of(step);
  CHECK(vault.has_value());
  const std::size_t usable = count_index_rows(step, indexed_records.id) + count_index_rows(step, old_entries.id) + free_entries(step, size);
  const std::size_t capacity = std::max(first_index_page, excess_over(usable, index_reserve));
  for (std::size_t i = 0; i < ranked.size(); ++i) {
    const TransactionHash htxm = ranked[i].htxm();
    const bool was_left_out = step.get(index_overflow, htxm).has_value();
    if (i < capacity) {
      if (was_left_out) step.erase(index_overflow, htxm);
      continue;
    }
    if (!was_left_out) step.put(index_overflow, htxm, true);
    if (const auto entry = step.get(indexed_records, htxm)) make_old(step, vault->key, htxm, *entry);
  }
}

bool is_entry_outdated(const WriteSet& step, const TransactionHash& htxm) {
  const auto name = step.get(records_by_hash, htxm);
  const auto entry = step.get(indexed_records, htxm);
  if (!name || !entry || !is_settled(step, *entry)) return false;
  const auto& form = entry->form.value;
  return !form || !form->has_slot_token;
}

std::vector<HeldRecord> records_to_write_anew(const WriteSet& step) {
  std::vector<HeldRecord> all;
  for (const auto& [htxm, entry] : all_indexed(step)) {
    if (is_entry_outdated(step, htxm)) all.push_back(*step.get(held_records, *step.get(records_by_hash, htxm)));
  }
  return all;
}

void write_anew(WriteSet& step, const TransactionHash& htxm) {
  auto entry = step.get(indexed_records, htxm);
  if (!entry) return;
  entry->form.value.reset();
  step.put(indexed_records, htxm, *entry);
}

bool is_found_by_entry(const WriteSet& step, const HeldRecord& record) {
  const auto entry = step.get(indexed_records, record.htxm());
  if (!entry || !entry->is_on_med) return false;
  const Identity keeper = record.name().hospital;
  const bool may_have_moved = keeper != record.notice.terms.hospital || step.get(hospital_entries, keeper) == Bytes32{};
  return !may_have_moved || (entry->form.value && is_settled(step, *entry));
}

std::size_t count_outside_index(const WriteSet& step) {
  const std::set<TransactionHash> replaced = replaced_records(step);
  const auto all = records_of(step);
  return static_cast<std::size_t>(std::ranges::count_if(all, [&](const HeldRecord& record) {
    return !is_found_by_entry(step, record) && !replaced.contains(record.htxm()) && !step.get(index_overflow, record.htxm());
  }));
}

std::size_t count_stranded(const WriteSet& step) {
  if (!step.has_under(departures, {})) return 0;
  const std::set<TransactionHash> replaced = replaced_records(step);
  return static_cast<std::size_t>(std::ranges::count_if(records_of(step), [&](const HeldRecord& record) {
    if (!step.get(departures, record.notice.terms.hospital) || replaced.contains(record.htxm())) return false;
    return step.get(departures, record.name().hospital) || (!is_found_by_entry(step, record) && !step.get(index_overflow, record.htxm()));
  }));
}

bool has_room_for_entries(const WriteSet& step) {
  return bytes_of_calls(step) < most_waiting_bytes && waiting_operations(step).size() < first_index_page;
}

Checked<void> add_calls(WriteSet& step, const MedAccount& account, std::uint64_t next, std::span<const RecordToIndex> records,
                        std::size_t most, Rng& rng) {
  auto vault = vault_of(step);
  if (!vault) return reject(Reject::keyslot_unknown);
  CallMaker maker = calls_after(step, account, next, rng);
  if (vault->is_held && !vault->call && maker.number < next + most) name_slot(maker, *vault);
  return add_entries(maker, *vault, records, next + most, most_waiting_bytes);
}

std::vector<Identity> hospital_entries_due(const WriteSet& step) {
  const auto vault = vault_of(step);
  if (!vault) return {};
  std::set<Identity> all;
  for (const Identity& hospital : hospitals_for_index(step)) all.insert(hospital);
  for (const Identity& hospital : hospitals_with_entries(step)) all.insert(hospital);
  // MED would refuse a second call of the same version, and every call after it. A backup has the calls.
  const std::vector<EntryId> changing = entries_in_calls(step);
  std::vector<Identity> due;
  for (const Identity& hospital : all) {
    const bool is_right = step.get(hospital_entries, hospital) == name_of_entry(wanted_entry(step, *vault, hospital));
    if (!is_right && std::ranges::count(changing, hospital_entry_id(vault->key, hospital)) == 0) due.push_back(hospital);
  }
  return due;
}

void settle_hospital_entry(WriteSet& step, const MedAccount& account, std::uint64_t next, const Identity& hospital,
                           const std::optional<SealedEntry>& stored, Rng& rng) {
  const auto vault = vault_of(step);
  CHECK(vault.has_value());
  CallMaker maker = calls_after(step, account, next, rng);
  add_hospital_entry(maker, *vault, hospital, stored);
  maker.close();
}

Checked<void> add_slot_calls(WriteSet& step, const MedAccount& account, std::uint64_t next, std::span<const RecordToIndex> records,
                             std::span<const StoredHospitalEntry> hospitals, Rng& rng) {
  auto vault = vault_of(step);
  if (!vault) return reject(Reject::keyslot_unknown);
  CallMaker maker = calls_after(step, account, next, rng);
  // As many calls as MED's pool takes at once can share a block.
  const std::size_t for_records = excess_over(med::PoolLimits{}.account_calls, account.is_extended ? 1 : hospitals.size() + 1);
  TRY_VOID(add_entries(maker, *vault, records, maker.number + for_records, 2 * most_waiting_bytes));
  for (const StoredHospitalEntry& one : hospitals) add_hospital_entry(maker, *vault, one.hospital, one.stored);
  name_slot(maker, *vault);
  return {};
}

void leave_out_replaced(WriteSet& step) {
  const auto vault = vault_of(step);
  if (!vault) return;
  for (const TransactionHash& htxm : replaced_records(step)) {
    const auto entry = step.get(indexed_records, htxm);
    if (entry && is_settled(step, *entry)) make_old(step, vault->key, htxm, *entry);
  }
}

std::vector<EntryId> entries_to_delete(const WriteSet& step, std::size_t shortage) {
  const auto vault = vault_of(step);
  const std::size_t most = vault && vault->is_on_med ? SIZE_MAX : shortage;
  const std::vector<EntryId> changing = entries_in_calls(step);
  const std::set<TransactionHash> excluded = excluded_records(step);
  const auto turn_of = [&](const TransactionHash& htxm) { return htxm == TransactionHash{} ? 2 : excluded.contains(htxm) ? 0 : 1; };
  std::vector<EntryId> all;
  for (const int turn : {0, 1, 2}) {
    step.for_each_under(old_entries, {}, [&](const EntryId& id, const TransactionHash& htxm) {
      if (all.size() == most) return false;
      if (turn_of(htxm) == turn && std::ranges::count(changing, id) == 0) all.push_back(id);
      return true;
    });
  }
  return all;
}

void delete_entry(WriteSet& step, const MedAccount& account, std::uint64_t next, const EntryId& id, Rng& rng) {
  delete_entries(step, account, next, {&id, 1}, rng);
}

void delete_entries(WriteSet& step, const MedAccount& account, std::uint64_t next, std::span<const EntryId> ids, Rng& rng) {
  CallMaker maker = calls_after(step, account, next, rng);
  for (const EntryId& id : ids) {
    maker.append(med::DeleteEntry{id});
    step.erase(old_entries, id);
  }
  maker.close();
}

std::vector<med::IndexOperation> operations_in(const Call& call) {
  return med::operations_of(call).value_or(std::vector<med::IndexOperation>());
}

std::vector<EntryId> entries_in_calls(const WriteSet& step) {
  std::vector<EntryId> all;
  for (const med::IndexOperation& operation : waiting_operations(step)) {
    if (const auto id = entry_changed_by(operation)) all.push_back(*id);
  }
  return all;
}

std::vector<med::SignedCall> calls_to_submit(const WriteSet& step) {
  std::vector<med::SignedCall> all;
  step.for_each_under(calls, {}, [&](std::uint64_t /*number*/, med::SignedCall call) { all.push_back(std::move(call)); });
  return all;
}

void calls_are_final(WriteSet& step, std::uint64_t next) {
  const std::vector<med::SignedCall> waiting = calls_to_submit(step);
  for (const med::SignedCall& call : waiting) {
    if (call.call.number < next) step.erase(calls, call.call.number);
  }
  if (auto vault = vault_of(step); vault && vault->call && *vault->call < next && !vault->is_on_med) {
    vault->is_on_med = true;
    step.put(vaults, only, *vault);
  }
  // A round that only waits for a block reads no entry.
  if (!waiting.empty() && waiting.front().call.number >= next) return;
  for (auto& [htxm, record] : all_indexed(step)) {
    if (record.is_on_med || record.call >= next) continue;
    record.is_on_med = true;
    step.put(indexed_records, htxm, record);
  }
}

std::vector<Identity> hospitals_to_tell(const WriteSet& step) {
  const auto vault = vault_of(step);
  if (!vault || !vault->is_on_med) return {};
  std::vector<Identity> all = visited(step);
  std::erase_if(all, [&](const Identity& hospital) { return has_retired_tokens(step, hospital); });
  if (all.empty()) return all;
  std::set<Identity> waiting;
  for (const auto& [htxm, entry] : all_indexed(step)) {
    const bool has_slot_token = entry.form.value && entry.form.value->has_slot_token;
    const auto name = step.get(records_by_hash, htxm);
    if (name && !(has_slot_token && is_settled(step, entry))) waiting.insert(name->hospital);
  }
  std::erase_if(all, [&](const Identity& hospital) { return waiting.contains(hospital); });
  return all;
}

void tokens_are_retired(WriteSet& step, const Identity& hospital) {
  if (has_retired_tokens(step, hospital)) return;
  auto vault = vault_of(step);
  CHECK(vault.has_value());
  if (!vault->retired.value) vault->retired.value.emplace();
  vault->retired.value->items.push_back(hospital);
  step.put(vaults, only, *vault);
}

bool has_retired_tokens(const WriteSet& step, const Identity& hospital) {
  const auto vault = vault_of(step);
  return vault && vault->retired.value && std::ranges::find(vault->retired.value->items, hospital) != vault->retired.value->items.end();
}

std::size_t count_missing_indexed(const WriteSet& step) {
  const std::vector<Identity> hospitals = visited(step);
  std::size_t count = 0;
  step.for_each_under(indexed_records, {}, [&](const TransactionHash& htxm, const IndexedRecord& /*entry*/) {
    const auto has_erased = [&](const Identity& hospital) { return step.get(early_receipts, std::pair(hospital, htxm)).has_value(); };
    if (!step.get(records_by_hash, htxm) && std::ranges::none_of(hospitals, has_erased)) ++count;
    return true;
  });
  return count;
}

}  // namespace caduceus::roles::patient
