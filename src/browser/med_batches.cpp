// Replaces client/network/med_batches.cpp: a session has one request under way at a time, so gathering them gains nothing.
#include "client/network/chain_reader.h"

namespace caduceus {

Result<void> MedReader::run_together(Node& node, std::size_t count, const Task& task) {
  for (std::size_t i = 0; i < count; ++i) TRY_VOID(task(i, Asker{*this, node}));
  return {};
}

}  // namespace caduceus
