#include "app/hospital/serve/sign_on_options.h"

#include <openssl/err.h>
#include <openssl/x509_vfy.h>

#include <fstream>

#include "app/config_file.h"
#include "client/consortium/member.h"
#include "core/roles/hospital/mail/notification_addresses.h"
#include "host/store/passphrase.h"
#include "servers/http/account_links.h"

namespace caduceus {
namespace {

bool has_certificates(const std::filesystem::path& file) {
  const std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store(X509_STORE_new(), X509_STORE_free);
  const bool is_loaded = store && X509_STORE_load_file(store.get(), file.c_str()) == 1;
  ERR_clear_error();
  return is_loaded;
}

}  // namespace

void SignOnOptions::declare(const Command& command, const Option& doctors) {
  Option issuer =
      command.add_option("--oidc-issuer", provider.issuer, "The issuer URL of the hospital's OpenID Connect provider, or of its EHR's"_t);
  issuer.needs(doctors);
  issuer.needs(command.add_option("--oidc-client-id", provider.client_id, "The staff portal's client id at that provider"_t).needs(issuer));
  issuer.needs(
      command.add_option("--oidc-redirect-uri", provider.redirect_uri, "The staff portal's address as browsers use it, with /launch/back"_t)
          .needs(issuer));
  command
      .add_option("--oidc-secret-file", secret_file,
                  "A file whose first line is the client secret; without it the portal is a public client"_t)
      .needs(issuer);
  command.add_option("--oidc-ca", provider.ca, "The CA certificates (PEM) of the provider and the EHR, if the system does not trust them"_t)
      .needs(issuer);
  const Option ehr =
      command.add_option("--ehr-fhir", provider.ehr, "The FHIR base URL of the EHR that may launch charts (SMART App Launch)"_t)
          .needs(issuer);
  command.add_option("--ehr-scope", provider.launch_scope, "The scope by which the portal reads the launch's Patient"_t)
      .shows_default()
      .needs(ehr);
  command.add_option("--ehr-origins", ehr_origins, "The origins that may show a chart in a frame: https://ehr.example; by default none"_t)
      .delimiter(',')
      .needs(ehr);
  command
      .add_flag("--single-sign-on", has_single_sign_on,
                "Let doctors link their account at the provider, and then read without their passphrase"_t)
      .needs(issuer);
}

Result<void> SignOnOptions::check(const std::filesystem::path& config_file) const {
  const Failure unprotected("give a URL that begins with https://, or with http:// on loopback"_t);
  for (const auto& [name, url] :
       {std::pair("oidc-issuer", provider.issuer), {"oidc-redirect-uri", provider.redirect_uri}, {"ehr-fhir", provider.ehr}}) {
    if (!url.empty() && !is_protected_url(url)) return at_setting(config_file, {name}, url, unprotected);
  }
  if (const std::string& back = provider.redirect_uri; !back.empty() && back != std::string(roles::origin_of_url(back)) + "/launch/back")
    return at_setting(config_file, {"oidc-redirect-uri"}, back, Failure("give the staff portal's address, followed by /launch/back"_t));
  for (const std::string& origin : ehr_origins) {
    if (!roles::ServerOrigin::parse(origin) || origin.find('*') != std::string::npos || !is_protected_url(origin))
      return at_setting(config_file, {"ehr-origins"}, origin,
                        Failure("give an origin such as https://ehr.example, without a path or a wildcard"_t));
  }
  // A pipe can be read only once, so the secret in one is left for `apply`.
  std::error_code ignored;
  const std::filesystem::path secret = std::filesystem::is_fifo(secret_file, ignored) ? std::filesystem::path() : secret_file;
  for (const auto& [name, file] : {std::pair("oidc-ca", provider.ca), {"oidc-secret-file", secret}}) {
    if (!file.empty() && !std::ifstream(file)) return at_setting(config_file, {name}, file.string(), Failure("this file cannot be read"_t));
  }
  if (!provider.ca.empty() && !has_certificates(provider.ca))
    return at_setting(config_file, {"oidc-ca"}, provider.ca.string(), Failure("this file has no certificate in PEM form"_t));
  if (!secret.empty() && !read_passphrase(ReadFromFile{secret}, ""))
    return at_setting(config_file, {"oidc-secret-file"}, secret.string(), Failure("the first line of this file is empty or too long"_t));
  return {};
}

Result<void> SignOnOptions::apply(HouseSettings& settings, const std::filesystem::path& hospital, const SecretBytes& passphrase,
                                  const std::filesystem::path& doctors) const {
  if (!provider.issuer.empty()) {
    TRY(SecretBytes secret, secret_file.empty() ? SecretBytes() : read_passphrase(ReadFromFile{secret_file}, ""));
    settings.provider = std::make_shared<OpenIdClient>(provider, std::move(secret));
    settings.ehr_origins = ehr_origins;
  }
  settings.doctors = doctors;
  if (!has_single_sign_on) return {};
  TRY(const MemberSecrets secrets, MemberFolder(hospital).open(passphrase));
  settings.links = std::make_shared<AccountLinks>(doctors, secrets.table_key(), provider);
  return {};
}

}  // namespace caduceus
