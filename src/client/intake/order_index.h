// Lists the stored HL7 v2 messages that have an order's number.
#pragma once

#include "client/intake/node_rows.h"
#include "client/intake/sent_orders.h"

namespace caduceus::intake {

// A stored message that has an order. The row of the order's number lists the latest of these.
struct OrderHolder {
  static constexpr std::size_t most = 128;

  Text<1, 512> name{};
  OrderMarks marks{};
  Bytes32 person{};
  std::uint64_t sent = 0;
  std::uint64_t part = 0, parts = 0;  // All parts of the message must move for it to be withdrawn.

  static auto fields(auto& self, auto visit) { return visit(self.name, self.marks, self.person, self.sent, self.part, self.parts); }
};

// A stored message about an order. Unlike an OrderHolder, it may be a cancellation.
struct ResultHolder {
  static constexpr std::size_t most = 128;

  Text<1, 512> name{};
  Bytes32 collected{};
  std::uint64_t arrival = 0;

  static auto fields(auto& self, auto visit) { return visit(self.name, self.collected, self.arrival); }
};

struct MissedWithdrawal {
  std::string number;
  bool is_certain = false;  // The message does nothing else, and none of the member's records has its numbers.
};

// Returns the keys of the rows that the functions below read. `subject` is a Subject's digest.
[[nodiscard]] std::vector<Bytes32> order_keys(const NodeRows& rows, const SentOrders& orders, const Bytes32& subject);
[[nodiscard]] std::vector<OrderHolder> order_holders(NodeRows& rows, const std::string& number);
[[nodiscard]] std::vector<ResultHolder> result_holders(NodeRows& rows, const std::string& number);
// Adds a message that was just written.
void index_orders(NodeRows& rows, const SentOrders& orders, const std::string& name, const Bytes32& subject, const Bytes32& person);
// Returns an order that a member's message withdraws, although this source has not stated it.
// REQUIRES: index_orders() has added the message.
[[nodiscard]] std::optional<MissedWithdrawal> missed_withdrawal(NodeRows& rows, const SentOrders& orders, const Bytes32& subject,
                                                                const Identity& member);

}  // namespace caduceus::intake
