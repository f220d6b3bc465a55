#include "host/hospital/request_gate.h"

#include "core/roles/hospital/lifecycle/console_indexes.h"
#include "core/roles/hospital/lifecycle/senders.h"

namespace caduceus {

namespace sender = roles::sender;
namespace wait_for = roles::wait_for;

void RequestGate::admit(RecordCall call, const Serve& serve) {
  if (!roles::is_for_kind_of(*call.row, call.caller, context_.self())) return context_.refuse(call, Reject::caller_other);
  if (call.row->names(sender::unproven_key)) return serve(std::move(call));
  const auto check_key = [this, call, serve] {
    keys_.check(call.connection, [this, call, serve](const Checked<void>& is_genuine) {
      is_genuine ? admit_genuine(call, serve) : context_.refuse(call, is_genuine.error());
    });
  };
  // The operator has to look after a restored node, and other hospitals only bring something.
  const bool depends_on_rights = call.caller.role != Role::hospital || call.row->waits_for(wait_for::restore);
  depends_on_rights ? endings_.when_applied(call, check_key) : check_key();
}

void RequestGate::admit_genuine(RecordCall call, const Serve& serve) {
  const roles::RequestRow& row = *call.row;
  progress_.compare();
  if (progress_.must_stop()) return context_.refuse(call, Reject::sup_behind);
  if (row.waits_for(wait_for::due_orders)) context_.settle_orders(call.caller);
  const roles::SenderFacts facts{[&] { return check_node(call); }, [&] { return directories_.employment_of(call.caller); },
                                 [&] { return context_.is_seated(call.caller); }, [&] { return find_link(call); }};
  const auto checked = roles::check_sender(context_.step(), row, call.caller, context_.self(), context_.now(), facts);
  if (!checked) return context_.refuse(call, checked.error());
  if (row.waits_for(wait_for::search_index | wait_for::birth_index | wait_for::audit_index)) {
    roles::WriteSet step = context_.step();
    if (!roles::catch_up_indexes(context_.request_context(step, call.caller), row.waits))
      return context_.commit(call, step, roles::still_indexing());
    context_.write(step, [] {});
  }
  serve(std::move(call));
}

Checked<void> RequestGate::check_node(RecordCall& call) {
  if (call.row->waits_for(wait_for::disk_space) && !context_.has_room()) return reject(Reject::disk_full);
  if (call.row->waits_for(wait_for::journal)) return context_.require(call, Durability::journalled);
  if (call.row->waits_for(wait_for::named_outage)) return context_.require(call, Durability::declared);
  return {};
}

Checked<void> RequestGate::find_link(RecordCall& call) {
  TRY(call.link, context_.visit_of(call.caller));
  return {};
}

}  // namespace caduceus
