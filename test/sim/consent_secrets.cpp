#include "test/sim/consent_secrets.h"

#include "test/sim/consent_guesses.h"
#include "test/sim/consent_parties.h"

namespace caduceus::sim::consent {
namespace {

// One reader has a consent, with the grant of each hospital under that hospital's number. Another reader has an emergency.
class SecretsStory {
 public:
  SecretsStory(std::uint64_t seed, std::string_view bug, StoryReport& report)
      : rng_(seed ^ UINT64_C(0x736563726574)), parties_(model_, seed, bug), report_(report) {}

  void play() {
    constexpr std::uint64_t steps = 32;
    const std::uint64_t granted = 2 + rng_.below(6);
    model_.has_stop_key = !one_in(6);
    if (model_.has_stop_key) parties_.send_stop_key();
    parties_.register_patient();
    model_.in_emergency.insert(rescuer);
    parties_.open_emergency(rescuer);
    for (model_.now = 1; model_.now <= steps && report_.why.empty(); ++model_.now) {
      if (model_.now < granted) write();
      if (model_.now == granted) grant();
      if (model_.now > granted) go_on();
      if (model_.now >= granted && (one_in(4) || model_.now == steps)) look(consented);
      if (one_in(12) || model_.now == steps) look(rescuer);
    }
  }

 private:
  static constexpr Id rescuer = 0, consented = 1;

  bool one_in(Id times) { return rng_.below(times) == 0; }
  Record& at(Id r) { return model_.records[r]; }
  void log(const std::string& text) { report_.log(model_.now, "secrets: " + text); }

  void store(Record one) {
    one.time = model_.now;
    log("record " + std::to_string(model_.records.size()) + field("hospital", one.hospital) + field("topic", static_cast<Id>(one.topic)) +
        field("subject", one.subject) + field("corrects", one.replaces) + field("mentions", one.mentions) +
        (one.stops_by_name ? " stop" : "") + (one.is_labelled ? " labelled" : "") + (one.is_moved ? " moved" : ""));
    model_.records.push_back(std::move(one));
    parties_.store_newest_record();
  }
  // Each topic has two subjects of its own.
  static Id subject_of(Topic topic, Id which) { return (2 * static_cast<Id>(topic)) + which; }
  void write() {
    const auto topic = static_cast<Topic>(rng_.below(3));
    Record one{rng_.below(hospital_count), {}, topic, subject_of(topic, rng_.below(2)), 0, !model_.records.empty() && one_in(5)};
    one.stops_by_name = topic == Topic::medicines && one_in(3);
    if (topic == Topic::allergies && !model_.grants.empty()) one.mentions = subject_of(Topic::problems, rng_.below(2));
    one.is_moved = !model_.grants.empty() && one_in(10);
    store(std::move(one));
  }
  void correct() {
    const Id r = rng_.below(model_.records.size());
    if (!model_.is_current(r)) return;
    Record next = at(r);
    next.replaces = r;
    next.is_moved = false;
    store(std::move(next));
  }

  void grant() {
    parties_.open_wallet();
    const Permit terms{.holder = consented, .time = model_.now, .until = 3 * steps_per_day, .version = one_in(4) ? 2 : 3};
    const bool follows = !one_in(4);
    for (Id h = 0; h < hospital_count; ++h) {
      Permit& permit = model_.grants.emplace_back(terms);
      permit.hospital = h;
      if (follows) permit.follows = {Topic::allergies, Topic::medicines, Topic::problems};
      for (Id r = 0; r < model_.records.size(); ++r) {
        permit.old.insert(r);
        if (at(r).hospital == h) (r > 0 && (at(r).is_labelled || one_in(4)) ? permit.unticked : permit.chosen).insert(r);
      }
      log("grant" + field("hospital", h) + " version=" + std::to_string(terms.version) + " follows=" + listed(permit.follows) +
          " chosen=" + listed(permit.chosen));
    }
    parties_.give_grants();
  }

