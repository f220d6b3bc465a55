#include "test/sim/staff_rights_story.h"

#include "test/sim/staff_network.h"

namespace caduceus::sim::staff::rights {
namespace {

class Story {
 public:
  Story(std::uint64_t seed, std::string_view bug, StoryReport& report) : rng_(seed), network_(model_, ~seed, bug), report_(report) {}

  void play() && {
    constexpr int steps = 96;
    run(&Story::begin);
    const std::vector<Event> events = draw_mix();
    for (int step = 0; step < steps && report_.why.empty(); ++step) run(events[below(events.size())]);
    while (model_.next_deadline() != never && report_.why.empty()) run(&Story::wait);
  }

 private:
  using Event = void (Story::*)();
  static constexpr Hour longest_term = 336;
  static constexpr Id most_wallets = 8;

  // Each seed omits some kinds of event, so that apps stay closed, or notices never arrive.
  std::vector<Event> draw_mix() {
    std::vector<Event> all{&Story::link, &Story::represent, &Story::represent, &Story::wait};
    for (const Event event : {&Story::represent, &Story::readmit, &Story::open_app, &Story::exchange, &Story::sync_agents})
      all.insert(all.end(), below(6), event);
    for (const Event event : {&Story::link, &Story::change_staff, &Story::consent}) all.insert(all.end(), below(4), event);
    all.insert(all.end(), below(2), &Story::replace_keys);
    return all;
  }

  void run(Event event) {
    ++model_.now;
    (this->*event)();
    network_.publish();
    for (Id h = 0; h < hospital_count; ++h) {
      for (Id w = 0; w < model_.wallets.size(); ++w) check_wallet(h, w);
      for (Id d = 0; d < hospital_count; ++d) check_doctor(h, d);
    }
  }

  void check_wallet(Id h, Id w) {
    const Entry entry = network_.entry(h, w);
    const auto expect = [&](bool holds, const std::string& promise) {
      if (!holds) log("look" + field("hospital", h) + field("wallet", w) + field("representative", entry.representative));
      report_.expect(holds, promise, w);
    };
    Knowledge& known = model_.wallets[w].at.at(h);
    expect(entry.is_served == (!entry.is_replaced && !entry.has_ended), "keys work until they are replaced or their representation ends");
    if (entry.is_replaced) expect(known.may_be_replaced, "only the admitting hospital retires keys at another");
    if (!known.may_work) expect(entry.is_replaced, "replaced keys work again only after a re-admission");
    known.may_be_replaced = entry.is_replaced;
    known.may_work = !entry.is_replaced;

    if (model_.wallets[w].person == child && entry.representative.value_or(never) < model_.majority)
      expect(model_.now < model_.majority, "a child's representation ends at majority");
    if (known.is_ended_here) expect(entry.has_ended, "only a front desk takes back its own end of a representation");
    std::vector<Decision> reasons = model_.explanations(h, model_.wallets[w], entry);
    expect(!reasons.empty(), "a representation ends when it should, and returns only by a later decision");
    std::erase_if(reasons, [&](const Decision& one) { return !model_.counts_at(h, one); });
    expect(!reasons.empty(), "only an admitting hospital changes a representation at another");
    if (!reasons.empty()) known.decided = std::max(known.decided, std::ranges::min(reasons, {}, &Decision::overrules).overrules);
  }

  void check_doctor(Id h, Id d) {
    const Service service = network_.service(h, d);
    const Doctor& doctor = model_.doctors.at(d);
    const bool has_newest_copy = doctor.copies.at(h) == doctor.copies.at(d);
    if (model_.may_practise(d)) {
      report_.expect(service.reads && (service.works || !has_newest_copy), "a licensed doctor is served, and can always read", d);
    } else {
      report_.expect(!service.works && !service.reads, "a dismissed or lapsed doctor returns only by a reinstatement or a renewal", d);
      report_.expect(service.may_renew, "a dismissed or lapsed doctor can ask for a renewal", d);
    }
    if (has_newest_copy && doctor.is_dismissed) report_.expect(service.is_called_dismissed, "a dismissal outlasts the licence", d);
  }

