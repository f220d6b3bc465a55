// Says who may see which of one patient's records. It is the oracle of consent_story.h, and uses nothing of the product.
// Records, hospitals and readers are numbers. Time counts steps.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace caduceus::sim::consent {

using Id = std::size_t;
constexpr Id hospital_count = 2, reader_count = 3;
[[nodiscard]] constexpr Id employer_of(Id reader) { return reader % hospital_count; }
// A grant is for a reader, or for this number.
[[nodiscard]] constexpr Id team_of(Id hospital) { return reader_count + hospital; }

enum class Topic : std::uint8_t { allergies, medicines, problems, results };
constexpr Id topic_count = 4;
using Name = std::pair<Topic, Id>;  // a problem or a medicine

struct Record {
  Id hospital = 0;
  std::optional<Id> author{};  // none: the hospital's system
  Topic topic{};
  Id subject = 0;  // which substance, problem or test
  std::uint64_t time = 0;
  bool is_labelled = false;
  bool is_imported = false;
  bool withdraws = false;
  std::optional<Id> replaces{};
  std::optional<Id> stops{};
  std::optional<Id> resends{};  // a lost record with the same bytes
  bool is_erased = false;
  bool is_forgotten = false;  // erased, and since then there was a time when no record of its hospital had its subject
  bool is_lost = false;
  std::optional<std::uint64_t> hidden_at{};  // of a first version, as is the next one
  std::set<Id> taken_back_from{};
  bool is_delayed = false;  // it is labelled NOPAT
  std::uint64_t released = 0;  // It waits for a clinician until then.
  bool is_confidential = false;  // It is kept from the child's representative.
  bool was_discussed = false;  // A doctor released it before its deadline.
  bool stops_by_name = false;  // It stops its medicine without naming a record, as a hospital's system does.
  bool is_moved = false;
  std::set<Id> answered_for{};  // The patient has answered for these holders about the history up to this record.
  std::optional<Id> mentions{};  // a problem, in the note of an allergy

  [[nodiscard]] bool is_stop() const { return stops || stops_by_name; }
  [[nodiscard]] bool states(const Name& name) const { return names_subject() && name == Name(topic, subject); }
  // Returns the problem or medicine that it gives away.
  [[nodiscard]] std::optional<Name> name() const {
    if (mentions && has_content()) return Name(Topic::problems, *mentions);
    return names_subject() && (topic == Topic::problems || topic == Topic::medicines) ? std::optional(Name(topic, subject)) : std::nullopt;
  }
  [[nodiscard]] bool has_content() const { return !is_erased && !withdraws; }
  [[nodiscard]] bool has_label() const { return is_labelled && !withdraws; }
  [[nodiscard]] bool names_subject() const { return !is_forgotten && !withdraws && !is_lost; }
};

struct Permit {
  Id holder = 0;
  Id hospital = 0;
  std::uint64_t time = 0;
  std::uint64_t until = 0;
  bool is_list = false;
  std::set<Topic> follows{};
  std::set<Id> old{};  // what the patient had when they chose
  std::set<Id> chosen{};  // or released
  std::set<Id> unticked{};  // with their earlier versions
  bool is_revoked = false;
  int version = 3;  // of its terms
  bool is_emergency = false;  // It stands for an emergency access, and has only a holder and a hospital.
  std::map<Name, Id> told{};  // The hospital looks for each of these names from that record on.
  std::optional<std::uint64_t> paused_since{};  // The hospital lacks names that it has to look for.

  [[nodiscard]] bool is_without_records() const { return chosen.empty() && follows.empty(); }
};

// These stand for a hospital's deadline, and for the seven days after a choice to leave.
constexpr std::uint64_t hold_steps = 16, leave_steps = 12;
constexpr std::uint64_t never_released = UINT32_MAX;

struct Membership {
  bool is_dead = false;
  bool is_death_by_desk = false;  // and not only reported by a feed
  bool was_death_denied = false;  // by the front desk
  std::optional<std::uint64_t> leaves_at{};
  bool has_left = false;

  [[nodiscard]] bool suspends() const { return (is_dead && is_death_by_desk) || leaves_at.has_value(); }
};

