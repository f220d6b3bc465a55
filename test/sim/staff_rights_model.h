// Says whose keys three hospitals may serve as time passes. It is the oracle of staff_rights_story.h, and uses nothing of the product.
// News spreads late or never, so it does not predict what a hospital says. It asks whether a named act explains that.
#pragma once

#include <array>

#include "test/sim/staff_model.h"

namespace caduceus::sim::staff::rights {

using Hour = std::uint64_t;
constexpr Hour never = UINT64_MAX;
constexpr Id adult = 0, child = 1;
template <class T>
using ByHospital = std::array<T, hospital_count>;

// What a hospital says about a wallet.
struct Entry {
  bool is_served = false;
  bool is_replaced = false;
  bool has_ended = false;  // the representation
  std::optional<Hour> representative{};  // who acts; each is named after the hour of the appointment
};

// A front desk appoints a representative, ends the representation, or says that the keys are the patient's own.
struct Decision {
  Id person = 0;
  Id hospital = 0;
  Hour made = 0;
  std::optional<Hour> representative{};
  Hour until = never;
  Hour overrules = made;  // the decisions that were made before this hour
};

// A hospital gives the records of one wallet to another, by its front desk's order or by that of the keys.
struct Move {
  Id hospital = 0;
  Id before = 0;
  Id after = 0;
  bool is_own = false;
};

// What one hospital is known to have learnt about a wallet.
struct Knowledge {
  bool is_linked = false;
  bool is_moved = false;
  bool was_readmitted = false;
  bool may_work = true;
  bool may_be_replaced = false;
  bool is_ended_here = false;
  Hour decided = 0;  // No earlier decision counts here any more.
};

struct Wallet {
  Id person = 0;
  Id admitter = 0;
  Id first = 0;  // of the wallets that have replaced each other by their own orders
  std::optional<Id> successor{};  // by its own order
  Hour told = 0;  // Knowledge::decided at the admitting hospital, when the app last asked there
  ByHospital<Knowledge> at{};
};

// Doctor d works at hospital d.
struct Doctor {
  Hour licensed_until = 0;
  bool is_dismissed = false;
  ByHospital<Hour> copies{};  // the hour of the last change that each hospital's copy of the directory has
};

struct Consent {
  Id wallet = 0;
  Id hospital = 0;
  Id doctor = 0;
  Hour until = 0;
  bool is_moved = false;  // Its records have gone to other keys, which ends it for good.
};

struct Model {
  Hour now = 0;
  Hour majority = 0;  // the child's
  std::vector<Wallet> wallets{};
  std::vector<Decision> decisions{{adult}, {child}};
  std::vector<Move> moves{};
  ByHospital<Doctor> doctors{};
  std::vector<Consent> consents{};

  [[nodiscard]] bool may_practise(Id doctor) const { return !doctors.at(doctor).is_dismissed && now < doctors.at(doctor).licensed_until; }

  [[nodiscard]] bool counts_at(Id h, const Decision& decision) const {
    const auto is_admitted = [&](const Wallet& one) { return one.person == decision.person && one.admitter == decision.hospital; };
    return decision.made == 0 || decision.hospital == h || std::ranges::any_of(wallets, is_admitted);
  }
  // Lists the decisions that are not overruled at this hospital, and would now give this entry.
  [[nodiscard]] std::vector<Decision> explanations(Id h, const Wallet& wallet, const Entry& entry) const {
    std::vector<Decision> found = decisions;
    std::erase_if(found, [&](const Decision& one) {
      const bool fits = one.until <= now ? entry.has_ended : !entry.has_ended && entry.representative == one.representative;
      return !fits || one.person != wallet.person || one.made < wallet.at.at(h).decided;
    });
    return found;
  }

  void decide(Id h, Id w, std::optional<Hour> representative, Hour until) {
    if (wallets[w].person == child && now < majority && representative) until = std::min(until, majority);
    decisions.push_back({wallets[w].person, h, now, representative, until});
    wallets[w].at.at(h).decided = now;
    wallets[w].at.at(h).is_ended_here = until == now;
  }
  // An app brings the admitting hospital's word to the others. It does not override an end that their own front desks ordered.
  void visit(Id h, Id w) {
    Knowledge& here = wallets[w].at.at(h);
    if (h == wallets[w].admitter) wallets[w].told = here.decided;
    if (!here.is_ended_here) here.decided = std::max(here.decided, wallets[w].told);
  }

  // New keys inherit a representation. If it has ended, the front desk has seen that they are the patient's own.
  void move(const Move& made, bool has_ended) {
    Knowledge &before = wallets[made.before].at.at(made.hospital), &after = wallets[made.after].at.at(made.hospital);
    if (has_ended) decisions.push_back({wallets[made.after].person, made.hospital, now, {}, never, before.decided + 1});
    after.decided = std::max(after.decided, has_ended ? before.decided + 1 : before.decided);
    before.is_moved = after.is_linked = true;
    before.may_work = after.is_moved = after.may_be_replaced = false;
    after.was_readmitted = after.was_readmitted || !made.is_own;
    for (Consent& one : consents) one.is_moved = one.is_moved || (one.wallet == made.before && one.hospital == made.hospital);
    moves.push_back(made);
    hear(made.hospital, made);
  }
  // A move counts elsewhere only for the wallets that its hospital has admitted. A thief may have replaced the keys meanwhile.
  void hear(Id h, const Move& made) {
    for (Id w = 0; w < wallets.size(); ++w) {
      Knowledge& here = wallets[w].at.at(h);
      if (made.hospital != h && made.hospital != wallets[w].admitter) continue;
      if (w == made.after && !made.is_own) here.may_work = true;
      if (w != made.after && wallets[w].first == wallets[made.before].first) here.may_be_replaced = true;
      if (w == made.before && !here.was_readmitted) here.may_work = false;
    }
  }

  [[nodiscard]] Hour next_deadline() const {
    std::set<Hour> all{majority, never};
    for (const Decision& one : decisions) all.insert(one.until);
    for (const Doctor& one : doctors) all.insert(one.licensed_until);
    for (const Consent& one : consents) all.insert(one.until);
    return *all.upper_bound(now);
  }
};

}  // namespace caduceus::sim::staff::rights
