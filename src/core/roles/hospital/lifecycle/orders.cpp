#include "core/roles/hospital/lifecycle/orders.h"

#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/order_texts.h"
#include "core/roles/hospital/lifecycle/ordered_changes.h"
#include "core/roles/hospital/lifecycle/paper_orders.h"
#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/paper_entries.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

constexpr Table<OrderId, Order> stored_orders{hospital_table::orders};
constexpr Table<std::pair<OrderList, OrderId>, Byte> order_lists{hospital_table::order_lists};
// Has open orders and objections to re-admissions, under each of people_in_order().
constexpr Table<std::pair<Identity, OrderId>, Byte> orders_by_person{hospital_table::orders_by_person};
constexpr OrderId ordered_code_mark = 0;  // in that table, for good: this newcomer's code was made by an order
constexpr Table<Text<0, 64>, std::uint32_t> pending_order_counts{hospital_table::pending_order_counts};  // by login
constexpr Table<Byte, std::uint64_t> order_changes{hospital_table::order_changes};  // the revision, under 0

constexpr std::uint64_t doctor_code_watch = 2 * order_life;  // outlasts a token that is made later

bool is_erasure_order(const Order& order) { return std::holds_alternative<EraseRecord>(order.change); }
bool is_objected_readmission(const Order& order) {
  return order.objected && order.state != OrderState::done && order_kind(order.change) == OrderKind::readmission;
}
bool is_final_erasure(const Order& order, Time now) {
  return is_erasure_order(order) && order.state == OrderState::approved && order.due <= now;
}
bool may_handle_orders(const StaffActor& actor) { return actor.acts_alone() || actor.role == StaffRole::clerk; }

OrderList list_of_order(const Order& order) {
  if (order.state == OrderState::approved) return is_erasure_order(order) ? OrderList::erasures : OrderList::codes;
  return order.is_open() ? OrderList::pending : OrderList::closed;
}

Identity newcomer_of_order(const Order& order) {
  const auto* const invitation = std::get_if<InvitePatient>(&order.change);
  return invitation != nullptr ? invitation->newcomer : order.subject;
}

std::array<Identity, 3> people_in_order(const Order& order) { return {order.subject, order.told(), newcomer_of_order(order)}; }

std::uint32_t pending_orders_by(const WriteSet& step, const StaffActor& actor) {
  return step.get(pending_order_counts, actor.account).value_or(0);
}

void forget_order(WriteSet& step, OrderId id) {
  const auto order = step.get(stored_orders, id);
  if (!order) return;
  step.erase(stored_orders, id);
  if (order->state == OrderState::pending) step.put(pending_order_counts, order->by.account, pending_orders_by(step, order->by) - 1);
  step.erase(order_lists, {list_of_order(*order), id});
  for (const Identity& who : people_in_order(*order)) step.erase(orders_by_person, {who, id});
}

void store_order(WriteSet& step, const Order& order) {
  forget_order(step, order.id);
  step.put(order_changes, Byte{0}, std::max(order_revision(step) + 1, order.id));
  if (!order.is_open() && !order.needs_approval) return;
  step.put(stored_orders, order.id, order);
  if (order.state == OrderState::pending) step.put(pending_order_counts, order.by.account, pending_orders_by(step, order.by) + 1);
  step.put(order_lists, {list_of_order(order), order.id}, Byte{0});
  if (!order.is_open() && !is_objected_readmission(order)) return;
  for (const Identity& who : people_in_order(order)) step.put(orders_by_person, {who, order.id}, Byte{0});
}

template <class Key>
std::vector<Order> indexed_orders(const WriteSet& step, const Table<std::pair<Key, OrderId>, Byte>& index, const Key& key,
                                  OrderId first = ordered_code_mark + 1, std::size_t most = SIZE_MAX) {
  std::vector<OrderId> ids;
  step.for_each_from(index, encode(key), encode(std::pair(key, first)), [&](const auto& row, Byte /*unused*/) {
    ids.push_back(row.second);
    return ids.size() < most;
  });
  std::vector<Order> found;
  found.reserve(ids.size());
  for (const OrderId id : ids) found.push_back(step.get(stored_orders, id).value());
  return found;
}

