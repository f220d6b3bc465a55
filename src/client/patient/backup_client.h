// Asks hospitals about sealed backups (core/roles/sealed_backup.h) without a certificate: none learns who asks.
#pragma once

#include "core/roles/sealed_backup.h"
#include "host/net/client.h"

namespace caduceus {

// Sends one request. A hospital is known by `trust`; without it, anybody may answer.
// Failure: as Client::connect() and call(); it answered something else.
[[nodiscard]] Result<roles::BackupAnswer> ask_about_backup(const std::string& address, const ExpectedServer& server, const Trust& trust,
                                                           const roles::BackupRequest& request);

}  // namespace caduceus
