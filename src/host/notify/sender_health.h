// Counts what each push service and the mail server did with notifications, for metrics and `hospital status`. Any thread may use it.
#pragma once

#include <atomic>
#include <filesystem>
#include <map>
#include <mutex>
#include <string>
#include <vector>

namespace caduceus {

class SenderHealth {
 public:
  struct Counts {
    std::atomic<std::uint64_t> sent = 0, failed = 0;
  };

  // Services are named as the operator has set them. The mail server may be empty. The file `note` gets a line for each service whose last attempt failed.
  SenderHealth(const std::vector<std::string>& push_services, const std::string& mail_server, std::filesystem::path note);

  // An empty trouble is a success. May write the file.
  void count(const std::string& service, const std::string& trouble);
  [[nodiscard]] const std::map<std::string, Counts>& counts() const { return counts_; }

 private:
  std::map<std::string, Counts> counts_;
  std::filesystem::path note_;
  std::mutex mutex_;
  std::map<std::string, std::string> troubles_;
};

}  // namespace caduceus