std::optional<Order> order_of_newcomer(const WriteSet& step, const Identity& newcomer) {
  for (const Order& order : indexed_orders(step, orders_by_person, newcomer)) {
    const auto* const invitation = std::get_if<InvitePatient>(&order.change);
    if (invitation != nullptr && invitation->newcomer == newcomer) return order;
  }
  return std::nullopt;
}

bool has_valid_code_for(const WriteSet& step, const StaffActor& clerk, const Identity& patient) {
  const auto code = desk_code_for_patient(step, patient);
  const auto order = code && !code->is_cancelled ? order_of_newcomer(step, code->newcomer) : std::nullopt;
  return order && order->state == OrderState::approved && !order->is_restored && order->by == clerk;
}

bool can_be_told(const WriteSet& step, const Identity& patient, Time now) {
  return active_visit_of(step, patient) && !step.get(ended_agreements, patient) && !has_representation_ended(step, patient, now) &&
         !is_shut_out(step, patient, now) && !paper_state_of(step, patient);
}

void log_order(WriteSet& step, const Order& order, const std::string& action, Time now) {
  if (order.needs_approval)
    log_node_action(step, action, order.told(), now,
                    "order=" + to_hex(encode(order.id)) + " kind=" + std::string(order_kind_name(order_kind(order.change))));
}

void log_order_end(WriteSet& step, const Order& order, OrderState state, Time now) {
  if (state != OrderState::done) return log_order(step, order, "order-lapsed", now);
  if (order_kind(order.change) != OrderKind::readmission || !has_link_or_records(step, order.subject))
    return log_order(step, order, "order-executed", now);
  std::string details = "order=" + to_hex(encode(order.id));
  if (order.decided_by)
    details += " approved-by=" + (order.decided_by->account.value.empty() ? "operator" : order.decided_by->account.value);
  log_node_action(step, "readmission", order.subject, now, details, order.by);
}

// A new patient who has enrolled in time may link later, so the order has to stay with the code.
bool may_finish_late(const Order& order) {
  return order.state == OrderState::approved && order_kind(order.change) == OrderKind::invitation;
}

// Tells the journal that an erasure's order has begun, or has ended without effect.
void journal_erasure_order(WriteSet& step, const Order& order) {
  const auto* const erasure = std::get_if<EraseRecord>(&order.change);
  if (erasure == nullptr || order.state == OrderState::done) return;
  step.erase(cancelled_erasures, erasure->htxm);
  queue_ending(step, ErasureOrdered{order.id, erasure->htxm, order.made, !order.is_open()});
}

void close_order_unjournalled(WriteSet& step, Order& order, OrderState state, Time now) {
  // Other approved codes expire by themselves.
  const bool has_lapsed = state == OrderState::expired && order.state == OrderState::approved && !may_finish_late(order);
  if (state != OrderState::done && !has_lapsed) abandon_change(step, order, now);
  order.state = state;
  store_order(step, order);
}

void close_order(WriteSet& step, Order& order, OrderState state, Time now) {
  close_order_unjournalled(step, order, state, now);
  journal_erasure_order(step, order);
}

OrderState present_order_state(const WriteSet& step, const OrderContext& context, const Order& order) {
  if (const OrderState reached = progress_of_change(step, context, order); reached != order.state) return reached;
  if (!context.is_current_account(order.by) || !context.is_current_account(order.decided_by.value_or(order.by)))
    return OrderState::cancelled;
  if (has_begun_readmission(step, newcomer_of_order(order)) && order_kind(order.change) == OrderKind::readmission) return order.state;
  const Time end = order.expires + (may_finish_late(order) ? expired_invitation_stay : 0);
  if (end <= context.now && list_of_order(order) != OrderList::erasures) return OrderState::expired;
  // An erasure is about one record, whatever becomes of its patient's entry.
  if (order.state != OrderState::pending || is_erasure_order(order)) return order.state;
  return order.basis == order_basis(step, order) ? order.state : OrderState::outdated;
}

