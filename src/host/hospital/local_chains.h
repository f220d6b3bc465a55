// Shows a hospital's record keeping both chains, by the hospital's own nodes.
#pragma once

#include "host/med/med_server.h"
#include "host/records/chain_access.h"
#include "host/sup/sup_server.h"

namespace caduceus {

class LocalChains : public ChainAccess {
 public:
  // REQUIRES: both servers outlive this object.
  LocalChains(SupServer& sup, MedServer& med) : sup_(sup), med_(med) {}

  [[nodiscard]] const sup::SupState& sup() const override { return sup_.state(); }
  [[nodiscard]] Heights heights() const override;
  void submit(SupTransaction transaction, std::function<void(const sup::Reply&)> then) override;
  void speak(Bytes word, std::function<void(const sup::Reply&)> then) override { sup_.speak(std::move(word), std::move(then)); }
  [[nodiscard]] Checked<med::ItemId> publish(med::SignedItem item) override { return med_.node().submit(std::move(item)); }
  [[nodiscard]] Fate fate_of(const TransactionHash& htxm) const override;
  [[nodiscard]] std::vector<Bytes32> keyslots_of(const Identity& account) const override;
  [[nodiscard]] bool is_spent(const Identity& signer, const Slot& slot) const override;
  [[nodiscard]] std::optional<Slot> newest_slot(const Identity& signer, std::uint8_t device, Epoch from) const override;

 private:
  SupServer& sup_;
  MedServer& med_;
};

}  // namespace caduceus
