// caduceus hospital backup: what a hospital cannot get again from anybody, out of its running node, into a folder on
// another disk. Secrets stay sealed as they are (docs/operate/backup.md).
#include <cerrno>
#include <optional>
#include <utility>

#include "app/hospital/backup/backup_blobs.h"
#include "app/hospital/backup/backup_journal.h"
#include "app/hospital/backup/backup_manifest.h"
#include "app/hospital/backup/backup_reserve.h"
#include "app/hospital/backup/portal_backup.h"
#include "app/hospital/backup/share_backup.h"
#include "app/node/member_options.h"
#include "app/terminal.h"
#include "client/hospital/session/hospital_folder.h"
#include "client/hospital/session/lost_periods.h"
#include "client/hospital/session/staff_log_queue.h"
#include "client/hospital/status/backup_disks.h"
#include "client/hospital/status/hospital_status.h"
#include "client/hospital/status/pilot_limits.h"
#include "client/network/node_client.h"
#include "client/operation/command.h"
#include "core/base/shown_text.h"
#include "host/hospital/chain_note.h"
#include "host/runtime/epoch_files.h"
#include "host/runtime/sealed_tables.h"
#include "host/runtime/system.h"
#include "host/store/durable_file.h"
#include "host/store/large_file.h"
#include "host/store/rocks_store.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;

// What `hospital init` and `enrol` write into the folder itself, and the copy of the shares.
// Other files there are not ours.
constexpr std::array<std::string_view, 9> small_files{"member",       "member.keystore", "genesis",       "sup.json",        "med.json",
                                                      "network.json", "hospital.json",   backup_key_file, backup_shares_file};

struct BackupOptions : MemberOptions {
  fs::path out;
  bool is_full = false, makes_main = false;
  std::string s3_blobs;
  std::filesystem::path journal_credentials;

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's data directory; its node must be running"_t);
    command.add_option("--out", out, "The backup directory; an existing backup is updated incrementally"_t).required();
    command.add_flag("--make-main", makes_main, "Make this directory the main backup, which prunes the journal; any other is a copy"_t);
    command.add_flag("--full", is_full, "Check and copy the whole database again, and replace missing or damaged files"_t);
    command
        .add_option("--s3-blobs", s3_blobs,
                    "Whether to copy record contents that are in S3; by default as before, and yes in a new backup"_t)
        .one_of({"yes", "no"});
    command.add_option("--journal-credentials", journal_credentials,
                       "A file with S3 credentials that may delete from the journal, if those of the node may not"_t);
  }
};

// Says whether a name is this prefix and a time.
bool is_dated(std::string_view name, std::string_view prefix) {
  return name.starts_with(prefix) && name.find_first_not_of("0123456789", prefix.size()) == std::string_view::npos;
}

bool is_members(const fs::path& folder) {
  std::error_code ignored;
  return fs::exists(folder / "member.keystore", ignored) || fs::exists(folder / "hospital.json", ignored);
}

// Errors: the folder of the backup would be in a member's own, or in one that is not there.
// Below --out, what the manifest does not name is removed, and a hospital's folder has its bodies where a backup has
// them.
Result<void> check_place(const BackupOptions& options) {
  const auto refuse = [&](const fs::path& member) {
    return failure(
        "cannot create a backup in {0}: {1} is a member's data directory. Give --out a separate folder, preferably on another machine's disk"_t,
        {options.out.string(), member.string()});
  };
  std::error_code error;
  const fs::path whole = fs::weakly_canonical(fs::absolute(options.out), error);
  if (error) return failure("cannot make {0}: {1}"_t, {options.out.string(), Failure(error.message())});
  for (fs::path at = whole;; at = at.parent_path()) {
    if (is_members(at)) return refuse(at);
    if (at == at.parent_path()) break;
  }
  // A disk that is not connected has no folder: one made in its place would fill the machine's own disk.
  const fs::path above = (whole.has_filename() ? whole : whole.parent_path()).parent_path();
  if (!fs::is_directory(above, error)) return failure("there is no folder {0}: make it first, or connect the disk"_t, {above.string()});
  for (const fs::directory_entry& entry : fs::directory_iterator(whole, error)) {
    if (!is_dated(entry.path().filename().string(), "state-") && is_members(entry.path())) return refuse(entry.path());
  }
  return {};
}