void settle_order(WriteSet& step, const OrderContext& context, Order& order) {
  if (!order.is_open()) {
    if (order.made + closed_order_stay <= context.now) forget_order(step, order.id);
  } else if (const OrderState state = present_order_state(step, context, order); state != order.state) {
    log_order_end(step, order, state, context.now);
    close_order(step, order, state, context.now);
  }
}

Checked<Order> order_to_decide(WriteSet& step, const OrderContext& context, const StaffActor& actor, OrderId id) {
  if (!may_handle_orders(actor) || !context.is_current_account(actor)) return reject(Reject::caller_other);
  auto order = step.get(stored_orders, id);
  if (!order) return reject(Reject::order_unknown);
  settle_order(step, context, *order);
  return *std::move(order);
}

Checked<Order> paper_order_for(WriteSet& step, const OrderContext& context, const StaffActor& actor, OrderId id) {
  TRY(Order order, order_to_decide(step, context, actor, id));
  if (!std::holds_alternative<EnrolOnPaper>(order.change)) return reject(Reject::order_unknown);
  if (order.state == OrderState::pending) return reject(Reject::order_pending);
  if (order.state > OrderState::done) return reject(Reject::order_closed);
  if (!actor.acts_alone() && actor != order.by && order.decided_by != actor) return reject(Reject::caller_other);
  return order;
}

// Returns a request's order as it begins. `others` are the indexed orders about the same person.
Order new_order(const WriteSet& step, const PlaceOrder& request, const Identity& subject, bool waits, std::span<const Order> others,
                Time now) {
  Order order{std::max(now.value() << 8U, order_revision(step) + 1), request.by, request.change, subject, now, now + order_life};
  order.needs_approval = waits;
  order.state = order.needs_approval ? OrderState::pending : OrderState::approved;
  order.known_as = step.get(names_of_patients, subject);
  if (const auto* const paper = std::get_if<EnrolOnPaper>(&order.change); paper != nullptr && paper->name) order.known_as = paper->name;
  if (waits) order.namesake = namesake_at_risk(step, order.change);
  order.basis = order_basis(step, order);
  if (const auto* const invitation = std::get_if<InvitePatient>(&order.change)) order.expires = invitation->expires;
  if (std::holds_alternative<InviteDoctor>(order.change) && !order.needs_approval) order.expires = now + doctor_code_watch;
  if (is_erasure_order(order)) order.due = now + order_life;
  if (request.by.acts_alone()) {
    order.state = OrderState::approved;
    order.decided_by = request.by;
  }
  // Otherwise a clerk could hide an objection from the approver by repeating the order.
  for (const Order& other : others) {
    if (is_objected_readmission(other) && *other.objected + closed_order_stay > now && order_kind(order.change) == OrderKind::readmission)
      order.objected = std::max(order.objected, other.objected);
  }
  return order;
}

// Makes the change in a step that is kept only if `keeps` is set and the change succeeds.
Checked<NumberChange> try_change(WriteSet& step, const OrderContext& context, const OrderedChange& change, bool keeps) {
  const PendingTables tables(step);
  WriteSet trial(tables);
  TRY(NumberChange made, make_change(trial, context, change));
  if (made && keeps) step.add(trial);
  return made;
}

}  // namespace

