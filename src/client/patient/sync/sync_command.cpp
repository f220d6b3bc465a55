// Implements `patient sync`: one whole round, with the upkeep of the emergency index and a report of what has changed.
#include "client/patient/consent/consent_upkeep.h"
#include "client/patient/emergency/doctor_bars.h"
#include "client/patient/emergency/emergency_choices.h"
#include "client/patient/emergency/emergency_index.h"
#include "client/patient/emergency/emergency_setup.h"
#include "client/patient/records/earlier_keys.h"
#include "client/patient/records/error_reports.h"
#include "client/patient/records/record_history.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/restore/recovery.h"
#include "client/patient/session/devices.h"
#include "client/patient/session/leaving.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/wallet.h"
#include "client/patient/session/wallet_names.h"
#include "client/patient/sync/patient_sync.h"
#include "client/words/messages.h"
#include "core/roles/patient/account/patient_recovery.h"
#include "core/roles/patient/emergency/patient_matching.h"
#include "core/roles/patient/patient_devices.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/replication.h"
#include "core/roles/patient/session/own_standings.h"

namespace caduceus {
namespace {

using namespace roles;
namespace pat = roles::patient;

// The keyslot travels in the recovery backup, with the state of its index. An empty backup says that its code was cancelled.
Result<void> fetch_newer_backup(Wallet& wallet) {
  constexpr std::uint64_t pause = 30'000;  // ms
  const bool is_behind = pat::lacks_keyslot_of_other_device(wallet.step()) || pat::lacks_newest_code(wallet.step());
  if (!is_behind || distance(wallet.backup_fetched, wall_clock()) < pause) return {};
  wallet.backup_fetched = wall_clock();
  return catch_up(wallet);
}

// Sees where her records stand on MED, and puts them into her index, if she has one.
void look_after_records(Wallet& wallet, std::vector<Message>& troubles) {
  if (const auto fetched = fetch_newer_backup(wallet); !fetched) troubles.push_back(fetched.error());
  const bool has_index = pat::vault_of(wallet.step()) && !pat::is_account_closed(wallet.step());
  const auto update = [&] { return bring_index_up_to_date(wallet, std::chrono::seconds(0)); };
  const auto done = has_index ? follow_other_devices(wallet).and_then(update) : look_at_records(wallet);
  if (!done)
    troubles.push_back(Message(has_index ? "your emergency index is not up to date yet: {0}"_t
                                         : "the status of your records on the chain could not be looked up: {0}"_t,
                               {done.error()}));
  for (const Failure& lie : wallet.med().lies()) troubles.push_back(lie);
}

struct PatientSyncOutput {
  std::size_t letters = 0, refused = 0, records = 0, accesses = 0, replies = 0, questions = 0;
  Flattened<WalletStanding> standing{};
  Omittable<Flattened<EmergencySetupOutput>> setup{};
  bool enrol_again = false;
  std::string directory{};  // changes when a name does
  std::uint64_t replica = 0;  // changes when any device changes what they share
  std::size_t checked_grants = 0, derived_again = 0, link_changes = 0;
  std::size_t records_waiting = 0;
  bool loading = false;  // the next round will bring more
  Omittable<std::uint64_t> rows_read{}, commits{};
  Omittable<EarlierKeysOutput> earlier_keys{};
  std::vector<OwnStanding> standings{};
  std::vector<PatientBarRow> bars{};
  CADUCEUS_KEYS(PatientSyncOutput, letters, refused, records, accesses, replies, questions, standing, setup, enrol_again, directory,
                replica, checked_grants, derived_again, link_changes, records_waiting, loading, rows_read, commits, earlier_keys, standings,
                bars);
};

// Counts what changes without a letter: a page asks again when a round has another report than the one before.
WalletStanding count_standing(const WriteSet& step) {
  WalletStanding output;
  const auto records = pat::records_of(step);
  const auto anchored = std::ranges::count_if(records, [](const pat::HeldRecord& one) { return one.on_med && one.on_med->is_final; });
  for (const Identity& hospital : pat::visited(step)) {
    for (const Exclusion& one : pat::exclusions_to_tell(step, hospital))
      ++(pat::is_about_emergencies(step, one) ? output.unconfirmed_exclusions : output.unconfirmed_sharing);
  }
  for (const pat::GrantView& one : pat::open_grants(step, wall_clock())) {
    if (awaits_delivery(step, one)) ++output.unconfirmed_sharing;
  }
  output.anchored = static_cast<std::size_t>(anchored);
  output.not_in_index = pat::count_outside_index(step);
  output.stranded_records = pat::count_stranded(step);
  output.unsent = pat::letters_to_send(step).size() + count_unsent_reports(step);
  output.being_revoked = unconfirmed_revocations(step).size();
  return output;
}

struct PatientSyncInput {
  std::string device;
  std::optional<std::uint64_t> pages;
  bool has_statistics = false;

