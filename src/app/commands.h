// Declares the commands of caduceus, each of which adds itself to the program or to its group.
#pragma once

#include "client/operation/command.h"

namespace caduceus {

// Returns the program with all its commands.
[[nodiscard]] Command all_commands();

void add_try(const Command& program);
void add_pkg(const Command& app);
void add_enrol(const Command& app);
void add_consortium(const Command& app);
void add_register(const Command& app);
void add_hospital(const Command& app);
void add_sup(const Command& app);
void add_med(const Command& app);
void add_miner(const Command& app);
void add_patient(const Command& app);
void add_light(const Command& app);
void add_chain(const Command& app);
void add_chain_move(const Command& chain);
void add_verify(const Command& app);
void add_verify_wallet(const Command& app);
void add_doctor(const Command& app);
void add_emr(const Command& app);

}  // namespace caduceus
