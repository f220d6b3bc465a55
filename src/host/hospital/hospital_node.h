// Runs a hospital's two nodes in one process, on one loop (docs/protocol.md §8, Pools; §9, R17): its replica of SUP and
// its node of MED. SUP supervises MED:
//
//   MED: a block is valid, on disk → SUP: held; listed after Δ, voted for when another hospital lists it
//   SUP: a proposal lists what is not held here → MED: fetched
//   SUP: a block is committed → MED: its anchor binds, its certificate is kept, and told to the peers, miners too
//
// A client that comes to the wrong one of the two ports is served: what it submits is sorted by type, and answered as
// at the right port.
#pragma once

#include "host/hospital/state/record_context.h"
#include "host/med/med_server.h"
#include "host/sup/sup_server.h"

namespace caduceus {

class HospitalNode {
 public:
  struct Stores {
    store::Store& sup;  // has SupStore::columns
    store::Store& med;  // has MedStore::columns
  };
  struct Options {
    SupServer::Options sup;
    MedServer::Options med;
    std::filesystem::path folder{};  // where the ends of epochs are kept
  };

  // Opens both nodes. `med_peers` are the peers of MED's transport. Failure: as SupServer::open() and
  // MedServer::open().
  [[nodiscard]] static Result<std::unique_ptr<HospitalNode>> open(boost::asio::io_context& loop, const sup::Genesis& genesis,
                                                                  SupMember member, Stores stores, std::vector<Identity> med_peers,
                                                                  Options options);

  [[nodiscard]] SupServer& sup() { return *sup_; }
  [[nodiscard]] MedServer& med() { return *med_; }
  // Starts both nodes. REQUIRES: the transports were given sup().events() and med().events().
  void start(Transport& sup, Transport& med);

 private:
  explicit HospitalNode(boost::asio::io_context& loop) : voting_(loop) {}
  // Votes on the blocks that SUP's accumulator lacks, until it has them (core/sup/state/anchored_blocks.h).
  void complete_accumulator();
  void executed(const std::vector<med::Chain::Executed>& blocks);

  std::unique_ptr<SupServer> sup_;
  std::unique_ptr<MedServer> med_;
  Timer voting_;
};

// Shows a hospital's record keeping both chains, by the hospital's own nodes.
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
  [[nodiscard]] Fate fate_of_number(const Call& call) const override;
  [[nodiscard]] Checked<std::vector<med::SignedCall>> missing_calls(std::span<const med::SignedCall> calls) const override;
  [[nodiscard]] std::vector<Bytes32> keyslots_of(const Identity& account) const override;
  [[nodiscard]] bool has_final_keyslot(const Identity& account) const override;
  [[nodiscard]] med::KeyslotNews take_keyslot_news() override { return med_.node().take_keyslot_news(); }
  [[nodiscard]] bool is_spent(const Identity& signer, const Slot& slot) const override;
  [[nodiscard]] std::optional<Slot> newest_slot(const Identity& signer, std::uint8_t device, Epoch from) const override;

 private:
  SupServer& sup_;
  MedServer& med_;
};

}  // namespace caduceus
