// caduceus patient status: what the wallet has, what waits for her, and what she should do now.

#include "client/directory/directory_operation.h"
#include "client/network/custody_reader.h"
#include "client/patient/emergency/emergency_setup.h"
#include "client/patient/records/earlier_keys.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/restore/recovery.h"
#include "client/patient/session/leaving.h"
#include "client/patient/session/own_entry.h"
#include "client/patient/session/unwitnessed_choices.h"
#include "client/patient/session/wallet_backup.h"
#include "client/patient/session/wallet_names.h"
#include "client/patient/sharing/patient_grants.h"
#include "client/patient/sync/patient_sync.h"
#include "core/roles/patient/audit/grant_audit.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/emergency/patient_matching.h"
#include "core/roles/patient/records/record_queue.h"
#include "host/runtime/system.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

std::string age_in_words(Language language, Time then, Time now) {
  const std::uint64_t minutes = (now.value() - std::min(now.value(), then.value())) / 60'000;
  if (minutes / 60 < 2) return say(language, "{0} min ago"_t, {std::to_string(minutes)});
  if (minutes / 60 / 24 < 2) return say(language, "{0} h ago"_t, {std::to_string(minutes / 60)});
  return say(language, "{0} days ago"_t, {std::to_string(minutes / 60 / 24)});
}

// What must not be lost, and how much of it the last backup has.
struct BackupStanding {
  std::optional<BackupNote> last;
  std::vector<std::string> without;  // hospitals and doctors with whom keys were agreed later

  [[nodiscard]] std::string missing() const {
    std::string all;
    for (const std::string& one : without) all += (all.empty() ? "" : ", ") + one;
    return all;
  }
};
BackupStanding backup_standing(const Wallet& wallet) {
  BackupStanding standing{last_backup(wallet.folder()), {}};
  for (const PinnedAgreement& one : pinned_agreements(wallet.step())) {
    if (!standing.last || !standing.last->has(one.hash)) standing.without.push_back(short_name(one.with));
  }
  return standing;
}

std::string in_words(const Wallet& wallet, const BackupStanding& backup, bool is_recoverable) {
  const std::string when =
      backup.last
          ? wallet.say("{0}, in {1}"_t, {age_in_words(wallet.language(), backup.last->made, wall_clock()), backup.last->place().string()})
          : wallet.say("none is known"_t);
  return backup.without.empty() || is_recoverable
             ? when
             : when + "; " +
                   wallet.say("it lacks the keys for {0}: run caduceus patient backup --dir {1} --out FILE"_t,
                              {backup.missing(), wallet.folder().string()});
}

std::string index_in_words(const Wallet& wallet, bool has_biometrics, std::size_t missing) {
  if (!has_biometrics)
    return wallet.say("none, so doctors cannot find your records in an emergency: caduceus patient emergency card --dir {0}"_t,
                      {wallet.folder().string()});
  return missing == 0
             ? wallet.say("has all your records"_t)
             : wallet.say("{0} of your records are not in it yet: caduceus patient sync puts them there"_t, {std::to_string(missing)});
}

// Says what she should do now, without the commands that do it: a page has buttons.
std::vector<std::string> warnings(const Wallet& wallet, const BackupStanding& backup, bool is_recoverable, bool has_biometrics,
                                  std::size_t missing) {
  std::vector<std::string> all;
  if (!backup.last && !is_recoverable) {
    all.push_back(
        wallet.say("You have no backup: if this computer is lost, so are your keys. Make one now, preferably on another disk."_t));
  } else if (!backup.without.empty() && !is_recoverable) {
    all.push_back(wallet.say(
        "Your backup lacks the keys for {0}: make a new one, or you will lose access to your records there if this computer is lost."_t,
        {backup.missing()}));
  }
  if (!has_biometrics) {
    all.push_back(wallet.say("Emergency access is not set up: if you are unconscious, no doctor can find your records."_t));
  } else if (const auto stalled = wallet.med().stalled_since()) {
    all.push_back(wallet.say(
        "The hospitals have confirmed no changes since {0}. Until they do, a new card or finger does not work in an emergency. Tell your hospital."_t,
        {to_text(*stalled)}));
  } else if (const auto vault = pat::vault_of(wallet.step());
             !vault->is_on_med && vault->slot.hash() == pat::setup_of(wallet.step()).slot) {
    all.push_back(wallet.say(
        pat::is_handed_over(wallet.step())
            ? "Not active yet: the hospitals complete it in a few minutes, even if you close the app."_t
            : "Your change to emergency access is not active yet, so a new card or finger does not work. Keep the app open, or sync, until this is gone."_t));
  } else if (missing > 0) {
    all.push_back(wallet.say("{0} of your records would not be found in an emergency yet: syncing adds them once they are on the chain."_t,
                             {std::to_string(missing)}));
  }
  for (std::string& notice : damage_notices(wallet.step(), wallet.language(), &wallet)) all.push_back(std::move(notice));
  for (std::string& notice : release_notices(wallet)) all.push_back(std::move(notice));
  if (pat::should_enrol_again(wallet.step()))
    all.push_back(wallet.say(
        "Please set up emergency access again: the hospitals now guard your scan together, so that none of them can guess or use it alone. Use another finger or your other eye, since the old lock could still reveal the one that you used."_t));
  return all;
}

