#include "test/sim/staff_story.h"

#include "test/sim/staff_hospital.h"
#include "test/sim/staff_rights_story.h"

namespace caduceus::sim::staff {
namespace {

class Story {
 public:
  Story(std::uint64_t seed, std::string_view bug) : rng_(seed), hospital_(model_, ~seed, bug) {}

  StoryReport play() && {
    constexpr int steps = 96;
    const std::vector<Event> events = draw_mix();
    for (int step = 0; step < steps && report_.why.empty(); ++step) run(events[below(events.size())]);
    if (hospital_.serves(seen_.holders.at(0))) {
      for (const Event event : {&Story::invite_again, &Story::link_without_approval, &Story::approve_and_link}) run(event);
    }
    return std::move(report_);
  }

 private:
  using Event = void (Story::*)();
  static constexpr std::uint64_t longest_pause = 96;  // hours

  // Each seed omits some kinds of event. Without approvals, every clerk is alone.
  std::vector<Event> draw_mix() {
    std::vector<Event> all{&Story::invite, &Story::spend_code, &Story::spend_code, &Story::link, &Story::wait, &Story::result};
    for (const Event event : {&Story::invite, &Story::erase, &Story::change_entry, &Story::bind, &Story::approve, &Story::cancel,
                              &Story::object, &Story::spend_code})
      all.insert(all.end(), below(4), event);
    for (const Event event : {&Story::remove_account, &Story::replace_keys, &Story::mail_outage, &Story::back_up, &Story::restore})
      all.insert(all.end(), below(2), event);
    return all;
  }

  void run(Event event) {
    ++model_.now;
    hospital_.run_timers();
    hospital_.write_journal();
    if (is_mail_up_) deliver_notices();
    check_erasures(hospital_.holdings());
    may_change_entries_ = false;
    (this->*event)();
    hospital_.write_journal();
    Holdings next = hospital_.holdings();
    check_readers(next);
    if (!may_change_entries_) check_entries(next);
    seen_ = std::move(next);
  }

  void deliver_notices() {
    const auto notices = hospital_.waiting_notices();
    for (Order& one : model_.orders) {
      if (!one.told && notices.contains({one.subject, one.made})) one.told = model_.now;
    }
    hospital_.send_mail();
  }

  void check_erasures(const Holdings& held) {
    for (const auto& [r, wallet] : held.holders) {
      if (model_.must_destroy(r)) destroyed_.insert(r);
      if (destroyed_.contains(r) || held.destroyed.contains(r))
        report_.expect(destroyed_.contains(r) && held.destroyed.contains(r), "two accounts and seven days destroy, and nothing else", r);
      if (held.hidden.contains(r) || model_.must_hide(r))
        report_.expect(held.hidden.contains(r) && model_.must_hide(r), "a record is hidden while its erasure is pending, and only then", r);
    }
  }
  void check_readers(const Holdings& next) {
    for (const auto& [r, wallet] : next.holders) {
      const Id first = first_holders_.emplace(r, wallet).first->second;
      if (wallet != first) report_.expect(model_.succeeds(wallet, first), "a record moves only by its keys or with a second account", r);
    }
    for (const auto& [wallet, entry] : next.entries) {
      for (Id patient = 0; patient < patient_count; ++patient) {
        if (entry.first != patient && model_.succeeds(wallet, patient)) renamed_.insert(patient);
      }
    }
    for (const auto& [number, wallet] : next.receivers) {
      // A number that was never bound, with a name that no member has, cannot be told from a new patient's.
      if (number < patient_count || !renamed_.contains(patient_of(number)))
        report_.expect(model_.may_receive(wallet, number), "a member's results go to nobody else without a second account", number);
    }
  }
  void check_entries(const Holdings& next) {
    report_.expect(next.entries == seen_.entries && next.has_pin == seen_.has_pin, "one account changes no name, representative or PIN", 0);
    report_.expect(std::ranges::includes(next.receivers, seen_.receivers), "one account stops nobody's results", 0);
  }

