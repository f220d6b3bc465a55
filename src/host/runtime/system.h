// Asks the operating system for what a process cannot do by itself: randomness, the time of day, and its end.
#pragma once

#include <string>

#include "core/base/number.h"
#include "core/base/rng.h"

namespace caduceus {

// SystemRandom gives keys and nonces the system's randomness, by getrandom(2). At boot only, it waits until the kernel
// has entropy. It cannot fail later (CHECK).
class SystemRandom final : public Rng {
 public:
  void fill(ByteSpan out) override;
};

// Returns the time of day, since 1970, as this computer has it.
[[nodiscard]] Time wall_clock();

constexpr int halted_status = 5;  // the process's exit status

// Ends a node that must not go on: its disk does not keep what it is given, or its state is not the committed one
// (docs/protocol.md §8). What was acknowledged is on disk; a restart goes on from there, or says the same again.
// Says why on standard error, and ends the process at once, without destructors.
[[noreturn]] void halt(const std::string& why);

}  // namespace caduceus
