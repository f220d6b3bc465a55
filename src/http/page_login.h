// Lets the owner of a folder see its pages, and nobody else who can reach this computer's ports: by a link that works
// once, and from then on by a cookie.
#pragma once

#include <filesystem>
#include <optional>

#include "core/base/result.h"
#include "core/base/rng.h"
#include "core/base/secret.h"

namespace caduceus {

class PageLogin {
 public:
  static constexpr std::uint64_t days = 30;  // for which a cookie is good

  // Cookies are made under a key that follows from the member's table key, so that they outlive the program.
  // REQUIRES: the rng outlives this.
  PageLogin(const std::filesystem::path& folder, const SecretKey& table_key, Rng& rng);
  PageLogin(const PageLogin&) = delete;
  PageLogin& operator=(const PageLogin&) = delete;
  ~PageLogin();  // removes the file if it has the link of this one, which leads nowhere then

  // Makes a new link to pages at this address, "http://127.0.0.1:7080", and writes it to FOLDER/page-link, which only
  // its owner can read. Its token is drawn, unless one is given. Errors: the file cannot be written, and the link before
  // it still works.
  [[nodiscard]] Result<void> make_link(const std::string& address, std::string token = {});
  [[nodiscard]] const std::string& link() const { return link_; }
  [[nodiscard]] const std::filesystem::path& link_file() const { return file_; }

  [[nodiscard]] bool is_link(std::string_view token) const;
  // Returns the value of Set-Cookie for a browser that is let in.
  [[nodiscard]] std::string new_cookie() const;
  // Whether a header "Cookie" has one of this folder's cookies that is still good.
  [[nodiscard]] bool knows(std::string_view cookies) const;

 private:
  [[nodiscard]] Bytes32 proof_of(std::uint64_t until) const;

  std::filesystem::path file_;
  SecretKey key_;
  Rng& rng_;
  // All programs on this computer share a browser's cookies, whatever their port: each folder's has a name of its own.
  std::string name_;
  std::string token_, link_;
};

}  // namespace caduceus
