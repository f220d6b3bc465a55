#include "client/intake/order_index.h"

#include <cctype>

namespace caduceus::intake {
namespace {

template <class Holder>
std::vector<Holder> holders_under(NodeRows& rows, const std::string& number) {
  return rows.get<List<Holder, Holder::most>>(rows.key_of(number)).items;
}

template <class Holder>
void keep_holders(NodeRows& rows, const std::string& number, const std::vector<Holder>& all) {
  const auto latest = std::span(all).last(std::min(all.size(), Holder::most));
  rows.put(rows.key_of(number), List<Holder, Holder::most>{{latest.begin(), latest.end()}});
}

Bytes32 stated_key(const NodeRows& rows, const Bytes32& subject, const std::string& number) {
  return rows.key_of("stated " + to_hex(subject) + number);
}

bool mentions_number(std::string_view text, const std::string& number) {
  const auto is_boundary = [&](std::size_t at) { return at >= text.size() || std::isalnum(static_cast<unsigned char>(text[at])) == 0; };
  for (std::size_t at = text.find(number); at != std::string_view::npos; at = text.find(number, at + 1)) {
    if (is_boundary(at - 1) && is_boundary(at + number.size())) return true;
  }
  return false;
}

// The index lacks what other sources and earlier releases have stored, so only the member's records can rule a number out.
// Says true if they are too many or too large to read.
Result<bool> may_be_in_records(const OwnNode& node, const Identity& member, const std::set<std::string>& numbers) {
  constexpr std::size_t most_requests = 256, most_bytes = 16U << 20U;
  std::size_t requests = 0, bytes = 0;
  for (roles::ListSystemRecords question{member}; ++requests <= most_requests;) {
    TRY(const auto page, node.ask_for_sender(question));
    for (const auto& [id, size] : page.first.items) {
      bytes += size;
      if (++requests > most_requests || bytes > most_bytes) return true;
      TRY(const roles::RawBytes read, node.ask_for_sender(roles::ReadSystemRecord{id, 0}));
      const auto is_mentioned = [&](const std::string& number) { return mentions_number(as_text(read.value), number); };
      if (read.value.size() < size || std::ranges::any_of(numbers, is_mentioned)) return true;
    }
    question.cursor = page.second;
    if (question.cursor.value.empty()) return false;
  }
  return true;
}

}  // namespace

std::optional<MissedWithdrawal> missed_withdrawal(NodeRows& rows, const SentOrders& orders, const Bytes32& subject,
                                                  const Identity& member) {
  const auto is_stated = [&](const std::string& number) { return rows.get<bool>(stated_key(rows, subject, number)); };
  std::set<std::string> unknown;
  bool misses_all = orders.only_withdraws;
  for (const std::set<std::string>& numbers : orders.withdrawn) {
    if (std::ranges::any_of(numbers, is_stated)) {
      misses_all = false;
    } else {
      unknown.insert(numbers.begin(), numbers.end());
    }
  }
  if (unknown.empty()) return std::nullopt;
  return MissedWithdrawal{*unknown.begin(), misses_all && !may_be_in_records(rows.node(), member, unknown).value_or(true)};
}

std::vector<Bytes32> order_keys(const NodeRows& rows, const SentOrders& orders, const Bytes32& subject) {
  std::vector<Bytes32> keys;
  const auto add_stated = [&](const std::string& number) { keys.push_back(stated_key(rows, subject, number)); };
  std::ranges::for_each(orders.stated, add_stated);
  for (const auto& numbers : orders.withdrawn) std::ranges::for_each(numbers, add_stated);
  const auto add = [&](const std::string& number) { keys.push_back(rows.key_of(number)); };
  for (const SentOrder& one : orders.all) std::ranges::for_each(one.numbers, add);
  for (const auto& one : orders.reported) add(one.first);
  return keys;
}

std::vector<OrderHolder> order_holders(NodeRows& rows, const std::string& number) { return holders_under<OrderHolder>(rows, number); }
std::vector<ResultHolder> result_holders(NodeRows& rows, const std::string& number) { return holders_under<ResultHolder>(rows, number); }

void index_orders(NodeRows& rows, const SentOrders& orders, const std::string& name, const Bytes32& subject, const Bytes32& person) {
  for (const std::string& number : orders.stated) rows.put(stated_key(rows, subject, number), true);
  std::map<std::string, std::vector<OrderHolder>> changed;
  for (std::size_t i = 0; i < orders.all.size(); ++i) {
    const auto [row, is_new] = changed.try_emplace(orders.all[i].numbers.front());
    if (is_new) {
      row->second = order_holders(rows, row->first);
      std::erase_if(row->second, [&](const OrderHolder& one) { return one.name.value == name; });
    }
    row->second.push_back({{name}, orders.all[i].marks, person, orders.sent, i, orders.all.size() + (orders.has_more ? 1U : 0U)});
  }
  for (const auto& [number, holders] : changed) keep_holders(rows, number, holders);
  std::uint64_t last = 0;
  for (const auto& order : orders.reported) {
    for (const ResultHolder& one : result_holders(rows, order.first)) last = std::max(last, one.arrival);
  }
  for (const auto& [number, collected] : orders.reported) {
    std::vector<ResultHolder> holders = result_holders(rows, number);
    holders.push_back({{name}, collected, last + 1});
    keep_holders(rows, number, holders);
  }
}

}  // namespace caduceus::intake
