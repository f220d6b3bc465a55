// Keeps the hospital's one table of orders: changes that one clerk may not make alone (docs/protocol.md §4, "Orders").
// This is the state machine; ordered_changes.h says what each kind of change needs and does. An order is brought up to
// date whenever it is used, so no rule depends on a timer. The caller drops the step after an error.
#pragma once

#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/state/endings.h"

namespace caduceus::roles {

constexpr std::uint64_t order_life = 7 * std::uint64_t{86'400'000};  // ms; also the time in which an erasure can be undone
constexpr std::uint64_t closed_order_stay = 30 * std::uint64_t{86'400'000};  // from when it was made
// Of one account, which could otherwise hide all records.
constexpr std::uint32_t most_pending_orders = 50;

inline constexpr Table<TransactionHash, CancelledErasure> cancelled_erasures{hospital_table::cancelled_erasures};  // by a restore

struct OrderContext {
  Identity hospital;
  Time now;
  std::function<bool(const StaffActor&)> is_current_account;
  std::function<bool(const Identity&)> is_enrolled;  // has an account on SUP
};

// Makes a harmless change at once, and keeps any other as a pending order. A repeat returns the same order.
// Errors: Reject::caller_other, order_limit, and those of the change.
[[nodiscard]] Checked<OrderOutcome> place_order(WriteSet& step, const OrderContext& context, const PlaceOrder& request);
// Says whether the step that placed this order must also give_order_notice().
[[nodiscard]] bool needs_notice(const WriteSet& step, const Order& order);
// Tells the patient by a record with the bytes of order_notice().
void give_order_notice(WriteSet& step, const OrderContext& context, Order& order, const UploadedRecord& notice);

// Errors: Reject::order_unknown, order_closed, order_own, order_objected, caller_other, and those of the change.
[[nodiscard]] Checked<OrderOutcome> approve_order(WriteSet& step, const OrderContext& context, const ApproveOrder& request);
// Errors: Reject::order_unknown, order_closed, caller_other.
[[nodiscard]] Checked<OrderOutcome> cancel_order(WriteSet& step, const OrderContext& context, const CancelOrder& request);
// Cancels an invitation, whoever made it. Errors: Reject::token_unknown, token_used, caller_other.
[[nodiscard]] Checked<Identity> cancel_invitation(WriteSet& step, const OrderContext& context, const CancelInvitation& request);
// Errors: Reject::order_unknown, order_pending, order_closed, caller_other, and those of begin_paper_attempt().
[[nodiscard]] Checked<OrderOutcome> attempt_paper_order(WriteSet& step, const OrderContext& context, const BeginPaperAttempt& request);
// Errors: Reject::order_unknown, order_pending, order_closed, caller_other; card_cancelled unless these keys are the last, and linked.
[[nodiscard]] Checked<OrderOutcome> finish_paper_order(WriteSet& step, const OrderContext& context, const FinishPaperOrder& request);
// Returns a page of a list, with each order in its present state.
[[nodiscard]] OrderPage list_orders(WriteSet& step, const OrderContext& context, const ListOrders& request);
// Changes whenever an order does.
[[nodiscard]] std::uint64_t order_revision(const WriteSet& step);

// Returns the orders that a patient can object to, erasures last.
[[nodiscard]] std::vector<Order> open_orders_of(const WriteSet& step, const Identity& patient);
// Errors: Reject::order_unknown, order_closed.
[[nodiscard]] Checked<void> object_to_order(WriteSet& step, const Identity& patient, OrderId id, Time now);

// Brings the orders about a patient, a doctor or a code's user up to date. It precedes each use of an invitation, and each link.
void settle_orders_of(WriteSet& step, const OrderContext& context, const Identity& who);
// Checks that an unused code's order, if it has one, lets it work. Errors: Reject::order_pending, token_expired.
[[nodiscard]] Checked<void> check_order_of_code(const WriteSet& step, const DeskCode& code, const Identity& user);

// Returns the oldest erasures that are approved and can no longer be undone. An order ends once its record has a receipt.
[[nodiscard]] std::vector<EraseRecord> due_erasures(WriteSet& step, const OrderContext& context);

// Cancels the orders whose cancellation, or an objection to which, a restore may have lost.
void cancel_restored_orders(WriteSet& step, Time now);
// Takes a journal's entry that the tables lack. An erasure whose order they do not know counts as cancelled by the restore.
void restore_erasure_order(WriteSet& step, const ErasureOrdered& ending, Time now);
// Returns a page of the erasures that a restore has cancelled in the last 30 days, unless they were ordered again or carried out.
[[nodiscard]] ConsolePage<CancelledErasure> list_cancelled_erasures(WriteSet& step, const ListCancelledErasures& request, Time now);

}  // namespace caduceus::roles