Checked<OrderOutcome> place_order(WriteSet& step, const OrderContext& context, const PlaceOrder& request) {
  constexpr std::ptrdiff_t most_of_a_kind = 256;
  if (!may_handle_orders(request.by) || !context.is_current_account(request.by)) return reject(Reject::caller_other);
  TRY(const Identity subject, subject_of_change(step, request.change));
  std::vector<Order> others = indexed_orders(step, orders_by_person, subject);
  const Bytes change = encode(request.change);
  for (Order& other : others) {
    if (other.by != request.by || encode(other.change) != change) continue;
    settle_order(step, context, other);
    if (other.is_open()) return OrderOutcome{other.needs_approval ? std::optional(other) : std::nullopt};
  }
  const auto is_alike = [&](const Order& other) { return other.change.index() == request.change.index(); };
  if (std::ranges::count_if(others, is_alike) >= most_of_a_kind) return reject(Reject::order_limit);

  const bool is_immediate = request.by.acts_alone() && !std::holds_alternative<EraseRecord>(request.change) &&
                            !std::holds_alternative<EnrolOnPaper>(request.change);
  const bool waits = !is_immediate && needs_approval(step, request.change, has_valid_code_for(step, request.by, subject), context.now);
  if (waits && pending_orders_by(step, request.by) >= most_pending_orders) return reject(Reject::order_limit);
  const PendingTables tables(step);
  WriteSet begun(tables);
  TRY_VOID(begin_change(begun, context, request));
  TRY(NumberChange made, try_change(begun, context, request.change, !waits));
  if (!made) return OrderOutcome{std::nullopt, std::move(made)};
  step.add(begun);
  const Order order = new_order(step, request, subject, waits, others, context.now);
  if (const auto* const invitation = std::get_if<InvitePatient>(&order.change))
    step.put(orders_by_person, {invitation->newcomer, ordered_code_mark}, Byte{0});
  if (progress_of_change(step, context, order) != OrderState::done) store_order(step, order);
  journal_erasure_order(step, order);
  return OrderOutcome{order.needs_approval ? std::optional(order) : std::nullopt};
}

bool needs_notice(const WriteSet& step, const Order& order) {
  constexpr std::uint64_t series = 600'000;  // ms in which erasures share a notice
  if (order.notice || !can_be_told(step, order.told(), order.made)) return false;
  if (is_erasure_order(order) && is_held(step, std::get<EraseRecord>(order.change).htxm)) return false;
  return !is_erasure_order(order) || std::ranges::none_of(open_orders_of(step, order.subject), [&](const Order& other) {
    return is_erasure_order(other) && other.notice && distance(other.made, order.made) < series;
  });
}

void give_order_notice(WriteSet& step, const OrderContext& context, Order& order, const UploadedRecord& notice) {
  order.notice = counts_of(step).next_notice;
  order.notice_place = RecordPlace{next_batch(step, order.told()), 1};
  give_desk_notice(step, context.hospital, order.told(), order_notice_title, notice, NotificationKind::order, context.now);
  store_order(step, order);
}

Checked<OrderOutcome> approve_order(WriteSet& step, const OrderContext& context, const ApproveOrder& request) {
  TRY(Order order, order_to_decide(step, context, request.by, request.id));
  if (order.state <= OrderState::done && order.decided_by == request.by) return OrderOutcome{order};
  if (order.state != OrderState::pending) return reject(Reject::order_closed);
  if (!order.may_be_approved_by(request.by)) return reject(Reject::order_own);
  if (order.objected && !request.has_seen_objection) return reject(Reject::order_objected);
  TRY(NumberChange made, try_change(step, context, order.change, true));
  if (!made) return OrderOutcome{order, std::move(made)};
  if (std::holds_alternative<InviteDoctor>(order.change)) order.expires = context.now + doctor_code_watch;
  order.decided_by = request.by;
  order.state = OrderState::approved;
  order.state = progress_of_change(step, context, order);
  store_order(step, order);
  return OrderOutcome{order};
}

Checked<OrderOutcome> cancel_order(WriteSet& step, const OrderContext& context, const CancelOrder& request) {
  TRY(Order order, order_to_decide(step, context, request.by, request.id));
  if (order.state == OrderState::done || is_final_erasure(order, context.now)) return reject(Reject::order_closed);
  if (order.is_open()) {
    order.decided_by = request.by;
    close_order(step, order, OrderState::cancelled, context.now);
  }
  return OrderOutcome{order};
}

