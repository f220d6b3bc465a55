// Reads MED for a wallet, by a client that begins at SUP's anchor (core/med/anchored_client.h). It asks f + 1 hospitals,
// so that one of them is honest, and asks no more who has lied.
//
//   DIR/anchor   the header of the newest block whose state was read
#pragma once

#include "client/network/chain_reader.h"
#include "core/med/anchored_client.h"

namespace caduceus {

class MedReader {
 public:
  // Nothing is connected yet. REQUIRES: `chains` outlives the reader.
  MedReader(const std::filesystem::path& folder, const ChainReader& chains) : folder_(folder), chains_(chains) {}

  // Finds the block that has a record: a final one by proof, another one if f + 1 hospitals show it. Errors: nobody
  // answers.
  [[nodiscard]] Result<std::optional<med::Place>> find(const TransactionHash& htxm);
  // Reads what stands under a key after the newest anchored block. Errors: nobody shows it.
  [[nodiscard]] Result<std::optional<Bytes>> state(const Bytes& key);
  // Return what a receipt needs, as AnchoredClient does. Errors: nobody shows it.
  [[nodiscard]] Result<CommitProof> certificate_above(Height height);
  [[nodiscard]] Result<std::vector<MblockHeader>> headers(const MblockHeader& from, const CommitProof& to);
  // Hands an item to the first hospital that answers. Returns its refusal, if it refuses.
  [[nodiscard]] Result<std::optional<Refusal>> submit(const med::Item& item);

  // Ends the connections, and forgets who was silent. The next reading is where the nodes are then.
  void leave();
  // Says who has lied, and how.
  [[nodiscard]] const std::vector<Failure>& lies() const { return lies_; }

 private:
  struct Node {
    PeerAddress where;
    std::optional<NodeClient> client;
    bool is_silent = false, has_lied = false;
  };
  // Step returns whether the next hospital is to be asked, too.
  using Step = std::function<Result<bool>(const med::AnchoredClient::Ask&)>;
  // Begins with the members of today. Who has lied stays a liar.
  void begin();
  [[nodiscard]] std::size_t faults() const { return client_->committees().newest().committee->faults(); }
  // Does the step with f + 1 hospitals at most, not counting those with which it fails. Errors: it fails with all.
  [[nodiscard]] Result<void> ask_around(const Step& step);
  [[nodiscard]] Result<med::Response> ask(Node& node, const med::Request& request);

  std::filesystem::path folder_;
  const ChainReader& chains_;
  std::vector<Node> nodes_;
  std::optional<med::AnchoredClient> client_;
  bool has_advanced_ = false;
  std::vector<Failure> lies_;
};

}  // namespace caduceus
