#include "core/roles/hospital/hospital_slots.h"

#include "core/roles/hospital/hospital_emergency.h"
#include "core/roles/hospital/hospital_visits.h"

namespace caduceus::roles {
namespace {

void erase_slots_but(WriteSet& step, const Identity& patient, std::span<const Bytes32> kept) {
  for (const Bytes32& one : matching_slots_of(step, patient)) {
    if (std::ranges::count(kept, one) == 0) step.erase(matching_slots, {patient, one});
  }
}

}  // namespace

std::vector<Bytes32> matching_slots_of(const WriteSet& step, const Identity& patient) {
  std::vector<Bytes32> all;
  step.for_each_under(matching_slots, encode(patient), [&](const std::pair<Identity, Bytes32>& key, const EncodedSlot& /*slot*/) {
    all.push_back(key.second);
    return true;
  });
  return all;
}

Checked<void> keep_slot(WriteSet& step, const Identity& patient, const Identity& account, const EncodedSlot& slot,
                        std::span<const Bytes32> named, SlotSource source) {
  const Bytes32 slot_hash = hash_of_slot(slot);
  if (source == SlotSource::doctor && std::ranges::count(named, slot_hash) == 0) return reject(Reject::keyslot_other);
  const auto before = source == SlotSource::doctor ? step.get(awaited_slots, patient) : std::nullopt;
  const AwaitedSlot awaited = before.value_or(AwaitedSlot{account, slot_hash});
  std::vector<Bytes32> kept(named.begin(), named.end());
  kept.push_back(awaited.hash);
  erase_slots_but(step, patient, kept);
  step.put(matching_slots, {patient, slot_hash}, slot);
  step.put(awaited_slots, patient, awaited);
  step.put(med_accounts, patient, account);
  return {};
}

void settle_slots(WriteSet& step, const Identity& patient, const AwaitedSlot& awaited, std::span<const Bytes32> named) {
  if (named.size() != 1 || named.front() != awaited.hash) return;
  erase_slots_but(step, patient, named);
  step.erase(keyslots, patient);
  step.erase(awaited_slots, patient);
}

}  // namespace caduceus::roles
