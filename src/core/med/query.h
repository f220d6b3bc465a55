// Defines what a client asks a node of MED, and what the node answers (docs/protocol.md §9). A light client, who
// believes nobody, asks a Question. It needs to trust the consortium's genesis only: headers show their work, anchors
// have SUP's certificates, and what is said of a block is proven against its header.
#pragma once

#include <variant>

#include "core/base/refusal.h"
#include "core/chain/committee_chain.h"
#include "core/chain/med_body.h"
#include "core/med/mempool.h"
#include "core/trie/trie_proof.h"

namespace caduceus::med {

using Peer = Number<struct MedPeerKind>;  // names a connection; never used twice

// AskHeaders asks for the headers of the node's best branch above the first of these blocks that the node has, in its
// tree or its archive. HeaderTree::locator() makes the list.
struct AskHeaders {
  static constexpr std::size_t most_hashes = 64;
  List<MblockHash, most_hashes, 1> locator;
  static auto fields(auto& self, auto visit) { return visit(self.locator); }
  friend bool operator==(const AskHeaders&, const AskHeaders&) = default;
};
// AskAnchor asks for SUP's certificate over the newest anchor that is not above this height, or over the newest of all
// if the node keeps none so old. A client that was away for long comes back in steps, and holds no more headers than
// are in one step.
struct AskAnchor {
  Height most;
  static auto fields(auto& self, auto visit) { return visit(self.most); }
  friend bool operator==(const AskAnchor&, const AskAnchor&) = default;
};
// AskState asks what stands under a key in the state after a block.
struct AskState {
  MblockHash block{};
  Blob<1, most_trie_key> key;
  static auto fields(auto& self, auto visit) { return visit(self.block, self.key); }
  friend bool operator==(const AskState&, const AskState&) = default;
};
// AskRecord asks for the proof that a record is in a block.
struct AskRecord {
  MblockHash block{};
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.block, self.htxm); }
  friend bool operator==(const AskRecord&, const AskRecord&) = default;
};
using Question = std::variant<AskHeaders, AskAnchor, AskState, AskRecord, AskEpochs>;

// NotHeld says that the node does not have, or no longer keeps, what it was asked for.
struct NotHeld {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
  friend bool operator==(const NotHeld&, const NotHeld&) = default;
};
// HeaderList has headers each of which is the parent of the next. If there are fewer than `most`, they end with the
// tip. There are none if the asker has the tip.
struct HeaderList {
  static constexpr std::size_t most = 2000;
  MblockHash tip{};  // tip of the node's best branch
  List<MblockHeader, most> headers;
  static auto fields(auto& self, auto visit) { return visit(self.tip, self.headers); }
  friend bool operator==(const HeaderList&, const HeaderList&) = default;
};
using Reply = std::variant<NotHeld, HeaderList, CommitProof, TrieProof, RecordProof, EpochEnds>;

// Asked and Replied have the same number, which the asker chose.
struct Asked {
  std::uint64_t number = 0;
  Question question;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.question); }
  friend bool operator==(const Asked&, const Asked&) = default;
};
struct Replied {
  std::uint64_t number = 0;
  Reply reply;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.reply); }
  friend bool operator==(const Replied&, const Replied&) = default;
};

// Submit asks to put an item into a block. The reply is Taken once the item waits for one.
struct Submit {
  Item item;
  static auto fields(auto& self, auto visit) { return visit(self.item); }
};
struct AskStatus {
  static auto fields(auto& /*self*/, auto visit) { return visit(); }
};
// AskBlock asks for a block of the best branch: that of a height, or the newest.
struct AskBlock {
  std::optional<Height> height;
  static auto fields(auto& self, auto visit) { return visit(self.height); }
};
// AskPlace asks for the block of the best branch that has this record.
struct AskPlace {
  TransactionHash htxm{};
  static auto fields(auto& self, auto visit) { return visit(self.htxm); }
};
// AskAnchoredStates asks what stands under these keys after the node's anchor, whichever that is.
struct AskAnchoredStates {
  static constexpr std::size_t most = 32;
  List<Blob<1, most_trie_key>, most, 1> keys;
  static auto fields(auto& self, auto visit) { return visit(self.keys); }
};
// AskPlaces asks for the blocks of a page of records, and for the proof of their finality.
struct AskPlaces {
  static constexpr std::size_t most = 256;
  // Browser wallets of 0.4.0 ask this first, and go on only if the answer is empty Places.
  static constexpr AskRecord probe{};

  List<TransactionHash, most, 1> records;
  static auto fields(auto& self, auto visit) { return visit(self.records); }
};
// Request is what a node does for whoever is enrolled.
using Request = std::variant<Submit, AskStatus, AskBlock, AskPlace, Question, AskAnchoredStates, AskPlaces>;

struct Taken {
  ItemId id;
  static auto fields(auto& self, auto visit) { return visit(self.id); }
};
struct Status {
  NetworkId net{};
  MblockHash best{};
  Height height;  // of `best`
  Time time;      // of `best`
  Bytes32 target{};  // of a block above `best`
  Height headers;    // of the best header, whose bodies may not be here yet
  MblockHash anchor{};
  Height anchor_height;
  std::uint64_t pooled = 0;  // items that wait for a block
  List<Identity, 1024> connected;

  static auto fields(auto& self, auto visit) {
    return visit(self.net, self.best, self.height, self.time, self.target, self.headers, self.anchor, self.anchor_height, self.pooled,
                 self.connected);
  }
};
struct Place {
  MblockHeader header;
  std::uint64_t above = 0;  // blocks on top of this one
  bool is_final = false;
  RecordProof proof;  // leads to the header's transaction root

  static auto fields(auto& self, auto visit) { return visit(self.header, self.above, self.is_final, self.proof); }
};
struct AnchoredStates {
  CommitProof certificate;
  MblockHeader anchor;
  List<TrieProof, AskAnchoredStates::most, 1> proofs;  // in the order of the keys

  static auto fields(auto& self, auto visit) { return visit(self.certificate, self.anchor, self.proofs); }
};
struct Places {
  List<std::optional<Place>, AskPlaces::most> places;  // of the records in their order; a busy node leaves out the last ones
  std::optional<CommitProof> certificate{};
  // These lead from the final blocks to the certificate's `anchored_branch`, from level 4 on. An index is a block's height.
  List<MerkleProof, AskPlaces::most> paths{};

  static auto fields(auto& self, auto visit) { return visit(self.places, self.certificate, self.paths); }
};
using Response = std::variant<Refusal, Taken, Status, MedBlock, Place, Reply, AnchoredStates, Places>;

// ClientRequest and ClientResponse have the same number, which the asker chose.
struct ClientRequest {
  std::uint64_t number = 0;
  Request request;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.request); }
};
struct ClientResponse {
  std::uint64_t number = 0;
  Response response;
  static auto fields(auto& self, auto visit) { return visit(self.number, self.response); }
};

}  // namespace caduceus::med

extern template struct caduceus::Codec<caduceus::med::Request>;
extern template struct caduceus::Codec<caduceus::med::Response>;
