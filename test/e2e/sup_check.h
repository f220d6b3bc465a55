// Asks hospitals, and checks what must hold of their chain after whatever happened to them.
#pragma once

#include <map>

#include "bench/sup/cluster.h"
#include "core/sup/query.h"
#include "test/patience.h"

namespace caduceus::e2e {

// Asker is a client that asks hospitals, over a connection that is made anew when it broke.
class Asker {
 public:
  // As this member. The cluster outlives it.
  Asker(const bench::Cluster& cluster, Identity self) : cluster_(cluster), self_(std::move(self)) {}

  // Nothing: the hospital is not there, or did not answer in time.
  std::optional<sup::Reply> ask(std::size_t place, const sup::Question& question, std::chrono::milliseconds timeout);
  // Asks until there is an answer of this kind, for a minute. Failure: there is none.
  template <class Answer>
  Result<Answer> insist(std::size_t place, const sup::Question& question) {
    using namespace std::chrono_literals;
    for (const auto end = std::chrono::steady_clock::now() + test::scaled(60s); std::chrono::steady_clock::now() < end;) {
      auto reply = ask(place, question, test::scaled(5s));
      if (reply && std::holds_alternative<Answer>(*reply)) return std::get<Answer>(*std::move(reply));
      pause();  // it has just started
    }
    return failure("hospital " + std::to_string(place) + " does not answer");
  }

 private:
  static void pause();

  const bench::Cluster& cluster_;
  Identity self_;
  std::optional<Client> client_;
  std::size_t place_ = 0;
  std::uint64_t number_ = 0;
};

using Acknowledged = std::map<TransactionHash, sup::Committed>;

struct Ending {
  Height height;   // that all have reached
  Bytes32 root{};  // of the state after it
  std::map<std::size_t, Height> first;  // the oldest block that each hospital has
};

// Each of these hospitals proves that all that was acknowledged is committed, once, where the acknowledgement said; and at one height all
// have the same block, so the same state. Where blocks are pruned, some of them may have it no more. Failure: what does not hold.
[[nodiscard]] Result<Ending> check_hospitals(const bench::Cluster& cluster, const Consortium& consortium,
                                             const std::vector<std::size_t>& places, const Acknowledged& acknowledged, bool is_pruned);

}  // namespace caduceus::e2e
