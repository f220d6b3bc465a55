#include "test/sim/consent_guesses.h"

#include "test/sim/consent_parties.h"

namespace caduceus::sim::consent {
namespace {

// Has all that the reader is shown at one look.
struct GuessersView {
  std::set<Id> named{}, removed{}, shown{}, outdated{}, served{};
  StopTagView stop_tags{};

  friend bool operator==(const GuessersView&, const GuessersView&) = default;
};

// One of the two histories. Its draws depend only on the seed, and `secret` says which problem and which medicine the patient withholds.
class GuessedHistory {
 public:
  GuessedHistory(std::uint64_t seed, std::uint64_t keys, std::string_view bug, Id secret, StoryReport& report)
      : rng_(seed ^ UINT64_C(0x6775657373)), parties_(model_, keys, bug), secret_(secret), report_(report) {}

  std::vector<GuessersView> play() && {
    constexpr std::uint64_t steps = 20;
    const std::uint64_t granted = 3 + rng_.below(4), withheld = 1 + rng_.below(10);
    source_ = rng_.below(hospital_count);
    model_.has_stop_key = true;
    parties_.send_stop_key();
    parties_.register_patient();
    for (model_.now = 1; model_.now <= steps && report_.why.empty(); ++model_.now) {
      parties_.pass_time();
      if (model_.now == withheld) withhold();
      if (model_.now == granted) grant();
      if (model_.now == std::max(granted, withheld)) tell_other_hospital();
      if (model_.now < granted) write_ordinary();
      if (model_.now > granted) go_on(model_.now >= withheld);
      if (model_.now >= granted && (one_in(3) || model_.now == steps)) look();
    }
    return std::move(views_);
  }

 private:
  static constexpr Id guesser = 0, colleague = 2, place = 0, candidates = 2;

  bool one_in(Id times) { return rng_.below(times) == 0; }
  Topic any_topic() { return one_in(2) ? Topic::problems : Topic::medicines; }
  [[nodiscard]] Id unused_subject() const { return candidates + model_.records.size(); }

  Id store(Record one) {
    one.time = model_.now;
    model_.hold(one);
    report_.log(model_.now, "with secret " + std::to_string(secret_) + ", record " + std::to_string(model_.records.size()) +
                                field("hospital", one.hospital) + (one.stops_by_name ? " stop" : "") + field("author", one.author) +
                                field("topic", static_cast<Id>(one.topic)) + field("subject", one.subject) +
                                field(one.withdraws ? "withdraws" : "corrects", one.replaces) + field("stops", one.stops) +
                                (one.is_labelled ? " labelled" : "") + (one.is_delayed ? " NOPAT" : ""));
    model_.records.push_back(std::move(one));
    parties_.store_newest_record();
    return model_.records.size() - 1;
  }
  void withdraw(Id r) {
    const Record& one = model_.records[r];
    store({.hospital = place, .author = one.author, .topic = one.topic, .subject = one.subject, .withdraws = true, .replaces = r});
  }

  // A record that comes after the grant can be withheld only by its label.
  void withhold() {
    for (const Topic topic : {Topic::problems, Topic::medicines})
      secrets_.insert(store({source_, {}, topic, secret_, 0, one_in(2) || !model_.grants.empty()}));
    // A renewal shows whether a colleague's record has opened the medicine.
    if (std::ranges::any_of(model_.records, [](const Record& one) { return one.author == colleague; }))
      store({place, {}, Topic::medicines, secret_});
  }
  void write_ordinary() { store({place, one_in(2) ? std::optional(guesser) : std::nullopt, any_topic(), unused_subject()}); }

  void grant() {
    parties_.open_wallet();
    const bool follows = !one_in(3);
    for (Id h = 0; h < hospital_count; ++h) {
      Permit permit{.holder = guesser, .hospital = h, .time = model_.now, .until = 3 * steps_per_day, .unticked = secrets_};
      if (follows) permit.follows = {Topic::allergies, Topic::medicines, Topic::problems};
      for (Id r = 0; r < model_.records.size(); ++r) {
        permit.old.insert(r);
        if (!secrets_.contains(r) && model_.records[r].hospital == h) permit.chosen.insert(r);
      }
      model_.grants.push_back(std::move(permit));
    }
    report_.log(model_.now, follows ? "grant that follows" : "grant");
    parties_.give_grants();
  }
  void tell_other_hospital() {
    const Id other = 1 - source_;
    if (model_.grants[other].follows.empty()) return;
    const std::set<Name> names{{Topic::problems, secret_}, {Topic::medicines, secret_}};
    for (const Name& name : names) model_.grants[other].told.emplace(name, model_.records.size());
    parties_.open_wallet();
    parties_.list_names(other, names, Parties::Telling::told);
  }

