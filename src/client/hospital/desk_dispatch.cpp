// The one path of every hospital operation, from the staff portal, the admin console and the command line.
#include "client/hospital/desk.h"
#include "client/hospital/staff_accounts.h"
#include "client/hospital/staff_logging.h"

namespace caduceus {
namespace {

Operation<Desk> checked_and_logged(Operation<Desk> operation) {
  // A fingerprint unlocks records, so each one that is taken is logged.
  const bool is_change = operation.effect == Effect::writes || operation.name.starts_with("finger ");
  operation.begin = [begin = std::move(operation.begin), least = operation.least_role, name = operation.name,
                     kind = is_change ? roles::StaffKind::change : roles::StaffKind::view](const Command& command) -> Operation<Desk>::Run {
    const Operation<Desk>::Run run = begin(command);
    const LoggedCall logged{name, kind, LoggedOptions(command)};
    // The command owns what runs, or outlives it.
    return [run, logged, least, &call = command.description()](Desk& desk) -> Result<Report> {
      if (desk.allows(role_needed(least, call))) return logged.run(desk, run);
      logged.refuse(desk);
      return desk.fail(Phrase::staff_role_forbids);
    };
  };
  return operation;
}

}  // namespace

bool Desk::allows(LeastRole least) const {
  if (actor_.channel == roles::StaffChannel::portal) {
    const auto current = StaffAccount(folder_.path(), actor_.account.value).actor();
    if (!current || current->account_id != actor_.account_id || current->role != actor_.role) return false;
  }
  switch (least) {
    case LeastRole::any_staff: return true;
    case LeastRole::clerk: return actor_.acts_alone() || actor_.role == roles::StaffRole::clerk;
    case LeastRole::privacy_officer: return actor_.acts_alone() || actor_.role == roles::StaffRole::privacy_officer;
    case LeastRole::node_operator: return actor_.acts_alone();
    case LeastRole::command_line: return actor_.channel == roles::StaffChannel::command_line;
  }
  return false;
}

std::vector<Operation<Desk>> dispatched(std::vector<Operation<Desk>> table) {
  for (Operation<Desk>& one : table) one = checked_and_logged(std::move(one));
  return table;
}

}  // namespace caduceus
