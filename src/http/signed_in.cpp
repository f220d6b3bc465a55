#include "http/signed_in.h"

#include "core/crypto/hash.h"

namespace caduceus {

// A browser takes a cookie whose name begins with __Host- from this very server alone, and over TLS.
SignedIn::SignedIn(bool is_secure, std::chrono::milliseconds unused, std::function<Clock::time_point()> now, Rng& rng)
    : cookie_(is_secure ? "__Host-caduceus" : "caduceus-house"),
      ending_(std::string("; Path=/; HttpOnly; SameSite=Strict") + (is_secure ? "; Secure" : "")),
      unused_(unused),
      now_(std::move(now)),
      rng_(rng) {}

Result<std::string> SignedIn::add(const std::string& person, const Open& open) {
  const auto has_session = [&] {
    const std::scoped_lock lock(mutex_);
    return sessions_.contains(person);
  };
  std::shared_ptr<PageService> opened;
  if (!has_session()) {
    TRY(opened, open());
  }
  const std::scoped_lock lock(mutex_);
  if (opened) sessions_.emplace(person, std::move(opened));
  const std::string token = to_hex(rng_.bytes<16>());
  browsers_[sha256(as_bytes(token))] = {person, now_()};
  return cookie_ + "=" + token + ending_;
}

void SignedIn::close(const std::string& person) {
  std::shared_ptr<PageService> closed;  // ends without the lock
  const std::scoped_lock lock(mutex_);
  const auto found = sessions_.find(person);
  if (found == sessions_.end() || has_browser(person)) return;
  closed = std::move(found->second);
  sessions_.erase(found);
}

bool SignedIn::has_browser(const std::string& person) const {
  return std::ranges::any_of(browsers_, [&](const auto& one) { return one.second.person == person; });
}

SignedIn::Browsers::iterator SignedIn::find(std::string_view cookies) {
  for (const std::string_view one : cookies_named(cookie_, cookies)) {
    const auto found = browsers_.find(sha256(as_bytes(one)));
    if (found != browsers_.end() && now_() - found->second.used <= unused_) return found;
  }
  return browsers_.end();
}

std::string SignedIn::person_at(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  const auto found = find(cookies);
  return found == browsers_.end() ? "" : found->second.person;
}

bool SignedIn::with_pages(std::string_view cookies, const std::function<void(PageService&)>& work) {
  const std::scoped_lock lock(mutex_);
  const auto found = find(cookies);
  if (found == browsers_.end()) return false;
  work(*sessions_.at(found->second.person));
  return true;
}

void SignedIn::use(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  if (const auto found = find(cookies); found != browsers_.end()) found->second.used = now_();
}

SignedIn::Browsers::iterator SignedIn::sign_out(Browsers::iterator browser) {
  const std::string person = browser->second.person;
  const auto next = browsers_.erase(browser);
  if (!has_browser(person)) sessions_.at(person)->drop_waiting();
  return next;
}

void SignedIn::remove(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  if (const auto found = find(cookies); found != browsers_.end()) sign_out(found);
}

void SignedIn::remove_if(const std::function<bool(const Browser&)>& is_over) {
  for (auto one = browsers_.begin(); one != browsers_.end();) {
    if (!is_over(one->second)) {
      ++one;
      continue;
    }
    // The page that is open there asks again, and finds that it is signed out.
    sessions_.at(one->second.person)->end_streams();
    one = sign_out(one);
  }
}

void SignedIn::remove_all(const std::string& person) {
  const std::scoped_lock lock(mutex_);
  remove_if([&](const Browser& one) { return one.person == person; });
}

std::vector<std::string> SignedIn::remove_unused(const std::function<bool(const std::string& person)>& may_stay) {
  const std::scoped_lock lock(mutex_);
  const Clock::time_point now = now_();
  remove_if([&](const Browser& one) { return now - one.used > unused_ || !may_stay(one.person); });
  std::vector<std::string> alone;
  for (const auto& [person, session] : sessions_) {
    if (!has_browser(person)) alone.push_back(person);
  }
  return alone;
}

std::string SignedIn::no_cookie() const { return cookie_ + "=" + ending_ + "; Max-Age=0"; }

}  // namespace caduceus
