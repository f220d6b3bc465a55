// Retires a patient's old identity, which the code calls a name, once the patient has new keys. It also makes the notices by which a
// hospital tells the others of that, and takes theirs (docs/protocol.md §4, "Retirement").
#pragma once

#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {

// Says how far each member's moves have been read, the hospital's own included.
inline constexpr Table<Identity, std::uint64_t> heard_name_moves{hospital_table::heard_name_moves};
// Has the cards that named this hospital as the mailbox host, of patients whose newest card does not.
inline constexpr Table<Identity, Card> home_cards{hospital_table::home_cards};

// Returns the hospital that SUP names as having admitted an account, if it is still a member.
using AdmitterOf = std::function<std::optional<Identity>(const Identity& account)>;

[[nodiscard]] RetirementNotices notices_after(const WriteSet& step, const Identity& self, std::uint64_t after,
                                              const AdmitterOf& admitter_of);

struct CheckedNotice {
  RetirementNotice notice{};  // with a card only if that is genuine, and of the admitted name
  Identity admitted_account{};
  Identity successor_account{};
};
// Withdraws the retirement that a return notice names, if the sender or a hospital that it has succeeded announced it.
void take_return(WriteSet& step, const Identity& sender, const NameMove& move, const MayRecover& may_recover);
// Returns whether the notice retires a name anew. Ignores what the sender has no right to say. REQUIRES: the sender is a member.
bool take_retirement(WriteSet& step, const Identity& sender, const CheckedNotice& checked, const AdmitterOf& admitter_of, Time now);

// Says whether this hospital takes over what `signer` states about a patient's representative. That holds for its own statements, and
// for those of a hospital that may retire one of the names in the patient's file.
[[nodiscard]] bool may_state_representation(const WriteSet& step, const Identity& self, const Identity& signer, const Identity& patient,
                                            const AdmitterOf& admitter_of);

// Returns whether that is news. It does not repeat what the front desk has overruled.
bool retire_name(WriteSet& step, const Identity& patient, Retirement retirement);

// Records a move, whoever ordered it. Equal names say that the front desk has let the same keys in again.
void record_move(WriteSet& step, NameMove move, Time now);

}  // namespace caduceus::roles
