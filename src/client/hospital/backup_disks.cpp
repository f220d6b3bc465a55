#include "client/hospital/backup_disks.h"

#include <sys/stat.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "core/base/bounded_json.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t most_json = std::size_t{1} << 20U;

// Returns the same name with and without a slash at the end.
std::string backup_name(const fs::path& backup) { return (fs::absolute(backup) / "").lexically_normal().parent_path().string(); }

bool is_above(const fs::path& folder, const fs::path& path) {
  return folder != path && std::ranges::mismatch(folder, path).in1 == folder.end();
}

// Returns an empty object where the file is not there, or not of this form: it is only a help.
nlohmann::json load_disks(const fs::path& file) {
  const auto bytes = fs::exists(file) ? read_whole(file, most_json) : Result<SecretBytes>();
  auto json = bytes ? parse_json(as_text(bytes->expose())) : nlohmann::json();
  return json.is_object() ? json : nlohmann::json::object();
}

// Returns where the disk was mounted that has a backup; nothing, if the entry does not say so.
std::string disk_in(const nlohmann::json& entry) {
  const nlohmann::json& disk = entry.is_object() ? entry.value("disk", nlohmann::json()) : entry;
  return disk.is_string() ? disk.get<std::string>() : "";
}

}  // namespace

fs::path mounted_at(const fs::path& path) {
  std::error_code ignored;
  fs::path at = fs::weakly_canonical(fs::absolute(path), ignored);
  struct stat here{}, above{};
  while (::stat(at.c_str(), &here) != 0 && at != at.parent_path()) at = at.parent_path();
  while (at != at.parent_path() && ::stat(at.parent_path().c_str(), &above) == 0 && above.st_dev == here.st_dev) at = at.parent_path();
  return at;
}

Result<void> BackupDisks::check(const fs::path& backup, Language language) const {
  const nlohmann::json known = load_disks(file_);
  const auto found = known.find(backup_name(backup));
  const std::string disk = found == known.end() ? "" : disk_in(*found);
  if (disk.empty() || !is_above(mounted_at(backup), disk)) return {};
  return failure(say(language, Phrase::backup_disk_missing, {backup.string(), disk, file_.string()}));
}

Result<void> BackupDisks::remember(const fs::path& backup, Time now) const {
  nlohmann::json known = load_disks(file_);
  known[backup_name(backup)] = {{"disk", mounted_at(backup).string()}, {"time", now.value()}};
  return write_durably(file_, as_bytes(known.dump() + "\n"), IfExists::replace);
}

std::optional<BackupDisks::Last> BackupDisks::last() const {
  std::optional<Last> last;
  const nlohmann::json known = load_disks(file_);
  for (const auto& [backup, entry] : known.items()) {
    const bool has_time = entry.is_object() && entry.contains("time") && entry["time"].is_number_unsigned();
    const std::optional<Time> made = has_time ? std::optional(Time(entry["time"].get<std::uint64_t>())) : std::nullopt;
    if (!last || made > last->made) last = Last{backup, made};
  }
  return last;
}

}  // namespace caduceus
