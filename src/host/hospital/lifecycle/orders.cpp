#include "host/hospital/lifecycle/orders.h"

#include "core/roles/hospital/lifecycle/order_texts.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/paper_entries.h"

namespace caduceus {
namespace {

// Says whether the step has queued an ending after `queued_before` that its answer has to wait for.
bool has_awaited_ending(const roles::WriteSet& step, std::uint64_t queued_before) {
  for (std::uint64_t number = roles::position_in_journal(step).queued; number > queued_before; --number) {
    if (!std::holds_alternative<roles::ErasureOrdered>(step.get(roles::queued_endings, number).value())) return true;
  }
  return false;
}

}  // namespace

void RecordOrders::start() { sweep(); }

void RecordOrders::sweep() {
  context_.after(std::chrono::seconds(5), [this] { sweep(); });
  roles::WriteSet step = context_.step();
  if (roles::order_revision(step) == 0 || roles::position_in_journal(step).is_restored) return;
  const roles::OrderContext orders = context_.order_context();
  using roles::OrderList;
  for (const OrderList list : {OrderList::pending, OrderList::codes, OrderList::erasures, OrderList::closed})
    swept_[list] = roles::list_orders(step, orders, {list, swept_[list]}).next;
  if (!step.writes().empty()) context_.write(step, [] {});
}

template <class Answer>
void RecordOrders::finish(const RecordCall& call, const roles::WriteSet& step, const Checked<Answer>& answer) {
  if (!answer) return context_.refuse(call, answer.error());
  const roles::RecordResponse given = roles::response_with(*answer);
  const bool has_ending = has_awaited_ending(step, roles::position_in_journal(context_.step()).queued);
  if (has_ending && !std::is_same_v<Answer, roles::OrderPage>) {
    endings_.acknowledge(call, step, given);
  } else {
    RecordCall mine = call;
    // An order can bind a record number. A cancellation never waits, since it can bring back a hidden allergy.
    if constexpr (std::is_same_v<Answer, roles::OrderOutcome>) {
      if (!answer->order || answer->order->state != roles::OrderState::cancelled) mine.needs = Durability::declared;
    }
    if (const auto is_kept = context_.require(mine, mine.needs); !is_kept) return context_.refuse(mine, is_kept.error());
    context_.commit(mine, step, given);
  }
  letters_.send_soon();
}

template <class Request, class Rule>
void RecordOrders::apply(const RecordCall& call, const Request& request, Rule rule) {
  roles::WriteSet step = context_.step();
  finish<roles::AnswerTo<Request>>(call, step, rule(step, context_.order_context(), request));
}

void RecordOrders::on(const RecordCall& call, const roles::ApproveOrder& request) { apply(call, request, roles::approve_order); }
void RecordOrders::on(const RecordCall& call, const roles::CancelOrder& request) { apply(call, request, roles::cancel_order); }
void RecordOrders::on(const RecordCall& call, const roles::CancelInvitation& request) { apply(call, request, roles::cancel_invitation); }
void RecordOrders::on(const RecordCall& call, const roles::BeginPaperAttempt& request) { apply(call, request, roles::attempt_paper_order); }
void RecordOrders::on(const RecordCall& call, const roles::FinishPaperOrder& request) { apply(call, request, roles::finish_paper_order); }
void RecordOrders::on(const RecordCall& call, const roles::ListOrders& request) { apply(call, request, roles::list_orders); }

void RecordOrders::on(const RecordCall& call, const roles::ListPaperPatients& request) {
  roles::WriteSet step = context_.step();
  const auto is_final = std::bind_front(&ChainAccess::has_final_keyslot, &context_.chains());
  finish<roles::PaperPage>(call, step, list_paper_patients(step, request, is_final, context_.now()));
}

void RecordOrders::on(const RecordCall& call, roles::PlaceOrder request) {
  place(call, std::make_shared<roles::PlaceOrder>(std::move(request)), std::nullopt);
}

void RecordOrders::place(const RecordCall& call, const Placing& request, const std::optional<roles::UploadedRecord>& notice) {
  roles::WriteSet step = context_.step();
  const roles::OrderContext orders = context_.order_context();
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
