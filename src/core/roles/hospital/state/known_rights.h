// Declares the rights that readers have shown to this hospital: grants, emergencies and authorship (docs/protocol.md §17).
// consent/rights.h decides whether each still holds.
#pragma once

#include "core/roles/catalogue_request.h"
#include "core/roles/hospital/state/tables.h"

namespace caduceus::roles {

struct KnownGrant {
  Policy policy{};
  std::optional<Identity> team{};

  // Returns whom the patient's take-backs name.
  [[nodiscard]] const Identity& reader() const { return team ? *team : policy.doctor; }
  static auto fields(auto& self, auto visit) { return visit(self.policy, self.team); }
};
struct KnownEmergency {
  Identity reader{};
  std::optional<Bytes32> slot{};  // H(Keyslot); none once the patient's link has ended
  std::optional<HandoverChain> handover{};
  Tail<Identity> unlocked_by{};  // the doctor of the original unlock; release 0.4.0 did not keep it

  static auto fields(auto& self, auto visit) { return visit(self.reader, self.slot, self.handover, self.unlocked_by); }
};
struct KnownAuthor {
  Licence licence{};

  static auto fields(auto& self, auto visit) { return visit(self.licence); }
};
struct KnownRight {
  RightId id{};
  Identity patient{};
  Time until{};
  std::variant<KnownGrant, KnownEmergency, KnownAuthor> basis{};

  static auto fields(auto& self, auto visit) { return visit(self.id, self.patient, self.until, self.basis); }
};

using PatientRight = std::pair<Identity, RightId>;
inline constexpr Table<PatientRight, KnownRight> known_rights{hospital_table::known_rights};

inline constexpr Table<std::pair<Identity, PatientRight>, Byte> rights_by_reader{hospital_table::rights_by_reader};

}  // namespace caduceus::roles
