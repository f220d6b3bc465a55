#include "test/sim/consent_story.h"

#include "test/sim/consent_guesses.h"
#include "test/sim/consent_parties.h"
#include "test/sim/consent_secrets.h"

namespace caduceus::sim::consent {
namespace {

class Story {
 public:
  Story(std::uint64_t seed, std::string_view bug)
      : rng_(seed),
        glances_(seed ^ UINT32_MAX),
        damages_(seed ^ UINT16_MAX),
        answers_(seed ^ UINT8_MAX),
        parties_(model_, ~seed, bug),
        has_holds_(seed % 8 == 0),
        has_life_(has_holds_ || seed % 8 == 6) {
    model_.has_stop_key = seed % 5 != 0;
    if (model_.has_stop_key) parties_.send_stop_key();
  }

  StoryReport play() && {
    constexpr std::uint64_t steps = 72;  // within one day, which is the date of all records that are not imported
    const std::vector<Event> events = draw_mix();
    const bool has_damage = damages_.below(4) == 0;
    if (has_holds_ && one_in(2)) model_.majority = (steps / 2) + below(steps);
    if (has_life_) parties_.register_patient();
    for (model_.now = 1; model_.now <= steps && report_.why.empty(); ++model_.now) {
      if (has_life_) pass_time();
      (this->*events[below(events.size())])();
      if (has_damage && damages_.below(4) == 0) look_during_damage(damages_.below(reader_count));
      if (glances_.below(6) == 0) glance(glances_.below(reader_count));
      if (answers_.below(6) == 0) answer_history();
    }
    if (report_.why.empty()) finish();
    return std::move(report_);
  }

 private:
  using Event = void (Story::*)();

  // Each seed omits some kinds of event, so that the others meet more often.
  std::vector<Event> draw_mix() {
    std::vector<Event> all;
    for (const auto& [event, weight] :
         {std::pair<Event, Id>{&Story::write, 9}, {&Story::replace, 5}, {&Story::grant, 2}, {&Story::look, 8}})
      all.insert(all.end(), weight, event);
    for (const Event event : {&Story::stop, &Story::stop, &Story::erase, &Story::resend, &Story::revoke, &Story::take_back, &Story::release,
                              &Story::hide, &Story::emergency, &Story::outage, &Story::back_up, &Story::restore, &Story::restore_reader})
      all.insert(all.end(), below(3), event);
    if (has_holds_) {
      std::erase(all, &Story::restore);
      all.insert(all.end(), 2, &Story::release_held);
    }
    for (const Event event : {&Story::death, &Story::leave}) all.insert(all.end(), has_life_ ? below(3) : 0, event);
    return all;
  }

  Id below(Id limit) { return rng_.below(limit); }
  bool one_in(Id times) { return below(times) == 0; }
  Record& at(Id r) { return model_.records[r]; }
  void log(const std::string& text) { report_.log(model_.now, text); }
  void expect(bool holds, const std::string& promise, Id subject) { report_.expect(holds, promise, subject); }

  // Draws a fitting record or grant at a hospital that is up.
  std::optional<Id> pick(const auto& among, const auto& fits) {
    std::vector<Id> all;
    for (Id i = 0; i < among.size(); ++i) {
      if (parties_.is_up(among[i].hospital) && fits(i)) all.push_back(i);
    }
    return all.empty() ? std::nullopt : std::optional(all[below(all.size())]);
  }
  std::optional<Id> open_grant() {
    return pick(model_.grants, [&](Id g) { return !model_.grants[g].is_revoked && model_.now < model_.grants[g].until; });
  }

