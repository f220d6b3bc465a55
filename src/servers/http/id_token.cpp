#include "servers/http/id_token.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>

#include <algorithm>

#include "core/base/bounded_json.h"
#include "core/base/shown_text.h"
#include "core/clinical/base64.h"

namespace caduceus {
namespace {

template <class T>
using OpenSslOwner = std::unique_ptr<T, void (*)(T*)>;

constexpr std::size_t p256_size = 32;  // bytes of a coordinate, and of half a signature

// Returns no bytes for a text that is not base64url.
Bytes from_base64url(std::string_view text) {
  if (text.find_first_of("+/= \t\r\n") != std::string_view::npos) return {};
  std::string padded(text);
  std::ranges::replace(padded, '-', '+');
  std::ranges::replace(padded, '_', '/');
  return from_base64(padded.append((4 - padded.size() % 4) % 4, '=')).value_or(Bytes());
}

OpenSslOwner<BIGNUM> big_number(ByteView bytes) { return {BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr), BN_free}; }

// Returns null unless the JWK is a signing key for this algorithm.
OpenSslOwner<EVP_PKEY> key_of_jwk(const nlohmann::json& jwk, const std::string& algorithm) {
  constexpr int least_rsa_bits = 2048;
  const auto part = [&](const char* name) { return from_base64url(string_member(jwk, name)); };
  const auto allows = [&](const char* name, std::string_view value) { return !jwk.contains(name) || string_member(jwk, name) == value; };
  const bool is_rsa = algorithm == "RS256";
  const char* const type = is_rsa ? "RSA" : "EC";
  const auto modulus = big_number(part("n")), exponent = big_number(part("e"));
  Bytes point{4};  // uncompressed
  for (const char* const coordinate : {"x", "y"}) std::ranges::copy(part(coordinate), std::back_inserter(point));
  const bool is_strong = is_rsa ? modulus && BN_num_bits(modulus.get()) >= least_rsa_bits : string_member(jwk, "crv") == "P-256";
  if (string_member(jwk, "kty") != type || !is_strong || !allows("use", "sig") || !allows("alg", algorithm))
    return {nullptr, EVP_PKEY_free};

  const OpenSslOwner<OSSL_PARAM_BLD> builder(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  if (is_rsa) {
    OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, modulus.get());
    OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, exponent.get());
  } else {
    OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, "prime256v1", 0);
    OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
  }
  const OpenSslOwner<OSSL_PARAM> parameters(OSSL_PARAM_BLD_to_param(builder.get()), OSSL_PARAM_free);
  const OpenSslOwner<EVP_PKEY_CTX> context(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  if (EVP_PKEY_fromdata_init(context.get()) == 1) EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get());
  return {key, EVP_PKEY_free};
}

// A token has the two numbers of an ECDSA signature side by side, and OpenSSL takes DER.
Bytes ecdsa_in_der(ByteView signature) {
  if (signature.size() != 2 * p256_size) return {};
  const OpenSslOwner<ECDSA_SIG> pair(ECDSA_SIG_new(), ECDSA_SIG_free);
  ECDSA_SIG_set0(pair.get(), big_number(signature.first(p256_size)).release(), big_number(signature.last(p256_size)).release());
  Bytes der(static_cast<std::size_t>(i2d_ECDSA_SIG(pair.get(), nullptr)));
  Byte* end = der.data();
  i2d_ECDSA_SIG(pair.get(), &end);
  return der;
}

// Returns the claims. Keys that the token's own header offers are ignored.
Result<nlohmann::json> signed_claims(std::string_view token, const nlohmann::json& key_set) {
  if (std::ranges::count(token, '.') != 2) return failure("the ID token is malformed");
  const std::size_t first = token.find('.'), second = token.rfind('.');
  const auto header = parse_json(as_text(from_base64url(token.substr(0, first))));
  auto claims = parse_json(as_text(from_base64url(token.substr(first + 1, second - first - 1))));
  if (!header.is_object() || !claims.is_object() || header.contains("crit")) return failure("the ID token is malformed");
  const std::string algorithm = string_member(header, "alg");
  Bytes signature = from_base64url(token.substr(second + 1));
  if (algorithm == "none" || signature.empty()) return failure("the ID token is not signed");
  if (algorithm != "RS256" && algorithm != "ES256")
    return failure("the ID token is signed with {0}: set the identity provider to RS256 or ES256", {shown_text(algorithm, 20)});
  if (algorithm == "ES256") signature = ecdsa_in_der(signature);
  const ByteView text = as_bytes(token.substr(0, second));
  const auto has_made_it = [&](const nlohmann::json& jwk) {
    const auto key = key_of_jwk(jwk, algorithm);
    const OpenSslOwner<EVP_MD_CTX> context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    return key && EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr, key.get()) == 1 &&
           EVP_DigestVerify(context.get(), signature.data(), signature.size(), text.data(), text.size()) == 1;
  };
  const auto keys = key_set.find("keys");
  if (keys == key_set.end() || std::none_of(keys->begin(), keys->end(), has_made_it))
    return failure("the ID token is not signed by a key of the identity provider");
  return claims;
}

bool is_for_client(const nlohmann::json& claims, const std::string& client_id) {
  const nlohmann::json audience = claims.value("aud", nlohmann::json());
  const bool is_among =
      audience == client_id || (audience.is_array() && std::find(audience.begin(), audience.end(), client_id) != audience.end());
  return is_among && (claims.contains("azp") ? string_member(claims, "azp") == client_id : audience.size() == 1);
}

Result<void> check_token_times(const nlohmann::json& claims, Time now) {
  constexpr double skew = 60;  // seconds
  const double seconds = static_cast<double>(now.value()) / 1000;
  const nlohmann::json none, expires = claims.value("exp", none), issued = claims.value("iat", none), begins = claims.value("nbf", issued);
  if (!expires.is_number() || !issued.is_number() || !begins.is_number()) return failure("the ID token is malformed");
  if (expires.get<double>() + skew <= seconds) return failure("the ID token has expired: check the clocks of both servers");
  if (std::max(issued.get<double>(), begins.get<double>()) - skew > seconds)
    return failure("the ID token is not valid yet: check the clocks of both servers");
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
    return failure("the ID token is from another issuer than the configured one: {0}", {shown_text(issuer, 200)});
  if (!is_for_client(claims, expected.client_id)) return failure("the ID token is for another audience than this portal");
  TRY_VOID(check_token_times(claims, expected.now));
  if (string_member(claims, "nonce") != expected.nonce) return failure("the ID token has the nonce of another sign-in");
  ProviderAccount account{string_member(claims, "sub"), {}};
  if (account.subject.empty() || account.subject.size() > longest_subject) return failure("the ID token names no subject");
  for (const char* const claim : {"preferred_username", "email", "name", "fhirUser", "sub"}) {
    if (account.name.empty()) account.name = shown_text(string_member(claims, claim), longest_subject);
  }
  return account;
}

}  // namespace caduceus
