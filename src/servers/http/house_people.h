// Does what may wait for the people of a house: for each of them one thing after the other, and for some only once his
// passphrase was right. To open a keystore takes 64 MiB and a tenth of a second, so two are opened at a time, and few
// may wait for that.
#pragma once

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "host/runtime/fair_share.h"
#include "servers/http/house_server.h"
#include "servers/http/security_keys.h"

namespace caduceus {

// Slows down who guesses passphrases. Each address, and each person, has some attempts, which come back one by one; only
// a wrong passphrase costs one. Attempts from where anybody has signed in before count apart: whoever guesses elsewhere
// does not keep him out there.
class SignInLimits {
 public:
  using Clock = std::chrono::steady_clock;

  // Returns for how long there is no attempt left. `address` is where the browser is, `person` a name that may be nobody's, or empty.
  [[nodiscard]] std::chrono::seconds wait(const std::string& address, const std::string& person, Clock::time_point now = Clock::now());
  // Takes an attempt of each.
  void failed(const std::string& address, const std::string& person, Clock::time_point now = Clock::now());
  void succeeded(const std::string& address);

 private:
  struct Allowance {
    std::string key;
    int attempts;                // at a time
    std::chrono::seconds pause;  // until one is back
  };
  [[nodiscard]] std::vector<Allowance> allowances(const std::string& address, const std::string& person) const;

  std::mutex mutex_;
  std::map<std::string, Clock::time_point> whole_at_;  // when all attempts are back; those that are back have none
  std::set<std::string> known_;  // the addresses where somebody has signed in
};

// What a browser signed in with. Its session lasts only while the person still has all of it.
struct StaffCredentials {
  Bytes32 keystore{};  // its SHA-256, which changes with the passphrase
  Bytes security_key{};  // its id; empty: none was used
  std::string role{};
  std::string subject{};  // who was at this browser, as the identity provider has said; empty: it has not
  bool only_reads = false;  // It came by single sign-on, without the passphrase, and is called a reader.
};

// Somebody who asks, and what it takes to let him in.
struct HouseAsker {
  std::string from;  // his address
  std::string cookies;
  WebSite site;
  Language language = Language::english;
  std::function<void(HttpResponse)> answer;
  std::string name;  // by which he signs in, or is signed in
  SecretBytes passphrase;
  StaffCredentials credentials{};
};
using HouseAskerPointer = std::shared_ptr<HouseAsker>;

class HousePeople {
 public:
  using Work = std::function<HttpResponse(const HousePerson&)>;

  // Does `again` now and then, on a thread that may wait. REQUIRES: the settings outlive this.
  HousePeople(const HouseSettings& settings, std::function<void()> again);
  HousePeople(const HousePeople&) = delete;
  HousePeople& operator=(const HousePeople&) = delete;
  ~HousePeople() { stop(); }
  // Waits for what is being done. What waits is never done, nor answered.
  void stop();

  [[nodiscard]] std::optional<HousePerson> find(const std::string& name) const;
  // Errors: why a session that began with these credentials has ended.
  [[nodiscard]] Result<void> check_session(const std::string& name, const StaffCredentials& credentials) const;
  // Answers the asker with what the work for him returns or throws; or that he is nobody here.
  void work_for(const HouseAskerPointer& asker, Work work);
  // Does so if his passphrase is right. Else he is told, and slowed down.
  void with_passphrase(const HouseAskerPointer& asker, Work work);
  // Does the same for work that answers the asker by itself, perhaps later.
  void after_passphrase(const HouseAskerPointer& asker, std::function<void(const HousePerson&)> work);
  // Has `begin` find out who a newcomer is, which may take long, and then works for him.
  void with_newcomer(const HouseAskerPointer& asker, std::function<Result<std::string>()> begin, Work work);
  // Has something done about a person after all that came before, whatever waits.
  void after_all(const std::string& name, std::function<void()> work);

 private:
  void work_on(boost::asio::thread_pool& thread, const HouseAskerPointer& asker, std::function<void()> work);
  [[nodiscard]] boost::asio::thread_pool& thread_of(const std::string& name);
  [[nodiscard]] bool may_try(const HouseAsker& asker);
  // Tries the asker's passphrase, and notes in the asker's credentials which keystore it was tried on.
  [[nodiscard]] Result<bool> opens(const std::optional<HousePerson>& person, HouseAsker& asker) const;
  void look_after();

  const HouseSettings& settings_;
  const std::function<void()> again_;
  SystemRandom random_;
  const Bytes nobodys_keystore_;  // is opened for a name that is nobody's
  SignInLimits limits_;
  std::mutex mutex_;  // guards the next one
  FairShare waiting_{200};  // work that has not begun, by the asker's network
  boost::asio::thread_pool first_{1}, second_{1};  // open keystores
  boost::asio::thread_pool newcomers_{1};  // waits for other computers
  boost::asio::thread_pool reviewer_{1};  // ends sessions on time, whatever the others wait for
  boost::asio::steady_timer timer_{reviewer_};
};

}  // namespace caduceus
