// Defines what a doctor asks the holders in order to open a keyslot of version 3 (docs/protocol.md §13, "Over the
// records port"). These messages travel inside AskVaultHolder.
#pragma once

#include "core/roles/vault_request.h"
#include "core/threshold/vault_holder.h"

namespace caduceus::roles {

// Gives the slot that MED names to a holder that lacks it. Answered by Done.
struct BringSlot {
  EmergencyRequest request;  // of kind "open", to this holder
  EncodedSlot slot;
  static auto fields(auto& self) { return std::tie(self.request, self.slot); }
};
// Asks for the first round. Answered by HolderAnswer, which is a threshold::Blinding.
struct BeginComparison {
  EmergencyRequest request;  // of kind "open", to this holder; its nonce is the guess's id
  std::uint64_t round = 0;   // of the sharing that the doctor knows
  threshold::OpeningRequest opening;
  static auto fields(auto& self) { return std::tie(self.request, self.round, self.opening); }
};
// Carries the quorum's blindings in their order, as many as fit into one message. Answered by Done until the holder has
// k of them, and then by HolderAnswer, which is a threshold::OpeningPart.
struct FinishComparison {
  static constexpr std::size_t most_blindings = 8;

  TransactionHash htxu{};
  List<threshold::Blinding, most_blindings, 1> blindings;
  static auto fields(auto& self) { return std::tie(self.htxu, self.blindings); }
};

using VaultRequest = std::variant<KeepSlot, AskSlot, AskOpenings, BringSlot, BeginComparison, FinishComparison>;
[[nodiscard]] inline AskVaultHolder about_vault(const VaultRequest& request) { return {{encode(request)}}; }

// Verifies a slot as that of the patient whose account on SUP has this hash of her key.
// Errors: Reject::patient_unknown; as decode() and threshold::load_slot().
[[nodiscard]] Checked<threshold::LoadedSlot> load_slot_of(const G1& ppub, const Identity& patient, const Bytes32& key_hash,
                                                          const EncodedSlot& slot, const threshold::Spread& spread = threshold::in_turn);

}  // namespace caduceus::roles
