// Puts a hospital's SUP together: state and pool, replica, what clients ask. `caduceus sup serve` uses it with a TLS
// transport.
#pragma once

#include "host/sup/remembering_committee.h"
#include "host/sup/sup_service.h"

namespace caduceus {

class SupServer {
 public:
  struct Options {
    std::size_t threads = 1;                      // threads that verify
    std::uint64_t kept_blocks = ~std::uint64_t{0};  // committed blocks kept below the newest; the state always is
  };

  // Opens the node of this place on genesis's committee. REQUIRES: the key is that place's (CHECK); the store has
  // SupStore::columns; the loop and the store outlive the server. Failure: as SupStore::open().
  [[nodiscard]] static Result<std::unique_ptr<SupServer>> open(boost::asio::io_context& loop, const sup::Genesis& genesis, sup::Place self,
                                                               BlsKey key, store::Store& store, const Options& options);

  // events() are for the transport, whose configured peers are peers().
  [[nodiscard]] TransportEvents& events() { return *node_; }
  [[nodiscard]] std::vector<Identity> peers() const;
  void start(Transport& transport) { node_->start(transport); }

  // Submits a transaction of this hospital itself, as SupService::submit() does.
  void submit(SupTransaction transaction, SupService::Then then) { service_->submit(std::move(transaction), std::move(then)); }
  // Connects a hospital's node of MED (host/hospital/hospital_node.h). REQUIRES: start() was not called yet.
  void supervise(SupService::Med med) { service_->supervise(std::move(med)); }
  // Notes that MED's node holds these blocks, parents first, with valid bodies. REQUIRES: start() was called.
  void seen(std::span<const MblockHeader> mblocks);

  [[nodiscard]] const SupNode& node() const { return *node_; }
  // Returns the state after the newest committed block.
  [[nodiscard]] const sup::SupState& state() const { return ledger_.state(); }

 private:
  SupServer(boost::asio::io_context& loop, const sup::Genesis& genesis, sup::Place self, BlsKey key, std::unique_ptr<SupStore> sup_store,
            store::Store& store, const Options& options);

  sup::Genesis genesis_;
  RememberingCommittee committee_;  // with this hospital's key
  sup::Rules rules_;
  sup::Place self_;
  std::unique_ptr<SupStore> store_;
  sup::SupLedger ledger_;
  std::optional<SupService> service_;
  std::unique_ptr<SupNode> node_;
  std::optional<WorkerPool> pool_;  // ends first, because its jobs use all of these
};

}  // namespace caduceus
