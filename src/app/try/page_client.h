// Runs operations through the web API of a `patient serve` or `doctor serve` on this computer, as its web app does. The
// server then stays the only program that opens the member's folder.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "core/base/result.h"

namespace caduceus {

class PageClient {
 public:
  // Signs in by a link of the server, which this uses up. A request waits until it is answered or `is_cancelled` says so.
  // Errors: the server does not answer, or refuses the link.
  [[nodiscard]] static Result<PageClient> sign_in(const std::string& link, std::function<bool()> is_cancelled);

  // Runs an operation, as "patient/sync", and returns its report. Errors: the server's, also for an incomplete result.
  [[nodiscard]] Result<nlohmann::json> call(const std::string& operation, const nlohmann::json& input);
  // Uploads a file, and returns the id by which an operation's input names it.
  [[nodiscard]] Result<std::string> upload(const std::filesystem::path& file);

 private:
  using Handle = std::unique_ptr<void, void (*)(void*)>;
  PageClient(Handle curl, std::string origin, std::function<bool()> is_cancelled)
      : curl_(std::move(curl)), origin_(std::move(origin)), is_cancelled_(std::move(is_cancelled)) {}
  // Sends a GET without a content type, and else a POST. Errors: no answer, or one with an error status.
  [[nodiscard]] Result<nlohmann::json> request(const std::string& url, const std::string& content_type, const std::string& body);

  Handle curl_;  // keeps the cookie
  std::string origin_;
  std::function<bool()> is_cancelled_;
};

}  // namespace caduceus
