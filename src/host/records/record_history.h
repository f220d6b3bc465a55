// Serves the requests of core/roles/history_request.h: statuses, the list of an emergency, exclusions, a wallet's
// catch-up and the register. Each answer leaves only when all that it tells of is on disk.
#pragma once

#include "core/roles/hospital/hospital_history.h"
#include "host/records/record_letters.h"

namespace caduceus {

class RecordHistory {
 public:
  // REQUIRES: both outlive it.
  RecordHistory(RecordContext& context, RecordLetters& letters) : context_(context), letters_(letters) {}

  void on(RecordCall call, const roles::AskStatuses& ask);
  // Takes an AskEmergencyList whose request was opened, and not checked.
  void on(RecordCall call, roles::AccessRequest request, const Bytes32& proof);
  void on(RecordCall call, const roles::SetExclusion& request);
  void on(RecordCall call, const roles::AskHistory& ask);
  void on(RecordCall call, const roles::NameSystems& order);
  void on(RecordCall call, const roles::AskRegister& ask);

 private:
  struct Listing;
  // Checks the doctor's signature and the token, on a worker.
  [[nodiscard]] Checked<void> check(Listing& listing, Rng& random) const;
  void give(const RecordCall& call, const std::shared_ptr<Listing>& listing);

  RecordContext& context_;
  RecordLetters& letters_;
};

}  // namespace caduceus