Checked<Identity> cancel_invitation(WriteSet& step, const OrderContext& context, const CancelInvitation& request) {
  const Identity& newcomer = request.newcomer;
  const bool is_person = newcomer.role == Role::patient || newcomer.role == Role::doctor;
  if (!(is_person ? may_handle_orders(request.by) : request.by.acts_alone())) return reject(Reject::caller_other);
  const auto code = desk_code_of_newcomer(step, newcomer);
  if (code ? code->used_by && !has_begun_readmission(step, newcomer) : context.is_enrolled(newcomer)) return reject(Reject::token_used);
  const bool is_invited_doctor = newcomer.role == Role::doctor && (step.get(pending_invitations, newcomer) || is_uninvited(step, newcomer));
  if (is_person && !code && !is_invited_doctor) return reject(Reject::token_unknown);
  // A colleague's numbers stay reserved, or cancelling would be a way to take them.
  if (code && !code->is_cancelled && (request.by.acts_alone() || has_valid_code_for(step, request.by, code->patient))) {
    for (const Identity& holder : {newcomer, code->patient}) {
      if (!has_link_or_records(step, holder) && !NumberTable(step).held_by(holder).has_joined()) store_numbers(step, holder, {});
    }
  }
  end_invitation(step, newcomer, context.now);
  settle_orders_of(step, context, newcomer);
  step.put(order_changes, Byte{0}, order_revision(step) + 1);
  return code ? code->patient : newcomer;
}

Checked<OrderOutcome> attempt_paper_order(WriteSet& step, const OrderContext& context, const BeginPaperAttempt& request) {
  TRY(Order order, paper_order_for(step, context, request.by, request.id));
  if (!order.is_open()) return reject(Reject::order_closed);
  auto& change = std::get<EnrolOnPaper>(order.change);
  if (change.keys == request.keys) return OrderOutcome{order};
  const PendingTables tables(step);
  WriteSet begun(tables);
  TRY(NumberChange made, begin_paper_attempt(begun, context, change, request));
  if (!made) return OrderOutcome{std::nullopt, std::move(made)};
  step.add(begun);
  order.subject = change.patient;
  store_order(step, order);
  return OrderOutcome{order};
}

Checked<OrderOutcome> finish_paper_order(WriteSet& step, const OrderContext& context, const FinishPaperOrder& request) {
  TRY(Order order, paper_order_for(step, context, request.by, request.id));
  if (std::get<EnrolOnPaper>(order.change).keys != request.keys || !active_visit_of(step, request.keys))
    return reject(Reject::card_cancelled);
  if (!order.is_open()) return OrderOutcome{order};
  set_paper_state(step, request.keys, request.has_card ? PaperState::unconfirmed : PaperState::needs_card, context.now);
  order.subject = request.keys;
  order.namesake.reset();
  log_order_end(step, order, OrderState::done, context.now);
  close_order(step, order, OrderState::done, context.now);
  return OrderOutcome{order};
}

OrderPage list_orders(WriteSet& step, const OrderContext& context, const ListOrders& request) {
  std::vector<Order> found;
  if (request.list) {
    found = indexed_orders(step, order_lists, *request.list, request.first, OrderPage::most);
  } else if (auto one = step.get(stored_orders, request.first)) {
    found.push_back(*std::move(one));
  }
  OrderPage page{{}, found.size() == OrderPage::most ? found.back().id + 1 : 0};
  for (Order& order : found) {
    settle_order(step, context, order);
    if (request.list && list_of_order(order) != *request.list) continue;
    const auto record = is_erasure_order(order) ? step.get(held_records, std::get<EraseRecord>(order.change).htxm) : std::nullopt;
    page.orders.items.emplace_back(std::move(order),
                                   record ? title_for_staff(step, std::get<EraseRecord>(order.change).htxm, *record) : Text<0, 256>{});
  }
  return page;
}

std::uint64_t order_revision(const WriteSet& step) { return step.get(order_changes, Byte{0}).value_or(0); }

std::vector<Order> open_orders_of(const WriteSet& step, const Identity& patient) {
  std::vector<Order> all = indexed_orders(step, orders_by_person, patient);
  std::erase_if(all, [&](const Order& one) { return one.told() != patient; });
  // An erasure outlasts the patient's keys.
  for (const Identity& other : names_in_file(step, patient)) {
    if (other != patient) std::ranges::copy_if(indexed_orders(step, orders_by_person, other), std::back_inserter(all), is_erasure_order);
  }
  std::vector<Order> found;
  for (const bool wants_erasures : {false, true}) {
    std::ranges::copy_if(all, std::back_inserter(found),
                         [&](const Order& one) { return one.is_open() && one.needs_approval && is_erasure_order(one) == wants_erasures; });
  }
  return found;
}

