#include "servers/http/openid_client.h"

#include <curl/curl.h>

#include <algorithm>
#include <cstring>
#include <iostream>

#include "core/base/bounded_json.h"
#include "core/base/check.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/base64.h"
#include "core/crypto/primitives/hash.h"
#include "host/runtime/system.h"
#include "servers/http/http_message.h"

namespace caduceus {
namespace {

constexpr std::size_t longest_provider_reply = 1U << 20U;  // bytes
constexpr std::array provider_endpoints{"authorization_endpoint", "token_endpoint", "jwks_uri"};

std::string without_last_slash(std::string_view url) { return std::string(url.substr(0, url.size() - (url.ends_with('/') ? 1 : 0))); }

// Leaves out the parameters without a value.
std::string form_of(std::initializer_list<std::pair<std::string_view, std::string_view>> parameters) {
  std::string form;
  for (const auto& [name, value] : parameters) {
    if (!value.empty()) form.append(form.empty() ? "" : "&").append(name).append("=").append(percent_encoded(value));
  }
  return form;
}

std::size_t take_provider_reply(char* data, std::size_t size, std::size_t count, void* into) {
  SecretBytes& body = *static_cast<SecretBytes*>(into);
  if (body.size() + size * count > longest_provider_reply) return 0;
  body.append(as_bytes({data, size * count}));
  return size * count;
}

// Says whether it can stand in a path as one part.
bool is_fhir_id(std::string_view id) {
  const auto is_plain = [](unsigned char one) { return std::isalnum(one) != 0 || one == '-' || one == '.' || one == '_'; };
  return id.size() <= 256 && id.find_first_not_of('.') != std::string_view::npos && std::ranges::all_of(id, is_plain);
}

}  // namespace

bool is_protected_url(const std::string& url) {
  const std::unique_ptr<CURLU, void (*)(CURLU*)> parsed(curl_url(), curl_url_cleanup);
  const auto part = [&](CURLUPart which) {
    char* text = nullptr;
    curl_url_get(parsed.get(), which, &text, 0);
    const std::unique_ptr<char, void (*)(void*)> owned(text, curl_free);
    return std::string(text == nullptr ? "" : text);
  };
  if (curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), CURLU_DISALLOW_USER) != CURLUE_OK || url.size() != std::strlen(url.c_str()))
    return false;
  const std::string host = part(CURLUPART_HOST);
  return url.starts_with("https://") || (url.starts_with("http://") && (host == "127.0.0.1" || host == "localhost" || host == "[::1]"));
}

Failure provider_refusal(std::string_view error, std::string_view description) {
  if (!description.empty()) std::cerr << "the identity provider describes its error: " + shown_text(description, 500) + "\n";
  if (error == "invalid_grant") return {"the identity provider refused the code, which was already used or has expired (invalid_grant)"_t};
  return {"the identity provider refused the portal's request ({0})"_t, {shown_text(error, 60)}};
}

struct OpenIdClient::Reply {
  long status = 0;
  SecretBytes body;

  [[nodiscard]] nlohmann::json tree() const { return parse_json(as_text(body.expose())); }
};

OpenIdClient::OpenIdClient(OpenIdSettings settings, SecretBytes secret) : settings_(std::move(settings)), secret_(std::move(secret)) {
  CHECK(curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK);
}

Result<OpenIdClient::Reply> OpenIdClient::send(const std::string& url, std::string authorization, std::string form) const {
  const std::unique_ptr<CURL, void (*)(CURL*)> curl(curl_easy_init(), curl_easy_cleanup);
  std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(curl_slist_append(nullptr, "Accept: application/json, application/fhir+json"),
                                                             curl_slist_free_all);
  CHECK(curl != nullptr && headers != nullptr);
  if (!authorization.empty()) CHECK(curl_slist_append(headers.get(), authorization.insert(0, "Authorization: ").c_str()) != nullptr);
  Reply reply;
  CURLcode code = CURLE_OK;
  const auto set = [&](CURLoption option, auto value) {
    if (code == CURLE_OK) code = curl_easy_setopt(curl.get(), option, value);
  };
  set(CURLOPT_URL, url.c_str());
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
  set(CURLOPT_TIMEOUT, 10L);
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_WRITEFUNCTION, take_provider_reply);
  set(CURLOPT_WRITEDATA, &reply.body);
  if (!url.starts_with("https:")) set(CURLOPT_PROXY, "");
  if (!settings_.ca.empty()) set(CURLOPT_CAINFO, settings_.ca.c_str());
  if (!form.empty()) set(CURLOPT_POSTFIELDS, form.c_str());
  if (code == CURLE_OK) code = curl_easy_perform(curl.get());
  if (code == CURLE_OK) code = curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &reply.status);
  for (const curl_slist* line = headers.get(); line != nullptr; line = line->next) wipe(line->data, std::strlen(line->data));
  wipe(authorization.data(), authorization.size());
  wipe(form.data(), form.size());
  if (code == CURLE_WRITE_ERROR)
    return failure("the answer from {0} is larger than the 1 MiB that the portal accepts"_t, {shown_text(url, 200)});
  if (code != CURLE_OK)
    return failure("the portal got no answer from {0}: {1}"_t, {shown_text(url, 200), std::string(curl_easy_strerror(code))});
  return reply;
}