struct Model {
  std::uint64_t now = 0;
  std::vector<Record> records{};
  std::vector<Permit> grants{};
  std::set<Id> in_emergency{};  // readers
  std::optional<std::uint64_t> majority{};  // of a child, whose representative has the wallet
  std::array<Membership, hospital_count> memberships{};
  bool has_stop_key = false;  // All hospitals have it.

  [[nodiscard]] bool is_representation_over() const { return majority && *majority <= now; }
  [[nodiscard]] bool is_held(Id r) const { return now < records[r].released || records[r].is_confidential; }
  // A later version is held as the one before it is, whatever its own labels say.
  void hold(Record& one) {
    if (one.is_delayed && !one.withdraws) one.released = now + hold_steps;
    if (one.replaces && now < records[*one.replaces].released) one.released = records[*one.replaces].released;
    one.is_confidential = (majority && one.has_label()) || (one.replaces && records[*one.replaces].is_confidential);
    if (!one.withdraws || now >= first(*one.replaces).released) return;
    one.released = never_released;  // It was withdrawn unseen.
    for (auto version = one.replaces; version; version = records[*version].replaces) records[*version].released = one.released;
  }

  [[nodiscard]] Id first_version(Id r) const { return records[r].replaces ? first_version(*records[r].replaces) : r; }
  [[nodiscard]] const Record& first(Id r) const { return records[first_version(r)]; }
  [[nodiscard]] bool is_replaced(Id r, bool by_lost) const {
    return std::ranges::any_of(records, [&](const Record& one) { return one.replaces == r && one.is_lost == by_lost; });
  }
  [[nodiscard]] bool is_current(Id r) const { return records[r].has_content() && !records[r].is_lost && !is_replaced(r, false); }

  // A hidden record stays hidden when it is sent again.
  [[nodiscard]] std::optional<std::uint64_t> hidden_at(Id r) const {
    const Record& one = first(r);
    return one.resends && records[*one.resends].hidden_at < one.time ? records[*one.resends].hidden_at : one.hidden_at;
  }
  void forget_erased() {
    for (Record& one : records) {
      const auto has_subject = [&](const Record& other) {
        return other.hospital == one.hospital && other.subject == one.subject && other.has_content() && !other.is_lost;
      };
      if (one.is_erased && std::ranges::none_of(records, has_subject)) one.is_forgotten = true;
    }
  }

  [[nodiscard]] bool holds(Id reader, const Permit& grant) const {
    return was_given(reader, grant) && !memberships.at(grant.hospital).suspends();
  }
  [[nodiscard]] bool was_given(Id reader, const Permit& grant) const {
    return !is_representation_over() && !grant.is_revoked && now < grant.until &&
           (grant.holder == reader || grant.holder == team_of(employer_of(reader)));
  }
  [[nodiscard]] bool is_taken_back(const Permit& grant, Id r) const { return first(r).taken_back_from.contains(grant.holder); }
  [[nodiscard]] bool is_chosen(const Permit& grant, Id r) const { return grant.chosen.contains(r) && !is_taken_back(grant, r); }
  // A grant ignores what its reader wrote, unless the patient has made a choice about it.
  [[nodiscard]] bool is_own(const Permit& grant, Id r) const {
    return records[r].author == grant.holder && !grant.chosen.contains(r) && !grant.unticked.contains(r);
  }

  // Nobody can decrypt what the patient saw and did not choose, what has moved here since, or a correction of either.
  [[nodiscard]] bool is_closed(const Permit& grant, std::optional<Id> r) const {
    return r && !grant.chosen.contains(*r) && (grant.old.contains(*r) || records[*r].is_moved || is_closed(grant, records[*r].replaces));
  }

  enum class Verdict : std::uint8_t { out, history, in };
  [[nodiscard]] bool covers(const Permit& grant, Id r) const { return judge(grant, r) == Verdict::in; }
  [[nodiscard]] Verdict judge(const Permit& grant, Id r) const;