  void store(Record one) {
    if (!parties_.is_up(one.hospital) || (model_.memberships.at(one.hospital).has_left && !one.replaces)) return;
    one.time = model_.now;
    one.is_delayed = has_holds_ && !one.is_imported && (one.topic == Topic::results || one.topic == Topic::allergies) && one_in(2);
    model_.hold(one);
    log("record " + std::to_string(model_.records.size()) + field("hospital", one.hospital) + field("author", one.author) +
        field("topic", static_cast<Id>(one.topic)) + field("subject", one.subject) +
        field(one.withdraws ? "withdraws" : "corrects", one.replaces) + field("stops", one.stops) + field("resends", one.resends) +
        (one.is_labelled ? " labelled" : "") + (one.is_imported ? " imported" : "") + (one.is_delayed ? " NOPAT" : "") +
        (one.is_confidential ? " confidential" : ""));
    model_.records.push_back(std::move(one));
    parties_.store_newest_record();
  }
  Record fresh(Topic topic, Id subject) {
    const Id writer = below(5 * reader_count);
    return {employer_of(writer), writer < reader_count ? std::optional(writer) : std::nullopt, topic, subject, 0, one_in(5)};
  }
  Record like(Id r) { return {at(r).hospital, at(r).author, at(r).topic, at(r).subject, 0, at(r).is_labelled, at(r).is_imported}; }
  // Says whether a record of the same subject has this field.
  bool has_any(Id r, std::optional<Id> Record::* link) {
    return std::ranges::any_of(model_.records, [&](const Record& one) { return one.subject == at(r).subject && (one.*link).has_value(); });
  }

  void write() {
    constexpr Id problems = 2;  // so that diagnoses repeat
    const Topic topic = one_in(4) ? Topic::medicines : static_cast<Topic>(below(topic_count));
    Record one = fresh(topic, topic == Topic::problems ? below(problems) : problems + model_.records.size());
    one.is_imported = !one.author && one_in(8);
    store(one);
  }
  void replace() {
    const auto r = pick(model_.records, [&](Id one) { return model_.is_current(one); });
    if (!r) return;
    Record next = like(*r);
    next.replaces = r;
    next.withdraws = at(*r).stops || one_in(4);
    if (one_in(4)) next.is_labelled = !next.is_labelled;
    store(next);
  }
  void stop() {
    const auto r = pick(model_.records, [&](Id one) {
      return model_.is_current(one) && at(one).topic == Topic::medicines && !has_any(one, &Record::stops);
    });
    if (!r) return;
    Record next = fresh(Topic::medicines, at(*r).subject);
    next.stops = r;
    store(next);
  }
  void resend() {
    const auto r = pick(model_.records, [&](Id one) {
      return at(one).is_lost && at(one).has_content() && !at(one).replaces && !has_any(one, &Record::resends) &&
             !has_any(one, &Record::stops);
    });
    if (!r) return;
    Record again = like(*r);
    again.resends = r;
    store(again);
  }
  void erase() {
    const auto r = pick(model_.records, [&](Id one) { return !at(one).is_lost && !at(one).is_erased; });
    if (!r) return;
    log("erase" + field("record", r));
    at(*r).is_erased = true;
    model_.forget_erased();
    parties_.erase(*r);
  }

