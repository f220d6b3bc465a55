// caduceus hospital backup: what a hospital cannot get again from anybody, out of its running node, into a folder on
// another disk. Chains are not in it: other nodes have them (caduceus chain export, for a file). Secrets stay sealed as
// they are (docs/operations.md).
#include <set>

#include "app/hospital/backup_manifest.h"
#include "app/hospital/hospital_commands.h"
#include "app/hospital/share_backup.h"
#include "app/node/member_options.h"
#include "app/terminal.h"
#include "client/hospital/backup_disks.h"
#include "client/hospital/hospital_folder.h"
#include "client/hospital/lost_periods.h"
#include "client/network/node_client.h"
#include "core/base/shown_text.h"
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

  void declare(const Command& command) {
    MemberOptions::declare(command, "The hospital's data directory; its node must be running");
    command.add_option("--out", out, "The backup directory; an existing backup is updated incrementally").required();
  }
};

// state-TIME
bool is_state(std::string_view name) {
  return name.starts_with("state-") && name.find_first_not_of("0123456789", std::string_view("state-").size()) == std::string_view::npos;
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
    return options.fail(Phrase::backup_in_member, {options.out.string(), member.string()});
  };
  std::error_code error;
  const fs::path whole = fs::weakly_canonical(fs::absolute(options.out), error);
  if (error) return options.fail(Phrase::cannot_make, {options.out.string(), options.say(Failure(error.message()))});
  for (fs::path at = whole;; at = at.parent_path()) {
    if (is_members(at)) return refuse(at);
    if (at == at.parent_path()) break;
  }
  // A disk that is not connected has no folder: one made in its place would fill the machine's own disk.
  const fs::path above = (whole.has_filename() ? whole : whole.parent_path()).parent_path();
  if (!fs::is_directory(above, error)) return options.fail(Phrase::no_such_folder, {above.string()});
  for (const fs::directory_entry& entry : fs::directory_iterator(whole, error)) {
    if (!is_state(entry.path().filename().string()) && is_members(entry.path())) return refuse(entry.path());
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
    TRY_VOID(make_folder(out_));
    if (fs::exists(out_ / "manifest")) {
      TRY(before_, load_manifest(out_, member_, options_.spoken()));
    }
    // A record that is erased while its blob is being copied makes the copy of its key one too many: then it is begun
    // again.
    Result<bool> is_whole = false;
    for (int attempt = 0; is_whole && !*is_whole && attempt < most_attempts; ++attempt) {
      remove_states_but(before_.state);
      is_whole = copy();
    }
    if (is_whole && *is_whole) return finish();
    remove_states_but(before_.state);
    if (!is_whole) return tl::unexpected(is_whole.error());
    return options_.fail(Phrase::erased_meanwhile, {std::to_string(most_attempts)});
  }

  [[nodiscard]] const BackupManifest& manifest() const { return manifest_; }
  [[nodiscard]] std::uint64_t blobs() const { return blobs_; }
  [[nodiscard]] std::uint64_t new_blobs() const { return new_blobs_; }
  [[nodiscard]] std::uint64_t copied() const { return copied_; }
  // Bodies that cannot be read here: they are not in it.
  [[nodiscard]] const std::vector<std::string>& left_out() const { return left_out_; }

 private:
  static constexpr int most_attempts = 5;

  // Whether no body went meanwhile whose key is in it.
  Result<bool> copy() {
    const Checkpoint checkpoint(folder_);
    manifest_.files.clear();
    left_out_.clear();
    blobs_ = 0;
    TRY(const auto made, node_.ask<roles::Checkpoint>(member_.known.identity, roles::MakeCheckpoint{}));
    if (!made.problem.value.empty()) return options_.fail(Phrase::no_checkpoint, {one_line(made.problem.value)});
    manifest_.time = wall_clock();
    manifest_.state = "state-" + std::to_string(manifest_.time.value());
    TRY_VOID(copy_small_files());
    TRY_VOID(copy_folder(folder_.checkpoint(), manifest_.state + "/records"));
    return copy_blobs();
  }

  Result<void> copy_small_files() {
    for (const std::string_view name : small_files) {
      if (fs::exists(directory_ / name)) TRY_VOID(copy_file(directory_ / name, manifest_.state + "/" + std::string(name)));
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
      if (entry.is_regular_file()) TRY_VOID(copy_file(entry.path(), to + "/" + fs::relative(entry.path(), from).string()));
    }
    if (error) return options_.fail(Phrase::cannot_list, {from.string(), options_.say(Failure(error.message()))});
    return {};
  }

  // What could not be restored is said now.
  Result<void> copy_file(const fs::path& from, const std::string& to) {
    if (!is_backup_path(to)) return options_.fail(Phrase::name_not_backed_up, {from.string()});
    const fs::path path = out_ / to;
    TRY_VOID(make_folder(path.parent_path()));
    std::error_code ignored;
    fs::remove(path, ignored);
    TRY(const FileContent content, copy_content(from, path));
    manifest_.files.emplace(to, content.sha256);
    copied_ += content.size;
    return {};
  }

  // Copies those whose keys are in the checkpoint, and the empty one, which is no record (record_store.h). Blobs never
  // change. What lies in a bucket is kept by whoever keeps that.
  Result<bool> copy_blobs() {
    TRY(const HospitalConfig config, folder_.config(options_.spoken()));
    if (config.blobs) return true;
    std::vector<std::string> names;
    std::error_code error;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder_.blobs(), error)) {
      if (entry.is_regular_file() && entry.path().filename().string().size() == 2 * sizeof(RecordId) && entry.file_size() == 0) {
        names.push_back(entry.path().filename().string());
      }
    }
    if (error) return options_.fail(Phrase::cannot_list, {folder_.blobs().string(), options_.say(Failure(error.message()))});
    {
      TRY(const auto store, store::open_rocks_store(folder_.checkpoint(), RecordContext::columns));
      TRY_VOID(store->for_each_from(RecordStore::Columns::records, {}, [&](ByteView key, ByteView) {
        names.push_back(to_hex(key));
        return true;
      }));
    }
    bool is_whole = true;
    for (const std::string& name : names) {
      const std::string below = name.substr(0, 2) + "/" + name, to = "blobs/" + below;
      ++blobs_;
      if (const auto known = before_.files.find(to); known != before_.files.end() && fs::exists(out_ / to)) {
        manifest_.files.insert(*known);
        continue;
      }
      const fs::path body = folder_.blobs() / below;
      if (const auto copied = copy_file(body, to); !copied) {
        if (read_content(body)) return tl::unexpected(copied.error());  // it is the backup's disk
        // A record's key goes before its body: a copy of the store that is made after the body went has none, unless
        // the body was lost.
        if (!fs::exists(body) && gone_.insert(name).second) {
          is_whole = false;
        } else {
          left_out_.push_back(body.string());
        }
        continue;
      }
      before_.files.insert_or_assign(to, manifest_.files.at(to));  // another attempt need not copy it
      ++new_blobs_;
    }
    return is_whole;
  }

  // From here on the new one counts; what only the one before had goes, so that what was erased is not in it for longer
  // than it must be.
  Result<void> finish() {
    SystemRandom random;
    TRY_VOID(sync_file_system(out_));
    TRY_VOID(write_durably(out_ / "manifest", as_bytes(manifest_.signed_text(member_, random)), IfExists::replace));
    std::error_code error;
    std::vector<fs::path> old;
    for (auto entry = fs::recursive_directory_iterator(out_, error); !error && entry != fs::end(entry); entry.increment(error)) {
      const std::string name = fs::relative(entry->path(), out_).string();
      const bool is_old = name != "manifest" && !manifest_.files.contains(name);
      if (entry->is_regular_file() && is_old && (name.starts_with("state-") || name.starts_with("blobs/"))) old.push_back(entry->path());
    }
    for (const fs::path& path : old) fs::remove(path, error);
    remove_states_but(manifest_.state);
    return {};
  }

  // Those of a backup before, and of attempts that came to nothing.
  void remove_states_but(const std::string& kept) {
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(out_, error)) {
      const std::string name = entry.path().filename().string();
      if (is_state(name) && name != kept) fs::remove_all(entry.path(), error);
    }
  }

  const BackupOptions& options_;
  HospitalFolder folder_;
  fs::path directory_;
  fs::path out_;
  const MemberSecrets& member_;
  RecordsClient node_;
  BackupManifest before_;  // and what was copied since
  BackupManifest manifest_;
  std::set<std::string> gone_;  // bodies that were not there in an attempt before
  std::vector<std::string> left_out_;
  std::uint64_t blobs_ = 0;
  std::uint64_t new_blobs_ = 0;
  std::uint64_t copied_ = 0;
};

