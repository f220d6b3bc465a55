#include "host/records/record_lookups.h"

#include "core/roles/hospital/hospital_emergency.h"
#include "core/roles/hospital/hospital_lookup.h"
#include "host/records/record_access.h"

namespace caduceus {
namespace {

void log_and_answer(RecordContext& context, RecordLetters& letters, const RecordCall& call, const EmergencyRequest& request) {
  roles::WriteSet step = context.step();
  auto answer = roles::look_up(step, request, context.now(), std::bind_front(&ChainAccess::has_final_keyslot, &context.chains()));
  if (!answer) return context.refuse(call, answer.error());
  context.write(step, [&context, &letters, call, done = *std::move(answer)] {
    for (const roles::LogEntry& entry : done.entries) letters.send(entry);
    context.answer(call, roles::HolderAnswer{{encode(done.candidates)}});
  });
}

}  // namespace

void answer_lookup(RecordContext& context, RecordLetters& letters, const RecordCall& call, const EmergencyRequest& request) {
  context.run_exclusive(call, about_emergency(request.htxu), [&context, &letters, request](const RecordCall& mine) {
    const auto view = emergency_view(context, mine.caller, request);
    const auto committed = view ? check_committed(context.self(), request, *view) : reject(view.error());
    if (!committed) return context.refuse(mine, committed.error());
    context.work(
        [&context, request, view = *view](RecordContext::Worker& /*own*/) { return roles::verify_opening(context.ppub(), request, view); },
        [&context, &letters, mine, request](const Checked<void>& verified) {
          verified ? log_and_answer(context, letters, mine, request) : context.refuse(mine, verified.error());
        });
  });
}

}  // namespace caduceus
