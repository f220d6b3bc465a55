#include "core/roles/hospital/hospital_sealed_backups.h"

namespace caduceus::roles {
namespace {

constexpr Byte only{0};

std::uint32_t day_of(Time now) { return static_cast<std::uint32_t>(now.value() / 86'400'000); }
std::uint64_t size_of(const SealedBackup& backup) { return backup.sealed.value.size(); }

}  // namespace

std::optional<SealedBackup> backup_at(const WriteSet& step, const Bytes32& locator) {
  auto held = step.get(sealed_backups, locator);
  if (!held) return std::nullopt;
  return std::move(held->backup);
}

Checked<void> keep_backup(WriteSet& step, const BackupLimits& limits, SealedBackup backup, Time now) {
  const Bytes32 locator = backup.locator();
  const auto before = step.get(sealed_backups, locator);
  if (before && before->backup == backup) return {};
  if (before && backup.number <= before->backup.number) return reject(Reject::backup_older);
  const std::uint64_t others = step.get(sealed_backup_bytes, only).value_or(0) - (before ? size_of(before->backup) : 0);
  const std::uint64_t all = others + size_of(backup);
  if (all > limits.bytes) return reject(Reject::backups_full);
  step.put(sealed_backup_bytes, only, all);
  step.put(sealed_backups, locator, HeldBackup{day_of(now), std::move(backup)});
  return {};
}

}  // namespace caduceus::roles
