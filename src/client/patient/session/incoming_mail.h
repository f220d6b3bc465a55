// Reads the messages that a mailbox or a hospital has sent, and counts what a round of sync has brought.
#pragma once

#include "client/patient/session/wallet.h"

namespace caduceus {

struct Synced {
  std::size_t letters = 0;  // read
  std::size_t refused = 0;  // read and dropped
  std::size_t records = 0;  // new ones
  std::size_t agreements = 0;  // letters that agreed on keys with a doctor
  std::size_t accesses = 0;  // entries on who read the patient's records
  std::size_t same_openings = 0;  // further entries on these, by the other holders of a quorum
  std::size_t reports = 0;  // doctors' own words that they have read
  std::size_t replies = 0;  // hospitals' answers to the patient's disputes
  std::size_t checked_grants = 0;  // whose hospitals have said what they now cover
  std::size_t link_changes = 0;
  std::size_t derived_again = 0;  // older records
  std::size_t questions = 0;  // open ones, in all
  bool has_more_mail = false;  // a round with a bound on pages has left some
  bool lacks_mail = false;  // the mailbox host is unavailable, or has lost messages
  bool has_new_export = false;  // a hospital has stored one, perhaps after the app was closed
  bool is_first_page = false;  // a new device has stopped after it, to show it
  std::vector<Message> troubles;  // what is to be tried again
};
// Reads letters in one commit, and counts what they brought. A refused one is dropped, with its reason. Errors: some are to
// be read again.
[[nodiscard]] Result<void> take_letters(Wallet& wallet, std::span<const roles::NumberedEnvelope> envelopes, Synced& synced);

struct SyncOptions {
  bool asks_all = false;  // every hospital is asked for what the mail lacked, whether its turn has come or not
  std::optional<std::uint64_t> pages{};  // of records from each hospital; a new device stops after its first
};

}  // namespace caduceus
