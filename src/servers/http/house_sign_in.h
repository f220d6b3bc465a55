// Answers what is under /api/v1/house: signing in and out, and all that a person changes about it.
//
//   GET  house                  whose house it is, who is signed in here, his security keys; it shows that he is there
//                               `ended` says why this browser was signed out, if there is a reason to tell
//   GET  house/session          `ends_in` milliseconds at the latest, with a `warning` near the end; it does not count as use
//   POST house/sign-in?name=…   his passphrase → signed in, or a question for his security key
//   POST house/answer           the security key's answer → signed in
//   POST house/first-key        a new key's answer to a question that came with `enrol`, where keys are required → signed in
//   POST house/begin            a passphrase, and in the next line an invitation → signed in
//   POST house/sign-out
//   POST house/new-key          his passphrase → a question for a new security key
//   POST house/add-key          the new key's answer
//   POST house/remove-key?id=…  his passphrase
//   POST house/passphrase       his passphrase, and in the next line a new one → signed out
//
// A browser that came by single sign-on can only look and sign out. portal_launch.h has the requests under house/sign-on.
// A passphrase is a body of its own, since no parser wipes its copies. A question is answered once, and within minutes.
#pragma once

#include <map>
#include <mutex>

#include "servers/http/house_people.h"
#include "servers/http/page_service.h"
#include "servers/http/security_keys.h"

namespace caduceus {

// Knows who is signed in to a house, at which browsers. A person has one session open, however many browsers he uses.
// It ends after the last of them signed out, or was not used for long.
//
// A browser that came by single sign-on is a reader, and has a cookie of its own. While a person has only readers, the session has only the
// keys for reading. It is replaced when the first browser gives the passphrase, and again after the last such browser has gone.
class SignedIn {
 public:
  using Open = std::function<Result<std::shared_ptr<PageService>>()>;

  using Clock = std::chrono::steady_clock;

  // How long a browser stays signed in if nobody uses it, and at most.
  struct TimeLeft {
    Clock::duration idle, total;
  };

  struct Visitor {
    std::string person;
    Bytes32 browser{};
    bool only_reads = false;
    bool is_doctor = false;
  };

  // Cookies are for TLS alone if the house `is_secure`. REQUIRES: the settings and the rng outlive this.
  SignedIn(bool is_secure, const HouseSettings& settings, Rng& rng);

  // Lets a browser in, and opens the person's session if he has none. Returns the value of Set-Cookie. Errors: as open().
  // REQUIRES: of the calls of add() and close() for one person, none begins before the last one has ended.
  [[nodiscard]] Result<std::string> add(const std::string& person, const StaffCredentials& credentials, bool is_doctor, const Open& open);
  // Closes the session of who has no browser any more. If only readers are left, `open_reading` replaces it. Waits for his operations.
  void close(const std::string& person, const Open& open_reading);

  // Of a browser with both cookies, the one that had the passphrase counts. If they are two people's, the older one is signed out.
  [[nodiscard]] std::optional<Visitor> visitor(std::string_view cookies);
  // Notes that the identity provider has seen `subject` at this browser at that time. If the browser was signed in before then, and for
  // another subject, it is signed out, and the result is false.
  [[nodiscard]] bool continue_as(std::string_view cookies, const std::string& subject, Clock::time_point when);
  // Signs out this browser's reader, unless it is that subject's. Returns whether it has stayed.
  bool remove_reader(std::string_view cookies, std::string_view unless_subject = {});

  // Returns whose a browser with this header "Cookie" is. Empty: nobody is signed in there.
  [[nodiscard]] std::string person_at(std::string_view cookies);
  // Has something done with the pages of whose browser it is. It may wait for nothing. Returns false: nobody is signed in
  // there. A page in a frame says so in a header, and then only reads.
  bool with_pages(const HttpRequest& request, const std::function<void(PageService&, bool only_reads)>& work);
  // Says that somebody is there. Pages ask a lot by themselves, which does not show it.
  void use(std::string_view cookies);
  [[nodiscard]] std::optional<TimeLeft> time_left(std::string_view cookies);

  // Signs a browser out. Once its person has none, nothing that he asked for begins any more.
  // What remains is close().
  void remove(std::string_view cookies);
  // Signs out the browsers whose sessions have ended, and remembers why. Requests do not wait while it reads files.
  void remove_ended(const HousePeople& people);
  // Returns why this browser was signed out.
  [[nodiscard]] std::optional<Failure> why_ended(std::string_view cookies);
  // Keeps this browser signed in when the security key is removed.
  void release_key(std::string_view cookies, const Bytes& id);
  // Returns whose session close() would close or replace.
  [[nodiscard]] std::vector<std::string> abandoned_sessions();
  // Returns the answer to a browser that is not signed in.
  [[nodiscard]] HttpResponse refusal(std::string_view cookies, Language language);
  // Returns the value of Set-Cookie that takes the cookie away.
  [[nodiscard]] std::string no_cookie() const;
  // Returns the value of Set-Cookie for a cookie that also arrives after another site's redirect, and in its frame. It lasts as long as the
  // browser runs, unless a time is given.
  [[nodiscard]] std::string cross_site_cookie(std::string_view suffix, const std::string& value,
                                              std::optional<std::chrono::seconds> lasts = {}) const;
  [[nodiscard]] std::vector<std::string_view> cookie_values(std::string_view suffix, std::string_view cookies) const;