// The node's copy of its store. It has the keys of records that may be erased from now on, so it goes, however the
// backup ends.
class Checkpoint {
 public:
  explicit Checkpoint(const HospitalFolder& folder) : folder_(folder.checkpoint()) {}
  ~Checkpoint() {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  Checkpoint(const Checkpoint&) = delete;
  Checkpoint& operator=(const Checkpoint&) = delete;

 private:
  fs::path folder_;
};

// While the folder is locked.
class Backup {
 public:
  Backup(const BackupOptions& options, const sup::Genesis& genesis, const Network& network, const MemberSecrets& member)
      : options_(options),
        folder_(options.directory),
        directory_(options.directory),
        out_(options.out),
        member_(member),
        node_(network, member.credentials()) {
    manifest_.hospital = member.known.identity;
    manifest_.net = genesis.network();
  }

  // Failure: the node does not run; a disk; another hospital's backup is there.
  Result<void> run() {
    TRY(config_, folder_.config());
    main_ = options_.makes_main ? fs::path(backup_name(out_)) : BackupDisks(directory_).main_after(out_, config_.journal_directory());
    Result<void> done = attempt();
    if (!is_main()) return done;
    BackupReserve reserve(directory_, out_);
    if (!done && lacks_room(done.error())) {
      TRY_VOID(reserve.release());
      prune_to_earlier();
      done = attempt();
      if (!done && lacks_room(done.error())) {
        done = failure(
            "{0}. The disk of {1} is too full for a backup, and only a backup prunes the journal. Delete other files or old copies on that disk, or back up to another one with --make-main"_t,
            {done.error(), out_.string()});
      }
    }
    if (config_.journal && (done || !before_.state.empty())) reserve.renew(room_for_next(done ? manifest_ : before_));
    return done;
  }

  [[nodiscard]] const BackupManifest& manifest() const { return manifest_; }
  [[nodiscard]] std::uint64_t new_blobs() const { return blobs_ ? blobs_->new_blobs() : 0; }
  [[nodiscard]] std::uint64_t copied() const { return copied_ + (blobs_ ? blobs_->copied() : 0); }
  // Bodies that cannot be read here: they are not in it.
  [[nodiscard]] const std::vector<std::string>& left_out() const { return left_out_; }
  // Says what has failed without spoiling the backup of the records.
  [[nodiscard]] const std::vector<std::string>& troubles() const { return troubles_; }
  [[nodiscard]] bool is_stated() const { return is_stated_; }
  [[nodiscard]] BackupJournal::Upkeep upkeep() const { return journal_ ? journal_->upkeep() : BackupJournal::Upkeep(); }
  [[nodiscard]] const fs::path& main_backup() const { return main_; }
  [[nodiscard]] bool is_main() const { return main_ == backup_name(out_); }

 private:
  static constexpr int most_attempts = 5;
  static constexpr std::uint64_t full_every = 7ULL * 86'400'000;  // ms; a backup's own disk decays, too
  static constexpr std::string_view cleaning_file = "cleaning";    // is there until erased blobs are deleted

  Result<void> attempt() {
    troubles_.clear();
    left_out_.clear();
    is_checked_ = false;
    // A recent copy of the node passes the check against the manifest, so only the lock keeps it from a running backup's files.
    if (!lock_) {
      TRY(FileDescriptor lock, lock_folder(out_, {}));
      lock_.emplace(std::move(lock));
    }
    if (fs::exists(out_ / "manifest")) {
      TRY(before_, load_manifest(out_, member_));
    }
    const Time now = wall_clock();
    is_full_ = options_.is_full || distance(now, before_.checked) > full_every || fs::exists(out_ / cleaning_file) || has_new_damage();
    manifest_.checked = is_full_ ? now : before_.checked;
    open_sources();
    tables_ = is_full_ ? decltype(tables_)() : before_.files;
    // A record that is erased while its blob is being copied makes the copy of its key one too many: then it is begun
    // again.
    const Checkpoint checkpoint(folder_);
    Result<bool> is_whole = false;
    for (int tries = 0; is_whole && !*is_whole && tries < most_attempts; ++tries) is_whole = copy();
    if (is_whole.value_or(false)) is_whole = copy_chains().map([] { return true; });
    if (is_whole && *is_whole) return finish();
    if (is_checked_) remove_all_but(before_);
    if (!is_whole) return tl::unexpected(is_whole.error());
    return failure("records were erased during each of {0} attempts: try again"_t, {std::to_string(most_attempts)});
  }

