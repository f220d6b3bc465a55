// Hospitals that contradicted themselves: they signed two proposals in one view of SUP. The evidence stands in SUP's
// state for good (docs/protocol.md, table 9). Either two machines have such a hospital's keys, or it lies.
#pragma once

#include <functional>
#include <span>

#include "client/network/sup_client.h"
#include "client/words/phrases.h"

namespace caduceus {

struct Contradiction {
  std::string hospital;  // its name
  View view;             // the first of an epoch in which it did
  friend bool operator==(const Contradiction&, const Contradiction&) = default;
};

// Asks SUP by `prove`, which answers each question as SupClient::prove() does.
// Failure: prove's own; a record that is no evidence.
using Prove = std::function<Result<std::vector<Proven>>(std::span<const sup::AskProof>)>;
[[nodiscard]] Result<std::vector<Contradiction>> find_contradictions(const CommitteeChain& committees, const Prove& prove,
                                                                     Language language);

}  // namespace caduceus
