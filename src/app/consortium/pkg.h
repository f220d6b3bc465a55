// The subcommands of caduceus pkg that have a file of their own.
#pragma once

#include "client/operation/command.h"

namespace caduceus {

void add_pkg_token(const Command& pkg);
void add_pkg_serve(const Command& pkg);
void add_pkg_hand_over(const Command& pkg);

}  // namespace caduceus