  [[nodiscard]] bool is_withdrawn(Id r) const {
    for (Id later = r + 1; later < records.size(); ++later) {
      if (records[later].replaces == r && !records[later].is_lost) return records[later].withdraws || is_withdrawn(later);
    }
    return false;
  }
  // Returns the last record of history that the patient can be asked about, and has not answered about.
  [[nodiscard]] std::optional<Id> waiting_history(const Permit& grant) const {
    for (Id r = records.size(); r-- > 0 && grant.version > 1 && !grant.follows.empty();) {
      if (records[r].hospital != grant.hospital || records[r].is_lost) continue;
      if (records[r].answered_for.contains(grant.holder)) break;
      if (judge(grant, r) == Verdict::history && !is_held(r) && !is_withdrawn(r)) return r;
    }
    return std::nullopt;
  }

  [[nodiscard]] static Permit emergency_of(Id reader, Id hospital) {
    return {.holder = reader, .hospital = hospital, .is_emergency = true};
  }
  // Nobody can judge a lost record's content any more, so a copy of it is ended only by the patient's choices.
  [[nodiscard]] bool may_see(Id reader, Id r) const {
    const bool has_left = memberships.at(records[r].hospital).has_left && !records[r].is_lost;
    const Permit emergency = emergency_of(reader, records[r].hospital);
    if (records[r].author == reader) return true;
    if (in_emergency.contains(reader) && !has_left && (records[r].is_lost ? !hidden_at(r) : covers(emergency, r))) return true;
    return std::ranges::any_of(grants, [&](const Permit& grant) {
      if (!holds(reader, grant) || grant.hospital != records[r].hospital) return false;
      return records[r].is_lost ? !is_taken_back(grant, r) : covers(grant, r);
    });
  }
};

// Says what one grant or emergency covers. A hospital can judge only its own records, and each only by earlier ones.
class Sight {
 public:
  using Verdict = Model::Verdict;

  Sight(const Model& model, const Permit& right) : model_(model), right_(right) {}

  Verdict judge(Id r) {
    if (at(r).hospital != right_.hospital) return Verdict::out;
    if (!known_.contains(r)) known_.emplace(r, right_.is_emergency ? judge_emergency(r) : judge_grant(r));
    return known_.at(r);
  }

 private:
  [[nodiscard]] const Record& at(Id r) const { return model_.records[r]; }
  bool has(std::optional<Id> r) { return r && judge(*r) == Verdict::in; }
  // Terms before version 3 cover no more than they did when they were given.
  [[nodiscard]] bool is_older() const { return right_.version < 3; }

  // Holding others back for a confidential record would give it away. What the reader wrote may be a guess.
  [[nodiscard]] bool takes_part(Id r) const {
    if (at(r).hospital != right_.hospital || at(r).is_confidential) return false;
    return !model_.is_own(right_, r) || (right_.is_emergency && is_withheld(r));
  }
  // A label hides nothing in an emergency.
  [[nodiscard]] bool is_withheld(Id r) const {
    if (right_.is_emergency) return model_.hidden_at(r).has_value();
    const auto is_refused = [&](Id which) { return model_.is_taken_back(right_, which) || model_.hidden_at(which); };
    const Record& one = at(r);
    if (one.has_label() || is_refused(r) || right_.unticked.contains(r)) return true;
    return one.resends && !one.is_erased &&
           (right_.unticked.contains(*one.resends) || (!right_.old.contains(r) && is_refused(*one.resends)));
  }
  bool is_kept_back(std::optional<Id> r) { return r && takes_part(*r) && !has(r) && (is_withheld(*r) || is_repeat(*r, false)); }

