#include "client/hospital/desk_operations.h"

#include "client/hospital/people/hospital_invite.h"
#include "client/hospital/session/staff_logging.h"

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
      return failure("your role does not allow this"_t);
    };
  };
  return operation;
}

// Returns the same operation, which says first that there is no node where there is none.
Operation<Desk> with_node(Operation<Desk> operation) {
  operation.begin = [begin = std::move(operation.begin)](const Command& command) -> Operation<Desk>::Run {
    return [run = begin(command)](Desk& desk) -> Result<Report> {
      TRY_VOID(desk.check_node());
      return run(desk);
    };
  };
  return operation;
}

}  // namespace

std::vector<Operation<Desk>> dispatched(std::vector<Operation<Desk>> table) {
  for (Operation<Desk>& one : table) one = checked_and_logged(std::move(one));
  return table;
}

std::vector<Operation<Desk>> desk_operations() {
  std::vector<Operation<Desk>> table, of_node;
  add_hiring(table);
  add_doctors(table);
  add_fingers(table);
  add_invite(table);
  add_hospital_status(of_node);
  add_access_log(of_node);
  add_log_search(of_node);
  add_staff_log(of_node);
  add_emergency_review(of_node);
  add_invitation_lists(of_node);
  add_pins(of_node);
  add_invitations(of_node);
  add_representatives(of_node);
  add_standing_commands(of_node);
  add_record_search(of_node);
  add_waiting_records(of_node);
  add_identifier_systems(of_node);
  add_number_commands(of_node);
  add_missing_care_commands(of_node);
  add_hospital_directory(of_node);
  add_privacy_commands(of_node);
  add_disputes(of_node);
  add_feed_counts(of_node);
  add_error_work_list(of_node);
  add_readmission(of_node);
  add_orders(of_node);
  add_members(of_node);
  add_shares(of_node);
  add_consortium_rules(of_node);
  add_closing(of_node);
  for (Operation<Desk>& one : of_node) table.push_back(with_node(std::move(one)));
  return dispatched(std::move(table));
}

}  // namespace caduceus