  // The node has found no sound copy of some record since this backup was verified, so the one here may be bad, too.
  [[nodiscard]] bool has_new_damage() const {
    std::error_code none;
    const auto noted = fs::last_write_time(directory_ / damage_note, none);
    return !none && std::chrono::file_clock::to_sys(noted).time_since_epoch() >= std::chrono::milliseconds(before_.checked.value());
  }

  void note(const Result<void>& done) {
    if (!done) troubles_.push_back(options_.say(done.error()));
  }

  // The tables are backed up even while the blobs or the journal cannot be reached.
  void open_sources() {
    const bool had_blobs = before_.state.empty() || before_.blobs.begun != Time(0);
    const bool wants_blobs = !config_.blobs || (options_.s3_blobs.empty() ? had_blobs : options_.s3_blobs == "yes");
    const auto keep = [&](auto opened, auto& kept) {
      if (!opened) return note(tl::unexpected(opened.error()));
      kept = *std::move(opened);
    };
    std::optional<JournalPlace> place = config_.journal;
    if (place && place->service && !options_.journal_credentials.empty()) place->service->credentials = options_.journal_credentials;
    if (!journal_) keep(BackupJournal::open(folder_, member_, std::move(place), is_main()), journal_);
    if (!wants_blobs) return;
    if (!node_blobs_) keep(open_blobs(config_.blobs, folder_.blobs(), store::BlobAccess::read_only), node_blobs_);
    BlobSources sources{record_key_of(member_)};
    if (node_blobs_) sources.stores.push_back(node_blobs_.get());
    if (journal_) sources.stores.push_back(&journal_->blobs());
    if (journal_ && is_main()) sources.linkable = journal_->directory();
    blobs_.emplace(std::move(sources), out_, before_, is_full_);
  }

  // Whether no body went meanwhile whose key is in it.
  Result<bool> copy() {
    base_.reset();
    manifest_.files.clear();
    std::ignore = forward_staff_events(directory_, member_.sealing.value(), node_);  // what stays is in the next backup
    manifest_.time = wall_clock();
    TRY(const auto made, node_.ask(member_.known.identity, roles::MakeCheckpoint{}));
    if (!made.problem.value.empty()) return failure("the node could not copy its tables: {0}"_t, {one_line(made.problem.value)});
    manifest_.state = "state-" + std::to_string(manifest_.time.value());
    // Nearly all table files belong to a column that says nothing about blobs.
    auto columns = RecordContext::columns;
    if (!is_full_) columns.at(static_cast<std::size_t>(RecordContext::tables_column)) = {};
    TRY(base_, store::read_rocks_store(folder_.checkpoint(), columns));
    TRY(const bool is_newer, has_passed(*base_, before_.blobs.position));
    if (!is_newer) {
      return failure(
          "{0} has data that this node lacks: the node runs on an older copy of its directory. Restore from that backup, or move it elsewhere and back up again"_t,
          {out_.string()});
    }
    if (!std::exchange(is_checked_, true)) remove_all_but(before_);
    TRY(manifest_.blobs.position, newest_blob_change(*base_));
    TRY_VOID(copy_small_files());
    TRY_VOID(copy_file(folder_.checkpoint() / "newest_batch", manifest_.state + "/records/newest_batch"));
    TRY_VOID(copy_folder(folder_.checkpoint() / "rocksdb", manifest_.state + "/records/rocksdb"));
    return blobs_ ? blobs_->update(*base_, manifest_.time) : true;
  }

  // Puts the files of the backup before in the place of a part that could not be copied now.
  void keep_earlier(std::string_view part, std::string_view ending = {}) {
    const auto is_in_part = [&](const auto& file) {
      return file.first.starts_with(part) && (ending.empty() || file.first.substr(file.first.find('-') + 1) == ending);
    };
    std::erase_if(manifest_.files, is_in_part);
    std::ranges::copy_if(before_.files, std::inserter(manifest_.files, manifest_.files.end()), is_in_part);
  }

  // Returns whether the checkpoint has them. A node of an earlier release makes no snapshot.
  Result<bool> copy_chain_files() {
    const fs::path from = folder_.checkpoint() / chain_snapshot_folder;
    std::error_code none;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(from, none)) {
      if (!entry.is_regular_file() || entry.path().filename().native().starts_with("OPTIONS")) continue;  // No store reads those.
      TRY_VOID(copy_versioned(entry, (backup_chains / entry.path().lexically_relative(from)).remove_filename()));
    }
    return !none;
  }

