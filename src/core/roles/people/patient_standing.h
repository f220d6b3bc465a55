// Defines whether a patient has left a hospital or died, as that hospital has it (docs/protocol.md §4, "Leaving and death").
#pragma once

#include "core/crypto/grant.h"

namespace caduceus::roles {

constexpr std::uint64_t leave_wait = 7 * std::uint64_t{86'400'000};  // ms

struct Death {
  static constexpr std::string_view undated = "?";

  Text<0, 10> day{};  // a FHIR date, or `undated`; empty if no death was ever recorded
  bool is_withdrawn = false;

  [[nodiscard]] bool holds() const { return !day.value.empty() && !is_withdrawn; }
  static auto fields(auto& self, auto visit) { return visit(self.day, self.is_withdrawn); }
  friend bool operator==(const Death&, const Death&) = default;
};

// The part of a standing that charts show.
struct RegisterNote {
  Death death{};
  // Spans all periods in which the hospital took no records. The first is 0 if there was none, and the second while one lasts.
  Time absent_from{}, absent_until{};

  // Makes the absence span this finished period, too.
  void widen_absence(Time from, Time until) {
    const bool has_none = absent_from == Time(0);
    if (has_none || absent_until != Time(0)) absent_until = std::max(absent_until, until);
    absent_from = has_none ? from : std::min(absent_from, from);
  }
  static auto fields(auto& self, auto visit) { return visit(self.death, self.absent_from, self.absent_until); }
  friend bool operator==(const RegisterNote&, const RegisterNote&) = default;
};

enum class LeaveScope : Byte { hospital, account };
constexpr bool is_known(LeaveScope scope) { return scope <= LeaveScope::account; }

enum class LeaveState : Byte { none, pending, done };
constexpr bool is_known(LeaveState state) { return state <= LeaveState::done; }

struct Leaving {
  LeaveState state = LeaveState::none;
  Time decided{};  // by the decider's clock; it only orders decisions
  Time due{};      // by the hospital's clock
  bool is_by_desk = false;

  static auto fields(auto& self, auto visit) { return visit(self.state, self.decided, self.due, self.is_by_desk); }
  friend bool operator==(const Leaving&, const Leaving&) = default;
};

struct PatientStanding {
  Time changed{};  // rises with every change
  Leaving hospital{}, account{};
  RegisterNote note{};
  bool is_death_by_desk = false;  // recorded or withdrawn
  Time grants_from{};  // a grant that began earlier has ended
  Time excluded{};     // the time of the Exclusion that leaving has made; 0: none

  [[nodiscard]] Leaving& leaving(LeaveScope scope) { return scope == LeaveScope::account ? account : hospital; }
  [[nodiscard]] const Leaving& leaving(LeaveScope scope) const { return scope == LeaveScope::account ? account : hospital; }
  [[nodiscard]] LeaveState state() const { return std::max(hospital.state, account.state); }
  [[nodiscard]] bool has_left() const { return state() == LeaveState::done; }
  [[nodiscard]] bool has_died_or_leaves() const { return note.death.holds() || state() != LeaveState::none; }
  // A death that only a system has reported suspends nothing.
  [[nodiscard]] bool has_desk_death() const { return note.death.holds() && is_death_by_desk; }
  [[nodiscard]] bool suspends_grants() const { return has_desk_death() || state() != LeaveState::none; }
  [[nodiscard]] bool is_closed() const { return account.state == LeaveState::done; }

  static auto fields(auto& self, auto visit) {
    return visit(self.changed, self.hospital, self.account, self.note, self.is_death_by_desk, self.grants_from, self.excluded);
  }
  friend bool operator==(const PatientStanding&, const PatientStanding&) = default;
};

struct LeaveChoice {
  LeaveScope scope = LeaveScope::hospital;
  bool leaves = true;  // false undoes it
  Time decided{};

  static auto fields(auto& self, auto visit) { return visit(self.scope, self.leaves, self.decided); }
};

}  // namespace caduceus::roles
