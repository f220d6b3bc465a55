// Answers the staff portal's requests for a launch from the EHR, for single sign-on, and for linking an account (docs/connect/ehr-launch.md).
//
//   GET  /launch?iss=…&launch=…              → the identity provider; without parameters it only signs in
//   GET  /launch/back?state=…&code=…         → /chart#/launch/TICKET, /, /house#link=TICKET, or a page that names the refusal
//   POST house/sign-on/patient?ticket=…      → the numbers, names and birth date of the launch's patient
//   POST house/sign-on/link                  the passphrase → the `url` at the identity provider
//   POST house/sign-on/candidate?ticket=…    → the `account` that came back
//   POST house/sign-on/confirm?ticket=…      stores the link
//   POST house/sign-on/unlink
//
// Each attempt has a state and a cookie of its own, so launches cannot disturb each other. No cookie says which patient is open.
#pragma once

#include <nlohmann/json.hpp>

#include "servers/http/account_links.h"
#include "servers/http/house_sign_in.h"
#include "servers/http/openid_client.h"

namespace caduceus {

class PortalLaunch {
 public:
  static constexpr std::string_view chart_path = "/chart";  // the only app that an EHR may frame

  // REQUIRES: all of these outlive this.
  PortalLaunch(const HouseSettings& settings, SignedIn& signed_in, HouseSignIn& sign_in)
      : settings_(settings), signed_in_(signed_in), sign_in_(sign_in) {}
  PortalLaunch(const PortalLaunch&) = delete;
  PortalLaunch& operator=(const PortalLaunch&) = delete;
  // Waits for the requests to the provider that have begun, and stops the sign-in's threads, which may be working for this.
  ~PortalLaunch();

  // Says whether another site may send a browser to this page.
  [[nodiscard]] static bool is_entrance(const HttpRequest& request);
  [[nodiscard]] static bool is_for(const HttpRequest& request);
  void serve(HttpRequest request, WebSite site, Language language, std::function<void(HttpResponse)> answer);
  // Lets the configured EHR show a page in a frame.
  [[nodiscard]] HttpResponse frameable(HttpResponse page) const;

 private:
  using Clock = std::chrono::steady_clock;

  struct NewLink {
    std::string login;
    Bytes32 browser{};  // alone may confirm it
    AccountLink link;
  };
  // Waits for the browser to come back from the provider.
  struct Flow {
    Clock::time_point made;
    std::string from;  // the browser's network
    Bytes32 cookie{};  // its SHA-256
    OpenIdAttempt attempt;
    std::optional<NewLink> link;
    std::string page;  // the address that a single sign-on leads to
  };
  // Waits for the page that the browser was sent to. It has a patient or a link.
  struct Ticket {
    Clock::time_point made;
    std::string subject;
    nlohmann::json patient;
    std::optional<NewLink> link;
  };

  void begin(const HouseAskerPointer& asker, const HttpRequest& request);
  // Calls `then` on a thread that may wait, with a redirect to the provider that sets the flow's cookie.
  void begin_flow(const HouseAskerPointer& asker, OpenIdClient::Purpose purpose, std::optional<NewLink> link, std::string page,
                  const std::function<void(Result<HttpResponse>)>& then);
  void come_back(const HouseAskerPointer& asker, const HttpRequest& request);
  [[nodiscard]] Result<std::shared_ptr<Flow>> take_flow(const HouseAsker& asker, const std::string& state);
  void arrive(const HouseAskerPointer& asker, Flow& flow, const OpenIdResult& result);
  void refuse_arrival(const HouseAsker& asker, const Failure& why);
  // Returns false if too much work waits for the provider.
  [[nodiscard]] bool post(const HouseAskerPointer& asker, std::function<void()> work);

  void serve_signed_in(const HouseAskerPointer& asker, const std::string& what, HttpRequest& request);
  [[nodiscard]] HttpResponse patient_of(const HouseAsker& asker, const std::optional<Ticket>& ticket);
  void begin_link(const HouseAskerPointer& asker, const Bytes32& browser);
  [[nodiscard]] HttpResponse confirm_link(const HouseAsker& asker, const std::string& ticket, const NewLink& made);

  [[nodiscard]] std::string keep(Ticket ticket);
  [[nodiscard]] std::optional<Ticket> ticket_named(const std::string& name);
  [[nodiscard]] HttpResponse refusal_page(const HouseAsker& asker, unsigned status, const Failure& why) const;

  const HouseSettings& settings_;
  SignedIn& signed_in_;
  HouseSignIn& sign_in_;
  SystemRandom random_;
  std::mutex mutex_;
  std::map<std::string, Flow> flows_;  // by state
  std::map<std::string, Ticket> tickets_;
  std::atomic<std::size_t> waiting_ = 0;
  std::once_flag has_threads_;
  std::unique_ptr<boost::asio::thread_pool> threads_;  // A slow provider delays no sign-in with a passphrase.
};

}  // namespace caduceus