  void declare(const Command& command) {
    command.add_option("--device", device, "This device's name in the list of your devices"_t);
    command.add_flag("--stats", has_statistics, "With --json, also count the rows that the round reads, and its commits"_t);
    command.add_option("--batches", pages, "Load at most this many batches of records from each hospital, the most important first"_t)
        .positive();
  }
};

Result<Reported<PatientSyncOutput>> run_sync(Wallet& wallet, const PatientSyncInput& input) {
  const RecordsClient::Sparing sparing(wallet.hospitals());
  const TableFolder::Work before = wallet.work();
  TRY_VOID(note_device(wallet, input.device));
  TRY(Synced synced, sync(wallet, {std::exchange(wallet.is_first_round, false), input.pages}));
  wallet.is_first_round = synced.is_first_page;
  const pat::LoadingState loading = pat::loading_state(wallet.step());
  wallet.is_round_short = input.pages.has_value();
  if (!synced.is_first_page) look_after_records(wallet, synced.troubles);
  wallet.is_round_short = false;
  Reported<PatientSyncOutput> report({synced.letters, synced.refused, synced.records, synced.accesses, synced.replies, synced.questions});
  report.say(wallet.say("messages read"_t), synced.letters)
      .say(wallet.say("messages rejected"_t), synced.refused)
      .say(wallet.say("new records"_t), synced.records)
      .say(wallet.say("new entries on who read your records"_t), synced.accesses)
      .say(wallet.say("answers from hospitals"_t), synced.replies)
      .say(wallet.say("requests waiting for you"_t), synced.questions);
  report.output.checked_grants = synced.checked_grants;
  report.output.link_changes = synced.link_changes;
  report.output.derived_again = synced.derived_again;
  report.output.records_waiting = loading.waiting;
  report.output.loading = loading.is_loading || synced.is_first_page || synced.has_more_mail;
  if (loading.waiting > 0) report.say(wallet.say(loading_notice(wallet.step())));
  if (wallet.has_changed(wallet.last_round.standing_at)) wallet.last_round.standing = count_standing(wallet.step());
  report.output.standing = wallet.last_round.standing;
  report.output.replica = pat::replica_cursor_of(wallet.step()).number;
  if (pat::vault_of(wallet.step())) report.output.setup.emplace(say_emergency_setup(wallet, report));
  report.output.earlier_keys = say_earlier_keys(wallet, report);
  report.output.standings = say_standings(wallet, report);
  report.output.bars = current_bar_rows(wallet);
  for (const PatientBarRow& bar : report.output.bars) {
    if (!bar.unconfirmed.empty()) say_bar(wallet, bar, report);
  }
  report.output.enrol_again = say_enrol_again(wallet, report);
  report.output.directory = held_names(wallet.step()).version();
  if (input.has_statistics) {
    report.output.rows_read = wallet.work().rows_read - before.rows_read;
    report.output.commits = wallet.work().commits - before.commits;
  }
  report.troubles = std::move(synced.troubles);
  return report;
}

}  // namespace

Result<Report> sync_round(Wallet& wallet) { return untyped(wallet.language(), run_sync(wallet, {})); }

void add_sync(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::writes, "sync", "Receive and send pending messages"_t, "patient sync --dir pat-a --json", run_sync));
}

}  // namespace caduceus
