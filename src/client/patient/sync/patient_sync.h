// What a patient's wallet does with her hospitals: visits, mail, and what she asked for and did not get yet.
#pragma once

#include "client/network/joining.h"
#include "client/operation/report.h"
#include "client/patient/session/incoming_mail.h"
#include "client/patient/session/wallet.h"
#include "core/roles/patient/audit/patient_accesses.h"

namespace caduceus {

// Sends the letters in the outbox to their readers' relays. A letter that its reader cannot collect yet is a
// trouble. Then the other devices learn of what has changed.
void send_letters(Wallet& wallet, std::vector<Message>& troubles);
// Returns the grants whose revocation no hospital has confirmed yet.
[[nodiscard]] std::vector<roles::patient::HeldGrant> unconfirmed_revocations(const roles::WriteSet& step);
// Sends a revocation to its hospital, which has it on disk when this returns.
[[nodiscard]] Result<void> send_revocation(Wallet& wallet, const roles::patient::PolicyId& id, const roles::RevokeGrant& revocation);
// Submits a dispute to SUP, which may have it already, and then bars its doctor in the wallet. tell_bars() has to follow.
[[nodiscard]] Result<sup::Committed> commit_dispute(Wallet& wallet, const roles::patient::HeldDispute& dispute);
// Sends a dispute's words to the hospital that backed the disputed request.
[[nodiscard]] Result<void> send_dispute_words(Wallet& wallet, const TransactionHash& htxu, const roles::patient::HeldDispute& dispute);

// Fetches and sends all that waits. Errors: the mailbox host refuses, or neither it nor a fallback answers.
[[nodiscard]] Result<Synced> sync(Wallet& wallet, const SyncOptions& options = {});
// Does a whole round, as caduceus patient sync: sync(), and then her emergency index is brought up to date, as far as
// the chain lets it without waiting. "letters" of the report counts what was read: with 0 and no troubles, there is no
// news. Errors: as sync().
[[nodiscard]] Result<Report> sync_round(Wallet& wallet);

// Asks her to enrol her biometrics again, if her keyslot is older than the hospitals' shares. Returns whether it is.
[[nodiscard]] bool say_enrol_again(const Wallet& wallet, Report& report);

// How current a list is.
struct Freshness {
  std::optional<Time> as_of;  // when her mail was last read; nothing: never
  std::vector<Message> troubles;
};
// Does one sync before a list is shown, or none if she looks offline. A hospital that does not answer is a trouble, not
// a failure.
[[nodiscard]] Freshness look_first(Wallet& wallet, bool is_offline);

// The input of an operation that shows a list. With is_offline the operation reads tables and files alone: it may run
// on another thread while one that waits for the network has the same wallet.
struct ListInput {
  bool is_offline = false;

  // Returns the option, for others that contradict it.
  Option declare(const Command& command) {
    return command.add_flag("--offline", is_offline, "Use only local data, without contacting the network"_t);
  }
};
// Ends a list: as of when it is, and what troubled the sync. Returns the output's `as_of`.
std::optional<Time> say_freshness(const Wallet& wallet, const Freshness& freshness, Report& report);

// Tells the hospital that backed a disputed emergency request which records it was for (docs/protocol.md §7).
// Sends places and titles of the records, as the wallet has them, so that whoever answers knows what the dispute is
// about. For an unlock, these are the records of its whole emergency. REQUIRES: the hospital has the dispute's words.
// Errors: nobody answers. The dispute stands without them.
[[nodiscard]] Result<void> send_disputed_records(Wallet& wallet, const roles::patient::HeldDispute& dispute);

}  // namespace caduceus
