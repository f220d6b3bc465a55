// How a command asks the hospitals' nodes of SUP (core/sup/query.h). What is proved is checked against genesis, by way
// of the committees that followed it.
#pragma once

#include <filesystem>

#include "client/network/node_client.h"
#include "core/sup/genesis.h"
#include "core/sup/query.h"

namespace caduceus {

constexpr std::size_t sup_answer_limit = 5U << 20U;

// Returns the hospital of this name: one of genesis, or else one that has joined or may, whose keys are of version 1. Errors:
// as decode() of an Identity.
[[nodiscard]] Checked<Identity> hospital_by_name(const sup::Genesis& genesis, const std::string& name);
// Hospitals' nodes as "h2=HOST:PORT". Failure: not of this form.
[[nodiscard]] Result<std::vector<PeerAddress>> node_addresses(const sup::Genesis& genesis, const std::vector<std::string>& nodes);

// What a block's state says.
struct Proven {
  std::optional<Bytes> value;  // or that there is none
  Height height;               // of the block
  Time time;                   // its
  std::optional<Bytes> next;   // ProvenStep::next
};

class SupClient {
 public:
  // One node or more. Nothing is connected yet. Failure: as node_addresses(); another authority than the one that issued the credentials.
  // The client begins with the epochs that `folder` has, and keeps there what it learns (host/runtime/epoch_files.h).
  [[nodiscard]] static Result<SupClient> make(const sup::Genesis& genesis, TlsCredentials self, const std::vector<std::string>& nodes,
                                              const std::filesystem::path& folder = {});

  [[nodiscard]] const CommitteeChain& committees() const { return committees_; }
  // Learns the committees up to that of the first node that answers. Failure: as ask(); an end that does not hold.
  [[nodiscard]] Result<void> catch_up();
  // Learns the committees up to this epoch. Failure: as catch_up(); the node does not show them.
  [[nodiscard]] Result<void> reach(EpochNumber epoch);

  // The first reply, which may be a refusal; a transaction's comes when it is committed. Each node's answer is waited for so long; a
  // question that was asked before may be asked again. Failure: what each of them did instead.
  [[nodiscard]] Result<sup::Reply> ask(const sup::Question& question, std::chrono::milliseconds patience = std::chrono::seconds(30));

  // When the transaction was committed, as a node says; or why it is refused.
  [[nodiscard]] Result<std::variant<sup::Committed, Refusal>> submit(const SupTransaction& transaction);

  // What stands under the key after a block of at least this height, or that nothing does. Waits until a node has such a block.
  // Failure: as ask(); a proof that does not hold.
  [[nodiscard]] Result<Proven> prove(const sup::AskProof& question, Height at_least);
  // The same of each of several, which are asked at once; each by a block of its own.
  [[nodiscard]] Result<std::vector<Proven>> prove(std::span<const sup::AskProof> questions, Height at_least);

 private:
  SupClient(CommitteeChain committees, std::filesystem::path folder, NodeClient nodes)
      : committees_(std::move(committees)), folder_(std::move(folder)), nodes_(std::move(nodes)) {}
  // Says what the node did that was asked last.
  [[nodiscard]] tl::unexpected<Failure> node_failed(std::string how, std::vector<Failure::Value> with = {}) const {
    return failure("{0}: {1}", {nodes_.asked(), Failure(std::move(how), std::move(with))});
  }
  // Failure: the proof does not hold.
  [[nodiscard]] Result<Proven> check(const sup::AskProof& question, const sup::ProvenEntry& entry);

  CommitteeChain committees_;
  std::filesystem::path folder_;
  NodeClient nodes_;
  std::optional<CommitProof> checked_;  // the newest that held: of several answers most are of one block
};

}  // namespace caduceus
