#include "client/intake/order_index.h"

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

}  // namespace

std::vector<Bytes32> order_keys(const NodeRows& rows, const SentOrders& orders) {
  std::vector<Bytes32> keys;
  const auto add = [&](const std::string& number) { keys.push_back(rows.key_of(number)); };
  for (const SentOrder& one : orders.all) std::ranges::for_each(one.numbers, add);
  for (const auto& one : orders.reported) add(one.first);
  return keys;
}

std::vector<OrderHolder> order_holders(NodeRows& rows, const std::string& number) { return holders_under<OrderHolder>(rows, number); }
std::vector<ResultHolder> result_holders(NodeRows& rows, const std::string& number) { return holders_under<ResultHolder>(rows, number); }

void index_orders(NodeRows& rows, const SentOrders& orders, const std::string& name, const Bytes32& person) {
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
