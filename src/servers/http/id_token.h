// Checks an ID token of OpenID Connect (Core 1.0, section 3.1.3.7). It asks nobody and reads no clock.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "core/base/number.h"
#include "core/base/result.h"

namespace caduceus {

struct ExpectedIdToken {
  std::string issuer, client_id, nonce;
  Time now;
  std::optional<Time> sign_in_asked{};  // when the provider was asked to have the user sign in again
};

// A user of the identity provider.
struct ProviderAccount {
  std::string subject;  // alone identifies the user
  std::string name;     // is only shown; empty if the token has none
  std::string fhir_user;  // SMART's reference to the user's resource, or empty
  bool has_sign_in_time = false;
};

// Accepts RS256 and ES256 by any key of the provider's JWK set, since some providers name none. Clocks may differ by a minute.
// Failure: names the rule that the token breaks, and quotes nothing secret.
[[nodiscard]] Result<ProviderAccount> check_id_token(std::string_view token, const nlohmann::json& key_set,
                                                     const ExpectedIdToken& expected);

// Returns a member of a JSON object if it is a string, and otherwise an empty text.
[[nodiscard]] std::string string_member(const nlohmann::json& object, const char* name);

}  // namespace caduceus
