#include "servers/http/house_people.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <vector>

#include "core/crypto/primitives/hash.h"
#include "core/crypto/primitives/keystore.h"
#include "host/net/callers.h"
#include "host/store/durable_file.h"
#include "servers/http/account_links.h"
#include "servers/http/page_responses.h"

namespace caduceus {

std::vector<SignInLimits::Allowance> SignInLimits::allowances(const std::string& address, const std::string& person) const {
  const std::string network = caller_network(address);
  // A whole ward shares an address at a terminal server, and mistypes most when a shift begins.
  std::vector<Allowance> all{{"address " + network, 300, std::chrono::seconds(20)}};
  if (!person.empty()) all.push_back({known_.contains(network) ? person + " at " + network : person, 10, std::chrono::seconds(60)});
  return all;
}

std::chrono::seconds SignInLimits::wait(const std::string& address, const std::string& person, Clock::time_point now) {
  const std::scoped_lock lock(mutex_);
  std::chrono::seconds longest(0);
  for (const Allowance& one : allowances(address, person)) {
    if (const auto found = whole_at_.find(one.key); found != whole_at_.end())
      longest = std::max(longest, std::chrono::ceil<std::chrono::seconds>(found->second - now - (one.attempts - 1) * one.pause));
  }
  return longest;
}

void SignInLimits::failed(const std::string& address, const std::string& person, Clock::time_point now) {
  const std::scoped_lock lock(mutex_);
  std::erase_if(whole_at_, [&](const auto& one) { return one.second <= now; });
  for (const Allowance& one : allowances(address, person)) whole_at_.try_emplace(one.key, now).first->second += one.pause;
}

void SignInLimits::succeeded(const std::string& address) {
  const std::scoped_lock lock(mutex_);
  known_.insert(caller_network(address));
}

HousePeople::HousePeople(const HouseSettings& settings, std::function<void()> again)
    : settings_(settings),
      again_(std::move(again)),
      nobodys_keystore_(seal_keystore({}, SecretBytes(ByteView(random_.bytes<32>())), settings.keystore_cost, random_)) {
  look_after();
}

void HousePeople::stop() {
  for (auto* const one : {&first_, &second_, &newcomers_, &reviewer_}) one->stop();
  for (auto* const one : {&first_, &second_, &newcomers_, &reviewer_}) one->join();
}

void HousePeople::look_after() {
  timer_.expires_after(settings_.between_looks);
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    again_();
    look_after();
  });
}

std::optional<HousePerson> HousePeople::find(const std::string& name) const {
  return is_sign_in_name(name) ? settings_.find(name) : std::nullopt;
}

Result<void> HousePeople::check_session(const std::string& name, const StaffCredentials& credentials) const {
  const std::optional<HousePerson> person = find(name);
  if (!person) return failure("your account was removed. If this is a mistake, contact {0}"_t, {settings_.name});
  if (credentials.only_reads) {
    TRY_VOID(person->check_access());
    const auto link = person->open_reading ? settings_.links->in_force(name) : std::nullopt;
    if (link && link->subject_text() == credentials.subject) return {};
    return failure("your account is not linked: sign in with your passphrase, and link it under Your account"_t);
  }
  TRY(const SecretBytes keystore, load_keystore_file(person->keystore));
  if (sha256(keystore.expose()) != credentials.keystore) return failure("your passphrase was changed: sign in with the new one"_t);
  if (person->role != credentials.role) return failure("your role was changed: sign in again"_t);
  if (!credentials.security_key.empty()) {
    TRY(const std::vector<SecurityKey> keys, load_security_keys(person->folder));
    if (std::ranges::count(keys, credentials.security_key, &SecurityKey::id) == 0) {
      return failure("the security key that you signed in with was removed: sign in again"_t);
    }
  }
  return person->check_access();
}

boost::asio::thread_pool& HousePeople::thread_of(const std::string& name) {
  return std::hash<std::string>()(name) % 2 == 0 ? first_ : second_;
}

