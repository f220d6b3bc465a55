// Simulates a patient who makes a keyslot of version 3, leaves it at hospitals as client/patient/slot_keepers.cpp does,
// and names it on MED. She stops at the fewest keepers, so that doctors have to bring the slot to the others. Then she
// reads what the holders write to her.
#pragma once

#include "core/roles/patient/patient_slot_upkeep.h"
#include "test/sim/roles_errand.h"
#include "test/sim/roles_world.h"

namespace caduceus::sim {

class SlotOwnerNode final : public ErrandNode {
 public:
  SlotOwnerNode(RolesCluster& cluster, std::size_t number);

  [[nodiscard]] const Identity& identity() const override { return person_.identity(); }
  // Returns her slot as MED names it, if it does.
  [[nodiscard]] std::optional<med::SetSlot> named_slot() const;
  // REQUIRES: she has made her slot.
  [[nodiscard]] VaultKey vault_key() const;
  // Scans the fewest positions that are compared. Of her own eye one bit in ten is another.
  [[nodiscard]] Template scan(bool is_hers) const;

 private:
  [[nodiscard]] bool may_begin() const override;
  void go_on() override;
  [[nodiscard]] std::string what_waits() const override;
  void read(const roles::Envelope& envelope) override;

  void make_slot();
  // Asks the hospitals from the last one on. The slot's bytes go only to one that lacks them.
  void leave_slot(std::vector<Identity> places, std::vector<Identity> keepers, bool with_bytes);
  void name_slot();
  [[nodiscard]] roles::patient::SlotSetting setting() const;

  const SupWorld::Person& person_;
  const roles::Card& card_;
  roles::patient::PatientSelf self_;
  roles::patient::MedAccount account_;
  Template eye_;
};

}  // namespace caduceus::sim