  void pass_time() {
    parties_.pass_time();
    for (Id h = 0; h < hospital_count; ++h) {
      Membership& one = model_.memberships.at(h);
      if (!one.leaves_at || model_.now < *one.leaves_at || std::exchange(one.has_left, true)) continue;
      log("has left" + field("hospital", h));
      for (Permit& permit : model_.grants) permit.is_revoked = permit.is_revoked || permit.hospital == h;
    }
    if (model_.majority == model_.now) log("majority");
    if (!has_holds_ || model_.now % 12 != 0) return;
    for (const Id r : parties_.told_records())
      expect(!model_.is_held(r), "no history, message or log tells the wallet of a held record", r);
  }
  void release_held() {
    const auto r =
        pick(model_.records, [&](Id one) { return model_.is_held(one) && !at(one).is_confidential && !model_.is_replaced(one, false); });
    if (!r) return;
    log("discuss" + field("record", r));
    for (auto version = r; version; version = at(*version).replaces) at(*version).released = std::min(at(*version).released, model_.now);
    at(*r).was_discussed = true;
    parties_.release_held(*r);
  }
  void death() {
    const Id h = below(hospital_count);
    Membership& one = model_.memberships.at(h);
    has_refused_ = true;
    if (!one.is_dead && !one_in(3)) {
      log("fed death" + field("hospital", h));
      one.is_dead = !one.was_death_denied;
      one.is_death_by_desk = false;
      return parties_.feed_death(h);
    }
    one.was_death_denied = std::exchange(one.is_dead, !one.is_dead);
    one.is_death_by_desk = true;
    log((one.is_dead ? "record death" : "withdraw death") + field("hospital", h));
    parties_.order_death(h, one.is_dead);
  }
  void leave() {
    const Id h = below(hospital_count);
    if (!parties_.is_up(h)) return;
    Membership& one = model_.memberships.at(h);
    const bool leaves = !one.leaves_at;
    log((leaves ? "leave" : "stay at") + field("hospital", h));
    if (model_.majority && leaves) expect(!parties_.leave(h, true, false), "a representative cannot leave without the front desk", h);
    expect(parties_.leave(h, leaves, model_.majority.has_value()), "leaving and its undo are accepted", h);
    one.leaves_at = leaves ? std::optional(model_.now + leave_steps) : std::nullopt;
    one.has_left = false;
    has_refused_ = true;
    open_wallet();
  }
  // A wallet that has missed a release takes the record for one that it had, and did not choose.
  [[nodiscard]] bool may_grant() const {
    for (Id r = 0; r < model_.records.size(); ++r) {
      if (model_.records[r].released != 0 && !model_.is_held(r) && !known_.contains(r)) return false;
    }
    return !model_.is_representation_over() && std::ranges::none_of(model_.memberships, &Membership::has_left);
  }

