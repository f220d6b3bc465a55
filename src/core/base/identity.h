// Defines who takes part: an identity is a role, a name and a key version (docs/protocol.md §1).
#pragma once

#include <compare>
#include <cstdint>
#include <functional>
#include <string>

#include "core/base/codec.h"

namespace caduceus {

enum class Role : std::uint8_t {
  hospital = 1,
  doctor = 2,
  patient = 3,
  patient_med = 4,  // a patient's pseudonym on MED, named by its index key (R3)
  miner = 5,
};
constexpr bool is_known(Role role) { return role >= Role::hospital && role <= Role::miner; }
std::string_view name(Role role);

// Identity names a member. A patient's name is a random 80-bit handle, never a national number.
struct Identity {
  Role role = Role::hospital;
  Text<1, 64> name;           // characters: a-z 0-9 . -
  std::uint32_t version = 1;  // of the identity's keys, from 1

  static auto fields(auto& self, auto visit) { return visit(self.role, self.name, self.version); }
  [[nodiscard]] Checked<void> check() const;
  friend auto operator<=>(const Identity&, const Identity&) = default;
};

// Returns "doctor:dr-lee.h1#1", for people to read. Nothing parses this text.
std::string to_string(const Identity& identity);

}  // namespace caduceus

template <>
struct std::hash<caduceus::Identity> {
  std::size_t operator()(const caduceus::Identity& identity) const noexcept {
    return std::hash<std::string>{}(identity.name.value) ^ (std::size_t{identity.version} << 8) ^ static_cast<std::size_t>(identity.role);
  }
};
