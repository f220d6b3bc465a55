#include "client/hospital/desk_operations.h"

#include "client/hospital/hospital_invite.h"

namespace caduceus {
namespace {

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

std::vector<Operation<Desk>> desk_operations() {
  std::vector<Operation<Desk>> table, of_node;
  add_hiring(table);
  add_doctors(table);
  table.push_back(invite_operation());
  add_hospital_status(of_node);
  add_access_log(of_node);
  add_pins(of_node);
  add_invitations(of_node);
  add_record_search(of_node);
  add_disputes(of_node);
  add_readmission(of_node);
  add_members(of_node);
  add_shares(of_node);
  add_closing(of_node);
  for (Operation<Desk>& one : of_node) table.push_back(with_node(std::move(one)));
  return table;
}

}  // namespace caduceus