  // The app is closed unless the patient does something.
  void open_wallet() {
    parties_.open_wallet();
    for (Id r = 0; r < model_.records.size(); ++r) {
      if (has_holds_ && parties_.is_up(at(r).hospital) && !at(r).is_erased)
        expect(parties_.is_in_wallet(r) != model_.is_held(r), "the wallet has every record that is not held, and no other", r);
      if (at(r).is_lost || model_.is_held(r) || !parties_.is_up(at(r).hospital) || !known_.insert(r).second) continue;
      if (at(r).has_content()) offered_.insert(r);
      if (at(r).replaces) offered_.erase(*at(r).replaces);
    }
    std::erase_if(offered_, [&](Id r) { return at(r).is_erased; });
  }
  void choose(Permit& permit, Id r) {
    permit.chosen.insert(r);
    at(model_.first_version(r)).taken_back_from.erase(permit.holder);
  }
  void choose_records(Permit& permit, const std::set<Topic>& topics) {
    for (const Id r : offered_) {
      if (at(r).hospital != permit.hospital) continue;
      const bool is_proposed = topics.contains(at(r).topic) && !at(r).is_labelled && !model_.first(r).hidden_at;
      const bool can_tell = (parties_.is_up(permit.hospital) && !at(r).is_lost) || !model_.is_taken_back(permit, r);
      if (can_tell && is_proposed != one_in(4)) {
        choose(permit, r);
      } else if (topics.contains(at(r).topic)) {
        for (std::optional<Id> version = r; version; version = at(*version).replaces) permit.unticked.insert(*version);
      }
    }
  }
  void grant() {
    open_wallet();
    if (!report_.why.empty() || !may_grant()) return;
    const Id holder = below(team_of(hospital_count)), before = model_.grants.size();
    const Permit terms{holder, 0,     model_.now, model_.now + (one_in(4) ? 20 : 3 * steps_per_day), holder < reader_count && one_in(6),
                       {},     known_};
    std::set<Topic> topics;
    for (Id draw = 0; draw < topic_count; ++draw) topics.insert(static_cast<Topic>(below(topic_count)));
    std::optional<Permit> at_team;
    for (Id h = 0; h < hospital_count; ++h) {
      Permit permit = terms;
      permit.hospital = h;
      permit.version = std::min(1 + static_cast<int>(model_.now % 4), 3);
      if (!permit.is_list && !one_in(4)) permit.follows = topics;
      choose_records(permit, topics);
      if (!permit.is_without_records()) {
        add_permit(std::move(permit));
      } else if (holder == team_of(h)) {
        at_team = std::move(permit);
      }
    }
    if (model_.grants.size() == before) return;
    if (at_team && model_.grants.back().follows.empty()) add_permit(*std::move(at_team));
    parties_.give_grants();
  }
  void add_permit(Permit permit) {
    log("grant " + std::to_string(model_.grants.size()) + field("holder", permit.holder) + field("hospital", permit.hospital) +
        field("until", permit.until) + (permit.is_list ? " list" : " follows=" + listed(permit.follows)) +
        " version=" + std::to_string(permit.version) + " chosen=" + listed(permit.chosen) + " unticked=" + listed(permit.unticked));
    model_.grants.push_back(std::move(permit));
  }
  void answer_history() {
    if (model_.grants.empty() || model_.is_representation_over() || !report_.why.empty()) return;
    const Permit& permit = model_.grants[answers_.below(model_.grants.size())];
    const auto last = model_.waiting_history(permit);
    if (!last || !known_.contains(*last) || !parties_.is_up(permit.hospital)) return;
    log("answer about history" + field("holder", permit.holder) + field("last", last));
    at(*last).answered_for.insert(permit.holder);
    parties_.answer_history(permit.holder, *last);
  }
  void revoke() {
    const auto g = open_grant();
    if (!g) return;
    log("revoke" + field("grant", g));
    model_.grants[*g].is_revoked = true;
    parties_.revoke(*g);
  }
  // A choice about a record that was sent again would also be one about the lost original, so only the original is drawn.
  std::optional<Id> offered_record(const auto& fits) {
    open_wallet();
    if (!report_.why.empty()) return std::nullopt;
    return pick(model_.records, [&](Id r) { return offered_.contains(r) && !model_.first(r).resends && fits(r); });
  }
  void take_back() {
    const auto g = open_grant();
    const auto r = offered_record([&](Id one) { return g && model_.covers(model_.grants[*g], one); });
    if (!g || !r) return;
    const Id holder = model_.grants[*g].holder;
    log("take back" + field("holder", holder) + field("record", r));
    at(model_.first_version(*r)).taken_back_from.insert(holder);
    has_refused_ = true;
    parties_.take_back(holder, *r);
  }
  void release() {
    const auto g = open_grant();
    if (!g || model_.grants[*g].is_list) return;
    Permit& permit = model_.grants[*g];
    const auto r =
        offered_record([&](Id one) { return at(one).hospital == permit.hospital && !at(one).is_lost && !model_.covers(permit, one); });
    if (!r || permit.is_without_records()) return;
    log("release" + field("grant", g) + field("record", r));
    choose(permit, *r);
    parties_.release(*g, *r);
  }
  void hide() {
    const auto r = offered_record([&](Id one) { return !at(one).is_lost || !model_.first(one).hidden_at; });
    if (!r) return;
    auto& hidden_at = at(model_.first_version(*r)).hidden_at;
    hidden_at = hidden_at ? std::nullopt : std::optional(model_.now);
    log((hidden_at ? "hide" : "stop hiding") + field("record", r));
    has_refused_ = true;
    parties_.hide(*r, hidden_at.has_value());
  }