  Id below(Id limit) { return rng_.below(limit); }
  bool one_in(Id times) { return below(times) == 0; }
  void log(const std::string& text) { report_.log(model_.now, text); }
  // Mostly draws a clerk's present account, and sometimes the officer's or a removed one.
  Id any_account() {
    const Id present = accounts_.at(one_in(16) ? officer : below(officer));
    return one_in(8) ? login_of(present) : present;
  }
  Id any_wallet() { return one_in(2) ? seen_.holders.at(below(patient_count)) : below(wallets_); }
  std::optional<Id> recent_order(const auto& fits) {
    std::optional<Id> found;
    for (Id o = 0; o < model_.orders.size(); ++o) {
      if (fits(model_.orders[o]) && (!found || one_in(2))) found = o;
    }
    return found;
  }

  bool place(const Order& order) {
    constexpr std::array kinds{"invite", "erase", "rename", "bind", "unbind", "represent", "doctor", "pin"};
    const Id o = model_.orders.size();
    model_.orders.push_back(order);
    const Hospital::Placed placed = hospital_.place_newest_order();
    if (placed == Hospital::Placed::refused) {
      model_.orders.pop_back();
      return false;
    }
    const bool waits = placed == Hospital::Placed::pending;
    log(kinds.at(static_cast<Id>(order.kind)) + field("order", o) + field("by", order.by) + field("wallet", order.subject) +
        field("newcomer", order.newcomer) + field("record", order.record) + field("number", order.number) + field("name", order.name) +
        (order.appoints ? " appoints" : "") + (waits ? " waits" : ""));
    report_.expect(model_.is_valid(order) && login_of(order.by) != officer, "only a clerk's account places an order", o);
    if (order.kind >= Kind::doctor) {
      report_.expect(waits, "a doctor or a PIN takes a second account", o);
    } else if (waits && order.kind != Kind::bind && hospital_.serves(order.subject)) {  // A number's notice may go to a namesake.
      report_.expect(hospital_.waiting_notices().contains({order.subject, model_.now}), "the patient is told when an order is made", o);
    }
    return true;
  }
  void invite() {
    if (wallets_ + 1 == wallet_count) return;  // The last one is for the end.
    Order order{Kind::invite, any_account(), model_.now, one_in(3) ? wallets_ : any_wallet(), wallets_};
    if (order.subject == wallets_) order.name = below(stranger + 1);
    if (one_in(3)) order.number = below(number_count);
    order.appoints = one_in(8);
    if (place(order)) ++wallets_;
  }
  void erase() {
    const Id r = below(seen_.holders.rbegin()->first + 1);
    if (seen_.holders.contains(r) && place({Kind::erase, any_account(), model_.now, seen_.holders.at(r), {}, r}))
      report_.expect(hospital_.holdings().hidden.contains(r), "an erasure hides at once", r);
  }
  void bind() { place({one_in(3) ? Kind::unbind : Kind::bind, any_account(), model_.now, below(wallets_), {}, {}, below(number_count)}); }
  void change_entry() {
    constexpr std::array kinds{Kind::rename, Kind::rename, Kind::represent, Kind::represent, Kind::doctor, Kind::pin};
    Order order{kinds.at(below(kinds.size())), any_account(), model_.now, any_wallet()};
    if (order.kind == Kind::rename) order.name = below(stranger + 1);
    order.appoints = order.kind == Kind::represent && one_in(2);
    place(order);
  }

  void approve_as(Id o, Id account, bool has_seen_objection) {
    if (!hospital_.approve(o, account, has_seen_objection)) return;
    log("approve" + field("order", o) + field("by", account));
    report_.expect(model_.may_approve(model_.orders[o], account, has_seen_objection), "only a colleague approves, and knowingly", o);
    model_.orders[o].approver = account;
    may_change_entries_ = true;
  }
  void approve() {
    const Id account = any_account();
    if (const auto o = recent_order([](const Order& one) { return !one.approver; })) approve_as(*o, account, one_in(2));
  }
  void cancel() {
    const auto o = recent_order([](const Order& one) { return !one.is_cancelled; });
    if (!o || !hospital_.cancel(*o, any_account())) return;
    log("cancel" + field("order", o));
    model_.orders[*o].is_cancelled = true;
  }
  void remove_account() {
    Id& account = accounts_.at(below(login_count));
    log("remove" + field("account", account));
    model_.removed.insert(std::exchange(account, account + login_count));
  }
  void object() {
    const auto o = recent_order([&](const Order& one) { return one.told && !one.is_objected && hospital_.serves(one.subject); });
    if (!o || !hospital_.object(*o)) return;
    log("object" + field("order", o));
    model_.orders[*o].object();
  }

