// Keeps the hospitals' verified directories in a member's folder, so that names show without a network.
//
//   DIR/directories   public, and the same for every member; one that is missing or damaged is fetched again
#pragma once

#include <memory>
#include <mutex>

#include "client/network/sup_client.h"

namespace caduceus {

// KnownNames is what a set of directories says.
class KnownNames {
 public:
  using All = List<roles::Directory, roles::AskDirectories::most>;

  explicit KnownNames(All all);
  KnownNames(const KnownNames&) = delete;
  KnownNames& operator=(const KnownNames&) = delete;
  ~KnownNames() = default;

  [[nodiscard]] const All& all() const { return all_; }
  // Both return nullptr for who is not listed. A doctor whom several hospitals claim counts as not listed.
  [[nodiscard]] const roles::Directory* of_hospital(const Identity& hospital) const;
  [[nodiscard]] const roles::ListedDoctor* of_doctor(const Identity& doctor) const;
  [[nodiscard]] std::optional<Identity> employer_of(const Identity& doctor) const;
  // Returns the published name on one line, or else the name that commands take.
  [[nodiscard]] std::string display_name(const Identity& who, Language language) const;
  // Returns a text that changes whenever the directories do.
  [[nodiscard]] const std::string& version() const { return version_; }

 private:
  All all_;
  std::map<Identity, const roles::ListedDoctor*> doctors_;
  std::map<Identity, const roles::Directory*> employers_;
  std::string version_;
};

class DirectoryCache {
 public:
  // Reads nothing yet.
  DirectoryCache(const std::filesystem::path& folder, const G1& ppub) : file_(folder / "directories"), ppub_(ppub) {}

  // Asks nobody. Any thread may call it.
  [[nodiscard]] std::shared_ptr<const KnownNames> names() const;

  // Fetches what is new from one hospital, and verifies it under the keys on SUP. Failure: the hospital or SUP does not
  // answer; a directory is forged. Nothing changes then.
  [[nodiscard]] Result<void> refresh(RecordsClient& hospitals, SupReader& sup, const Identity& from);
  // Does the same at most every ten seconds, and ignores a failure. REQUIRES: the hospital has just answered another
  // request, so that nobody waits for one that hangs.
  void keep_current(RecordsClient& hospitals, SupReader& sup, const Identity& from);

 private:
  std::filesystem::path file_;
  G1 ppub_;
  Time refreshed_;
  mutable std::mutex mutex_;
  mutable std::shared_ptr<const KnownNames> names_;
};

}  // namespace caduceus
