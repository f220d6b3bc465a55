#include "client/patient/backup_client.h"

namespace caduceus {
namespace {

constexpr std::chrono::seconds connecting{5};
constexpr std::chrono::seconds patience{30};  // for 256 KiB over a slow line

}  // namespace

Result<roles::BackupAnswer> ask_about_backup(const std::string& address, const ExpectedServer& server, const Trust& trust,
                                             const roles::BackupRequest& request) {
  TRY(Client client, Client::connect({address, std::nullopt, server, roles::most_backup_answer, trust}, connecting));
  TRY(const Bytes bytes, client.call(encode(request), patience));
  auto answer = decode<roles::BackupAnswer>(bytes);
  if (!answer) return failure("{0}: {1}", {address, Failure("it answered what was not asked")});
  return *std::move(answer);
}

}  // namespace caduceus
