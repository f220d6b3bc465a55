// The commands of caduceus hospital that are no operations at its desk.
#pragma once

#include "client/operation/command.h"

namespace caduceus {

void add_hospital_init(const Command& hospital);
void add_hospital_found(const Command& hospital);
void add_hospital_hand_over(const Command& hospital);
void add_hospital_join(const Command& hospital);
void add_hospital_serve(const Command& hospital);
void add_hospital_follow(const Command& hospital);
void add_hospital_recover(const Command& hospital);
void add_hospital_import(const Command& hospital);
void add_hospital_backup(const Command& hospital);
void add_hospital_restore(const Command& hospital);
void add_hospital_report_loss(const Command& hospital);
void add_hospital_reject_erasures(const Command& hospital);
void add_hospital_resume(const Command& hospital);
void add_hospital_accept_clock(const Command& hospital);
void add_hospital_share_backup(const Command& hospital);  // backup-key, restore-shares
void add_hospital_people(const Command& hospital);  // clerk, lost-key

}  // namespace caduceus
