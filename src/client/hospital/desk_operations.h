// What a clerk or operator can do at a hospital's desk, in one table (client/operation/operation.h). Each topic has a
// file of its own, which adds its operations.
#pragma once

#include "client/hospital/desk.h"
#include "client/operation/operation.h"

namespace caduceus {

[[nodiscard]] std::vector<Operation<Desk>> desk_operations();

void add_hiring(std::vector<Operation<Desk>>& table);           // hire: it needs no node, nor does the next one
void add_doctors(std::vector<Operation<Desk>>& table);          // doctors, revoke, reinstate
void add_hospital_status(std::vector<Operation<Desk>>& table);  // status, audit
void add_access_log(std::vector<Operation<Desk>>& table);       // log
void add_pins(std::vector<Operation<Desk>>& table);             // reset-pin
void add_record_search(std::vector<Operation<Desk>>& table);    // records, patients, erase
void add_disputes(std::vector<Operation<Desk>>& table);         // disputes, answer
void add_readmission(std::vector<Operation<Desk>>& table);      // readmit
void add_members(std::vector<Operation<Desk>>& table);          // members, apply, admit, expel, rotate
void add_shares(std::vector<Operation<Desk>>& table);  // shares
void add_closing(std::vector<Operation<Desk>>& table);          // take-over, close
void add_invitations(std::vector<Operation<Desk>>& table);

}  // namespace caduceus
