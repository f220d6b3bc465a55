// caduceus hospital orders, approve, cancel-order and cancel-invitation.
#include "client/hospital/people/hospital_invite.h"
#include "client/hospital/session/order_client.h"
#include "client/hospital/session/patient_numbers.h"
#include "client/hospital/session/record_search.h"
#include "core/base/wording.h"

namespace caduceus {
namespace {

struct ListOrdersInput {
  std::string order;
  bool is_all = false;

  void declare(const Command& command) {
    const Option one = command.add_option("--order", order, "The order's id, as caduceus hospital orders shows it"_t);
    command.add_flag("--all", is_all, "Also list the decided orders of the last 30 days"_t).excludes(one);
  }
};

struct HospitalOrders {
  std::vector<OrderRow> orders;  // the pending ones first
  CADUCEUS_KEYS(HospitalOrders, orders);
};

Result<Reported<HospitalOrders>> show_orders(Desk& desk, const ListOrdersInput& input) {
  std::vector<roles::ListOrders> questions{{roles::OrderList::pending}, {roles::OrderList::erasures}, {roles::OrderList::codes}};
  if (input.is_all) questions.push_back({roles::OrderList::closed});
  if (!input.order.empty()) {
    TRY(const roles::OrderId id, order_id_in(input.order));
    questions = {{std::nullopt, id}};
  }
  Reported<HospitalOrders> report;
  for (const roles::ListOrders& question : questions) {
    TRY(const auto found, all_orders(desk, question));
    for (const auto& [order, title] : found) {
      const bool needs_work = order.objected || std::holds_alternative<roles::EnrolOnPaper>(order.change);
      if (!order.needs_approval || (question.list == roles::OrderList::codes && !input.is_all && !needs_work)) continue;
      OrderRow& row = report.output.orders.emplace_back(order_row(desk, order));
      row.title = title.value;
      say_order(desk, row, report);
    }
  }
  if (report.output.orders.empty()) report.say(std::string(("No orders are waiting."_t).in(desk.language())));
  return report;
}

struct ApproveOrderInput : OneOrderInput {
  bool has_seen_objection = false;

  void declare(const Command& command) {
    OneOrderInput::declare(command);
    command.add_flag("--despite-objection", has_seen_objection, "Approve although the patient's app has objected"_t);
  }
};

struct DecidedOrder {
  OrderRow order;
  Omittable<MadeInvitation> invitation{};  // of an approved doctor
  CADUCEUS_KEYS(DecidedOrder, order, invitation);
};

Result<Reported<DecidedOrder>> report_decision(Desk& desk, const roles::OrderOutcome& outcome, Report before = {}) {
  TRY_VOID(changed_patient(outcome.numbers));
  if (!outcome.order) return tl::unexpected(Failure::of(Reject::reply_kind));
  Reported report(DecidedOrder{order_row(desk, *outcome.order)});
  static_cast<Report&>(report) = std::move(before);
  say_order(desk, report.output.order, report);
  return report;
}

Result<Reported<DecidedOrder>> approve_at_desk(Desk& desk, const ApproveOrderInput& input) {
  TRY(const roles::OrderId id, order_id_in(input.order));
  TRY(const auto outcome, ask_orders(desk, roles::ApproveOrder{desk.actor(), id, input.has_seen_objection}));
  const auto* const doctor = outcome.order ? std::get_if<roles::InviteDoctor>(&outcome.order->change) : nullptr;
  if (doctor == nullptr || outcome.order->state != roles::OrderState::approved) return report_decision(desk, outcome);
  // If this fails, the same approver can approve again.
  TRY(const auto made, invite_approved_doctor(desk, *doctor));
  // A cancellation that came before the invitation was made has not ended it.
  if (const auto again = ask_orders(desk, roles::ApproveOrder{desk.actor(), id}); !again) {
    TRY_VOID(ask_orders(desk, roles::CancelInvitation{desk.actor(), doctor->doctor}));
    return tl::unexpected(again.error());
  }
  TRY(auto report, report_decision(desk, outcome, static_cast<const Report&>(made)));
  report.output.invitation = made.output;
  return report;
}

Result<Reported<DecidedOrder>> cancel_order_at_desk(Desk& desk, const OneOrderInput& input) {
  TRY(const roles::OrderId id, order_id_in(input.order));
  TRY(const auto outcome, ask_orders(desk, roles::CancelOrder{desk.actor(), id}));
  return report_decision(desk, outcome);
}

struct CancelInvitationInput {
  std::string identity;

  void declare(const Command& command) {
    command.add_option("--identity", identity, "The invited identity, such as doctor:dr-lee.h1, from caduceus hospital invitations"_t)
        .required();
  }

  // Without a role, it is a patient's.
  [[nodiscard]] std::optional<Identity> newcomer() const {
    const std::string text = trimmed_id(identity);
    for (const Role role : {Role::doctor, Role::miner, Role::hospital}) {
      const std::string prefix = std::string(name(role)) + ":";
      if (const auto rest = text.starts_with(prefix) ? patient_in(text.substr(prefix.size())) : std::nullopt)
        return Identity{role, rest->name, rest->version};
    }
    return patient_in(text);
  }
};

struct CancelledInvitation {
  std::string identity, made_for;
  CADUCEUS_KEYS(CancelledInvitation, identity, made_for);
};

Result<Reported<CancelledInvitation>> cancel_invitation_at_desk(Desk& desk, const CancelInvitationInput& input) {
  const auto newcomer = input.newcomer();
  if (!newcomer) return failure("the invitation"_t, Reject::token_unknown);
  TRY(const Identity made_for, ask_orders(desk, roles::CancelInvitation{desk.actor(), *newcomer}));
  Reported report(CancelledInvitation{to_string(*newcomer), to_string(made_for)});
  report.say(std::string(("The invitation no longer works."_t).in(desk.language())));
  return report;
}

}  // namespace

void add_orders(std::vector<Operation<Desk>>& table) {
  table.push_back(operation(Effect::reads, "orders", "List the changes that wait for approval, and erasures that can be undone"_t,
                            "hospital orders --dir h1", show_orders)
                      .open_to(LeastRole::any_staff));
  table.push_back(operation(Effect::writes, "approve", "Approve another account's order"_t,
                            "hospital approve --dir h1 --order 0001a2c94f3e7b00", approve_at_desk)
                      .open_to(LeastRole::clerk));
  table.push_back(operation(Effect::writes, "cancel-order", "Reject or withdraw an order, or undo an erasure"_t,
                            "hospital cancel-order --dir h1 --order 0001a2c94f3e7b00", cancel_order_at_desk)
                      .open_to(LeastRole::clerk));
  table.push_back(operation(Effect::writes, "cancel-invitation", "Cancel an unused invitation"_t,
                            "hospital cancel-invitation --dir h1 --identity doctor:dr-lee.h1", cancel_invitation_at_desk)
                      .open_to(LeastRole::clerk));
}

}  // namespace caduceus
