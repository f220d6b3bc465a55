#include "client/scan/touch_operation.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

#include "client/scan/scan_input.h"
#include "host/picture/picture_file.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

Phrase meaning_of_status(int status) {
  switch (WIFEXITED(status) ? WEXITSTATUS(status) : 1) {
    case 3: return Phrase::reader_missing;
    case 4: return Phrase::reader_no_pictures;
    case 5: return Phrase::reader_no_finger;
    case 6: return Phrase::reader_forbidden;
    case 127: return Phrase::reader_not_installed;  // the loader lacks libfprint
    default: return Phrase::reader_failed;
  }
}

// Starts the program that is installed beside this one, writing to `output`.
std::optional<pid_t> start_reader(FileDescriptor output) {
  std::error_code unknown;
  std::string program = std::filesystem::read_symlink("/proc/self/exe", unknown).replace_filename("caduceus-reader").string();
  if (unknown) return std::nullopt;
  std::string option = "--stdout";
  const std::array<char*, 3> arguments{program.data(), option.data(), nullptr};
  posix_spawn_file_actions_t actions{};
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, output.get(), STDOUT_FILENO);
  ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  pid_t child = 0;
  const int error = ::posix_spawn(&child, program.c_str(), &actions, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&actions);
  return error == 0 ? std::optional(child) : std::nullopt;
}

SecretBytes read_pipe(FileDescriptor input) {
  SecretBytes all, piece(std::size_t{64} << 10U);
  while (all.size() < longest_picture) {
    const ssize_t count = ::read(input.get(), piece.expose().data(), piece.size());
    if (count == 0 || (count < 0 && errno != EINTR)) break;
    if (count > 0) all.append(piece.expose().first(static_cast<std::size_t>(count)));
  }
  return all;
}

// The reader's program ends by itself if no finger comes.
Result<SecretBytes> picture_from_reader(const Session& session) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return session.fail(Phrase::reader_failed);
  FileDescriptor input(ends[0]);
  const auto child = start_reader(FileDescriptor(ends[1]));
  if (!child) return session.fail(Phrase::reader_not_installed);
  session.tell(session.say(Phrase::reader_waits));
  SecretBytes picture = read_pipe(std::move(input));
  int status = 0;
  while (::waitpid(*child, &status, 0) < 0 && errno == EINTR) {
  }
  if (status != 0) return session.fail(meaning_of_status(status));
  return picture;
}

}  // namespace

void TouchInput::declare(const Command& command) {
  command.add_option("--picture", picture, "The fingerprint image; by default the reader is used").is_secret();
}

Result<Reported<GoodTouch>> take_touch(const Session& session, const TouchInput& input) {
  TRY(const SecretBytes file, input.picture.empty() ? picture_from_reader(session) : read_whole(input.picture, longest_picture));
  const auto picture = decode_picture(file.expose());
  if (!picture) return session.fail(advice_for(picture.error()));
  if (const auto touch = finger::read_touch(*picture); !touch) return session.fail(advice_for(touch.error()));
  Reported report(GoodTouch{to_hex(to_png(*picture).expose())});
  report.say(session.say(Phrase::touch_taken));
  return report;
}

}  // namespace caduceus
