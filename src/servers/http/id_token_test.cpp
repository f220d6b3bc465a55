// Breaks each rule of an ID token once. The keys and signatures are OpenSSL's; test/e2e/ehr_launch_test.mjs has a real provider's.
#include "servers/http/id_token.h"

#include <gtest/gtest.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>

#include <nlohmann/json.hpp>

#include "core/clinical/text/base64.h"
#include "servers/http/openid_client.h"

namespace caduceus::id_token_test {
namespace {

using nlohmann::json;

class TokenSigner {
 public:
  // Makes a P-256 key if there are no bits.
  explicit TokenSigner(unsigned rsa_bits = 0)
      : key_(rsa_bits == 0 ? EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256")
                           : EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", std::size_t{rsa_bits}),
             EVP_PKEY_free),
        is_rsa_(rsa_bits != 0) {}

  [[nodiscard]] json jwk() const {
    if (is_rsa_) return {{"kty", "RSA"}, {"n", part(OSSL_PKEY_PARAM_RSA_N)}, {"e", part(OSSL_PKEY_PARAM_RSA_E)}};
    return {{"kty", "EC"}, {"crv", "P-256"}, {"x", part(OSSL_PKEY_PARAM_EC_PUB_X)}, {"y", part(OSSL_PKEY_PARAM_EC_PUB_Y)}};
  }
  [[nodiscard]] std::string sign(const json& claims, json header = json::object()) const {
    header.emplace("alg", is_rsa_ ? "RS256" : "ES256");
    const std::string text = to_base64url(as_bytes(header.dump())) + "." + to_base64url(as_bytes(claims.dump()));
    const std::unique_ptr<EVP_MD_CTX, void (*)(EVP_MD_CTX*)> context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    Bytes signature(512);
    std::size_t size = signature.size();
    EXPECT_EQ(EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key_.get()), 1);
    EXPECT_EQ(EVP_DigestSign(context.get(), signature.data(), &size, as_bytes(text).data(), text.size()), 1);
    signature.resize(size);
    if (is_rsa_) return text + "." + to_base64url(signature);
    const Byte* der = signature.data();
    const std::unique_ptr<ECDSA_SIG, void (*)(ECDSA_SIG*)> pair(d2i_ECDSA_SIG(nullptr, &der, static_cast<long>(size)), ECDSA_SIG_free);
    Bytes both(64);
    BN_bn2binpad(ECDSA_SIG_get0_r(pair.get()), both.data(), 32);
    BN_bn2binpad(ECDSA_SIG_get0_s(pair.get()), &both[32], 32);
    return text + "." + to_base64url(both);
  }

 private:
  [[nodiscard]] std::string part(const char* name) const {
    BIGNUM* number = nullptr;
    EXPECT_EQ(EVP_PKEY_get_bn_param(key_.get(), name, &number), 1);
    Bytes bytes(static_cast<std::size_t>(is_rsa_ ? BN_num_bytes(number) : 32));
    BN_bn2binpad(number, bytes.data(), static_cast<int>(bytes.size()));
    BN_free(number);
    return to_base64url(bytes);
  }

  std::unique_ptr<EVP_PKEY, void (*)(EVP_PKEY*)> key_;
  bool is_rsa_;
};

struct IdTokenTest : testing::Test {
  static constexpr std::uint64_t now = 1'800'000'000;  // seconds

  // A null removes that claim.
  static json claims(const json& changes = json::object()) {
    json all{{"iss", "https://idp.example"}, {"aud", "portal"}, {"sub", "u7"}, {"nonce", "n1"}, {"iat", now}, {"exp", now + 300}};
    all.merge_patch(changes);
    return all;
  }
  // Returns the account's name, or why the token is refused.
  [[nodiscard]] std::string verdict(const std::string& token) const {
    const auto account = check_id_token(token, {{"keys", keys}}, {"https://idp.example", "portal", "n1", Time(now * 1000), asked});
    return account ? account->subject + " " + account->name : account.error().message;
  }
  void expect_verdict(const json& changes, const std::string& beginning) const {
    const std::string found = verdict(signer.sign(claims(changes)));
    EXPECT_TRUE(found.starts_with(beginning)) << changes << ": " << found;
  }