 private:
  struct Browser {
    std::string person;
    Clock::time_point began, used;
    StaffCredentials credentials;
    bool is_doctor = false;
  };
  struct OpenSession {
    std::shared_ptr<PageService> pages;
    bool only_reads = false;
  };
  struct Ended {
    Failure why;
    Clock::time_point at;
  };
  using Browsers = std::map<Bytes32, Browser>;  // by SHA-256 of the cookie

  [[nodiscard]] Browsers::iterator find(std::string_view cookies);
  [[nodiscard]] Browsers::iterator find_kind(std::string_view cookies, bool only_reads);
  [[nodiscard]] bool has_browser(const std::string& person, bool only_reads) const;
  [[nodiscard]] bool is_abandoned(const std::string& person, const OpenSession& session) const;
  Browsers::iterator sign_out(Browsers::iterator browser);
  [[nodiscard]] TimeLeft time_left(const Browser& browser) const;
  [[nodiscard]] Result<void> check_time(const Browser& browser) const;

  const std::string cookie_, ending_;  // "__Host-caduceus", "; Path=/; …"
  const HouseSettings& settings_;
  Rng& rng_;
  std::mutex mutex_;
  Browsers browsers_;
  std::map<Bytes32, Ended> ended_;  // by SHA-256 of the cookie
  std::map<std::string, OpenSession> sessions_;  // by person
};

class HouseSignIn {
 public:
  static constexpr std::uint64_t most_input = 16U << 10U;  // bytes

  // REQUIRES: all of these outlive this.
  HouseSignIn(const HouseSettings& settings, HttpServer& server, SignedIn& signed_in);

  [[nodiscard]] static bool is_for(const HttpRequest& request);
  void serve(HttpRequest request, WebSite site, Language language, std::function<void(HttpResponse)> answer);

  // Begins to review the links of single sign-on. REQUIRES: HousePerson::is_dismissed can answer.
  void start() { is_started_ = true; }
  [[nodiscard]] HousePeople& people() { return people_; }
  // Lets in a doctor whom the identity provider has named. Returns the value of Set-Cookie, which is empty if the browser keeps its cookie.
  // Errors: why the doctor may not sign in. REQUIRES: it runs on the person's thread.
  [[nodiscard]] Result<std::string> let_reader_in(const HouseAsker& asker);
  void log(const HouseAsker& asker, const std::string& action, bool is_done, const std::string& details = {}) const;

 private:
  struct Question {
    std::string name;
    SecretBytes passphrase;  // opens his session once his security key has answered
    std::chrono::steady_clock::time_point until;
    StaffCredentials credentials;
  };

  void look(const HouseAskerPointer& asker);
  void begin(const HouseAskerPointer& asker);
  void answer_question(const HouseAskerPointer& asker, const std::string& body);
  void change(const HouseAskerPointer& asker, const std::string& what, HttpRequest& request);
  void add_key(const HouseAskerPointer& asker, const std::string& body);
  void add_first_key(const HouseAskerPointer& asker, const std::string& body);
  // Checks and stores a new key, and returns its id. Only a person who `is_signed_in` may have one already.
  [[nodiscard]] tl::expected<Bytes, HttpResponse> store_key(const HouseAsker& asker, const HousePerson& person, const nlohmann::json& input,
                                                            bool is_signed_in);
  [[nodiscard]] HttpResponse remove_key(const HouseAsker& asker, const HousePerson& person, const Bytes& id);
  [[nodiscard]] HttpResponse session_end(const HouseAsker& asker);
  [[nodiscard]] HttpResponse sign_in(const HouseAsker& asker, const HousePerson& person);
  [[nodiscard]] HttpResponse let_in(const HouseAsker& asker, const HousePerson& person);
  [[nodiscard]] HttpResponse sign_out(const HouseAsker& asker);
  [[nodiscard]] HttpResponse change_passphrase(const HouseAsker& asker, const HousePerson& person, const SecretBytes& replacement);

  // Returns a new question, in hexadecimal digits.
  [[nodiscard]] std::string ask(const HouseAsker& asker);
  // Returns whose question this is, once.
  [[nodiscard]] std::optional<Question> take_question(const std::string& text);
  // Makes the asker the person whose passphrase led to the question in `input`. Otherwise answers, and returns false.
  [[nodiscard]] bool resume(HouseAsker& asker, const nlohmann::json& input);
  // Ends what is over.
  void look_after();
  void close(const std::string& name);
  // REQUIRES: it runs on the person's thread.
  void close_now(const std::string& name);
  [[nodiscard]] Result<std::shared_ptr<PageService>> open_reading(const std::string& name, Language language);

  const HouseSettings& settings_;
  HttpServer& server_;
  SignedIn& signed_in_;
  SystemRandom random_;
  std::mutex mutex_;
  std::map<std::string, Question> questions_;
  std::atomic<bool> is_started_ = false;
  std::chrono::steady_clock::time_point links_reviewed_;
  HousePeople people_;
};

}  // namespace caduceus