void HousePeople::after_all(const std::string& name, std::function<void()> work) { boost::asio::post(thread_of(name), std::move(work)); }

void HousePeople::work_on(boost::asio::thread_pool& thread, const HouseAskerPointer& asker, std::function<void()> work) {
  const std::string network = caller_network(asker->from);
  std::unique_lock taking(mutex_);
  const bool has_place = waiting_.take(network);
  taking.unlock();
  if (!has_place) return asker->answer(problem(429, asker->language, "the server is busy: try again in a moment"_t));
  boost::asio::post(thread, [this, asker, network, work = std::move(work)] {
    {
      const std::scoped_lock lock(mutex_);
      waiting_.give_back(network);
    }
    try {
      work();
    } catch (const std::exception& error) {
      asker->answer(problem(409, asker->language, Message(error.what())));
    }
  });
}

void HousePeople::work_for(const HouseAskerPointer& asker, Work work) {
  work_on(thread_of(asker->name), asker, [this, asker, work = std::move(work)] {
    const std::optional<HousePerson> person = find(asker->name);
    asker->answer(person ? work(*person) : problem(403, asker->language, "the name or the passphrase is not right"_t));
  });
}

// Whether there is an attempt left. If not, the asker is told. It is called just before the attempt, on the thread that makes all
// attempts for that name, so guesses that are sent at once gain nothing.
bool HousePeople::may_try(const HouseAsker& asker) {
  const std::chrono::seconds wait = limits_.wait(asker.from, asker.name);
  if (wait.count() > 0)
    asker.answer(problem(429, asker.language,
                         Message("too many wrong passphrases were typed: try again in {0} seconds"_t, {std::to_string(wait.count())})));
  return wait.count() == 0;
}

void HousePeople::with_passphrase(const HouseAskerPointer& asker, Work work) {
  after_passphrase(asker, [asker, work = std::move(work)](const HousePerson& person) { asker->answer(work(person)); });
}

void HousePeople::after_passphrase(const HouseAskerPointer& asker, std::function<void(const HousePerson&)> work) {
  work_on(thread_of(asker->name), asker, [this, asker, work = std::move(work)] {
    if (!may_try(*asker)) return;
    const std::optional<HousePerson> person = find(asker->name);
    const Result<bool> is_right = opens(person, *asker);
    if (!is_right) return asker->answer(problem(409, asker->language, is_right.error()));
    // A name that is nobody's may be a passphrase in the wrong field.
    if (person && settings_.on_passphrase) settings_.on_passphrase(asker->name, asker->from, *is_right);
    if (!*is_right) {
      limits_.failed(asker->from, asker->name);
      return asker->answer(problem(403, asker->language, "the name or the passphrase is not right"_t));
    }
    limits_.succeeded(asker->from);
    work(*person);
  });
}

void HousePeople::with_newcomer(const HouseAskerPointer& asker, std::function<Result<std::string>()> begin, Work work) {
  work_on(newcomers_, asker, [this, asker, begin = std::move(begin), work = std::move(work)] {
    if (!may_try(*asker)) return;
    auto name = begin();
    if (!name) {
      limits_.failed(asker->from, "");
      return asker->answer(problem(409, asker->language, name.error()));
    }
    asker->name = *std::move(name);
    with_passphrase(asker, work);
  });
}

Result<bool> HousePeople::opens(const std::optional<HousePerson>& person, HouseAsker& asker) const {
  SecretBytes sealed{ByteView(nobodys_keystore_)};
  if (person) {
    TRY(sealed, load_keystore_file(person->keystore));
    asker.credentials.role = person->role;
  }
  asker.credentials.keystore = sha256(sealed.expose());
  const auto content = open_keystore(sealed.expose(), asker.passphrase);
  if (content) return person.has_value();
  if (content.error() == Reject::keystore_passphrase) return false;
  return failure(person->keystore.string() + ": " + std::string(explain(content.error())));
}

}  // namespace caduceus