  void go_on() {
    const Id kind = rng_.below(10);
    if (kind == 0) return correct();
    if (kind == 1) return hide();
    if (kind < 4) return list_names(rng_.below(hospital_count));
    write();
  }
  void hide() {
    const Id r = rng_.below(model_.records.size());
    if (!model_.is_current(r) || model_.hidden_at(r)) return;
    log("hide" + field("record", r));
    at(model_.first_version(r)).hidden_at = model_.now;
    parties_.open_wallet();
    parties_.hide(r, true);
  }

  // The patient lists what the other hospital's labelled records state, unless the reader was given it.
  void list_names(Id h) {
    Permit& permit = model_.grants[h];
    if (permit.follows.empty()) return;
    std::map<Name, Id>& wanted = wanted_.at(h);
    const Id before = wanted.size();
    for (const Record& one : model_.records) {
      if (one.hospital == h || !one.is_labelled || one.topic == Topic::allergies) continue;
      if (std::ranges::none_of(permit.chosen, [&](Id r) { return at(r).states(*one.name()); }))
        wanted.emplace(*one.name(), model_.records.size());
    }
    if (wanted.size() == before && !permit.paused_since) return;
    const auto telling = one_in(2) ? Parties::Telling::told : (one_in(2) ? Parties::Telling::lost : Parties::Telling::refused);
    log("list " + std::to_string(wanted.size()) + " names" + field("hospital", h) + field("telling", static_cast<Id>(telling)));
    if (telling == Parties::Telling::told) permit.told = wanted;
    permit.paused_since = telling == Parties::Telling::told ? std::nullopt : std::optional(permit.paused_since.value_or(model_.now));
    std::set<Name> names;
    for (const auto& one : wanted) names.insert(one.first);
    parties_.open_wallet();
    parties_.list_names(h, names, telling);
  }

  void look(Id reader) {
    const ReaderChart chart = parties_.refresh(reader);
    log("refresh" + field("reader", reader) + " shows " + listed(chart.shown) + " outdated " + listed(chart.outdated));
    for (Id r = 0; r < model_.records.size(); ++r) {
      const bool may_see = model_.may_see(reader, r);
      report_.expect(may_see || !chart.named.contains(r), "no repeat of a secret is listed", r);
      report_.expect(chart.shown.contains(r) == (may_see && model_.is_current(r)), "a secret holds back its repeats, and nothing else", r);
      if (at(r).stops_by_name && !may_see && model_.has_stop_key) check_stop(reader, chart, r);
      if (reader == consented && model_.is_closed(model_.grants[at(r).hospital], r))
        report_.expect(!parties_.could_decrypt(at(r).hospital, r), "a moved record, or its correction, cannot be decrypted", r);
    }
    for (Id h = 0; h < hospital_count && reader == consented; ++h) {
      report_.expect(chart.hospitals_with_waiting_history.contains(h) == model_.waiting_history(model_.grants[h]).has_value(),
                     "the reader is told when moved records or a pause keep records back", h);
    }
  }
  // Checks the newest word on a medicine, unless the patient had seen it before the consent.
  void check_stop(Id reader, const ReaderChart& chart, Id stop) {
    const auto is_it = [&](Id r) { return at(r).subject == at(stop).subject; };
    for (Id later = stop + 1; later < model_.records.size(); ++later) {
      if (is_it(later)) return;
    }
    if (reader == consented && model_.grants[0].old.contains(stop)) return;
    report_.expect(std::ranges::none_of(chart.current_medicines, is_it) || std::ranges::any_of(chart.outdated, is_it),
                   "a stop that is held back marks its medicine from any hospital", stop);
  }

  SeededRng rng_;
  Model model_;
  Parties parties_;
  StoryReport& report_;
  std::array<std::map<Name, Id>, hospital_count> wanted_;  // as Permit::told, in the wallet
};

}  // namespace

void play_secrets(std::uint64_t seed, std::string_view bug, StoryReport& report) { SecretsStory(seed, bug, report).play(); }

}  // namespace caduceus::sim::consent
