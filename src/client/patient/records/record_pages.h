// Loads a wallet's records in pages, each with one round trip and one commit (docs/protocol.md §5, "Pages").
#pragma once

#include "client/patient/session/incoming_mail.h"
#include "core/roles/patient/records/record_queue.h"

namespace caduceus {

// Goes on with a hospital's queue, or makes a new one, for at most so many pages.
[[nodiscard]] Result<void> load_pages(Wallet& wallet, const Identity& hospital, std::uint64_t pages, Synced& synced);
// Loads one page from each hospital that this device has never asked. If that brings any record, the round is to end there.
void load_first_pages(Wallet& wallet, Synced& synced);
// Loads all that waits, before a choice that depends on every record. What still waits afterwards is a trouble.
void finish_loading(Wallet& wallet, std::vector<Message>& troubles);
// Says what a partly loaded wallet lacks. Empty: nothing.
[[nodiscard]] Message loading_notice(const roles::WriteSet& step);
// Returns the time of the last sync, if that was more than five minutes ago. A device that is still on its first sync has none.
[[nodiscard]] std::optional<Time> outdated_since(const roles::WriteSet& step, Time now);
// Returns the count and the titles of the records that a hospital reports as damaged; empty if there are none.
[[nodiscard]] std::string damaged_records(const roles::WriteSet& step, const Identity& hospital, Language language);
// Names the records that hospitals cannot read. Without `names` it gives their short names.
[[nodiscard]] std::vector<std::string> damage_notices(const roles::WriteSet& step, Language language, const Session* names);
// Warns of new records that were held, without naming them.
[[nodiscard]] std::vector<std::string> release_notices(const Wallet& wallet);
// Says whether this device has tried in vain to load its first records from a hospital.
[[nodiscard]] bool is_unloaded(const roles::WriteSet& step, const Identity& hospital);

// Lets a newly linked hospital know that it need not mail every record, and keeps the standing in its answer. Otherwise the first
// sync does.
void announce_paging(Wallet& wallet, const Identity& hospital);
// Has the next sync bring all records that the wallet lacks. Errors: those of RecordsClient::reach().
[[nodiscard]] Result<void> ask_for_records_again(Wallet& wallet, const Identity& hospital);

}  // namespace caduceus
