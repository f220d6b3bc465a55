// Says who holds a hospital's excerpts, and who may sign changes to them (docs/protocol.md §7, "Excerpts"). Hospitals and readers
// derive both from SUP.
#pragma once

#include <span>
#include <vector>

#include "core/base/identity.h"

namespace caduceus::roles {

// A hospital that has left the consortium, or was expelled.
struct FormerMember {
  Identity hospital{};
  std::optional<Identity> successor{};
  bool was_broken_into = false;  // SUP has a Succession for it
};

struct ExcerptParties {
  std::vector<Identity> signers{};  // the hospital, its successor, that one's successor, and so on; the last one keeps the list current
  std::vector<Identity> holders{};

  // A break-in at any signer withdraws the whole list.
  [[nodiscard]] bool is_withdrawn() const { return signers.empty(); }
  [[nodiscard]] bool is_signer(const Identity& hospital) const;
  [[nodiscard]] bool is_holder(const Identity& hospital) const;
};

// The holders are the two members that follow the hospital by name. After a closure, they are its present successor and the first
// other one of those two.
[[nodiscard]] ExcerptParties excerpt_parties(const Identity& hospital, std::vector<Identity> members, std::span<const FormerMember> former);

}  // namespace caduceus::roles
