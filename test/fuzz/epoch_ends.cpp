#include "test/epochs.h"
#include "test/fuzz/decoder.h"

namespace caduceus::fuzz {

// Whatever is told of epochs, the chain grows by true ends alone.
FUZZ_DECODER(epoch_ends, EpochEnds) {
  static TestEpochs epochs({7});
  static const std::vector<EpochEnd> ends = epochs.end_three();
  CommitteeChain chain = epochs.genesis;
  static_cast<void>(chain.add(value));
  CHECK(chain.epoch() <= ends.size());
  for (EpochNumber ended = 0; ended < chain.epoch(); ++ended) CHECK(chain.at(ended + 1).began->closing == ends[ended].closing);
}

}  // namespace caduceus::fuzz
