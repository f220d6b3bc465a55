#include "client/intake/moves.h"

#include <map>
#include <set>

namespace caduceus::intake {
namespace {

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
using OrderHolders = List<OrderHolder, OrderHolder::most>;

bool is_same_order(const OrderMarks& a, const OrderMarks& b) {
  return (a.occasion != Bytes32{} && a.occasion == b.occasion) || (a.content != Bytes32{} && a.content == b.content);
}

bool is_other_order(const OrderMarks& a, const OrderMarks& b) {
  return a.day != Bytes32{} && b.day != Bytes32{} && a.day != b.day && a.values != b.values;
}

class Mover {
 public:
  Mover(NodeRows& rows, Filing& filing, const IntakeDocument& document, const Subject& subject)
      : rows_(rows),
        filing_(filing),
        document_(document),
        subject_(subject),
        person_(rows.key_of(document.patient.name() + document.patient.birth_date)) {}

  // An id under an OID or a UUID is unique, until it has come for two patients.
  void follow_ids(const Version& version) {
    const auto reuse_key = [&](const std::string& name) { return rows_.key_of("reused " + name); };
    if (document_.key.starts_with("urn:") && is_anothers(version.name)) {
      rows_.put(reuse_key(version.name), true);
      note(Finding::reused);
    }
    if (!document_.replaces.starts_with("urn:") || !is_anothers(version.replaces)) return;
    if (rows_.get<bool>(reuse_key(version.replaces)) || !is_current(version.replaces)) return note(Finding::reused);
    withdraw(version.replaces, Known::State::superseded);
  }

  void follow_orders() {
    for (const SentOrder& order : document_.orders.all) {
      for (const std::string& number : order.numbers) compare(order.marks, rows_.get<OrderHolders>(rows_.key_of(number)).items);
    }
    for (const auto& [message, parts] : moved_parts_)
      parts.size() == message.second ? withdraw(message.first, Known::State::deleted) : note(Finding::stays);
  }

  void remember_orders(const std::string& name) {
    const SentOrders& orders = document_.orders;
    std::map<Bytes32, OrderHolders> changed;
    for (std::size_t i = 0; i < orders.all.size(); ++i) {
      const auto [row, is_new] = changed.try_emplace(rows_.key_of(orders.all[i].numbers.front()));
      auto& holders = row->second.items;
      if (is_new) {
        holders = rows_.get<OrderHolders>(row->first).items;
        std::erase_if(holders, [&](const OrderHolder& one) { return one.name.value == name; });
      }
      if (holders.size() == OrderHolder::most) holders.erase(holders.begin());
      holders.push_back({{name}, orders.all[i].marks, person_, orders.sent, i, orders.all.size() + (orders.has_more ? 1U : 0U)});
    }
    for (const auto& [key, holders] : changed) rows_.put(key, holders);
  }

  [[nodiscard]] IntakeOutcome reported(IntakeOutcome outcome) const {
    const Failure own = outcome.why.empty() ? Failure("it is in this patient's chart") : Failure("{0}", {outcome.why});
    const auto say = [&](const char* code, const Failure& why) {
      outcome.code = code;
      outcome.why = explained(outcome.status, code, why, filing_.source().language).why;
    };
    switch (finding_) {
      case Finding::none: break;
      case Finding::moved: say("moved", Failure("{0}; the earlier version was withdrawn from the chart that had it", {own})); break;
      case Finding::reused:
        say("number_reused",
            Failure("{0}; another patient's chart has a result or document with this number, and keeps it: check whose it is", {own}));
        break;
      case Finding::stays:
        say("move_not_followed",
            Failure(
                "{0}; it also stays in another patient's chart, from which it cannot be withdrawn safely: cancel it for the wrong patient",
                {own}));
        break;
    }
    return outcome;
  }

 private:
  enum class Finding : std::uint8_t { none, moved, reused, stays };  // The sender hears of the last that applies.

  void note(Finding finding) { finding_ = std::max(finding_, finding); }
  bool is_current(const std::string& name) { return filing_.known(name).state == Known::State::current; }
  bool is_anothers(const std::string& name) {
    return (is_current(name) || filing_.known(name).state == Known::State::superseded) && !filing_.is_about(name, &subject_) &&
           !filing_.is_likely_about(name, subject_);
  }
  void withdraw(const std::string& name, Known::State state) {
    note(filing_.remove(name, state).status == Status::try_again ? Finding::stays : Finding::moved);
  }

  void compare(const OrderMarks& marks, std::vector<OrderHolder> holders) {
    std::erase_if(holders, [&](const OrderHolder& one) { return is_other_order(marks, one.marks); });
    std::vector<std::string> names;
    std::ranges::transform(holders, std::back_inserter(names), [](const OrderHolder& one) { return one.name.value; });
    filing_.prefetch(names);
    for (const OrderHolder& one : holders) {
      if (!is_current(one.name.value) || !is_anothers(one.name.value)) continue;
      // A member may have a second number, whose merge has not come yet.
      const bool may_be_same_person = !subject_.member && one.person == person_;
      if (!is_same_order(marks, one.marks) || may_be_same_person) {
        note(Finding::reused);
      } else if (document_.orders.sent < one.sent || !document_.orders.is_alone || filing_.source().is_back_catalogue) {
        note(Finding::stays);
      } else {
        moved_parts_[{one.name.value, one.parts}].insert(one.part);
      }
    }
  }

  NodeRows& rows_;
  Filing& filing_;
  const IntakeDocument& document_;
  const Subject& subject_;
  Bytes32 person_;
  Finding finding_ = Finding::none;
  std::map<std::pair<std::string, std::uint64_t>, std::set<std::uint64_t>> moved_parts_;  // by a message's name and number of parts
};

}  // namespace

IntakeOutcome follow_moves(NodeRows& rows, Filing& filing, const IntakeDocument& document, const Version& version, IntakeOutcome outcome) {
  Mover mover(rows, filing, document, *version.subject);
  mover.follow_ids(version);
  mover.follow_orders();
  if (outcome.status == Status::written) mover.remember_orders(outcome.location);
  return mover.reported(std::move(outcome));
}

}  // namespace caduceus::intake