// The numbers that JSON and people get alike.
struct WalletCounts {
  std::size_t records = 0, anchored = 0, questions = 0, grants = 0, unsent = 0;
  std::size_t records_waiting = 0;  // to be loaded
  bool urgent_waiting = false;  // allergies and medicines may be missing or out of date
  std::vector<std::string> unloaded_hospitals{};
  CADUCEUS_KEYS(WalletCounts, records, anchored, questions, grants, unsent, records_waiting, urgent_waiting, unloaded_hospitals);
};

WalletCounts count(const roles::WriteSet& step) {
  WalletCounts counts;
  for (const pat::HeldRecord& record : pat::records_of(step)) {
    ++counts.records;
    if (record.on_med && record.on_med->is_final) ++counts.anchored;
  }
  auto uses = pat::uses_of_grants(step);
  for (const pat::HeldGrant& grant : pat::grants_of(step, wall_clock())) {
    if (representation_at(step, grant.policy.hospital).has_ended(wall_clock())) continue;
    if (pat::standing_of(grant, uses[grant.policy.id], wall_clock()) == pat::GrantStanding::in_force) ++counts.grants;
  }
  counts.questions = pat::open_questions(step).size();
  counts.unsent = pat::letters_to_send(step).size();
  const pat::LoadingState loading = pat::loading_state(step);
  counts.records_waiting = loading.waiting;
  counts.urgent_waiting = loading.lacks_urgent;
  for (const Identity& hospital : pat::visited(step)) {
    if (is_unloaded(step, hospital)) counts.unloaded_hospitals.push_back(short_name(hospital));
  }
  return counts;
}

// Lists the doctors to whom she can give records unasked.
std::vector<std::string> known_doctors(const roles::WriteSet& step) {
  std::vector<std::string> all;
  step.for_each_under(pat::doctors, {}, [&](const Identity& doctor, const Responder& agreement) {
    if (agreement.is_active()) all.push_back(short_name(doctor));
  });
  return all;
}

struct PatientStatusOutput {
  std::string identity, relay;
  std::vector<std::string> hospitals, doctors;
  Flattened<WalletCounts> counts;
  std::string slot;
  bool has_biometrics = false;
  std::size_t not_in_index = 0;
  std::optional<Time> last_backup;
  std::vector<std::string> not_in_backup;
  bool has_recovery_code = false, recoverable = false;
  std::optional<Time> sealed_backup;  // when hospitals got what the recovery code opens
  std::string card_code;
  std::optional<Time> last_sync;
  std::vector<std::string> warnings;
  bool guarded_together = false;  // it takes several hospitals to open the keyslot
  Flattened<EmergencySetupOutput> setup{};
  std::string own_name{};  // as the patient typed it
  bool enrol_again = false;
  Flattened<OwnEntryOutput> entry{};
  std::optional<Time> as_of{};
  Omittable<EarlierKeysOutput> earlier_keys{};
  bool small_network = false;  // no card or finger can be set up yet
  std::vector<std::string> damage{};  // those of the warnings that name damaged records
  std::vector<OwnStanding> standings{};
  std::vector<std::string> unseen_releases{};  // new records that were held
  std::size_t stranded_records = 0;  // an emergency would seek them at a hospital that has gone
  bool unwitnessed_choices = false;  // a hospital's restore could undo the patient's choices
  bool is_outdated = false;  // the last sync was too long ago
  std::vector<std::string> returns{};  // those of the warnings that say what a removal or closure has ended, although it was undone
  std::vector<std::string> without_number{};  // linked hospitals that have no medical record number for the patient
  CADUCEUS_KEYS(PatientStatusOutput, identity, relay, hospitals, doctors, counts, slot, has_biometrics, not_in_index, last_backup,
                not_in_backup, has_recovery_code, recoverable, sealed_backup, card_code, last_sync, warnings, guarded_together, setup,
                own_name, enrol_again, entry, as_of, earlier_keys, small_network, damage, standings, unseen_releases, stranded_records,
                unwitnessed_choices, is_outdated, returns, without_number);
};