  // A sole member's journal continues records and chains together, so neither is replaced without the other.
  Result<void> copy_chains() {
    const Result<bool> copied = copy_chain_files();
    if (copied.value_or(false)) return {};
    const bool had_chains = std::ranges::any_of(before_.files, [](const auto& file) { return file.first.starts_with(backup_chains); });
    if (copied && !had_chains) return {};
    const auto why = copied ? failure("the node made no snapshot of the chains: its log says why"_t) : tl::unexpected(copied.error());
    TRY(const sup::Genesis genesis, folder_.genesis());
    TRY(const CommitteeChain committees, load_epochs(directory_, genesis.committees()));
    if (had_chains && config_.journal && is_only_member(committees, manifest_.hospital)) return why;
    keep_earlier(backup_chains);
    note(why);
    return {};
  }

  void copy_doctors() {
    std::error_code none;
    bool has_any = false;
    for (const fs::directory_entry& doctor : fs::directory_iterator(portal_doctors_of(directory_), none)) {
      const std::string login = doctor.path().filename();
      if (!is_backup_path(login) || !fs::exists(doctor.path() / "newest_batch", none)) continue;
      has_any = true;
      const auto copied = copy_doctor(doctor.path());
      if (copied) continue;
      note(failure("{0}: {1}"_t, {doctor.path().string(), copied.error()}));
      keep_earlier(backup_portal, login);
    }
    if (!has_any) keep_earlier(backup_portal);  // Their disk may not be mounted.
  }

  // The store's mark changes with every write.
  Result<void> copy_doctor(const fs::path& doctor) {
    TRY(const FileContent mark, read_content(doctor / "newest_batch"));
    std::error_code ignored;
    const auto written = static_cast<std::uint64_t>(fs::last_write_time(doctor / "newest_batch", ignored).time_since_epoch().count());
    const std::string to =
        std::string(backup_portal) + to_hex(hash({mark.sha256, encode(written)})).substr(0, 32) + "-" + doctor.filename().string();
    if (const auto known = before_.files.find(to); known != before_.files.end()) {
      const bool is_good = is_full_ ? read_content(out_ / to).value_or(FileContent()).sha256 == known->second : fs::exists(out_ / to);
      if (is_good && manifest_.files.insert(*known).second) return {};
    }
    TRY(const Bytes rows, export_doctor_rows(doctor, folder_.checkpoint() / "doctor"));
    TRY_VOID(write_unsynced(folder_.checkpoint() / "rows", rows));
    return copy_file(folder_.checkpoint() / "rows", to);
  }

  Result<void> copy_small_files() {
    for (const std::string_view name : small_files) {
      if (fs::exists(directory_ / name)) TRY_VOID(copy_file(directory_ / name, manifest_.state + "/" + std::string(name)));
    }
    // The node's own note of the main backup changes only when this backup has succeeded.
    if (fs::exists(directory_ / main_backup_file)) {
      TRY_VOID(write_unsynced(folder_.checkpoint() / main_backup_file, as_bytes(main_.native())));
      TRY_VOID(copy_file(folder_.checkpoint() / main_backup_file, manifest_.state + "/" + std::string(main_backup_file)));
    }
    // Keys come last: a rotation meanwhile must not leave an epoch in the backup without its key.
    for (const std::string folder : {"licences", "epochs", "consensus", lost_periods_folder}) {
      if (fs::exists(directory_ / folder)) TRY_VOID(copy_folder(directory_ / folder, manifest_.state + "/" + folder));
    }
    return {};
  }

