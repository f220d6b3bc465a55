#include "servers/http/portal_launch.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <iostream>

#include "core/base/shown_text.h"
#include "core/crypto/primitives/hash.h"
#include "host/net/callers.h"
#include "servers/http/page_responses.h"

namespace caduceus {
namespace {

constexpr std::string_view sign_on_path = "/api/v1/house/sign-on/";
constexpr std::chrono::seconds longest_flow = std::chrono::minutes(5), longest_ticket = std::chrono::minutes(30);
constexpr std::size_t most_flows = 10'000, most_flows_of_address = 200, most_tickets = 10'000;
constexpr std::size_t provider_threads = 4, most_provider_jobs = 64;

Failure too_many_launches() { return Failure("too many sign-ins are under way: try again in a few minutes"_t); }
Failure single_sign_on_is_off() { return Failure("single sign-on is turned off at this portal: sign in with your passphrase"_t); }

HttpResponse redirect_to(const std::string& address) { return {303, {{"Location", address}}, {}, {}}; }

std::string flow_cookie(const std::string& state) { return "-state-" + state; }

std::string html_escaped(std::string_view text) {
  std::string escaped;
  for (const char one : text) escaped += one == '&' ? "&amp;" : one == '<' ? "&lt;" : std::string(1, one);
  return escaped;
}

// Takes only a fragment, so that no link can lead a doctor out of the portal.
std::string page_at(const std::string& fragment) {
  constexpr std::size_t longest = 512;
  const bool is_plain = std::ranges::all_of(fragment, [](unsigned char one) { return one > ' ' && one <= '~'; });
  return fragment.starts_with("#/") && fragment.size() <= longest && is_plain ? "/" + fragment : "/";
}

// Has the keys of `doctor find`.
nlohmann::json search_for(const clinical::Person& patient) {
  nlohmann::json numbers = nlohmann::json::array();
  for (const clinical::Identifier& one : patient.identifiers) numbers.push_back(one.system + "|" + one.value);
  return {{"number", numbers}, {"name", patient.names}, {"born", patient.birth_date}};
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): only out of memory, which ends the program anyhow
PortalLaunch::~PortalLaunch() {
  sign_in_.people().stop();
  if (!threads_) return;
  threads_->stop();
  threads_->join();
}

bool PortalLaunch::is_entrance(const HttpRequest& request) {
  return request.method == "GET" && (request.path == "/launch" || request.path == "/launch/back" || request.path == chart_path);
}

bool PortalLaunch::is_for(const HttpRequest& request) {
  return is_entrance(request) ? request.path != chart_path : request.method == "POST" && request.path.starts_with(sign_on_path);
}

HttpResponse PortalLaunch::frameable(HttpResponse page) const { return with_page_policy(std::move(page), settings_.ehr_origins); }

void PortalLaunch::serve(HttpRequest request, WebSite site, Language language, std::function<void(HttpResponse)> answer) {
  const auto asker = std::make_shared<HouseAsker>(
      HouseAsker{std::move(request.from), std::string(request.header("cookie")), std::move(site), language, std::move(answer), {}, {}});
  if (request.method == "POST") return serve_signed_in(asker, request.path.substr(sign_on_path.size()), request);
  if (!settings_.provider)
    return asker->answer(refusal_page(*asker, 404, Failure("this portal has no identity provider: its setting is oidc-issuer"_t)));
  request.path == "/launch" ? begin(asker, request) : come_back(asker, request);
}

bool PortalLaunch::post(const HouseAskerPointer& asker, std::function<void()> work) {
  if (waiting_ >= most_provider_jobs) return false;
  std::call_once(has_threads_, [this] { threads_ = std::make_unique<boost::asio::thread_pool>(provider_threads); });
  ++waiting_;
  boost::asio::post(*threads_, [this, asker, work = std::move(work)] {
    try {
      work();
    } catch (const std::exception& error) {
      asker->answer(problem(409, asker->language, Message(error.what())));
    }
    --waiting_;
  });
  return true;
}

void PortalLaunch::begin(const HouseAskerPointer& asker, const HttpRequest& request) {
  const std::string iss = request.argument("iss").value_or(""), launch = request.argument("launch").value_or("");
  if (!iss.empty() || !launch.empty()) {
    if (const auto known = settings_.provider->check_ehr(iss); !known) return asker->answer(refusal_page(*asker, 403, known.error()));
    if (launch.empty())
      return asker->answer(refusal_page(*asker, 400, Failure("the EHR named no patient: open a patient's chart there first"_t)));
  } else if (!settings_.links) {
    return asker->answer(refusal_page(*asker, 403, single_sign_on_is_off()));
  }
  begin_flow(asker, {launch}, std::nullopt, page_at(request.argument("to").value_or("")), [this, asker](Result<HttpResponse> redirect) {
    asker->answer(redirect ? *std::move(redirect) : refusal_page(*asker, 503, redirect.error()));
  });
}

void PortalLaunch::begin_flow(const HouseAskerPointer& asker, OpenIdClient::Purpose purpose, std::optional<NewLink> link, std::string page,
                              const std::function<void(Result<HttpResponse>)>& then) {
  const std::string from = caller_network(asker->from);
  const bool has_room = [&] {
    const std::scoped_lock lock(mutex_);
    std::erase_if(flows_, [&](const auto& one) { return settings_.now() - one.second.made > longest_flow; });
    const auto own = std::ranges::count_if(flows_, [&](const auto& one) { return one.second.from == from; });
    return flows_.size() < most_flows && std::cmp_less(own, most_flows_of_address);
  }();
  const auto work = [this, from, purpose = std::move(purpose), link = std::move(link), page = std::move(page), then] {
    SystemRandom random;
    auto attempt = settings_.provider->begin(purpose, random);
    if (!attempt) return then(tl::unexpected(attempt.error()));
    const std::string state = attempt->state, secret = to_hex(random.bytes<16>());
    HttpResponse redirect = redirect_to(attempt->url);
    redirect.headers.emplace_back("Set-Cookie", signed_in_.cross_site_cookie(flow_cookie(state), secret, longest_flow));
    {
      const std::scoped_lock lock(mutex_);
      flows_.emplace(state, Flow{settings_.now(), from, sha256(as_bytes(secret)), *std::move(attempt), link, page});
    }
    then(std::move(redirect));
  };
  if (!has_room || !post(asker, work)) then(tl::unexpected(too_many_launches()));
}

// A state is used up by the first request that names it.
Result<std::shared_ptr<PortalLaunch::Flow>> PortalLaunch::take_flow(const HouseAsker& asker, const std::string& state) {
  const std::scoped_lock lock(mutex_);
  auto found = flows_.extract(state);
  if (!found || settings_.now() - found.mapped().made > longest_flow)
    return failure("the state of this sign-in is unknown, was already used or has expired: start again"_t);
  const auto is_own = [&](std::string_view value) { return sha256(as_bytes(value)) == found.mapped().cookie; };
  if (std::ranges::none_of(signed_in_.cookie_values(flow_cookie(state), asker.cookies), is_own))
    return failure("this sign-in began in another browser or under another host name, or the browser blocks its cookie: start again"_t);
  return std::make_shared<Flow>(std::move(found.mapped()));
}

void PortalLaunch::come_back(const HouseAskerPointer& asker, const HttpRequest& request) {
  const std::string state = request.argument("state").value_or("");
  const auto flow = take_flow(*asker, state);
  if (!flow) return asker->answer(refusal_page(*asker, 400, flow.error()));
  asker->answer = [answer = asker->answer,
                   spent = signed_in_.cross_site_cookie(flow_cookie(state), "", std::chrono::seconds(0))](HttpResponse response) {
    response.headers.emplace_back("Set-Cookie", spent);
    answer(std::move(response));
  };
  const std::string code = request.argument("code").value_or("");
  if (code.empty()) {
    const std::string error = request.argument("error").value_or("code");
    std::string description = request.argument("error_description").value_or("");
    std::ranges::replace(description, '+', ' ');  // Providers encode the query as a form.
    return refuse_arrival(*asker, provider_refusal(error, description));
  }
  const bool is_posted = post(asker, [this, asker, flow = *flow, code, iss = request.argument("iss")] {
    const auto result = settings_.provider->finish(flow->attempt, code, iss);
    result ? arrive(asker, *flow, *result) : refuse_arrival(*asker, result.error());
  });
  if (!is_posted) refuse_arrival(*asker, too_many_launches());
}

// Somebody else may be at this browser now, so its earlier single sign-on ends.
void PortalLaunch::refuse_arrival(const HouseAsker& asker, const Failure& why) {
  signed_in_.remove_reader(asker.cookies);
  asker.answer(refusal_page(asker, 403, why));
}

void PortalLaunch::arrive(const HouseAskerPointer& asker, Flow& flow, const OpenIdResult& result) {
  const std::string& subject = result.account.subject;
  if (flow.link) {
    flow.link->link.subject.value.assign(subject.begin(), subject.end());
    flow.link->link.account.value = result.account.name;
    return asker->answer(redirect_to("/house#link=" + keep({settings_.now(), subject, {}, std::move(flow.link)})));
  }
  const bool is_launch = result.patient.has_value();
  const std::string page =
      is_launch ? std::string(chart_path) + "#/launch/" + keep({settings_.now(), subject, search_for(*result.patient), {}}) : flow.page;
  // Without a link, a launch goes on to the sign-in page, or to the session that the browser has.
  const auto without_link = [this, asker, is_launch, page] {
    signed_in_.remove_reader(asker->cookies);
    const Failure why("your account is not linked: sign in with your passphrase, and link it under Your account"_t);
    return is_launch ? redirect_to(page) : refusal_page(*asker, 403, why);
  };
  asker->name = settings_.links ? settings_.links->login_of(subject) : "";
  if (const auto person = sign_in_.people().find(asker->name); !person || !person->open_reading) return asker->answer(without_link());
  sign_in_.people().work_for(asker, [this, asker, subject, page, without_link](const HousePerson& person) {
    if (!settings_.links->in_force(asker->name) && person.check_access()) return without_link();
    asker->credentials = {.subject = subject, .only_reads = true};
    const Result<std::string> cookie = sign_in_.let_reader_in(*asker);
    if (!cookie) return refusal_page(*asker, 403, cookie.error());
    HttpResponse response = redirect_to(page);
    if (!cookie->empty()) response.headers.emplace_back("Set-Cookie", *cookie);
    return response;
  });
}

void PortalLaunch::serve_signed_in(const HouseAskerPointer& asker, const std::string& what, HttpRequest& request) {
  const auto refused = [&](unsigned status, const Failure& why) { asker->answer(problem(status, asker->language, why)); };
  asker->passphrase = SecretBytes(as_bytes(request.body));
  wipe(request.body.data(), request.body.size());
  const std::optional<SignedIn::Visitor> visitor = signed_in_.visitor(asker->cookies);
  if (!visitor) return asker->answer(signed_in_.refusal(asker->cookies, asker->language));
  asker->name = visitor->person;
  if (!visitor->is_doctor) return refused(403, Failure("only doctors open charts from the EHR, or use single sign-on"_t));
  const std::string name = request.argument("ticket").value_or("");
  const std::optional<Ticket> ticket = ticket_named(name);
  if (what == "patient") return asker->answer(patient_of(*asker, ticket));
  if (visitor->only_reads) return asker->answer(reader_refusal(asker->language));
  if (!settings_.links) return refused(403, single_sign_on_is_off());
  if (what == "link") return begin_link(asker, visitor->browser);
  if (what == "unlink") {
    return sign_in_.people().work_for(asker, [this, asker](const HousePerson& person) {
      const Result<void> removed = remove_account_link(person.folder);
      sign_in_.log(*asker, "unlink-account", removed.has_value());
      return removed ? json_response(nlohmann::json::object()) : problem(409, asker->language, removed.error());
    });
  }
  if (!ticket || !ticket->link || ticket->link->browser != visitor->browser)
    return refused(403, Failure("this linking began in another browser, or has expired: start again"_t));
  if (what != "confirm") return asker->answer(json_response({{"account", ticket->link->link.account.value}}));
  sign_in_.people().work_for(asker,
                             [this, asker, name, made = *ticket->link](const HousePerson&) { return confirm_link(*asker, name, made); });
}

HttpResponse PortalLaunch::patient_of(const HouseAsker& asker, const std::optional<Ticket>& ticket) {
  if (!ticket || ticket->link) return problem(410, asker.language, Failure("this launch has expired: open the chart from the EHR again"_t));
  if (!signed_in_.continue_as(asker.cookies, ticket->subject, ticket->made)) return signed_in_.refusal(asker.cookies, asker.language);
  return json_response(ticket->patient);
}

// The passphrase opens the keys now, so that it need not be kept while the browser is at the provider.
void PortalLaunch::begin_link(const HouseAskerPointer& asker, const Bytes32& browser) {
  sign_in_.people().after_passphrase(asker, [this, asker, browser](const HousePerson& person) {
    const Result<SecretBytes> keys = person.reading_keys ? person.reading_keys(asker->passphrase) : tl::unexpected(single_sign_on_is_off());
    if (!keys) return asker->answer(problem(409, asker->language, keys.error()));
    NewLink made{asker->name, browser, settings_.links->prepare(asker->name, asker->credentials.keystore, *keys)};
    begin_flow(asker, {{}, true}, std::move(made), {}, [asker](Result<HttpResponse> redirect) {
      if (!redirect) return asker->answer(problem(503, asker->language, redirect.error()));
      HttpResponse response = json_response({{"url", redirect->headers.front().second}});
      response.headers.push_back(redirect->headers.back());
      asker->answer(std::move(response));
    });
  });
}

HttpResponse PortalLaunch::confirm_link(const HouseAsker& asker, const std::string& ticket, const NewLink& made) {
  const Result<void> stored = settings_.links->store(made.login, made.link);
  sign_in_.log(asker, "link-account", stored.has_value(), "subject=" + one_line(made.link.subject_text()));
  if (!stored) return problem(409, asker.language, stored.error());
  std::ignore = signed_in_.continue_as(asker.cookies, made.link.subject_text(), Clock::time_point::min());
  const std::scoped_lock lock(mutex_);
  tickets_.erase(ticket);
  return json_response(nlohmann::json::object());
}

std::string PortalLaunch::keep(Ticket ticket) {
  const std::scoped_lock lock(mutex_);
  if (tickets_.size() >= most_tickets)
    tickets_.erase(std::ranges::min_element(tickets_, {}, [](const auto& one) { return one.second.made; }));
  return tickets_.emplace(to_hex(random_.bytes<16>()), std::move(ticket)).first->first;
}

std::optional<PortalLaunch::Ticket> PortalLaunch::ticket_named(const std::string& name) {
  const std::scoped_lock lock(mutex_);
  std::erase_if(tickets_, [&](const auto& one) { return settings_.now() - one.second.made > longest_ticket; });
  const auto found = tickets_.find(name);
  return found == tickets_.end() ? std::nullopt : std::optional(found->second);
}

// Logs the refusal for the administrator. The page has no script, so that nothing of an earlier patient can remain in an EHR's frame.
HttpResponse PortalLaunch::refusal_page(const HouseAsker& asker, unsigned status, const Failure& why) const {
  std::cerr << "a sign-in from the EHR or the identity provider was refused: " + one_line(in_words(Language::english, why)) + "\n";
  const auto text = [&](const Failure& what) { return html_escaped(in_words(asker.language, what)); };
  const std::string title = text(Failure("Caduceus could not be opened"_t));
  std::string page = std::string("<!doctype html>\n<html lang=\"") + (asker.language == Language::english ? "en" : "zh-CN") +
                     "\">\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<title>" + title +
                     "</title>\n";
  for (const std::string& path : asset_paths("house")) {
    if (path.ends_with(".css")) page.append(R"(<link rel="stylesheet" href=")").append(path).append("\">\n");
  }
  page += R"(<div class="shell entrance"><main><div class="page refusal"><h1>)" + title + R"(</h1><p role="alert">)" + text(why) +
          "</p><p>" +
          text(Failure("If this happens again, tell your IT service. In an emergency, do not wait: sign in at the staff portal."_t)) +
          R"(</p><div class="actions"><a class="button main" href="/" target="_blank">)" + text(Failure("Open the staff portal"_t)) +
          "</a></div></div></main></div>\n";
  return frameable(HttpResponse::of(status, "text/html; charset=utf-8", std::move(page)));
}

}  // namespace caduceus