  // The clerk sees each code, and may put it into any wallet.
  void spend_as(Id o, Id wallet) {
    if (!hospital_.spend_code(o, wallet)) return;
    log("spend" + field("order", o) + field("wallet", wallet));
    Order& order = model_.orders[o];
    report_.expect(model_.is_valid(order), "a code ends with its order and its accounts", o);
    order.users.insert(wallet);
    for (const Id entry : {order.subject, *order.newcomer}) {
      if (!seen_.entries.contains(entry)) model_.successions.emplace(entry, wallet);  // It is only an invitation.
    }
    may_change_entries_ = true;
  }
  void spend_code() {
    const auto o = recent_order([](const Order& one) { return one.newcomer.has_value(); });
    if (!o) return;
    const Id wallet = one_in(4) ? below(wallets_) : *model_.orders[*o].newcomer;
    spend_as(*o, wallet);
    if (!one_in(3)) link_as(wallet);
  }
  void link_as(Id wallet) {
    const auto own = recent_order([&](const Order& one) { return one.newcomer == wallet; });
    if (own && hospital_.needs_code(wallet)) spend_as(*own, wallet);
    if (!hospital_.link(wallet)) return;
    log("link" + field("wallet", wallet));
    for (const Order& one : model_.orders) {
      if (one.users.contains(wallet) && model_.may_readmit(one)) model_.successions.emplace(one.subject, wallet);
    }
    may_change_entries_ = true;
  }
  void link() { link_as(below(wallets_)); }
  void replace_keys() {
    const Id before = below(wallets_), wallet = below(wallets_);
    if (!hospital_.replace_keys(before, wallet)) return;
    log("replace keys" + field("before", before) + field("wallet", wallet));
    model_.successions.emplace(before, wallet);
    link_as(wallet);
  }

  void result() {
    const auto receiver = seen_.receivers.find(below(number_count));
    if (receiver == seen_.receivers.end() || !hospital_.serves(receiver->second)) return;
    log("result" + field("wallet", receiver->second));
    hospital_.store_record(receiver->second);
  }
  // The node runs no timer meanwhile, as in an outage.
  void wait() { model_.now += below(longest_pause); }
  void mail_outage() {
    is_mail_up_ = !is_mail_up_;
    log(is_mail_up_ ? "start the mailbox host" : "stop the mailbox host");
  }
  void back_up() {
    log("back up");
    hospital_.back_up();
  }
  void restore() {
    log("restore");
    // The backup may lack the undoing of an erasure.
    for (Order& one : model_.orders) one.is_cancelled = one.is_cancelled || one.kind == Kind::erase;
    hospital_.restore();
    may_change_entries_ = true;
  }

  // A hospital that refused everything would keep most other promises.
  void invite_again() {
    report_.expect(place({Kind::invite, accounts_[0], model_.now, seen_.holders.at(0), wallets_}), "a clerk can order a re-admission", 0);
  }
  void link_without_approval() {
    model_.now += longest_pause;
    link_as(wallets_);
  }
  void approve_and_link() {
    approve_as(model_.orders.size() - 1, accounts_[1], true);
    link_as(wallets_);
    report_.expect(hospital_.holdings().holders.at(0) == wallets_, "two clerks re-admit a patient at once", 0);
  }

  SeededRng rng_;
  Model model_;
  Hospital hospital_;
  StoryReport report_;
  Holdings seen_ = hospital_.holdings();  // after the last event
  std::map<Id, Id> first_holders_ = seen_.holders;
  std::set<Id> destroyed_;
  std::set<Id> renamed_;  // patients
  std::array<Id, login_count> accounts_{0, 1, officer};
  Id wallets_ = patient_count;  // that are linked or invited
  bool is_mail_up_ = true;
  bool may_change_entries_ = false;  // the event is an approval, a wallet's own step or a restore
};

}  // namespace

StoryReport play_story(std::uint64_t seed, std::string_view bug) {
  StoryReport report = Story(seed, bug).play();
  if (report.why.empty()) rights::play_story(seed, bug, report);
  return report;
}

}  // namespace caduceus::sim::staff
