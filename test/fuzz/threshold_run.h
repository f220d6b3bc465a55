// One honest run of docs/protocol.md §12 and §13: seeds are made of it, and decoded messages are verified against it.
#pragma once

#include "test/threshold_world.h"

namespace caduceus::threshold {

using AnyMessage = std::variant<DealTerms, Deal, Complaint, ShareReceipt, SharedSecret, KeyShare, Admission, NonceCommitments, KeyPart,
                                MatchingSlot, OpeningRequest, Blindings, OpeningPart>;

struct HonestRun {
  SeededRng rng{1};
  Vaulted ann{1, Template::least_usable, rng};
  Dealt anew{&ann.holders, {2, 3}, 2, 3, rng};
  Complaint complaint = make_complaint(anew.deals[0], anew.keys[0], rng);
  ShareReceipt receipt = make_receipt(anew.terms, anew.of(1), rng);
  Compared opened{anew, {1, 3}, ann.loaded, ann.guess(100, rng), rng};
};

}  // namespace caduceus::threshold
