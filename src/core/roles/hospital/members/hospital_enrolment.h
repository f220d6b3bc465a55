// Holds a hospital's rules of an enrolment by k hospitals (docs/protocol.md §12): whom it may invite, what its token is
// good for, and to whom it issues parts of keys.
#pragma once

#include "core/roles/hospital/state/endings.h"
#include "core/roles/messages/members.h"
#include "core/roles/people/newcomer.h"
#include "core/roles/storage/tables.h"
#include "core/sup/state/state.h"

namespace caduceus::roles {

struct KeptToken {
  Identity newcomer;
  Identity account;  // a patient's on MED, and else this hospital
  Time expires;

  static auto fields(auto& self, auto visit) { return visit(self.newcomer, self.account, self.expires); }
};
// Has the tokens that the hospital gave out, by their names.
inline constexpr Table<Bytes32, KeptToken> kept_tokens{hospital_table::kept_tokens};

constexpr std::uint64_t token_life = 7 * std::uint64_t{86'400'000};
// A token is kept for this long after it has expired: who was admitted in time may still go on by it.
constexpr std::uint64_t token_afterlife = 90 * std::uint64_t{86'400'000};

// Checks that SUP would take this hospital's admission of the newcomer. Errors: Reject::custody_none; token_identity for
// an account on MED, or a patient or hospital of a later version; identity_enrolled; account_hospital for another
// hospital's doctor; account_issued if a doctor's version is not his next one.
[[nodiscard]] Checked<void> check_invitable(const sup::SupState& state, const Identity& self, const Identity& newcomer);

// Keeps a token, and forgets a few that are of no use any more. Returns when it expires.
Time keep_token(WriteSet& step, const KeepToken& order, const Identity& account, Time now);
// Errors: Reject::token_unknown, token_identity, invitation_cancelled.
[[nodiscard]] Checked<KeptToken> token_for(const WriteSet& step, const Bytes32& name, const Identity& newcomer);

// Says whether the front's word for the admission is committed, and the holders may be asked. Errors: Reject::token_used,
// if the front has admitted somebody else, or the account is open; admission_taken; admission_waits.
[[nodiscard]] Checked<bool> is_admitted_by(const sup::SupState& state, const Identity& front, const threshold::Admission& admission);

// Checks all that a holder can without deriving a patient's account. Errors: Reject::admission_unknown and admission_waits,
// which a later block may end; admission_taken for another seal, or an open account; caller_other if the front has not
// admitted; account_hospital; token_identity.
[[nodiscard]] Checked<void> check_issuable(const sup::SupState& state, const Identity& front, const threshold::Admission& admission);

inline constexpr Table<Identity, InvitationCancelled> cancelled_invitations{hospital_table::cancelled_invitations};  // not of patients

// Says whether a token or licence that was issued at this time belongs to a cancelled invitation.
[[nodiscard]] bool was_cancelled_since(const WriteSet& step, const Identity& newcomer, Time issued);
// Says whether a doctor's newest invitation is cancelled. The enrolment authority does not know that, and may give keys.
[[nodiscard]] bool is_uninvited(const WriteSet& step, const Identity& doctor);

}  // namespace caduceus::roles
