#include "host/notify/sender_health.h"

#include <iostream>
#include <utility>

#include "host/store/durable_file.h"

namespace caduceus {

SenderHealth::SenderHealth(const std::vector<std::string>& push_services, const std::string& mail_server, std::filesystem::path note)
    : note_(std::move(note)) {
  for (const std::string& one : push_services) counts_.try_emplace(one);
  if (!mail_server.empty()) counts_.try_emplace(mail_server);
  std::error_code ignored;
  std::filesystem::remove(note_, ignored);
}

void SenderHealth::count(const std::string& service, const std::string& trouble) {
  Counts& counts = counts_.at(service);
  ++(trouble.empty() ? counts.sent : counts.failed);
  const std::scoped_lock lock(mutex_);
  if (std::exchange(troubles_[service], trouble) == trouble) return;
  std::string lines;
  for (const auto& [name, last] : troubles_) {
    if (!last.empty()) lines.append(last).push_back('\n');
  }
  if (const auto noted = write_durably(note_, as_bytes(lines), IfExists::replace); !noted) std::clog << noted.error().message + "\n";
}

}  // namespace caduceus