  Id below(Id limit) { return rng_.below(limit); }
  bool one_in(Id times) { return below(times) == 0; }
  void log(const std::string& text) { report_.log(model_.now, text); }
  Hour any_term() { return model_.now + 1 + below(longest_term); }
  std::optional<Hour> any_appointment() { return one_in(3) ? any_term() : never; }
  // Prefers the newer ones.
  std::optional<Id> wallet_among(Id person, const auto& fits) {
    std::optional<Id> found;
    for (Id w = 0; w < model_.wallets.size(); ++w) {
      if (model_.wallets[w].person == person && fits(w) && (!found || !one_in(4))) found = w;
    }
    return found;
  }
  Id any_wallet() {
    return wallet_among(below(2), [](Id /*any*/) { return true; }).value();
  }
  std::optional<Id> patient_at(Id h) {
    return wallet_among(below(2), [&](Id w) { return model_.wallets[w].at.at(h).is_linked && !model_.wallets[w].at.at(h).is_moved; });
  }
  Id add_wallet(Id person, Id admitter) {
    model_.wallets.push_back({person, admitter, model_.wallets.size()});
    return model_.wallets.size() - 1;
  }

  void begin() {
    model_.majority = 24 * (1 + below(longest_term / 24));
    log("three hospitals" + field("majority", model_.majority));
    for (Id d = 0; d < hospital_count; ++d) renew(d);
    network_.publish();
    for (Id h = 0; h < hospital_count; ++h) {
      for (Id sender = 0; sender < hospital_count; ++sender) exchange_with(h, sender);
    }
    for (const Id person : {adult, child}) {
      const Id h = below(hospital_count), w = add_wallet(person, h);
      report_.expect(admit(h, w, w, person == child || one_in(2) ? any_appointment() : std::nullopt), "a new patient is admitted", w);
      link_at(below(hospital_count), w);
    }
    for (Id attempts = 0; attempts < 2 * hospital_count; ++attempts) consent();
  }

  void visit(Id h, Id w) {
    if (!model_.wallets[w].at.at(h).is_linked || !network_.visit(h, w)) return;
    log("visit" + field("hospital", h) + field("wallet", w));
    model_.visit(h, w);
  }
  void link_at(Id h, Id w) {
    if (model_.wallets[w].at.at(h).is_linked || !network_.link(h, w)) return;
    log("link" + field("hospital", h) + field("wallet", w));
    model_.wallets[w].at.at(h).is_linked = true;
    visit(h, w);
  }
  void link() {
    const Id h = below(hospital_count);
    link_at(h, any_wallet());
  }
  // The app reaches some of its hospitals, in any order.
  void open_app() {
    const Id w = any_wallet();
    for (Id visits = below(2 * hospital_count); visits > 0; --visits) visit(below(hospital_count), w);
  }

  bool admit(Id h, Id before, Id w, std::optional<Hour> until) {
    const bool has_ended = network_.entry(h, before).has_ended;
    if (!network_.admit(h, before, w, until)) return false;
    log("admit" + field("hospital", h) + field("before", before) + field("wallet", w) + (until ? " appoints" : ""));
    model_.wallets[w].at.at(h).is_linked = true;
    if (before != w) model_.move({h, before, w}, has_ended);
    if (until) model_.decide(h, w, model_.now, *until);
    visit(h, w);
    return true;
  }
  // The patient brings keys from another hospital, earlier keys, or a new phone.
  void readmit() {
    const Id h = below(hospital_count);
    const auto before = patient_at(h);
    if (!before) return;
    const Id person = model_.wallets[*before].person;
    const auto until = one_in(6) ? any_appointment() : std::nullopt;
    const auto other = wallet_among(person, [&](Id w) { return w != before; });
    if (other && !one_in(3)) {
      admit(h, *before, *other, until);
    } else if (model_.wallets.size() < most_wallets) {
      report_.expect(admit(h, *before, add_wallet(person, h), until), "a front desk can always give a patient new keys", *before);
    }
  }
  // The order reaches some hospitals now, and the others when it is repeated. The admitting hospital enrols the new keys.
  void replace_keys() {
    const auto before = patient_at(below(hospital_count));
    if (!before || (!model_.wallets[*before].successor && model_.wallets.size() == most_wallets)) return;
    const Wallet old = model_.wallets[*before];
    const Id w = old.successor ? *old.successor : add_wallet(old.person, old.admitter);
    model_.wallets[w].first = old.first;
    for (Id h = 0; h < hospital_count; ++h) {
      if (old.at.at(h).is_moved || one_in(4) || !network_.replace_keys(h, *before, w)) continue;
      log("replace keys" + field("hospital", h) + field("before", before) + field("wallet", w));
      model_.wallets[*before].successor = w;
      model_.move({h, *before, w, true}, false);
      visit(h, w);
    }
    if (!model_.wallets[*before].successor) model_.wallets.pop_back();
  }

