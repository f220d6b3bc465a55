// Checks requests together while workers are busy (docs/protocol.md §6, R11): their consents take a third of the time, and
// their uses go to the disk in one write. A request waits here only as long as it would wait for a worker.
#pragma once

#include "core/crypto/grant.h"
#include "host/records/record_context.h"

namespace caduceus {

class ConsentBatches {
 public:
  struct Request {
    ConsentClaim claim;
    // Checks all of the request on a worker; its claim, too, unless that is verified.
    std::function<Checked<void>(bool is_claim_verified, Rng& random)> check;
    // Hears on the loop what check() found.
    std::function<void(const Checked<void>&)> then;
  };

  // REQUIRES: the context outlives it.
  explicit ConsentBatches(RecordContext& context) : context_(context) {}

  void add(Request request);

 private:
  // Limits what one forged request makes others check again, and how long one waits for the others.
  static constexpr std::size_t most_in_batch = 32;

  // Divides what waits among the workers.
  void check_waiting();
  void check(std::vector<Request> requests);

  RecordContext& context_;
  std::vector<Request> waiting_;
  bool is_gathering_ = false;
};

}  // namespace caduceus