  // An emergency shows nearly everything, so only one reader has any.
  void emergency() {
    log("emergency of reader 0");
    model_.in_emergency.insert(0);
    parties_.open_emergency(0);
  }
  void outage() {
    const Id h = !parties_.is_up(0) || (parties_.is_up(1) && one_in(2)) ? 0 : 1;
    parties_.switch_power(h);
    log((parties_.is_up(h) ? "start" : "stop") + field("hospital", h));
  }
  void back_up() {
    const Id h = below(hospital_count);
    log("back up" + field("hospital", h));
    backed_up_.at(h) = model_.records;
    parties_.back_up(h);
  }
  void restore() {
    const Id h = below(hospital_count);
    log("restore" + field("hospital", h));
    const std::vector<Record>& kept = backed_up_.at(h);
    for (Id r = 0; r < model_.records.size(); ++r) {
      if (at(r).hospital != h) continue;
      at(r).is_lost = r >= kept.size() || kept[r].is_lost;
      at(r).is_forgotten = r < kept.size() && kept[r].is_forgotten;
    }
    model_.forget_erased();
    parties_.restore(h);
  }
  void restore_reader() {
    const Id reader = below(reader_count);
    log("restore" + field("reader", reader));
    model_.in_emergency.erase(reader);
    had_.at(reader).clear();
    parties_.restore_reader(reader);
  }

  // Loads one small page of each right, so that other events come between the pages of a listing.
  void glance(Id reader) {
    const ReaderChart chart = parties_.refresh(reader, 1);
    log("one page" + field("reader", reader) + " shows " + listed(chart.shown));
    check_pages(reader, chart);
    had_.at(reader) = chart.shown;
    for (Id r = 0; r < model_.records.size() && !chart.waits_for_urgent; ++r) {
      const bool is_urgent = at(r).topic != Topic::results && at(r).has_content() && !at(r).is_lost;
      if (!is_urgent || !parties_.is_up(at(r).hospital) || !model_.may_see(reader, r)) continue;
      // The chart names a repaired record as damaged until each right's listing has reached the repair.
      const bool may_be_absent = model_.is_replaced(r, false) || model_.is_replaced(r, true) || chart.damaged.contains(r);
      const bool is_right = chart.shown.contains(r) ? !model_.is_replaced(r, false) : may_be_absent;
      expect(is_right, "a partial chart has the right allergies, medicines and problems, or says so", r);
    }
  }
  // Half of the time the record is among the newest, which may not be analysed yet.
  void look_during_damage(Id reader) {
    const Id count = model_.records.size();
    if (count == 0) return;
    const Id damaged = count - 1 - damages_.below(damages_.below(2) == 0 ? count : std::min<Id>(count, 3));
    if (at(damaged).is_lost || at(damaged).is_erased) return;
    parties_.damage(damaged);
    const ReaderChart chart = parties_.refresh(reader);
    log("damage" + field("record", damaged) + field("reader", reader) + " shows " + listed(chart.shown));
    check_pages(reader, chart);
    for (Id r = 0; r < count; ++r) {
      if (!parties_.is_up(at(r).hospital) || !model_.is_current(r) || model_.is_replaced(r, true) || !model_.may_see(reader, r)) continue;
      // A labelled correction waits while nobody can tell whether the damaged version had a label, too.
      bool has_label = false;
      for (std::optional version = r; version > damaged; version = at(*version).replaces) has_label = has_label || at(*version).has_label();
      const bool is_missed =
          has_label && model_.first_version(r) == model_.first_version(damaged) && chart.without_correction.contains(damaged);
      // An emergency needs no analysis until the patient hides something, so the reader may have had a record that cannot be judged now.
      const bool is_new = !had_.at(reader).contains(r) || (model_.in_emergency.contains(reader) && hides_any_at(at(r).hospital));
      const bool is_counted = is_new && (is_missed || chart.hospitals_with_unreadable.contains(at(r).hospital));
      expect(chart.shown.contains(r) || (r == damaged && chart.damaged.contains(r)) || is_counted,
             "damage takes no record from a reader, and what it keeps back is named or counted", r);
    }
    had_.at(reader) = chart.shown;
    parties_.repair();
  }
  [[nodiscard]] bool hides_any_at(Id hospital) const {
    return std::ranges::any_of(model_.records, [&](const Record& one) { return one.hospital == hospital && one.hidden_at; });
  }
  void check_pages(Id reader, const ReaderChart& chart) {
    for (const Id r : chart.named) expect(model_.may_see(reader, r), "a catalogue names only what the reader may see", r);
    note_listable(reader);
    for (const Id r : chart.removed) expect(listable_.at(reader).contains(r), "only a record that the reader could list is removed", r);
  }
  // The reader chooses where to stop, so the unread pages count. A care team has one catalogue, which any member brings up to date.
  void note_listable(Id reader) {
    for (Id r = 0; r < model_.records.size(); ++r) {
      for (Id colleague = employer_of(reader); colleague < reader_count; colleague += hospital_count) {
        if (parties_.is_up(at(r).hospital) && model_.may_see(reader, r) && model_.may_see(colleague, r)) listable_.at(colleague).insert(r);
      }
    }
  }

