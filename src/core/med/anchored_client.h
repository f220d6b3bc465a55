// Reads MED from SUP's certified anchor backwards (docs/protocol.md §9, "A wallet's client"). It loads no history: a
// block is final if a Merkle path leads from it to a certified Sblock. Without a path, headers have to lead up to a
// certified anchor, which takes two stretches of them at most. It asks one node at a time, and believes none.
#pragma once

#include <functional>

#include "core/med/light_client.h"
#include "core/med/query.h"

namespace caduceus::med {

class AnchoredClient {
 public:
  static constexpr std::uint64_t stretch = 1000;  // blocks for which a node keeps one certificate

  // Ask returns one node's response. A member's failure is that of Ask, or says that the node lacks something; or it has
  // a `reason`, and then the node lied.
  using Ask = std::function<Result<Response>(const Request&)>;

  // `known` is the newest header that was final before, or the first one. No node takes the client back behind it.
  AnchoredClient(const LightClient::Trust& trust, const MblockHeader& known);

  // Moves on to the node's newest anchor, if that is newer.
  [[nodiscard]] Result<void> advance(const Ask& ask);
  // Fetches the header of that anchor, which state() needs.
  [[nodiscard]] Result<void> fetch_anchor(const Ask& ask);
  // Checks a node's answer about these records, and returns the places of the first ones, at least one. `is_final` is
  // proved; of another block only the work is. The node is asked only for new committees, and about blocks without a path.
  [[nodiscard]] Result<std::vector<std::optional<Place>>> places(const Ask& ask, std::span<const TransactionHash> records, Places shown);
  // Reads what stands under a key after the newest anchor.
  [[nodiscard]] Result<std::optional<Bytes>> state(const Ask& ask, const Bytes& key);
  // Checks a node's response to `asked`, moves on to its anchor, and returns what stands under the keys. Returns no values
  // if the node shows no anchor, or one older than the client's.
  [[nodiscard]] Result<std::vector<std::optional<Bytes>>> states(const Ask& ask, const AskAnchoredStates& asked, const Response& response);
  // Returns the newest anchor whose state was read.
  [[nodiscard]] const MblockHeader& known() const { return known_; }
  // Returns the time of the newest Sblock that a node has shown to advance().
  [[nodiscard]] Time as_of() const { return as_of_; }
  // Returns the committees, which grow as nodes show certificates of newer ones.
  [[nodiscard]] const CommitteeChain& committees() const { return trust_.committees; }

  struct Block {
    MblockHash hash{};
    Height height;
    static Block anchored_by(const CommitProof& proof) { return {proof.block.roots.anchor, proof.block.roots.anchor_height}; }
  };
  // Returns the headers above one block up to another one, lowest first.
  [[nodiscard]] static Result<std::vector<MblockHeader>> headers(const Ask& ask, Block from, const Block& to);
  // Returns the certificate of an anchor soon above this height, or of the newest one. Nothing: there is none yet.
  [[nodiscard]] Result<std::optional<CommitProof>> certificate_above(const Ask& ask, Height height);

 private:
  [[nodiscard]] Result<std::optional<CommitProof>> certificate(const Ask& ask, Height most);
  [[nodiscard]] Result<void> check_certificate(const Ask& ask, const CommitProof& proof);
  // REQUIRES: the certificate was checked.
  [[nodiscard]] Result<void> move_to(const CommitProof& proof);
  [[nodiscard]] Result<void> prove_final(const Ask& ask, const Block& block, const Places& shown);
  [[nodiscard]] Result<void> prove_by_headers(const Ask& ask, const Block& block);

  LightClient::Trust trust_;
  MblockHeader known_;
  Block anchor_;
  Time as_of_;
  std::optional<CommitProof> verified_;  // the last certificate that held
  std::map<Height, MblockHash> final_;   // of the last stretches that were loaded: records come in company
};

}  // namespace caduceus::med