  Result<void> copy_folder(const fs::path& from, const std::string& to) {
    std::error_code error;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(from, error)) {
      if (!entry.is_regular_file()) continue;
      const bool is_table = from.filename() == "rocksdb" && entry.path().extension() == ".sst";
      TRY_VOID(is_table ? copy_versioned(entry, std::string(backup_tables))
                        : copy_file(entry.path(), to + "/" + fs::relative(entry.path(), from).string()));
    }
    if (error) return failure("cannot list {0}: {1}"_t, {from.string(), Failure(error.message())});
    return {};
  }

  // What could not be restored is said now.
  Result<void> copy_file(const fs::path& from, const std::string& to) {
    if (!is_backup_path(to))
      return failure("cannot back up {0}: its name may contain only A-Z a-z 0-9 . - _. Rename it, or move it elsewhere"_t, {from.string()});
    TRY(const FileContent content, replace_content(from, out_ / to, out_ / manifest_.state / "part"));
    manifest_.files.emplace(to, content.sha256);
    copied_ += content.size;
    return {};
  }

  // A table file never changes, and a checkpoint links to it. A restored store uses its name again, at another time.
  Result<void> copy_versioned(const fs::directory_entry& table, const std::string& folder) {
    const auto written = static_cast<std::uint64_t>(table.last_write_time().time_since_epoch().count());
    const std::uint64_t size = table.file_size();
    const std::string to = folder + to_hex(encode(std::pair(written, size))) + "-" + table.path().filename().string();
    std::error_code ignored;
    if (const auto known = tables_.find(to); known != tables_.end() && fs::file_size(out_ / to, ignored) == size) {
      manifest_.files.insert(*known);
      return {};
    }
    if (to.ends_with(".sst")) TRY_VOID(store::verify_rocks_table(table.path()));  // Damage must not replace a sound backup.
    TRY_VOID(copy_file(table.path(), to));
    tables_.insert_or_assign(to, manifest_.files.at(to));
    return {};
  }

  // From here on the new one counts; what only the one before had goes, so that what was erased is not in it for longer
  // than it must be.
  Result<void> finish() {
    copy_doctors();
    SystemRandom random;
    if (blobs_) {
      manifest_.blobs = blobs_->list();
      for (const store::BlobId& id : blobs_->unreadable()) left_out_.push_back(directory_ / blob_path(id));
    }
    TRY_VOID(write_unsynced(out_ / cleaning_file, {}));
    TRY_VOID(sync_file_system(out_));
    const std::string text = manifest_.signed_text(member_, random);
    TRY_VOID(write_durably(out_ / "manifest", as_bytes(text), IfExists::replace));
    const BackupDisks disks(directory_);
    TRY_VOID(disks.make_main(main_));
    // A backup is good without SUP, which may be down or at a lower level.
    is_stated_ = node_.ask(member_.known.identity, roles::StateBackup{sha256(as_bytes(text))}).has_value();
    remove_all_but(manifest_);
    if (blobs_) TRY_VOID(blobs_->clean_up());
    TRY_VOID(sync_file_system(out_));
    std::error_code ignored;
    fs::remove(out_ / cleaning_file, ignored);
    if (!journal_ || !is_main()) return {};
    note(journal_->follow(out_, manifest_, *base_));
    return journal_->directory().empty() ? Result<void>() : disks.remember_journal(journal_->directory());
  }

  // Only the error can tell, since a failed backup has removed what it wrote.
  [[nodiscard]] static bool lacks_room(const Failure& why) { return store::is_disk_full(why.message); }

  // Finishes the pruning that an earlier backup has left. The backup goes on without it.
  void prune_to_earlier() {
    if (!is_checked_) return;
    if (!journal_ || before_.state.empty() || BackupDisks(directory_).main_after(out_, config_.journal_directory()) != main_) return;
    base_.reset();
    const Checkpoint scratch(folder_);
    std::ignore = journal_->prune_to_earlier(out_, before_, folder_.checkpoint());
  }

  // The next backup may replace all tables and chains, and needs room for their growth. Its new blobs are links to the journal's.
  [[nodiscard]] std::uint64_t room_for_next(const BackupManifest& manifest) const {
    std::uint64_t bytes = 2U << 20U;
    for (const auto& [path, sum] : manifest.files) {
      std::error_code unknown;
      if (const std::uint64_t size = fs::file_size(out_ / path, unknown); !unknown) bytes += size;
    }
    return bytes;
  }

  // Removes the states, lists and tables of a backup before, and of attempts that came to nothing.
  void remove_all_but(const BackupManifest& kept) {
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(out_, error)) {
      const std::string name = entry.path().filename().string();
      if (is_dated(name, "state-") && name != kept.state) fs::remove_all(entry.path(), error);
      if (is_dated(name, "blobs-") && name != kept.blobs.name()) fs::remove(entry.path(), error);
    }
    for (const fs::directory_entry& entry : fs::directory_iterator(out_ / backup_tables, error)) {
      const std::string name = std::string(backup_tables) + entry.path().filename().string();
      if (name.ends_with(".sst") && !kept.files.contains(name)) fs::remove(entry.path(), error);
    }
    for (const std::string_view part : {backup_chains, backup_portal}) {
      for (const fs::directory_entry& entry : fs::recursive_directory_iterator(out_ / part, error)) {
        if (entry.is_regular_file() && !kept.files.contains(entry.path().lexically_relative(out_))) fs::remove(entry.path(), error);
      }
    }
  }

  const BackupOptions& options_;
  HospitalFolder folder_;
  fs::path directory_;
  fs::path out_;
  const MemberSecrets& member_;
  RecordsClient node_;
  BackupManifest before_;
  BackupManifest manifest_;
  std::optional<FileDescriptor> lock_;  // of the destination
  bool is_checked_ = false;  // The attempt has shown that the node is no older copy. Nothing is deleted before that.
  bool is_full_ = false;
  std::map<std::string, Bytes32> tables_;  // the hashes of files that need no copy
  HospitalConfig config_;
  fs::path main_;  // the main backup's directory, once this backup has been made
  std::unique_ptr<store::BlobStore> node_blobs_;
  std::unique_ptr<BackupJournal> journal_;
  std::unique_ptr<const store::Store> base_;  // the checkpoint
  std::optional<BlobBackup> blobs_;
  std::vector<std::string> left_out_, troubles_;
  std::uint64_t copied_ = 0;
  bool is_stated_ = false;
};

