// caduceus hospital restore: makes a hospital out of its backup, on another machine. What the hospital said and signed
// since the backup is unknown to it. So it publishes no records before R5's wait is over, signs them as another device,
// and says nothing on SUP before it cannot contradict itself (core/sup/rules.h, Abstention).
#include <iostream>

#include "app/hospital/backup_blobs.h"
#include "app/hospital/backup_manifest.h"
#include "app/hospital/hospital_commands.h"
#include "app/hospital/restored_erasures.h"
#include "app/node/member_options.h"
#include "app/terminal.h"
#include "client/hospital/backup_disks.h"
#include "client/hospital/hospital_folder.h"
#include "client/hospital/lost_periods.h"
#include "core/roles/hospital/hospital_publishing.h"
#include "host/runtime/system.h"
#include "host/store/durable_file.h"
#include "host/store/large_file.h"
#include "host/store/rocks_store.h"
#include "host/sup/sup_store.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;

struct HospitalRestoreOptions : MemberOptions {
  fs::path from;
  bool is_old_off = false;
  bool is_without_damaged = false;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's new data directory");
    command.add_option("--from", from, "The backup directory").required();
    command.add_flag("--old-machine-is-off", is_old_off,
                     "Confirm that the old node is off and will stay off; two running copies would contradict each other");
    command.add_flag("--without-damaged-bodies", is_without_damaged,
                     "Continue if record contents in the backup are damaged or missing; the lost records are listed");
  }
};

// The file that makes a folder a hospital's is copied last.
constexpr std::string_view last_file = "hospital.json";

// Returns where a file of the backup belongs in the hospital's directory.
std::string restored_path(const BackupManifest& manifest, const std::string& path) {
  if (path.starts_with(backup_tables)) return "records/rocksdb/" + path.substr(path.rfind('-') + 1);
  return path.starts_with(manifest.state + "/") ? path.substr(manifest.state.size() + 1) : path;
}

// Copies the blobs of a damaged list. Each is still authenticated whenever the node reads it.
Result<void> copy_unlisted(const HospitalRestoreOptions& options, const BackupManifest& manifest, const fs::path& to) {
  const Failure damaged("{0} is damaged", {(options.from / manifest.blobs.name()).string()});
  if (!options.is_without_damaged) return options.fail(Phrase::go_on_without_bodies, {options.say(damaged)});
  std::error_code error;
  fs::copy(options.from / "blobs", to / "blobs", fs::copy_options::recursive | fs::copy_options::skip_existing, error);
  if (error) return options.fail(Phrase::cannot_make, {(to / "blobs").string(), options.say(Failure(error.message()))});
  return {};
}

// Copies the backup's files, without damaged bodies if these may be left out.
Result<void> copy_files(const HospitalRestoreOptions& options, const BackupManifest& manifest, const fs::path& to) {
  const auto copy = [&](const std::string& path, const Bytes32& hash) -> Result<void> {
    const bool is_state = !path.starts_with("blobs/");
    const fs::path source = options.from / path, target = to / restored_path(manifest, path);
    TRY_VOID(make_folder(target.parent_path()));
    const auto copied = copy_content(source, target);
    if (copied && copied->sha256 == hash) return {};
    const auto content = copied ? copied : read_content(source);
    if (content && content->sha256 == hash) return tl::unexpected(copied.error());  // The fault is this machine's disk.
    const std::string why = content ? options.say(Phrase::damaged_in_backup, {source.string(), to_hex(content->sha256), to_hex(hash)})
                                    : options.say(content.error());
    if (is_state) return options.fail(Phrase::take_another_backup, {why});
    std::error_code ignored;
    fs::remove(target, ignored);
    const auto empty = copy_content("/dev/null", target);
    if (empty && empty->sha256 == hash) return {};  // One blob is empty, and no record.
    fs::remove(target, ignored);
    if (options.is_without_damaged) return {};
    return options.fail(Phrase::go_on_without_bodies, {why});
  };
  const std::string last = manifest.state + "/" + std::string(last_file);
  for (const auto& [path, hash] : manifest.files) {
    if (path != last) TRY_VOID(copy(path, hash));
  }
  const auto copy_blob = [&](const store::BlobId& id, const Bytes32& hash) { return copy(blob_path(id), hash); };
  TRY(const bool is_listed, for_each_listed(options.from, manifest.blobs, copy_blob));
  if (!is_listed) TRY_VOID(copy_unlisted(options, manifest, to));
  const auto found = manifest.files.find(last);
  if (found == manifest.files.end()) return options.fail(Phrase::backup_not_whole, {(options.from / "manifest").string(), last});
  return copy(found->first, found->second);
}

