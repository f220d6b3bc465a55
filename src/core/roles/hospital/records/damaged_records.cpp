#include "core/roles/hospital/records/damaged_records.h"

#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/name_match_rows.h"

namespace caduceus::roles {
namespace {

// Outdated facts, unlike erased ones, keep their links to erased records.
void outdate_facts(WriteSet& step, const Identity& patient, const RecordPlace& first) {
  std::map<RecordPlace, clinical::RecordFacts> later;
  step.for_each_from(record_facts, encode(patient), encode(std::pair(patient, first)), [&](const auto& key, clinical::RecordFacts facts) {
    facts.derivation = 0;
    return later.emplace(key.second, std::move(facts)).second;
  });
  for (const auto& [place, facts] : later) step.put(record_facts, {patient, place}, facts);
  drop_outline(step, patient);
}

}  // namespace

std::optional<HeldRecord> unerased_record(const WriteSet& step, const TransactionHash& htxm) {
  auto record = step.get(held_records, htxm);
  if (!record) record = step.get(inherited_records, htxm);
  if (record && record->is_erased) record.reset();
  return record;
}

bool mark_damaged(WriteSet& step, const TransactionHash& htxm) {
  const auto record = unerased_record(step, htxm);
  if (!record || step.get(damaged_records, {record->patient, htxm})) return false;
  step.put(damaged_records, {record->patient, htxm}, RecordDamage{});
  note_file_change(step, record->patient);
  return true;
}

bool mark_repaired(WriteSet& step, const TransactionHash& htxm) {
  const auto record = unerased_record(step, htxm);
  const auto damage = record ? step.get(damaged_records, {record->patient, htxm}) : std::nullopt;
  if (!damage) return false;
  step.erase(damaged_records, {record->patient, htxm});
  step.erase(name_matches, {record->patient, record->place});
  if (damage->blind_from) outdate_facts(step, record->patient, *damage->blind_from);
  note_file_change(step, record->patient);
  resend_record(step, htxm);
  return true;
}

std::map<TransactionHash, RecordDamage> damage_of(const WriteSet& step, const Identity& patient) {
  std::map<TransactionHash, RecordDamage> all;
  step.for_each_under(damaged_records, encode(patient),
                      [&](const auto& key, const RecordDamage& damage) { return all.emplace(key.second, damage).second; });
  return all;
}

DamagedTitles titles_of_damaged(const WriteSet& step, const Identity& patient) {
  DamagedTitles all;
  for (const auto& [htxm, damage] : damage_of(step, patient)) {
    const auto record = unerased_record(step, htxm);
    if (!record || record->patient != patient || !may_reach_wallet(step, htxm)) continue;
    if (++all.count <= DamagedTitles::most) all.titles.items.push_back(record->title);
  }
  return all;
}

std::vector<TransactionHash> next_damaged(WriteSet& step, Bytes& cursor, std::size_t most) {
  std::vector<std::pair<Identity, TransactionHash>> keys;
  step.for_each_from(damaged_records, {}, std::exchange(cursor, {}), [&](const auto& key, const RecordDamage& /*damage*/) {
    if (keys.size() == most) cursor = encode(key);
    if (cursor.empty()) keys.push_back(key);
    return cursor.empty();
  });
  std::vector<TransactionHash> all;
  for (const auto& [patient, htxm] : keys) {
    const auto record = unerased_record(step, htxm);
    if (record) all.push_back(htxm);
    if (record && record->patient == patient) continue;
    step.erase(damaged_records, {patient, htxm});
    mark_damaged(step, htxm);
  }
  return all;
}

}  // namespace caduceus::roles
