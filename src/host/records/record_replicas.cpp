#include "host/records/record_replicas.h"

namespace caduceus {

void serve_replica(RecordContext& context, const RecordCall& call, const roles::ExchangeRows& request, bool has_room) {
  roles::WriteSet step = context.step();
  auto page = roles::exchange_rows(step, call.caller, request);
  if (!page) return context.refuse(call, page.error());
  if (!has_room && !step.writes().empty()) return context.refuse(call, Reject::replica_full);
  if (page->rows.items.empty()) return context.answer(call, *page);
  // Rows that an earlier request wrote may not be on disk yet either.
  context.write(step, [&context, call, answer = *std::move(page)] { context.answer(call, answer); });
}

}  // namespace caduceus
