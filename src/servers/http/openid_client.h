// Talks to the one identity provider and EHR that the staff portal is configured for: the authorization code flow of OpenID Connect with
// PKCE, to which SMART App Launch adds two parameters and a patient (docs/connect/ehr-launch.md).
// It calls only addresses that the settings or their discovery documents name, follows no redirect, and keeps no token.
#pragma once

#include <filesystem>
#include <optional>

#include "core/base/rng.h"
#include "core/base/secret.h"
#include "core/clinical/read/person.h"
#include "servers/http/id_token.h"

namespace caduceus {

struct OpenIdSettings {
  std::string issuer, client_id, redirect_uri;
  std::filesystem::path ca;  // empty: the system's authorities
  std::string ehr;           // the base URL of its FHIR server; empty: there is no launch
  std::string launch_scope = "patient/Patient.read";
};

// Holds what the portal has to remember of one sign-in, until the browser comes back.
struct OpenIdAttempt {
  std::string state, nonce;
  SecretKey verifier;
  std::string token_endpoint, jwks_uri;
  std::string url;  // where the browser goes
  bool is_launch = false;
  std::optional<Time> sign_in_asked;  // of a fresh one
};

struct OpenIdResult {
  ProviderAccount account;
  std::optional<clinical::Person> patient;  // of a launch
};

// Says whether a URL has HTTPS, or HTTP on loopback, and no user name.
[[nodiscard]] bool is_protected_url(const std::string& url);

// Names the provider's error code. Its description is only logged, since it is meant for administrators.
[[nodiscard]] Failure provider_refusal(std::string_view error, std::string_view description);

// Any thread may use it. A call waits up to ten seconds for each of at most three requests.
class OpenIdClient {
 public:
  // An empty secret makes it a public client.
  OpenIdClient(OpenIdSettings settings, SecretBytes secret);

  // Asks nobody. Failure: a launch names another FHIR server than the configured one.
  [[nodiscard]] Result<void> check_ehr(std::string_view iss) const;

  struct Purpose {
    std::string launch;       // the EHR's handle; empty: it is only a sign-in
    bool is_fresh = false;  // The user is asked to sign in again at the provider.
  };
  // Failure: discovery does not answer, or names another issuer.
  [[nodiscard]] Result<OpenIdAttempt> begin(const Purpose& purpose, Rng& rng) const;
  // Redeems the code, checks the ID token, and reads the launch's Patient or a fresh sign-in's user.
  // `iss` is the callback's, which is optional (RFC 9207).
  // Failure: says which step was refused, and why.
  [[nodiscard]] Result<OpenIdResult> finish(const OpenIdAttempt& attempt, const std::string& code,
                                            const std::optional<std::string>& iss) const;

 private:
  struct Reply;
  // Sends a POST if there is a form. `authorization` is that header's value, or empty.
  [[nodiscard]] Result<Reply> send(const std::string& url, std::string authorization = {}, std::string form = {}) const;
  [[nodiscard]] Result<Reply> get(const std::string& url, std::string authorization = {}) const;
  [[nodiscard]] Result<nlohmann::json> discover() const;
  [[nodiscard]] Result<nlohmann::json> redeem(const OpenIdAttempt& attempt, const std::string& code) const;
  [[nodiscard]] Result<clinical::Person> read_person(const nlohmann::json& tokens, const std::string& type, const std::string& id) const;
  // Returns nothing if the reference leads out of the EHR, or the EHR does not give the name.
  [[nodiscard]] std::string read_user_name(const nlohmann::json& tokens, std::string_view reference) const;

  OpenIdSettings settings_;
  SecretBytes secret_;
};

}  // namespace caduceus
