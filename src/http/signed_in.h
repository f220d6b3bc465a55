// Knows who is signed in to a house, at which browsers. A person has one session open, however many browsers he uses.
// It ends after the last of them signed out, or was not used for long.
#pragma once

#include <map>
#include <mutex>

#include "http/page_service.h"

namespace caduceus {

class SignedIn {
 public:
  using Open = std::function<Result<std::shared_ptr<PageService>>()>;

  using Clock = std::chrono::steady_clock;

  // Cookies are for TLS alone if the house `is_secure`. REQUIRES: the rng outlives this.
  SignedIn(bool is_secure, std::chrono::milliseconds unused, std::function<Clock::time_point()> now, Rng& rng);

  // Lets a browser in, and opens the person's session if he has none. Returns the value of Set-Cookie. Errors: as open().
  // REQUIRES: of the calls of add() and close() for one person, none begins before the last one has ended.
  [[nodiscard]] Result<std::string> add(const std::string& person, const Open& open);
  // Closes the session of who has no browser any more. Waits for his operations.
  void close(const std::string& person);

  // Returns whose a browser with this header "Cookie" is. Empty: nobody is signed in there.
  [[nodiscard]] std::string person_at(std::string_view cookies);
  // Has something done with the pages of whose browser it is. It may wait for nothing. Returns false: nobody is signed in
  // there.
  bool with_pages(std::string_view cookies, const std::function<void(PageService&)>& work);
  // Says that somebody is there. Pages ask a lot by themselves, which does not show it.
  void use(std::string_view cookies);

  // Signs a browser out, or all browsers of a person. Once he has none, nothing that he asked for begins any more.
  // What remains is close().
  void remove(std::string_view cookies);
  void remove_all(const std::string& person);
  // Signs out browsers that were not used for long, and persons who may not stay. Returns who has a session, and no
  // browser.
  [[nodiscard]] std::vector<std::string> remove_unused(const std::function<bool(const std::string& person)>& may_stay);
  // Returns the value of Set-Cookie that takes the cookie away.
  [[nodiscard]] std::string no_cookie() const;

 private:
  struct Browser {
    std::string person;
    Clock::time_point used;
  };
  using Browsers = std::map<Bytes32, Browser>;  // by SHA-256 of the cookie

  [[nodiscard]] Browsers::iterator find(std::string_view cookies);
  [[nodiscard]] bool has_browser(const std::string& person) const;
  Browsers::iterator sign_out(Browsers::iterator browser);
  void remove_if(const std::function<bool(const Browser&)>& is_over);

  const std::string cookie_, ending_;  // "__Host-caduceus", "; Path=/; …"
  const std::chrono::milliseconds unused_;
  const std::function<Clock::time_point()> now_;
  Rng& rng_;
  std::mutex mutex_;
  Browsers browsers_;
  std::map<std::string, std::shared_ptr<PageService>> sessions_;  // by person
};

}  // namespace caduceus
