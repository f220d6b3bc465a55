// Says when a hospital's staff may redirect or destroy a record. It is the oracle of staff_story.h, and uses nothing of the product.
// Wallets, people, accounts, records and medical record numbers are numbers. Time counts hours.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

namespace caduceus::sim::staff {

using Id = std::size_t;
constexpr Id hospital_count = 3;  // The clerks work at the first one.
// Patient p begins with wallet p and the number p. The hospital's systems also know them by a number that is not bound yet.
constexpr Id patient_count = 2, number_count = 2 * patient_count, wallet_count = 14;
constexpr Id stranger = patient_count;  // a name that no patient has
[[nodiscard]] constexpr Id patient_of(Id number) { return number % patient_count; }
// Two clerks and a privacy officer. An account that is removed is made again under its login.
constexpr Id officer = 2, login_count = 3;
[[nodiscard]] constexpr Id login_of(Id account) { return account % login_count; }
constexpr std::uint64_t undo_hours = 168;

enum class Kind : std::uint8_t { invite, erase, rename, bind, unbind, represent, doctor, pin };

struct Order {
  Kind kind{};
  Id by = 0;
  std::uint64_t made = 0;
  Id subject = 0;  // a wallet
  std::optional<Id> newcomer{}, record{}, number{}, name{};
  bool appoints = false;  // a representative
  std::optional<std::uint64_t> told{};  // when its notice reached the subject's mailbox
  bool is_objected = false;
  bool is_cancelled = false;
  std::optional<Id> approver{};
  std::set<Id> users{};  // the wallets that have spent its code; a restore can make them several

  // An objection does not stop an approved re-admission, since a thief may have the phone.
  void object() {
    is_objected = true;
    if (kind == Kind::erase) approver.reset();
  }
};

struct Model {
  std::uint64_t now = 0;
  std::vector<Order> orders{};
  std::set<Id> removed{};  // accounts
  std::set<std::pair<Id, Id>> successions{};  // the second wallet has rightfully taken the place of the first

  [[nodiscard]] bool is_valid(const Order& order) const {
    return !order.is_cancelled && !removed.contains(order.by) && !removed.contains(order.approver.value_or(order.by));
  }
  [[nodiscard]] bool may_approve(const Order& order, Id account, bool has_seen_objection) const {
    const bool is_colleague = login_of(account) != login_of(order.by) && login_of(account) != officer && !removed.contains(account);
    return is_valid(order) && is_colleague && (has_seen_objection || !order.is_objected);
  }
  [[nodiscard]] bool may_readmit(const Order& order) const { return is_valid(order) && order.approver; }
  [[nodiscard]] bool must_hide(Id record) const {
    return std::ranges::any_of(orders,
                               [&](const Order& one) { return one.record == record && is_valid(one) && now < one.made + undo_hours; });
  }
  [[nodiscard]] bool must_destroy(Id record) const {
    return std::ranges::any_of(
        orders, [&](const Order& one) { return one.record == record && is_valid(one) && one.approver && one.made + undo_hours <= now; });
  }

  [[nodiscard]] bool succeeds(Id wallet, Id earlier) const {
    std::set<Id> line{earlier};
    for (Id round = 0; round < successions.size(); ++round) {
      for (const auto& [before, after] : successions) {
        if (line.contains(before)) line.insert(after);
      }
    }
    return line.contains(wallet);
  }
  // Results go to their patient, or to an entry that two accounts have given the number or the patient's name.
  [[nodiscard]] bool may_receive(Id wallet, Id number) const {
    const auto allows = [&](const Order& one) {
      const bool gives = one.kind == Kind::rename ? one.name == patient_of(number) : one.kind != Kind::unbind && one.number == number;
      return one.approver && gives && (succeeds(wallet, one.subject) || succeeds(wallet, one.newcomer.value_or(one.subject)));
    };
    return succeeds(wallet, patient_of(number)) || std::ranges::any_of(orders, allows);
  }
};

}  // namespace caduceus::sim::staff