Result<void> back_up_hospital(const BackupOptions& options) {
  const HospitalFolder folder(options.directory);
  TRY(const sup::Genesis genesis, folder.genesis(options.spoken()));
  TRY(const Network network, folder.network(genesis));
  TRY_VOID(check_place(options));
  BackupDisks disks(options.directory);
  TRY_VOID(disks.check(options.out, options.spoken()));
  TRY(const MemberSecrets member, options.open_member(Phrase::hospitals_passphrase));
  TRY(const FileDescriptor lock, folder.lock(options.spoken()));
  // Trouble with the shares must not keep the records out of the backup.
  const Result<bool> shares = refresh_share_backup(options.directory, member);
  const bool has_shares = shares.value_or(false);
  const Phrase no_shares = fs::exists(options.directory / backup_key_file) ? Phrase::it_is_not : Phrase::shares_need_key;
  Backup backup(options, genesis, network, member);
  TRY_VOID(backup.run());
  TRY_VOID(disks.remember(options.out, backup.manifest().time));
  show(options.json, {{"backup", options.say(Phrase::backup_is_in), options.out.string()},
                      {"time", options.say(Phrase::backup_made_at), backup.manifest().time},
                      {"files", options.say(Phrase::files_in_backup), backup.manifest().files.size()},
                      {"blobs", options.say(Phrase::bodies_in_backup), backup.blobs()},
                      {"new_blobs", options.say(Phrase::new_bodies), backup.new_blobs()},
                      {"copied", options.say(Phrase::copied_bytes), backup.copied()},
                      {"shares", "", has_shares},
                      {"", options.say(Phrase::shares_in_backup), options.say(has_shares ? Phrase::it_is : no_shares)},
                      {"left_out", backup.left_out().empty() ? "" : options.say(Phrase::unreadable_bodies), backup.left_out()}});
  TRY_VOID(shares);
  if (backup.left_out().empty()) return {};
  return options.fail(Phrase::backup_lacks_bodies, {std::to_string(backup.left_out().size()), backup.left_out().front()});
}

}  // namespace

void add_hospital_backup(const Command& hospital) {
  add_command<BackupOptions>(hospital, "backup", "Back up the running node to a directory",
                             "hospital backup --dir h1 --out /mnt/backup/h1 --passphrase-file passphrase", back_up_hospital);
}

}  // namespace caduceus
