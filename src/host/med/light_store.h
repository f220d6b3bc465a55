// Keeps what a light client of MED has on its disk (docs/reference/formats.md, "A light client on disk"): every header up to the
// newest anchor, and the certificate of that anchor.
#pragma once

#include "core/med/light_client.h"
#include "host/runtime/migrations.h"
#include "host/store/store.h"

namespace caduceus {

class LightStore {
 public:
  // Lists the store's columns, in their order.
  static constexpr std::array<std::string_view, 2> columns{"meta", "headers"};
  static constexpr ChainMigrations migrations{};
  struct Columns {
    static constexpr store::Column meta{0}, headers{1};
  };

  // Opens an existing store of this network, or creates one. REQUIRES: the store outlives this object. Failure: the
  // store is another network's; it has something that is no record of ours; its certificate is of another block than
  // the newest one.
  [[nodiscard]] static Result<LightStore> open(store::Store& store, const NetworkId& net, const MblockHeader& genesis);

  // recent() and anchor() are what a light client goes on from.
  [[nodiscard]] const std::vector<MblockHeader>& recent() const { return recent_; }
  [[nodiscard]] const std::optional<CommitProof>& anchor() const { return anchor_; }

  // Returns all that has to be durable before the output leaves.
  [[nodiscard]] static store::Batch batch_of(const med::LightClient::Output& output);
  // Returns the header of a final block, or nothing above the newest. A store that lost or changed the header halts the
  // process (system.h).
  [[nodiscard]] std::optional<MblockHeader> header_at(Height height) const;

 private:
  explicit LightStore(store::Store& store) : store_(&store) {}
  [[nodiscard]] Result<void> read(const NetworkId& net, const MblockHeader& genesis);
  [[nodiscard]] Result<void> read_recent();

  store::Store* store_;
  std::vector<MblockHeader> recent_;
  std::optional<CommitProof> anchor_;
};

}  // namespace caduceus
