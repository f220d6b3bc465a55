#include "servers/http/house_sign_in.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "client/words/messages.h"
#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/crypto/primitives/hash.h"
#include "host/runtime/system.h"
#include "servers/http/account_links.h"
#include "servers/http/page_responses.h"

namespace caduceus {
namespace {

using nlohmann::json;
using std::chrono::steady_clock;

constexpr std::string_view house_path = "/api/v1/house";
constexpr std::string_view reader_cookie = "-reader";  // follows the name of the other cookie
constexpr std::chrono::minutes longest_question{3};
constexpr std::size_t longest_key_name = 100;

SecretBytes take_secret(std::string& body) {
  SecretBytes secret(as_bytes(body));
  wipe(body.data(), body.size());
  return secret;
}

// Takes what follows the first line away from a text, and returns it.
SecretBytes take_second_line(SecretBytes& text) {
  const ByteView all = text.expose();
  const auto size = static_cast<std::size_t>(std::ranges::find(all, Byte{'\n'}) - all.begin());
  SecretBytes rest(all.subspan(std::min(all.size(), size + 1)));
  text.resize(size);
  return rest;
}

std::string text_in(const json& input, const char* key) {
  const auto found = input.find(key);
  return found != input.end() && found->is_string() ? found->get<std::string>() : "";
}
Bytes bytes_in(const json& input, const char* key) { return from_hex(text_in(input, key)).value_or(Bytes()); }
KeyAnswer answer_in(const json& input) { return {bytes_in(input, "client_data"), bytes_in(input, "authenticator_data")}; }

HttpResponse refused_key(Language language, KeyFault fault) {
  switch (fault) {
    case KeyFault::unverified:
      return problem(403, language, "the security key did not ask for a PIN or fingerprint: set a PIN on it first"_t);
    case KeyFault::copied:
      return problem(
          403, language,
          "somebody may have a copy of this security key, since its counter went backwards: remove it, and tell your hospital"_t);
    default: return problem(403, language, "the security key was not accepted: try again, with the key that you added here"_t);
  }
}

}  // namespace

// A browser takes a cookie whose name begins with __Host- from this very server alone, and over TLS.
SignedIn::SignedIn(bool is_secure, const HouseSettings& settings, Rng& rng)
    : cookie_(is_secure ? "__Host-caduceus" : "caduceus-house"),
      ending_(std::string("; Path=/; HttpOnly; SameSite=Strict") + (is_secure ? "; Secure" : "")),
      settings_(settings),
      rng_(rng) {}

Result<std::string> SignedIn::add(const std::string& person, const StaffCredentials& credentials, bool is_doctor, const Open& open) {
  const auto has_session = [&] {
    const std::scoped_lock lock(mutex_);
    const auto found = sessions_.find(person);
    return found != sessions_.end() && (credentials.only_reads || !found->second.only_reads);
  };
  OpenSession other{nullptr, credentials.only_reads};  // A replaced one ends without the lock.
  if (!has_session()) {
    TRY(other.pages, open());
  }
  const std::scoped_lock lock(mutex_);
  if (other.pages) std::swap(sessions_[person], other);
  const std::string token = to_hex(rng_.bytes<16>());
  browsers_[sha256(as_bytes(token))] = {person, settings_.now(), settings_.now(), credentials, is_doctor};
  return credentials.only_reads ? cross_site_cookie(reader_cookie, token) : cookie_ + "=" + token + ending_;
}

void SignedIn::close(const std::string& person, const Open& open_reading) {
  OpenSession other{nullptr, true};  // The closed one ends without the lock.
  std::unique_lock lock(mutex_);
  const auto found = sessions_.find(person);
  if (found == sessions_.end() || !is_abandoned(person, found->second)) return;
  if (has_browser(person, true)) {
    lock.unlock();
    other.pages = open_reading().value_or(nullptr);
    lock.lock();
  }
  std::swap(found->second, other);
  if (found->second.pages) return;
  sessions_.erase(found);
  std::erase_if(browsers_, [&](const auto& one) { return one.second.person == person; });
}

bool SignedIn::has_browser(const std::string& person, bool only_reads) const {
  return std::ranges::any_of(
      browsers_, [&](const auto& one) { return one.second.person == person && one.second.credentials.only_reads == only_reads; });
}

bool SignedIn::is_abandoned(const std::string& person, const OpenSession& session) const {
  return !has_browser(person, session.only_reads);
}

SignedIn::Browsers::iterator SignedIn::find_kind(std::string_view cookies, bool only_reads) {
  for (const std::string_view one : cookie_values(only_reads ? reader_cookie : "", cookies)) {
    const auto found = browsers_.find(sha256(as_bytes(one)));
    if (found != browsers_.end() && found->second.credentials.only_reads == only_reads && check_time(found->second)) return found;
  }
  return browsers_.end();
}

SignedIn::Browsers::iterator SignedIn::find(std::string_view cookies) {
  const auto full = find_kind(cookies, false), reader = find_kind(cookies, true);
  if (full == browsers_.end()) return reader;
  if (reader == browsers_.end() || reader->second.person == full->second.person) return full;
  const bool is_reader_newer = reader->second.began > full->second.began;
  const auto older = is_reader_newer ? full : reader;
  sessions_.at(older->second.person).pages->end_streams();
  sign_out(older);
  return is_reader_newer ? reader : full;
}

std::optional<SignedIn::Visitor> SignedIn::visitor(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  const auto found = find(cookies);
  if (found == browsers_.end()) return std::nullopt;
  return Visitor{found->second.person, found->first, found->second.credentials.only_reads, found->second.is_doctor};
}

std::string SignedIn::person_at(std::string_view cookies) { return visitor(cookies).value_or(Visitor{}).person; }

bool SignedIn::continue_as(std::string_view cookies, const std::string& subject, Clock::time_point when) {
  const std::scoped_lock lock(mutex_);
  const auto found = find(cookies);
  if (found == browsers_.end()) return false;
  StaffCredentials& credentials = found->second.credentials;
  if (!credentials.only_reads && (credentials.subject.empty() || found->second.began >= when)) credentials.subject = subject;
  if (credentials.subject == subject) return true;
  ended_.emplace(found->first,
                 Ended{Failure("another user of the EHR was signed in at this browser: sign in yourself"_t), settings_.now()});
  sessions_.at(found->second.person).pages->end_streams();
  sign_out(found);
  return false;
}

bool SignedIn::remove_reader(std::string_view cookies, std::string_view unless_subject) {
  const std::scoped_lock lock(mutex_);
  const auto found = find_kind(cookies, true);
  if (found == browsers_.end()) return false;
  if (found->second.credentials.subject == unless_subject) {
    found->second.used = settings_.now();
    return true;
  }
  sessions_.at(found->second.person).pages->end_streams();
  sign_out(found);
  return false;
}

bool SignedIn::with_pages(const HttpRequest& request, const std::function<void(PageService&, bool)>& work) {
  const std::scoped_lock lock(mutex_);
  const auto found = find(request.header("cookie"));
  if (found == browsers_.end()) return false;
  work(*sessions_.at(found->second.person).pages, found->second.credentials.only_reads || !request.header("x-in-frame").empty());
  return true;
}

void SignedIn::use(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  if (const auto found = find(cookies); found != browsers_.end()) found->second.used = settings_.now();
}

SignedIn::Browsers::iterator SignedIn::sign_out(Browsers::iterator browser) {
  const std::string person = browser->second.person;
  const bool only_read = browser->second.credentials.only_reads;
  const auto next = browsers_.erase(browser);
  const OpenSession& session = sessions_.at(person);
  if (!is_abandoned(person, session)) return next;
  if (!only_read && settings_.on_signed_out) settings_.on_signed_out(person);
  session.pages->drop_waiting();
  return next;
}

void SignedIn::remove(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  for (auto found = find(cookies); found != browsers_.end(); found = find(cookies)) sign_out(found);
}

SignedIn::TimeLeft SignedIn::time_left(const Browser& browser) const {
  const Clock::time_point now = settings_.now();
  return {browser.used + settings_.unused - now, browser.began + settings_.longest_session - now};
}

std::optional<SignedIn::TimeLeft> SignedIn::time_left(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  const auto found = find(cookies);
  return found == browsers_.end() ? std::nullopt : std::optional(time_left(found->second));
}

Result<void> SignedIn::check_time(const Browser& browser) const {
  const TimeLeft left = time_left(browser);
  if (std::min(left.idle, left.total) > Clock::duration::zero()) return {};
  if (left.idle < left.total) return failure("you were signed out because the page was not used: sign in again"_t);
  return failure("your session reached its time limit: sign in again"_t);
}

void SignedIn::remove_ended(const HousePeople& people) {
  const Browsers all = [&] {
    const std::scoped_lock lock(mutex_);
    std::erase_if(ended_, [&](const auto& one) { return settings_.now() - one.second.at > settings_.longest_session; });
    return browsers_;
  }();
  for (const auto& [cookie, browser] : all) {
    Result<void> lasts = people.check_session(browser.person, browser.credentials);
    const std::scoped_lock lock(mutex_);
    const auto found = browsers_.find(cookie);
    if (found == browsers_.end() || found->second.credentials.security_key != browser.credentials.security_key) continue;
    if (lasts) lasts = check_time(found->second);
    if (lasts) continue;
    ended_.emplace(cookie, Ended{lasts.error(), settings_.now()});
    sessions_.at(browser.person).pages->end_streams();
    sign_out(found);
  }
}

std::optional<Failure> SignedIn::why_ended(std::string_view cookies) {
  const std::scoped_lock lock(mutex_);
  std::vector<std::string_view> values = cookie_values("", cookies);
  std::ranges::copy(cookie_values(reader_cookie, cookies), std::back_inserter(values));
  for (const std::string_view one : values) {
    const Bytes32 cookie = sha256(as_bytes(one));
    if (const auto found = ended_.find(cookie); found != ended_.end()) return found->second.why;
    if (!browsers_.contains(cookie)) continue;
    if (const auto lasts = check_time(browsers_.at(cookie)); !lasts) return lasts.error();
  }
  return std::nullopt;
}

HttpResponse SignedIn::refusal(std::string_view cookies, Language language) {
  const std::optional<Failure> why = why_ended(cookies);
  return problem(401, language, why.value_or("sign in first: this browser is not signed in, or its session has expired"_t));
}

void SignedIn::release_key(std::string_view cookies, const Bytes& id) {
  const std::scoped_lock lock(mutex_);
  const auto found = find(cookies);
  if (found != browsers_.end() && found->second.credentials.security_key == id) found->second.credentials.security_key.clear();
}

std::vector<std::string> SignedIn::abandoned_sessions() {
  const std::scoped_lock lock(mutex_);
  std::vector<std::string> alone;
  for (const auto& [person, session] : sessions_) {
    if (is_abandoned(person, session)) alone.push_back(person);
  }
  return alone;
}

std::string SignedIn::no_cookie() const { return cookie_ + "=" + ending_ + "; Max-Age=0"; }

// Browsers accept Secure without TLS on loopback.
std::string SignedIn::cross_site_cookie(std::string_view suffix, const std::string& value,
                                        std::optional<std::chrono::seconds> lasts) const {
  return cookie_ + std::string(suffix) + "=" + value + "; Path=/; HttpOnly; Secure; SameSite=None; Partitioned" +
         (lasts ? "; Max-Age=" + std::to_string(lasts->count()) : "");
}

std::vector<std::string_view> SignedIn::cookie_values(std::string_view suffix, std::string_view cookies) const {
  return cookies_named(cookie_ + std::string(suffix), cookies);
}

HouseSignIn::HouseSignIn(const HouseSettings& settings, HttpServer& server, SignedIn& signed_in)
    : settings_(settings), server_(server), signed_in_(signed_in), people_(settings, [this] { look_after(); }) {}

bool HouseSignIn::is_for(const HttpRequest& request) {
  return request.path == house_path || request.path.starts_with(std::string(house_path) + "/");
}

void HouseSignIn::serve(HttpRequest request, WebSite site, Language language, std::function<void(HttpResponse)> answer) {
  const auto asker = std::make_shared<HouseAsker>(
      HouseAsker{std::move(request.from), std::string(request.header("cookie")), std::move(site), language, std::move(answer), {}, {}});
  const std::string what = request.path.substr(std::min(request.path.size(), house_path.size() + 1));
  if (request.method != "POST") {
    if (what.empty()) return look(asker);
    if (what == "session") return asker->answer(session_end(*asker));
    return asker->answer(problem(405, language, Message("{0} requires the method {1}"_t, {request.path, "POST"})));
  }
  if (what == "answer") return answer_question(asker, request.body);
  if (what == "first-key") return add_first_key(asker, request.body);
  if (what == "begin") {
    asker->passphrase = take_secret(request.body);
    return begin(asker);
  }
  if (what != "sign-in") return change(asker, what, request);
  asker->name = request.argument("name").value_or("");
  std::ranges::transform(asker->name, asker->name.begin(), [](char one) { return one >= 'A' && one <= 'Z' ? char(one + 32) : one; });
  asker->passphrase = take_secret(request.body);
  people_.with_passphrase(asker, [this, asker](const HousePerson& person) { return sign_in(*asker, person); });
}

// Does what needs a person who is signed in.
void HouseSignIn::change(const HouseAskerPointer& asker, const std::string& what, HttpRequest& request) {
  const std::optional<SignedIn::Visitor> visitor = signed_in_.visitor(asker->cookies);
  if (!visitor) return asker->answer(signed_in_.refusal(asker->cookies, asker->language));
  asker->name = visitor->person;
  if (what == "sign-out") return asker->answer(sign_out(*asker));
  if (visitor->only_reads) return asker->answer(reader_refusal(asker->language));
  if (what == "add-key") return add_key(asker, request.body);
  asker->passphrase = take_secret(request.body);
  if (what == "new-key") {
    return people_.with_passphrase(asker, [this, asker](const HousePerson&) { return json_response({{"question", ask(*asker)}}); });
  }
  if (what == "remove-key") {
    return people_.with_passphrase(asker, [this, asker, id = request.argument("id").value_or("")](const HousePerson& person) {
      return remove_key(*asker, person, from_hex(id).value_or(Bytes()));
    });
  }
  if (what == "passphrase") {
    const auto replacement = std::make_shared<SecretBytes>(take_second_line(asker->passphrase));
    return people_.with_passphrase(
        asker, [this, asker, replacement](const HousePerson& person) { return change_passphrase(*asker, person, *replacement); });
  }
  asker->answer(problem(404, asker->language, Message("there is nothing at {0}"_t, {request.path})));
}

void HouseSignIn::look(const HouseAskerPointer& asker) {
  signed_in_.use(asker->cookies);
  const SignedIn::Visitor visitor = signed_in_.visitor(asker->cookies).value_or(SignedIn::Visitor{});
  asker->name = visitor.person;
  json all{{"house", settings_.name}, {"begins", bool(settings_.begin)}, {"name", asker->name}, {"keys", json::array()}};
  if (settings_.requires_security_keys) all["requires_keys"] = true;
  if (const auto why = signed_in_.why_ended(asker->cookies)) all["ended"] = in_words(asker->language, *why);
  if (settings_.links && (asker->name.empty() || visitor.is_doctor)) all["single_sign_on"] = true;
  if (visitor.only_reads) all["only_reads"] = true;
  if (asker->name.empty() || visitor.only_reads) return asker->answer(json_response(all));
  people_.work_for(asker, [this, all, name = asker->name, language = asker->language](const HousePerson& person) {
    const auto keys = load_security_keys(person.folder);
    if (!keys) return problem(409, language, keys.error());
    json with_keys = all;
    if (const auto link = settings_.links ? settings_.links->in_force(name) : std::nullopt) with_keys["linked"] = link->account.value;
    for (const SecurityKey& one : *keys) {
      with_keys["keys"].push_back({{"id", to_hex(one.id)}, {"name", one.name}, {"host", one.host}, {"added", one.added.value()}});
    }
    return json_response(with_keys);
  });
}

void HouseSignIn::begin(const HouseAskerPointer& asker) {
  const auto refused = [&](unsigned status, Wording phrase) {
    asker->answer(problem(status, asker->language, Message(phrase, {std::to_string(shortest_passphrase)})));
  };
  const SecretBytes second_line = take_second_line(asker->passphrase);
  if (!settings_.begin) return refused(404, "invitations cannot be used here: use yours with caduceus doctor start"_t);
  if (is_too_short(asker->passphrase))
    return refused(400, "the passphrase is too short: use at least {0} characters, ideally several words that are hard to guess"_t);
  people_.with_newcomer(
      asker,
      [this, asker, invitation = std::string(as_text(second_line.expose()))] {
        return settings_.begin(invitation, asker->passphrase, asker->language);
      },
      [this, asker](const HousePerson& person) {
        log(*asker, "start-doctor", true);
        return sign_in(*asker, person);
      });
}

// Lets a person in whose passphrase was right, or asks his security key.
HttpResponse HouseSignIn::sign_in(const HouseAsker& asker, const HousePerson& person) {
  const auto keys = load_security_keys(person.folder);
  if (!keys) return problem(409, asker.language, keys.error());
  if (keys->empty()) {
    if (!settings_.requires_security_keys || is_security_key_waived(person.folder)) return let_in(asker, person);
    return json_response({{"question", ask(asker)}, {"enrol", asker.name}});
  }
  json ids = json::array();
  for (const SecurityKey& one : *keys) {
    if (one.host == asker.site.host) ids.push_back(to_hex(one.id));
  }
  if (ids.empty())
    return problem(409, asker.language,
                   Message("your security key works only where you added it: open this page as https://{0}"_t, {keys->front().host}));
  return json_response({{"question", ask(asker)}, {"keys", ids}});
}

HttpResponse HouseSignIn::let_in(const HouseAsker& asker, const HousePerson& person) {
  const Result<void> allowed = people_.check_session(asker.name, asker.credentials);
  log(asker, "sign-in", allowed.has_value(),
      std::string("method=passphrase security-key=") + (asker.credentials.security_key.empty() ? "no" : "yes"));
  if (!allowed) return problem(403, asker.language, allowed.error());
  // A session that was opened with an earlier passphrase is not joined.
  signed_in_.remove_ended(people_);
  close_now(asker.name);
  StaffCredentials credentials = asker.credentials;
  if (settings_.links && person.open_reading) {
    settings_.links->prolong(asker.name);
    credentials.subject = settings_.links->in_force(asker.name).value_or(AccountLink{}).subject_text();
  }
  const auto cookie = signed_in_.add(asker.name, credentials, bool(person.open_reading),
                                     [&] { return person.open(asker.passphrase, server_, asker.language); });
  if (!cookie) return problem(409, asker.language, cookie.error());
  static_cast<void>(sign_out(asker));  // who was signed in at this browser before
  HttpResponse response = json_response({{"name", asker.name}});
  response.headers.emplace_back("Set-Cookie", *cookie);
  return response;
}

Result<std::string> HouseSignIn::let_reader_in(const HouseAsker& asker) {
  const Result<void> allowed = people_.check_session(asker.name, asker.credentials);
  log(asker, "sign-in", allowed.has_value(), "method=single-sign-on");
  signed_in_.remove_ended(people_);
  // Another tab may be showing a chart under the cookie that the browser has.
  if (signed_in_.remove_reader(asker.cookies, allowed ? asker.credentials.subject : "")) return "";
  TRY_VOID(allowed);
  return signed_in_.add(asker.name, asker.credentials, true, [&] { return open_reading(asker.name, asker.language); });
}

Result<std::shared_ptr<PageService>> HouseSignIn::open_reading(const std::string& name, Language language) {
  const std::optional<HousePerson> person = people_.find(name);
  if (!person || !person->open_reading) return failure("only doctors open charts from the EHR, or use single sign-on"_t);
  TRY(const SecretBytes keys, settings_.links->keys_of(name));
  return person->open_reading(keys, server_, language);
}

HttpResponse HouseSignIn::sign_out(const HouseAsker& asker) {
  const std::string name = signed_in_.person_at(asker.cookies);
  signed_in_.remove(asker.cookies);
  if (!name.empty()) close(name);
  HttpResponse response = json_response(json::object());
  response.headers.emplace_back("Set-Cookie", signed_in_.no_cookie());
  return response;
}

HttpResponse HouseSignIn::change_passphrase(const HouseAsker& asker, const HousePerson& person, const SecretBytes& replacement) {
  if (is_too_short(replacement)) {
    return problem(400, asker.language,
                   Message("the passphrase is too short: use at least {0} characters, ideally several words that are hard to guess"_t,
                           {std::to_string(shortest_passphrase)}));
  }
  if (const auto changed = person.change_passphrase(asker.passphrase, replacement); !changed)
    return problem(409, asker.language, changed.error());
  log(asker, "change-passphrase", true);
  signed_in_.remove_ended(people_);  // the open session has the old one
  close(asker.name);
  return sign_out(asker);
}

void HouseSignIn::answer_question(const HouseAskerPointer& asker, const std::string& body) {
  const json input = parse_json(body);
  if (!resume(*asker, input)) return;
  asker->credentials.security_key = bytes_in(input, "id");
  people_.work_for(asker, [this, asker, input](const HousePerson& person) {
    auto keys = load_security_keys(person.folder);
    if (!keys) return problem(409, asker->language, keys.error());
    const auto key = std::ranges::find(*keys, bytes_in(input, "id"), &SecurityKey::id);
    if (key == keys->end()) return refused_key(asker->language, KeyFault::public_key);
    const auto counter = check_key(*key, answer_in(input), bytes_in(input, "signature"), bytes_in(input, "question"), asker->site);
    if (!counter) {
      log(*asker, "sign-in", false, "security-key=wrong");
      return refused_key(asker->language, counter.error());
    }
    key->counter = *counter;
    if (const auto saved = save_security_keys(person.folder, *keys); !saved) return problem(409, asker->language, saved.error());
    return let_in(*asker, person);
  });
}

void HouseSignIn::add_key(const HouseAskerPointer& asker, const std::string& body) {
  const json input = parse_json(body);
  const auto question = take_question(text_in(input, "question"));
  if (!question || question->name != asker->name)
    return asker->answer(problem(403, asker->language, "this request has expired or was already used: start again"_t));
  asker->credentials = question->credentials;
  people_.work_for(asker, [this, asker, input](const HousePerson& person) {
    const auto stored = store_key(*asker, person, input, true);
    return stored ? json_response(json::object()) : stored.error();
  });
}

void HouseSignIn::add_first_key(const HouseAskerPointer& asker, const std::string& body) {
  const json input = parse_json(body);
  if (!resume(*asker, input)) return;
  people_.work_for(asker, [this, asker, input](const HousePerson& person) {
    const auto stored = store_key(*asker, person, input, false);
    if (!stored) return stored.error();
    asker->credentials.security_key = *stored;
    return let_in(*asker, person);
  });
}

tl::expected<Bytes, HttpResponse> HouseSignIn::store_key(const HouseAsker& asker, const HousePerson& person, const json& input,
                                                         bool is_signed_in) {
  const auto refused = [&](unsigned status, const Message& why) { return tl::unexpected(problem(status, asker.language, why)); };
  if (const auto lasts = people_.check_session(asker.name, asker.credentials); !lasts) return refused(403, lasts.error());
  auto keys = load_security_keys(person.folder);
  if (!keys) return refused(409, keys.error());
  if (!is_signed_in && !keys->empty())
    return refused(403, Message("the security key was not accepted: try again, with the key that you added here"_t));
  auto made = accept_key(answer_in(input), bytes_in(input, "public_key"), bytes_in(input, "question"), asker.site);
  if (!made) return tl::unexpected(refused_key(asker.language, made.error()));
  if (keys->size() >= most_security_keys)
    return refused(409, Message("you have {0} security keys already: remove one first"_t, {std::to_string(most_security_keys)}));
  made->name = shown_text(text_in(input, "name"), longest_key_name);
  made->added = wall_clock();
  std::erase_if(*keys, [&](const SecurityKey& one) { return one.id == made->id; });
  keys->push_back(*std::move(made));
  if (const auto saved = save_security_keys(person.folder, *keys); !saved) return refused(409, saved.error());
  log(asker, "add-security-key", true);
  return keys->back().id;
}

HttpResponse HouseSignIn::remove_key(const HouseAsker& asker, const HousePerson& person, const Bytes& id) {
  auto keys = load_security_keys(person.folder);
  if (!keys) return problem(409, asker.language, keys.error());
  if (std::erase_if(*keys, [&](const SecurityKey& one) { return one.id == id; }) == 0) return json_response(json::object());
  if (settings_.requires_security_keys && std::ranges::count(*keys, asker.site.host, &SecurityKey::host) == 0) {
    return problem(409, asker.language, "this hospital requires a security key: add another before you remove this one"_t);
  }
  signed_in_.release_key(asker.cookies, id);
  if (const auto saved = save_security_keys(person.folder, *keys); !saved) return problem(409, asker.language, saved.error());
  log(asker, "remove-security-key", true);
  return json_response(json::object());
}

HttpResponse HouseSignIn::session_end(const HouseAsker& asker) {
  using std::chrono::minutes;
  const auto left = signed_in_.time_left(asker.cookies);
  if (!left) return signed_in_.refusal(asker.cookies, asker.language);
  json session{{"ends_in", std::chrono::floor<std::chrono::milliseconds>(left->total).count()}};
  const bool is_idle = left->idle < std::min<steady_clock::duration>(left->total, minutes(5));
  if (is_idle || left->total < minutes(15)) {
    const std::string count = std::to_string(std::chrono::ceil<minutes>(is_idle ? left->idle : left->total).count());
    session["warning"] = say(asker.language,
                             is_idle ? "You will be signed out within {0} min. Click or press a key to stay signed in."_t
                                     : "Your session ends within {0} min. To avoid an interruption, sign out and in again now."_t,
                             {count});
  }
  return json_response(session);
}

void HouseSignIn::log(const HouseAsker& asker, const std::string& action, bool is_done, const std::string& details) const {
  if (settings_.on_event) settings_.on_event(asker.name, action, "address=" + asker.from + (details.empty() ? "" : " " + details), is_done);
}

bool HouseSignIn::resume(HouseAsker& asker, const json& input) {
  auto question = take_question(text_in(input, "question"));
  if (!question) {
    asker.answer(problem(403, asker.language, "this request has expired or was already used: start again"_t));
    return false;
  }
  asker.name = std::move(question->name);
  asker.passphrase = std::move(question->passphrase);
  asker.credentials = std::move(question->credentials);
  return true;
}

std::string HouseSignIn::ask(const HouseAsker& asker) {
  log(asker, "passphrase", true);  // if no key follows, it may have been stolen
  const std::scoped_lock lock(mutex_);
  std::string text = to_hex(random_.bytes<32>());
  questions_.emplace(
      text, Question{asker.name, SecretBytes(asker.passphrase.expose()), steady_clock::now() + longest_question, asker.credentials});
  return text;
}

std::optional<HouseSignIn::Question> HouseSignIn::take_question(const std::string& text) {
  const std::scoped_lock lock(mutex_);
  auto found = questions_.extract(text);
  if (!found || found.mapped().until < steady_clock::now()) return std::nullopt;
  return std::move(found.mapped());
}

void HouseSignIn::look_after() {
  {
    const std::scoped_lock lock(mutex_);
    std::erase_if(questions_, [](const auto& one) { return one.second.until < steady_clock::now(); });
  }
  signed_in_.remove_ended(people_);
  for (const std::string& name : signed_in_.abandoned_sessions()) close(name);
  if (!is_started_ || steady_clock::now() - links_reviewed_ < std::chrono::seconds(5)) return;
  links_reviewed_ = steady_clock::now();
  const auto is_dismissed = [this](const std::string& name) {
    const std::optional<HousePerson> person = people_.find(name);
    return !person || !person->is_dismissed || person->is_dismissed();
  };
  if (settings_.links) return settings_.links->review(is_dismissed);
  remove_ended_account_links(settings_.doctors, is_dismissed);
}

void HouseSignIn::close(const std::string& name) {
  people_.after_all(name, [this, name] { close_now(name); });
}

void HouseSignIn::close_now(const std::string& name) {
  signed_in_.close(name, [&] { return open_reading(name, settings_.language); });
}

}  // namespace caduceus