  std::optional<Time> asked;
  TokenSigner signer;
  json keys = json::array({7, json::object(), signer.jwk()});
};

TEST_F(IdTokenTest, AcceptsBothAlgorithmsByAnyPublishedKey) {
  const TokenSigner rsa(2048);
  keys.push_back(rsa.jwk());
  EXPECT_EQ(verdict(rsa.sign(claims())), "u7 ");
  EXPECT_EQ(verdict(signer.sign(claims({{"preferred_username", "lee"}}), {{"kid", "unknown"}})), "u7 lee");
}

TEST_F(IdTokenTest, RefusesEachWrongClaimByName) {
  expect_verdict({{"iss", "https://idp.example/"}}, "the ID token is from another issuer");
  expect_verdict({{"iss", nullptr}}, "the ID token is from another issuer");
  for (const json& changes :
       {json{{"aud", "other"}}, json{{"aud", nullptr}}, json{{"aud", json::array({"portal", "other"})}}, json{{"azp", "other"}},
        json{{"aud", json::array({"other"})}, {"azp", "portal"}}, json{{"aud", {{"portal", "portal"}}}}})
    expect_verdict(changes, "the ID token is for another audience");
  expect_verdict({{"aud", json::array({"portal"})}}, "u7");
  expect_verdict({{"aud", json::array({"other", "portal"})}, {"azp", "portal"}}, "u7");
  expect_verdict({{"nonce", "n2"}}, "the ID token has the nonce of another");
  expect_verdict({{"nonce", nullptr}}, "the ID token has no nonce");
  for (const json& subject : {json(""), json(7), json(std::string(256, 'a'))})
    expect_verdict({{"sub", subject}}, "the ID token names no subject");
}

TEST_F(IdTokenTest, AllowsAMinuteBetweenTheClocks) {
  expect_verdict({{"exp", now - 59}}, "u7");
  expect_verdict({{"exp", now - 60}}, "the ID token has expired");
  expect_verdict({{"iat", now + 60}}, "u7");
  expect_verdict({{"iat", now + 61}}, "the ID token is not valid yet");
  expect_verdict({{"nbf", now + 61}}, "the ID token is not valid yet");
  for (const json& changes : {json{{"exp", nullptr}}, json{{"iat", nullptr}}, json{{"exp", "9999999999"}}})
    expect_verdict(changes, "the ID token is malformed");
}

TEST_F(IdTokenTest, ALinkNeedsASignInAfterItBeganAndShowsTheName) {
  const json hours_old{{"auth_time", now - 10'800}};
  expect_verdict(hours_old, "u7");
  asked = Time((now - 100) * 1000);
  expect_verdict(hours_old, "the identity provider used an earlier sign-in");
  expect_verdict({{"auth_time", now - 161}}, "the identity provider used an earlier sign-in");
  expect_verdict({{"auth_time", now - 160}, {"name", "Min Lee"}, {"preferred_username", "e4711"}}, "u7 Min Lee, e4711");
}

TEST_F(IdTokenTest, RefusesWhatTheProviderHasNotSigned) {
  const std::string by_nobody = "the ID token is not signed by a key of the identity provider", good = signer.sign(claims());
  const TokenSigner stranger, weak(1024);
  keys.push_back(weak.jwk());
  EXPECT_EQ(verdict(stranger.sign(claims(), {{"jwk", stranger.jwk()}})), by_nobody);
  EXPECT_EQ(verdict(weak.sign(claims())), by_nobody);
  EXPECT_EQ(verdict(signer.sign(claims(), {{"alg", "RS256"}})), by_nobody);
  const std::string other = signer.sign(claims({{"sub", "u8"}}));
  EXPECT_EQ(verdict(other.substr(0, other.rfind('.')) + good.substr(good.rfind('.'))), by_nobody);
  EXPECT_EQ(verdict(signer.sign(claims(), {{"alg", "none"}})), "the ID token is not signed");
  EXPECT_EQ(verdict(good.substr(0, good.rfind('.') + 1)), "the ID token is not signed");
  EXPECT_TRUE(verdict(signer.sign(claims(), {{"alg", "HS256"}})).starts_with("the ID token is signed with HS256"));
  EXPECT_EQ(verdict(signer.sign(claims(), {{"crit", json::array({"b64"})}})), "the ID token is malformed");
  keys[2]["use"] = "enc";
  EXPECT_EQ(verdict(good), by_nobody);
}

TEST_F(IdTokenTest, RefusesEveryTruncationAndEveryChangedCharacter) {
  const std::string good = signer.sign(claims());
  // The last character has bits that base64 ignores.
  for (std::size_t i = 0; i + 1 < good.size(); ++i) {
    std::string changed = good;
    changed[i] = changed[i] == 'A' ? 'B' : 'A';
    EXPECT_TRUE(verdict(changed).starts_with("the ID token")) << i;
    EXPECT_TRUE(verdict(good.substr(0, i)).starts_with("the ID token")) << i;
  }
}

TEST(provider_urls, NeedTlsExceptOnLoopback) {
  for (const char* const url : {"https://idp.example/realm", "http://127.0.0.1:8080/x", "http://localhost", "http://[::1]:1"})
    EXPECT_TRUE(is_protected_url(url)) << url;
  for (const char* const url : {"", "idp.example", "http://idp.example", "http://localhost.example", "http://localhost@idp.example",
                                "https://a:b@idp.example", "file:///x", "https://idp.example/\r\nSet-Cookie: a", "javascript:alert(1)"})
    EXPECT_FALSE(is_protected_url(url)) << url;
}

}  // namespace
}  // namespace caduceus::id_token_test
