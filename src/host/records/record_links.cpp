#include "host/records/record_links.h"

#include "core/roles/hospital/hospital_links.h"

namespace caduceus {

void RecordLinks::start() {
  context_.after(std::chrono::minutes(1), [this] {
    constexpr std::size_t at_once = 256;
    roles::WriteSet step = context_.step();
    roles::sweep_links(step, std::min(context_.now(), context_.chains().heights().sup_time), at_once);
    if (!step.writes().empty()) context_.write(step, [] {});
    start();
  });
}

void RecordLinks::on(const RecordCall& call, const roles::AskLinks& ask) {
  const auto question = decode<roles::LinkQuestion>(ask.question.value);
  if (!question) return context_.refuse(call, question.error());
  const bool is_gateways = std::holds_alternative<roles::OpenLink>(*question) || std::holds_alternative<roles::FetchLink>(*question);
  if (is_gateways ? call.caller != context_.self() : call.caller.role != Role::patient) return context_.refuse(call, Reject::caller_other);
  const Checked<void> served = std::visit([&](const auto& one) { return this->serve(call, one); }, *question);
  if (!served) context_.refuse(call, served.error());
}

Checked<void> RecordLinks::serve(const RecordCall& call, const roles::PutLink& ask) {
  TRY_VOID(context_.visit_of(call.caller));
  if (!has_room_() || !budget_.take(to_string(call.caller), call.size, context_.now())) return reject(Reject::hospital_busy);
  roles::WriteSet step = context_.step();
  TRY_VOID(roles::put_link(step, call.caller, ask, context_.now()));
  // A link's ending is counted now, so that no revocation is ever refused.
  if (ask.offset == 0 && !endings_.has_room_for(call.caller)) return reject(Reject::hospital_busy);
  answer(call, step, roles::Done{});
  return {};
}

Checked<void> RecordLinks::serve(const RecordCall& call, const roles::ListLinks& ask) {
  roles::WriteSet step = context_.step();
  const roles::EncodedAnswer listed{{encode(roles::list_links(step, call.caller, ask, context_.now()))}};
  if (ask.revoke.items.empty()) {
    answer(call, step, listed);
  } else {
    endings_.acknowledge(call, step, listed);
  }
  return {};
}

// An attempt is counted in the same turn of the loop in which it is judged, so parallel guesses gain nothing.
Checked<void> RecordLinks::serve(RecordCall call, const roles::OpenLink& ask) {
  if (!context_.require(call, Durability::declared)) return {};
  roles::WriteSet step = context_.step();
  TRY(const roles::LinkVerdict verdict, roles::open_link(step, context_.self(), ask, context_.now()));
  answer(call, step, roles::EncodedAnswer{{encode(verdict)}});
  return {};
}

Checked<void> RecordLinks::serve(const RecordCall& call, const roles::FetchLink& ask) {
  TRY(const roles::StoredLinkFile file, roles::link_file(context_.step(), ask.handle, context_.now()));
  if (file.value) {
    context_.answer(call, roles::EncodedAnswer{{encode(*file.value)}});
    return {};
  }
  const auto then = [this, call](const LongValueReader::Values& values) {
    if (values.empty()) return context_.refuse(call, Reject::hospital_busy);
    if (!values.front()) return context_.refuse(call, Reject::link_unknown);
    const ByteView bytes = values.front()->expose();
    context_.answer(call, roles::EncodedAnswer{{Bytes(bytes.begin(), bytes.end())}});
  };
  context_.long_values().read({{file.blob}, then});
  return {};
}

void RecordLinks::answer(const RecordCall& call, const roles::WriteSet& step, const roles::RecordResponse& response) {
  context_.write(step, [this, call, response] { context_.answer(call, response); });
}

}  // namespace caduceus
