// Defines what patients and doctors ask a hospital about a keyslot of version 3 (docs/protocol.md §13, "Over the records
// port"). These messages travel inside AskVaultHolder; comparison_request.h has those of an opening.
#pragma once

#include "core/crypto/hash.h"
#include "core/roles/record_request.h"

namespace caduceus::roles {

// EncodedSlot is a threshold::MatchingSlot as it is stored and hashed. Four templates take 788,000 bytes.
using EncodedSlot = Blob<1, 800'000>;
[[nodiscard]] inline Bytes32 hash_of_slot(const EncodedSlot& slot) { return hash({slot.value}); }

// A patient's: the hospital is to keep this slot, and to write to this card when it is used. Without the slot's bytes a
// hospital that lacks them refuses as keyslot_unknown. Answered by Done.
struct KeepSlot {
  Card card;
  Bytes32 hash{};  // H(slot)
  std::optional<EncodedSlot> slot;
  static auto fields(auto& self) { return std::tie(self.card, self.hash, self.slot); }
};
// The patient's, or a doctor's with his licence. Answered by HolderAnswer, which is the slot.
struct AskSlot {
  Identity patient;
  Bytes32 hash{};
  std::optional<SignedLicence> licence;
  static auto fields(auto& self) { return std::tie(self.patient, self.hash, self.licence); }
};
// A patient's, as AskAccesses, to a hospital that she has not visited. Answered by Accesses.
struct AskOpenings {
  std::uint64_t after = 0;
  static auto fields(auto& self) { return std::tie(self.after); }
};

// SlotRequest is encoded as the VaultRequest of the same content. A wallet needs no other.
using SlotRequest = std::variant<KeepSlot, AskSlot, AskOpenings>;
[[nodiscard]] inline AskVaultHolder about_slot(const SlotRequest& request) { return {{encode(request)}}; }

}  // namespace caduceus::roles
