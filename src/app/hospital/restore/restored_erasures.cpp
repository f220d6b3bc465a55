#include "app/hospital/restore/restored_erasures.h"

#include <nlohmann/json.hpp>

#include "app/hospital/backup/portal_backup.h"
#include "client/hospital/session/hospital_folder.h"
#include "client/hospital/session/record_search.h"
#include "client/network/sup_client.h"
#include "client/operation/command.h"
#include "core/clinical/text/dates.h"
#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/restore/repeated_erasures.h"
#include "host/hospital/lifecycle/migrations.h"
#include "host/hospital/restore/mirrored_files.h"
#include "host/hospital/state/journalled_store.h"
#include "host/runtime/epoch_files.h"
#include "host/runtime/system.h"
#include "host/store/rocks_store.h"

namespace caduceus {
namespace {

// Takes the rest of the journal into the step. Returns the time of the block that shows its end.
Result<Time> read_journal_elsewhere(const MemberOptions& options, const MemberSecrets& member, roles::WriteSet& step) {
  constexpr std::uint64_t at_once = 16;
  const HospitalFolder folder(options.directory);
  const Identity& self = member.known.identity;
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const CommitteeChain committees, load_epochs(folder.path(), genesis.committees()));
  TRY(const Network network, folder.network(genesis));
  std::vector<std::string> nodes = network.of(committees, self).sup_nodes();
  std::erase_if(nodes, [&](const std::string& one) { return one.starts_with(self.name.value + "="); });
  if (nodes.empty()) return failure("the network has no other hospital"_t);
  TRY(SupClient client, SupClient::make(genesis, member.credentials(), nodes));
  const roles::EndingsJournal journal(genesis.authority.parameters.signing, member.keys.signing, member.table_key());
  for (;;) {
    const std::uint64_t first = roles::position_in_journal(step).read;
    std::vector<sup::AskProof> questions;
    questions.reserve(at_once);
    for (std::uint64_t i = 0; i < at_once; ++i) questions.push_back({sup::SnapshotTrie::state, {sup::StateKey::ending(self, first + i)}});
    TRY(const std::vector<Proven> entries, client.prove(questions, Height(0)));
    for (const Proven& one : entries) {
      if (!one.value) return one.time;
      journal.take(step, decode<sup::EncryptedEnding>(*one.value).value_or(sup::EncryptedEnding{}), wall_clock());
    }
  }
}

void add_cancelled_erasures(const MemberOptions& options, roles::WriteSet& trial, Report& report) {
  nlohmann::json list = nlohmann::json::array();
  std::vector<std::vector<std::string>> rows;
  roles::ListCancelledErasures request;
  for (bool is_all = false; !is_all; is_all = request.cursor.value.empty()) {
    const auto page = roles::list_cancelled_erasures(trial, request, wall_clock());
    for (const roles::CancelledErasure& one : page.rows.items) {
      // A record that is newer than the backup returns when its author sends it again.
      const auto record = trial.get(roles::held_records, one.htxm);
      const std::string patient = record ? to_string(record->patient) : "", place = record ? place_name(record->place) : "";
      list.push_back({{"htxm", to_hex(one.htxm)}, {"patient", patient}, {"place", place}, {"time", one.ordered.value()}});
      rows.push_back({to_text(one.ordered), patient, place, to_hex(one.htxm)});
    }
    request.cursor = page.next;
  }
  report.add({"cancelled_erasures", "", std::move(list)});
  if (rows.empty()) return;
  report.say(options.say("The restore has cancelled these erasures. Order those that still apply again with caduceus hospital erase:"_t))
      .say_in_columns(rows);
}

Result<void> add_repeated_erasures(const MemberOptions& options, const MemberSecrets& member, roles::WriteSet& trial, Report& report) {
  TRY(const Time as_of, read_journal_elsewhere(options, member, trial));
  // The node would do this, too, but only after it has opened its ports.
  TRY_VOID(delete_ended_credentials(trial, {options.directory, options.directory / restored_doctors_folder}));
  roles::apply_erasure_cutoff(trial);
  std::vector<roles::JournalledErasure> all;
  trial.for_each_under(roles::journalled_erasures, {},
                       [&](std::uint64_t /*position*/, const roles::JournalledErasure& one) { all.push_back(one); });
  nlohmann::json list = nlohmann::json::array();
  std::vector<std::vector<std::string>> rows;
  for (const auto& [erasure, is_rejected] : all) {
    auto record = trial.get(roles::held_records, erasure.htxm);
    if (!record) record = trial.get(roles::inherited_records, erasure.htxm);
    if (!record || record->is_erased) continue;
    const std::string patient = to_string(record->patient), place = place_name(record->place);
    list.push_back({{"htxm", to_hex(erasure.htxm)},
                    {"patient", patient},
                    {"place", place},
                    {"time", erasure.time.value()},
                    {"rejected", is_rejected}});
    rows.push_back({to_text(erasure.time), patient, place, options.say(is_rejected ? "kept"_t : "will be erased again"_t)});
  }
  report.add({"erasures", "", std::move(list)});
  report.say(options.say("Records erased after this backup, as of {0}: {1}"_t, {to_text(as_of), std::to_string(rows.size())}))
      .say_in_columns(rows);
  if (!rows.empty())
    report.say(
        options.say("To choose which erasures are not repeated, run caduceus hospital reject-erasures before you start the node."_t));
  return {};
}

Result<void> list_restored_erasures(const MemberOptions& options, const MemberSecrets& member, Report& report) {
  SystemRandom random;
  TRY(const auto records, store::open_rocks_store(HospitalFolder(options.directory).records(), RecordContext::columns));
  const SealedTables tables(*records, RecordContext::tables_column, member.table_key(), random);
  roles::WriteSet trial(tables);
  Result<void> repeated = add_repeated_erasures(options, member, trial, report);
  // Without the journal, this list has the backup's own orders.
  add_cancelled_erasures(options, trial, report);
  return repeated;
}

struct RejectErasuresOptions : MemberOptions {
  std::string after;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's data directory"_t);
    command.add_option("--after", after, "Keep the records that were erased from this time on, such as 2026-11-30T12:00:00Z"_t).required();
  }
};

