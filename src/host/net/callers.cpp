#include "host/net/callers.h"

#include <openssl/sha.h>

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <string_view>
#include <tuple>
#include <unordered_map>

#include "core/base/bytes.h"
#include "core/base/check.h"

namespace caduceus {
namespace {

constexpr std::size_t most_remembered = 4096;
constexpr int too_many = 3;
constexpr std::chrono::milliseconds between_tries{50};

}  // namespace

std::string caller_network(const std::string& address) {
  namespace ip = boost::asio::ip;
  boost::system::error_code unreadable;
  const ip::address parsed = ip::make_address(address, unreadable);
  if (unreadable || parsed.is_v4()) return address;
  // A socket that listens for both has callers by IPv4 as "::ffff:10.0.0.1".
  if (parsed.to_v6().is_v4_mapped()) return ip::make_address_v4(ip::v4_mapped, parsed.to_v6()).to_string();
  auto bytes = parsed.to_v6().to_bytes();
  std::fill(bytes.begin() + bytes.size() / 2, bytes.end(), 0);
  return ip::address_v6(bytes).to_string();
}

std::string logged_name(const Identity& identity) {
  std::string name = to_string(identity);
  if (identity.role != Role::patient) return name;
  constexpr std::size_t shown = 6;  // bytes: two of a million patients have the same with a probability of 1 in 500
  Bytes32 hash;
  const ByteView bytes = as_bytes(name);
  CHECK(SHA256(bytes.data(), bytes.size(), hash.data()) != nullptr);
  return "patient " + to_hex(ByteView(hash).first(shown));
}

void Bans::add(const std::string& who, Clock::time_point until) {
  // Whoever fills the table up loses the ban that ends first. So not more than others' bans end early.
  if (until_.size() >= most_remembered && !until_.contains(who)) {
    until_.erase(std::ranges::min_element(until_, {}, [](const auto& entry) { return entry.second; }));
  }
  auto& entry = until_[who];
  entry = std::max(entry, until);
}

bool Bans::has(const std::string& who, Clock::time_point now) const {
  const auto entry = until_.find(who);
  return entry != until_.end() && now < entry->second;
}

Bans::Strikes& Bans::strikes_of(const std::string& address) {
  if (strikes_.size() >= most_remembered && !strikes_.contains(address)) strikes_.clear();
  return strikes_[address];
}

bool Bans::strike(const std::string& address) {
  Strikes& strikes = strikes_of(address);
  strikes.count = std::min(strikes.count + 1, too_many + 1);
  return strikes.count <= too_many;
}

bool Bans::may_try(const std::string& address, Clock::time_point now) {
  const auto found = strikes_.find(address);
  const bool is_slow = found != strikes_.end() && found->second.count >= too_many;
  if (!is_slow && !has(address, now)) return true;
  Clock::time_point& next = strikes_of(address).next_try;
  if (now < next) return false;
  next = now + between_tries;
  return true;
}

std::size_t place_for(const std::string& newcomer, const std::vector<Place>& places) {
  CHECK(!places.empty());
  std::unordered_map<std::string_view, int> held{{newcomer, 1}};
  for (const Place& place : places) ++held[place.holder];
  const auto order = [&](const Place& place) { return std::tuple(place.is_served, -held[place.holder], place.heard); };
  return static_cast<std::size_t>(std::ranges::min_element(places, {}, order) - places.begin());
}

}  // namespace caduceus
