// Shows a simulated hospital both chains: SUP as far as the hospital has heard of its blocks, and MED as it is.
#pragma once

#include "host/records/chain_access.h"
#include "test/sim/roles_ledger.h"

namespace caduceus::sim {

class HospitalNode;

class HospitalChains final : public ChainAccess {
 public:
  // REQUIRES: the hospital outlives its chains.
  explicit HospitalChains(HospitalNode& hospital) : hospital_(hospital) {}

  // Notes that SUP's blocks up to this one are here, and answers whoever waited for what they have.
  void sees(Height sblock);
  // Forgets who waits.
  void crash() { submitted_.clear(); }
  // Plants a bug: until the next block, SUP is said to have what the doctor asks by.
  void make_up(const EmergencyRequest& request);

  [[nodiscard]] const sup::SupState& sup() const override;
  [[nodiscard]] Heights heights() const override;
  void submit(SupTransaction transaction, std::function<void(const sup::Reply&)> then) override;
  void speak(Bytes word, std::function<void(const sup::Reply&)> then) override;
  [[nodiscard]] Identity account_of(const NetworkId& net, const Identity& patient) const override;
  [[nodiscard]] Checked<med::ItemId> publish(med::SignedItem item) override;
  [[nodiscard]] Fate fate_of(const TransactionHash& htxm) const override;
  [[nodiscard]] std::vector<Bytes32> keyslots_of(const Identity& account) const override;
  [[nodiscard]] bool is_spent(const Identity& signer, const Slot& slot) const override;
  [[nodiscard]] std::optional<Slot> newest_slot(const Identity& signer, std::uint8_t device, Epoch from) const override;

 private:
  struct Submitted {
    SupTransaction transaction;
    Time since;
    std::function<void(const sup::Reply&)> then;
  };

  void hand_in(const SupTransaction& transaction);
  [[nodiscard]] RolesLedger& ledger() const;

  HospitalNode& hospital_;
  Height sup_;  // the newest block that the hospital has
  std::vector<Submitted> submitted_;
  std::shared_ptr<const sup::SupState> made_up_;
};

}  // namespace caduceus::sim
