// Defines how patients and doctors get at a patient's vault: what they ask the holders in order to keep and to open a
// keyslot of version 3 or 4 (docs/protocol.md §13, "Over the records port"), and which entries of the index its key leads to.
// The messages travel inside AskVaultHolder.
#pragma once

#include "core/crypto/hash.h"
#include "core/crypto/vault.h"
#include "core/med/signing.h"
#include "core/roles/lookup.h"
#include "core/roles/record_request.h"
#include "core/threshold/comparison.h"
#include "core/threshold/lock_slot.h"

namespace caduceus::roles {

using EntryId = ByteArray<16>;

// Says where a patient's entries stand in the EMR index (docs/protocol.md §5): who has VK finds all of them, who has
// not sees random ids.
// Of her n-th entry, from 0: the first 16 bytes of Hsk(VK, n), label "entry-id".
[[nodiscard]] EntryId entry_id(const VaultKey& vault, std::uint32_t n);

// EncodedSlot is a threshold::MatchingSlot or LockSlot as it is stored and hashed. Four templates take 788,000 bytes.
constexpr std::size_t most_slot_bytes = 800'000;
using EncodedSlot = Blob<1, most_slot_bytes>;
[[nodiscard]] inline Bytes32 hash_of_slot(const EncodedSlot& slot) { return hash({slot.value}); }

// A patient's: the hospital is to keep this slot, and to write to this card when it is used. Without the slot's bytes a
// hospital that lacks them refuses as keyslot_unknown. Answered by Done.
struct KeepSlot {
  Card card;
  Bytes32 hash{};  // H(slot)
  std::optional<EncodedSlot> slot;
  static auto fields(auto& self, auto visit) { return visit(self.card, self.hash, self.slot); }
};
// The patient's, or a doctor's with his licence. Answered by HolderAnswer, which is the slot.
struct AskSlot {
  Identity patient;
  Bytes32 hash{};
  std::optional<SignedLicence> licence;
  static auto fields(auto& self, auto visit) { return visit(self.patient, self.hash, self.licence); }
};
// A patient's, as AskAccesses, to a hospital that she has not visited. Answered by Accesses.
struct AskOpenings {
  std::uint64_t after = 0;
  static auto fields(auto& self, auto visit) { return visit(self.after); }
};

// SlotRequest is encoded as the VaultRequest of the same content.
using SlotRequest = std::variant<KeepSlot, AskSlot, AskOpenings>;
[[nodiscard]] inline AskVaultHolder about_slot(const SlotRequest& request) { return {{encode(request)}}; }

// Gives the slot that MED names to a holder that lacks it. Answered by Done.
struct BringSlot {
  EmergencyRequest request;  // of kind "open", to this holder
  EncodedSlot slot;
  static auto fields(auto& self, auto visit) { return visit(self.request, self.slot); }
};
// Asks for the first round. Answered by HolderAnswer, which is a threshold::Blinding.
struct BeginComparison {
  EmergencyRequest request;  // of kind "open", to this holder; its nonce is opening_nonce()
  std::uint64_t round = 0;   // of the sharing that the doctor knows
  threshold::OpeningRequest opening;
  static auto fields(auto& self, auto visit) { return visit(self.request, self.round, self.opening); }
};
// Carries the quorum's blindings in their order, as many as fit into one message. Answered by Done until the holder has
// k of them, and then by HolderAnswer, which is a threshold::OpeningPart.
struct FinishComparison {
  static constexpr std::size_t most_blindings = 8;

  TransactionHash htxu{};
  List<threshold::Blinding, most_blindings, 1> blindings;
  static auto fields(auto& self, auto visit) { return visit(self.htxu, self.blindings); }
};

// A patient's, to every member. Answered by Done.
struct SetChoices {
  static constexpr std::string_view purpose = "emergency-choices";

  Card card;
  EmergencyChoices choices;
  Signature signature;  // the patient's, of the choices
  static auto fields(auto& self, auto visit) { return visit(self.card, self.choices, self.signature); }
};
// Asks who has chosen a handle. Answered by HolderAnswer, which has the Candidates.
struct LookUp {
  EmergencyRequest request;  // of kind "open", about sought_by() the handle
  static auto fields(auto& self, auto visit) { return visit(self.request); }
};
// A patient's: the hospital is to submit these calls to MED until they are final. The last one names a slot that the
// hospital has. Answered by Done.
struct KeepCalls {
  static constexpr std::size_t most = 64;

  List<med::SignedCall, most, 1> calls;
  static auto fields(auto& self, auto visit) { return visit(self.calls); }
};

using VaultRequest =
    std::variant<KeepSlot, AskSlot, AskOpenings, BringSlot, BeginComparison, FinishComparison, SetChoices, LookUp, KeepCalls>;
[[nodiscard]] inline AskVaultHolder about_vault(const VaultRequest& request) { return {{encode(request)}}; }

// Returns the locks of a slot of either version, without verifying them. Errors: as decode().
[[nodiscard]] Checked<threshold::Locks> locks_of(const EncodedSlot& slot);
// Verifies one lock of a slot as that of the patient whose account on SUP has this hash of their key.
// Errors: Reject::patient_unknown; as decode(), threshold::verify_capsule() and load_lock().
[[nodiscard]] Checked<threshold::LoadedSlot> load_slot_of(const G1& ppub, const Identity& patient, const Bytes32& key_hash,
                                                          const EncodedSlot& slot, const threshold::LockName& lock,
                                                          const threshold::Spread& spread = threshold::in_turn);
// Verifies a whole slot in the same way, and returns the holders' key that it is under.
[[nodiscard]] Checked<G1> verify_slot_of(const G1& ppub, const Identity& patient, const Bytes32& key_hash, const EncodedSlot& slot);
// Decodes one lock. REQUIRES: verify_slot_of() has accepted the slot. Errors: as threshold::check_has().
[[nodiscard]] Checked<threshold::LoadedSlot> reload_slot_of(const Identity& patient, const EncodedSlot& slot,
                                                            const threshold::LockName& lock);

}  // namespace caduceus::roles