Result<void> back_up_hospital(const BackupOptions& options) {
  const HospitalFolder folder(options.directory);
  TRY(const sup::Genesis genesis, folder.genesis());
  TRY(const Network network, folder.network(genesis));
  TRY_VOID(check_place(options));
  BackupDisks disks(options.directory);
  TRY_VOID(disks.check(options.out));
  TRY(const MemberSecrets member, options.open_member("the passphrase of the hospital's keys: "_t));
  TRY(const FileDescriptor lock, folder.lock());
  // Trouble with the shares must not keep the records out of the backup.
  const Result<bool> shares = refresh_share_backup(options.directory, member);
  const bool has_shares = shares && (*shares || fs::exists(options.directory / backup_authority_file));
  const Wording no_shares =
      fs::exists(options.directory / backup_key_file) ? "no"_t : "none: create an offline key with caduceus hospital backup-key"_t;
  Backup backup(options, genesis, network, member);
  TRY_VOID(backup.run());
  TRY_VOID(disks.remember(options.out, backup.manifest().time));
  show(options.json,
       {{"backup", options.say("place\4backup"_t), options.out.string()},
        {"time", options.say("as of"_t), backup.manifest().time},
        {"files", options.say("files"_t), backup.manifest().files.size() + backup.manifest().blobs.count},
        {"blobs", options.say("record bodies among them"_t), backup.manifest().blobs.count + backup.left_out().size()},
        {"new_blobs", options.say("new since the last backup"_t), backup.new_blobs()},
        {"copied", options.say("bytes copied"_t), backup.copied()},
        {"on_sup", "", backup.is_stated()},
        {"pruned", "", backup.upkeep().pruned},
        {"new_journal", "", backup.upkeep().is_renewed},
        {"is_copy", "", !backup.is_main()},
        {"main_backup", backup.is_main() ? "" : options.say("this is a copy; the main backup is in"_t), backup.main_backup().string()},
        {"troubles", backup.troubles().empty() ? "" : "!", backup.troubles()},
        {"shares", "", has_shares},
        {"", options.say("encrypted shares"_t), options.say(has_shares ? "yes"_t : no_shares)},
        {"left_out", backup.left_out().empty() ? "" : options.say("bodies that cannot be read here"_t), backup.left_out()}});
  if (backup.upkeep().is_renewed && !options.json) show(false, {{"", "", options.say("a new journal has begun"_t)}});
  TRY_VOID(shares);
  if (!backup.left_out().empty())
    return failure(
        "the backup was created without {0} record bodies that cannot be read, starting with {1}: check this disk, and copy them back from an older backup, where they have the same names"_t,
        {std::to_string(backup.left_out().size()), backup.left_out().front()});
  if (!backup.troubles().empty())
    return failure("the records are backed up, but a part of the backup failed: {0}"_t, {backup.troubles().front()});
  return {};
}

}  // namespace

void add_hospital_backup(const Command& hospital) {
  add_command<BackupOptions>(hospital, "backup", "Back up the running node to a directory"_t,
                             "hospital backup --dir h1 --out /mnt/backup/h1 --passphrase-file passphrase", back_up_hospital);
}

}  // namespace caduceus