  void go_on(bool is_withheld) {
    const Id kind = rng_.below(7);
    if (kind < 2) return guess({place, guesser, any_topic()});
    if (kind < 4) return change_own();
    if (kind == 4) return write_ordinary();
    if (is_withheld) return repeat_secret();
    // A colleague's record at a hospital that is told later can confirm a guess (docs/reference/limits.md, L30).
    if (source_ == place) prepare_unseen();
  }
  void repeat_secret() {
    Record one{rng_.below(hospital_count), {}, any_topic(), secret_};
    one.stops_by_name = one.topic == Topic::medicines && !one_in(3);
    store(std::move(one));
  }
  void guess(Record one) {
    one.subject = rng_.below(candidates);
    one.is_labelled = one_in(4);
    one.is_delayed = one_in(2);
    store(std::move(one));
  }
  void change_own() {
    std::vector<Id> own;
    for (Id r = 0; r < model_.records.size(); ++r) {
      if (model_.records[r].author == guesser && model_.is_current(r) && !model_.records[r].stops) own.push_back(r);
    }
    if (own.empty()) return;
    const Id r = own[rng_.below(own.size())];
    const Record one = model_.records[r];
    if (one_in(4)) return withdraw(r);
    if (one.topic == Topic::medicines && one_in(4))
      return static_cast<void>(store({.hospital = place, .author = guesser, .topic = one.topic, .subject = one.subject, .stops = r}));
    guess({.hospital = place, .author = guesser, .topic = one.topic, .replaces = r});
  }
  // A colleague names both medicines before either is withheld, in records that the patient's chart does not have.
  void prepare_unseen() {
    const bool is_delayed = one_in(2), is_withdrawn = !is_delayed || one_in(2);
    for (Id subject = 0; subject < candidates; ++subject) {
      const Id r = store({.hospital = place, .author = colleague, .topic = Topic::medicines, .subject = subject, .is_delayed = is_delayed});
      if (is_withdrawn) withdraw(r);
    }
  }

  void look() {
    const ReaderChart chart = parties_.refresh(guesser);
    GuessersView& view = views_.emplace_back(GuessersView{chart.named, chart.removed, chart.shown, chart.outdated});
    view.stop_tags = parties_.stop_tags_seen();
    std::erase_if(view.stop_tags.stopped, [&](Id r) { return model_.records[r].author == colleague; });
    // A withheld prescription or stop marks the line of a covered one of the same medicine as outdated, as it should.
    for (const Id r : chart.shown) {
      const Record& one = model_.records[r];
      if (one.author == colleague) std::erase_if(view.outdated, [&](Id marked) { return model_.records[marked].name() == one.name(); });
    }
    for (Id r = 0; r < model_.records.size(); ++r) {
      const Id g = model_.records[r].hospital;
      if (parties_.would_serve(g, r)) view.served.insert(r);
      if (model_.records[r].author == guesser) continue;
      report_.expect(view.served.contains(r) == model_.covers(model_.grants[g], r), "no guess or unseen record changes what a grant covers",
                     r);
    }
    report_.log(model_.now, "look named " + listed(view.named) + " removed " + listed(view.removed) + " shown " + listed(view.shown) +
                                " outdated " + listed(view.outdated) + " served " + listed(view.served) + " stopped " +
                                listed(view.stop_tags.stopped) + " confirmed " + listed(view.stop_tags.confirmed));
  }

  SeededRng rng_;
  Model model_;
  Parties parties_;
  Id secret_;
  Id source_ = 0;  // the hospital that has the secret; each has the grant of its own number
  StoryReport& report_;
  std::set<Id> secrets_;
  std::vector<GuessersView> views_;
};

}  // namespace

void play_guesses(std::uint64_t seed, std::string_view bug, StoryReport& report) {
  const auto differing_looks = [&](std::uint64_t keys) {
    const auto one = GuessedHistory(seed, keys, bug, 0, report).play(), other = GuessedHistory(seed, keys, bug, 1, report).play();
    std::set<Id> looks;
    for (Id look = 0; look < std::min(one.size(), other.size()); ++look) {
      if (one[look] != other[look]) looks.insert(look);
    }
    return looks;
  };
  // A random filler tag marks one entry in 4,096 as outdated, whatever was withheld. Only a leak shows under every set of keys.
  // A story has so many entries that chance alone sometimes does the same under two sets.
  std::set<Id> looks = differing_looks(~seed);
  for (std::uint64_t keys = seed; keys < seed + 3 && !looks.empty(); ++keys) {
    const std::set<Id> again = differing_looks(keys);
    std::erase_if(looks, [&](Id look) { return !again.contains(look); });
  }
  report.expect(looks.empty(), "a reader's guesses reveal nothing that the patient has withheld", looks.empty() ? 0 : *looks.begin());
}

}  // namespace caduceus::sim::consent