  void look() { check_reader(below(reader_count)); }
  void check_reader(Id reader) {
    const ReaderChart chart = parties_.refresh(reader);
    log("refresh" + field("reader", reader) + " shows " + listed(chart.shown));
    check_pages(reader, chart);
    for (const Id h : chart.silent_hospitals) expect(!parties_.is_up(h), "a hospital that answers is no gap", h);
    for (const Id h : chart.cut_off_hospitals) {
      // Only the hospital can tell the reader that a suspension has ended.
      const bool seems_suspended = !parties_.is_up(h) && chart.suspended_hospitals.contains(h);
      expect(!follows(reader, h) || seems_suspended, "a grant that follows has no cutoff", h);
    }
    for (Id r = 0; r < model_.records.size(); ++r) {
      check_record(reader, chart, r);
      if (at(r).topic == Topic::medicines && !at(r).stops && chart.shown.contains(r)) check_medicine(reader, chart, r);
    }
    for (Id g = 0; g < model_.grants.size(); ++g) {
      if (model_.holds(reader, model_.grants[g])) check_grant(reader, chart, g);
    }
    for (Id h = 0; h < hospital_count; ++h) check_history(reader, chart, h);
    for (Id h = 0; h < hospital_count && has_life_; ++h) check_membership(reader, chart, h);
    had_.at(reader) = chart.shown;
    if (!one_in(8)) return;
    const ReaderChart again = parties_.refresh(reader);
    expect(again.round_trips <= 1 && again.named.empty() && again.shown == chart.shown, "a refresh without news is one empty round trip",
           reader);
  }

  void check_history(Id reader, const ReaderChart& chart, Id h) {
    if (!parties_.is_up(h)) return;
    const bool waits = std::ranges::any_of(
        model_.grants, [&](const Permit& one) { return one.hospital == h && model_.holds(reader, one) && model_.waiting_history(one); });
    expect(chart.hospitals_with_waiting_history.contains(h) == waits,
           waits ? "history is named until the patient has answered" : "no other record makes a hospital partial", h);
  }

  void check_membership(Id reader, const ReaderChart& chart, Id h) {
    if (!parties_.is_up(h)) return;
    const Membership& one = model_.memberships.at(h);
    const bool has_grant =
        std::ranges::any_of(model_.grants, [&](const Permit& permit) { return permit.hospital == h && model_.was_given(reader, permit); });
    expect(chart.suspended_hospitals.contains(h) == (has_grant && one.suspends()), "a chart names a suspension while it lasts", h);
    if (!one.has_left && (has_grant || model_.in_emergency.contains(reader)))
      expect(chart.hospitals_with_death.contains(h) == one.is_dead, "a chart shows a death until it is withdrawn", h);
    if (has_grant && !one.suspends())
      expect(chart.hospitals_without_confidential.contains(h) == model_.majority.has_value(),
             "every chart under a representative's grant says what it omits", h);
    for (const Id r : chart.shown) {
      if (at(r).hospital != h) continue;
      expect(chart.undiscussed.contains(r) == (model_.now < at(r).released), "a record is marked while it waits for a clinician", r);
      if (at(r).released != 0 && !model_.is_held(r))
        expect(chart.released_by_deadline.contains(r) != at(r).was_discussed, "a record says if only its deadline released it", r);
    }
  }