Result<void> keep_erasure_cutoff(const RejectErasuresOptions& options, const MemberSecrets& member, Time cutoff) {
  SystemRandom random;
  const std::filesystem::path place = HospitalFolder(options.directory).records();
  const auto records = JournalledStore::open(place);
  if (!records)
    return failure(
        "{0}: {1}"_t,
        {"erasures can be rejected only between a restore and the node's start; stop the node and its backups, and restore again"_t,
         records.error()});
  TRY_VOID(migrate_hospital_store(place.string(), **records, member.table_key()));
  SealedTables tables(**records, RecordContext::tables_column, member.table_key(), random);
  roles::WriteSet step(tables);
  if (!roles::position_in_journal(step).is_restored)
    return failure(
        "erasures can be rejected only between a restore and the node's start; stop the node and its backups, and restore again"_t);
  step.put(roles::erasure_cutoff, Byte{0}, cutoff);
  return tables.write(step);
}

Result<void> reject_restored_erasures(const RejectErasuresOptions& options) {
  TRY(const Time cutoff, time_of_option(options.after));
  TRY_VOID(HospitalFolder(options.directory).genesis());
  TRY(const MemberSecrets member, options.open_member("the passphrase of the hospital's keys: "_t));
  TRY_VOID(keep_erasure_cutoff(options, member, cutoff));
  Report report{{"after", options.say("erasures rejected from"_t), cutoff}};
  add_restored_erasures(options, member, report);
  return show_report(options, options.json, report);
}

}  // namespace

Result<Time> time_of_option(std::string text) {
  if (text.ends_with(" UTC")) text.replace(text.size() - 4, 4, "Z");
  std::ranges::replace(text, ' ', 'T');
  const auto seconds = clinical::seconds_of(text);
  if (!seconds || *seconds < 0 || text.size() < 10 || text[4] != '-')
    return failure("give the moment as a date or a time, such as 2026-11-30T12:00:00Z"_t);
  return Time(static_cast<std::uint64_t>(*seconds) * 1000);
}

void add_restored_erasures(const MemberOptions& options, const MemberSecrets& member, Report& report) {
  const auto listed = list_restored_erasures(options, member, report);
  if (listed) return;
  report.add({"erasures", "", nlohmann::json()});
  report
      .say(options.say("The node will repeat the erasures made after this backup. They could not be listed: {0}"_t,
                       {options.say(listed.error())}))
      .say(options.say("To choose which erasures are not repeated, run caduceus hospital reject-erasures before you start the node."_t));
}

void add_hospital_reject_erasures(const Command& hospital) {
  add_command<RejectErasuresOptions>(hospital, "reject-erasures",
                                     "Keep a restored hospital from repeating the erasures after a given time"_t,
                                     "hospital reject-erasures --dir h1 --after 2026-11-30T12:00:00Z", reject_restored_erasures);
}

}  // namespace caduceus
