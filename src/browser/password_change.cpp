#include "browser/password_change.h"

#include "browser/folder.h"
#include "client/consortium/member.h"

namespace caduceus::browser {
namespace {

constexpr std::string_view staged_folder = "/staged", staged_label_file = "/staged/label";

// An unfinished shut-out has keys in all three folders.
std::vector<std::string> possible_keystores() {
  std::vector<std::string> all;
  for (const std::string_view name : {folder, next_folder, old_folder}) {
    const MemberFolder one(name);
    for (const auto& file : {one.pending(), one.account(), one.keystore()}) all.push_back(file.string());
  }
  return all;
}

}  // namespace

Result<void> stage_password(ByteView label, const Passphrase& present, const Passphrase& next) {
  erase_folder(staged_folder);
  TRY_VOID(write_durably(staged_label_file, label, IfExists::replace));
  SystemRandom random;
  for (const std::string& file : possible_keystores()) {
    const auto sealed = read_whole(file, SIZE_MAX);
    if (!sealed) continue;
    const auto content = present.open(sealed->expose());
    if (!content) return tl::unexpected(Failure::of(content.error()));
    TRY_VOID(write_durably(std::string(staged_folder) + file, next.seal(*content, random), IfExists::replace));
  }
  return {};
}

std::string staged_password() { return std::string(as_text(read_whole(staged_label_file, SIZE_MAX).value_or(SecretBytes()).expose())); }

Result<void> settle_password(bool commits) {
  for (const std::string& file : possible_keystores()) {
    const auto staged = read_whole(std::string(staged_folder) + file, SIZE_MAX);
    if (staged && commits) TRY_VOID(write_durably(file, staged->expose(), IfExists::replace));
  }
  erase_folder(staged_folder);
  return {};
}

}  // namespace caduceus::browser
