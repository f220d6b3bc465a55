// Lists what staff can do at a hospital, in one table (client/operation/operation.h), to which each file of commands adds its operations.
// The staff portal, the admin console and the command line all use it.
#pragma once

#include "client/hospital/session/desk.h"

namespace caduceus {

[[nodiscard]] std::vector<Operation<Desk>> desk_operations();
// Returns the same operations, each of which checks the actor's role and writes to the staff log. Every table goes through it.
[[nodiscard]] std::vector<Operation<Desk>> dispatched(std::vector<Operation<Desk>> table);

// NOLINTBEGIN(readability-redundant-declaration): the topics that define these come earlier, and cannot include this header
void add_hiring(std::vector<Operation<Desk>>& table);           // hire: it needs no node, nor does the next one
void add_doctors(std::vector<Operation<Desk>>& table);          // doctors, revoke, reinstate
void add_hospital_status(std::vector<Operation<Desk>>& table);  // status
void add_access_log(std::vector<Operation<Desk>>& table);       // audit
void add_log_search(std::vector<Operation<Desk>>& table);
void add_staff_log(std::vector<Operation<Desk>>& table);
void add_emergency_review(std::vector<Operation<Desk>>& table);
void add_waiting_records(std::vector<Operation<Desk>>& table);
void add_feed_counts(std::vector<Operation<Desk>>& table);
void add_error_work_list(std::vector<Operation<Desk>>& table);
void add_invitation_lists(std::vector<Operation<Desk>>& table);
void add_pins(std::vector<Operation<Desk>>& table);             // reset-pin
void add_record_search(std::vector<Operation<Desk>>& table);    // records, patients, erase
void add_disputes(std::vector<Operation<Desk>>& table);         // disputes, answer
void add_readmission(std::vector<Operation<Desk>>& table);      // readmit
void add_members(std::vector<Operation<Desk>>& table);          // members, apply, admit, expel, rotate
void add_consortium_rules(std::vector<Operation<Desk>>& table);  // rules
void add_shares(std::vector<Operation<Desk>>& table);  // shares
void add_closing(std::vector<Operation<Desk>>& table);          // take-over, close
void add_identifier_systems(std::vector<Operation<Desk>>& table);
void add_number_commands(std::vector<Operation<Desk>>& table);
void add_missing_care_commands(std::vector<Operation<Desk>>& table);
void add_orders(std::vector<Operation<Desk>>& table);
void add_fingers(std::vector<Operation<Desk>>& table);
void add_invite(std::vector<Operation<Desk>>& table);
void add_invitations(std::vector<Operation<Desk>>& table);
void add_hospital_directory(std::vector<Operation<Desk>>& table);
void add_privacy_commands(std::vector<Operation<Desk>>& table);
void add_representatives(std::vector<Operation<Desk>>& table);
void add_standing_commands(std::vector<Operation<Desk>>& table);
// NOLINTEND(readability-redundant-declaration)

}  // namespace caduceus
