// Gives a closing hospital's desk the records to hand over, and takes its successor's word that it will keep them
// (docs/protocol.md §14, "A hospital closes"). What comes of another hospital arrives as a doctor's records do
// (record_deliveries.h).
#pragma once

#include "host/records/record_context.h"

namespace caduceus {

class RecordHandovers {
 public:
  explicit RecordHandovers(RecordContext& context) : context_(context) {}

  void on(RecordCall call, const roles::TakeOver& order);
  void on(RecordCall call, const roles::AskToHandOver& ask);

 private:
  // Reading is the one record that is being read, and how far.
  struct Reading {
    TransactionHash htxm{};
    std::uint64_t offset = 0;
    std::optional<RecordReader> reader;
  };
  // Runs on a worker. Errors: Reject::record_erased, upload_place, hospital_busy.
  [[nodiscard]] Checked<void> read(const Bytes32& body, const roles::AskToHandOver& ask, roles::HandedPart& part);

  RecordContext& context_;
  Reading reading_;  // of whoever has the turn
};

}  // namespace caduceus
