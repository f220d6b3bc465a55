#include "host/records/record_orders.h"

#include "core/roles/hospital/number_table.h"
#include "core/roles/hospital/order_texts.h"
#include "core/roles/hospital/paper_entries.h"

namespace caduceus {

roles::OrderContext order_context(RecordContext& context) {
  auto is_current = [&context, known = std::map<Bytes, bool>()](const roles::StaffActor& actor) mutable {
    const auto [entry, is_new] = known.try_emplace(encode(actor));
    if (is_new) entry->second = context.is_current_account(actor);
    return entry->second;
  };
  return {context.self(), context.now(), std::move(is_current),
          [&context](const Identity& who) { return context.chains().sup().account(who).has_value(); }};
}

void settle_orders(RecordContext& context, const Identity& who) {
  roles::WriteSet step = context.step();
  if (roles::position_in_journal(step).is_restored) return;  // SUP may not have a new doctor's account yet
  roles::settle_orders_of(step, order_context(context), who);
  if (!step.writes().empty()) context.write(step, [] {});
}

void RecordOrders::start() {
  roles::WriteSet step = context_.step();
  roles::extend_waits_by_downtime(step, context_.now());
  if (!step.writes().empty()) context_.write(step, [] {});
  sweep();
}

void RecordOrders::sweep() {
  context_.after(std::chrono::seconds(5), [this] { sweep(); });
  roles::WriteSet step = context_.step();
  if (roles::order_revision(step) == 0 || roles::position_in_journal(step).is_restored) return;
  const roles::OrderContext orders = order_context(context_);
  roles::note_node_running(step, orders.now);
  using roles::OrderList;
  for (const OrderList list : {OrderList::pending, OrderList::codes, OrderList::erasures, OrderList::closed})
    swept_[list] = roles::list_orders(step, orders, {list, swept_[list]}).next;
  if (!step.writes().empty()) context_.write(step, [] {});
}

template <class Answer>
void RecordOrders::finish(const RecordCall& call, const roles::WriteSet& step, const Checked<Answer>& answer) {
  if (!answer) return context_.refuse(call, answer.error());
  roles::ConsoleAnswer given;
  given.message.emplace().value = encode(*answer);
  const bool has_ending = roles::position_in_journal(step).queued != roles::position_in_journal(context_.step()).queued;
  if (has_ending && !std::is_same_v<Answer, roles::OrderPage>) {
    endings_.acknowledge(call, step, given);
  } else {
    RecordCall mine = call;
    // An order can bind a record number. A cancellation never waits, since it can bring back a hidden allergy.
    if constexpr (std::is_same_v<Answer, roles::OrderOutcome>) {
      if (!answer->order || answer->order->state != roles::OrderState::cancelled) mine.needs = Durability::declared;
    }
    if (!context_.require(mine, mine.needs)) return;
    context_.write(step, [this, mine, given] { context_.answer(mine, given); });
  }
  letters_.send_soon();
}

void RecordOrders::on(const RecordCall& call, roles::AskOrders ask) {
  auto request = decode<roles::OrderRequest>(ask.request.value);
  wipe(ask.request.value.data(), ask.request.value.size());  // there may be a code's key in it
  if (!request) return context_.refuse(call, request.error());
  if (auto* const one = std::get_if<roles::PlaceOrder>(&*request))
    return place(call, std::make_shared<roles::PlaceOrder>(std::move(*one)), std::nullopt);
  roles::WriteSet step = context_.step();
  const roles::OrderContext orders = order_context(context_);
  if (const auto* const one = std::get_if<roles::ApproveOrder>(&*request)) return finish(call, step, approve_order(step, orders, *one));
  if (const auto* const one = std::get_if<roles::CancelOrder>(&*request)) return finish(call, step, cancel_order(step, orders, *one));
  if (const auto* const one = std::get_if<roles::CancelInvitation>(&*request))
    return finish(call, step, cancel_invitation(step, orders, *one));
  if (const auto* const one = std::get_if<roles::BeginPaperAttempt>(&*request))
    return finish(call, step, attempt_paper_order(step, orders, *one));
  if (const auto* const one = std::get_if<roles::FinishPaperOrder>(&*request))
    return finish(call, step, finish_paper_order(step, orders, *one));
  if (const auto* const one = std::get_if<roles::ListPaperPatients>(&*request)) {
    const auto is_final = std::bind_front(&ChainAccess::has_final_keyslot, &context_.chains());
    return finish<roles::PaperPage>(call, step, list_paper_patients(step, *one, is_final, orders.now));
  }
  finish<roles::OrderPage>(call, step, list_orders(step, orders, std::get<roles::ListOrders>(*request)));
}

void RecordOrders::place(const RecordCall& call, const Placing& request, const std::optional<roles::UploadedRecord>& notice) {
  roles::WriteSet step = context_.step();
  const roles::OrderContext orders = order_context(context_);
  roles::prepare_number_table(step, context_.random());
  auto placed = roles::place_order(step, orders, *request);
  if (!placed || !placed->order || !roles::needs_notice(step, *placed->order)) return finish(call, step, placed);
  const Bytes turn = about_patient(placed->order->told());
  if (call.turn.empty()) return context_.run_exclusive(call, turn, [this, request](const RecordCall& mine) { place(mine, request, {}); });
  if (call.turn != turn) return context_.refuse(call, Reject::hospital_busy);  // the record has just moved to new keys
  if (!notice) {
    return visits_.write_notice(call, roles::order_notice(step, *placed->order),
                                [this, call, request](const roles::UploadedRecord& written) { place(call, request, written); });
  }
  roles::give_order_notice(step, orders, *placed->order, *notice);
  finish(call, step, placed);
}

}  // namespace caduceus