  // A name is hidden if a withheld record has introduced it, and the patient has ticked no record that has it.
  bool is_hidden_before(Id r, const Name& name) {
    const auto tells_reader = [&](Id one) { return takes_part(one) && at(one).states(name) && at(one).author != right_.holder; };
    if (std::ranges::any_of(right_.chosen, [&](Id one) { return tells_reader(one) && model_.is_chosen(right_, one); })) return false;
    const bool only_ticks_open = is_older() && name.first == Topic::problems;
    bool is_hidden = false;
    std::set<Id> opening;  // the covered records that have made the name known, and are still in the patient's chart
    for (Id other = 0; other < r; ++other) {
      if (!only_ticks_open && tells_reader(other) && !model_.is_held(other) && (!is_hidden || !opening.empty()) && has(other))
        opening.insert(other);
      if (at(other).replaces && !at(other).is_lost && takes_part(other)) opening.erase(*at(other).replaces);
      is_hidden = is_hidden || (at(other).states(name) && (is_older() || is_withheld(other)) && is_kept_back(other));
    }
    return is_hidden && opening.empty();
  }
  [[nodiscard]] bool is_told(Id r) const {
    const auto name = at(r).name();
    return name && right_.told.contains(*name) && right_.told.at(*name) <= r;
  }
  [[nodiscard]] bool has_new_allergy(Id r) const {
    std::set<Id> earlier;
    for (Id other = 0; other < r; ++other) {
      if (takes_part(other) && at(other).states({Topic::allergies, at(r).subject})) earlier.insert(other);
      if (takes_part(other) && at(other).replaces) earlier.erase(*at(other).replaces);
    }
    return at(r).topic == Topic::allergies && at(r).has_content() && earlier.empty();
  }

  // A version of a record that the reader has is judged only by what it adds.
  bool is_repeat(Id r, bool is_version) {
    const Record& one = at(r);
    if (!is_version && (is_kept_back(one.replaces) || is_kept_back(one.stops))) return true;
    const auto name = one.name();
    // Without the stop key, a stop that is held back would leave its medicine looking current at another hospital.
    if (!name || (one.is_stop() && !model_.has_stop_key)) return false;
    const bool is_added = !is_version || at(*one.replaces).name() != name || (is_older() && name->first == Topic::medicines);
    const bool is_hidden = is_added && is_hidden_before(r, *name);
    if (!is_hidden && (!is_told(r) || (is_version && is_told(*one.replaces)))) return false;
    return is_withheld(r) || !has_new_allergy(r) || (is_older() && is_hidden);
  }

  Verdict judge_emergency(Id r) {
    return is_withheld(r) || (takes_part(r) && is_repeat(r, has(at(r).replaces))) ? Verdict::out : Verdict::in;
  }

  Verdict judge_grant(Id r) {
    const Record& one = at(r);
    if (one.is_confidential || model_.is_taken_back(right_, r)) return Verdict::out;
    if (right_.chosen.contains(r)) return Verdict::in;
    if (right_.is_list || right_.old.contains(r) || model_.is_own(right_, r)) return Verdict::out;
    const Verdict verdict = has(one.replaces) ? judge_version(r) : judge_new_record(r);
    const bool is_paused = right_.paused_since && *right_.paused_since < one.time && !has_new_allergy(r);
    return verdict == Verdict::in && (one.is_moved || is_paused) ? Verdict::history : verdict;
  }

  // A grant covers the later versions of its records, unless they gain a label or the patient has hidden them since.
  Verdict judge_version(Id r) {
    const bool gains_label = at(r).has_label() && !at(*at(r).replaces).has_label();
    return gains_label || model_.hidden_at(r) > right_.time || is_repeat(r, true) ? Verdict::out : Verdict::in;
  }

  Verdict judge_new_record(Id r) {
    const Record& one = at(r);
    if (right_.follows.empty() || !one.has_content() || is_withheld(r) || is_repeat(r, false)) return Verdict::out;
    // A correction stays out with the version before it, unless erasure has left nothing of that to judge.
    for (auto earlier = one.replaces; earlier; earlier = at(*earlier).replaces) {
      if (!at(*earlier).is_erased || right_.old.contains(*earlier)) return Verdict::out;
    }
    if (has(one.stops)) return Verdict::in;
    if (!right_.follows.contains(one.topic)) return Verdict::out;
    if (one.topic == Topic::allergies && right_.version > 1) return Verdict::in;
    return one.is_imported || std::max(one.time, one.released) <= right_.time ? Verdict::history : Verdict::in;
  }

  const Model& model_;
  const Permit& right_;
  std::map<Id, Verdict> known_;
};

inline Model::Verdict Model::judge(const Permit& grant, Id r) const { return Sight(*this, grant).judge(r); }

}  // namespace caduceus::sim::consent
