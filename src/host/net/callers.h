// Tells callers apart, as limits and logs know them, and decides which of them a transport turns away.
#pragma once

#include <chrono>
#include <iterator>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/base/identity.h"

namespace caduceus {

// Says which network a caller is from, for limits on callers who show no certificate.
// Returns an IPv4 address as it is, and of an IPv6 address the first half, which one household or company has:
// "2001:db8:1:2::". REQUIRES: the text is an address, as a socket has it.
[[nodiscard]] std::string caller_network(const std::string& address);

// Says how logs name somebody. A patient's name leads to her account on MED and to whatever hospitals have of her, so
// no log has it.
// Gives a patient as "patient 5f0c31d2a7e4", the first twelve digits of the SHA-256 of to_string(): the same in all
// logs, so that whoever has her card finds her lines. Anybody else as to_string().
[[nodiscard]] std::string logged_name(const Identity& identity);

// Keeps whom a transport does not speak to for a while. Time comes in as an argument, and memory has a bound.
class Bans {
 public:
  using Clock = std::chrono::steady_clock;

  // Bans an address, or the name in a certificate. Never shortens a ban.
  void add(const std::string& who, Clock::time_point until);
  [[nodiscard]] bool has(const std::string& who, Clock::time_point now) const;

  // Counts a connection from this address that was none of ours. Returns false if it is one too many in a row. The
  // address is slow then, until somebody from it is served. A slow address is not shut out, because others may be
  // behind it, but it does not keep us busy either.
  bool strike(const std::string& address);
  void forgive(const std::string& address) { strikes_.erase(address); }
  // Rate limit: accepts one connection per 50 ms from an address that is slow or banned, since other members may share
  // it.
  bool may_try(const std::string& address, Clock::time_point now);

 private:
  struct Strikes {
    int count = 0;
    Clock::time_point next_try{};  // of a slow address
  };
  Strikes& strikes_of(const std::string& address);

  std::unordered_map<std::string, Clock::time_point> until_;
  std::unordered_map<std::string, Strikes> strikes_;
};

struct Place {
  using Clock = std::chrono::steady_clock;

  std::string holder;       // an identity, or the address of who has none
  Clock::time_point heard;  // when something last came from there
  bool is_served = false;   // an answer is being made, or on its way
};

// Chooses who has to go when all places are taken and somebody else comes.
// Returns the index of the place that `newcomer` gets. Who is being served goes last. Of the others, it is a place of
// whoever holds most. The newcomer's place counts as well, so that who comes again and again displaces himself. Of
// these places, it is the one that has been silent longest. REQUIRES: there is a place.
std::size_t place_for(const std::string& newcomer, const std::vector<Place>& places);

// Does the same among `holders`. `place_of` says what place each of them has.
template <class Holders, class PlaceOf>
auto place_for(const std::string& newcomer, Holders& holders, PlaceOf place_of) {
  std::vector<Place> places;
  places.reserve(holders.size());
  for (const auto& holder : holders) places.push_back(place_of(holder));
  return std::next(holders.begin(), static_cast<std::ptrdiff_t>(place_for(newcomer, places)));
}

}  // namespace caduceus
