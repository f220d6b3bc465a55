// Asks the hospital's own node about orders (core/roles/messages/lifecycle.h), and shows them.
#pragma once

#include "client/hospital/session/desk.h"
#include "client/hospital/session/own_node.h"

namespace caduceus {

struct OneOrderInput {
  std::string order;

  void declare(const Command& command) {
    command.add_option("--order", order, "The order's id, as caduceus hospital orders shows it"_t).required();
  }
};

struct OrderRow {
  std::string order;
  OneOf<"readmission", "invitation", "identity", "bind_number", "unbind_number", "representative", "doctor", "pin", "erasure", "paper",
        "death", "removal">
      kind;
  OneOf<"pending", "approved", "done", "cancelled", "expired", "outdated"> state;
  std::string sentence;
  std::string patient, known_as, born, doctor;
  std::string record, title;  // of an erasure; only lists have the title
  std::string by, account;
  Time made, expires;
  std::optional<Time> due, objected;
  std::string decided_by;
  bool may_approve = false;
  CADUCEUS_KEYS(OrderRow, order, kind, state, sentence, patient, known_as, born, doctor, record, title, by, account, made, expires, due,
                objected, decided_by, may_approve);
};
[[nodiscard]] Result<roles::OrderId> order_id_in(const std::string& text);
[[nodiscard]] OrderRow order_row(Desk& desk, const roles::Order& order);
void say_order(const Desk& desk, const OrderRow& row, Report& report);

// Does Desk::ask(), but fails by name if the hospital has no node yet.
template <roles::IsRequest Request>
[[nodiscard]] Result<roles::AnswerTo<Request>> ask_orders(Desk& desk, const Request& request) {
  TRY_VOID(desk.check_node());
  return desk.ask(request);
}

// Returns the orders of a list, the oldest first, each with the title of the record that it would erase.
[[nodiscard]] Result<std::vector<std::pair<roles::Order, Text<0, 256>>>> all_orders(Desk& desk, roles::ListOrders question);

// Hands a clerk's change to the node. Returns nothing if it was made at once, and else the order, which it adds to the
// report's lines. The operator's commands send the change itself, which nodes of every release take.
[[nodiscard]] Result<Omittable<OrderRow>> place_order(Desk& desk, roles::OrderedChange change, Report& report, SecretKey code = {});

}  // namespace caduceus
