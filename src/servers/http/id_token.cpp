#include "servers/http/id_token.h"

#include <cjose/cjose.h>

#include <algorithm>
#include <bit>
#include <memory>

#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/clinical/text/base64.h"
#include "core/clinical/text/format.h"

namespace caduceus {
namespace {

// Returns no bytes for a text that is not base64url.
Bytes jose_bytes(std::string_view text) { return from_base64url(text).value_or(Bytes()); }

// cjose also accepts short RSA keys, other curves, and keys that are meant for something else.
bool is_signing_key(const nlohmann::json& jwk, const std::string& algorithm) {
  const auto allows = [&](const char* name, std::string_view value) { return !jwk.contains(name) || string_member(jwk, name) == value; };
  if (!allows("use", "sig") || !allows("alg", algorithm)) return false;
  if (algorithm == "ES256") return string_member(jwk, "kty") == "EC" && string_member(jwk, "crv") == "P-256";
  constexpr std::ptrdiff_t least_rsa_bits = 2048;
  const Bytes modulus = jose_bytes(string_member(jwk, "n"));
  const auto first = std::ranges::find_if(modulus, [](Byte one) { return one != 0; });
  return string_member(jwk, "kty") == "RSA" && first != modulus.end() &&
         (8 * (modulus.end() - first)) - std::countl_zero(*first) >= least_rsa_bits;
}

bool is_signed_by(std::string_view token, const nlohmann::json& jwk) {
  const std::string text = jwk.dump();
  const std::unique_ptr<cjose_jwk_t, decltype(&cjose_jwk_release)> key(cjose_jwk_import(text.data(), text.size(), nullptr),
                                                                       cjose_jwk_release);
  const std::unique_ptr<cjose_jws_t, decltype(&cjose_jws_release)> jws(cjose_jws_import(token.data(), token.size(), nullptr),
                                                                       cjose_jws_release);
  return key && jws && cjose_jws_verify(jws.get(), key.get(), nullptr);
}

// Returns the claims. Keys that the token's own header offers are ignored.
Result<nlohmann::json> signed_claims(std::string_view token, const nlohmann::json& key_set) {
  if (std::ranges::count(token, '.') != 2) return failure("the ID token is malformed"_t);
  const std::size_t first = token.find('.'), second = token.rfind('.');
  const auto header = parse_json(as_text(jose_bytes(token.substr(0, first))));
  auto claims = parse_json(as_text(jose_bytes(token.substr(first + 1, second - first - 1))));
  if (!header.is_object() || !claims.is_object() || header.contains("crit")) return failure("the ID token is malformed"_t);
  const std::string algorithm = string_member(header, "alg");
  const Bytes signature = jose_bytes(token.substr(second + 1));
  if (algorithm == "none" || signature.empty()) return failure("the ID token is not signed"_t);
  if (algorithm != "RS256" && algorithm != "ES256")
    return failure("the ID token is signed with {0}: set the identity provider to RS256 or ES256"_t, {shown_text(algorithm, 20)});
  constexpr std::size_t es256_size = 64;  // cjose halves a signature of any size
  const auto has_made_it = [&](const nlohmann::json& jwk) {
    return (algorithm != "ES256" || signature.size() == es256_size) && is_signing_key(jwk, algorithm) && is_signed_by(token, jwk);
  };
  const auto keys = key_set.find("keys");
  if (keys == key_set.end() || std::none_of(keys->begin(), keys->end(), has_made_it))
    return failure("the ID token is not signed by a key of the identity provider"_t);
  return claims;
}

bool is_for_client(const nlohmann::json& claims, const std::string& client_id) {
  const nlohmann::json audience = claims.value("aud", nlohmann::json());
  const bool is_among =
      audience == client_id || (audience.is_array() && std::find(audience.begin(), audience.end(), client_id) != audience.end());
  return is_among && (claims.contains("azp") ? string_member(claims, "azp") == client_id : audience.size() == 1);
}

Result<void> check_token_times(const nlohmann::json& claims, const ExpectedIdToken& expected) {
  constexpr double skew = 60;  // seconds
  const double seconds = static_cast<double>(expected.now.value()) / 1000;
  const nlohmann::json none, expires = claims.value("exp", none), issued = claims.value("iat", none), begins = claims.value("nbf", issued);
  if (!expires.is_number() || !issued.is_number() || !begins.is_number()) return failure("the ID token is malformed"_t);
  if (expires.get<double>() + skew <= seconds) return failure("the ID token has expired: check the clocks of both servers"_t);
  if (std::max(issued.get<double>(), begins.get<double>()) - skew > seconds)
    return failure("the ID token is not valid yet: check the clocks of both servers"_t);
  const nlohmann::json signed_in = claims.value("auth_time", none);
  if (expected.sign_in_asked && signed_in.is_number() &&
      signed_in.get<double>() + skew < static_cast<double>(expected.sign_in_asked->value()) / 1000)
    return failure("the identity provider used an earlier sign-in, which may be a colleague's: sign out there, and link again"_t);
  return {};
}

}  // namespace

std::string string_member(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : "";
}

Result<ProviderAccount> check_id_token(std::string_view token, const nlohmann::json& key_set, const ExpectedIdToken& expected) {
  constexpr std::size_t longest_subject = 255;
  TRY(const nlohmann::json claims, signed_claims(token, key_set));
  if (const std::string issuer = string_member(claims, "iss"); issuer != expected.issuer)
    return failure("the ID token is from another issuer than the configured one: {0}"_t, {shown_text(issuer, 200)});
  if (!is_for_client(claims, expected.client_id)) return failure("the ID token is for another audience than this portal"_t);
  TRY_VOID(check_token_times(claims, expected));
  if (string_member(claims, "nonce").empty()) return failure("the ID token has no nonce: set the identity provider to return it"_t);
  if (string_member(claims, "nonce") != expected.nonce) return failure("the ID token has the nonce of another sign-in"_t);
  const std::string subject = string_member(claims, "sub");
  if (subject.empty() || subject.size() > longest_subject) return failure("the ID token names no subject"_t);
  const std::string login = clinical::first_of({string_member(claims, "preferred_username"), string_member(claims, "email")});
  return ProviderAccount{subject, shown_text(clinical::joined({string_member(claims, "name"), login}, ", "), longest_subject),
                         string_member(claims, "fhirUser"), claims.value("auth_time", nlohmann::json()).is_number()};
}

}  // namespace caduceus