  void check_record(Id reader, const ReaderChart& chart, Id r) {
    const bool is_shown = chart.shown.contains(r), had = had_.at(reader).contains(r), may_see = model_.may_see(reader, r);
    const bool has_ended = !at(r).has_content() || model_.is_replaced(r, false), may_have_ended = has_ended || model_.is_replaced(r, true);
    if (!parties_.is_up(at(r).hospital)) {
      if (is_shown) expect(had && chart.silent_hospitals.contains(at(r).hospital), "an outage leaves earlier copies, with a gap", r);
    } else if (!may_see || has_ended) {
      expect(!is_shown, has_ended ? "an ended record is not shown" : "a record is shown only under a right", r);
    } else if (at(r).is_lost) {
      if (is_shown) expect(chart.unconfirmed.contains(r), "a lost record has a warning", r);
    } else if (!may_have_ended) {
      expect(is_shown && !chart.unconfirmed.contains(r), "a reader has every current record that they may see", r);
    }
    if (had && !may_have_ended) check_kept(chart, r);
  }

  void check_kept(const ReaderChart& chart, Id r) {
    const bool is_shown = chart.shown.contains(r);
    if (!is_shown) expect(chart.lacks_records || chart.unread.contains(r), "a record that leaves a chart leaves a gap", r);
    // A reader cannot tell the erasure of a lost earlier version from the patient's refusal.
    for (auto earlier = at(r).replaces; earlier; earlier = at(*earlier).replaces) {
      if (at(*earlier).is_erased && at(*earlier).is_lost) return;
    }
    const bool has_ended = std::ranges::any_of(model_.grants, [&](const Permit& one) { return one.is_revoked || one.until <= model_.now; });
    if (at(r).is_lost && !has_ended && !has_refused_) expect(is_shown, "a restore takes no record from a reader", r);
  }

  [[nodiscard]] bool follows(Id reader, Id hospital) const {
    return std::ranges::any_of(
        model_.grants, [&](const Permit& one) { return model_.holds(reader, one) && one.hospital == hospital && !one.follows.empty(); });
  }

  // Under a grant that does not follow, a stop that the patient had seen before need not be named.
  [[nodiscard]] bool must_learn_of(Id reader, Id s) const {
    return std::ranges::any_of(model_.grants, [&](const Permit& one) {
      if (!model_.holds(reader, one) || one.hospital != model_.records[s].hospital) return false;
      return !one.follows.empty() || (!one.is_list && one.version > 1 && !one.old.contains(s) && !model_.records[s].is_confidential);
    });
  }

  // A prescription of the reader may be a guess, so only the wallet marks it for a stop at another hospital.
  bool must_learn_in_emergency(Id reader, Id r, Id s) {
    if (!model_.in_emergency.contains(reader) || std::ranges::any_of(model_.memberships, &Membership::has_left)) return false;
    if (at(r).is_lost || !parties_.is_up(at(r).hospital) || !model_.covers(Model::emergency_of(reader, at(r).hospital), r)) return false;
    return at(r).hospital == at(s).hospital || (model_.has_stop_key && at(r).author != reader);
  }

  void check_medicine(Id reader, const ReaderChart& chart, Id r) {
    const auto is_it = [&](Id other) { return at(other).subject == at(r).subject; };
    const bool is_current = std::ranges::any_of(chart.current_medicines, is_it);
    if (std::ranges::none_of(chart.shown, [&](Id other) { return is_it(other) && at(other).stops; }))
      expect(is_current, "a medicine without a stop is current", r);
    for (Id s = 0; s < model_.records.size(); ++s) {
      std::optional<Id> version = r;
      while (version && version != at(s).stops) version = at(*version).replaces;
      if (!version) continue;
      const bool heads_line = chart.current_medicines.contains(r);
      if (chart.shown.contains(s)) {
        expect(!heads_line, "a stop ends every later version of its medicine", r);
      } else if (heads_line && model_.is_current(s) && !model_.is_replaced(s, true) && parties_.is_up(at(s).hospital) &&
                 (must_learn_of(reader, s) || must_learn_in_emergency(reader, r, s))) {
        expect(chart.outdated.contains(r), "a medicine whose stop is held back may be outdated", r);
      }
    }
  }

