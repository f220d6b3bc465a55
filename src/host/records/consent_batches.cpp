#include "host/records/consent_batches.h"

namespace caduceus {

void ConsentBatches::add(Request request) {
  waiting_.push_back(std::move(request));
  if (std::exchange(is_gathering_, true)) return;
  // Jobs begin in their order: this empty one comes back when a worker has time.
  context_.work([](RecordContext::Worker& /*own*/) { return true; },
                [this](bool /*is_done*/) {
                  is_gathering_ = false;
                  check_waiting();
                });
  check_waiting();
}

void ConsentBatches::check_waiting() {
  const std::size_t size = std::min(most_in_batch, (waiting_.size() + context_.workers() - 1) / context_.workers());
  std::vector<Request> batch;
  for (Request& one : std::exchange(waiting_, {})) {
    batch.push_back(std::move(one));
    if (batch.size() == size) check(std::exchange(batch, {}));
  }
  if (!batch.empty()) check(std::move(batch));
}

void ConsentBatches::check(std::vector<Request> requests) {
  const auto batch = std::make_shared<const std::vector<Request>>(std::move(requests));
  context_.work(
      [batch](RecordContext::Worker& own) {
        std::vector<ConsentClaim> claims;
        for (const Request& one : *batch) claims.push_back(one.claim);
        const bool are_verified = claims.size() > 1 && are_consented(claims, own.random);
        std::vector<Checked<void>> found;
        for (const Request& one : *batch) found.push_back(one.check(are_verified, own.random));
        return found;
      },
      [batch](const std::vector<Checked<void>>& found) {
        for (std::size_t i = 0; i < found.size(); ++i) (*batch)[i].then(found[i]);
      });
}

}  // namespace caduceus
