// Keeps the staff log (docs/protocol.md §7, "The staff log"): who changed or viewed what, for whom, and with what outcome.
// A change has two entries with the same time and id, one before it and one with its outcome. Searches show the later one.
#pragma once

#include "core/roles/access_log.h"
#include "core/roles/hospital/console_page.h"
#include "core/roles/staff_activity.h"
#include "core/roles/staff_actor.h"

namespace caduceus::roles {

enum class StaffKind : Byte { change, view, sign_in };
constexpr bool is_known(StaffKind kind) { return kind <= StaffKind::sign_in; }
constexpr std::array<std::string_view, 3> staff_kind_names{"change", "view", "sign_in"};
constexpr std::string_view staff_kind_name(StaffKind kind) { return staff_kind_names.at(static_cast<std::size_t>(kind)); }

// `ordered` has made a pending order. `refused` lacked the role or the credentials.
enum class StaffOutcome : Byte { started, done, ordered, failed, refused };
constexpr bool is_known(StaffOutcome outcome) { return outcome <= StaffOutcome::refused; }
constexpr std::string_view staff_outcome_name(StaffOutcome outcome) {
  constexpr std::array<std::string_view, 5> names{"started", "done", "ordered", "failed", "refused"};
  return names.at(static_cast<std::size_t>(outcome));
}

// As a console question, it is answered by Done once it is on disk.
struct StaffEvent {
  static constexpr std::size_t most_patients = 256, longest_details = 2048;

  Time time{};
  std::uint64_t id = 0;  // distinguishes the events of one millisecond
  StaffActor actor{};
  StaffKind kind = StaffKind::change;
  Text<0, 64> action{};  // such as an operation's name
  StaffOutcome outcome = StaffOutcome::done;
  Text<0, longest_details> details{};  // never shown to patients
  List<Identity, most_patients> patients{};

  static auto fields(auto& self, auto visit) {
    return visit(self.time, self.id, self.actor, self.kind, self.action, self.outcome, self.details, self.patients);
  }
};

struct StaffEntry {
  std::uint64_t number = 0;  // from 1
  Bytes32 previous{};
  StaffEvent event{};

  static auto fields(auto& self, auto visit) { return visit(self.number, self.previous, self.event); }
};
[[nodiscard]] Bytes32 entry_hash(const StaffEntry& entry);

constexpr std::uint64_t repeated_view_window = 3'600'000;  // ms

// Appends the event, unless the log has it. A view or a refused operation leaves out the patients for whom the same one is
// logged within repeated_view_window, and is dropped if that leaves nothing new.
void log_staff_event(WriteSet& step, StaffEvent event);
// Logs a change that the node makes without an operation of its staff. `subject` is listed if it is a patient.
void log_node_action(WriteSet& step, std::string_view action, const Identity& subject, Time now, std::string_view details = {},
                     const StaffActor& actor = {.channel = StaffChannel::node});

struct StaffLogList {
  static constexpr std::size_t most = 128;

  List<StaffEntry, most> entries{};
  bool is_all = true;

  static auto fields(auto& self, auto visit) { return visit(self.entries, self.is_all); }
};
struct ReadStaffLog {
  std::uint64_t after = 0;

  static auto fields(auto& self, auto visit) { return visit(self.after); }
};
// Returns the next entries of the chain. A missing one is skipped, which the reader notices by the chain.
[[nodiscard]] StaffLogList read_staff_log(const WriteSet& step, const ReadStaffLog& read);

struct SearchStaffLog {
  using Row = StaffEntry;

  Time from{};
  Time to{UINT64_MAX};  // inclusive
  std::optional<Identity> patient{};  // under all of that person's names
  Text<0, 64> account{}, action{};
  std::optional<StaffKind> kind{};
  std::uint64_t most = UINT64_MAX;  // entries of a page
  ConsoleCursor cursor{};

  static auto fields(auto& self, auto visit) {
    return visit(self.from, self.to, self.patient, self.account, self.action, self.kind, self.most, self.cursor);
  }
};
// Returns the newest first. In a search for a patient, a view lists only that patient.
[[nodiscard]] ConsolePage<StaffEntry> search_staff_log(const WriteSet& step, const SearchStaffLog& search);

// Returns a patient's open orders and one page of the entries about them, without their details or anybody else's id.
[[nodiscard]] StaffActivities staff_activity_of(const WriteSet& step, const Identity& patient, const AskStaffActivity& ask);

}  // namespace caduceus::roles