// Lists the records whose bodies are not here, because they were damaged, or could not be read when the backup was
// made. Bodies in a bucket do not count: whoever keeps the bucket keeps them.
Result<std::vector<std::string>> lost_records(const HospitalFolder& folder, const MemberSecrets& member) {
  std::vector<std::string> lost;
  TRY(const HospitalConfig config, folder.config());
  if (config.blobs) return lost;
  SystemRandom random;
  TRY(const auto records, store::open_rocks_store(folder.records(), RecordContext::columns));
  const SealedTables tables(*records, RecordContext::tables_column, member.table_key(), random);
  roles::WriteSet(tables).for_each_under(roles::held_records, {}, [&](const TransactionHash& htxm, const roles::HeldRecord& record) {
    const std::string body = to_hex(record.body), place = std::to_string(record.place.batch) + "." + std::to_string(record.place.index);
    if (!record.is_erased && !fs::exists(folder.blobs() / body.substr(0, 2) / body)) {
      lost.push_back(to_hex(htxm) + ", " + place + " of " + to_string(record.patient) + ", by " + to_string(record.terms.doctor));
    }
    return true;
  });
  return lost;
}

struct Waits {
  Time publishes;
  Time votes;
};

// Writes all that must be on disk before the node may run.
Result<Waits> begin_restored_waits(const fs::path& directory, const sup::Genesis& genesis, const MemberSecrets& member, Time now) {
  const HospitalFolder folder(directory);
  const std::uint64_t epoch = genesis.med.epoch_length;
  SystemRandom random;
  TRY(const auto records, store::open_rocks_store(folder.records(), RecordContext::columns));
  SealedTables tables(*records, RecordContext::tables_column, member.table_key(), random);
  roles::WriteSet step(tables);
  SlotRules rules;
  rules.net = genesis.network();
  rules.epoch_length = epoch;
  roles::after_restore(step, rules, now);
  const auto mark = step.get(roles::hospital_slots, Byte{0});
  TRY_VOID(tables.write(step));

  const sup::Abstention abstention = sup::abstain_from(now, epoch);
  TRY(const auto sup, store::open_rocks_store(folder.sup().store(), SupStore::columns));
  TRY_VOID(sup->write(SupStore::restored(genesis.network(), abstention)));
  return Waits{Time(mark->not_before.value() * epoch), abstention.until};
}

