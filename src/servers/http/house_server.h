// Shows the people of a house their pages on every computer in it: a hospital's clerks its desk, and its doctors their
// own. Each signs in by name and his own passphrase, and by a security key once he has added one. His session
// (page_service.h) is open here while he is signed in.
#pragma once

#include <filesystem>
#include <optional>

#include "core/base/secret.h"
#include "core/crypto/primitives/keystore.h"
#include "servers/http/http_message.h"
#include "servers/http/http_server.h"
#include "servers/http/page_service.h"
#include "servers/http/security_keys.h"

namespace caduceus {

class AccountLinks;
class HouseSignIn;
class HttpTls;
class OpenIdClient;
class PortalLaunch;
class SignedIn;

// Knows by which names a house's pages are reached: those that the server's certificate is for.
class HouseAddress {
 public:
  // Errors: what is wrong with the certificate.
  [[nodiscard]] static Result<std::unique_ptr<HouseAddress>> open(const HttpPlace& place);
  HouseAddress(const HouseAddress&) = delete;
  HouseAddress& operator=(const HouseAddress&) = delete;
  ~HouseAddress();

  // Returns by which address a browser came. Nothing: its Host is none of the certificate's names, as when a foreign name
  // leads here, or its Origin is another site. Without a certificate the names are those of loopback.
  [[nodiscard]] std::optional<WebSite> site_of(const HttpRequest& request);
  // Returns the address for people: "https://h1.example:7443".
  [[nodiscard]] std::string link(std::uint16_t port);
  // Whether it has a host name, without which browsers use no security key.
  [[nodiscard]] bool has_name();
  [[nodiscard]] bool is_secure() const { return tls_ != nullptr; }

 private:
  explicit HouseAddress(const HttpPlace& place);
  [[nodiscard]] bool is_ours(const std::string& host);

  std::string address_;
  std::unique_ptr<HttpTls> tls_;  // has the same certificate as the server, and reads it anew when the server does
};

// Somebody who can sign in. The functions are called on a thread that may wait.
struct HousePerson {
  std::filesystem::path folder;    // his own: his security keys are kept there
  std::filesystem::path keystore;  // his passphrase opens it
  // Opens his session, for pages that this server tells what is new.
  std::function<Result<std::shared_ptr<PageService>>(const SecretBytes& passphrase, HttpServer& server, Language language)> open;
  std::function<Result<void>(const SecretBytes& passphrase, const SecretBytes& replacement)> change_passphrase;
  // Says why the person may not work here now. It is called at sign-in and throughout the session, and asks no other computer.
  std::function<Result<void>()> check_access = [] { return Result<void>(); };
  std::string role{};  // a session ends when it changes
  // Only a doctor has these three, so nobody else can get single sign-on. The second takes what the first returns.
  std::function<Result<SecretBytes>(const SecretBytes& passphrase)> reading_keys{};
  std::function<Result<std::shared_ptr<PageService>>(const SecretBytes& keys, HttpServer& server, Language language)> open_reading{};
  std::function<bool()> is_dismissed{};
};

constexpr std::size_t shortest_passphrase = 8;  // characters, of a new one
[[nodiscard]] bool is_too_short(const SecretBytes& passphrase);
// Whether somebody can sign in by this name: at most 64 of a-z 0-9 . - and no dot at the beginning, so it is a folder's.
[[nodiscard]] bool is_sign_in_name(std::string_view name);

struct HouseSettings {
  HttpPlace place;
  std::string name;  // of the house, for people: "h1"
  Language language = Language::english;  // of who asks for none
  // Finds who signs in by a name that is_sign_in_name(). It is asked anew each time, on several threads.
  std::function<std::optional<HousePerson>(const std::string& name)> find;
  // Makes the folder of somebody who was invited, and returns the name by which he signs in. None without it: nobody
  // begins here.
  std::function<Result<std::string>(const std::string& invitation, const SecretBytes& passphrase, Language language)> begin;
  // Hears, on several threads, who gave his passphrase at which address, and whether it was right.
  std::function<void(const std::string& name, const std::string& address, bool is_right)> on_passphrase;
  // Hears, on several threads, that a person signed in or changed their credentials, or was refused. `action` is for the staff log.
  std::function<void(const std::string& name, const std::string& action, const std::string& details, bool is_done)> on_event;
  bool requires_security_keys = false;
  std::chrono::milliseconds unused = std::chrono::minutes(30);  // after which a browser is signed out
  std::chrono::milliseconds longest_session = std::chrono::hours(12);
  std::chrono::milliseconds between_looks = std::chrono::seconds(2);  // at who is to be signed out
  std::function<std::chrono::steady_clock::time_point()> now = std::chrono::steady_clock::now;
  Argon2Cost keystore_cost;  // of the people's keystores: for a name that is nobody's it takes as long to say so
  // Hears that the last of a person's browsers that had the passphrase is signed out, before the session closes. It waits for nothing.
  std::function<void(const std::string& name)> on_signed_out;
  // Answers everything under /fhir/, where cookies do not count. None: there is nothing. It outlives the server.
  HttpService* fhir = nullptr;
  std::shared_ptr<const OpenIdClient> provider;  // null: there is no launch from an EHR
  std::shared_ptr<AccountLinks> links;           // null: there is no single sign-on
  std::filesystem::path doctors;                 // has the doctors' folders, whose links end even without single sign-on
  std::vector<std::string> ehr_origins;          // may show a chart in a frame
  HttpLimits limits{2'000, 500, 100};
};

class HouseServer final : private HttpService {
 public:
  // Listens. Nobody is answered until start(). Errors: the port is taken; what is wrong with the certificate.
  [[nodiscard]] static Result<std::unique_ptr<HouseServer>> open(HouseSettings settings);
  HouseServer(const HouseServer&) = delete;
  HouseServer& operator=(const HouseServer&) = delete;
  // Signs everybody out, and waits for the operations that work.
  ~HouseServer() override;

  void start();
  // Returns the address for people: "https://h1.example:7443".
  [[nodiscard]] std::string link() const;

 private:
  using Answer = std::function<void(HttpResponse)>;
  explicit HouseServer(HouseSettings settings);
  [[nodiscard]] bool is_for_fhir(const HttpRequest& request) const {
    return settings_.fhir != nullptr && request.path.starts_with("/fhir/");
  }

  [[nodiscard]] tl::expected<std::uint64_t, HttpResponse> admit(HttpRequest& request) override;
  void serve(HttpRequest request, Answer answer) override;
  [[nodiscard]] HttpResponse refuse(const HttpRequest& request, unsigned status) override;
  [[nodiscard]] HttpResponse chart_page(HttpRequest request, Language language);

  HouseSettings settings_;
  SystemRandom random_;
  std::unique_ptr<HouseAddress> address_;
  std::unique_ptr<HttpServer> server_;
  std::unique_ptr<SignedIn> signed_in_;
  std::unique_ptr<HouseSignIn> sign_in_;
  std::unique_ptr<PortalLaunch> launch_;
};

}  // namespace caduceus