Checked<void> object_to_order(WriteSet& step, const Identity& patient, OrderId id, Time now) {
  auto order = step.get(stored_orders, id);
  if (!order || present_name(step, order->told()) != patient || !order->needs_approval) return reject(Reject::order_unknown);
  if (order->objected >= order->made) return {};  // an older objection was to an earlier order
  if (!order->is_open() || is_final_erasure(*order, now)) return reject(Reject::order_closed);
  order->objected = std::max(now, order->made);
  log_order(step, *order, "order-objected", now);
  // Nothing is destroyed by an approval that has not seen the objection.
  if (is_erasure_order(*order)) {
    order->state = OrderState::pending;
    order->decided_by.reset();
  }
  store_order(step, *order);
  return {};
}

void settle_orders_of(WriteSet& step, const OrderContext& context, const Identity& who) {
  std::vector<Identity> names = others_before(step, who, context.now);
  names.push_back(who);
  for (const Identity& one : names) {
  // There may be hundreds of erasures, and no code depends on them.
    for (Order& order : indexed_orders(step, orders_by_person, one)) {
      if (!is_erasure_order(order)) settle_order(step, context, order);
    }
  }
}

Checked<void> check_order_of_code(const WriteSet& step, const DeskCode& code, const Identity& user) {
  const auto order = order_of_newcomer(step, code.newcomer);
  if (!order && !step.get(orders_by_person, {code.newcomer, ordered_code_mark})) return {};  // the command line made it
  if (!order || !order->is_open()) return reject(Reject::token_expired);
  // The entry was only an invitation when this code was made.
  if (!order->needs_approval && !order->by.acts_alone() && code.is_returning() && has_link_or_records(step, code.patient))
    return reject(Reject::token_expired);
  // The patient may have used the code after the backup, and the clerk has seen it.
  if (order->is_restored && user != code.newcomer) return reject(Reject::token_expired);
  return order->state == OrderState::approved ? Checked<void>() : reject(Reject::order_pending);
}

std::vector<EraseRecord> due_erasures(WriteSet& step, const OrderContext& context) {
  std::vector<EraseRecord> due;
  for (Order& order : indexed_orders(step, order_lists, OrderList::erasures, 0, OrderPage::most)) {
    settle_order(step, context, order);
    if (is_final_erasure(order, context.now)) due.push_back(std::get<EraseRecord>(order.change));
  }
  return due;
}

void cancel_restored_orders(WriteSet& step, Time now) {
  for (const OrderList list : {OrderList::pending, OrderList::erasures}) {
    for (Order& order : indexed_orders(step, order_lists, list)) {
      // The journal does not hear of this, so that a second restore lists the same erasures.
      close_order_unjournalled(step, order, OrderState::cancelled, now);
      if (const auto* const erasure = std::get_if<EraseRecord>(&order.change))
        step.put(cancelled_erasures, erasure->htxm, CancelledErasure{erasure->htxm, order.made, now});
    }
  }
  // The journal has these codes' cancellations, and whoever has joined by one must be able to link again.
  for (Order& order : indexed_orders(step, order_lists, OrderList::codes)) {
    order.is_restored = true;
    store_order(step, order);
  }
}

void restore_erasure_order(WriteSet& step, const ErasureOrdered& ending, Time now) {
  if (ending.is_cancelled) {
    step.erase(cancelled_erasures, ending.htxm);
  } else if (!step.get(stored_orders, ending.order)) {
    step.put(cancelled_erasures, ending.htxm, CancelledErasure{ending.htxm, ending.time, now});
  }
}

ConsolePage<CancelledErasure> list_cancelled_erasures(WriteSet& step, const ListCancelledErasures& request, Time now) {
  ConsolePage<CancelledErasure> page;
  for (const auto& [htxm, erasure] : read_page(step, cancelled_erasures, {}, request.cursor, page.next)) {
    if (erasure.cancelled + closed_order_stay <= now || step.get(erasure_receipts, htxm)) {
      step.erase(cancelled_erasures, htxm);
    } else {
      page.rows.items.push_back(erasure);
    }
  }
  return page;
}

}  // namespace caduceus::roles
