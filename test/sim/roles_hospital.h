// Simulates a hospital: the product's own records service (host/hospital/record_server.h), on a simulated runtime, disk,
// network and both chains. Around it is what its operator does. Planted bugs, and what a liar does, are in what the
// service is given: its disk, its clock, its chains, and who is said to ask.
#pragma once

#include <set>

#include "host/hospital/record_server.h"
#include "test/sim/roles_backup.h"
#include "test/sim/roles_hospital_disk.h"
#include "test/sim/roles_hospital_runtime.h"
#include "test/sim/roles_node.h"
#include "test/sup_world.h"

namespace caduceus::sim {

class HospitalNode final : public RolesNode, private Transport {
 public:
  HospitalNode(RolesCluster& cluster, std::size_t number, const SupWorld::Member& self, bool lies);

  [[nodiscard]] const Identity& identity() const { return self_.identity(); }
  [[nodiscard]] bool lies() const { return lies_; }
  [[nodiscard]] bool drops_letters() const { return drops_; }
  // Returns the service's tables as they are on disk.
  [[nodiscard]] roles::WriteSet tables() const { return roles::WriteSet(tables_); }
  // Says whether the disk has a record's bytes, and the key to them.
  [[nodiscard]] bool keeps(const Bytes32& body) const;

  // Is null without RolesFaults::disks.
  [[nodiscard]] HospitalBackup* backup() const { return backup_.get(); }
  [[nodiscard]] const ShareDisk& shares() const { return shares_; }
  // Stops the hospital for a while, in which its file of shares is lost or spoilt.
  void lose_shares();

  // Serves a frame of somebody without a certificate. The response is a HolderAnswer with the frame that comes back.
  void serve_stranger(const Bytes& frame, const Respond& respond);
  // Serves a request of whoever is connected as this caller.
  void serve(const Identity& caller, const roles::RecordRequest& request, const Respond& respond);
  // Notes that SUP's blocks up to this one are here.
  void sees(Height sblock) { chains_.sees(sblock); }
  // Orders, as the hospital's operator, that some record of somebody's is erased.
  void order_erasure();
  // Returns what waits to be told to patients or MED, or to be answered, or "" if nothing does.
  [[nodiscard]] std::string unfinished() const;

 private:
  friend class HospitalBackup;
  friend class HospitalChains;
  friend class HospitalRuntime;
  friend class ShareDisk;

  struct Asked {
    Identity caller;
    std::shared_ptr<const roles::RecordRequest> request;
    Respond respond;
  };

  void started() override;
  void stopped() override;
  [[nodiscard]] store::Store& records() { return backup_ ? backup_->records() : store_; }

  // Hands a request to the service.
  void take(const Asked& asked);
  // Plants a bug: SUP is said to have the tx_ur of a first round.
  void believe_opening(const roles::RecordRequest& request);
  // Passes on what the service answers.
  void answer(const Asked& asked, roles::RecordResponse response);
  [[nodiscard]] std::optional<roles::AccessRequest> opened(const roles::RecordRequest& request) const;
  // Returns the connection of a caller, who is connected if he was not.
  [[nodiscard]] PeerId peer_of(const Identity& caller);
  void connect(PeerId peer, const Identity& caller) { server_->on_up(peer, Caller(caller)); }

  // Do what the operator does: he gives an order again until it is carried out.
  void operate();
  void order(const roles::RecordRequest& request, Respond respond);
  void erase(const TransactionHash& htxm);

  // Copies the tables that endings change.
  void back_up();
  // Checks that an ending which is acknowledged now would outlast a restore from that copy.
  void rehearse_restore(const roles::RecordRequest& request, const roles::RecordResponse& response);

  // Returns what the disk is given of a step: all of it, unless a bug is planted, or the hospital lies.
  [[nodiscard]] store::Batch given_to_disk(const store::Batch& step);
  // Says whether the service hears that a step is on disk before it is.
  [[nodiscard]] bool goes_on_before_sync(const store::Batch& step) const;

  // These are Transport's.
  void send(PeerId peer, Frame frame) override;
  void send_letter(PeerId relay, roles::NumberedRequest letter);
  void pause(PeerId /*peer*/) override {}
  void resume(PeerId /*peer*/) override {}
  [[nodiscard]] bool is_connected(PeerId /*peer*/) override { return true; }
  void disconnect(PeerId /*peer*/) override {}
  void ban(PeerId peer, std::chrono::milliseconds duration) override;
  void stop() override {}

  const SupWorld::Member& self_;
  bool lies_;
  bool drops_;
  std::vector<Identity> others_;  // the other hospitals
  Power power_;
  HospitalStore store_;
  HospitalBlobs blobs_;
  SealedTables tables_;  // reads what is on disk
  HospitalChains chains_;
  ShareDisk shares_;
  std::unique_ptr<HospitalBackup> backup_;
  // These are of one life.
  std::unique_ptr<HospitalRuntime> runtime_;
  std::unique_ptr<RecordServer> server_;
  std::map<Identity, PeerId> clients_;
  std::map<std::uint64_t, Asked> open_;  // requests that are not answered, by number
  std::map<PeerId, Respond> strangers_;
  std::uint64_t last_request_ = 0;

  std::set<TransactionHash> orders_;  // records that are to be erased
  std::unique_ptr<roles::MemoryTables> endings_backup_ = std::make_unique<roles::MemoryTables>();
  std::size_t rounds_ = 0;  // of operate()
};

}  // namespace caduceus::sim
