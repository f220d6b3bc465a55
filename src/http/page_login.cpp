#include "http/page_login.h"

#include <fstream>

#include "core/crypto/hash.h"
#include "host/runtime/wall_clock.h"
#include "host/store/durable_file.h"
#include "http/http_message.h"

namespace caduceus {
namespace {

constexpr std::uint64_t a_day = 24 * 60 * 60;  // seconds

}  // namespace

PageLogin::PageLogin(const std::filesystem::path& folder, const SecretKey& table_key, Rng& rng)
    : file_(folder / "page-link"),
      key_(derive_key(KeyHash::hsk, "pages", {table_key.expose()})),
      rng_(rng),
      name_("caduceus-" + to_hex(ByteView(mac(key_, {as_bytes("name")})).first(4))) {}

PageLogin::~PageLogin() {
  std::string kept;
  std::getline(std::ifstream(file_), kept);
  std::error_code ignored;
  if (!link_.empty() && kept == link_) std::filesystem::remove(file_, ignored);
}

Result<void> PageLogin::make_link(const std::string& address, std::string token) {
  if (token.empty()) token = to_hex(rng_.bytes<16>());
  std::string link = address + "/open/" + token;
  TRY_VOID(write_durably(file_, as_bytes(link + "\n"), IfExists::replace));
  token_ = std::move(token);
  link_ = std::move(link);
  return {};
}

bool PageLogin::is_link(std::string_view token) const {
  return !token_.empty() && equal_in_constant_time(as_bytes(token), as_bytes(token_));
}

Bytes32 PageLogin::proof_of(std::uint64_t until) const { return mac(key_, {as_bytes("cookie"), big_endian(until)}); }

std::string PageLogin::new_cookie() const {
  const std::uint64_t until = wall_clock().value() / 1000 + days * a_day;
  return name_ + "=" + to_hex(big_endian(until)) + to_hex(proof_of(until)) + "; Path=/; Max-Age=" + std::to_string(days * a_day) +
         "; HttpOnly; SameSite=Strict";
}

bool PageLogin::knows(std::string_view cookies) const {
  for (const std::string_view one : cookies_named(name_, cookies)) {
    const auto value = from_hex(one);
    if (!value || value->size() != sizeof(std::uint64_t) + sizeof(Bytes32)) continue;
    std::uint64_t until = 0;
    for (std::size_t i = 0; i < sizeof until; ++i) until = until << 8U | (*value)[i];
    const bool is_ours = equal_in_constant_time(ByteView(*value).subspan(sizeof until), proof_of(until));
    if (is_ours && until > wall_clock().value() / 1000) return true;
  }
  return false;
}

}  // namespace caduceus