Result<OpenIdClient::Reply> OpenIdClient::get(const std::string& url, std::string authorization) const {
  TRY(Reply reply, send(url, std::move(authorization)));
  if (reply.status == 200 && reply.tree().is_object()) return reply;
  return failure("{0} gave the portal no JSON document (HTTP status {1})"_t, {shown_text(url, 200), std::to_string(reply.status)});
}

// The EHR's document comes first. Some EHRs leave the issuer and its keys out of it.
Result<nlohmann::json> OpenIdClient::discover() const {
  nlohmann::json found = nlohmann::json::object();
  if (!settings_.ehr.empty()) {
    TRY(const Reply smart, send(without_last_slash(settings_.ehr) + "/.well-known/smart-configuration"));
    if (const auto tree = smart.tree(); smart.status == 200 && tree.is_object()) found = tree;
  }
  const auto lacks = [&](const char* name) { return string_member(found, name).empty(); };
  if (lacks("issuer") || std::ranges::any_of(provider_endpoints, lacks)) {
    TRY(const Reply own, get(without_last_slash(settings_.issuer) + "/.well-known/openid-configuration"));
    const nlohmann::json tree = own.tree();
    for (const char* const name : provider_endpoints) {
      if (lacks(name)) found[name] = string_member(tree, name);
    }
    found["issuer"] = string_member(tree, "issuer");
  }
  if (const std::string issuer = string_member(found, "issuer"); issuer != settings_.issuer)
    return failure("the discovery document names another issuer than the configured one: {0}"_t, {shown_text(issuer, 200)});
  for (const char* const name : provider_endpoints) {
    const std::string url = string_member(found, name);
    if (!is_protected_url(url) || (settings_.issuer.starts_with("https:") && !url.starts_with("https:")))
      return failure("the discovery document has no HTTPS address for {0}"_t, {std::string(name)});
  }
  return found;
}

Result<void> OpenIdClient::check_ehr(std::string_view iss) const {
  if (!settings_.ehr.empty() && without_last_slash(iss) == without_last_slash(settings_.ehr)) return {};
  return failure("the launch is from another issuer than the configured EHR: {0}"_t, {shown_text(iss, 200)});
}

Result<OpenIdAttempt> OpenIdClient::begin(const Purpose& purpose, Rng& rng) const {
  TRY(const nlohmann::json provider, discover());
  OpenIdAttempt attempt{to_hex(rng.bytes<16>()),
                        to_hex(rng.bytes<16>()),
                        SecretKey(rng.bytes<32>()),
                        string_member(provider, "token_endpoint"),
                        string_member(provider, "jwks_uri"),
                        string_member(provider, "authorization_endpoint"),
                        !purpose.launch.empty(),
                        purpose.is_fresh ? std::optional(wall_clock()) : std::nullopt};
  std::string scope = settings_.ehr.empty() ? "openid profile" : "openid fhirUser";
  if (attempt.is_launch) scope += " launch " + settings_.launch_scope;
  attempt.url += attempt.url.find('?') == std::string::npos ? '?' : '&';
  attempt.url += form_of({{"response_type", "code"},
                          {"client_id", settings_.client_id},
                          {"redirect_uri", settings_.redirect_uri},
                          {"scope", scope},
                          {"state", attempt.state},
                          {"nonce", attempt.nonce},
                          {"code_challenge", to_base64url(sha256(as_bytes(to_base64url(attempt.verifier.expose()))))},
                          {"code_challenge_method", "S256"},
                          {"aud", settings_.ehr},
                          {"launch", purpose.launch},
                          {"prompt", purpose.is_fresh ? "login" : ""},
                          // This obliges the provider to send auth_time.
                          {"max_age", purpose.is_fresh ? "60" : ""}});
  return attempt;
}