  void check_grant(Id reader, const ReaderChart& chart, Id g) {
    const Permit& permit = model_.grants[g];
    if (!parties_.is_up(permit.hospital))
      return expect(chart.silent_hospitals.contains(permit.hospital) || chart.suspended_hospitals.contains(permit.hospital),
                    "a silent hospital is a gap", g);
    if (!follows(reader, permit.hospital))
      expect(chart.cut_off_hospitals.contains(permit.hospital) ||
                 (permit.is_without_records() && chart.unshared_hospitals.contains(permit.hospital)),
             "a grant that does not follow has a cutoff, or shares nothing", g);
    for (Id r = 0; r < model_.records.size(); ++r) {
      if (at(r).hospital != permit.hospital || at(r).is_lost || at(r).is_erased) continue;
      const bool is_covered = model_.covers(permit, r);
      expect(parties_.would_serve(g, r) == is_covered, is_covered ? "a covered record is served" : "no other record is served", r);
      if (!permit.is_list && model_.is_closed(permit, r))
        expect(!parties_.could_decrypt(g, r), "a record that was left out, or its correction, cannot be decrypted", r);
    }
  }

  void finish() {
    if (has_life_) pass_time();
    if (!parties_.is_up(0) || !parties_.is_up(1)) outage();
    for (Id reader = 0; reader < reader_count; ++reader) check_reader(reader);
    // An emergency ends after a day, and leaves no gap.
    model_.now += steps_per_day;
    if (has_life_) pass_time();
    had_.at(0).clear();
    if (model_.in_emergency.erase(0) > 0) check_reader(0);
    open_wallet();
    const std::map<Read, bool> history = parties_.access_history();
    const std::set<Read> served = parties_.served_reads();
    for (const Read& read : served) {
      // The signed request for a released record also has the numbers of those that were withdrawn unseen.
      const auto discloses_it = [&](const Read& other) {
        return other.reader == read.reader && other.time == read.time && at(other.record).released != 0 && !model_.is_held(other.record);
      };
      if (at(read.record).released == never_released && !at(read.record).is_confidential && std::ranges::any_of(served, discloses_it))
        continue;
      const bool is_held = model_.is_held(read.record);
      expect(history.contains(read) != is_held, is_held ? "the read of a held record stays opaque" : "the patient's history has every read",
             read.record);
    }
    for (const auto& [read, accuses] : history)
      expect(served.contains(read) && !accuses, "the wallet accuses no honest party", read.record);
  }

  SeededRng rng_;
  SeededRng glances_, damages_, answers_;  // They fall between the events, and change none of them.
  Model model_;
  Parties parties_;
  StoryReport report_;
  bool has_holds_;  // and then no restore, which would hold a released record again
  bool has_life_;  // leaving and death
  bool has_refused_ = false;  // the patient has hidden or taken back a record
  std::array<std::set<Id>, reader_count> listable_;  // at any refresh so far
  std::set<Id> known_;  // to the wallet
  std::set<Id> offered_;  // current, as far as the wallet knows
  std::array<std::vector<Record>, hospital_count> backed_up_{};
  std::array<std::set<Id>, reader_count> had_;  // at the last look
};

}  // namespace

StoryReport play_story(std::uint64_t seed, std::string_view bug) {
  // Only its own story may find a bug, so that a failure shows that this story works.
  const bool is_of_guesses = std::ranges::count(bugs_of_guesses, bug) > 0, is_of_secrets = std::ranges::count(bugs_of_secrets, bug) > 0;
  StoryReport report = Story(seed, is_of_guesses || is_of_secrets ? "" : bug).play();
  if (report.why.empty()) play_secrets(seed, is_of_secrets ? bug : "", report);
  if (report.why.empty()) play_guesses(seed, is_of_secrets ? "" : bug, report);
  return report;
}

}  // namespace caduceus::sim::consent
