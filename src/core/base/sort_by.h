// Sorts the short lists of a wallet. std::sort is compiled anew for each type, and phones would load every copy.
#pragma once

#include <functional>
#include <set>
#include <vector>

namespace caduceus {

// Puts the items in the order of their keys. Equal ones stay in their order.
template <class T, class Key = std::identity, class Less = std::less<>>
void sort_by(std::vector<T>& items, Key key = {}, Less less = {}) {
  std::multiset<std::size_t, std::function<bool(std::size_t, std::size_t)>> order(
      [&](std::size_t a, std::size_t b) { return less(std::invoke(key, items[a]), std::invoke(key, items[b])); });
  for (std::size_t i = 0; i < items.size(); ++i) order.insert(i);
  std::vector<T> sorted;
  for (const std::size_t i : order) sorted.push_back(std::move(items[i]));
  items.swap(sorted);
}

}  // namespace caduceus
