// Finds out which block has a record (docs/protocol.md §5). A light client asks some of its nodes at once, and checks
// what they answer. A node is ignored if it does not have the record, or keeps it back, or shows a block that the client
// does not hold. A node whose proof does not hold lies.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "core/med/request.h"
#include "host/net/transport.h"

namespace caduceus {

class RecordSearch {
 public:
  struct Found {
    MblockHeader header;
    RecordTerms terms;  // the record's terms, as they stand on chain
    std::uint64_t above = 0;  // blocks on top of this one
    bool is_final = false;
    RecordProof proof;  // leads to the header's transaction root
  };
  // Returns the header of this height that the client itself holds, on the branch with the most work.
  using HeaderAt = std::function<std::optional<MblockHeader>(Height)>;

  // Returns true if the number is a search's. A light client's questions have other numbers.
  [[nodiscard]] static bool is_of_search(std::uint64_t number) { return number >= first_number; }

  // Begins a search, which ends at `until` at the latest. Returns the question for all of these nodes.
  [[nodiscard]] med::ClientRequest begin(const TransactionHash& htxm, const std::set<PeerId>& nodes, Tick until);
  // Takes a node's answer. An answer does nothing if its search is over, or the node was not asked in it. Errors: what
  // the node is to be banned for, Reject::reply_kind, record_proof_other, merkle_….
  [[nodiscard]] Checked<void> answered(PeerId node, std::uint64_t number, const med::Response& response, const HeaderAt& header_at);
  // Notes that the node is gone.
  void left(PeerId node);
  void tick(Tick now);

  // Returns what came out of each search that is over, once. The caller fills in `above` and `is_final`.
  [[nodiscard]] std::map<std::uint64_t, std::optional<Found>> take_over() { return std::exchange(over_, {}); }

 private:
  static constexpr std::uint64_t first_number = std::uint64_t{1} << 63U;

  struct Search {
    TransactionHash htxm{};
    std::set<PeerId> asked;  // nodes that have not answered
    Tick until;
  };
  void leave(std::uint64_t number, PeerId node);
  void end(std::uint64_t number, std::optional<Found> found);

  std::map<std::uint64_t, Search> searches_;
  std::map<std::uint64_t, std::optional<Found>> over_;
  std::uint64_t last_ = first_number;
};

}  // namespace caduceus
