// Enforces a request's row of core/roles/messages/request_list.h: who may send it, and what it has to wait for. Every request of a caller
// with a certificate passes here before its handler sees it.
#pragma once

#include "core/sup/state/custody.h"
#include "host/hospital/members/directory_exchange.h"
#include "host/hospital/restore/progress_reporter.h"
#include "host/hospital/state/callers.h"
#include "host/hospital/state/endings.h"

namespace caduceus {

class RequestGate {
 public:
  using Serve = std::function<void(RecordCall)>;

  // REQUIRES: all outlive it.
  RequestGate(RecordContext& context, RecordCallers& keys, RecordEndings& endings, ProgressReporter& progress,
              DirectoryExchange& directories)
      : context_(context), keys_(keys), endings_(endings), progress_(progress), directories_(directories) {}

  // Either answers the call itself, or calls `serve` once, which may be later. REQUIRES: the call has its row and its connection.
  void admit(RecordCall call, const Serve& serve);

 private:
  // Goes on once the caller's key is known to be genuine.
  void admit_genuine(RecordCall call, const Serve& serve);
  [[nodiscard]] Checked<void> check_node(RecordCall& call);
  [[nodiscard]] Checked<void> find_link(RecordCall& call);

  RecordContext& context_;
  RecordCallers& keys_;
  RecordEndings& endings_;
  ProgressReporter& progress_;
  DirectoryExchange& directories_;
};

}  // namespace caduceus
