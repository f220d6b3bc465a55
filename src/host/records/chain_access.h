// What a hospital's record keeping asks of both chains, which its own node holds. REQUIRES: every call is made on the loop.
#pragma once

#include <functional>

#include "core/crypto/index_key.h"
#include "core/med/node.h"
#include "core/sup/query.h"
#include "core/sup/safety.h"
#include "core/sup/state.h"

namespace caduceus {

class ChainAccess {
 public:
  enum class Fate : std::uint8_t { absent, in_block, final };
  struct Heights {
    Height sup;  // newest committed block
    Time sup_time;
    Height med;  // newest block
    Height med_final;  // newest anchored one
    std::optional<sup::Abstention> abstention;  // of its replica of SUP, restored from a backup
  };

  ChainAccess() = default;
  ChainAccess(const ChainAccess&) = delete;
  ChainAccess& operator=(const ChainAccess&) = delete;
  virtual ~ChainAccess() = default;

  // Returns the state after SUP's newest committed block here.
  [[nodiscard]] virtual const sup::SupState& sup() const = 0;
  [[nodiscard]] virtual Heights heights() const = 0;
  // Submits as SUP's clients do (core/sup/query.h): `then` gets Committed once a quorum has it on disk, or why not.
  virtual void submit(SupTransaction transaction, std::function<void(const sup::Reply&)> then) = 0;
  // Signs an encoded sup::CustodyWord by the key of the hospital's seat, and submits it. Without that key `then` gets
  // Reject::seat_signer.
  virtual void speak(Bytes word, std::function<void(const sup::Reply&)> then) = 0;

  // Returns a patient's account on MED, which takes a tenth of a second to compute. Any thread may call it.
  [[nodiscard]] virtual Identity account_of(const NetworkId& net, const Identity& patient) const { return med_account(net, patient); }
  // Errors: those of med::Mempool::add().
  [[nodiscard]] virtual Checked<med::ItemId> publish(med::SignedItem item) = 0;
  // Says where a record is on MED's best branch here.
  [[nodiscard]] virtual Fate fate_of(const TransactionHash& htxm) const = 0;
  // Returns H(Keyslot) that MED names under a patient's account: the one after the newest block here, and the one before it for as long as no
  // final block has the new one. A patient without an index has none.
  [[nodiscard]] virtual std::vector<Bytes32> keyslots_of(const Identity& account) const = 0;
  // Tells whether MED will never have what this signer signs under this slot: it is used, its epoch is over, or the signer retired.
  [[nodiscard]] virtual bool is_spent(const Identity& signer, const Slot& slot) const = 0;
  // Returns the newest slot of an epoch from this one on that the signer used on the device, on MED's best branch here.
  [[nodiscard]] virtual std::optional<Slot> newest_slot(const Identity& signer, std::uint8_t device, Epoch from) const = 0;
};

}  // namespace caduceus