// A folder in the making, under another name. It counts once it has its own, and goes when something fails before.
class Unfinished {
 public:
  Unfinished(fs::path folder, Language language) : folder_(std::move(folder)), language_(language) {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  ~Unfinished() {
    std::error_code ignored;
    if (!folder_.empty()) fs::remove_all(folder_, ignored);
  }
  Unfinished(const Unfinished&) = delete;
  Unfinished& operator=(const Unfinished&) = delete;

  [[nodiscard]] const fs::path& folder() const { return folder_; }
  // Gives the folder its name once its content is on disk: half a hospital under that name would look like a whole one.
  Result<void> finish(const fs::path& as) {
    TRY_VOID(sync_file_system(folder_));
    std::error_code error;
    fs::rename(folder_, as, error);
    if (error) return failure(say(language_, Phrase::cannot_make, {as.string(), in_words(language_, Failure(error.message()))}));
    folder_.clear();
    return sync_folder(as.parent_path());
  }

 private:
  fs::path folder_;
  Language language_;
};

// Opens the keys in a backup, whatever the file's mode is: a disk without modes shows one mode for all files, and
// whoever lost a hospital cannot change that. The keys are sealed under their passphrase. The operator is told what the
// mode means.
Result<MemberSecrets> open_backed_up_keys(const HospitalRestoreOptions& options, const fs::path& state) {
  constexpr std::size_t most_keystore = std::size_t{1} << 21U;
  TRY(const SecretBytes words, options.passphrase.read(options.say(Phrase::hospitals_passphrase)));
  const fs::path keystore = MemberFolder(state).keystore();
  if (can_others_read(keystore)) std::cerr << "caduceus: " << options.say(Phrase::keystore_is_open, {keystore.string()}) << '\n';
  TRY(const SecretBytes sealed, read_whole(keystore, most_keystore));
  return open_sealed<MemberSecrets>(keystore, sealed, words);
}

Result<void> restore_hospital(const HospitalRestoreOptions& options) {
  if (!options.is_old_off) return options.fail(Phrase::turn_old_off);
  // The option may end with a slash.
  const fs::path directory = (fs::absolute(options.directory) / "").lexically_normal().parent_path();
  if (fs::exists(directory) && !fs::is_empty(directory)) return options.fail(Phrase::folder_not_empty, {directory.string()});
  TRY(const fs::path state, state_folder(options.from, options.spoken()));
  TRY(const MemberSecrets member, open_backed_up_keys(options, state));
  TRY(const BackupManifest manifest, load_manifest(options.from, member, options.spoken()));
  const Time now = wall_clock();
  if (now < manifest.time) return options.fail(Phrase::clock_before_backup);

  TRY_VOID(make_folder(directory.parent_path()));
  Unfinished made(directory.parent_path() / ("." + directory.filename().string() + ".restoring"), options.spoken());
  TRY_VOID(make_folder(made.folder()));
  TRY_VOID(copy_files(options, manifest, made.folder()));
  TRY(const sup::Genesis genesis, HospitalFolder(made.folder()).genesis(options.spoken()));
  if (genesis.network() != manifest.net) return options.fail(Phrase::backup_of_two_networks);
  const std::string name = to_string(member.known.identity);
  TRY(const std::vector<std::string> lost, lost_records(HospitalFolder(made.folder()), member));
  TRY(const Waits waits, begin_restored_waits(made.folder(), genesis, member, now));
  TRY_VOID(BackupDisks(made.folder()).remember(options.from, manifest.time));
  TRY_VOID(keep_lost_period(made.folder(), {manifest.time, now}));
  TRY_VOID(write_unsynced(HospitalFolder(made.folder()).restored(), {}));
  std::error_code ignored;
  fs::remove(directory, ignored);  // The folder is empty.
  TRY_VOID(made.finish(directory));
  Report report{{"restored", options.say(Phrase::hospital_restored), directory.string()},
                {"identity", options.say(Phrase::hospital), name},
                {"time", options.say(Phrase::backup_made_at), manifest.time},
                {"files", options.say(Phrase::files_in_backup), manifest.files.size() + manifest.blobs.count},
                {"lost", lost.empty() ? "" : options.say(Phrase::lost_bodies), lost},
                {"publishes_again", options.say(Phrase::publishes_again), waits.publishes},
                {"votes_again", options.say(Phrase::votes_again), waits.votes}};
  add_restored_erasures(options, member, report);
  return show_report(options.json, report);
}

}  // namespace

void add_hospital_restore(const Command& hospital) {
  add_command<HospitalRestoreOptions>(hospital, "restore", "Restore a hospital from its backup, on another machine",
                                      "hospital restore --from /mnt/backup/h1 --dir h1 --old-machine-is-off --passphrase-file passphrase",
                                      restore_hospital);
}

}  // namespace caduceus
