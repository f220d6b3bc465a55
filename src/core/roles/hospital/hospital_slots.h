// Keeps patients' keyslots of version 3 in a hospital's tables (docs/protocol.md §13, "Over the records port"). Of one
// patient there are at most three: those that MED names, and the newest one, which MED is yet to name.
#pragma once

#include "core/roles/vault_request.h"

namespace caduceus::roles {

// AwaitedSlot is a slot that takes the place of all older ones once MED names no other.
struct AwaitedSlot {
  Identity account;  // the patient's on MED
  Bytes32 hash{};
  static auto fields(auto& self) { return std::tie(self.account, self.hash); }
};

// Tables 105 to 107, all by patient.
inline constexpr Table<std::pair<Identity, Bytes32>, EncodedSlot> matching_slots{105};  // with H(slot); each was verified
inline constexpr Table<Identity, Card> slot_cards{106};                                 // where she is told of an opening
inline constexpr Table<Identity, AwaitedSlot> awaited_slots{107};

// Lists the hashes of the patient's slots.
[[nodiscard]] std::vector<Bytes32> matching_slots_of(const WriteSet& step, const Identity& patient);

enum class SlotSource { patient, doctor };
// Keeps a slot. `named` are the slots that MED names under her account. What a doctor brings does not displace what she
// has left. REQUIRES: the slot was verified. Errors: Reject::keyslot_other if a doctor brings one that MED does not name.
[[nodiscard]] Checked<void> keep_slot(WriteSet& step, const Identity& patient, const Identity& account, const EncodedSlot& slot,
                                      std::span<const Bytes32> named, SlotSource source);
// Removes her older slots of every version, if MED names the awaited one alone.
void settle_slots(WriteSet& step, const Identity& patient, const AwaitedSlot& awaited, std::span<const Bytes32> named);

}  // namespace caduceus::roles
