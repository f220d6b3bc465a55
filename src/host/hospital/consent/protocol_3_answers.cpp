#include "host/hospital/consent/protocol_3_answers.h"

#include "core/roles/hospital/consent/protocol_3_readers.h"

namespace caduceus {

void Protocol3Answers::on(RecordCall call, const roles::AskStatuses& ask) {
  const roles::WriteSet step = context_.step();
  context_.commit_then(
      call, step, [this, ask, now = context_.now(), all = roles::statuses_for(step, context_.self(), call.caller, ask)](Rng& random) {
        return roles::response_with(roles::sign_statuses(context_.ppub(), context_.keys().keys.signing, ask.patient, all, now, random));
      });
}

}  // namespace caduceus
