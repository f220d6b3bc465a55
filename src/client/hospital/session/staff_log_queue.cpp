#include "client/hospital/session/staff_log_queue.h"

#include <sys/stat.h>

#include <set>

#include "client/hospital/session/desk.h"
#include "client/hospital/session/own_node.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

constexpr std::string_view staff_queue_folder = "staff-log-queue", staff_queue_use = "staff log", staff_queue_extension = ".event";

// The node's own user has to read and remove what a command leaves that was run by root.
void give_to_owner_of(const std::filesystem::path& hospital, const std::filesystem::path& made) {
  struct stat owner = {};
  if (::geteuid() == 0 && ::stat(hospital.c_str(), &owner) == 0) std::ignore = ::lchown(made.c_str(), owner.st_uid, owner.st_gid);
}

using QueuedStaffEvent = std::variant<roles::StaffEvent, roles::AwaitOutcome>;

Checked<QueuedStaffEvent> open_queued_event(const SealingKey& key, ByteView file) {
  TRY(const SealedTo sealed, decode<SealedTo>(file));
  TRY(const SecretBytes opened, open_sealed(key, staff_queue_use, sealed));
  if (auto awaited = decode<roles::AwaitOutcome>(opened.expose())) return QueuedStaffEvent(*std::move(awaited));
  TRY(roles::StaffEvent event, decode<roles::StaffEvent>(opened.expose()));
  return QueuedStaffEvent(std::move(event));
}

}  // namespace

roles::StaffEvent staff_event(const roles::StaffActor& actor, roles::StaffKind kind, const std::string& action, roles::StaffOutcome outcome,
                              const std::string& details) {
  const std::uint64_t id = decode<std::uint64_t>(SystemRandom().bytes<sizeof(std::uint64_t)>()).value();
  return {wall_clock(), id, actor, kind, {action}, outcome, {shown_text(details, roles::StaffEvent::longest_details)}};
}

Result<void> queue_staff_event(const std::filesystem::path& hospital, const roles::StaffEvent& event,
                               const std::optional<TransactionHash>& awaited) {
  TRY(const Member self, load_member(MemberFolder(hospital).known()));
  if (!self.sealing) return tl::unexpected(Failure::of(Reject::member_keys));
  SystemRandom random;
  const Bytes encoded = awaited ? encode(roles::AwaitOutcome{event, *awaited}) : encode(event);
  const SealedTo sealed = seal_to(self.identity, self.sealing->key, staff_queue_use, encoded, random);
  const std::filesystem::path folder = hospital / staff_queue_folder;
  // Names sort by time, and a change's start before its outcome.
  const std::filesystem::path file =
      folder / to_hex(encode(std::pair(event.time, std::pair(event.id, event.outcome)))).append(staff_queue_extension);
  TRY_VOID(make_folder(folder));
  give_to_owner_of(hospital, folder);
  TRY_VOID(write_durably(file, encode(sealed), IfExists::replace));
  give_to_owner_of(hospital, file);
  return {};
}

Result<void> send_staff_event(RecordsClient& node, const Identity& hospital, const roles::StaffEvent& event) {
  TRY_VOID(node.ask(hospital, event));
  return {};
}

Result<void> forward_staff_events(const std::filesystem::path& hospital, const SealingKey& key, RecordsClient& node) {
  std::error_code error;
  std::set<std::filesystem::path> files;
  for (std::filesystem::directory_iterator one(hospital / staff_queue_folder, error), end; one != end; one.increment(error)) {
    if (one->path().extension() == staff_queue_extension) files.insert(one->path());
  }
  Result<void> all;
  for (const std::filesystem::path& file : files) {
    const auto bytes = read_whole(file, SealedTo::limit);
    if (!bytes) {
      if (std::filesystem::exists(file, error)) all = tl::unexpected(bytes.error());  // else another process has forwarded it
      continue;
    }
    const auto event = open_queued_event(key, bytes->expose());
    const roles::StaffEvent damaged = staff_event({.channel = roles::StaffChannel::node}, roles::StaffKind::change, "damaged-entry",
                                                  roles::StaffOutcome::failed, "file=" + file.stem().string());
    TRY_VOID(std::visit([&](const auto& one) { return node.ask(key.identity, one); }, event.value_or(QueuedStaffEvent(damaged))));
    if (event) {
      std::filesystem::remove(file, error);
    } else {
      std::filesystem::rename(file, std::filesystem::path(file).replace_extension(".damaged"), error);
    }
  }
  return all;
}

}  // namespace caduceus
