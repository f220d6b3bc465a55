// On which disks a hospital's backups are, and when the last one was made. The folder where a disk is mounted is there
// without the disk, too, and empty: a backup in it would fill the machine's own disk, and be lost with it.
#pragma once

#include <filesystem>
#include <optional>

#include "client/words/phrases.h"
#include "core/base/number.h"
#include "core/base/result.h"

namespace caduceus {

// Returns the folder on which the disk is mounted that has this path, or would have it.
[[nodiscard]] std::filesystem::path mounted_at(const std::filesystem::path& path);

// DIR/backups.json: {"/srv/caduceus-backup/h1": {"disk": "/srv/caduceus-backup", "time": 1796083200000}}: a backup's
// folder, where its disk was mounted, and when the backup was made. A release before wrote the disk alone, as a text.
class BackupDisks {
 public:
  explicit BackupDisks(const std::filesystem::path& hospital) : file_(hospital / "backups.json") {}

  // Errors: the disk with the backups of this folder is not mounted now. Nothing is made in the folder.
  [[nodiscard]] Result<void> check(const std::filesystem::path& backup, Language language) const;
  // Keeps in mind that a backup was made there.
  [[nodiscard]] Result<void> remember(const std::filesystem::path& backup, Time now) const;

  // The newest backup. `made` is nothing where a release before made it, which wrote no time.
  struct Last {
    std::filesystem::path backup;
    std::optional<Time> made;
  };
  // Returns nothing if no backup was made.
  [[nodiscard]] std::optional<Last> last() const;

 private:
  std::filesystem::path file_;
};

}  // namespace caduceus