Result<nlohmann::json> OpenIdClient::redeem(const OpenIdAttempt& attempt, const std::string& code) const {
  const bool is_public = secret_.size() == 0;
  std::string credentials = percent_encoded(settings_.client_id) + ":" + percent_encoded(as_text(secret_.expose()));
  std::string authorization = is_public ? "" : "Basic " + to_base64(as_bytes(credentials));
  wipe(credentials.data(), credentials.size());
  std::string form = form_of({{"grant_type", "authorization_code"},
                              {"code", code},
                              {"redirect_uri", settings_.redirect_uri},
                              {"code_verifier", to_base64url(attempt.verifier.expose())},
                              {"client_id", is_public ? settings_.client_id : ""}});
  TRY(const Reply reply, send(attempt.token_endpoint, std::move(authorization), std::move(form)));
  nlohmann::json tokens = reply.tree();
  if (const std::string error = string_member(tokens, "error"); reply.status != 200 || !error.empty())
    return failure(provider_refusal(error.empty() ? std::to_string(reply.status) : error, string_member(tokens, "error_description")));
  if (string_member(tokens, "id_token").empty())
    return failure("the identity provider sent no ID token: allow the scope openid for this client"_t);
  return tokens;
}

Result<clinical::Person> OpenIdClient::read_person(const nlohmann::json& tokens, const std::string& type, const std::string& id) const {
  std::string authorization = "Bearer " + string_member(tokens, "access_token");
  if (!is_fhir_id(type) || !is_fhir_id(id) || !std::ranges::all_of(authorization, [](unsigned char one) { return std::isprint(one) != 0; }))
    return failure("the EHR sent a malformed patient id or access token"_t);
  TRY(const Reply reply, get(without_last_slash(settings_.ehr) + "/" + type + "/" + id, std::move(authorization)));
  const nlohmann::json tree = reply.tree();
  const clinical::Resources resources(as_text(reply.body.expose()));
  if (string_member(tree, "resourceType") != type || string_member(tree, "id") != id || resources.all().empty())
    return failure("the EHR returned another resource than the launch's patient"_t);
  return clinical::person_of(*resources.all().front().value);
}

std::string OpenIdClient::read_user_name(const nlohmann::json& tokens, std::string_view reference) const {
  if (const std::string base = without_last_slash(settings_.ehr) + "/"; reference.starts_with(base)) reference.remove_prefix(base.size());
  const std::size_t slash = reference.find('/');
  if (settings_.ehr.empty() || slash == std::string_view::npos) return {};
  const auto user = read_person(tokens, std::string(reference.substr(0, slash)), std::string(reference.substr(slash + 1)));
  return user ? shown_text(user->name(), 255) : "";
}

Result<OpenIdResult> OpenIdClient::finish(const OpenIdAttempt& attempt, const std::string& code,
                                          const std::optional<std::string>& iss) const {
  if (iss && *iss != settings_.issuer)
    return failure("the answer is from another issuer than the configured one: {0}"_t, {shown_text(*iss, 200)});
  TRY(const nlohmann::json tokens, redeem(attempt, code));
  TRY(const Reply keys, get(attempt.jwks_uri));
  TRY(ProviderAccount account, check_id_token(string_member(tokens, "id_token"), keys.tree(),
                                              {settings_.issuer, settings_.client_id, attempt.nonce, wall_clock(), attempt.sign_in_asked}));
  if (attempt.sign_in_asked && account.name.empty()) {
    account.name = read_user_name(tokens, account.fhir_user);
    // Either the name or a new sign-in has to show that the account is not a colleague's.
    if (account.name.empty() && !account.has_sign_in_time)
      return failure("the identity provider does not say whose account this is: set it to send the user's name, or auth_time"_t);
    if (account.name.empty()) account.name = shown_text(account.subject, 255);
  }
  OpenIdResult result{std::move(account), {}};
  if (attempt.is_launch) {
    const std::string patient = string_member(tokens, "patient");
    if (patient.empty()) return failure("the EHR named no patient: open a patient's chart there first"_t);
    TRY(result.patient, read_person(tokens, "Patient", patient));
  }
  return result;
}

}  // namespace caduceus