Result<Reported<PatientStatusOutput>> status(Wallet& wallet, const ListInput& input) {
  TRY(const roles::Card card, wallet.card());
  const Freshness freshness = look_first(wallet, input.is_offline);
  const roles::WriteSet step = wallet.step();
  const WalletCounts counts = count(step);
  const auto vault = pat::vault_of(step);
  const bool can_be_opened = !pat::own_locks(step).empty();
  const std::size_t missing = pat::count_outside_index(step), stranded = pat::count_stranded(step);
  const BackupStanding backup = backup_standing(wallet);
  const RecoveryStanding recovery = recovery_standing(wallet);
  std::vector<std::string> hospitals;
  for (const Identity& one : pat::visited(step)) hospitals.push_back(short_name(one));
  Reported report(PatientStatusOutput{.identity = to_string(wallet.self().identity()),
                                      .relay = short_name(card.relay),
                                      .hospitals = hospitals,
                                      .doctors = known_doctors(step),
                                      .counts = counts,
                                      .slot = vault && vault->is_on_med ? to_hex(vault->slot.hash()) : "",
                                      .has_biometrics = can_be_opened,
                                      .not_in_index = missing,
                                      .last_backup = backup.last ? std::optional(backup.last->made) : std::nullopt,
                                      .not_in_backup = backup.without,
                                      .has_recovery_code = recovery.has_code,
                                      .recoverable = recovery.has_all,
                                      .sealed_backup = recovery.left,
                                      .card_code = to_hex(encode(card)),
                                      .last_sync = freshness.as_of,
                                      .warnings = warnings(wallet, backup, recovery.has_all, can_be_opened, missing),
                                      .guarded_together = pat::has_matching_slot(step)});
  report.say(wallet.say("identity"_t), report.output.identity)
      .say(wallet.say("mailbox host"_t), report.output.relay)
      .say(wallet.say("linked hospitals"_t), hospitals)
      .say(wallet.say("records"_t), counts.records)
      .say(wallet.say("of these confirmed on the chain"_t), counts.anchored)
      .say(wallet.say("requests waiting for you"_t), counts.questions)
      .say(wallet.say("grants in force"_t), counts.grants)
      .say(wallet.say("messages waiting to be sent"_t), counts.unsent);
  const bool warns_of_stranded = can_be_opened && stranded > 0;
  // "Has all your records" would contradict that warning.
  if (missing > 0 || !warns_of_stranded) report.say(wallet.say("emergency index"_t), index_in_words(wallet, can_be_opened, missing));
  report.say(wallet.say("last backup"_t), in_words(wallet, backup, recovery.has_all))
      .say(wallet.say("recovery backup"_t), in_words(wallet, recovery));
  report.output.stranded_records = stranded;
  if (warns_of_stranded) {
    report.output.warnings.push_back(wallet.say(
        "An emergency may miss {0} of your records, whose hospital has left the network. Keep the app open, so that it can follow them to another hospital. If this lasts, they may not have been taken over: ask your hospital, and carry a list of your allergies and medicines."_t,
        {std::to_string(stranded)}));
    report.say(report.output.warnings.back());
  }
  report.output.earlier_keys = say_earlier_keys(wallet, report);
  report.output.damage = damage_notices(step, wallet.language(), &wallet);
  for (const pat::HeldRecord& one : pat::unseen_releases(step, wall_clock()))
    report.output.unseen_releases.push_back(to_string(one.name()));
  report.output.entry = say_own_entry(wallet, report);
  if (const auto typed = step.get(pat::own_names, Byte{0})) report.output.own_name = typed->value;
  report.output.setup = say_emergency_setup(wallet, report);
  report.output.unwitnessed_choices = say_if_unwitnessed(wallet, report);
  report.output.small_network = is_too_small_for_custody(wallet.chains().committees());
  if (report.output.small_network)
    report.say(wallet.say(
        "Emergency cards and fingerprints do not work until at least four hospitals have joined this network. Carry a list of your allergies and medicines."_t));
  report.output.standings = say_standings(wallet, report);
  report.output.returns = say_recent_returns(wallet, report);
  report.output.warnings.insert(report.output.warnings.end(), report.output.returns.begin(), report.output.returns.end());
  report.output.without_number = say_missing_numbers(wallet, report);
  report.output.is_outdated = outdated_since(step, wall_clock()).has_value();
  report.output.enrol_again = say_enrol_again(wallet, report);
  report.output.as_of = say_freshness(wallet, freshness, report);
  return report;
}

Result<Reported<DirectoryOutput>> wallets_directory(Wallet& wallet, const DirectoryInput& input) {
  if (!input.is_offline) return members_directory(wallet, input);
  return list_directory(wallet, wallet.self().identity(), held_names(wallet.step()), wallet.chains().committees(), input);
}

}  // namespace

void add_status(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation(Effect::reads, "status", "Show the wallet's contents, pending work and the age of its backup"_t,
                            "patient status --dir pat-a --json", status));
  table.push_back(directory_operation("patient directory --dir pat-a", wallets_directory));
}

}  // namespace caduceus
