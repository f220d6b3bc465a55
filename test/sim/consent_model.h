// Says who may see which of one patient's records. It is the oracle of consent_story.h, and uses nothing of the product.
// Records, hospitals and readers are numbers. Time counts steps.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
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
  std::set<Id> answered_for{};  // The patient has answered for these holders about the history up to this record.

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
  bool is_older = false;  // Its terms have version 1.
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

  // Only a record that somebody else wrote tells the reader of its subject.
  [[nodiscard]] bool tells_reader(const Permit& grant, Id r) const { return is_chosen(grant, r) && records[r].author != grant.holder; }

  // A grant covers the later versions of its records, unless they gain a label or the patient has hidden them since.
  [[nodiscard]] bool is_next_version(const Permit& grant, Id r) const {
    const Record& one = records[r];
    if (!one.replaces || grant.old.contains(r) || is_own(grant, r) || !covers(grant, *one.replaces) || repeats_withheld_medicine(grant, r))
      return false;
    return (!one.has_label() || records[*one.replaces].has_label()) && hidden_at(r) <= grant.time;
  }

  [[nodiscard]] bool repeats_withheld_problem(const Permit& grant, Id r) const {
    const auto states_it = [&](Id other) {
      const Record& one = records[other];
      return one.topic == Topic::problems && one.subject == records[r].subject && one.hospital == grant.hospital && one.names_subject();
    };
    if (!states_it(r) || std::ranges::any_of(grant.chosen, [&](Id one) { return states_it(one) && tells_reader(grant, one); }))
      return false;
    for (Id earlier = 0; earlier < r; ++earlier) {
      if (states_it(earlier) && is_withheld(grant, earlier)) return true;
    }
    return false;
  }

  [[nodiscard]] bool repeats_withheld_medicine(const Permit& grant, Id r) const {
    if (records[r].topic != Topic::medicines || records[r].stops || !records[r].names_subject()) return false;
    const auto has_it = [&](Id other) {
      const Record& one = records[other];
      return one.topic == Topic::medicines && one.subject == records[r].subject && one.hospital == grant.hospital && one.names_subject();
    };
    if (std::ranges::any_of(grant.chosen, [&](Id one) { return has_it(one) && tells_reader(grant, one); })) return false;
    bool is_hidden = false;
    std::set<Id> sharing;  // the covered records that have made the medicine known, and are still in the patient's chart
    for (Id other = 0; other < r; ++other) {
      if (has_it(other) && records[other].author != grant.holder && !is_held(other) && (!is_hidden || !sharing.empty()) &&
          covers(grant, other))
        sharing.insert(other);
      if (records[other].replaces && !records[other].is_lost) sharing.erase(*records[other].replaces);
      is_hidden = is_hidden || (has_it(other) && is_withheld(grant, other));
    }
    return is_hidden && sharing.empty();
  }

  // A hospital can judge only its own records.
  [[nodiscard]] bool is_withheld(const Permit& grant, std::optional<Id> r) const {
    if (!r || records[*r].hospital != grant.hospital || is_chosen(grant, *r) || is_own(grant, *r) || is_next_version(grant, *r))
      return false;
    const Record& one = records[*r];
    if (one.is_confidential) return false;  // Holding others back for it would give it away.
    const auto is_refused = [&](Id which) { return is_taken_back(grant, which) || hidden_at(which); };
    if (one.has_label() || is_refused(*r) || grant.unticked.contains(*r) || is_withheld(grant, one.replaces)) return true;
    if (one.resends && !one.is_erased && (grant.unticked.contains(*one.resends) || (!grant.old.contains(*r) && is_refused(*one.resends))))
      return true;
    return is_withheld(grant, one.stops) || repeats_withheld_problem(grant, *r) || repeats_withheld_medicine(grant, *r);
  }

  enum class Verdict : std::uint8_t { out, history, in };
  [[nodiscard]] bool covers(const Permit& grant, Id r) const { return judge(grant, r) == Verdict::in; }
  [[nodiscard]] Verdict judge(const Permit& grant, Id r) const {
    const Record& one = records[r];
    if (one.hospital != grant.hospital || one.is_confidential || is_taken_back(grant, r)) return Verdict::out;
    if (grant.chosen.contains(r)) return Verdict::in;
    if (grant.is_list || grant.old.contains(r) || is_own(grant, r)) return Verdict::out;
    if (is_next_version(grant, r)) return Verdict::in;
    if (grant.follows.empty() || !one.has_content() || is_withheld(grant, r)) return Verdict::out;
    // A correction stays out with the version before it, unless erasure has left nothing of that to judge.
    for (auto earlier = one.replaces; earlier; earlier = records[*earlier].replaces) {
      if (!records[*earlier].is_erased || grant.old.contains(*earlier)) return Verdict::out;
    }
    if (one.stops && covers(grant, *one.stops)) return Verdict::in;
    if (!grant.follows.contains(one.topic)) return Verdict::out;
    if (one.topic == Topic::allergies && !grant.is_older) return Verdict::in;
    return one.is_imported || std::max(one.time, one.released) <= grant.time ? Verdict::history : Verdict::in;
  }

  [[nodiscard]] bool is_withdrawn(Id r) const {
    for (Id later = r + 1; later < records.size(); ++later) {
      if (records[later].replaces == r && !records[later].is_lost) return records[later].withdraws || is_withdrawn(later);
    }
    return false;
  }
  // Returns the last record of history that the patient can be asked about, and has not answered about.
  [[nodiscard]] std::optional<Id> waiting_history(const Permit& grant) const {
    for (Id r = records.size(); r-- > 0 && !grant.is_older;) {
      if (records[r].hospital != grant.hospital || records[r].is_lost) continue;
      if (records[r].answered_for.contains(grant.holder)) break;
      if (judge(grant, r) == Verdict::history && !is_held(r) && !is_withdrawn(r)) return r;
    }
    return std::nullopt;
  }

  // Nobody can judge a lost record's content any more, so a copy of it is ended only by the patient's choices.
  [[nodiscard]] bool may_see(Id reader, Id r) const {
    const bool has_left = memberships.at(records[r].hospital).has_left && !records[r].is_lost;
    if (records[r].author == reader || (in_emergency.contains(reader) && !hidden_at(r) && !has_left)) return true;
    return std::ranges::any_of(grants, [&](const Permit& grant) {
      if (!holds(reader, grant) || grant.hospital != records[r].hospital) return false;
      return records[r].is_lost ? !is_taken_back(grant, r) : covers(grant, r);
    });
  }
};

}  // namespace caduceus::sim::consent
