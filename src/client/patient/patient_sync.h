// What a patient's wallet does with her hospitals: visits, mail, and what she asked for and did not get yet.
#pragma once

#include "client/consortium/member_backup.h"
#include "client/network/joining.h"
#include "client/operation/operation.h"
#include "client/operation/report.h"
#include "client/operation/start_output.h"
#include "client/patient/wallet.h"
#include "core/roles/patient/patient_accesses.h"

namespace caduceus {

// Takes a patient from an invitation to a wallet that her hospital knows.
// Enrols her, opens her account, makes her card with the hospital that invites as the keeper of her mail, and visits it.
// Wherever it stops, the same call goes on. Errors: as join(), Wallet::open() and visit_hospital().
[[nodiscard]] Result<Reported<StartOutput>> start_patient(const StartInvitation& invitation, const std::filesystem::path& folder,
                                                          SecretBytes passphrase, const Speaker& speaker);

struct Visited {
  bool is_first = false;  // keys were agreed on just now
  BackupNews backup;      // of these keys, which must not be lost
};
// Begins a first visit, or goes on with it, or makes sure that the hospital has it and her newest card. After a first
// visit the backup is written again. Errors: a hospital that does not answer, or refuses.
[[nodiscard]] Result<Visited> visit_hospital(Wallet& wallet, const Identity& hospital);

// Sends the letters in the outbox to their readers' relays. A letter that its reader cannot collect yet is a
// trouble. Then the other devices learn of what has changed.
void send_letters(Wallet& wallet, std::vector<std::string>& troubles);
// Sends a revocation to its hospital, which has it on disk when this returns.
[[nodiscard]] Result<void> send_revocation(Wallet& wallet, const roles::patient::PolicyId& id, const roles::RevokeGrant& revocation);
// Sends a dispute's words to the hospital that backed the disputed request.
[[nodiscard]] Result<void> send_dispute_words(Wallet& wallet, const TransactionHash& htxu, const roles::patient::HeldDispute& dispute);

struct Synced {
  std::size_t letters = 0;  // read
  std::size_t refused = 0;  // read and dropped
  std::size_t records = 0;  // new ones
  std::size_t agreements = 0;  // letters that agreed on keys with a doctor
  std::size_t accesses = 0;  // entries on who read her records
  std::size_t same_openings = 0;  // further entries on these, by the other holders of a quorum
  std::size_t reports = 0;  // doctors' own words that they have read
  std::size_t replies = 0;  // hospitals' answers to her disputes
  std::size_t checked_grants = 0;  // whose hospitals have said what they now cover
  std::size_t link_changes = 0;
  std::size_t derived_again = 0;  // older records
  std::size_t questions = 0;  // open ones, in all
  bool has_more_mail = false;  // a round with a bound on pages has left some
  bool lacks_mail = false;  // the mailbox host is unavailable, or has lost messages
  bool is_first_page = false;  // a new device has stopped after it, to show it
  std::vector<std::string> troubles;  // what is to be tried again
};
// Reads letters in one commit, and counts what they brought. A refused one is dropped, with its reason. Errors: some are to
// be read again.
[[nodiscard]] Result<void> take_letters(Wallet& wallet, std::span<const roles::NumberedEnvelope> envelopes, Synced& synced);

struct SyncOptions {
  bool asks_all = false;  // every hospital is asked for what the mail lacked, whether its turn has come or not
  std::optional<std::uint64_t> pages{};  // of records from each hospital; a new device stops after its first
};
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
  std::vector<std::string> troubles;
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
    return command.add_flag("--offline", is_offline, "Use only local data, without contacting the network");
  }
};
// Ends a list: as of when it is, and what troubled the sync. Returns the output's `as_of`.
std::optional<Time> say_freshness(const Wallet& wallet, const Freshness& freshness, Report& report);

// Follows a patient's records and mail when a hospital of hers has gone (docs/protocol.md §14, "A hospital closes").
// Looks whether the consortium has changed. For each hospital of hers that has gone she visits its successor, and another
// hospital keeps her mail and her keyslot. REQUIRES: her mail is read after this, not before. Errors: her tables cannot be
// written. What a hospital does not answer is a trouble, and is done the next time.
[[nodiscard]] Result<void> follow_departures(Wallet& wallet, std::vector<std::string>& troubles);

// Tells the hospital that backed a disputed emergency request which records it was for (docs/protocol.md §7).
// Sends places and titles of the records, as the wallet has them, so that whoever answers knows what the dispute is
// about. For an unlock, these are the records of its whole emergency. REQUIRES: the hospital has the dispute's words.
// Errors: nobody answers. The dispute stands without them.
[[nodiscard]] Result<void> send_disputed_records(Wallet& wallet, const roles::patient::HeldDispute& dispute);

}  // namespace caduceus