  void represent() {
    const Id h = below(hospital_count);
    const auto w = patient_at(h);
    const auto until = one_in(3) ? any_appointment() : std::nullopt;
    const bool is_mistake = !until && one_in(2);
    if (!w || !network_.represent(h, *w, until, is_mistake)) return;
    const std::string what = is_mistake ? "withdraw" : "end";
    log((until ? "appoint" : what) + field("hospital", h) + field("wallet", w) + (until == never ? "" : field("until", until)));
    model_.decide(h, *w, until ? std::optional(model_.now) : std::nullopt, until.value_or(is_mistake ? never : model_.now));
  }

  void note_standing(const std::string& what, Id d, bool is_dismissed) {
    Doctor& doctor = model_.doctors.at(d);
    log(what + field("doctor", d) + field("until", doctor.licensed_until));
    doctor.is_dismissed = is_dismissed;
    doctor.copies.at(d) = model_.now;
  }
  void renew(Id d) {
    const Hour until = any_term();
    if (!network_.renew(d, until)) return;
    model_.doctors.at(d).licensed_until = until;
    note_standing("renew", d, false);
  }
  void change_staff() {
    const Id d = below(hospital_count), choice = below(4);
    if (choice == 0 && network_.dismiss(d)) note_standing("dismiss", d, true);
    if (choice == 1 && network_.reinstate(d)) note_standing("reinstate", d, false);
    if (choice > 1) renew(d);
  }

  void exchange_with(Id h, Id sender) {
    if (h == sender) return;
    network_.exchange(h, sender);
    for (Doctor& one : model_.doctors) one.copies.at(h) = std::max(one.copies.at(h), one.copies.at(sender));
    for (Id& m = heard_.at(h).at(sender); m < model_.moves.size(); ++m) {
      if (model_.moves[m].hospital == sender) model_.hear(h, model_.moves[m]);
    }
  }
  void exchange() {
    const Id h = below(hospital_count), sender = (h + 1 + below(hospital_count - 1)) % hospital_count;
    log("exchange" + field("hospital", h) + field("sender", sender));
    exchange_with(h, sender);
  }

  void sync_as(Id d, std::optional<Id> silent_hospital) {
    log("sync" + field("doctor", d) + field("silent", silent_hospital));
    network_.sync_agent(d, silent_hospital);
    for (Id c = 0; c < model_.consents.size(); ++c) {
      const Consent& one = model_.consents[c];
      if (one.doctor != d || one.hospital == silent_hospital || !model_.may_practise(d)) continue;
      const bool is_in_force = model_.now < one.until && !one.is_moved && network_.entry(one.hospital, one.wallet).is_served;
      report_.expect(network_.agent_shows(c) == is_in_force, "a consent ends with the keys' right, and resumes if that end is withdrawn",
                     c);
    }
  }
  void sync_agents() {
    for (Id d = 0; d < hospital_count; ++d) sync_as(d, one_in(4) ? std::optional(below(hospital_count)) : std::nullopt);
  }
  void consent() {
    const Id h = below(hospital_count), d = below(hospital_count);
    const auto w = patient_at(h);
    if (!w || !network_.entry(h, *w).is_served || !model_.may_practise(d)) return;
    model_.consents.push_back({*w, h, d, any_term() + longest_term});
    log("consent" + field("hospital", h) + field("wallet", w) + field("doctor", d) + field("until", model_.consents.back().until));
    network_.give_newest_consent();
    sync_as(d, std::nullopt);
  }

  // Goes to the next deadline, or to the hour before it.
  void wait() {
    if (const Hour deadline = model_.next_deadline(); deadline != never) model_.now = deadline - below(2);
  }

  SeededRng rng_;
  Model model_;
  Network network_;
  StoryReport& report_;
  ByHospital<ByHospital<Id>> heard_{};  // how many of the model's moves each hospital has had from each sender
};

}  // namespace

void play_story(std::uint64_t seed, std::string_view bug, StoryReport& report) { Story(seed, bug, report).play(); }

}  // namespace caduceus::sim::staff::rights
